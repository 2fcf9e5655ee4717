/* sim_requests.c - which requests of the workloads with `ask` are served. */
#include "predict/simulation/simulation.h"

static enum rule_id sim_controller_obstacle(struct simulation *s, int broker)
{
	if (s->controller == NO_INDEX || !sim_linked(s, broker, s->controller))
		return RULE_NO_CONTROLLER;
	return sim_routed(s, &s->nodes[broker].requests) ? RULE_NONE
							 : RULE_OLD_CONTROLLER;
}

static enum rule_id sim_group_obstacle(struct simulation *s, const struct sim_workload *w)
{
	enum rule_id why;

	if (w->coordinator_at == NO_INDEX)
		return RULE_NONE;
	why = sim_partition_obstacle(s, &s->partitions[w->coordinator_at], USE_REQUEST,
				     w);
	return why == RULE_NO_LEADER ? RULE_NO_COORDINATOR : why;
}

/* Of a request that is sent to this node. */
static enum rule_id sim_broker_obstacle(struct simulation *s,
					const struct sim_workload *w, int node)
{
	if (!sim_broker_responds(s, node))
		return RULE_BROKER_DOWN;
	if (w->operation == OPERATION_METADATA || w->operation == OPERATION_GROUP)
		return RULE_NONE;
	return sim_controller_obstacle(s, node);
}

static bool sim_refuses_connections(const struct sim_node *n)
{
	return !n->is_broker || n->process == PROCESS_EXITED || !n->serves ||
	       (n->unplugged_ns != NEVER && n->plugged_ns == NEVER);
}

/* RULE_REQUEST_REPEATED: the client stays with a broker until a request fails there. */
static enum rule_id sim_any_broker_obstacle(struct simulation *s, struct sim_workload *w)
{
	enum rule_id why;

	if (w->gives_up_ns != NEVER && !sim_before(s, w->gives_up_ns)) {
		w->broker = (w->broker + 1) % s->n_nodes;
		w->gives_up_ns = NEVER;
	}
	for (int i = 0; i < s->n_nodes && sim_refuses_connections(&s->nodes[w->broker]);
	     i++)
		w->broker = (w->broker + 1) % s->n_nodes;
	why = sim_broker_obstacle(s, w, w->broker);
	if (why == RULE_NONE)
		w->gives_up_ns = NEVER;
	else if (w->gives_up_ns == NEVER)
		w->gives_up_ns = s->now_ns + w->timeout_ns +
				 sim_between(s, 0, w->plan->every_ns);
	(void)sim_before(s, w->gives_up_ns);
	return why;
}

static enum rule_id sim_request_obstacle(struct simulation *s, struct sim_workload *w,
					 int at)
{
	enum rule_id why;

	switch (operation_targets(w->operation)) {
	case TARGETS_PARTITIONS:
		if (w->needs_bootstrap)
			return RULE_NO_BOOTSTRAP;
		return sim_partition_obstacle(s, &s->partitions[at], USE_FIRST_RECORD, w);
	case TARGETS_NODES: return sim_broker_obstacle(s, w, at);
	case TARGETS_ONE: break;
	}
	why = sim_any_broker_obstacle(s, w);
	if (w->operation == OPERATION_GROUP && sim_group_obstacle(s, w) != RULE_NONE)
		return sim_group_obstacle(s, w);
	return why;
}

/* Retries become rarer while an obstacle lasts, until the request times out. */
static int64_t sim_repeat_delay(struct simulation *s, const struct sim_workload *w,
				int64_t lasted_ns)
{
	return sim_mostly_short(s, 0,
				lasted_ns < w->timeout_ns ? lasted_ns : w->timeout_ns);
}

void sim_requests_look(struct simulation *s, struct sim_workload *w)
{
	for (size_t i = 0; i < w->n_targets; i++) {
		struct sim_target *t = &w->targets[i];
		enum rule_id why = sim_request_obstacle(s, w, t->at);

		if (why != RULE_NONE && t->cluster_obstacle == RULE_NONE)
			t->failed_ns = s->now_ns;
		if (why == RULE_NONE && t->cluster_obstacle != RULE_NONE)
			t->ready_ns = s->now_ns +
				      sim_repeat_delay(s, w, s->now_ns - t->failed_ns);
		t->obstacle = t->cluster_obstacle = why;
		if (why == RULE_NONE && sim_before(s, t->ready_ns))
			t->obstacle = RULE_REQUEST_REPEATED;
	}
}
