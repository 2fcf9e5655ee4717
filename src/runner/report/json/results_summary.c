/* results_summary.c - the tables of results.json for the headline figures. */
#include "runner/report/json/results.h"

static json_t *figure_kind_json(UNUSED const void *context, const void *kind)
{
	static const char *const names[] = {[FIGURE_FAILURE] = "failure",
					    [FIGURE_OUTAGE] = "outage",
					    [FIGURE_LOST] = "lost",
					    [FIGURE_DUPLICATED] = "duplicated"};

	return value_text(names[*(const enum figure_kind *)kind]);
}

static json_t *figure_state_json(UNUSED const void *context, const void *state)
{
	static const char *const names[] = {[FIGURE_MEASURED] = "measured",
					    [FIGURE_AT_LEAST] = "at-least",
					    [FIGURE_NOT_RECORDED] = "not-recorded"};

	return value_text(names[*(const enum figure_state *)state]);
}

static json_t *figure_value_json(UNUSED const void *context, const void *figure)
{
	const struct figure *x = figure;

	return x->kind == FIGURE_FAILURE || x->state == FIGURE_NOT_RECORDED
		       ? json_null()
		       : json_integer((json_int_t)x->value);
}

static json_t *figure_failure_json(const void *context, const void *figure)
{
	const struct expect_result *j = ((const struct figure *)figure)->failure;

	return j ? json_integer(j - ((const struct results *)context)->v.expect_result)
		 : json_null();
}

static const struct json_row figure_rows[] = {
	{"kind", VALUE_BY(struct figure, kind, "s", figure_kind_json),
	 "outage, lost, duplicated, or failure: any other value that failed an expectation"},
	{"state", VALUE_BY(struct figure, state, "s", figure_state_json),
	 "measured, at-least or not-recorded"},
	{"value", VALUE_MADE("i?", figure_value_json),
	 "a count, or ns; null: not recorded, or a failure"},
	{"failed", VALUE_MADE("i?", figure_failure_json),
	 "index of the expectation that it failed"},
	{"what", VALUE_AT(struct figure, what.en), "the wording may change"},
	{"text", VALUE_AT(struct figure, text.en), "the value as reports write it"},
	{"whose", VALUE_OR_NULL(struct figure, whose.en), "or why it was not recorded"},
	JSON_ROW_END,
};
const struct json_table figure_table = {.name = "figure", .rows = figure_rows};
