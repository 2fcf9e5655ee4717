#include "cli/output/reference.h"

#include "base/codes.h"
#include "cli/output/manual_lists.h"

/* ---- Markdown ---- */

/* The tables' texts have code in backticks, and no other markup. */
static void reference_add_text(const char *text, bool in_cell, struct strbuf *out)
{
	for (bool in_code = false; *text; text++) {
		in_code ^= *text == '`';
		if (*text == '|' ? in_cell : !in_code && strchr("<*\\", *text))
			strbuf_addch(out, '\\');
		strbuf_addch(out, *text);
	}
}

static void reference_heading(const char *name, struct strbuf *out)
{
	strbuf_addf(out, "\n## %s\n", name);
}

static void reference_paragraph(const char *text, struct strbuf *out)
{
	strbuf_addch(out, '\n');
	reference_add_text(text, false, out);
	strbuf_addch(out, '\n');
}

static void reference_begin_table(const char *columns, struct strbuf *out)
{
	strbuf_addf(out, "\n|%s|\n|---|", columns);
	for (; *columns; columns++)
		strbuf_addstr(out, *columns == '|' ? "---|" : "");
}

static void reference_end_table(struct strbuf *out)
{
	strbuf_addch(out, '\n');
}

static void reference_cell(const char *text, struct strbuf *out)
{
	reference_add_text(text, true, out);
	strbuf_addch(out, '|');
}

static void reference_row(const char *name, const char *help, struct strbuf *out)
{
	strbuf_addf(out, "\n|`%s`|", name);
	reference_cell(help, out);
}

static const char *reference_type_name(enum field_type type)
{
	static const char *const names[] = {
		[FIELD_TEXT] = "text",
		[FIELD_INT] = "number",
		[FIELD_BOOL] = "boolean",
		[FIELD_DURATION] = "duration",
		[FIELD_SIZE] = "size",
		[FIELD_RATE] = "rate",
		[FIELD_PERCENT] = "percentage",
		[FIELD_CHOICE] = "",
		[FIELD_SELECTOR] = "selector",
		[FIELD_LIST] = "list",
		[FIELD_MAP] = "mapping",
		[FIELD_ANY] = "text or mapping",
		[FIELD_PROSE] = "text or {en, ru}",
		[FIELD_CPUS] = "CPUs",
	};

	return names[type];
}

static void reference_key(const struct field *f, struct strbuf *out)
{
	const char *type = reference_type_name(f->type);

	strbuf_addf(out, "\n|`%s`|%s", f->name, type);
	for (const char *p = f->choices; p && *p; p += *p == '|') {
		size_t len = strcspn(p, "|");

		strbuf_addf(out, "%s`%.*s`", *type || p > f->choices ? ", " : "",
			    (int)len, p);
		p += len;
	}
	if (f->fallback && *f->fallback)
		strbuf_addf(out, "|`%s`|", f->fallback);
	else
		strbuf_addf(out, "|%s|", f->flags & FIELD_REQUIRED ? "required" : "");
	reference_cell(f->help, out);
}

static const struct markup markdown = {reference_heading,     reference_paragraph,
				       reference_begin_table, reference_row,
				       reference_key,         reference_end_table};

/* ---- pages ---- */

static void reference_section(const char *title, enum term_kind kind, struct strbuf *out)
{
	reference_heading(title, out);
	manual_list_terms(&markdown, kind, out);
}

static void reference_commands(struct strbuf *out)
{
	manual_list_commands(&markdown, out);
	reference_heading("Options", out);
	manual_list_options(&markdown, out);
	reference_section("Exit codes", TERM_EXIT_CODE, out);
	reference_heading("Environment", out);
	manual_list_environment(&markdown, out);
}

static void reference_keys(struct strbuf *out)
{
	manual_list_keys(&markdown, TERM_SECTION, out);
	reference_section("Answers", TERM_ANSWER, out);
	reference_section("Values", TERM_UNIT, out);
	manual_list_terms(&markdown, TERM_GENERATOR, out);
}

static void reference_actions(struct strbuf *out)
{
	manual_list_keys(&markdown, TERM_ACTION, out);
}

static void reference_expectations(struct strbuf *out)
{
	manual_list_keys(&markdown, TERM_EXPECTATION, out);
}

static void reference_selectors(struct strbuf *out)
{
	manual_list_terms(&markdown, TERM_SELECTOR, out);
}

static void reference_glossary(struct strbuf *out)
{
	reference_section("Terms", TERM_CONCEPT, out);
	reference_section("Operations", TERM_OPERATION, out);
	reference_section("Outcomes", TERM_OUTCOME, out);
	reference_section("Verdicts", TERM_VERDICT, out);
	reference_section("Reasons", TERM_REASON, out);
	reference_section("States", TERM_STATE, out);
}

static void reference_messages(struct strbuf *out)
{
	reference_begin_table("code|meaning|exit code", out);
	for (const struct code_row *r = code_rows; r->text; r++) {
		const char *number = strpbrk(code_kind_ends(r->kind), "0123456789");

		reference_row(r->text, r->meaning, out);
		reference_cell(number ? number : code_kind_name(r->kind), out);
	}
	reference_end_table(out);
}

static const struct {
	const char *file, *title;
	void (*write)(struct strbuf *out);
	const char *introduction;
} reference_pages[] = {
	{"commands.md", "Commands", reference_commands,
	 "The commands of kchaos, their [options](#options) and [exit codes](#exit-codes)."},
	{"keys.md", "Keys", reference_keys,
	 "Each mapping of a [scenario file](scenario.md). [Actions](actions.md) and [expectations](expectations.md) have their own pages."},
	{"actions.md", "Actions", reference_actions,
	 "What a phase can do under `do:`. [Selectors](selectors.md) choose the nodes."},
	{"expectations.md", "Expectations", reference_expectations,
	 "The conditions under `expect:`, of a phase or of the whole run. They decide the [verdict](pass.md)."},
	{"selectors.md", "Selectors", reference_selectors,
	 "A selector chooses nodes when an [action](actions.md) runs. It is a service's name or one of these; join several with commas."},
	{"glossary.md", "Glossary", reference_glossary,
	 "`kchaos explain NAME` prints these entries, and also knows Kafka's settings and errors."},
	{"messages.md", "Messages", reference_messages,
	 "Errors, warnings and reasons for an inconclusive verdict end with a code. `kchaos explain CODE` prints the cause and the fix. A warning does not change the exit code."},
};

bool reference_write(const char *file, struct strbuf *out)
{
	for (size_t i = 0; i < ARRAY_LEN(reference_pages); i++) {
		if (strcmp(reference_pages[i].file, file) != 0)
			continue;
		strbuf_addf(
			out, "# %s\n\n<!-- generated by `kchaos manual %s` -->\n\n%s\n",
			reference_pages[i].title, file, reference_pages[i].introduction);
		reference_pages[i].write(out);
		return true;
	}
	return false;
}
