/* results_replacement.c - the member `replaced` of results.json. */
#include "runner/report/json/results.h"
#include "runner/report/render/json_table.h"

static json_t *change_kind_json(UNUSED const void *context, const void *kind)
{
	return json_string(replacement_kind_names[*(const enum replacement_kind *)kind]);
}

#define CHANGE(member) VALUE_AT(struct replacement_change, member)
static const struct json_row replacement_change_rows[] = {
	{"kind", VALUE_BY(struct replacement_change, kind, "s", change_kind_json),
	 "broker, removed, address, setting_raised, topic_raised, ...; see docs/reference/replacement.md"},
	{"subject", CHANGE(subject), "a service, an address, a setting or a topic"},
	{"from", VALUE_OR_NULL(struct replacement_change, from),
	 "the old image, value or number of replicas"},
	{"to", VALUE_OR_NULL(struct replacement_change, to),
	 "the new value or number of replicas"},
	JSON_ROW_END,
};
const struct json_table replacement_change_table = {.name = "change",
						    .rows = replacement_change_rows};

static const struct json_row replacement_rows[] = {
	{"nodes", VALUE_AT(struct replacement, nodes),
	 "instead of the Compose file's Kafka; 0: only topics were raised"},
	{"changes",
	 VALUE_LIST(struct replacement, changes, n_changes, &replacement_change_table),
	 NULL},
	JSON_ROW_END,
};
const struct json_table replacement_table = {.name = "replacement",
					     .rows = replacement_rows};

json_t *replacement_json(const void *context, const void *replacement)
{
	const struct replacement *r = replacement;

	return r->n_changes ? json_table_object(&replacement_table, r, context) : NULL;
}
