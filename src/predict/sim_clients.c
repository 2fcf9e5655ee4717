/* sim_clients.c - which requests are served, and when clients find a new leader. */
#include "base/mem.h"
#include "model/client_kind.h"
#include "model/coordinator.h"
#include "predict/simulation.h"

#include <string.h>

/* ---- the cluster's part ---- */

static bool sim_node_fetches(const struct simulation *s, const struct sim_node *n)
{
	return n->process == PROCESS_RUNNING && s->now_ns >= n->fetches_ns &&
	       n->saw_controller;
}

/* Which replica do writes with acks=all wait for? */
static enum rule_id sim_awaited_replica(const struct simulation *s,
					const struct sim_partition *p)
{
	for (int i = 0; i < p->n_replicas; i++) {
		int at = p->replicas[i].node, pair = p->leader * s->n_nodes + at;
		const struct sim_node *n = &s->nodes[at];

		if (at == p->leader)
			continue;
		if (p->isr & node_bit(at)) {
			if (!sim_node_fetches(s, n) || !sim_replicates(s, p->leader, at))
				return RULE_SILENT_REPLICA;
			if (n->too_slow_ns != NEVER && s->now_ns >= n->too_slow_ns)
				return RULE_SILENT_REPLICA;
			if (s->now_ns < p->replicas[i].retries_ns)
				return RULE_REPLICA_RETRIES;
		} else if (!n->is_fenced && n->process == PROCESS_RUNNING &&
			   sim_linked(s, p->leader, at) &&
			   s->now_ns < s->link_back_ns[pair] &&
			   s->now_ns - s->link_cut_ns[pair] <
				   s->settings->replica_lag_ns) {
			return RULE_RETURNING_REPLICA;
		}
	}
	return RULE_NONE;
}

/* Clients reach the former leader, which was replaced but has not received the new metadata. */
static bool sim_has_stale_leader(const struct simulation *s,
				 const struct sim_partition *p)
{
	return p->former_leader != NO_INDEX && p->moved_ns != NEVER &&
	       p->change == LEADER_FENCED &&
	       s->nodes[p->former_leader].process == PROCESS_RUNNING &&
	       sim_reached_by_clients(s, p->former_leader) && s->controller != NO_INDEX &&
	       (!sim_linked(s, p->former_leader, s->controller) ||
		s->now_ns < s->nodes[p->former_leader].metadata_back_ns);
}

/* How long it waits for a response on an open connection. */
static int64_t sim_client_timeout_ns(const struct workload_plan *client)
{
	return client->is_java
		       ? sim_client_setting_ns(client, "request.timeout.ms", 30000)
		       : sim_client_setting_ns(client, "socket.timeout.ms", 60000);
}

/* Did the requests end that were on their way at that time? */
static bool sim_timed_out(const struct simulation *s, const struct workload_plan *client,
			  int64_t since_ns)
{
	return since_ns != NEVER && s->now_ns - since_ns >= sim_client_timeout_ns(client);
}

/* Long-lived clients stay with a leader that went silent without closing their connections. */
static enum rule_id sim_former_leader(const struct simulation *s,
				      const struct sim_partition *p, bool reads,
				      const struct workload_plan *client)
{
	const struct sim_node *n;

	if (p->former_leader == NO_INDEX || p->moved_ns == NEVER ||
	    p->change != LEADER_FENCED || p->former_leader == p->leader)
		return RULE_NONE;
	n = &s->nodes[p->former_leader];
	if (n->process == PROCESS_PAUSED && !sim_timed_out(s, client, n->frozen_ns))
		return RULE_FROZEN_LEADER;
	if (client->is_java && n->unplugged_ns != NEVER &&
	    (n->plugged_ns == NEVER || s->now_ns < n->plugged_ns) &&
	    !sim_timed_out(s, client, n->unplugged_ns))
		return RULE_JAVA_TIMES_OUT;
	if (n->unplugged_ns != NEVER && n->unplugged_ns == n->was_cut_ns)
		return RULE_NONE; /* clients left it at once: its port was closed */
	if (reads && p->leader != NO_INDEX && n->process == PROCESS_RUNNING &&
	    s->now_ns < s->link_back_ns[p->former_leader * s->n_nodes + p->leader])
		return RULE_RETURNING_REPLICA;
	return RULE_NONE;
}

