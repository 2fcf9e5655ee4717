/*
 * state_history.c - records what prevents the partition of an outage from being served, at each moment, by the
 * observer's data.
 */
#include "analyse/outage_reasons.h"
#include "analyse/replay.h"
#include "base/mem.h"

static bool any_broker_lives(const struct replay *r)
{
	for (size_t i = 0; i < r->view.len; i++)
		if (r->view.nodes[i].roles & ROLE_BROKER &&
		    node_uptime_is_up(&r->node_uptime, &r->view, r->view.nodes[i].id))
			return true;
	return false;
}

/* A broker that responds, but reports a former leader. NO_NODE: there is none. */
static int32_t partition_find_stale_broker(const struct replay *r,
					   const struct partition_view *p)
{
	size_t near =
		SIZE_MAX; /* each broker shows it where the one before does, mostly */

	for (size_t i = 0; i < r->view.len; i++) {
		const struct node_view *n = &r->view.nodes[i];
		const struct partition_view *old = NULL;

		if (n->answers[SIDE_BROKER])
			old = partition_views_near(&n->partitions, &near, p->topic,
						   p->partition);
		if (old && old->epoch < p->epoch && old->leader != p->leader)
			return n->id;
	}
	return NO_NODE;
}

/* A replica that registered again, but is not in sync yet: the leader confirms nothing that it does not have
 * (Partition.maybeIncrementLeaderHW). NO_NODE: there is none. */
static int32_t partition_find_returning_replica(const struct replay *r,
						const struct partition_view *p)
{
	const struct node_view *freshest = view_reference_broker(&r->view);
	/* A replica that was in sync less than this ago is waited for. */
	int64_t lag_ns = setting_or_default(
		node_setting_at(&r->f->run->settings, p->leader, SETTING_REPLICA_LAG,
				r->now_ns),
		SETTING_REPLICA_LAG);

	for (size_t i = 0; freshest && i < p->replicas.len; i++) {
		int32_t id = p->replicas.id[i];
		const struct downtime *x;

		if (ids_has(&p->isr, id) || !ids_has(&freshest->unfenced, id) ||
		    !node_uptime_is_up(&r->node_uptime, &r->view, id))
			continue;
		x = node_uptime_last_downtime(&r->node_uptime, id, r->now_ns);
		if (x && r->now_ns - x->from_ns < lag_ns)
			return id;
	}
	return NO_NODE;
}

static struct state_interval state_interval_new(enum outage_state state, int32_t node)
{
	return (struct state_interval){.state = state,
				       .node = node,
				       .since_ns = NEVER,
				       .only_replica = NO_NODE,
				       .ineligible = NO_NODE,
				       .eligible = NO_NODE,
				       .coordinator_partition = -1};
}

/* A replica that runs may not lead unless it has every record that was acknowledged. */
static void explain_missing_leader(const struct replay *r, const struct partition_view *p,
				   struct state_interval *m)
{
	const struct ids *complete = p->elr.len ? &p->elr : &p->isr;

	if (p->replicas.len == 1) {
		m->only_replica = p->replicas.id[0];
		return;
	}
	for (size_t i = 0; i < p->replicas.len && complete->len; i++)
		if (!ids_has(complete, p->replicas.id[i]) &&
		    node_uptime_is_up(&r->node_uptime, &r->view, p->replicas.id[i])) {
			m->ineligible = p->replicas.id[i];
			m->eligible = complete->id[0];
			return;
		}
}

static struct state_interval outage_state_of_leader(const struct replay *r,
						    const struct partition_view *p)
{
	struct state_interval m = state_interval_new(STATE_SERVES, p->leader);

	if (p->leader < 0)
		m = state_interval_new(STATE_LEADERLESS, NO_NODE);
	else if (!node_uptime_is_up(&r->node_uptime, &r->view, p->leader))
		m = state_interval_new(STATE_LEADER_DEAD, p->leader);
	else if (node_uptime_is_cut_off(&r->node_uptime, &r->view, p->leader))
		m = state_interval_new(STATE_CUT_OFF, p->leader);
	m.since_ns = p->since_ns;
	if (m.state == STATE_LEADERLESS || m.state == STATE_LEADER_DEAD)
		explain_missing_leader(r, p, &m);
	return m;
}

