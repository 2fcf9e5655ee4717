#include "cli/help/explain.h"

#include "base/mem.h"
#include "base/str.h"

#include "base/layout.h"
#include "cli/help/codes.h"
#include "model/cluster/kafka_setting.h"
#include "model/kafka/kafka_error.h"
#include "model/plan/expectation.h"
#include "runner/advice/advice.h"
#include "runner/fault/action.h"

#include <inttypes.h>

enum { CHOICES_ON_A_LINE = 60 };

/* "all|1|0"; many choices are separated by commas, so that the line can be broken. */
static void explain_add_choices(struct table *table, const struct field *f)
{
	struct strbuf text = STRBUF_INIT;
	bool many = strlen(f->choices) > CHOICES_ON_A_LINE;

	for (const char *p = f->choices; *p; p++)
		if (many && *p == '|')
			strbuf_addstr(&text, ", ");
		else
			strbuf_addch(&text, *p);
	table_add(table, "%s: %s", f->help, strbuf_text(&text));
	strbuf_release(&text);
}

static void explain_add_meaning(struct table *table, const struct field *f)
{
	if (f->choices && f->type == FIELD_CHOICE)
		explain_add_choices(table, f);
	else
		table_add(table, "%s; %s", f->help, field_wants(f->type));
}

static void field_row(struct table *table, const struct field *f)
{
	const char *fallback = f->fallback ? f->fallback : "";

	table_add(table, "%s", f->name);
	table_add(table, "%s%s", f->fallback ? "default " : "",
		  f->flags & FIELD_REQUIRED ? "required" : fallback);
	explain_add_meaning(table, f);
}

static void term_print_fields(const struct field *rows, int width, struct strbuf *out)
{
	struct table table = {.align = "lll"};

	if (!rows || !rows->name)
		return;
	strbuf_addstr(out, "\n  Keys:\n");
	for (; rows->name; rows++)
		field_row(&table, rows);
	table_print(&table, 4, (size_t)width, out);
}

static void term_print_line(const char *title, const char *text, int width,
			    struct strbuf *out)
{
	size_t at = strlen(title) + 2;

	if (!text)
		return;
	strbuf_addf(out, "  %s ", title);
	layout_wrap(out, text, at + 1, 4, (size_t)width);
}

static void term_print_action(const struct action_row *r, int width, struct strbuf *out)
{
	char *own = r->shorthand ? xasprintf("`- %s: VALUE` sets `%s`", r->type.name,
					     r->shorthand)
				 : NULL;

	term_print_line("Example:", r->example, width, out);
	term_print_line("Short form:", own, width, out);
	term_print_line("Requires:", r->needs, width, out);
	term_print_line("How the effect is confirmed:", r->proven, width, out);
	term_print_line("How it is reverted:", r->undone ? r->undone : "not necessary",
			width, out);
	term_print_line("Not on an adopted cluster:", r->not_adopted, width, out);
	free(own);
}

static void term_print_expectation(const struct expect_row *r, int width,
				   struct strbuf *out)
{
	bool phase = r->scope & EXPECT_IN_PHASE, run = r->scope & EXPECT_IN_RUN;

	term_print_line("Scope:",
			phase && run ? "a phase or the whole run"
			: phase      ? "a phase"
				     : "the whole run",
			width, out);
	term_print_line("Example:", r->example, width, out);
}

static void term_print_error(const struct kafka_error *k, int width, struct strbuf *out)
{
	char *code = xasprintf("%d (%s)", k->code, error_class_name(k->class));

	term_print_line("Code:", code, width, out);
	term_print_line("Affects:", error_hits(k->code), width, out);
	term_print_line("Resolved by:", error_heals(k->code), width, out);
	free(code);
}

static void term_print_message(const struct code_row *r, int width, struct strbuf *out)
{
	const struct code_advice *a = code_advice(r->code);
	char *kind = xasprintf("%s; %s", code_kind_name(r->kind),
			       code_kind_ends(r->kind));

	term_print_line("Kind:", kind, width, out);
	term_print_line("Cause:", a->why, width, out);
	term_print_line("How to fix it:", a->mend, width, out);
	free(kind);
}

static void term_print_settings(const struct term *t, int width, struct strbuf *out)
{
	char *settings = advice_for_term(t->name);

	term_print_line("Decided by:", settings, width, out);
	free(settings);
}

static void term_print_default(const struct term *t, int width, struct strbuf *out)
{
	enum setting_id id = kafka_setting_of_key(t->name);
	const struct kafka_setting_row *row;
	char *value;

	if (id == SETTING_COUNT)
		return;
	row = &kafka_setting_rows[id];
	value = row->unit ? xasprintf("%" PRId64, row->fallback)
			  : xstrdup(row->fallback ? "true" : "false");
	term_print_line("Kafka's default:", value, width, out);
	free(value);
}

