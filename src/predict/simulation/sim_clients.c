/* sim_clients.c - when producers and consumers are served, and their outages. */
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/client_kind.h"
#include "model/run/coordinator.h"
#include "predict/simulation/simulation.h"

#include <string.h>

/* ---- finding a leader ---- */

static int64_t at_most_ns(int64_t ns, int64_t most_ns)
{
	return ns < most_ns ? ns : most_ns;
}

/* RULE_CLIENT_BACKS_OFF: attempts at a killed node become rarer; each wait is 25 % shorter to 50 %
 * longer. Returns the first attempt after the node's return. */
static int64_t sim_next_attempt(struct simulation *s, const struct workload_plan *client,
				const struct sim_node *leader)
{
	int64_t wait, most, at;

	if (leader->crashed_ns == NEVER || leader->ended_orderly ||
	    leader->crashed_ns > s->now_ns - NS_PER_S)
		return NEVER;
	wait = workload_first_backoff_ns(client);
	most = workload_longest_backoff_ns(client);
	if (wait <= 0 || most <= 0)
		return NEVER;
	for (at = leader->crashed_ns; at < leader->unfenced_ns;) {
		at += at_most_ns(sim_between(s, wait * 3 / 4, wait * 3 / 2), most);
		wait = at_most_ns(wait * 2, most);
	}
	return at;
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
		return workload_is_java(w->plan) ? RULE_JAVA_PRODUCER_MOVES
						 : RULE_PRODUCER_MOVES;
	if (!workload_is_java(w->plan))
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

static int64_t sim_search_time(struct simulation *s, const struct sim_workload *w,
			       const struct sim_partition *p)
{
	enum rule_id rule = sim_move_rule(s, w, p);
	bool is_told = p->change == LEADER_STOPPED || p->change == LEADER_BALANCED;

	if (workload_is_java(w->plan))
		return sim_delay(s, rule);
	if (w->operation == OPERATION_PRODUCE)
		return is_told ? sim_told_delay(s) : sim_short_delay(s, rule);
	if (p->change == LEADER_BALANCED)
		return sim_between(s, 0, 600 * NS_PER_MS);
	if (!s->settings->has_slow_consumers)
		return sim_short_delay(s, rule);
	return is_told ? sim_delay(s, rule) : sim_short_delay(s, RULE_PRODUCER_MOVES);
}

/* Partitions that moved to the same leader at the same time are found on the same connection. */
static const struct sim_connection *sim_connection_to(struct simulation *s,
						      struct sim_workload *w,
						      const struct sim_partition *p)
{
	struct sim_connection *c = &w->connections[p->leader];
	int64_t moved_s = p->moved_ns / NS_PER_S;

	if (c->moved_s != moved_s) {
		c->moved_s = moved_s;
		c->search_ns = sim_search_time(s, w, p);
		c->attempt_ns = sim_next_attempt(s, w->plan, &s->nodes[p->leader]);
	}
	return c;
}

static enum sim_use sim_use_of(const struct sim_workload *w)
{
	if (w->operation == OPERATION_CONSUME)
		return USE_READ;
	return w->plan->acks == ACKS_ALL ? USE_WRITE_ALL : USE_WRITE_LEADER;
}

static void sim_ready_after(struct sim_target *t, int64_t at_ns)
{
	if (at_ns > t->ready_ns)
		t->ready_ns = at_ns;
}

/* A client is told at once of an orderly change. After a failure, it finds the leader when that can
 * serve. */
static void sim_notice_changes(struct simulation *s, struct sim_workload *w,
			       struct sim_target *t)
{
	const struct sim_partition *p = &s->partitions[t->at];
	bool is_stale = sim_uses_stale_leader(s, p, sim_use_of(w), w);

	if (p->moved_ns > t->moved_ns && p->leader != NO_INDEX && !is_stale) {
		const struct sim_connection *c = sim_connection_to(s, w, p);

		t->ready_ns = c->attempt_ns;
		t->search_ns = c->search_ns;
	}
	if (t->has_stale_leader && !is_stale && w->operation == OPERATION_PRODUCE)
		t->search_ns = sim_told_delay(s);
	t->has_stale_leader = is_stale;
	t->moved_ns = p->moved_ns;
	if (t->search_ns &&
	    (t->obstacle == RULE_NONE || t->obstacle == RULE_REPLICA_RETRIES ||
	     p->change == LEADER_STOPPED || p->change == LEADER_BALANCED)) {
		sim_ready_after(t, s->now_ns + t->search_ns);
		t->search_ns = 0;
	}
}

/* retry.backoff.max.ms of both clients */
#define RETRY_MAX_NS NS_PER_S

/* Adds the client's part to the obstacle of the cluster. */
static void sim_follow_leader(struct simulation *s, struct sim_workload *w,
			      struct sim_target *t)
{
	sim_notice_changes(s, w, t);
	if (t->obstacle == RULE_NONE && t->cluster_obstacle == RULE_BELOW_MIN_ISR &&
	    w->operation == OPERATION_PRODUCE)
		sim_ready_after(t, s->now_ns + sim_between(s, 0, RETRY_MAX_NS));
	t->cluster_obstacle = t->obstacle;
	if (t->obstacle == RULE_NONE && sim_before(s, t->ready_ns))
		t->obstacle = sim_move_rule(s, w, &s->partitions[t->at]);
}

/* ---- producers ---- */

/* RULE_SHARED_CONNECTION: one broker answers one producer in the order of its requests. */
static void sim_share_connections(const struct simulation *s, struct sim_workload *w)
{
	node_set waiting = 0;

	for (size_t i = 0; i < w->n_targets; i++) {
		const struct sim_target *t = &w->targets[i];

		if (t->obstacle == RULE_SILENT_REPLICA ||
		    t->obstacle == RULE_REPLICA_RETRIES ||
		    t->obstacle == RULE_RETURNING_REPLICA ||
		    t->obstacle == RULE_CONGESTED_LINK)
			waiting |= node_bit(s->partitions[t->at].leader);
	}
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (t->obstacle == RULE_NONE &&
		    (waiting & node_bit(s->partitions[t->at].leader)))
			t->obstacle = RULE_SHARED_CONNECTION;
	}
}