/* Does the client still use the stale leader? Only a write that gets no response ends that; until there is another leader,
 * it is sent there again. */
static bool sim_uses_stale_leader(const struct simulation *s,
				  const struct sim_partition *p, enum sim_use use,
				  const struct workload_plan *client)
{
	int64_t since_ns, timeout_ns;

	if (!sim_has_stale_leader(s, p))
		return false;
	since_ns = sim_cut_since(s, p->former_leader);
	if (use != USE_WRITE_ALL || since_ns == NEVER)
		return true;
	timeout_ns = sim_client_timeout_ns(client);
	since_ns += (p->moved_ns - since_ns) / timeout_ns * timeout_ns;
	return !sim_timed_out(s, client, since_ns);
}

enum rule_id sim_partition_obstacle(const struct simulation *s,
				    const struct sim_partition *p, enum sim_use use,
				    const struct workload_plan *client)
{
	enum rule_id former = use == USE_REQUEST
				      ? RULE_NONE
				      : sim_former_leader(s, p, use == USE_READ, client);
	const struct sim_node *leader;

	if (former != RULE_NONE)
		return former;
	if (sim_uses_stale_leader(s, p, use, client))
		return use == USE_WRITE_LEADER ? RULE_NONE : RULE_STALE_LEADER;
	if (p->leader == NO_INDEX)
		return RULE_NO_LEADER;
	leader = &s->nodes[p->leader];
	if (leader->process != PROCESS_RUNNING || !leader->serves ||
	    !sim_reached_by_clients(s, p->leader))
		return RULE_NO_LEADER;
	if (use == USE_WRITE_LEADER)
		return RULE_NONE;
	if (node_set_count(p->isr) < p->min_insync)
		return RULE_BELOW_MIN_ISR;
	return sim_awaited_replica(s, p);
}

static bool sim_broker_responds(const struct simulation *s, int node)
{
	const struct sim_node *n = &s->nodes[node];

	return n->is_broker && n->process == PROCESS_RUNNING && n->serves &&
	       sim_reached_by_clients(s, node);
}

static enum rule_id sim_controller_obstacle(struct simulation *s, int broker)
{
	if (s->controller == NO_INDEX || !sim_linked(s, broker, s->controller))
		return RULE_NO_CONTROLLER;
	return sim_routed(s, &s->nodes[broker].requests) ? RULE_NONE
							 : RULE_OLD_CONTROLLER;
}

/* Any broker will do. */
static enum rule_id sim_admin_obstacle(struct simulation *s)
{
	enum rule_id why = RULE_BROKER_DOWN;

	for (int i = 0; i < s->n_nodes; i++) {
		if (!sim_broker_responds(s, i))
			continue;
		why = sim_controller_obstacle(s, i);
		if (why == RULE_NONE)
			return why;
	}
	return why;
}

static enum rule_id sim_group_obstacle(const struct simulation *s,
				       const struct workload_plan *client)
{
	enum rule_id why = s->group_partition == NO_INDEX
				   ? RULE_NONE
				   : sim_partition_obstacle(
					     s, &s->partitions[s->group_partition],
					     USE_REQUEST, client);

	return why == RULE_NO_LEADER ? RULE_NO_COORDINATOR : why;
}

static enum sim_use sim_use_of(const struct sim_workload *w)
{
	if (w->operation == OPERATION_PRODUCE)
		return w->plan->acks == ACKS_ALL ? USE_WRITE_ALL : USE_WRITE_LEADER;
	return w->operation == OPERATION_CONSUME ? USE_READ : USE_REQUEST;
}

static enum rule_id sim_obstacle(struct simulation *s, const struct sim_workload *w,
				 int at)
{
	switch (w->operation) {
	case OPERATION_PRODUCE:
	case OPERATION_CONSUME:
	case OPERATION_NEW_CLIENT:
		return sim_partition_obstacle(s, &s->partitions[at], sim_use_of(w),
					      w->plan);
	case OPERATION_METADATA:
		return sim_broker_responds(s, at) ? RULE_NONE : RULE_BROKER_DOWN;
	case OPERATION_DESCRIBE:
		return sim_broker_responds(s, at) ? sim_controller_obstacle(s, at)
						  : RULE_BROKER_DOWN;
	case OPERATION_ADMIN: return sim_admin_obstacle(s);
	case OPERATION_GROUP: return sim_group_obstacle(s, w->plan);
	case OPERATION_HTTP:
	case OPERATION_COMMAND:
	case OPERATION_COUNT: break;
	}
	return RULE_NONE;
}

