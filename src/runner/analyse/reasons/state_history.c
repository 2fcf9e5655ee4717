/*
 * state_history.c - records what prevents the partition of an outage from being served, at each moment, by the
 * observer's data.
 */
#include "base/mem.h"
#include "model/run/coordinator.h"
#include "runner/analyse/cluster/replay.h"
#include "runner/analyse/common/roles.h"
#include "runner/analyse/reasons/outage_reasons.h"
#include "runner/analyse/reasons/steps.h"

static bool node_is_down(const struct replay *r, int32_t node)
{
	return node_uptime_seen_down(&r->node_uptime, node) != NULL;
}

/* It is down for everybody, but its process runs. */
static bool node_is_disconnected(const struct replay *r, int32_t node)
{
	const struct downtime *x = node_uptime_seen_down(&r->node_uptime, node);

	return x && action_traits(x->by) & ACTION_DISCONNECTS &&
	       view_node(&r->view, node)->process != PROCESS_EXITED;
}

static bool all_brokers_are_down(const struct replay *r)
{
	for (size_t i = 0; i < r->view.len; i++)
		if (r->view.nodes[i].roles & ROLE_BROKER &&
		    !node_is_down(r, r->view.nodes[i].id))
			return false;
	return true;
}

/* A broker that responds, but reports a former leader. NO_NODE: there is none. */
static int32_t partition_find_stale_broker(const struct replay *r,
					   const struct partition_view *p)
{
	/* each broker shows it where the one before does, mostly */
	size_t near = SIZE_MAX;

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

/* When the node last went down, or was cut off from the leader or from others; NEVER: it was not. *action: that of
 * the cut; -1: it was down. */
static int64_t replica_away_ns(const struct replay *r, int32_t node, int32_t leader,
			       int *action)
{
	int64_t last_ns = node_uptime_last_seen_down_ns(&r->node_uptime, node);

	*action = -1;
	FOR_EACH_OBSERVATION (x, &r->seen, SEEN_REPLICATION_CUT)
		if (x->from_ns <= r->now_ns &&
		    (last_ns == NEVER || x->from_ns > last_ns) &&
		    (observation_separates(x, node, leader) ||
		     ids_has(&r->f->actions[x->action].nodes, node))) {
			last_ns = x->from_ns;
			*action = x->action;
		}
	return last_ns;
}

/* Nobody waits for a broker that has asked to shut down. */
static bool node_is_leaving(const struct replay *r, int32_t node)
{
	const struct downtime *x = node_uptime_find_downtime(&r->node_uptime, node,
							     r->now_ns);

	return x && action_traits(x->by) & ACTION_STOPS_GRACEFULLY;
}

static bool replica_is_registered_outside_isr(const struct replay *r,
					      const struct partition_view *p, int32_t id)
{
	return !ids_has(&p->isr, id) && !node_is_down(r, id) && !node_is_leaving(r, id) &&
	       ids_has(&view_reference_broker(&r->view)->unfenced, id);
}

/* A replica that registered again, but is not in sync yet: the leader confirms nothing that it does not have
 * (Partition.maybeIncrementLeaderHW). NO_NODE: there is none. */
static int32_t partition_find_returning_replica(const struct replay *r,
						const struct partition_view *p,
						int *action)
{
	for (size_t i = 0; i < p->replicas.len; i++) {
		int32_t id = p->replicas.id[i];
		int64_t away_ns = replica_is_registered_outside_isr(r, p, id)
					  ? replica_away_ns(r, id, p->leader, action)
					  : NEVER;

		/* A replica that was in sync less than this ago is waited for. */
		if (away_ns != NEVER &&
		    r->now_ns - away_ns <
			    setting_or_default(
				    node_setting_at(&r->f->run->settings, p->leader,
						    SETTING_REPLICA_LAG, r->now_ns),
				    SETTING_REPLICA_LAG))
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
				       .coordinator_partition = -1,
				       .leader = NO_NODE,
				       .silent = NO_NODE,
				       .other = NO_NODE,
				       .action = -1,
				       .holder.member = MEMBER_UNKNOWN};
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
	else if (node_is_disconnected(r, p->leader))
		m.state = STATE_LEADER_CUT_OFF;
	else if (node_is_down(r, p->leader))
		m.state = STATE_LEADER_DEAD;
	else if (node_uptime_is_cut_off(&r->node_uptime, &r->view, p->leader))
		m.state = STATE_CUT_OFF;
	m.since_ns = p->since_ns;
	if (m.state == STATE_LEADERLESS || m.state == STATE_LEADER_DEAD)
		explain_missing_leader(r, p, &m);
	return m;
}

static struct state_interval outage_state_of_cut(const struct replay *r,
						 const struct observation *cut,
						 int32_t leader, int32_t follower)
{
	bool is_on_leader = ids_has(&r->f->actions[cut->action].nodes, leader);
	struct state_interval m =
		is_on_leader ? state_interval_new(STATE_LEADER_CUT_OFF, leader)
			     : state_interval_new(STATE_FOLLOWER_CUT_OFF, follower);

	m.other = is_on_leader ? follower : leader;
	m.action = cut->action;
	return m;
}

/* The first replica in the ISR that cannot copy from the leader; else `m`. */
static struct state_interval outage_state_of_followers(const struct replay *r,
						       const struct partition_view *p,
						       struct state_interval m)
{
	for (size_t i = 0; i < p->isr.len; i++)
		if (node_is_down(r, p->isr.id[i]))
			return state_interval_new(node_is_disconnected(r, p->isr.id[i])
							  ? STATE_FOLLOWER_CUT_OFF
							  : STATE_DEAD_IN_ISR,
						  p->isr.id[i]);
	for (size_t i = 0; i < p->isr.len; i++) {
		const struct observation *cut = observations_cut_at(
			&r->seen, SEEN_REPLICATION_CUT, p->leader, p->isr.id[i],
			r->now_ns);

		if (cut)
			return outage_state_of_cut(r, cut, p->leader, p->isr.id[i]);
	}
	return m;
}

/* What keeps a running leader from confirming a write with acks=all; else `m`. */
static struct state_interval outage_state_of_replicas(const struct replay *r,
						      const struct partition_view *p,
						      int64_t at_ns,
						      struct state_interval m)
{
	int min, action = -1;
	enum isr_size size = partition_isr_size(r->f->run, p, at_ns, &min);
	int32_t node;

	m = outage_state_of_followers(r, p, m);
	if (m.state != STATE_SERVES)
		return m;
	if (size != ISR_ENOUGH) {
		m = state_interval_new(size == ISR_TOO_SMALL ? STATE_SMALL_ISR
							     : STATE_UNREPORTED,
				       NO_NODE);
		m.in_isr = p->isr.len;
		m.min_isr = min;
		return m;
	}
	node = partition_find_returning_replica(r, p, &action);
	if (node == NO_NODE)
		return m;
	m = state_interval_new(STATE_REPLICA_RETURNING, node);
	m.action = action;
	return m;
}

static struct state_interval outage_state_of_partition(
	const struct replay *r, const struct prerequisites *prerequisites,
	const struct partition_view *p, int64_t at_ns)
{
	struct state_interval m = outage_state_of_leader(r, p);
	int32_t node;

	if (m.state == STATE_SERVES && prerequisites->all_replicas)
		m = outage_state_of_replicas(r, p, at_ns, m);
	node = m.state == STATE_SERVES ? partition_find_stale_broker(r, p) : NO_NODE;
	if (node != NO_NODE) {
		m.state = STATE_STALE;
		m.node = node;
	}
	return m;
}

/* No broker reports the topic of the offsets. It may be hidden, unless it cannot exist or appears later. */
static struct state_interval outage_state_of_first_group(const struct replay *r,
							 const char *group,
							 struct state_interval m)
{
	if (!offsets_topic_lacks_brokers(r->f, r->now_ns) &&
	    !observations_at(&r->seen, SEEN_NO_QUORUM, r->now_ns) &&
	    findings_coordinator_partition(r->f, OFFSETS_TOPIC, group) < 0)
		return m;
	m = state_interval_new(STATE_NO_COORDINATOR, NO_NODE);
	m.lacks_offsets_topic = true;
	return m;
}

/* A partition that could be served, but has no member of the group, or a coordinator of its transactions that cannot
 * write; else `m`. Java's consumer looks for a missing coordinator before it fetches, even if it has the partition. */
static struct state_interval outage_state_of_coordinator(const struct replay *r,
							 const struct state_history *c,
							 int member,
							 struct state_interval m)
{
	const struct workload_plan *w =
		&r->f->run->header.plan.workloads[c->window->workload];
	bool is_consumer = c->window->operation == OPERATION_CONSUME;
	bool is_assigned = is_consumer && member != MEMBER_NONE;
	const struct partition_view *p;
	struct state_interval coordinator;

	if ((m.state != STATE_SERVES && m.state != STATE_STALE) ||
	    !c->coordinator.topic || (is_assigned && !workload_is_java(w)))
		return m;
	if (is_consumer && !is_assigned)
		m = state_interval_new(STATE_UNASSIGNED, NO_NODE);
	p = prerequisites_partition(&c->coordinator, &r->view);
	if (!p)
		return is_consumer && w->starts_late
			       ? outage_state_of_first_group(r, w->group, m)
			       : m;
	coordinator = outage_state_of_partition(r, &c->coordinator, p, r->now_ns);
	if (coordinator.state == STATE_LEADERLESS ||
	    coordinator.state == STATE_LEADER_DEAD)
		coordinator.state = STATE_NO_COORDINATOR;
	else if (is_assigned || !state_is_obstacle(coordinator.state))
		return m;
	coordinator.coordinator_partition = p->partition;
	return coordinator;
}

static struct state_interval outage_state_of_node(const struct replay *r, int32_t node)
{
	struct state_interval m = state_interval_new(STATE_SERVES, node);

	if (node_is_disconnected(r, node) ||
	    (!node_is_down(r, node) &&
	     node_uptime_is_cut_off(&r->node_uptime, &r->view, node)))
		m.state = STATE_CUT_OFF;
	else if (node_is_down(r, node))
		m.state = STATE_NODE_DOWN;
	m.leader = node;
	ids_add(&m.needed, node);
	return m;
}

static void note_needed_replicas(const struct replay *r, const struct partition_view *p,
				 bool all_replicas, struct state_interval *m)
{
	m->leader = p->leader;
	if (p->leader < 0) {
		ids_merge(&m->needed, p->elr.len   ? &p->elr
				      : p->isr.len ? &p->isr
						   : &p->replicas);
		return;
	}
	ids_add(&m->needed, p->leader);
	if (!all_replicas)
		return;
	ids_merge(&m->needed, &p->isr);
	for (size_t i = 0; p->isr.len < p->replicas.len && i < p->replicas.len; i++)
		if (replica_is_registered_outside_isr(r, p, p->replicas.id[i]))
			ids_add(&m->outside_isr, p->replicas.id[i]);
}

/* The caller releases its lists. */
static struct state_interval outage_state_now(const struct replay *r,
					      struct state_history *c, int64_t at_ns)
{
	struct assignee holder = assigned_member(&r->assigned, &r->f->run->header.plan,
						 c->window->workload,
						 c->window->partition);
	const struct partition_view *p;
	struct state_interval m;

	if (prerequisites_are_empty(&c->prerequisites))
		return state_interval_new(STATE_UNREPORTED, NO_NODE);
	if (c->prerequisites.node != NO_NODE)
		return outage_state_of_node(r, c->prerequisites.node);
	if (operation_targets(c->window->operation) == TARGETS_ONE &&
	    all_brokers_are_down(r))
		return state_interval_new(STATE_NODE_DOWN, NO_NODE);
	if (!c->prerequisites.topic)
		return state_interval_new(STATE_SERVES, NO_NODE);
	p = prerequisites_partition(&c->prerequisites, &r->view);
	if (!p)
		return state_interval_new(STATE_UNREPORTED, NO_NODE);
	c->partition = p->partition;
	m = outage_state_of_coordinator(
		r, c, holder.member,
		outage_state_of_partition(r, &c->prerequisites, p, at_ns));
	m.holder = holder;
	note_needed_replicas(r, p, c->prerequisites.all_replicas, &m);
	return m;
}

static void state_interval_release(struct state_interval *m)
{
	ids_release(&m->needed);
	ids_release(&m->outside_isr);
}

static bool state_intervals_agree(const struct state_interval *a,
				  const struct state_interval *b)
{
	return a->state == b->state && a->node == b->node && a->in_isr == b->in_isr &&
	       a->min_isr == b->min_isr && a->eligible == b->eligible &&
	       a->coordinator_partition == b->coordinator_partition;
}

void state_history_update(const struct replay *r, struct state_history *c,
			  int64_t from_ns)
{
	struct state_interval m = outage_state_now(r, c, from_ns);
	const struct state_interval *last = c->len ? &c->state_intervals[c->len - 1]
						   : NULL;
	bool goes_on = last && state_intervals_agree(last, &m);

	for (size_t i = m.needed.len; m.leader != NO_NODE && i-- > 0;)
		if (node_uptime_is_silent(&r->node_uptime, &r->view, m.needed.id[i]))
			m.silent = m.needed.id[i];
	m.from_ns = from_ns;
	m.began_ns = goes_on ? last->began_ns : from_ns;
	if (goes_on && last->leader == m.leader && last->silent == m.silent &&
	    last->holder.workload == m.holder.workload &&
	    last->holder.member == m.holder.member &&
	    ids_same(&last->needed, &m.needed) &&
	    ids_same(&last->outside_isr, &m.outside_isr))
		state_interval_release(&m);
	else
		*GROW(c->state_intervals, c->len) = m;
}

static void state_history_truncate(struct state_history *c, size_t len)
{
	while (c->len > len)
		state_interval_release(&c->state_intervals[--c->len]);
}

void state_history_keep_first(struct state_history *c)
{
	struct state_interval rest = state_interval_new(STATE_UNREPORTED, NO_NODE);

	rest.from_ns = NEVER;
	for (size_t i = c->len; i-- > 1;)
		if (state_is_obstacle(c->state_intervals[i].state))
			rest.from_ns = rest.began_ns = c->state_intervals[i].from_ns;
	state_history_truncate(c, 1);
	if (rest.from_ns != NEVER)
		*GROW(c->state_intervals, c->len) = rest;
}

void state_history_release(struct state_history *c)
{
	state_history_truncate(c, 0);
	free(c->state_intervals);
}

/* ---- questions to a history ---- */

/* Views flicker when another broker's becomes the freshest: what was interrupted for less goes on. */
#define FLICKER_NS (200 * NS_PER_MS)

bool state_is_obstacle(enum outage_state s)
{
	return s != STATE_SERVES && s != STATE_STALE && s != STATE_UNREPORTED;
}

int64_t state_interval_end_ns(const struct state_history *c,
			      const struct state_interval *m)
{
	return m + 1 < c->state_intervals + c->len ? m[1].from_ns : NEVER;
}

int64_t state_end_ns(const struct state_history *c, const struct state_interval *m)
{
	int64_t end = state_interval_end_ns(c, m);

	for (const struct state_interval *x = m + 1; x < c->state_intervals + c->len;
	     x++) {
		if (end == NEVER || x->from_ns - end > FLICKER_NS)
			break;
		if (x->state == m->state && x->node == m->node &&
		    x->coordinator_partition == m->coordinator_partition &&
		    (m->state != STATE_SERVES || x->silent == m->silent))
			end = state_interval_end_ns(c, x);
	}
	return end;
}

/* The index of the first step after `at_ns`. */
static size_t leader_steps_after(const struct topic_finding *t, int64_t at_ns)
{
	size_t low = 0, high = t->n_leaders;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (t->leaders[middle].at_ns <= at_ns)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

const struct leader_step *state_history_leader_change(const struct reason_ctx *reason_ctx,
						      const struct state_history *c,
						      struct span span)
{
	const struct plan *plan = &reason_ctx->f->run->header.plan;
	size_t topic = c->prerequisites.topic
			       ? plan_topic_index(plan, c->prerequisites.topic)
			       : plan->n_topics;
	const struct topic_finding *t = &reason_ctx->f->topics[topic];

	if (topic == plan->n_topics)
		return NULL;
	for (size_t i = leader_steps_after(t, span.to_ns);
	     i-- > 0 && t->leaders[i].at_ns >= span.from_ns;) {
		const struct leader_step *s = &t->leaders[i];

		if (s->partition == c->partition && !s->first && s->node >= 0 &&
		    s->from != s->node)
			return s;
	}
	return NULL;
}

int64_t state_history_changed_ns(const struct reason_ctx *reason_ctx,
				 const struct state_history *c)
{
	const struct window *w = c->window;
	int64_t start = outage_start_ns(&w->outage), freed = NEVER;
	const struct leader_step *moved;

	for (size_t i = 1; i < c->len && c->state_intervals[i].from_ns <= start; i++)
		if (state_is_obstacle(c->state_intervals[i - 1].state))
			freed = c->state_intervals[i].from_ns;
	if (freed != NEVER)
		return freed;
	/* Answers after an earlier change show that it did no harm. */
	moved = state_history_leader_change(
		reason_ctx, c,
		(struct span){w->outage.from_ns - SHARP_NS,
			      begun_by_ns(reason_ctx->f, w) + SHARP_NS});
	return moved ? moved->at_ns : NEVER;
}
