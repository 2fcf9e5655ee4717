#include "runner/report/json/history_json.h"

#include "runner/report/sections/history_section.h"

static json_t *history_time_json(UNUSED const void *context, const void *step)
{
	const struct history_step *s = step;

	return value_ns(s->at_ns == HISTORY_AT_END ? NEVER : s->at_ns);
}

static json_t *history_kind_json(UNUSED const void *context, const void *step)
{
	return value_text(history_kind_name(((const struct history_step *)step)->kind));
}

static json_t *history_text_json(const void *findings, const void *step)
{
	struct message m = sentence_history_step(findings, step);
	json_t *value = value_text(m.en);

	return value;
}

#define HISTORY_WORD(id, name) " " name
static const struct json_row history_step_rows[] = {
	{"at_ns", VALUE_MADE("i?", history_time_json),
	 "since the start of the run; null: at its end, or not recorded"},
	{"kind", VALUE_MADE("s", history_kind_json),
	 "one of:" HISTORY_KINDS(HISTORY_WORD)},
	{"text", VALUE_MADE("s", history_text_json), NULL},
	JSON_ROW_END,
};
static const struct json_table history_step_table = {.name = "history_step",
						     .rows = history_step_rows};

static const struct json_row history_rows[] = {
	{"name", VALUE_AT(struct history, name), "of the record, request or transaction"},
	{"steps", VALUE_LIST(struct history, steps, len, &history_step_table), NULL},
	JSON_ROW_END,
};
static const struct json_table history_table = {.name = "record_history",
						.rows = history_rows};

static const struct json_row histories_rows[] = {
	{"histories", VALUE_LIST(struct histories, at, len, &history_table), NULL},
	JSON_ROW_END,
};
static const struct json_table *const histories_objects[] = {&history_table,
							     &history_step_table, NULL};
const struct json_table histories_table = {
	.name = "history", .rows = histories_rows, .objects = histories_objects};

void histories_json(const struct findings *f, const struct histories *all,
		    struct strbuf *out)
{
	value_dump(json_table_object(&histories_table, all, f), out);
}
