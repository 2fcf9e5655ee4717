#include "runner/report/sections/story.h"

#include "base/mem.h"
#include "runner/analyse/workloads/spans.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/exit_story.h"
#include "runner/report/sections/outage_story.h"
#include "runner/report/sections/story_lines.h"
#include "runner/report/sections/time_of_day.h"
#include "runner/report/sections/workload_story.h"

#include <stdlib.h>

enum { CONTROLLERS_SHOWN = 3 };

/* What is shorter than this share of the longest outage, or than this, explains nothing. */
#define WORTH_SHOWING    0.05
#define WORTH_SHOWING_NS (500 * NS_PER_MS)

/* After this long without one, the same controller is reported again. */
#define WITHOUT_SHOWN_NS NS_PER_S

/* The loss of a controller is seen within this time. */
#define BRIEF_CONTROLLER_NS (2 * NS_PER_S)
/* After a shorter gap, the time of an election is known well enough. */
#define UNOBSERVED_SHOWN_NS (3 * NS_PER_S)

struct story_line *story_add(struct story *s, int64_t at_ns, struct message what)
{
	struct story_line *line = GROW(s->lines, s->len);

	for (; line > s->lines && line[-1].at_ns > at_ns; line--)
		line[0] = line[-1];
	*line = (struct story_line){at_ns, what, MESSAGE_NONE, false, NULL};
	return line;
}

struct message story_nodes(const struct findings *f, const struct ids *nodes)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < nodes->len && i < NAMES_SHOWN; i++)
		message_append(&all, ", ", sentence_node(f, nodes->id[i]));
	if (nodes->len > NAMES_SHOWN)
		return MESSAGE(STORY_MORE, all, nodes->len - NAMES_SHOWN);
	return all.en ? all : message_text("");
}

/* ---- outages ---- */

/* The windows of one workload in a line. */
struct story_share {
	struct outage_sum sum;
	/* Its name is in the sentence of another one. */
	bool is_told;
};

/* Who was affected: the workload that the line is about first. */
struct story_affected {
	struct story_share *shares;
	size_t len;
	/* The longest time within one of the windows in which its whole workload was unavailable. */
	int64_t total_ns;
	/* That window; NULL: none. */
	const struct window *total;
};

static struct story_share *story_share_of(struct story_affected *who, size_t workload)
{
	for (size_t i = 0; i < who->len; i++)
		if (who->shares[i].sum.longest->workload == workload)
			return &who->shares[i];
	*GROW(who->shares, who->len) = (struct story_share){0};
	return &who->shares[who->len - 1];
}

/* It only asks the cluster something, while the others write, read or use the application. */
static bool story_is_probe(const struct window *w)
{
	return w->operation != OPERATION_PRODUCE && w->operation != OPERATION_CONSUME &&
	       !operation_is_of_application(w->operation);
}

static void story_affected_add(struct story_affected *who, const struct findings *f,
			       const struct window *w)
{
	const struct span run = {f->begin_ns, f->end_ns};
	struct outage_sum *sum = &story_share_of(who, w->workload)->sum;
	const struct window *longest = sum->longest;

	if (window_total_ns(f, w, run) > who->total_ns) {
		who->total_ns = window_total_ns(f, w, run);
		who->total = w;
	}
	outage_sum_add(sum, w);
	/* Within the run, as in the verdict and in the timeline. */
	if (longest)
		sum->longest = window_length(f, w).ns > window_length(f, longest).ns
				       ? w
				       : longest;
}

static struct story_affected story_affected_by(const struct findings *f,
					       const struct outage_group *g,
					       bool has_probes_first)
{
	struct story_affected out = {0};

	for (size_t i = 0; i < g->len; i++)
		if (story_is_probe(g->windows[i]) == has_probes_first)
			story_affected_add(&out, f, g->windows[i]);
	for (size_t i = 0; i < g->len; i++)
		if (story_is_probe(g->windows[i]) != has_probes_first)
			story_affected_add(&out, f, g->windows[i]);
	return out;
}

/* The length is uncertain, for example because a consumer had nothing to read for long.  */
static bool story_outage_is_vague(const struct window *w)
{
	return length_is_vague(outage_length_ns(&w->outage), outage_bar_ns(&w->outage));
}

