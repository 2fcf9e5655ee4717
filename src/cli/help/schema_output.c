/* schema_output.c - schema.h: of what kchaos writes, from the tables that write it. */
#include "base/mem.h"
#include "cli/help/checks.h"
#include "cli/help/cluster_json.h"
#include "cli/help/schema_json.h"
#include "cli/help/status.h"
#include "cli/help/validated.h"
#include "runner/record/description_json.h"
#include "runner/record/event_json.h"
#include "runner/report/compare/compare.h"
#include "runner/report/json/history_json.h"
#include "runner/report/json/results.h"
#include "runner/report/run_summary.h"

#include <assert.h>

/* ---- report/render/json_table.h: results.json, and what commands print ---- */

static json_t *schema_of_letter(char type)
{
	switch (type) {
	case 'i': return schema_type("integer");
	case 'n': return schema_type("number");
	case 'b': return schema_type("boolean");
	case 's': return schema_type("string");
	default: return json_object();
	}
}

/* A type as VALUE_MADE() has it. NOLINTNEXTLINE(misc-no-recursion): as deep as a type in the tables */
static json_t *schema_of_type(const char *type)
{
	size_t n = strlen(type);
	SCOPED(text_free) char *inner = nullptr;
	json_t *out;

	if (type[n - 1] != '?' && *type != '[')
		return n == 1 ? schema_of_letter(*type) : schema_refer(type);
	inner = *type == '[' ? xstrndup(type + 1, n - 2) : xstrndup(type, n - 1);
	out = *type == '[' ? schema_list(schema_of_type(inner), 0)
			   : schema_any_of(schema_of_type(inner), schema_type("null"));
	return out;
}

static json_t *schema_of_source(const struct json_source *s)
{
	static const char letters[] = {
		[JSON_KIND_BOOL] = 'b',     [JSON_KIND_SIGNED] = 'i',
		[JSON_KIND_UNSIGNED] = 'i', [JSON_KIND_DOUBLE] = 'n',
		[JSON_KIND_TEXT] = 's',
	};
	json_t *value;

	if (s->kind == JSON_KIND_MADE)
		return schema_of_type(s->json + (*s->json == '~'));
	value = s->kind == JSON_KIND_TABLE ? schema_refer(s->table->name)
					   : schema_of_letter(letters[s->kind]);
	if (s->null != JSON_NULL_NEVER)
		value = schema_any_of(value, schema_type("null"));
	return s->count == JSON_ONE ? value : schema_list(value, 0);
}

static json_t *schema_of_table(const struct json_table *t)
{
	json_t *properties = json_object(), *required = json_array();
	json_t *o = schema_type("object");

	for (const struct json_row *row = t->rows; row->name; row++) {
		json_t *value = schema_of_source(&row->value);

		if (t->is_columns)
			value = schema_list(value, 0);
		if (row->help)
			schema_put(value, "description", json_string(row->help));
		schema_put(properties, row->name, value);
		if (!row->value.json || *row->value.json != '~')
			schema_push(required, json_string(row->name));
	}
	schema_put(o, "properties", properties);
	schema_put(o, "required", required);
	return o;
}

/* ---- record/json_layout.h: events, and descriptions of a cluster ---- */

static json_t *schema_enum_of(const char *const *w)
{
	json_t *values = json_array();

	for (; *w; w++)
		if (!w[1] || strcmp(*w, w[1]) != 0)
			schema_push(values, json_string(*w));
	return json_pack("{s:o}", "enum", values);
}

static json_t *schema_of_layout(const struct json_layout *s);

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the tables */
static json_t *schema_value_type(const struct json_member *row)
{
	switch (row->type) {
	case MEMBER_BOOL: return schema_type("boolean");
	case MEMBER_INT32:
	case MEMBER_INT64:
	case MEMBER_SOME64:
	case MEMBER_WALL:
	case MEMBER_UINT32: return schema_type("integer");
	case MEMBER_UINT64:
	case MEMBER_TEXT: return schema_type("string");
	case MEMBER_ENUM: return schema_enum_of(row->words);
	case MEMBER_FLAGS: return schema_list(schema_enum_of(row->words), 0);
	case MEMBER_IDS: return schema_list(schema_type("integer"), 0);
	case MEMBER_SOME_PARAMS:
	case MEMBER_PARAMS: return schema_type("object");
	case MEMBER_PART: return schema_of_layout(row->part);
	case MEMBER_SOME_LIST:
	case MEMBER_LIST: return schema_list(schema_of_layout(row->part), 0);
	}
	return json_object();
}