static struct state_interval outage_state_of_partition(
	const struct replay *r, const struct prerequisites *prerequisites,
	const struct partition_view *p, int64_t at_ns)
{
	struct state_interval m = outage_state_of_leader(r, p);
	int32_t node;

	/* A leader that only other nodes cannot reach goes on confirming what it alone has to write. */
	if (m.state == STATE_LEADER_DEAD && !prerequisites->all_replicas &&
	    node_uptime_is_isolated(&r->node_uptime, &r->view, p->leader))
		m = state_interval_new(STATE_SERVES, p->leader);
	if (m.state != STATE_SERVES)
		return m;
	if (prerequisites->all_replicas) {
		int min;
		enum isr_size size = partition_isr_size(r->f->run, p, at_ns, &min);

		node = isr_find_dead_node(&r->node_uptime, &r->view, p);
		if (node != NO_NODE)
			return state_interval_new(STATE_DEAD_IN_ISR, node);
		if (size != ISR_ENOUGH) {
			m = state_interval_new(size == ISR_TOO_SMALL ? STATE_SMALL_ISR
								     : STATE_UNREPORTED,
					       NO_NODE);
			m.in_isr = p->isr.len;
			m.min_isr = min;
			return m;
		}
		node = partition_find_returning_replica(r, p);
		if (node != NO_NODE)
			return state_interval_new(STATE_REPLICA_RETURNING, node);
	}
	node = partition_find_stale_broker(r, p);
	if (node != NO_NODE) {
		m.state = STATE_STALE;
		m.node = node;
	}
	return m;
}

/* A partition that could be served, but has no member of the group, or no coordinator for its transactions; else `m`. */
static struct state_interval outage_state_of_coordinator(const struct replay *r,
							 const struct state_history *c,
							 struct state_interval m)
{
	const struct partition_view *p;
	struct state_interval coordinator;

	if ((m.state != STATE_SERVES && m.state != STATE_STALE) || !c->coordinator.topic)
		return m;
	if (c->window->operation == OPERATION_CONSUME) {
		if (!assigned_to_no_member(&r->assigned, c->window->workload,
					   c->window->partition))
			return m;
		m = state_interval_new(STATE_UNASSIGNED, NO_NODE);
	}
	p = prerequisites_partition(&c->coordinator, &r->view);
	if (!p)
		return m;
	coordinator = outage_state_of_leader(r, p);
	if (coordinator.state != STATE_LEADERLESS &&
	    coordinator.state != STATE_LEADER_DEAD)
		return m;
	coordinator.state = STATE_NO_COORDINATOR;
	coordinator.coordinator_partition = p->partition;
	return coordinator;
}

static struct state_interval outage_state_of_node(const struct replay *r, int32_t node)
{
	if (!node_uptime_is_up(&r->node_uptime, &r->view, node))
		return state_interval_new(STATE_NODE_DOWN, node);
	return state_interval_new(node_uptime_is_cut_off(&r->node_uptime, &r->view, node)
					  ? STATE_CUT_OFF
					  : STATE_SERVES,
				  node);
}

static struct state_interval outage_state_now(const struct replay *r,
					      struct state_history *c, int64_t at_ns)
{
	struct state_interval m = state_interval_new(STATE_SERVES, NO_NODE);
	const struct partition_view *p;

	if (prerequisites_are_empty(&c->prerequisites))
		return state_interval_new(STATE_UNREPORTED, NO_NODE);
	if (c->prerequisites.node != NO_NODE)
		m = outage_state_of_node(r, c->prerequisites.node);
	else if (operation_targets(c->window->operation) == TARGETS_ONE &&
		 !any_broker_lives(r))
		m = state_interval_new(STATE_NODE_DOWN, NO_NODE);
	if (m.state != STATE_SERVES || !c->prerequisites.topic)
		return m;
	p = prerequisites_partition(&c->prerequisites, &r->view);
	if (!p)
		return state_interval_new(STATE_UNREPORTED, NO_NODE);
	c->partition = p->partition;
	return outage_state_of_coordinator(
		r, c, outage_state_of_partition(r, &c->prerequisites, p, at_ns));
}

void state_history_update(const struct replay *r, struct state_history *c,
			  int64_t from_ns)
{
	struct state_interval m = outage_state_now(r, c, from_ns);
	const struct state_interval *last = c->len ? &c->state_intervals[c->len - 1]
						   : NULL;

	m.from_ns = from_ns;
	if (last && last->state == m.state && last->node == m.node &&
	    last->in_isr == m.in_isr && last->min_isr == m.min_isr &&
	    last->eligible == m.eligible)
		return;
	*GROW(c->state_intervals, c->len) = m;
}