static enum sim_writes sim_writes_of(const struct workload_plan *w)
{
	if (workload_is_transactional(w))
		return WRITES_TRANSACTIONS;
	return w->acks == ACKS_ALL ? WRITES_ALL : WRITES_LEADER;
}

static void sim_producer_look(struct simulation *s, struct sim_workload *w)
{
	if (w->plan->acks == ACKS_ALL)
		sim_share_connections(s, w);
	for (size_t i = 0; i < w->n_targets; i++)
		sim_follow_leader(s, w, &w->targets[i]);
	if (workload_is_transactional(w->plan))
		sim_transaction_look(s, w);
	sim_note_repeats(s, w);
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];

		if (w->is_absent)
			t->obstacle = RULE_NONE; /* what it does not send is not missed */
		else if (t->obstacle == RULE_NONE && w->is_measured)
			s->partitions[t->at].writes |= sim_writes_of(w->plan);
	}
}

/* ---- consumers ---- */

/* RULE_RECORD_BEHIND: how likely it is that an acknowledged record has not reached the consumer
 * when the obstacle begins. */
static double sim_backlog_chance(const struct sim_target *t, bool is_held)
{
	if (t->obstacle == RULE_CONGESTED_LINK ||
	    (is_held && (t->writes & (WRITES_ALL | WRITES_LEADER))))
		return 0.7;
	/* These are acknowledged before consumers may read them: before the replicas have them, or
	 * before the coordinator has marked the transaction as committed. */
	return t->writes & (WRITES_LEADER | WRITES_TRANSACTIONS) ? 0.2 : 0;
}

/* A consumer has an outage only while there are records that it could miss. */
static void sim_skip_idle(struct simulation *s, struct sim_target *t, bool is_held)
{
	unsigned writes = s->partitions[t->at].writes & ~(unsigned)WRITES_HELD;

	if (t->obstacle == RULE_NONE)
		t->has_backlog = false;
	else if (writes)
		t->has_backlog = true;
	else if (t->writes)
		t->has_backlog = sim_chance(s, sim_backlog_chance(t, is_held));
	t->writes = t->obstacle == RULE_NONE ? writes : 0;
	if (!t->has_backlog)
		t->obstacle = RULE_NONE;
}

