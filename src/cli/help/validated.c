#include "cli/help/validated.h"

#include "runner/report/render/json_table.h"

/* Lines and columns count from 1; 0: no particular one. */
static json_t *diagnostic_position(UNUSED const void *context, const void *number)
{
	size_t n = *(const size_t *)number;

	return n ? value_count(n) : json_null();
}

static json_t *diagnostic_severity(UNUSED const void *context, const void *kind)
{
	return value_text(diag_kind_name(*(const enum diag_kind *)kind));
}

static const struct json_row diagnostic_rows[] = {
	{"file", VALUE_OR_NULL(struct diag, path),
	 "the scenario or a file that it refers to; null: no particular file"},
	{"line", VALUE_BY(struct diag, line, "i?", diagnostic_position),
	 "line number, from 1; null: no particular line"},
	{"column", VALUE_BY(struct diag, col, "i?", diagnostic_position),
	 "column in characters, from 1"},
	{"severity", VALUE_BY(struct diag, kind, "s", diagnostic_severity),
	 "error, warning, or note, which explains the previous entry"},
	{"code", VALUE_CODE(struct diag, code),
	 "code of the message, for kchaos explain; null for a note"},
	{"text", VALUE_AT(struct diag, message),
	 "text for people; the wording may change"},
	JSON_ROW_END,
};
static const struct json_table diagnostic_table = {.name = "diagnostic",
						   .rows = diagnostic_rows};

static json_t *validated_is_valid(UNUSED const void *context, const void *found)
{
	return json_boolean(diags_count_errors(found) == 0);
}

static json_t *validated_errors(UNUSED const void *context, const void *found)
{
	return value_count(diags_count_errors(found));
}

static json_t *validated_warnings(UNUSED const void *context, const void *found)
{
	return value_count(diags_count_warnings(found));
}

static json_t *validated_diagnostics(const void *context, const void *found)
{
	const struct diags *d = found;
	size_t *order = diags_order(d);
	json_t *a = json_array();

	for (size_t i = 0; i < d->len; i++)
		value_push(a, json_table_object(&diagnostic_table, &d->list[order[i]],
						context));
	free(order);
	return a;
}

#define FOUND_BY(json, made) VALUE_BY(struct validated, found, json, made)
static const struct json_row validated_rows[] = {
	{"file", VALUE_AT(struct validated, file), "path as given on the command line"},
	{"valid", FOUND_BY("b", validated_is_valid), NULL},
	{"errors", FOUND_BY("i", validated_errors),
	 "total number, including those that are not listed"},
	{"warnings", FOUND_BY("i", validated_warnings), NULL},
	{"diagnostics", FOUND_BY("[diagnostic]", validated_diagnostics),
	 "at most 1000, in the order of files and positions"},
	JSON_ROW_END,
};
static const struct json_table *const validated_objects[] = {&diagnostic_table, NULL};
const struct json_table validated_table = {
	.name = "validated", .rows = validated_rows, .objects = validated_objects};

void validated_json(const struct validated *files, size_t n, struct strbuf *out)
{
	value_dump(json_table_list(&validated_table, files, n, sizeof(*files), NULL),
		   out);
}