/* The start of an outage has an error bar; the action that caused it comes first. */
static int64_t story_outage_begin_ns(const struct findings *f, const struct window *w)
{
	bool vague = story_outage_is_vague(w);
	int64_t start = vague ? w->outage.from_ns : outage_start_ns(&w->outage),
		asked = start;
	int64_t latest = vague ? start + OUTAGES_TOGETHER_NS
			       : w->outage.from_latest_ns + NS_PER_S / 5;

	if (window_earlier_cause(f, w))
		asked = window_earlier_cause(f, w)->requested_ns;
	else if (w->outage.action >= 0)
		asked = f->actions[w->outage.action].requested_ns;
	return asked > start &&
			       asked < (vague ? latest : ns_min(latest, start + NS_PER_S))
		       ? asked
		       : start;
}

/* Of requests to each broker it is the time in which none answered, unless the line is about a silent one. */
static struct message story_outage_length(const struct findings *f,
					  const struct window *w)
{
	struct longest l = window_length(f, w);

	if (operation_targets(w->operation) == TARGETS_NODES &&
	    !window_is_silent_broker(f, w)) {
		struct setbacks total = {0};

		setbacks_add(&total, f, w->workload, outage_span(&w->outage));
		if (total.outage.window)
			l = setbacks_whole(f, &total, outage_span(&w->outage));
	}
	return message_outage_briefly(l.ns, l.bar_ns, OUTAGE_IN_PROSE);
}

static bool window_is_pause(const struct findings *f, const struct window *w)
{
	return outage_is_pause(window_length(f, w).ns) && !window_lasts_to_the_end(f, w);
}

/* " (2 of 6 partitions)"; "" if all were unavailable, or it is not about partitions. */
static struct message story_parts(const struct findings *f, const struct outage_sum *sum)
{
	size_t n_all = f->workloads[sum->longest->workload].n_partitions;

	return operation_targets(sum->longest->operation) == TARGETS_PARTITIONS &&
			       sum->targets.len < n_all &&
			       !window_is_pause(f, sum->longest)
		       ? MESSAGE(STORY_PARTS, sum->targets.len, n_all)
		       : message_text("");
}

static bool story_shares_agree(const struct findings *f, const struct outage_sum *a,
			       const struct outage_sum *b)
{
	struct message x = story_parts(f, a), y = story_parts(f, b);
	bool agree = strcmp(x.en, y.en) == 0 &&
		     windows_are_equally_long(a->longest, b->longest) &&
		     story_outage_is_vague(a->longest) ==
			     story_outage_is_vague(b->longest) &&
		     window_lasts_to_the_end(f, a->longest) ==
			     window_lasts_to_the_end(f, b->longest);

	if (window_is_pause(f, a->longest) && window_is_pause(f, b->longest))
		agree = window_is_silent_broker(f, a->longest) ==
			window_is_silent_broker(f, b->longest);
	if (agree && window_is_silent_broker(f, a->longest))
		return ids_same(&a->targets, &b->targets);
	return agree;
}

/* The workloads of which the same is true as of `first`. */
static struct message story_names(const struct findings *f, struct story_affected *who,
				  const struct outage_sum *first)
{
	struct message names = MESSAGE_NONE;
	size_t n = 0;

	for (struct story_share *x = who->shares; x < who->shares + who->len; x++) {
		if (x->is_told || !story_shares_agree(f, first, &x->sum))
			continue;
		x->is_told = true;
		if (n++ < NAMES_SHOWN)
			message_append(
				&names, ", ",
				message_text(f->run->header.plan
						     .workloads[x->sum.longest->workload]
						     .name));
	}
	return n > NAMES_SHOWN ? MESSAGE(STORY_MORE, names, n - NAMES_SHOWN) : names;
}

/* Is the time in which no broker answered an outage with a line of its own? */
static bool story_silence_has_outage(const struct findings *f,
				     const struct window *silence)
{
	const struct workload_finding *w = &f->workloads[silence->workload];

	for (const struct window *x = w->windows; x < w->windows + w->n_windows; x++)
		if (outage_start_ns(&x->outage) < outage_end_ns(&silence->outage) &&
		    outage_end_ns(&x->outage) > outage_start_ns(&silence->outage) &&
		    !window_is_silent_broker(f, x))
			return true;
	return false;
}