/* Texts and members of later versions may be missing. NOLINTNEXTLINE(misc-no-recursion) */
static json_t *schema_of_layout(const struct json_layout *s)
{
	json_t *properties = json_object(), *required = json_array();
	json_t *o = schema_type("object");

	for (const struct json_member *row = s->rows; row->name; row++) {
		schema_put(properties, row->name, schema_value_type(row));
		if (row->type != MEMBER_TEXT && !row->may_be_absent)
			schema_push(required, json_string(row->name));
	}
	schema_put(o, "properties", properties);
	schema_put(o, "required", required);
	return o;
}

static json_t *schema_of_event(enum event_kind k)
{
	json_t *o = schema_of_layout(event_layout(k));
	json_t *properties = json_object_get(o, "properties");
	json_t *required = json_object_get(o, "required");

	schema_put(properties, "t", schema_type("integer"));
	schema_put(properties, "event", json_pack("{s:s}", "const", event_name(k)));
	schema_push(required, json_string("t"));
	schema_push(required, json_string("event"));
	return o;
}

static json_t *schema_of_events(json_t *defs)
{
	json_t *kinds = json_array();

	for (enum event_kind k = 0; k < EVENT_COUNT; k++) {
		schema_put(defs, event_name(k), schema_of_event(k));
		schema_push(kinds, schema_refer(event_name(k)));
	}
	return json_pack("{s:o}", "oneOf", kinds);
}

static json_t *schema_of_description(UNUSED json_t *defs)
{
	return schema_of_layout(description_layout());
}

/* ---- all of them ---- */

constexpr size_t SCHEMAS_MOST = 24;

struct schema_row schema_rows[SCHEMAS_MOST] = {
	{"scenario", "A scenario of kchaos", .make = schema_of_scenario},
	{"results", "Results of a run of kchaos (results.json)", .table = &results_table},
	{"events", "A line of an event stream of kchaos (*.jsonl)",
	 .make = schema_of_events},
	{"runs", "What `kchaos runs --json` prints", .list_of = &run_summary_table},
	{"history", "What `kchaos history --json` prints", .table = &histories_table},
	{"compare", "What `kchaos compare --json` prints", .table = &comparison_table},
	{"describe",
	 "What `kchaos describe --json` prints, and a line of snapshots.jsonl",
	 .make = schema_of_description},
	{"doctor", "What `kchaos doctor --json` prints", .list_of = &check_table},
	{"up", "What `kchaos up --json` prints", .table = &started_cluster_table},
	{"do", "What `kchaos do --json` prints", .table = &done_action_table},
	{"status", "What `kchaos status --json` prints", .table = &status_table},
	{"validate", "What `kchaos validate --json` prints", .list_of = &validated_table},
};

void schema_row_insert(struct schema_row row, const char *before)
{
	struct schema_row *at = schema_rows + SCHEMAS_MOST - 2;

	assert(!at->name);
	for (; !at->name || strcmp(at->name, before) != 0; at--)
		at[1] = at[0];
	at[1] = at[0];
	at[0] = row;
}

/* NOLINTNEXTLINE(misc-no-recursion): a part has no parts */
static void schema_define_objects(json_t *defs, const struct json_table *t)
{
	for (const struct json_table *const *o = t->objects; o && *o; o++)
		if ((*o)->rows)
			schema_put(defs, (*o)->name, schema_of_table(*o));
		else
			schema_define_objects(defs, *o);
}

char *schema_text(const struct schema_row *row)
{
	const struct json_table *t = row->table ? row->table : row->list_of;
	json_t *defs = json_object(), *schema;

	if (row->make)
		return schema_finish(row->make(defs), row->title, defs);
	schema = schema_of_table(t);
	schema_define_objects(defs, t);
	return schema_finish(row->list_of ? schema_list(schema, 0) : schema, row->title,
			     defs);
}
