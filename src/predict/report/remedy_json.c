#include "predict/report/remedy_json.h"

enum { BLOCKING_LISTED = 1000 };

json_t *topic_names_json(const void *context, const void *at)
{
	const struct ids *topics = at;
	json_t *out = json_array();

	for (size_t i = 0; i < topics->len; i++)
		value_push(out,
			   json_incref(json_array_get(context, (size_t)topics->id[i])));
	return out;
}

/* ---- partitions that block ---- */

struct blocking_entry {
	const char *topic;
	struct described_partition partition;
	int min_insync;
	size_t in_sync_after;
	bool is_offline, is_out_now;
	const char *unclean;
};

#define BLOCKING(member) VALUE_AT(struct blocking_entry, member)
#define BLOCKING_IDS(list) \
	VALUE_PLAIN_LIST(struct blocking_entry, partition.list.id, partition.list.len)
static const struct json_row blocking_rows[] = {
	{"topic", BLOCKING(topic), NULL},
	{"partition", BLOCKING(partition.partition), NULL},
	{"replicas", BLOCKING_IDS(replicas), NULL},
	{"isr", BLOCKING_IDS(isr), NULL},
	{"min_isr", VALUE_KNOWN(struct blocking_entry, min_insync),
	 "as Kafka applies it; null: unknown"},
	{"in_sync_after", BLOCKING(in_sync_after),
	 "number of replicas in sync after the stop"},
	{"offline", BLOCKING(is_offline),
	 "it is offline then, unless an unclean election ends that; otherwise it refuses acks=all"},
	{"unclean_election", BLOCKING(unclean), "no, unknown, possible or certain"},
	{"outage_now", BLOCKING(is_out_now), "it has an outage already"},
	JSON_ROW_END,
};
const struct json_table blocking_table = {.name = "blocking", .rows = blocking_rows};

json_t *blocking_json(const void *context, const void *at)
{
	const struct restart_advice *advice = at;
	json_t *out = json_array();

	for (size_t i = 0; i < advice->remedy.n_blocking && i < BLOCKING_LISTED; i++) {
		const struct blocking_partition *b = &advice->remedy.blocking[i];
		struct blocking_entry entry = {.topic = b->topic->name,
					       .partition = *b->partition,
					       .min_insync = b->min_insync ? b->min_insync
									   : -1,
					       .in_sync_after = b->in_sync_after,
					       .is_offline = b->after == SERVICE_OFFLINE,
					       .unclean = unclean_risk_name(b->risk),
					       .is_out_now = b->now != SERVICE_FULL};

		value_push(out, json_table_object(&blocking_table, &entry, context));
	}
	return out;
}

/* ---- the remedy ---- */

/* `context` is the struct restart_advice. */
static json_t *min_isr_command_json(const void *context, const void *at)
{
	struct strbuf command = STRBUF_INIT;
	json_t *out;

	min_isr_change_command(context, at, &command);
	out = value_text(command.buf);
	strbuf_release(&command);
	return out;
}

static const struct json_row min_isr_change_rows[] = {
	{"topic", VALUE_AT(struct min_isr_change, topic), NULL},
	{"min_isr", VALUE_AT(struct min_isr_change, min_insync),
	 "the new min.insync.replicas"},
	{"command", VALUE_MADE("s", min_isr_command_json), "sets it"},
	JSON_ROW_END,
};
const struct json_table min_isr_change_table = {.name = "min_isr_change",
						.rows = min_isr_change_rows};

static json_t *min_isr_changes_json(UNUSED const void *context, const void *at)
{
	const struct restart_advice *advice = at;
	const struct remedy *r = &advice->remedy;

	return json_table_list(&min_isr_change_table, r->min_isr_changes,
			       r->n_min_isr_changes, sizeof(*r->min_isr_changes), advice);
}

#define REMEDY(member) VALUE_AT(struct restart_advice, remedy.member)
static const struct json_row remedy_rows[] = {
	{"blocking", REMEDY(n_blocking), "number of all partitions that block"},
	{"awaited",
	 VALUE_PLAIN_LIST(struct restart_advice, remedy.awaited.id, remedy.awaited.len),
	 "ids of the nodes whose replicas have to be in sync again"},
	{"too_many", REMEDY(n_too_many),
	 "number of partitions that can spare each of the nodes, but not all"},
	{"topics",
	 VALUE_BY(struct restart_advice, remedy.topics, "[s]", topic_names_json),
	 "those that only a change or --ignore helps"},
	{"min_isr_changes", VALUE_MADE("[min_isr_change]", min_isr_changes_json), NULL},
	{"reassigned", REMEDY(n_replica_changes),
	 "number of partitions in the plan that --reassignment writes"},
	{"needs_broker", REMEDY(needs_broker), "there is no broker for a second replica"},
	JSON_ROW_END,
};
const struct json_table remedy_table = {.name = "remedy", .rows = remedy_rows};

json_t *remedy_json(const void *context, const void *at)
{
	return json_table_object(&remedy_table, at, context);
}

/* ---- the plan ---- */

/* A line for each partition, and no tree of all: there may be hundreds of thousands. */
void reassignment_json(const struct remedy *r, struct strbuf *out)
{
	strbuf_addstr(out, "{\"version\": 1, \"partitions\": [\n");
	for (size_t i = 0; i < r->n_replica_changes; i++) {
		const struct replica_change *c = &r->replica_changes[i];
		json_t *name = value_text(c->topic);
		char *topic = json_dumps(name, JSON_ENCODE_ANY);

		strbuf_addf(out, "  {\"topic\": %s, \"partition\": %d, \"replicas\": [",
			    topic, (int)c->partition);
		ids_text(&c->replicas, out);
		strbuf_addstr(out, i + 1 < r->n_replica_changes ? "]},\n" : "]}\n");
		free(topic);
		json_decref(name);
	}
	strbuf_addstr(out, "]}\n");
}