static struct message story_silence(const struct findings *f,
				    const struct story_affected *who,
				    const struct outage_sum *sum, struct message length)
{
	struct message brokers = sentence_targets(f, sum, NAMES_SHOWN);

	if (who->total && story_silence_has_outage(f, who->total))
		return MESSAGE(STORY_SILENT, brokers, length);
	return sentence_silence(
		brokers, length, who->total_ns,
		who->total ? f->run->header.plan.workloads[who->total->workload].name
			   : "");
}

/* kchaos has only watched, so the operator will look for the outage in dashboards. */
static bool story_is_of_maintenance(const struct findings *f)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].nodes.len)
			return false;
	return topology_is_external(&f->run->header.topology);
}

static struct message story_outage_what(const struct findings *f,
					struct story_affected *who,
					const struct outage_sum *sum)
{
	struct message names = story_names(f, who, sum), what;
	const struct outage *o = &sum->longest->outage;
	struct message length = sentence_with_user_wait(
		f, (struct span){outage_start_ns(o), outage_end_ns(o)},
		story_outage_length(f, sum->longest));
	int64_t waited_ns = o->to_ns - o->from_latest_ns;

	if (window_is_silent_broker(f, sum->longest))
		what = MESSAGE(STORY_WHY, names, story_silence(f, who, sum, length));
	else if (sum == &who->shares->sum)
		what = MESSAGE(STORY_OUTAGE, names, length, story_parts(f, sum));
	else
		what = MESSAGE(STORY_OUTAGE_TOO, names, length, story_parts(f, sum));
	if (story_is_of_maintenance(f) && sum == &who->shares->sum &&
	    !sum->first->unstarted)
		message_append(&what, ", ",
			       MESSAGE(BEGAN_AT_TIME,
				       sentence_time_of_day(
					       f, outage_start_ns(&sum->first->outage))));
	if (sum->longest->operation == OPERATION_CONSUME &&
	    !window_is_pause(f, sum->longest) && story_outage_is_vague(sum->longest) &&
	    !sum->longest->outage.open && 2 * waited_ns < o->to_ns - o->from_ns)
		what = MESSAGE(RECORDS_WAITED_ONLY, what, message_duration(waited_ns));
	return window_lasts_to_the_end(f,
				       windows_are_equally_long(sum->last, sum->longest)
					       ? sum->last
					       : sum->longest)
		       ? MESSAGE(STORY_TO_THE_END, what)
		       : what;
}

/* Takes what `who` has. */
static void story_add_outage(struct story *s, const struct findings *f,
			     const struct outage_group *g, const struct window *w,
			     struct story_affected *who)
{
	struct message what = MESSAGE_NONE;
	size_t n_told = 0, n_others = 0;
	struct story_line *line;

	for (struct story_share *x = who->shares; x < who->shares + who->len; x++)
		if (!x->is_told && n_told++ < NAMES_SHOWN)
			message_append(&what, "; ", story_outage_what(f, who, &x->sum));
		else
			n_others += !x->is_told;
	if (n_others)
		what = MESSAGE(STORY_OTHER_WORKLOADS, what, n_others);
	line = story_add(s, story_outage_begin_ns(f, w), what);
	if (!window_is_pause(f, w))
		line->why = sentence_outage_causes(f, g, w);
	for (size_t i = 0; i < who->len; i++)
		ids_release(&who->shares[i].sum.targets);
	free(who->shares);
}

/* A broker that was silent little longer than all of them adds nothing to their outage. */
static bool story_outage_is_redundant(const struct findings *f,
				      const struct outage_group *g)
{
	const struct window *w = g->windows[0];
	int64_t total_ns = window_total_ns(f, w, (struct span){f->begin_ns, f->end_ns});

	return g->is_silence && total_ns >= outage_length_ns(&w->outage) / 10 * 9 &&
	       story_silence_has_outage(f, w);
}

