/* results_changes.c - the tables of results.json for changes in the cluster, and for skipped records. */
#include "runner/report/json/results.h"

#define NAME_OF(id, name) name,

static json_t *cluster_change_kind_json(UNUSED const void *context, const void *kind)
{
	static const char *const names[] = {CHANGE_KINDS(NAME_OF)};

	return value_text(names[*(const enum change_kind *)kind]);
}

static json_t *change_cause_json(UNUSED const void *context, const void *cause)
{
	static const char *const names[] = {CHANGE_CAUSES(NAME_OF)};

	return value_text(names[*(const enum change_cause *)cause]);
}

static const struct json_row change_rows[] = {
	{"kind", VALUE_BY(struct cluster_change, kind, "s", cluster_change_kind_json),
	 "voters, voter lost, topic created, topic deleted, partitions, reassignment, isr, log start, member left, rebalance by metadata or transaction timeout"},
	{"at_ns", VALUE_AT(struct cluster_change, at_ns), NULL},
	{"end_ns", VALUE_INSTANT(struct cluster_change, end_ns),
	 "the end of a reassignment; the last move of a log start"},
	{"name", VALUE_OR_NULL(struct cluster_change, name),
	 "the topic, group or transactional id"},
	{"partition", VALUE_KNOWN(struct cluster_change, partition), NULL},
	{"before", VALUE_KNOWN(struct cluster_change, before),
	 "number of voters, partitions or in-sync replicas; offset of a log start"},
	{"after", VALUE_KNOWN(struct cluster_change, after), NULL},
	{"added", VALUE_PLAIN_LIST(struct cluster_change, added.id, added.len),
	 "ids of nodes"},
	{"removed", VALUE_PLAIN_LIST(struct cluster_change, removed.id, removed.len),
	 NULL},
	{"cause", VALUE_BY(struct cluster_change, cause, "s?", change_cause_json),
	 "cancelled, lost metadata, retention, request, session timeout, poll timeout or rebalance timeout"},
	JSON_ROW_END,
};
const struct json_table change_table = {.name = "cluster_change", .rows = change_rows};

static json_t *skip_cause_json(UNUSED const void *context, const void *cause)
{
	static const char *const names[] = {[SKIP_RETENTION] = "retention",
					    [SKIP_DELETED] = "deleted",
					    [SKIP_TOMBSTONE] = "tombstone removed",
					    [SKIP_TRUNCATION] = "truncation",
					    [SKIP_RESET] = "offset reset",
					    [SKIP_UNFINISHED] = "early commit"};

	return value_text(names[*(const enum skip_cause *)cause]);
}

static const struct json_row skip_rows[] = {
	{"workload", VALUE_BY(struct skipped_records, workload, "s", workload_index_json),
	 NULL},
	{"records", VALUE_AT(struct skipped_records, records), NULL},
	{"cause", VALUE_BY(struct skipped_records, cause, "s", skip_cause_json),
	 "retention, deleted, tombstone removed, truncation, offset reset or early commit"},
	{"setting", VALUE_OR_NULL(struct skipped_records, setting),
	 "the one that decides"},
	{"at_ns", VALUE_INSTANT(struct skipped_records, at_ns),
	 "when the consumer first went on without them"},
	JSON_ROW_END,
};
const struct json_table skip_table = {.name = "skip", .rows = skip_rows};
