#include "runner/report/sections/outage_story.h"

#include "runner/report/sections/sentences.h"
#include "runner/report/sections/workload_story.h"

#include <stdlib.h>

const struct outage_stage *window_main_stage(const struct window *w)
{
	const struct outage_stage *longest = NULL;

	for (const struct outage_stage *s = w->why.stages;
	     s < w->why.stages + w->why.n_stages; s++)
		if (s->reason == w->why.reason && (!longest || s->ns > longest->ns))
			longest = s;
	return longest;
}

struct message sentence_main_reason(const struct window *w)
{
	const struct outage_stage *s = window_main_stage(w);

	return s && s->is_election ? MESSAGE_PLAIN(STAGE_ELECTION)
				   : sentence_reason(w->why.reason);
}

static const struct outage_stage *window_stage_with(const struct window *w,
						    enum reason obstacle)
{
	for (size_t i = 0; i < w->why.n_stages; i++)
		if (w->why.stages[i].obstacle == obstacle)
			return &w->why.stages[i];
	return NULL;
}

struct hit_partitions partitions_hit_with(const struct findings *f,
					  const struct window *w)
{
	const struct workload_finding *load = &f->workloads[w->workload];
	struct hit_partitions hit = {.follower = NO_NODE};

	for (size_t i = 0;
	     operation_targets(w->operation) == TARGETS_PARTITIONS && i < load->n_windows;
	     i++) {
		const struct window *x = &load->windows[i];
		const struct outage_stage *waits = window_stage_with(x,
								     REASON_DEAD_IN_ISR);

		if ((x != w && x->partition == w->partition) ||
		    llabs(outage_start_ns(&x->outage) - outage_start_ns(&w->outage)) >
			    OUTAGES_TOGETHER_NS)
			continue;
		if (window_stage_with(x, REASON_NO_LEADER)) {
			hit.leaderless++;
		} else if (waits) {
			hit.waiting++;
			hit.follower = waits->node;
		}
	}
	return hit;
}

/* Without a quorum, partitions with and without a leader have one reason, and share a line. */
static struct hit_partitions partitions_without_quorum(const struct findings *f,
						       const struct outage_group *g)
{
	for (size_t i = 0; i < g->len; i++) {
		const struct window *w = g->windows[i];
		const struct outage_stage *s = window_main_stage(w);

		if (w->operation == OPERATION_PRODUCE && s &&
		    s->reason == REASON_NO_QUORUM && s->obstacle == REASON_DEAD_IN_ISR)
			return partitions_hit_with(f, w);
	}
	return (struct hit_partitions){.follower = NO_NODE};
}

static bool stage_is_of_dead_node(const struct outage_stage *s)
{
	return s->reason == REASON_NO_LEADER || s->reason == REASON_DEAD_IN_ISR;
}

static struct message stage_name(const struct outage_stage *s,
				 const struct hit_partitions *hit)
{
	if (s->is_election)
		return MESSAGE_PLAIN(STAGE_ELECTION);
	if (stage_is_of_dead_node(s) && hit->waiting && hit->leaderless)
		return MESSAGE_PLAIN(STAGE_FAILOVER);
	return sentence_reason(s->reason);
}

static struct message stage_with_evidence(const struct findings *f,
					  const struct window *w,
					  const struct hit_partitions *hit,
					  struct message name)
{
	const struct outage_stage *s = window_main_stage(w);

	if (w->why.n_evidence)
		name = MESSAGE(STORY_WHY, name, w->why.evidence[0]);
	if (hit->waiting && hit->follower != NO_NODE && s && !s->is_election)
		message_append(&name, "; ",
			       MESSAGE(STAGE_KEPT_LEADER, hit->waiting,
				       sentence_node(f, hit->follower)));
	return name;
}

/* " (kill kafka1 at +3.00 s)": what began the outage. */
static struct message stage_origin(const struct findings *f, const struct window *w,
				   const struct outage_stage *s)
{
	const struct action_finding *a = window_earlier_cause(f, w);

	/* An action on a client may begin the outage, but it makes no node dead. */
	if (a && (a->nodes.len || !stage_is_of_dead_node(s)))
		return MESSAGE(ABOUT, sentence_action_at(f, a));
	if (stage_is_of_dead_node(s) && s->node != NO_NODE)
		return MESSAGE(STAGE_NODE_DOWN, sentence_node(f, s->node));
	return message_text("");
}

/* Of an outage whose length is uncertain, the lengths of the stages are too. */
static size_t stages_to_tell(const struct window *w, const struct outage_stage **out)
{
	size_t n = 0;

	if (length_is_vague(outage_length_ns(&w->outage), outage_bar_ns(&w->outage)))
		return 0;
	for (const struct outage_stage *s = w->why.stages;
	     s < w->why.stages + w->why.n_stages; s++)
		if (s->ns >= NS_PER_S || s == window_main_stage(w))
			out[n++] = s;
	return n;
}

/* Its evidence has the times, so it needs no length. */
static struct message stage_main(const struct findings *f, const struct window *w,
				 const struct hit_partitions *hit, bool is_first)
{
	const struct action_finding *a = window_earlier_cause(f, w);
	struct message m = stage_with_evidence(f, w, hit, sentence_main_reason(w));

	if (!is_first)
		return MESSAGE(STAGE_THEN_MAIN, m);
	return a ? MESSAGE(STORY_BEGAN_WITH, sentence_action_at(f, a), m) : m;
}

struct message sentence_outage_causes(const struct findings *f,
				      const struct outage_group *g,
				      const struct window *w)
{
	const struct hit_partitions hit = partitions_without_quorum(f, g);
	const struct outage_stage *told[OUTAGE_STAGES];
	size_t n = stages_to_tell(w, told);
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < n; i++) {
		const struct outage_stage *s = told[i];

		if (s == window_main_stage(w))
			message_append(&all, "; ", stage_main(f, w, &hit, i == 0));
		else if (i == 0)
			all = MESSAGE(STAGE_FIRST, stage_name(s, &hit),
				      message_duration(s->ns), stage_origin(f, w, s));
		else
			message_append(&all, "; ",
				       MESSAGE(STAGE_THEN, stage_name(s, &hit),
					       message_duration(s->ns)));
	}
	return n ? all : stage_main(f, w, &hit, true);
}
