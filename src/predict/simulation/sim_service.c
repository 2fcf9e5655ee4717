/* sim_service.c - whether the simulated cluster serves a client that uses a partition. */
#include "model/kafka/partition_service.h"
#include "predict/simulation/simulation.h"

/* RULE_RETURNING_REPLICA: it is not in the ISR yet, but was caught up not long ago. */
static bool sim_is_returning(struct simulation *s, int node, int leader)
{
	int pair = leader * s->n_nodes + node;

	return !s->nodes[node].is_fenced && s->nodes[node].process == PROCESS_RUNNING &&
	       sim_may_replicate(s, leader, node) &&
	       sim_before(s, s->link_back_ns[pair]) &&
	       sim_before(s, s->link_cut_ns[pair] + s->settings->replica_lag_ns);
}

/* Which replica do writes with acks=all wait for? */
static enum rule_id sim_awaited_replica(struct simulation *s,
					const struct sim_partition *p)
{
	for (int i = 0; i < p->n_replicas; i++) {
		int at = p->replicas[i].node;

		if (at == p->leader)
			continue;
		if (!(p->isr & node_bit(at))) {
			if (sim_is_returning(s, at, p->leader))
				return RULE_RETURNING_REPLICA;
		} else if (!sim_fetches(s, at, p->leader) || sim_is_too_slow(s, at)) {
			return s->nodes[at].congestion ? RULE_CONGESTED_LINK
						       : RULE_SILENT_REPLICA;
		} else if (sim_before(s, p->replicas[i].retries_ns)) {
			return RULE_REPLICA_RETRIES;
		}
	}
	return RULE_NONE;
}

/* The former leader was replaced without its consent. */
static bool sim_was_replaced(const struct sim_partition *p)
{
	return p->former_leader != NO_INDEX && p->former_leader != p->leader &&
	       p->moved_ns != NEVER && p->change == LEADER_FENCED;
}

/* Clients reach the former leader, which has not received the new metadata. */
static bool sim_has_stale_leader(struct simulation *s, const struct sim_partition *p)
{
	return sim_was_replaced(p) &&
	       s->nodes[p->former_leader].process == PROCESS_RUNNING &&
	       sim_reached_by_clients(s, p->former_leader) && s->controller != NO_INDEX &&
	       (!sim_linked(s, p->former_leader, s->controller) ||
		sim_before(s, s->nodes[p->former_leader].metadata_back_ns));
}

/* RULE_LONE_LEADER: it waits for no replica. */
static bool sim_stale_leader_commits(const struct sim_partition *p)
{
	return p->former_isr == node_bit(p->former_leader) &&
	       !isr_is_below_minimum(1, p->min_insync);
}

/* Do the requests still wait that were on their way at that time? */
static bool sim_still_waits(struct simulation *s, const struct sim_workload *client,
			    int64_t since_ns)
{
	return since_ns == NEVER || sim_before(s, since_ns + client->timeout_ns);
}

/* Long-lived clients stay with a leader that went silent without closing their connections. */
static enum rule_id sim_former_leader(struct simulation *s, const struct sim_partition *p,
				      bool reads, const struct sim_workload *client)
{
	const struct sim_node *n = &s->nodes[p->former_leader];

	if (n->process == PROCESS_PAUSED && sim_still_waits(s, client, n->frozen_ns))
		return RULE_FROZEN_LEADER;
	if (n->congestion)
		return RULE_CONGESTED_LINK;
	if (workload_is_java(client->plan) && n->unplugged_ns != NEVER &&
	    (n->plugged_ns == NEVER || sim_before(s, n->plugged_ns)) &&
	    sim_still_waits(s, client, n->unplugged_ns))
		return RULE_JAVA_TIMES_OUT;
	if (n->unplugged_ns != NEVER && n->unplugged_ns == n->was_cut_ns)
		return RULE_NONE; /* clients left it at once: its port was closed */
	if (reads && p->leader != NO_INDEX && n->process == PROCESS_RUNNING &&
	    sim_before(s, s->link_back_ns[p->former_leader * s->n_nodes + p->leader]))
		return RULE_CONNECTIONS_RETRY;
	return RULE_NONE;
}

/* Only a write that gets no response ends that; until there is another leader, it is sent there
 * again. */
bool sim_uses_stale_leader(struct simulation *s, const struct sim_partition *p,
			   enum sim_use use, const struct sim_workload *client)
{
	int64_t since_ns;

	if (!sim_has_stale_leader(s, p))
		return false;
	since_ns = sim_cut_since(s, p->former_leader);
	if (use != USE_WRITE_ALL || since_ns == NEVER || sim_stale_leader_commits(p))
		return true;
	since_ns += (p->moved_ns - since_ns) / client->timeout_ns * client->timeout_ns;
	return sim_still_waits(s, client, since_ns);
}

bool sim_broker_responds(const struct simulation *s, int node)
{
	const struct sim_node *n = &s->nodes[node];

	return n->is_broker && n->process == PROCESS_RUNNING && n->serves &&
	       sim_open_to_clients(s, node);
}

static enum rule_id sim_leader_obstacle(struct simulation *s,
					const struct sim_partition *p,
					bool needs_replicas, bool connects_anew)
{
	struct partition_facts facts = {
		.leader_is_up = p->leader != NO_INDEX &&
				sim_broker_responds(s, p->leader) &&
				(connects_anew || sim_reached_by_clients(s, p->leader))};
	enum rule_id awaited = RULE_NONE;

	if (facts.leader_is_up && needs_replicas) {
		awaited = sim_awaited_replica(s, p);
		facts.in_sync = node_set_count(p->isr);
		facts.min_in_sync = p->min_insync;
		facts.has_silent_replica = awaited != RULE_NONE;
	}
	switch (partition_serving(facts)) {
	case SERVING_OFFLINE:
		return p->leader != NO_INDEX && s->nodes[p->leader].congestion
			       ? RULE_CONGESTED_LINK
			       : RULE_NO_LEADER;
	case SERVING_REFUSES: return RULE_BELOW_MIN_ISR;
	case SERVING_WAITS: return awaited;
	case SERVING_ALL: break;
	}
	return RULE_NONE;
}

enum rule_id sim_partition_obstacle(struct simulation *s, const struct sim_partition *p,
				    enum sim_use use, const struct sim_workload *client)
{
	bool connects_anew = use == USE_FIRST_RECORD || use == USE_REQUEST;
	bool needs_replicas = use != USE_FIRST_RECORD && use != USE_WRITE_LEADER;

	if (sim_was_replaced(p)) {
		enum rule_id former =
			connects_anew ? RULE_NONE
				      : sim_former_leader(s, p, use == USE_READ, client);

		if (former != RULE_NONE)
			return former;
		if (sim_uses_stale_leader(s, p, use, client))
			return needs_replicas && !sim_stale_leader_commits(p)
				       ? RULE_STALE_LEADER
				       : RULE_NONE;
	}
	return sim_leader_obstacle(s, p, needs_replicas, connects_anew);
}