/* RULE_SHARED_CONNECTION: one broker answers one producer in the order of its requests. */
static void sim_share_connections(const struct simulation *s, struct sim_workload *w)
{
	node_set waiting = 0;

	for (size_t i = 0; i < w->n_targets; i++) {
		const struct sim_target *t = &w->targets[i];

		if (t->obstacle == RULE_SILENT_REPLICA ||
		    t->obstacle == RULE_REPLICA_RETRIES ||
		    t->obstacle == RULE_RETURNING_REPLICA)
			waiting |= node_bit(s->partitions[t->at].leader);
	}
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (t->obstacle == RULE_NONE &&
		    (waiting & node_bit(s->partitions[t->at].leader)))
			t->obstacle = RULE_SHARED_CONNECTION;
	}
}

/* ---- the client's part ---- */

/* librdkafka: reconnect.backoff.ms and reconnect.backoff.max.ms */
#define RECONNECT_NS     (100 * NS_PER_MS)
#define RECONNECT_MAX_NS (10 * NS_PER_S)

static int64_t at_most_ns(int64_t ns, int64_t most_ns)
{
	return ns < most_ns ? ns : most_ns;
}

/* RULE_CLIENT_BACKS_OFF: attempts at a killed node become rarer; each wait is 25 % shorter to 50 % longer. */
static int64_t sim_back_off(struct simulation *s, const struct sim_node *leader)
{
	int64_t wait = RECONNECT_NS, at;

	if (leader->crashed_ns == NEVER || leader->ended_orderly ||
	    leader->crashed_ns > s->now_ns - NS_PER_S)
		return 0;
	for (at = leader->crashed_ns; at < leader->unfenced_ns;) {
		at += at_most_ns(sim_between(s, wait * 3 / 4, wait * 3 / 2),
				 RECONNECT_MAX_NS);
		wait = at_most_ns(wait * 2, RECONNECT_MAX_NS);
	}
	return at > s->now_ns ? at - s->now_ns : 0;
}

/* Why a client that is not served has not found the new leader yet. */
static enum rule_id sim_move_rule(const struct simulation *s,
				  const struct sim_workload *w,
				  const struct sim_partition *p)
{
	const struct sim_node *former = p->former_leader == NO_INDEX
						? NULL
						: &s->nodes[p->former_leader];

	if (w->operation != OPERATION_CONSUME)
		return RULE_PRODUCER_MOVES;
	if (!w->plan->is_java)
		return RULE_CONSUMER_MOVES;
	return p->change == LEADER_FENCED && former &&
			       (former->process == PROCESS_EXITED ||
				!former->is_registered)
		       ? RULE_JAVA_CONSUMER_WAITS
		       : RULE_JAVA_CONSUMER_MOVES;
}

/* The former leader responds, and says that it is none. */
static int64_t sim_told_delay(struct simulation *s)
{
	return sim_between(s, 50 * NS_PER_MS, 450 * NS_PER_MS);
}

static int64_t sim_move_delay(struct simulation *s, const struct sim_workload *w,
			      const struct sim_partition *p)
{
	bool writes = w->operation == OPERATION_PRODUCE;
	int64_t delay = 0, back_off;

	if (w->operation == OPERATION_CONSUME && w->plan->is_java)
		return sim_delay(s, sim_move_rule(s, w, p));
	if (p->change == LEADER_STOPPED)
		delay = writes ? sim_told_delay(s)
			: s->settings->has_slow_consumers
				? sim_delay(s, RULE_CONSUMER_MOVES)
				: sim_short_delay(s, RULE_CONSUMER_MOVES);
	else if (p->change == LEADER_BALANCED)
		delay = writes ? sim_told_delay(s) : sim_between(s, 0, 600 * NS_PER_MS);
	else if (writes && !sim_has_stale_leader(s, p))
		delay = sim_short_delay(s, RULE_PRODUCER_MOVES);
	back_off = p->leader == NO_INDEX ? 0 : sim_back_off(s, &s->nodes[p->leader]);
	return back_off > delay ? back_off : delay;
}

