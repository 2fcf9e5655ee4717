/* results_cluster.c - the tables of results.json for nodes, controllers, topics, lost records and replicas. */
#include "runner/report/json/results.h"

/* ---- nodes, controllers, topics ---- */

static json_t *node_state_json(UNUSED const void *context, const void *state)
{
	return value_text(node_state_name(*(const enum node_condition *)state));
}

#define STATE(member) VALUE_AT(struct node_span, member)
static const struct json_row state_rows[] = {
	{"from_ns", STATE(from_ns), NULL},
	{"to_ns", STATE(to_ns), NULL},
	{"state", VALUE_BY(struct node_span, state, "s", node_state_json),
	 "up; hit: runs, under a fault; silent: runs, does not respond; paused; stopped; unknown: neither the node nor its Docker daemon responds"},
	{"by", VALUE_OR_NULL(struct node_span, by), "the action that caused the state"},
	JSON_ROW_END,
};
const struct json_table state_table = {.name = "state", .rows = state_rows};

static json_t *host_name_json(const void *context, const void *node)
{
	const struct results *r = context;
	const struct host *host = topology_host(&r->header.topology, node);

	return host ? value_text(host->name) : NULL;
}

static json_t *host_rack_json(const void *context, const void *node)
{
	const struct results *r = context;
	const struct host *host = topology_host(&r->header.topology, node);

	return host ? value_text(host->rack) : NULL;
}

static json_t *node_states_json(const void *context, const void *node)
{
	const struct results *r = context;
	const struct node *n = node;
	json_t *list = json_array();

	for (size_t i = 0; i < r->f.n_node_spans; i++)
		if (&r->header.topology.nodes[r->f.node_spans[i].node] == n)
			value_push(list, json_table_object(&state_table,
							   &r->f.node_spans[i], context));
	return list;
}

static const struct json_row node_rows[] = {
	{"id", VALUE_AT(struct node, id), NULL},
	{"name", VALUE_AT(struct node, name), NULL},
	{"host", VALUE_MADE("~s", host_name_json),
	 "name of the host; only for a cluster on several hosts"},
	{"rack", VALUE_MADE("~s", host_rack_json), "rack of the host"},
	{"states", VALUE_MADE("[state]", node_states_json), "by time, without gaps"},
	JSON_ROW_END,
};
const struct json_table node_table = {.name = "node", .rows = node_rows};

static json_t *exit_name_json(const void *context, const void *finding)
{
	const struct results *r = context;
	const struct exit_finding *x = finding;

	return value_text(x->program ? x->program
				     : topology_name(&r->header.topology, x->node));
}

static json_t *exit_node_json(UNUSED const void *context, const void *node)
{
	int32_t id = *(const int32_t *)node;

	return is_aux_service(id) || id == NO_NODE ? json_null() : json_integer(id);
}

#define EXITED(member) VALUE_AT(struct exit_finding, member)
static const struct json_row exit_rows[] = {
	{"name", VALUE_MADE("s?", exit_name_json),
	 "of the Compose service, or of the program"},
	{"node", VALUE_BY(struct exit_finding, node, "i?", exit_node_json),
	 "null: not a Kafka node"},
	{"at_ns", EXITED(at_ns), NULL},
	{"exit_code", VALUE_KNOWN(struct exit_finding, exit_code), NULL},
	{"out_of_memory", EXITED(out_of_memory), NULL},
	{"from_outside", EXITED(from_outside),
	 "somebody else sent it a signal through Docker"},
	{"started_again_ns", VALUE_INSTANT(struct exit_finding, started_ns),
	 "null: it stayed down"},
	{"cause", VALUE_OR_NULL(struct exit_finding, cause),
	 "the line of its log that most likely has the cause"},
	{"log", VALUE_PLAIN_LIST(struct exit_finding, log.items, log.len),
	 "its last lines"},
	JSON_ROW_END,
};
const struct json_table exit_table = {.name = "exit", .rows = exit_rows};

static json_t *controller_epoch_json(UNUSED const void *context, const void *span)
{
	const struct controller_span *c = span;

	return c->node < 0 ? json_null() : json_integer(c->epoch);
}

