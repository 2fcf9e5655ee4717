/* results_whole_cluster.c - the tables of results.json for all topics and the cluster's design. */
#include "runner/analyse/coverage/coverage.h"
#include "runner/report/json/results.h"
#include "runner/report/sections/whole_cluster.h"

static json_t *partition_state_json(UNUSED const void *context, const void *at)
{
	enum partition_state state = *(const enum partition_state *)at;

	return value_text(state == PARTITION_OFFLINE    ? "offline"
			  : state == PARTITION_REFUSING ? "refusing"
							: "unknown");
}

#define OUTAGE(member) VALUE_AT(struct partition_outage, member)
static const struct json_row partition_outage_rows[] = {
	{"topic", OUTAGE(topic), NULL},
	{"partition", OUTAGE(partition), NULL},
	{"state", VALUE_BY(struct partition_outage, state, "s", partition_state_json),
	 "offline; refusing: no writes with acks=all, also while it is offline; unknown"},
	{"from_ns", OUTAGE(from_ns), NULL},
	{"to_ns", OUTAGE(to_ns), NULL},
	JSON_ROW_END,
};
const struct json_table partition_outage_table = {.name = "partition_outage",
						  .rows = partition_outage_rows};

static json_t *partition_outages_json(const void *context, const void *at)
{
	const struct partition_outages *all = at;
	const struct partition_outage *known = NULL;
	json_t *list = json_array();

	for (size_t i = 0; i < all->len; i++) {
		const struct partition_outage *o = &all->at[i];

		if (!o->is_lasting || o->state == PARTITION_MAYBE_OFFLINE)
			continue;
		if (o->state != PARTITION_MAYBE_REFUSING)
			known = o;
		else if (partition_outages_share_partition(known, o))
			continue;
		value_push(list, json_table_object(&partition_outage_table, o, context));
	}
	return list;
}

static json_t *weakness_kind_json(UNUSED const void *context, const void *kind)
{
	static const char *const names[] = {[WEAKNESS_VOTERS] = "voters",
					    [WEAKNESS_LOST_VOTER] = "lost-voter",
					    [WEAKNESS_BROKERS] = "brokers",
					    [WEAKNESS_REPLICAS] = "replicas",
					    [WEAKNESS_MIN_ISR] = "min-isr",
					    [WEAKNESS_NOT_CREATABLE] = "not-creatable"};

	return value_text(names[*(const enum weakness_kind *)kind]);
}

static json_t *weakness_future_json(UNUSED const void *context, const void *future)
{
	return json_boolean(*(const unsigned *)future != 0);
}

#define WEAKNESS(member) VALUE_AT(struct weakness, member)
static const struct json_row weakness_rows[] = {
	{"kind", VALUE_BY(struct weakness, kind, "s", weakness_kind_json),
	 "voters, lost-voter, brokers, replicas, min-isr or not-creatable"},
	{"setting", WEAKNESS(setting), "the setting to change"},
	{"value", WEAKNESS(value), "its value; or the number of voters or brokers"},
	{"needed", WEAKNESS(needed), NULL},
	{"topics", VALUE_PLAIN_LIST(struct weakness, topics.items, topics.len),
	 "existing topics that it affects"},
	{"future_topics", VALUE_BY(struct weakness, future, "b", weakness_future_json),
	 "it affects topics that do not exist yet"},
	{"mistake", WEAKNESS(mistake.en), "the wording may change"},
	{"remedy", WEAKNESS(remedy.en), "the wording may change"},
	JSON_ROW_END,
};
const struct json_table weakness_table = {.name = "weakness", .rows = weakness_rows};

static json_t *survives_json(UNUSED const void *context, const void *findings)
{
	const struct findings *f = findings;

	if (f->design.n_weaknesses)
		return json_false();
	return f->design.n_unknown || f->run->header.replacement.nodes > 0 ? json_null()
									   : json_true();
}

static json_t *failover_json(UNUSED const void *context, const void *findings)
{
	return value_ns(longest_failover_ns(findings));
}

static json_t *not_checked_json(UNUSED const void *context, const void *findings)
{
	json_t *list = json_array();

	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(findings, COVERAGE_NOT_CHECKED, x));) {
		struct message what = coverage_what(findings, x);

		if (what.en)
			value_push(list, value_text(what.en));
	}
	return list;
}

static const struct json_row whole_cluster_rows[] = {
	{"topics", VALUE_AT(struct findings, design.n_topics),
	 "number of all topics that the snapshots show"},
	{"partitions", VALUE_AT(struct findings, design.n_partitions), NULL},
	{"outages",
	 VALUE_BY(struct findings, partition_outages, "[partition_outage]",
		  partition_outages_json),
	 "partitions that stayed out, by topic and partition; without failovers"},
	{"longest_failover_ns", VALUE_MADE("i", failover_json), "0: there was none"},
	{"survives", VALUE_MADE("b?", survives_json),
	 "by design, the loss of any one node is no outage; null: unknown"},
	{"weaknesses",
	 VALUE_LIST(struct findings, design.weaknesses, design.n_weaknesses,
		    &weakness_table),
	 NULL},
	{"health", VALUE_PART("[episode]", &results_parts[PART_HEALTH]),
	 "with the expectation `healthy`"},
	{"user_data", VALUE_PART("[data_entry]", &results_parts[PART_USER_DATA]), NULL},
	{"not_checked", VALUE_MADE("[s]", not_checked_json), "the wording may change"},
	JSON_ROW_END,
};
const struct json_table whole_cluster_table = {.name = "cluster",
					       .rows = whole_cluster_rows};
