#include "cli/help/checks.h"

#include <string.h>

#include "base/layout.h"
#include "runner/report/render/json_table.h"

/* JSON keeps the name that scripts select by. */
static const char *check_label(const struct checkup_line *k)
{
	return strcmp(k->what, "engine") == 0 ? "Docker" : k->what;
}

void checks_text(const struct checkup *c, int width, struct strbuf *out)
{
	struct table table = {.align = "lll"};

	for (size_t i = 0; i < c->len; i++) {
		const struct checkup_line *k = &c->at[i];

		table_add(&table, "%s", check_state_name(k->state));
		table_add(&table, "%s%s%s", check_label(k), k->host ? " of " : "",
			  k->host ? k->host : "");
		table_add(&table, "%s%s%s%s%s%s", k->found, k->code ? " [" : "",
			  code_text(k->code), k->code ? "]" : "",
			  k->mend ? "; fix: " : "", k->mend ? k->mend : "");
	}
	table_print(&table, 0, (size_t)width, out);
}

static json_t *check_state_json(UNUSED const void *context, const void *state)
{
	return value_text(check_state_name(*(const enum check_state *)state));
}

static const struct json_row check_rows[] = {
	{"state", VALUE_BY(struct checkup_line, state, "s", check_state_json),
	 "ok, warning (runs work with limitations) or missing (runs do not work)"},
	{"what", VALUE_AT(struct checkup_line, what), NULL},
	{"host", VALUE_OR_NULL(struct checkup_line, host),
	 "host of the Docker daemon; null: there is only one"},
	{"found", VALUE_AT(struct checkup_line, found),
	 "text for people; the wording may change"},
	{"mend", VALUE_OR_NULL(struct checkup_line, mend),
	 "how to fix it; null: nothing to fix"},
	{"code", VALUE_CODE(struct checkup_line, code),
	 "code of the message, for kchaos explain; null: none"},
	JSON_ROW_END,
};
const struct json_table check_table = {.name = "check", .rows = check_rows};

void checks_json(const struct checkup *c, struct strbuf *out)
{
	value_dump(json_table_list(&check_table, c->at, c->len, sizeof(*c->at), NULL),
		   out);
}