static void sim_consumer_look(struct simulation *s, struct sim_workload *w)
{
	for (size_t i = 0; i < w->n_targets; i++)
		sim_follow_leader(s, w, &w->targets[i]);
	sim_session_look(s, w);
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];
		bool is_held = w->reads_committed &&
			       (s->partitions[t->at].writes & WRITES_HELD);

		if (t->obstacle == RULE_NONE && sim_before(s, t->unread_until_ns))
			t->obstacle = t->unread_why;
		if (t->obstacle == RULE_NONE && is_held)
			t->obstacle = RULE_OPEN_TRANSACTION;
		sim_skip_idle(s, t, is_held);
	}
}

/* ---- outages ---- */

/* The obstacle that was recorded last has ended at this time. */
static void sim_close_obstacle(struct simulation *s, struct sim_target *t, int64_t at_ns)
{
	struct sim_outage *o = &s->outages[t->outage - 1];

	o->to_ns = at_ns;
	if (at_ns - t->recorded_ns > o->why_ns) {
		o->why = t->recorded;
		o->why_ns = at_ns - t->recorded_ns;
	}
}

static void sim_record(struct simulation *s, size_t workload, size_t target)
{
	struct sim_target *t = &s->workloads[workload].targets[target];
	int64_t at_ns = s->now_ns - s->step_ns;

	if (t->obstacle == t->recorded)
		return;
	if (t->outage) {
		sim_close_obstacle(s, t, at_ns);
	} else {
		*GROW(s->outages,
		      s->n_outages) = (struct sim_outage){.workload = workload,
							  .target = target,
							  .from_ns = at_ns,
							  .to_ns = at_ns,
							  .why = t->obstacle};
		t->outage = s->n_outages;
	}
	if (t->obstacle == RULE_NONE)
		t->outage = 0;
	t->recorded = t->obstacle;
	t->recorded_ns = at_ns;
}

void sim_end_outages(struct simulation *s)
{
	for (size_t k = 0; k < s->n_workloads; k++)
		for (size_t i = 0; i < s->workloads[k].n_targets; i++)
			if (s->workloads[k].targets[i].outage)
				sim_close_obstacle(s, &s->workloads[k].targets[i],
						   s->now_ns);
}

/* ---- all workloads ---- */

/* RULE_NO_BOOTSTRAP */
static bool sim_lacks_bootstrap(const struct simulation *s, struct sim_workload *w)
{
	node_set responding = 0;

	if (!w->bootstrap)
		return false;
	for (int i = 0; i < s->n_nodes; i++)
		responding |= sim_broker_responds(s, i) ? node_bit(i) : 0;
	w->needs_bootstrap |= !responding || w->operation == OPERATION_NEW_CLIENT;
	w->needs_bootstrap &= !(responding & w->bootstrap);
	return w->needs_bootstrap;
}

static void sim_workload_look(struct simulation *s, size_t workload)
{
	struct sim_workload *w = &s->workloads[workload];
	bool is_lost = sim_lacks_bootstrap(s, w);

	for (size_t i = 0; w->plan->kind != WORKLOAD_REQUEST && i < w->n_targets; i++)
		w->targets[i].obstacle =
			is_lost ? RULE_NO_BOOTSTRAP
				: sim_partition_obstacle(s,
							 &s->partitions[w->targets[i].at],
							 sim_use_of(w), w);
	if (w->operation == OPERATION_PRODUCE)
		sim_producer_look(s, w);
	else if (w->operation == OPERATION_CONSUME)
		sim_consumer_look(s, w);
	else
		sim_requests_look(s, w);
	w->is_obstructed = false;
	for (size_t i = 0; w->is_measured && i < w->n_targets; i++) {
		sim_record(s, workload, i);
		w->is_obstructed |= w->targets[i].obstacle != RULE_NONE;
	}
}

