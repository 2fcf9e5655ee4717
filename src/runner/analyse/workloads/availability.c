#include "runner/analyse/workloads/availability.h"

#include "base/mem.h"
#include "model/plan/action.h"
#include "runner/analyse/workloads/spans.h"

/* ---- windows ---- */

bool windows_share_reason(const struct window *a, const struct window *b)
{
	return a->why.reason == b->why.reason && a->outage.action == b->outage.action;
}

const struct action_finding *window_earlier_cause(const struct findings *f,
						  const struct window *w)
{
	int first = w->why.first_action;

	for (size_t i = (size_t)first + 1; first >= 0 && i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		bool is_cause = (int)i == w->outage.action;
		/* The evidence names what took a node away, also if the cause is the first action. */
		bool may_be_named = action_effect(a->kind) == ACTION_TAKES_DOWN &&
				    w->why.first != w->why.reason;

		if ((is_cause || may_be_named) &&
		    a->requested_ns > w->outage.from_latest_ns &&
		    a->requested_ns < outage_end_ns(&w->outage))
			return &f->actions[first];
	}
	return NULL;
}

/* As spans_covered(), but it looks only at the spans within the bounds: it is called for each of thousands of windows. */
static int64_t joined_covered(struct spans joined, struct span bounds)
{
	const struct span *first = spans_first_until(&joined, bounds.from_ns);
	const struct span *last = spans_first_until(&joined, bounds.to_ns);

	if (!first || !span_ns(bounds))
		return 0;
	if (!last)
		last = &joined.at[joined.len - 1];
	return spans_covered(first, (size_t)(last - first) + 1, bounds);
}

int64_t window_total_ns(const struct findings *f, const struct window *w,
			struct span within)
{
	const struct workload_finding *load = &f->workloads[w->workload];

	return joined_covered((struct spans){load->all, load->n_all},
			      span_within(outage_span(&w->outage), within));
}

/* Brokers that fall silent together do so within the error bars of each other. */
bool window_is_silent_broker(const struct findings *f, const struct window *w)
{
	int64_t total_ns;

	if (operation_targets(w->operation) != TARGETS_NODES)
		return false;
	total_ns = window_total_ns(f, w, outage_span(&w->outage));
	return total_ns == 0 ||
	       outage_length_ns(&w->outage) - total_ns > 2 * outage_bar_ns(&w->outage);
}

/* ---- periods ---- */

/* Where one state applies, by time; `next` is the first span that has not ended yet. */
struct period_layer {
	enum availability state;
	struct span *spans;
	size_t len, next;
};

static void layer_add(struct period_layer *l, int64_t from_ns, int64_t to_ns)
{
	*GROW(l->spans, l->len) = (struct span){from_ns, to_ns};
}

/* What is due every second or so is not idle in between. */
static void layers_add_load(struct period_layer *idle, struct period_layer *late,
			    const struct findings *f, size_t workload)
{
	const struct workload_finding *w = &f->workloads[workload];
	int64_t every_ns = f->run->header.plan.workloads[workload].every_ns;
	int64_t pause_ns = 2 * (every_ns > NS_PER_S ? every_ns : NS_PER_S);
	int64_t last_ns = f->begin_ns;

	if (!w->rates || f->n_buckets == 0)
		return;
	for (size_t i = 0; i < f->n_buckets; i++) {
		const struct rate *r = &w->rates[i];
		int64_t at_ns = f->begin_ns + (int64_t)i * f->bucket_ns;

		if (r->due == 0)
			continue;
		if (at_ns - last_ns > pause_ns)
			layer_add(idle, last_ns, at_ns);
		last_ns = at_ns + f->bucket_ns;
		if (!w->perf && 2 * (uint64_t)r->late >= r->due)
			layer_add(late, at_ns, last_ns);
	}
	if (last_ns == f->begin_ns || f->end_ns - last_ns > pause_ns)
		layer_add(idle, last_ns, f->end_ns);
}

/* A bucket may reach into a phase in which no request failed. */
static struct span bucket_without_clean_phases(const struct findings *f,
					       const struct workload_finding *w,
					       struct span s)
{
	for (size_t i = 0; w->phases && i < f->run->header.plan.n_phases; i++) {
		const struct phase_finding *p = &f->phases[i];

		if (!p->begun || w->phases[i].rejected || w->phases[i].unknown)
			continue;
		if (p->begin_ns <= s.from_ns && p->end_ns > s.from_ns &&
		    p->end_ns < s.to_ns)
			s.from_ns = p->end_ns;
		else if (p->begin_ns > s.from_ns && p->begin_ns < s.to_ns &&
			 p->end_ns >= s.to_ns)
			s.to_ns = p->begin_ns;
	}
	return s;
}