#define CONTROLLER(member) VALUE_AT(struct controller_span, member)
static const struct json_row controller_rows[] = {
	{"from_ns", CONTROLLER(from_ns), NULL},
	{"to_ns", CONTROLLER(to_ns), NULL},
	{"node", VALUE_KNOWN(struct controller_span, node), "null: none, or unknown"},
	{"epoch", VALUE_MADE("i?", controller_epoch_json), NULL},
	{"unknown", CONTROLLER(is_unknown),
	 "the answers of the nodes do not show whether there was one"},
	JSON_ROW_END,
};
const struct json_table controller_table = {.name = "controller",
					    .rows = controller_rows};

#define STALE(member) VALUE_AT(struct stale_controller, member)
static const struct json_row stale_controller_rows[] = {
	{"from_ns", STALE(from_ns), NULL},
	{"to_ns", STALE(to_ns), NULL},
	{"node", STALE(node), "it considered itself active"},
	{"epoch", STALE(epoch), NULL},
	{"by", STALE(by), "node id of the new controller"},
	{"by_epoch", STALE(by_epoch), NULL},
	{"said_so", STALE(said_so), "the node reported this itself during that time"},
	JSON_ROW_END,
};
const struct json_table stale_controller_table = {.name = "stale_controller",
						  .rows = stale_controller_rows};

#define ISR_STEP(member) VALUE_AT(struct isr_step, member)
static const struct json_row isr_step_rows[] = {
	{"at_ns", ISR_STEP(at_ns), NULL},
	{"min_isr", ISR_STEP(min_isr), "size of the smallest ISR"},
	{"leaderless", ISR_STEP(leaderless), "number of partitions without a leader"},
	{"in_sync", ISR_STEP(in_sync), "number of in-sync replicas"},
	{"replicas", ISR_STEP(replicas), NULL},
	{"stale", ISR_STEP(stale), "last known state, because no node responded"},
	{"partitions", ISR_STEP(partitions), NULL},
	{"preferred", ISR_STEP(preferred),
	 "number of partitions led by their first replica"},
	JSON_ROW_END,
};
const struct json_table isr_step_table = {.name = "isr_step", .rows = isr_step_rows};

#define LEADER_STEP(member) VALUE_AT(struct leader_step, member)
static const struct json_row leader_step_rows[] = {
	{"at_ns", LEADER_STEP(at_ns), NULL},
	{"partition", LEADER_STEP(partition), NULL},
	{"node", LEADER_STEP(node), "-1: none"},
	{"epoch", LEADER_STEP(epoch), NULL},
	{"preferred", LEADER_STEP(preferred), "the node is the first replica"},
	JSON_ROW_END,
};
const struct json_table leader_step_table = {.name = "leader_step",
					     .rows = leader_step_rows};

static json_t *topic_name_json(const void *context, const void *topic)
{
	const struct results *r = context;
	const struct topic_finding *t = topic;

	return value_text(r->header.plan.topics[t - r->f.topics].name);
}

static const struct json_row topic_rows[] = {
	{"name", VALUE_MADE("s", topic_name_json), NULL},
	{"isr", VALUE_LIST(struct topic_finding, steps, n_steps, &isr_step_table),
	 "each change of its replication"},
	{"leaders",
	 VALUE_LIST(struct topic_finding, leaders, n_leaders, &leader_step_table),
	 "each change of a partition's leader"},
	JSON_ROW_END,
};
const struct json_table topic_table = {.name = "topic", .rows = topic_rows};

/* ---- records and replicas ---- */

#define LOST(member) VALUE_AT(struct lost_record, member)
static const struct json_row lost_rows[] = {
	{"seq", LOST(seq), "sequence number"},
	{"partition", LOST(partition), NULL},
	{"offset", LOST(offset), "as acknowledged; -1: bulk"},
	{"due_ns", VALUE_INSTANT(struct lost_record, due_ns), "null: bulk"},
	{"done_ns", VALUE_INSTANT(struct lost_record, done_ns),
	 "when it was acknowledged; null: bulk"},
	JSON_ROW_END,
};
const struct json_table lost_table = {.name = "lost", .rows = lost_rows};