/* Producers first: what consumers miss depends on them. */
void sim_clients_look(struct simulation *s)
{
	for (int i = 0; i < s->n_partitions; i++)
		s->partitions[i].writes = 0;
	for (size_t k = 0; k < s->n_workloads; k++)
		if (s->workloads[k].operation == OPERATION_PRODUCE)
			sim_workload_look(s, k);
	for (size_t k = 0; k < s->n_workloads; k++)
		if (s->workloads[k].is_measured &&
		    s->workloads[k].operation != OPERATION_PRODUCE)
			sim_workload_look(s, k);
}

static void sim_add_target(struct sim_workload *w, int at)
{
	*GROW(w->targets,
	      w->n_targets) = (struct sim_target){.at = at,
						  .obstacle = RULE_NONE,
						  .cluster_obstacle = RULE_NONE,
						  .recorded = RULE_NONE,
						  .unread_why = RULE_NONE,
						  .reader = CLIENT_RUNNING,
						  .reader_why = RULE_NO_MEMBER,
						  .moved_ns = NEVER,
						  .ready_ns = NEVER};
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

static int64_t sim_client_timeout_ns(const struct workload_plan *w)
{
	int64_t ns = w->kind == WORKLOAD_REQUEST ? w->timeout_ns
		     : workload_is_java(w)
			     ? workload_setting_ns(w, "request.timeout.ms", 30000)
			     : workload_setting_ns(w, "socket.timeout.ms", 60000);

	return ns > NS_PER_MS ? ns : NS_PER_MS;
}

static void sim_find_coordinators(struct simulation *s, struct sim_workload *w)
{
	SCOPED(text_free)
	char *name = w->operation == OPERATION_GROUP ? workload_resource_name(w->plan)
						     : xstrdup_or_null(w->plan->group);

	w->coordinator_at = name ? sim_coordinator_of(s, OFFSETS_TOPIC, name) : NO_INDEX;
	if (workload_is_transactional(w->plan)) {
		SCOPED(text_free) char *id = workload_transactional_id(s->plan, w->plan);

		w->transaction.transactions_at = sim_coordinator_of(s, TRANSACTIONS_TOPIC,
								    id);
		w->transaction.offsets_at = sim_coordinator_of(s, OFFSETS_TOPIC, id);
	}
}

static void sim_workload_make(struct simulation *s, struct sim_workload *w,
			      const struct workload_plan *plan)
{
	enum operation operation = workload_operation(plan);
	const char *isolation = params_text(&plan->config, "isolation.level",
					    workload_is_java(plan) ? "read_uncommitted"
								   : "read_committed");

	*w = (struct sim_workload){
		.plan = plan,
		.operation = operation,
		.is_measured = workload_has_due_times(plan) &&
			       !operation_is_of_application(operation) &&
			       !(operation == OPERATION_PRODUCE &&
				 plan->acks == ACKS_NONE),
		.connections = xcalloc((size_t)s->n_nodes + 1, sizeof(*w->connections)),
		.timeout_ns = sim_client_timeout_ns(plan),
		.transaction = {.coordinator = NO_INDEX,
				.obstacle = RULE_NONE,
				.open_until_ns = NEVER},
		.members = plan->members,
		.reads_committed = strcmp(isolation, "read_committed") == 0,
		.session = {NEVER, NEVER},
		.gives_up_ns = NEVER};
	if (plan->bootstrap)
		w->bootstrap = plan->bootstrap_nodes.len
				       ? sim_node_set(s, &plan->bootstrap_nodes)
				       : sim_select(s, plan->bootstrap, NULL);
	sim_find_targets(s, w);
	sim_find_coordinators(s, w);
	for (int i = 0; i < s->n_nodes; i++)
		w->connections[i].moved_s = NEVER;
}

void sim_clients_make(struct simulation *s)
{
	s->n_workloads = s->plan->n_workloads;
	s->workloads = xcalloc(s->n_workloads + 1, sizeof(*s->workloads));
	for (size_t k = 0; k < s->n_workloads; k++)
		sim_workload_make(s, &s->workloads[k], &s->plan->workloads[k]);
}