/* Partitions that moved to the same leader at the same time are found on the same connection. */
static int64_t sim_connection_delay(struct simulation *s, struct sim_workload *w,
				    const struct sim_partition *p)
{
	struct sim_connection *c =
		&w->connections[p->leader == NO_INDEX ? s->n_nodes : p->leader];
	int64_t moved_s = p->moved_ns / NS_PER_S;

	if (c->moved_s != moved_s)
		*c = (struct sim_connection){moved_s, sim_move_delay(s, w, p)};
	return c->delay_ns;
}

static void sim_client_step(struct simulation *s, struct sim_workload *w,
			    struct sim_target *t)
{
	const struct sim_partition *p = &s->partitions[t->at];
	bool is_stale = sim_uses_stale_leader(s, p, sim_use_of(w), w->plan);

	if (t->is_known && p->moved_ns != NEVER && p->moved_ns > t->moved_ns)
		t->ready_ns = s->now_ns + sim_connection_delay(s, w, p);
	if (t->has_stale_leader && !is_stale && w->operation == OPERATION_PRODUCE)
		t->ready_ns = s->now_ns + sim_told_delay(s);
	t->has_stale_leader = is_stale;
	t->is_known = true;
	if (p->moved_ns > t->moved_ns)
		t->moved_ns = p->moved_ns;
	if (t->obstacle == RULE_NONE && s->now_ns < t->ready_ns)
		t->obstacle = sim_move_rule(s, w, p);
	else if (t->obstacle != RULE_NONE && t->obstacle != RULE_REPLICA_RETRIES &&
		 t->ready_ns > s->now_ns && p->change != LEADER_STOPPED &&
		 p->change != LEADER_BALANCED)
		t->ready_ns += s->step_ns; /* it finds it once it can serve */
}

/* A partition without new records has nothing that a consumer could miss. */
static void sim_skip_idle(const struct simulation *s, struct sim_target *t)
{
	for (size_t k = 0; k < s->n_workloads; k++) {
		const struct sim_workload *other = &s->workloads[k];

		if (other->operation != OPERATION_PRODUCE || !other->is_measured)
			continue;
		for (size_t i = 0; i < other->n_targets; i++)
			if (other->targets[i].at == t->at &&
			    other->targets[i].obstacle == RULE_NONE)
				return;
	}
	t->obstacle = RULE_NONE;
}

/* ---- outages ---- */

static void sim_record(struct simulation *s, size_t workload, size_t target)
{
	struct sim_target *t = &s->workloads[workload].targets[target];
	struct sim_outage *o;

	if (t->obstacle == RULE_NONE) {
		t->outage = 0;
		return;
	}
	if (!t->outage) {
		o = GROW(s->outages, s->n_outages);
		o->workload = workload;
		o->target = target;
		o->from_ns = s->now_ns - s->step_ns;
		t->outage = s->n_outages;
	}
	o = &s->outages[t->outage - 1];
	o->to_ns = s->now_ns;
	o->why_ns[t->obstacle] += s->step_ns;
	s->workloads[workload].obstructed_ns = s->now_ns;
}

static void sim_judge_records(const struct simulation *s, struct sim_workload *w)
{
	if (w->operation != OPERATION_PRODUCE || w->plan->idempotent ||
	    w->plan->acks != ACKS_ALL)
		return;
	for (size_t i = 0; i < w->n_targets; i++) {
		const struct sim_partition *p = &s->partitions[w->targets[i].at];
		bool moved = p->moved_ns != NEVER && p->moved_ns > 0;

		w->may_repeat |= moved || w->targets[i].obstacle != RULE_NONE;
	}
}

/* RULE_UNCOPIED_RECORDS */
bool sim_may_lose(const struct simulation *s, const struct sim_workload *w)
{
	if (w->operation != OPERATION_PRODUCE)
		return false;
	for (size_t i = 0; i < w->n_targets; i++) {
		const struct sim_partition *p = &s->partitions[w->targets[i].at];

		if (p->lost_records || (p->lost_uncopied && w->plan->acks != ACKS_ALL))
			return true;
	}
	return false;
}