/* Its longest outage of a probe, or of another workload; NULL: none. */
static const struct window *story_longest_of(const struct outage_group *g, bool is_probe)
{
	for (size_t i = 0; i < g->len; i++)
		if (story_is_probe(g->windows[i]) == is_probe)
			return g->windows[i];
	return NULL;
}

/* From which length an outage is told. The long outage of a probe hides none of writing or reading. */
static int64_t story_least_ns(const struct outage_groups *all, bool is_probe)
{
	int64_t longest_ns = 0;

	for (size_t i = 0; i < all->len && !(i && all->at[i].is_silence); i++) {
		const struct window *w = is_probe ? all->at[i].windows[0]
						  : story_longest_of(&all->at[i], false);

		if (w)
			longest_ns = ns_max(longest_ns, outage_length_ns(&w->outage));
	}
	return ns_max((int64_t)(WORTH_SHOWING * (double)longest_ns), WORTH_SHOWING_NS);
}

/* The order in which outages get the room that there is. */
enum outage_turn { TURN_OF_WRITING, TURN_OF_READING, TURN_OF_PROBES };

static bool story_group_has_writer(const struct outage_group *g)
{
	for (size_t i = 0; i < g->len; i++)
		if (!story_is_probe(g->windows[i]) &&
		    g->windows[i]->operation != OPERATION_CONSUME)
			return true;
	return false;
}

/* Empties the groups that it tells or counts. The longest outage comes first, also if it is one of reading. */
static void story_add_outages_of(struct story *s, const struct findings *f,
				 struct outage_groups *all, enum outage_turn turn,
				 int64_t least, size_t most)
{
	const bool is_probe = turn == TURN_OF_PROBES;

	for (struct outage_group *g = all->at; g < all->at + all->len; g++) {
		const struct window *w = story_longest_of(g, is_probe);

		if (!w || outage_length_ns(&w->outage) < least ||
		    story_outage_is_redundant(f, g) ||
		    (turn == TURN_OF_WRITING && s->n_outages &&
		     !story_group_has_writer(g)))
			continue;
		if (s->n_outages < most) {
			struct story_affected who = story_affected_by(f, g, is_probe);

			story_add_outage(s, f, g, w, &who);
			s->n_outages++;
		} else {
			s->left_out++;
		}
		g->len = 0;
	}
}

static void story_add_outages(struct story *s, const struct findings *f, size_t most)
{
	struct outage_groups all = outage_groups_of_run(f);
	const int64_t least_ns = story_least_ns(&all, false);

	story_add_outages_of(s, f, &all, TURN_OF_WRITING, least_ns, most);
	story_add_outages_of(s, f, &all, TURN_OF_READING, least_ns, most);
	story_add_outages_of(s, f, &all, TURN_OF_PROBES, story_least_ns(&all, true),
			     most);
	outage_groups_release(&all);
}

/* ---- the cluster ---- */

/* A stopping voter can still elect a controller, which then has no majority. */
static struct message story_controller(const struct findings *f, size_t index,
				       int64_t without_ns)
{
	const struct controller_span *c = &f->controllers[index];
	struct message node = sentence_node(f, c->node);

	if (index + 1 < f->n_controllers && c[1].node < 0 && !c[1].is_unknown &&
	    c->to_ns - c->from_ns < BRIEF_CONTROLLER_NS &&
	    c[1].to_ns - c[1].from_ns >= WITHOUT_SHOWN_NS &&
	    without_ns < WITHOUT_SHOWN_NS &&
	    !spans_covered(f->gaps, f->n_gaps, (struct span){c[1].from_ns, c[1].to_ns}))
		return MESSAGE(STORY_CONTROLLER_BRIEFLY, node,
			       c->to_ns - c->from_ns < 200 * NS_PER_MS
				       ? message_pair("a moment", "мгновение")
				       : message_duration(c->to_ns - c->from_ns));
	if (c[-1].is_unknown && c[-1].to_ns - c[-1].from_ns >= UNOBSERVED_SHOWN_NS)
		return MESSAGE(STORY_CONTROLLER_FOUND, node,
			       message_duration(c[-1].to_ns - c[-1].from_ns));
	return without_ns ? MESSAGE(STORY_CONTROLLER_AFTER, node,
				    message_duration(without_ns))
			  : MESSAGE(STORY_CONTROLLER, node);
}