void explain_term(const struct term *t, int width, struct strbuf *out)
{
	char *head = xasprintf("%s (%s): %s",
			       t->usage && t->kind != TERM_EXPECTATION ? t->usage
								       : t->name,
			       term_kind_name(t->kind), t->help);

	layout_wrap(out, head, 0, 2, (size_t)width);
	free(head);
	if (t->kind == TERM_ACTION)
		term_print_action(t->row, width, out);
	else if (t->kind == TERM_EXPECTATION)
		term_print_expectation(t->row, width, out);
	else if (t->kind == TERM_REASON)
		term_print_line("Given only if:", t->row, width, out);
	else if (t->kind == TERM_SETTING)
		term_print_default(t, width, out);
	else if (t->kind == TERM_ERROR)
		term_print_error(t->row, width, out);
	else if (t->kind == TERM_MESSAGE)
		term_print_message(t->row, width, out);
	if (t->kind == TERM_REASON || t->kind == TERM_EXPECTATION)
		term_print_settings(t, width, out);
	term_print_fields(t->fields, width, out);
}

/* "leader of TOPIC/PARTITION" and "leader of most partitions" begin with one word. */
static bool is_repeated(const struct terms *t, size_t i)
{
	return i > 0 && t->at[i - 1].kind == t->at[i].kind &&
	       strcmp(t->at[i - 1].name, t->at[i].name) == 0;
}

bool explain_key(const struct terms *t, const char *name, int width, struct strbuf *out)
{
	struct table table = {.align = "lll"};
	bool any = false;

	for (size_t i = 0; i < t->len; i++) {
		const struct field *f = t->at[i].fields
						? field_find(t->at[i].fields, name)
						: NULL;

		if (!f)
			continue;
		table_add(&table, "%s %s", term_kind_name(t->at[i].kind), t->at[i].name);
		table_add(&table, "%s",
			  f->fallback                 ? f->fallback
			  : f->flags & FIELD_REQUIRED ? "required"
						      : "");
		explain_add_meaning(&table, f);
		any = true;
	}
	if (any)
		strbuf_addf(out, "%s (key):\n", name);
	table_print(&table, 2, (size_t)width, out);
	return any;
}

/* All terms and keys of this name, with an empty line between two. */
static bool explain_exactly(const struct terms *t, const char *name, int width,
			    struct strbuf *out)
{
	struct strbuf keys = STRBUF_INIT;
	size_t begin = out->len;

	for (size_t i = 0; i < t->len; i++) {
		if (!term_is(&t->at[i], name))
			continue;
		strbuf_addstr(out, out->len > begin ? "\n" : "");
		explain_term(&t->at[i], width, out);
	}
	if (explain_key(t, name, width, &keys))
		strbuf_addf(out, "%s%s", out->len > begin ? "\n" : "",
			    strbuf_text(&keys));
	strbuf_release(&keys);
	return out->len > begin;
}

static bool explain_first_bytes(const struct terms *t, const char *name, size_t len,
				int width, struct strbuf *out)
{
	char *start = xstrndup(name, len);
	bool found = explain_exactly(t, start, width, out);

	free(start);
	return found;
}

static bool explain_client_error(const struct terms *t, const char *name, int width,
				 struct strbuf *out)
{
	const char *bare = client_error_bare_name(name);
	const struct kafka_error *error = client_error_find(bare);

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == TERM_EXCEPTION && term_is(&t->at[i], bare)) {
			explain_term(&t->at[i], width, out);
			return true;
		}
	for (size_t i = 0; error && i < t->len; i++)
		if (t->at[i].row == error) {
			if (strcmp(bare, error->name) != 0)
				strbuf_addf(out, "%s is a client's name for\n", bare);
			explain_term(&t->at[i], width, out);
		}
	return error;
}

bool explain_name(const struct terms *t, const char *name, int width, struct strbuf *out)
{
	/* As it was copied: "linger.ms=50", "LeaderEpoch:" */
	size_t len = strcspn(name, "=:");
	char *key = xstrndup(name, len);
	bool found = explain_exactly(t, name, width, out) ||
		     explain_exactly(t, key, width, out) ||
		     explain_client_error(t, key, width, out) ||
		     (str_ends(key, "s") &&
		      explain_first_bytes(t, key, len - 1, width, out));

	free(key);
	return found;
}

void explain_all(const struct terms *t, int width, struct strbuf *out)
{
	for (enum term_kind k = 0; k < TERM_KINDS_COUNT; k++) {
		struct strbuf names = STRBUF_INIT;

		for (size_t i = 0; i < t->len; i++)
			if (t->at[i].kind == k && !is_repeated(t, i))
				strbuf_addf(&names, "%s%s", names.len ? ", " : "",
					    t->at[i].name);
		strbuf_addf(out, "%s%s: %s\n    ", k ? "\n" : "", term_kind_name(k),
			    term_kind_help(k));
		layout_wrap(out, strbuf_text(&names), 4, 4, (size_t)width);
		strbuf_release(&names);
	}
}
