/* deadline.c - expectations that a state is reached at most T after the last action of the phase took effect. */
#include "runner/analyse/cluster/clocks.h"
#include "runner/expect/busy.h"

/* Docker reports the effect, so the most uncertain clock of the nodes' daemons counts. */
static void set_base(const struct evaluation *j, const struct action_finding *a,
		     struct deadline *d)
{
	d->base_ns = a->effective_ns;
	d->unsure_ns = 0;
	d->caveat = MESSAGE_NONE;
	for (size_t i = 0; i < a->nodes.len; i++) {
		int64_t unsure = clock_unsure_ns(j->f, a->nodes.id[i], a->effective_ns);

		if (unsure != NEVER && unsure > d->unsure_ns)
			d->unsure_ns = unsure;
		if (!d->caveat.en)
			d->caveat = clock_caveat(j->f, a->nodes.id[i], a->effective_ns);
	}
}

struct deadline evaluation_deadline(const struct evaluation *j)
{
	struct deadline d = {.given = evaluation_has(j, "within"),
			     .base_ns = j->from_ns,
			     .within_ns = evaluation_num(j, "within")};

	for (size_t i = 0; i < j->f->n_actions; i++) {
		const struct action_finding *a = &j->f->actions[i];

		/* One without nodes ("wait") changes nothing. */
		if (a->phase == j->x->phase && a->action >= 0 && a->nodes.len &&
		    a->effective_ns != NEVER && a->effective_ns > d.base_ns)
			set_base(j, a, &d);
	}
	return d;
}

/* How long after the base it became so; not so at the end: beyond any limit and its bar. */
static double reached_after(const struct evaluation *j, const struct deadline *d,
			    int64_t since_ns, double bar)
{
	if (since_ns == NEVER)
		return (double)(j->to_ns - d->base_ns + d->within_ns) + 2 * bar;
	return since_ns > d->base_ns ? (double)(since_ns - d->base_ns) : 0;
}

static void measure_within(const struct evaluation *j, const struct deadline *d,
			   int64_t since_ns, struct measured_value *r)
{
	r->limit = (double)d->within_ns;
	r->bar += (double)d->unsure_ns;
	r->value = reached_after(j, d, since_ns, r->bar);
	if (r->value <= 0)
		r->bar = 0; /* it was so all along */
	else if (!r->caveat && d->caveat.en)
		r->caveat = caveat_new(CODE_CLOCK_UNSURE, d->caveat);
	if (since_ns == NEVER && !r->caveat && j->to_ns < d->base_ns + d->within_ns)
		r->caveat = caveat_new(
			CODE_PHASE_UNFINISHED,
			MESSAGE(PHASE_TOO_SHORT, message_duration(d->within_ns)));
}

void held_since_add(struct held_since *h, int64_t at_ns, enum truth is_so)
{
	if (is_so != TRUTH_YES)
		h->certain_ns = NEVER;
	else if (h->certain_ns == NEVER)
		h->certain_ns = at_ns;
	if (is_so == TRUTH_NO)
		h->possible_ns = NEVER;
	else if (h->possible_ns == NEVER)
		h->possible_ns = at_ns;
}

static bool deadline_is_met(const struct deadline *d, int64_t since_ns)
{
	return since_ns != NEVER && (!d->given || since_ns <= d->base_ns + d->within_ns);
}

bool evaluation_is_in_time(const struct evaluation *j, int64_t since_ns)
{
	struct deadline d = evaluation_deadline(j);
	bool is = deadline_is_met(&d, since_ns);

	return is;
}

/* Was the wrong state seen after the deadline, before any gap of the monitoring? */
static bool deadline_miss_was_seen(const struct evaluation *j, const struct deadline *d,
				   int64_t since_ns)
{
	int64_t due_ns = d->base_ns + d->within_ns;

	if (!d->given || deadline_is_met(d, since_ns) || due_ns >= j->to_ns)
		return false;
	for (size_t i = 0; i < j->f->n_gaps; i++)
		if (j->f->gaps[i].from_ns <= due_ns &&
		    j->f->gaps[i].to_ns + SEEN_WITHIN_NS > due_ns)
			return false;
	return true;
}

void evaluation_since(struct evaluation *j, struct held_since since,
		      const struct measured_value *seen)
{
	struct deadline d = evaluation_deadline(j);
	int64_t since_ns = since.possible_ns;
	struct measured_value r = *seen;

	r.at_most = true;
	if (!r.caveat && !deadline_miss_was_seen(j, &d, since_ns))
		r.caveat = evaluation_gap_caveat(j);
	if (deadline_is_met(&d, since.certain_ns))
		since_ns = since.certain_ns;
	else if (!r.caveat && deadline_is_met(&d, since.possible_ns))
		r.caveat = caveat_new(CODE_OBSERVER_GAP,
				      MESSAGE_PLAIN(STATE_PARTLY_UNKNOWN));
	if (d.given) {
		measure_within(j, &d, since_ns, &r);
	} else {
		r.bar = 0;
		r.value = since_ns == NEVER ? 1 : 0;
	}
	if (r.needs && measured_value_fails(&r))
		r.caveat = busy_deadline_caveat(j, &d, since_ns, r.needs);
	evaluation_add(j, &r);
}

struct caveat *evaluation_gap_caveat(const struct evaluation *j)
{
	struct deadline d = evaluation_deadline(j);
	struct caveat *caveat = NULL;

	for (size_t i = 0; i < j->f->n_gaps && !caveat; i++) {
		const struct span *g = &j->f->gaps[i];
		int64_t length = g->to_ns - g->from_ns;

		if (g->to_ns <= d.base_ns || g->from_ns >= j->to_ns)
			continue;
		if (g->to_ns >= j->to_ns || (d.given && length > d.within_ns))
			caveat = caveat_new(
				CODE_OBSERVER_GAP,
				MESSAGE(MONITORING_GAP, message_duration(length)));
	}
	return caveat;
}