/* An application may fail most requests, and yet serve too many in between for an outage. */
static void layer_add_failures(struct period_layer *l, const struct findings *f,
			       const struct workload_finding *w)
{
	for (size_t i = 0; w->operation == OPERATION_HTTP && w->rates && i < f->n_buckets;
	     i++) {
		const struct rate *r = &w->rates[i];
		int64_t at_ns = f->begin_ns + (int64_t)i * f->bucket_ns;
		struct span s = {at_ns, at_ns + f->bucket_ns};

		if (2 * ((uint64_t)r->rejected + r->unknown) > r->due &&
		    !joined_covered((struct spans){w->any, w->n_any}, s))
			*GROW(l->spans, l->len) = bucket_without_clean_phases(f, w, s);
	}
}

/* The time of the windows that have no end, or of those that have one. */
static struct spans windows_joined(const struct workload_finding *w, bool are_open)
{
	struct spans all = {0};

	for (size_t i = 0; i < w->n_windows; i++) {
		const struct outage *o = &w->windows[i].outage;

		if (o->open == are_open && span_ns(outage_span(o)))
			*GROW(all.at, all.len) = outage_span(o);
	}
	spans_join(&all);
	return all;
}

/* A window without an end is measured to the middle of its error bar, but nothing was served
 * behind that. An outage of all targets ends with the first window that has an end. */
static void layer_add_outages(struct period_layer *l, const struct findings *f,
			      const struct workload_finding *w, bool of_all)
{
	const struct span *s = of_all ? w->all : w->any;
	struct spans open = windows_joined(w, true);
	struct spans closed = of_all ? windows_joined(w, false) : (struct spans){0};

	for (size_t i = 0; i < (of_all ? w->n_all : w->n_any); i++) {
		struct span end = {s[i].to_ns - 1, s[i].to_ns};
		bool is_open = joined_covered(open, end) && !joined_covered(closed, end);

		layer_add(l, s[i].from_ns, is_open ? f->end_ns : s[i].to_ns);
	}
	free(open.at);
	free(closed.at);
}

/* The period gets the layer's state if that applies at its start, and ends where that changes. */
static void layer_apply(struct period_layer *l, struct period *p)
{
	const struct span *s;
	int64_t change_ns;

	while (l->next < l->len && l->spans[l->next].to_ns <= p->from_ns)
		l->next++;
	if (l->next == l->len)
		return;
	s = &l->spans[l->next];
	if (s->from_ns <= p->from_ns)
		p->state = l->state;
	change_ns = s->from_ns <= p->from_ns ? s->to_ns : s->from_ns;
	if (change_ns < p->to_ns)
		p->to_ns = change_ns;
}

bool availability_is_reduced(enum availability state)
{
	return state >= AVAILABILITY_BROKER_SILENT && state <= AVAILABILITY_NONE;
}

size_t availability_periods(const struct findings *f, size_t workload,
			    struct period **out)
{
	const struct workload_finding *w = &f->workloads[workload];
	enum availability usual = !w->measurable ? AVAILABILITY_NOT_MEASURED
				  : w->perf      ? AVAILABILITY_UNSCHEDULED
						 : AVAILABILITY_SERVED;
	/* A later layer covers an earlier one. */
	struct period_layer layers[] = {
		{.state = w->operation == OPERATION_CONSUME && w->run.due
				  ? AVAILABILITY_NOTHING_TO_READ
				  : AVAILABILITY_IDLE},
		{.state = AVAILABILITY_NOT_MEASURED},
		{.state = AVAILABILITY_LATE},
		{.state = AVAILABILITY_PARTLY},
		{.state = operation_targets(w->operation) == TARGETS_NODES
				  ? AVAILABILITY_BROKER_SILENT
				  : AVAILABILITY_PARTLY},
		{.state = AVAILABILITY_NONE},
	};
	size_t len = 0;

	*out = NULL;
	if (w->measurable) {
		layers_add_load(&layers[0], &layers[2], f, workload);
		layer_add(&layers[1], w->unrecorded.from_ns, w->unrecorded.to_ns);
		layer_add_failures(&layers[3], f, w);
		layer_add_outages(&layers[4], f, w, false);
		layer_add_outages(&layers[5], f, w, true);
	}
	for (int64_t at_ns = f->begin_ns; at_ns < f->end_ns;) {
		struct period p = {at_ns, f->end_ns, usual, false};

		for (size_t i = 0; i < ARRAY_LEN(layers); i++)
			layer_apply(&layers[i], &p);
		p.is_open = p.to_ns == f->end_ns && availability_is_reduced(p.state);
		if (len > 0 && (*out)[len - 1].state == p.state)
			p.from_ns = (*out)[len - 1].from_ns;
		else
			(void)GROW(*out, len);
		(*out)[len - 1] = p;
		at_ns = p.to_ns;
	}
	for (size_t i = 0; i < ARRAY_LEN(layers); i++)
		free(layers[i].spans);
	return len;
}