static void story_add_controllers(struct story *s, const struct findings *f)
{
	int32_t last = f->n_controllers ? f->controllers[0].node : -1;
	int64_t without_ns = 0;
	size_t n_shown = 0;

	for (size_t i = 1; i < f->n_controllers && n_shown < CONTROLLERS_SHOWN; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->node < 0) {
			/* Without monitoring, there may have been one. */
			without_ns += c->is_unknown || spans_covered(
							       f->gaps, f->n_gaps,
							       (struct span){c->from_ns,
									     c->to_ns})
					      ? 0
					      : c->to_ns - c->from_ns;
			continue;
		}
		if (c->node != last || without_ns >= WITHOUT_SHOWN_NS) {
			story_add(s, c->from_ns, story_controller(f, i, without_ns))
				->is_detail = true;
			n_shown++;
		}
		last = c->node;
		without_ns = 0;
	}
	for (size_t i = 0; i < f->n_stale_controllers && n_shown < CONTROLLERS_SHOWN;
	     i++, n_shown++) {
		const struct stale_controller *c = &f->stale_controllers[i];

		(void)story_add(
			s, c->from_ns,
			MESSAGE_OF(c->said_so ? MSG_STORY_STALE : MSG_STORY_STALE_SILENT,
				   sentence_node(f, c->node),
				   message_duration(c->to_ns - c->from_ns)));
	}
}

/* When the last replica had caught up for good; NEVER: all were in sync all the time, or not at the end. */
static int64_t story_in_sync_ns(const struct findings *f)
{
	int64_t last = NEVER;

	for (size_t t = 0; t < f->run->header.plan.n_topics; t++) {
		bool is_full;
		int64_t since = topic_in_sync_since_ns(&f->topics[t], INT64_MAX,
						       &is_full);

		if (!is_full || f->topics[t].n_steps == 0)
			return NEVER;
		if (since != NEVER && (last == NEVER || since > last))
			last = since;
	}
	return last;
}

/* Only the scenario's topics are followed over time. The others are known from the last snapshot. */
static struct message story_in_sync(const struct findings *f)
{
	const struct description *d =
		f->run->n_snapshots ? &f->run->snapshots[f->run->n_snapshots - 1] : NULL;

	for (size_t t = 0; d && t < d->n_topics; t++) {
		const struct described_topic *topic = &d->topics[t];

		for (size_t p = 0; !plan_topic(&f->run->header.plan, topic->name) &&
				   p < topic->n_partitions;
		     p++)
			if (topic->partitions[p].isr.len <
			    topic->partitions[p].replicas.len)
				return MESSAGE(STORY_TOPICS_IN_SYNC, topic->name);
	}
	return MESSAGE_PLAIN(STORY_IN_SYNC);
}

void story_make(struct story *s, const struct findings *f)
{
	story_make_within(s, f, STORY_OUTAGES);
}

void story_make_within(struct story *s, const struct findings *f, size_t most_outages)
{
	int64_t in_sync_ns = f->observed ? story_in_sync_ns(f) : NEVER;

	*s = (struct story){0};
	story_add_actions(s, f);
	for (const struct exit_finding *x = NULL; (x = exit_next_first(f, x));)
		story_add(s, x->at_ns, sentence_exit(f, x, false))->why =
			sentence_exit_cause(x);
	story_add_outages(s, f, most_outages);
	story_add_slow_loads(s, f);
	story_add_external_nodes(s, f);
	story_add_elections(s, f);
	story_add_changes(s, f);
	story_add_losses(s, f);
	story_add_skips(s, f);
	story_add_log_anomalies(s, f);
	story_add_duplicates(s, f);
	story_add_fatal_errors(s, f);
	story_add_signals(s, f);
	if (f->observed)
		story_add_controllers(s, f);
	if (in_sync_ns != NEVER && in_sync_ns < f->end_ns)
		story_add(s, in_sync_ns, story_in_sync(f))->is_detail = true;
}

void story_release(struct story *s)
{
	free(s->lines);
	*s = (struct story){0};
}