static void sim_workload_step(struct simulation *s, size_t workload)
{
	struct sim_workload *w = &s->workloads[workload];
	bool reads = w->operation == OPERATION_CONSUME;

	for (size_t i = 0; i < w->n_targets; i++)
		w->targets[i].obstacle = sim_obstacle(s, w, w->targets[i].at);
	if (w->operation == OPERATION_PRODUCE && w->plan->acks == ACKS_ALL)
		sim_share_connections(s, w);
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (reads && t->obstacle == RULE_NO_LEADER)
			t->obstacle = RULE_NONE; /* nothing is written there */
		if (operation_targets(w->operation) == TARGETS_PARTITIONS)
			sim_client_step(s, w, t);
		if (reads) {
			sim_add_unread(s, t);
			sim_skip_idle(s, t);
		}
	}
	if (workload_is_transactional(w->plan))
		sim_transaction_step(s, w);
	for (size_t i = 0; i < w->n_targets; i++)
		sim_record(s, workload, i);
	sim_judge_records(s, w);
}

/* Producers first: what consumers miss depends on them. */
void sim_clients_step(struct simulation *s)
{
	for (size_t k = 0; k < s->n_workloads; k++)
		if (s->workloads[k].is_measured &&
		    s->workloads[k].operation == OPERATION_PRODUCE)
			sim_workload_step(s, k);
	for (size_t k = 0; k < s->n_workloads; k++)
		if (s->workloads[k].is_measured &&
		    s->workloads[k].operation != OPERATION_PRODUCE)
			sim_workload_step(s, k);
}

/* ---- targets ---- */

static void sim_add_target(struct sim_workload *w, int at)
{
	*GROW(w->targets, w->n_targets) = (struct sim_target){
		.at = at, .obstacle = RULE_NONE, .moved_ns = NEVER, .ready_ns = NEVER};
}

static void sim_find_targets(const struct simulation *s, struct sim_workload *w)
{
	const struct workload_plan *p = w->plan;
	bool is_one = (p->kind == WORKLOAD_PRODUCE && p->spread == SPREAD_PARTITION) ||
		      (p->kind == WORKLOAD_REQUEST && p->partition >= 0);

	switch (operation_targets(w->operation)) {
	case TARGETS_PARTITIONS:
		for (int i = 0; i < s->n_partitions; i++)
			if (p->topic && strcmp(s->partitions[i].topic, p->topic) == 0 &&
			    (!is_one || s->partitions[i].number == p->partition))
				sim_add_target(w, i);
		return;
	case TARGETS_NODES:
		for (int i = 0; i < s->n_nodes; i++)
			if (s->nodes[i].is_broker)
				sim_add_target(w, i);
		return;
	case TARGETS_ONE: sim_add_target(w, 0); return;
	}
}

void sim_clients_make(struct simulation *s)
{
	s->n_workloads = s->plan->n_workloads;
	s->workloads = xcalloc(s->n_workloads + 1, sizeof(*s->workloads));
	for (size_t k = 0; k < s->n_workloads; k++) {
		struct sim_workload *w = &s->workloads[k];

		w->plan = &s->plan->workloads[k];
		w->operation = workload_operation(w->plan);
		w->members = w->plan->members;
		w->is_measured = workload_has_due_times(w->plan) &&
				 w->operation != OPERATION_HTTP &&
				 w->operation != OPERATION_COMMAND &&
				 !(w->operation == OPERATION_PRODUCE &&
				   w->plan->acks == ACKS_NONE);
		sim_find_targets(s, w);
		w->connections = xcalloc((size_t)s->n_nodes + 1, sizeof(*w->connections));
		w->transactions_at = w->offsets_at = NO_INDEX;
		if (workload_is_transactional(w->plan)) {
			w->transactions_at = sim_coordinator_of(s, TRANSACTIONS_TOPIC,
								NULL);
			w->offsets_at = sim_coordinator_of(s, OFFSETS_TOPIC, NULL);
		}
		for (int i = 0; i <= s->n_nodes; i++)
			w->connections[i].moved_s = NEVER;
	}
}