/* ---- in one word ---- */

bool availability_is_out(enum availability state)
{
	return state == AVAILABILITY_PARTLY || state == AVAILABILITY_NONE;
}

/* Was there nothing to send, or nothing to read? Then nothing is known about the cluster. */
static bool availability_is_idle(enum availability state)
{
	return state == AVAILABILITY_IDLE || state == AVAILABILITY_NOTHING_TO_READ;
}

enum msg_id availability_name(enum availability state)
{
	static const enum msg_id names[AVAILABILITY_COUNT] = {
		[AVAILABILITY_IDLE] = MSG_STATE_IDLE,
		[AVAILABILITY_NOTHING_TO_READ] = MSG_STATE_NOTHING_TO_READ,
		[AVAILABILITY_SERVED] = MSG_STATE_SERVED,
		[AVAILABILITY_UNSCHEDULED] = MSG_STATE_UNSCHEDULED,
		[AVAILABILITY_LATE] = MSG_STATE_LATE,
		[AVAILABILITY_BROKER_SILENT] = MSG_STATE_BROKER_SILENT,
		[AVAILABILITY_PARTLY] = MSG_STATE_PARTLY,
		[AVAILABILITY_NONE] = MSG_STATE_UNAVAILABLE,
		[AVAILABILITY_NOT_MEASURED] = MSG_STATE_NOT_MEASURED,
	};

	return names[state];
}

/* Records that are on their way when a fault hits were due before it, so its outage reaches back
 * into the phase before. Returns the start of such an outage; else the end of `within`. */
static int64_t periods_next_outage_ns(const struct period *all, size_t len,
				      struct span within, int64_t reach_ns)
{
	int64_t from_ns = within.to_ns;

	for (size_t i = len; i-- > 0;)
		if (availability_is_out(all[i].state) && all[i].from_ns < from_ns &&
		    all[i].to_ns >= from_ns &&
		    (from_ns < within.to_ns || all[i].to_ns > from_ns))
			from_ns = all[i].from_ns;
	return within.to_ns - from_ns <= reach_ns &&
			       2 * (within.to_ns - from_ns) < span_ns(within)
		       ? from_ns
		       : within.to_ns;
}

static enum availability availability_of_times(const int64_t ns[AVAILABILITY_COUNT])
{
	enum availability most = AVAILABILITY_NOT_MEASURED;
	int64_t all_ns = 0;

	if (ns[AVAILABILITY_NONE] || ns[AVAILABILITY_PARTLY])
		return ns[AVAILABILITY_NONE] ? AVAILABILITY_NONE : AVAILABILITY_PARTLY;
	for (unsigned s = 0; s < AVAILABILITY_COUNT; s++)
		all_ns += ns[s];
	for (unsigned s = 0; s < AVAILABILITY_COUNT; s++)
		if (ns[s] > ns[most] &&
		    (!availability_is_idle((enum availability)s) || 2 * ns[s] > all_ns))
			most = (enum availability)s;
	return most;
}

struct availability_sum availability_within(const struct findings *f, size_t workload,
					    struct span within)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	struct availability_sum sum = {0};
	struct period *all;
	size_t len = availability_periods(f, workload, &all);
	int64_t to_ns = periods_next_outage_ns(all, len, within,
					       w->late_after_ns + w->every_ns / 2);

	sum.ns[AVAILABILITY_SERVED] = within.to_ns - to_ns;
	within.to_ns = to_ns;
	for (size_t i = 0; i < len; i++)
		sum.ns[all[i].state] += span_ns(
			span_within((struct span){all[i].from_ns, all[i].to_ns}, within));
	free(all);
	sum.state = availability_of_times(sum.ns);
	if (!availability_is_out(sum.state) &&
	    sum.ns[AVAILABILITY_NOT_MEASURED] > w->late_after_ns)
		sum.state = AVAILABILITY_NOT_MEASURED;
	return sum;
}

struct availability_sum availability_in_phase(const struct findings *f, size_t workload,
					      size_t phase)
{
	const struct phase_finding *p = &f->phases[phase];

	return availability_within(f, workload,
				   p->begun ? (struct span){p->begin_ns, p->end_ns}
					    : (struct span){0, 0});
}

/* ---- the longest ones ---- */

static struct longest window_within(struct window *w, struct span within)
{
	const struct workload_finding alone = {.windows = w, .n_windows = 1};

	return findings_longest(&alone, ANY_PARTITION, within.from_ns, within.to_ns);
}

