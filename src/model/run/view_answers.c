#include "model/run/view_answers.h"

static bool node_view_is_down(const struct node_view *n)
{
	return n->is_known_down || n->process == PROCESS_EXITED ||
	       n->process == PROCESS_PAUSED;
}

enum truth view_responds(const struct view *v, int32_t node, enum side side)
{
	const struct node_view *n = view_node(v, node);

	if (!n || node_view_is_down(n))
		return TRUTH_NO;
	if (!view_is_fresh(v, n, side))
		return TRUTH_UNKNOWN;
	if (n->answers[side])
		return TRUTH_YES;
	return n->refuses[side] ? TRUTH_NO : TRUTH_UNKNOWN;
}

bool view_knows_partitions(const struct view *v)
{
	const struct node_view *by = view_reference_broker(v);

	if (!by || view_responds(v, by->id, SIDE_BROKER) != TRUTH_YES)
		return false;
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].metadata_offset > by->metadata_offset &&
		    view_responds(v, v->nodes[i].id, SIDE_BROKER) == TRUTH_UNKNOWN)
			return false;
	return true;
}

/* ---- the quorum ---- */

struct voter_count {
	/* each voter is one of these */
	size_t down, silent, responding;
	/* of those that are not down */
	size_t cut_off, without_leader;
	/* a later leader than the claimant that a voter names; -1: none */
	int32_t successor, successor_epoch;
};

static void voter_count_opinion(struct voter_count *c, const struct view *v,
				const struct node_view *n)
{
	const struct node_view *claimant = view_node(v, v->claimant),
			       *named = view_node(v, n->reported_leader);

	/* After disks were replaced, a successor may have a lower epoch. */
	if (claimant && n->claims && n->claim_since_ns > claimant->claim_since_ns) {
		c->successor = n->id;
		c->successor_epoch = n->claim_epoch;
	}
	if (n->reported_epoch < 0 || n->reported_epoch < v->claimant_epoch)
		return;
	if (n->reported_leader < 0 || (named && node_view_is_down(named))) {
		c->without_leader++;
	} else if (named != n && n->reported_epoch > v->claimant_epoch) {
		c->successor = n->reported_leader;
		c->successor_epoch = n->reported_epoch;
	}
}

static struct voter_count view_count_voters(const struct view *v)
{
	struct voter_count c = {.successor = -1};

	for (const struct node_view *n = v->nodes; n < v->nodes + v->len; n++) {
		if (!view_is_voter(v, n->id))
			continue;
		if (node_view_is_down(n) || ids_has(&v->lost_voters, n->id)) {
			c.down++;
			continue;
		}
		c.cut_off += n->is_cut_from_claimant;
		if (view_responds(v, n->id, SIDE_CONTROLLER) != TRUTH_YES) {
			c.silent++;
			continue;
		}
		c.responding++;
		voter_count_opinion(&c, v, n);
	}
	return c;
}

/* A leader goes on claiming for seconds after it has lost its followers. */
static bool claim_holds(const struct view *v, const struct node_view *n,
			const struct voter_count *c, int64_t now_ns)
{
	int64_t since_ns = c->responding >= quorum_majority(v->n_voters) ? v->cut_ns
									 : v->acted_ns;

	return view_responds(v, n->id, SIDE_CONTROLLER) == TRUTH_YES && n->claims &&
	       now_ns - n->followed_ns <= CLAIM_HOLDS_NS &&
	       n->followed_after_ns >= since_ns;
}

/* By its own report. */
static bool claim_is_deserted(const struct node_view *n)
{
	return n->claims && n->claim_reported_ns - n->followed_ns > CLAIM_HOLDS_NS &&
	       n->claim_reported_ns > n->claim_since_ns;
}

/* A broker may go on relaying to the old leader for long. But metadata advances only under an active controller. */
static bool view_has_unseen_controller(const struct view *v,
				       const struct node_view *leader, int64_t now_ns)
{
	for (const struct node_view *n = v->nodes;
	     v->is_quorum_relayed && leader && n < v->nodes + v->len; n++)
		if (n->metadata_offset >= 0 &&
		    n->metadata_moved_ns > leader->followed_ns + NS_PER_S &&
		    now_ns - n->metadata_moved_ns <= CLAIM_HOLDS_NS)
			return true;
	return false;
}

struct quorum_answer view_quorum(const struct view *v, int64_t now_ns)
{
	const struct node_view *leader = view_node(v, v->claimant);
	size_t majority = quorum_majority(v->n_voters),
	       spare = v->n_voters ? v->n_voters - majority : 0;
	struct voter_count c = view_count_voters(v);
	struct quorum_answer none = {TRUTH_NO, -1, -1, c.down <= spare};
	bool has_left = leader &&
			(v->has_claimant_left || node_view_is_down(leader) ||
			 claim_is_deserted(leader) || c.down + c.cut_off > spare);
	bool is_unseen = view_has_unseen_controller(v, leader, now_ns);
	bool is_replaced = c.successor >= 0 && c.successor_epoch > v->claimant_epoch;

	if (!none.can_elect && !is_unseen)
		return none;
	if (leader && !has_left && !is_replaced && claim_holds(v, leader, &c, now_ns))
		return (struct quorum_answer){TRUTH_YES, leader->id, leader->claim_epoch,
					      true};
	if (c.successor >= 0)
		return (struct quorum_answer){TRUTH_UNKNOWN, c.successor,
					      c.successor_epoch, true};
	if (!is_unseen && c.silent < majority &&
	    (has_left || c.down + c.without_leader > spare))
		return none;
	return (struct quorum_answer){TRUTH_UNKNOWN, has_left ? -1 : v->claimant,
				      v->claimant_epoch, true};
}

bool view_awaits_resignation(const struct view *v, int64_t now_ns)
{
	if (view_quorum(v, now_ns).can_elect || now_ns - 4 * NS_PER_S > v->acted_ns)
		return false;
	for (const struct node_view *n = v->nodes; n < v->nodes + v->len; n++) {
		enum truth responds = view_responds(v, n->id, SIDE_CONTROLLER);

		if (view_is_voter(v, n->id) && responds != TRUTH_NO &&
		    (n->claims || responds == TRUTH_UNKNOWN))
			return true;
	}
	return false;
}

int32_t view_controller(const struct view *v, int64_t now_ns, int32_t *out_epoch)
{
	struct quorum_answer a = view_quorum(v, now_ns);

	if (out_epoch)
		*out_epoch = a.has_controller == TRUTH_YES ? a.epoch : -1;
	return a.has_controller == TRUTH_YES ? a.node : -1;
}

int32_t view_former_controller(const struct view *v, int64_t now_ns)
{
	return view_controller(v, now_ns, NULL) < 0 ? v->claimant : v->former_claimant;
}

bool view_hides_voters(const struct view *v)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].is_hidden[SIDE_CONTROLLER] &&
		    view_is_voter(v, v->nodes[i].id))
			return true;
	return false;
}

/* A broker is asked for the registered brokers after its partitions. */
bool view_lacks_topic(const struct view *v, const char *topic)
{
	for (const struct node_view *n = v->nodes; n < v->nodes + v->len; n++)
		if (n->roles & ROLE_BROKER &&
		    (view_responds(v, n->id, SIDE_BROKER) != TRUTH_YES ||
		     !n->unfenced.len || partition_views_find(&n->partitions, topic, 0)))
			return false;
	return v->len > 0;
}
