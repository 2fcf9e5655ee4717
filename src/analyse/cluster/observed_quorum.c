/*
 * observed_quorum.c - when the quorum was seen without a leader. That no active controller was seen (controllers.c)
 * is not enough: its responses may be late, or the observer may be cut off from it.
 */
#include "analyse/cluster/replay.h"

struct voter_count {
	size_t down, responding;
	/* not down, and not cut off from the last leader */
	size_t with_leader;
	size_t naming_no_leader;
	bool names_a_successor;
};

/* The controller of a combined node starts before its broker, and stops after it. */
static bool voter_is_seen_down(const struct replay *r, const struct node_view *n)
{
	const struct downtime *x = node_uptime_seen_down(&r->node_uptime, n->id);

	if (n->process == PROCESS_EXITED || n->process == PROCESS_PAUSED)
		return true;
	return x && (!n->answers[SIDE_CONTROLLER] ||
		     (x->is_sudden && n->answers_since[SIDE_CONTROLLER] <= x->from_ns));
}

static void voter_count_add(struct voter_count *c, const struct replay *r,
			    const struct node_view *n)
{
	if (voter_is_seen_down(r, n) || ids_has(&r->view.lost_voters, n->id)) {
		c->down++;
		return;
	}
	c->with_leader += !observations_cut_at(&r->seen, SEEN_QUORUM_CUT, n->id,
					       r->view.claimant, r->now_ns);
	if (!n->answers[SIDE_CONTROLLER])
		return;
	c->responding++;
	/* After disks were replaced, a successor may have a lower epoch. */
	c->names_a_successor |=
		n->claims &&
		n->claim_since_ns > view_node(&r->view, r->view.claimant)->claim_since_ns;
	c->naming_no_leader += n->reported_leader < 0 &&
			       n->reported_epoch >= r->view.claimant_epoch;
	c->names_a_successor |= n->reported_leader >= 0 && n->reported_leader != n->id &&
				n->reported_epoch > r->view.claimant_epoch;
}

static bool quorum_is_seen_leaderless(const struct replay *r)
{
	const struct node_view *leader = view_node(&r->view, r->view.claimant);
	size_t majority = quorum_majority(r->view.n_voters);
	struct voter_count c = {0};

	if (!leader)
		return false;
	for (size_t i = 0; i < r->view.len; i++)
		if (view_is_voter(&r->view, r->view.nodes[i].id))
			voter_count_add(&c, r, &r->view.nodes[i]);
	if (c.down + majority > r->view.n_voters)
		return true;
	if (c.responding == 0 || c.names_a_successor)
		return false;
	return r->has_claimant_left || voter_is_seen_down(r, leader) ||
	       c.with_leader < majority ||
	       (!leader->answers[SIDE_CONTROLLER] && c.naming_no_leader >= majority);
}

/* A leader whose process has ended does not lead again without a new claim. */
static void follow_claimant(struct replay *r)
{
	const struct node_view *leader = view_node(&r->view, r->view.claimant);

	for (size_t i = 0; i < r->n_events; i++)
		if (r->events[i].kind == EVENT_CLAIM &&
		    r->events[i].node == r->view.claimant)
			r->has_claimant_left = !r->events[i].up;
	r->has_claimant_left |= leader && leader->process == PROCESS_EXITED;
}

void observe_quorum(struct replay *r)
{
	struct observation_list *all = &r->seen.of[SEEN_NO_QUORUM];
	struct observation *last = all->len ? &all->at[all->len - 1] : NULL;
	bool was = last && last->to_ns == NOT_ENDED, is;

	follow_claimant(r);
	is = quorum_is_seen_leaderless(r);
	if (is && !was)
		(void)observations_add(&r->seen, SEEN_NO_QUORUM, r->now_ns, NOT_ENDED);
	else if (was && !is)
		last->to_ns = r->now_ns;
}