struct longest window_length(const struct findings *f, const struct window *w)
{
	struct window copy = *w;
	struct longest l = window_within(&copy, (struct span){f->begin_ns, f->end_ns});

	l.window = w;
	return l;
}

bool window_lasts_to_the_end(const struct findings *f, const struct window *w)
{
	return w->outage.open || outage_end_ns(&w->outage) > f->end_ns;
}

struct longest outage_whole(const struct findings *f, const struct longest *part,
			    struct span within, int32_t partition)
{
	const struct workload_finding *load = &f->workloads[part->window->workload];
	const struct span own = span_within(outage_span(&part->window->outage), within);
	struct longest whole = window_length(f, part->window);

	for (size_t i = 0; i < load->n_windows; i++) {
		const struct window *w = &load->windows[i];

		if ((partition == ANY_PARTITION || partition == w->partition) &&
		    span_ns(span_within(outage_span(&w->outage), own)) >=
			    span_ns(own) / 10 * 9 &&
		    window_length(f, w).ns > whole.ns)
			whole = window_length(f, w);
	}
	return whole;
}

struct longest setbacks_whole(const struct findings *f, const struct setbacks *s,
			      struct span within)
{
	struct longest whole = window_length(f, s->outage.window);

	if (operation_targets(whole.window->operation) != TARGETS_NODES)
		return outage_whole(f, &s->outage, within, ANY_PARTITION);
	whole.ns = span_ns(span_within(s->extent, (struct span){f->begin_ns, f->end_ns}));
	return whole;
}

struct message message_outage_part(const struct longest *part,
				   const struct longest *whole)
{
	if (strcmp(DURATION_TEXT(part->ns), DURATION_TEXT(whole->ns)) == 0)
		return message_outage(whole->ns, whole->bar_ns, OUTAGE_WITH_BAR);
	return MESSAGE(OUTAGE_PART,
		       message_outage(part->ns, part->bar_ns, OUTAGE_WITH_BAR),
		       message_outage(whole->ns, whole->bar_ns, OUTAGE_IN_PROSE));
}

/* A time in which no broker answered has the reason and the error bar of the shortest window
 * that contains it: that of the broker that was silent only then. */
static void setbacks_add_total(struct setbacks *out, const struct workload_finding *w,
			       struct span total, struct span within)
{
	int64_t ns = span_ns(span_within(total, within));
	struct window *shortest = NULL;

	for (size_t i = 0; ns > out->outage.ns && i < w->n_windows; i++) {
		struct window *x = &w->windows[i];

		if (span_ns(span_within(outage_span(&x->outage), total)) > 0 &&
		    (!shortest ||
		     outage_length_ns(&x->outage) < outage_length_ns(&shortest->outage)))
			shortest = x;
	}
	if (!shortest)
		return;
	out->outage = (struct longest){ns, window_within(shortest, within).bar_ns,
				       shortest};
	out->extent = total;
}

static void setbacks_add_window(struct setbacks *out, const struct findings *f,
				struct window *w, struct span within)
{
	struct longest part = window_within(w, within);

	if (operation_targets(w->operation) != TARGETS_NODES) {
		if (part.ns > out->outage.ns) {
			out->outage = part;
			out->extent = outage_span(&w->outage);
		}
	} else if (part.ns > out->silence.ns && window_is_silent_broker(f, w) &&
		   part.ns > window_total_ns(f, w, within)) {
		out->silence = part;
		out->all_silent_ns = window_total_ns(f, w, within);
	}
}

void setbacks_add(struct setbacks *out, const struct findings *f, size_t workload,
		  struct span within)
{
	const struct workload_finding *w = &f->workloads[workload];
	struct period *periods = NULL;
	size_t n = w->operation == OPERATION_CONSUME
			   ? availability_periods(f, workload, &periods)
			   : 0;

	for (size_t i = 0; i < w->n_windows; i++)
		setbacks_add_window(out, f, &w->windows[i], within);
	for (size_t i = 0;
	     operation_targets(w->operation) == TARGETS_NODES && i < w->n_all; i++)
		setbacks_add_total(out, w, w->all[i], within);
	for (size_t i = 0; i < n; i++) {
		struct span s = {periods[i].from_ns, periods[i].to_ns};

		/* Its edges are those of buckets, and a pause between two records is none. */
		if (periods[i].state == AVAILABILITY_NOTHING_TO_READ &&
		    span_ns(span_within(s, within)) > f->bucket_ns + NS_PER_S / 2 &&
		    span_ns(s) > span_ns(out->nothing_to_read))
			out->nothing_to_read = s;
	}
	free(periods);
}

struct setbacks setbacks_of_run(const struct findings *f, size_t workload)
{
	struct setbacks s = {0};

	setbacks_add(&s, f, workload, (struct span){f->begin_ns, f->end_ns});
	return s;
}
