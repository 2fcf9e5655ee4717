/* results_coverage.c - the tables of results.json for the account of what was checked. */
#include "runner/report/json/results.h"

#include "runner/analyse/coverage/coverage.h"

static json_t *covered_kind_json(UNUSED const void *context, const void *kind)
{
	static const char *const names[] = {
		[COVERED_PRODUCER] = "producer", [COVERED_GROUP] = "group",
		[COVERED_TOPIC] = "topic",       [COVERED_STORE] = "store",
		[COVERED_CLUSTER] = "cluster",   [COVERED_APPLICATION] = "application",
		[COVERED_BUG] = "bug",           [COVERED_FAULT] = "fault"};

	return value_text(names[*(const enum covered_kind *)kind]);
}

static json_t *coverage_state_json(UNUSED const void *context, const void *state)
{
	static const char *const names[] = {[COVERAGE_CHECKED] = "checked",
					    [COVERAGE_NOT_CHECKED] = "not-checked",
					    [COVERAGE_NOT_SEEN] = "not-seen",
					    [COVERAGE_NOT_TRIED] = "not-tried"};

	return value_text(names[*(const enum coverage_state *)state]);
}

static const struct json_row coverage_item_rows[] = {
	{"kind", VALUE_BY(struct coverage_item, kind, "s", covered_kind_json),
	 "producer, group, topic, store, cluster, application, bug or fault"},
	{"name", VALUE_OR_NULL(struct coverage_item, name), NULL},
	{"state", VALUE_BY(struct coverage_item, state, "s", coverage_state_json),
	 "checked, not-checked, not-seen or not-tried"},
	{"what", VALUE_AT(struct coverage_item, what.en), "the wording may change"},
	{"why", VALUE_OR_NULL(struct coverage_item, why.en), "why it was not checked"},
	{"how", VALUE_OR_NULL(struct coverage_item, how.en), "how to include it"},
	JSON_ROW_END,
};
const struct json_table coverage_item_table = {.name = "coverage_item",
					       .rows = coverage_item_rows};

json_t *coverage_json(const void *context, const void *findings)
{
	const struct coverage *c = ((const struct findings *)findings)->coverage;

	return c ? json_table_list(&coverage_item_table, c->items, c->len,
				   sizeof(*c->items), context)
		 : json_array();
}