#define RECORDS(member) VALUE_AT(struct reconciliation, member)
static const struct json_row reconciliation_rows[] = {
	{"workload", VALUE_BY(struct reconciliation, workload, "s", workload_index_json),
	 NULL},
	{"produced", RECORDS(tally.sent), "acked + rejected + unknown"},
	{"acked", RECORDS(tally.acked), "acked_found + lost + unverified"},
	{"rejected", RECORDS(tally.rejected), NULL},
	{"unknown", RECORDS(tally.unknown), NULL},
	{"acked_found", RECORDS(tally.found), NULL},
	{"lost", RECORDS(tally.lost), "acknowledged, but not stored"},
	{"expired", RECORDS(tally.expired),
	 "acknowledged, and deleted by retention or on request"},
	{"compacted", RECORDS(tally.compacted),
	 "acknowledged, and removed by compaction"},
	{"unverified", RECORDS(tally.unverified),
	 "acknowledged, but the partition could not be read completely"},
	{"unknown_found", RECORDS(tally.unknown_found), "stored after all"},
	{"rejected_found", RECORDS(tally.rejected_found),
	 "stored although they were rejected"},
	{"duplicated", RECORDS(tally.duplicated), "additional copies"},
	{"reordered", RECORDS(tally.reordered),
	 "records behind one with a higher sequence number"},
	{"unaccounted", RECORDS(tally.unaccounted), "records without a recorded outcome"},
	{"inconsistent_offsets", RECORDS(tally.overwritten),
	 "acknowledged at an offset that holds another record"},
	{"vanished", RECORDS(tally.vanished), "received by a consumer, and missing"},
	{"first_lost",
	 VALUE_ARRAY(struct reconciliation, first_lost, n_first_lost, &lost_table),
	 "at most 20"},
	JSON_ROW_END,
};
const struct json_table reconciliation_table = {.name = "settlement",
						.rows = reconciliation_rows};

#define REPLICA(member) VALUE_AT(struct event, member)
static const struct json_row replica_rows[] = {
	{"node", REPLICA(node), NULL},
	{"topic", VALUE_OR_NULL(struct event, topic), NULL},
	{"partition", REPLICA(partition), NULL},
	{"against", VALUE_KNOWN(struct event, leader),
	 "node id of the replica it was compared with; null: none"},
	{"offset", VALUE_KNOWN(struct event, offset), "first offset that differs"},
	{"text", VALUE_OR_NULL(struct event, text),
	 "the difference, or why there was no comparison"},
	JSON_ROW_END,
};
const struct json_table replica_table = {.name = "replica", .rows = replica_rows};

/* Those that differ, or those that could not be read. */
static json_t *replica_list(const struct replicas_finding *r, bool complete)
{
	json_t *list = json_array();

	for (size_t i = 0; i < r->len; i++)
		if (r->all[i]->complete == complete && !(complete && r->all[i]->up))
			value_push(list,
				   json_table_object(&replica_table, r->all[i], NULL));
	return list;
}

static json_t *replicas_differing_json(UNUSED const void *context, const void *replicas)
{
	return replica_list(replicas, true);
}

static json_t *replicas_unread_json(UNUSED const void *context, const void *replicas)
{
	return replica_list(replicas, false);
}

static const struct json_row replicas_rows[] = {
	{"replicas", VALUE_AT(struct replicas_finding, len), "number"},
	{"identical", VALUE_AT(struct replicas_finding, same), "number"},
	{"differences", VALUE_MADE("[replica]", replicas_differing_json), NULL},
	{"not_compared", VALUE_MADE("[replica]", replicas_unread_json), NULL},
	JSON_ROW_END,
};
const struct json_table replicas_table = {.name = "replicas", .rows = replicas_rows};

static const struct json_row disk_rows[] = {
	{"node", VALUE_AT(struct disk_finding, node), NULL},
	{"bytes", VALUE_KNOWN(struct disk_finding, bytes),
	 "size of its partitions after the last phase; null: unknown"},
	JSON_ROW_END,
};
const struct json_table disk_table = {.name = "disk", .rows = disk_rows};
