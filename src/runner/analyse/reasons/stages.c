/* stages.c - the few parts of an outage that explain it, in order of time. */
#include "runner/analyse/reasons/outage_reasons.h"

#include "base/mem.h"

struct stage_list {
	struct outage_stage *at;
	size_t len;
};

/* `is_strict`: a voter that runs counts only if it responds and is under no fault. */
static bool stage_has_majority(const struct findings *f, int64_t at_ns, bool is_strict)
{
	const struct voters_step *q = changes_voters_at(&f->changes, at_ns);
	size_t n = 0;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];
		bool runs = s->state != NODE_STOPPED && s->state != NODE_PAUSED;

		n += s->from_ns <= at_ns && s->to_ns > at_ns &&
		     (is_strict ? s->state == NODE_UP : runs) &&
		     voters_step_can_vote(q, f->run->header.topology.nodes[s->node].id);
	}
	return n >= quorum_majority(q->voters.len);
}

/* Did the voters end this time without a controller by themselves, without the return of a node or a link? */
static bool stage_is_election(const struct reason_ctx *c, const struct observation *x)
{
	const struct findings *f = c->f;
	int64_t middle_ns = x->from_ns / 2 + x->to_ns / 2;

	if (x->to_ns == NOT_ENDED || !stage_has_majority(f, x->from_ns, false) ||
	    !stage_has_majority(f, middle_ns, true))
		return false;
	for (size_t i = 0; i < f->n_node_spans; i++) {
		int64_t at_ns = f->node_spans[i].from_ns;

		if (at_ns > x->from_ns && at_ns < x->to_ns &&
		    !stage_has_majority(f, at_ns, false))
			return false;
	}
	FOR_EACH_OBSERVATION (cut, c->seen, SEEN_QUORUM_CUT)
		if (cut->to_ns > x->from_ns && cut->to_ns < x->to_ns)
			return false;
	return true;
}

static enum reason stage_obstacle(const struct state_history *c,
				  const struct reason_interval *p)
{
	const struct state_interval *m = p->moment;

	if (p->reason != REASON_NO_QUORUM || !m || m->coordinator_partition >= 0 ||
	    c->prerequisites.by_hash)
		return p->reason;
	if (m->state == STATE_LEADERLESS || m->state == STATE_LEADER_DEAD)
		return REASON_NO_LEADER;
	return m->state == STATE_DEAD_IN_ISR ? REASON_DEAD_IN_ISR : p->reason;
}

static void stages_remove(struct stage_list *l, size_t i)
{
	memmove(l->at + i, l->at + i + 1, (--l->len - i) * sizeof(*l->at));
}

/* Joins stage `i` to the one before it, if they have one reason. The longer one gives the details. */
static void stages_join(struct stage_list *l, size_t i)
{
	struct outage_stage *s = &l->at[i];
	int64_t ns;

	if (i == 0 || i >= l->len || s[-1].reason != s->reason ||
	    s[-1].is_election != s->is_election)
		return;
	ns = s[-1].ns + s->ns;
	if (s->ns > s[-1].ns)
		s[-1] = *s;
	s[-1].ns = ns;
	stages_remove(l, i);
}

/* The shortest one, except for the last one with the main reason and a first one of some length; l->len: none. */
static size_t stages_least(const struct stage_list *l, enum reason main_reason)
{
	size_t least = l->len, n_main = 0;

	for (size_t i = 0; i < l->len; i++)
		n_main += l->at[i].reason == main_reason;
	for (size_t i = l->len && l->at[0].ns >= NS_PER_S; i < l->len; i++)
		if ((l->at[i].reason != main_reason || n_main > 1) &&
		    (least == l->len || l->at[i].ns < l->at[least].ns))
			least = i;
	return least;
}

void write_stages(const struct reason_ctx *reason_ctx, const struct state_history *c,
		  const struct reason_intervals *intervals)
{
	struct outage_reason *why = &c->window->why;
	struct stage_list l = {xcalloc(intervals->len + 1, sizeof(*l.at)), 0};
	int64_t least_ns = outage_length_ns(&c->window->outage) / 10;

	for (size_t i = 0; i < intervals->len; i++) {
		const struct reason_interval *p = &intervals->at[i];

		l.at[l.len++] = (struct outage_stage){
			.reason = p->reason,
			.obstacle = stage_obstacle(c, p),
			.node = p->moment && !p->is_by_errors ? p->moment->node : NO_NODE,
			.is_election = p->reason == REASON_NO_QUORUM && p->seen &&
				       stage_is_election(reason_ctx, p->seen),
			.ns = p->to_ns - p->from_ns};
		stages_join(&l, l.len - 1);
	}
	for (size_t i; (i = stages_least(&l, why->reason)) < l.len &&
		       (l.len > OUTAGE_STAGES || l.at[i].ns < least_ns);) {
		stages_remove(&l, i);
		stages_join(&l, i);
	}
	why->n_stages = l.len;
	memcpy(why->stages, l.at, l.len * sizeof(*l.at));
	free(l.at);
}
