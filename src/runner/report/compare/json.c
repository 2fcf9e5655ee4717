/* json.c - compare.h: what `kchaos compare --json` prints. */
#include "runner/report/compare/compare.h"
#include "runner/report/json/results.h"

static const char *const differences[] = {
	[DIFFERENCE_NONE] = "none",     [DIFFERENCE_CAVEAT] = "not judged",
	[DIFFERENCE_SAME] = "same",     [DIFFERENCE_WITHIN] = "within",
	[DIFFERENCE_CHANCE] = "chance", [DIFFERENCE_OTHER] = "differs",
	[DIFFERENCE_BETTER] = "better", [DIFFERENCE_WORSE] = "worse",
};

static const struct json_row compared_run_rows[] = {
	{"dir", VALUE_AT(struct loaded_run, dir), NULL},
	{"scenario", VALUE_AT(struct loaded_run, run.header.plan.name), NULL},
	{"verdict", VALUE_BY(struct loaded_run, v.overall, "s", verdict_json), NULL},
	{"sentence", VALUE_AT(struct loaded_run, v.sentence.en), NULL},
	JSON_ROW_END,
};
static const struct json_table compared_run_table = {.name = "compared",
						     .rows = compared_run_rows};

/* Of all below, `context` is the comparison. */
static json_t *setting_values_json(const void *context, const void *setting)
{
	const struct comparison *c = context;
	const struct compared_setting *s = setting;
	json_t *list = json_array();

	for (size_t i = 0; i < c->len; i++)
		value_push(list, value_text(s->of[i]));
	return list;
}

static const struct json_row setting_rows[] = {
	{"what", VALUE_AT(struct compared_setting, what), NULL},
	{"of", VALUE_MADE("[s?]", setting_values_json),
	 "one element for each run; null: no value"},
	JSON_ROW_END,
};
static const struct json_table setting_table = {.name = "setting", .rows = setting_rows};

static const struct json_row value_rows[] = {
	{"text", VALUE_AT(struct value, text), "text for people, with a unit"},
	{"value", VALUE_OR_NULL(struct value, at),
	 "ns, a share from 0 to 1, or a count; null: only a lower bound is known"},
	{"from", VALUE_OR_NULL(struct value, lo), "lower end of the error interval"},
	{"to", VALUE_OR_NULL(struct value, hi),
	 "upper end of the error interval; null: unknown"},
	{"doubt", VALUE_OR_NULL(struct value, caveat),
	 "why the value cannot be compared"},
	JSON_ROW_END,
};
static const struct json_table value_table = {.name = "value", .rows = value_rows};

static json_t *compared_values_json(const void *context, const void *compared)
{
	const struct comparison *c = context;
	const struct compared *row = compared;
	json_t *list = json_array();

	for (size_t i = 0; i < c->len; i++)
		value_push(list, row->of[i].there
					 ? json_table_object(&value_table, &row->of[i], c)
					 : json_null());
	return list;
}

static json_t *compared_differences_json(const void *context, const void *compared)
{
	const struct comparison *c = context;
	json_t *list = json_array();

	for (size_t i = 1; i < c->len; i++)
		value_push(list,
			   value_text(differences[compared_difference(compared, i)]));
	return list;
}

static const struct json_row number_rows[] = {
	{"what", VALUE_AT(struct compared, what), NULL},
	{"of", VALUE_MADE("[value?]", compared_values_json),
	 "one element for each run; null: no value"},
	{"against_first", VALUE_MADE("[s]", compared_differences_json),
	 "one element for each run after the first: none, not judged, same, within, chance, differs, better or worse"},
	JSON_ROW_END,
};
static const struct json_table number_table = {.name = "number", .rows = number_rows};

static const struct json_row part_rows[] = {
	{"title", VALUE_AT(struct compared_part, title), NULL},
	{"numbers", VALUE_LIST(struct compared_part, rows, len, &number_table), NULL},
	JSON_ROW_END,
};
static const struct json_table part_table = {.name = "part", .rows = part_rows};

static json_t *is_worse_json(UNUSED const void *context, const void *comparison)
{
	return json_boolean(compare_is_worse(comparison));
}

static const struct json_row comparison_rows[] = {
	{"runs", VALUE_LIST(struct comparison, runs, len, &compared_run_table), NULL},
	{"worse", VALUE_MADE("b", is_worse_json),
	 "at least one value is worse than in the baseline run"},
	{"set_differently",
	 VALUE_LIST(struct comparison, settings, n_settings, &setting_table), NULL},
	{"not_compared", VALUE_PLAIN_LIST(struct comparison, unshared, n_unshared),
	 "text for people: items that only one of the runs has"},
	{"parts", VALUE_LIST(struct comparison, parts, n_parts, &part_table),
	 "the whole run, each phase, and each workload in these"},
	JSON_ROW_END,
};
static const struct json_table *const comparison_objects[] = {
	&compared_run_table, &setting_table, &part_table,
	&number_table,       &value_table,   NULL};
const struct json_table comparison_table = {
	.name = "comparison", .rows = comparison_rows, .objects = comparison_objects};

void compare_json(const struct comparison *c, struct strbuf *out)
{
	value_dump(json_table_object(&comparison_table, c, c), out);
}
