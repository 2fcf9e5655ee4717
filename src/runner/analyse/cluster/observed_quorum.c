/* observed_quorum.c - adds what the recorded faults say about the voters to the view, and notes when it has no controller. */
#include "model/plan/action.h"
#include "model/run/view_answers.h"
#include "runner/analyse/cluster/replay.h"

/* A leader that was elected since then has heard from it. */
static bool voter_has_fetched_since(const struct view *v, const struct node_view *n,
				    int64_t since_ns)
{
	const struct node_view *leader = view_node(v, v->claimant);

	return leader && leader->claim_since_ns > since_ns &&
	       leader->followed_ns > leader->claim_since_ns &&
	       view_voter_lag(v, leader->id, n->id) == 0;
}

/* The controller of a combined node starts before its broker, and stops after it. */
static bool voter_is_seen_down(const struct replay *r, const struct node_view *n)
{
	const struct downtime *x = node_uptime_seen_down(&r->node_uptime, n->id);

	if (!x)
		return false;
	if (n->answers[SIDE_CONTROLLER])
		return x->is_sudden && n->answers_since[SIDE_CONTROLLER] <= x->from_ns;
	return n->refuses[SIDE_CONTROLLER] ||
	       !voter_has_fetched_since(&r->view, n, x->seen_ns);
}

/* A partition may take a second from its request to its effect. */
static bool voter_is_cut_off(const struct replay *r, int32_t id)
{
	bool is = observations_cut_at(&r->seen, SEEN_QUORUM_CUT, id, r->view.claimant,
				      r->now_ns);

	for (size_t i = 0; is && i < r->f->n_actions; i++) {
		const struct action_finding *a = &r->f->actions[i];

		if (a->traits & ACTION_CUTS_LINKS && a->effective_ns != NEVER &&
		    a->requested_ns <= r->now_ns && r->now_ns < a->effective_ns)
			is = observations_cut_at(&r->seen, SEEN_QUORUM_CUT, id,
						 r->view.claimant, a->requested_ns - 1);
	}
	return is;
}

void observe_quorum(struct replay *r)
{
	struct observation_list *all = &r->seen.of[SEEN_NO_QUORUM];
	struct observation *last = all->len ? &all->at[all->len - 1] : NULL;
	bool was = last && last->to_ns == NOT_ENDED, is;

	for (struct node_view *n = r->view.nodes; n < r->view.nodes + r->view.len; n++) {
		if (!(n->roles & ROLE_CONTROLLER))
			continue;
		n->is_known_down = voter_is_seen_down(r, n);
		n->is_cut_from_claimant = voter_is_cut_off(r, n->id);
	}
	is = view_quorum(&r->view, r->now_ns).has_controller == TRUTH_NO;
	if (is && !was)
		(void)observations_add(&r->seen, SEEN_NO_QUORUM, r->now_ns, NOT_ENDED);
	else if (was && !is)
		last->to_ns = r->now_ns;
}
