#include "cli/output/manual_lists.h"

#include "base/mem.h"
#include "base/str.h"
#include "cli/arguments/usage.h"
#include "model/plan/answer_kind.h"
#include "model/plan/expectation.h"
#include "runner/fault/action.h"

#include <ctype.h>

enum { COMMON_KEY_USES = 3 };

#define KEY_COLUMNS "key|value|default|meaning"

/* Nothing if `text` is NULL. */
static void manual_add_sentence(struct strbuf *to, const char *label, const char *text)
{
	if (!text || !*text)
		return;
	strbuf_addstr(to, to->len ? " " : "");
	if (label)
		strbuf_addf(to, "%s: %s.", label, text);
	else
		strbuf_addf(to, "%c%s.", toupper((unsigned char)*text), text + 1);
}

/* Releases the text. */
static void manual_flush(const struct markup *m, struct strbuf *text, struct strbuf *out)
{
	if (text->len)
		m->paragraph(strbuf_text(text), out);
	strbuf_release(text);
}

/* What an option means for all commands is said once, by manual_list_options(). */
static void manual_list_group(const struct markup *m, const struct option_group *g,
			      struct strbuf *out)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, "%c%s:", toupper((unsigned char)*g->title), g->title + 1);
	for (const struct option_use *u = g->uses; u->option; u++) {
		strbuf_addf(&text, "%s `--%s`", u == g->uses ? "" : ",",
			    cli_options[u->option].name);
		if (u->help)
			strbuf_addf(&text, " (%s)", u->help);
	}
	manual_flush(m, &text, out);
}

void manual_list_commands(const struct markup *m, struct strbuf *out)
{
	for (const struct command *c = commands; c->name; c++) {
		struct strbuf text = STRBUF_INIT;

		m->heading(c->name, out);
		strbuf_addf(&text, "`kchaos %s%s%s`", c->name, *c->args ? " " : "",
			    c->args);
		manual_flush(m, &text, out);
		manual_add_sentence(&text, NULL, c->summary);
		if (c->details)
			strbuf_addf(&text, " %s", c->details);
		manual_flush(m, &text, out);
		for (const char *const *x = cli_usage(c)->examples; *x; x++)
			strbuf_addf(&text, "%s `kchaos %s`",
				    text.len ? " or" : "Example:", *x);
		manual_flush(m, &text, out);
		for (const struct option_group *g = cli_usage(c)->groups; g->title; g++)
			manual_list_group(m, g, out);
	}
}

void manual_list_options(const struct markup *m, struct strbuf *out)
{
	m->paragraph(
		"Every command takes the first four. An option that takes a list may be repeated, and adds to it. Two different values of any other option are an error.",
		out);
	m->begin_list("option|meaning", out);
	for (size_t o = 0; o < OPTION_COUNT; o++) {
		SCOPED(text_free) char *usage = cli_option_usage(o);

		m->item(usage, cli_options[o].help, out);
	}
	m->end_list(out);
}

void manual_list_environment(const struct markup *m, struct strbuf *out)
{
	static const struct {
		const char *name, *help;
	} rows[] = {
		{"DOCKER_HOST",
		 "address of the Docker daemon; default: the current Docker context, then /var/run/docker.sock"},
		{"KAFKA_IMAGE",
		 "image of the Kafka nodes in the Compose files of kchaos"},
		{"KCHAOS_BUILD",
		 "how images of services with `build` are made: `engine` without the Compose plugin, `no` not at all"},
		{"KCHAOS_SERVICE_LOGS",
		 "`no` keeps logs of services and programs out of reports"},
		{"KCHAOS_HELPER_IMAGE",
		 "image of the helper containers for network and disk faults"},
		{"KCHAOS_HELPER_BASE", "Debian image from which that one is built"},
		{"KCHAOS_REPOSITORY",
		 "repository on GitHub from which a job that `init` writes gets kchaos"},
		{"KCHAOS_VERSION", "its tag or branch"},
		{"KCHAOS_SSH", "program that replaces ssh to reach a Docker daemon"},
		{"DOCKER_AUTH_CONFIG",
		 "registry credentials as in config.json of Docker, used before those of that file"},
		{"NO_COLOR", "disables colours in the terminal"},
		{"GITHUB_STEP_SUMMARY", "file to which a run appends its summary"},
	};

	m->begin_list("variable|meaning", out);
	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		m->item(rows[i].name, rows[i].help, out);
	m->end_list(out);
}

static void manual_list_term(const struct markup *m, const struct term *t,
			     struct strbuf *out)
{
	const struct answer_row *answer = t->kind == TERM_ANSWER ? t->row : NULL;
	SCOPED(strbuf_release) struct strbuf help = STRBUF_INIT;

	strbuf_addstr(&help, t->help);
	if (t->kind == TERM_REASON)
		strbuf_addf(&help, ". Given only if: %s", (const char *)t->row);
	if (answer && answer->of != OF_NOTHING)
		strbuf_addf(&help, ". May name %s", answer_of_text(answer->of));
	m->item(t->usage && t->kind != TERM_EXIT_CODE ? t->usage : t->name,
		strbuf_text(&help), out);
}

void manual_list_terms(const struct markup *m, enum term_kind kind, struct strbuf *out)
{
	SCOPED(text_free) char *columns = xasprintf("%s|meaning", term_kind_name(kind));
	SCOPED(terms_release) struct terms all = {};

	terms_all(&all);
	m->begin_list(columns, out);
	for (size_t i = 0; i < all.len; i++)
		if (all.at[i].kind == kind)
			manual_list_term(m, &all.at[i], out);
	m->end_list(out);
}

/* ---- terms with keys ---- */

/* At most one of each name. */
struct common_keys {
	struct field *at;
	size_t len;
};

/* `b` may be NULL. */
static bool keys_are_equal(const struct field *a, const struct field *b)
{
	return b && a->type == b->type && a->flags == b->flags &&
	       str_equal(a->help, b->help) && str_equal(a->fallback, b->fallback) &&
	       str_equal(a->choices, b->choices);
}

static const struct field *common_keys_find(const struct common_keys *common,
					    const char *name)
{
	for (size_t i = 0; i < common->len; i++)
		if (strcmp(common->at[i].name, name) == 0)
			return &common->at[i];
	return NULL;
}

static size_t key_count_uses(const struct terms *all, enum term_kind kind,
			     const struct field *f)
{
	size_t n = 0;

	for (const struct term *t = all->at; t < all->at + all->len; t++)
		n += t->kind == kind && t->fields &&
		     keys_are_equal(f, field_find(t->fields, f->name));
	return n;
}

static void manual_list_common_keys(const struct markup *m, const struct terms *all,
				    enum term_kind kind, struct common_keys *common,
				    struct strbuf *out)
{
	for (const struct term *t = all->at; t < all->at + all->len; t++)
		for (const struct field *f = t->fields; t->kind == kind && f && f->name;
		     f++)
			if (!common_keys_find(common, f->name) &&
			    key_count_uses(all, kind, f) >= COMMON_KEY_USES)
				*GROW(common->at, common->len) = *f;
	m->heading("Common keys", out);
	m->begin_list(KEY_COLUMNS, out);
	for (size_t i = 0; i < common->len; i++)
		m->key(&common->at[i], out);
	m->end_list(out);
}

static void manual_describe_action(const struct action_row *r, struct strbuf *text)
{
	manual_add_sentence(text, "Requires", r->needs);
	manual_add_sentence(text, "Confirmed", r->proven);
	manual_add_sentence(text, "Reverted", r->undone);
	manual_add_sentence(text, "Not on an adopted cluster", r->not_adopted);
	if (r->shorthand)
		strbuf_addf(text, " Shorthand: `%s`.", r->shorthand);
	strbuf_addf(text, " Example: `%s`", r->example);
}

static void manual_describe_expectation(const struct expect_row *r, struct strbuf *text)
{
	if (!(r->scope & EXPECT_IN_PHASE))
		strbuf_addstr(text, " Whole run only.");
	if (!(r->scope & EXPECT_IN_RUN))
		strbuf_addstr(text, " Only in a phase.");
	strbuf_addf(text, " Example: `%s`", r->example);
}

static void manual_list_own_keys(const struct markup *m, const struct field *f,
				 const struct common_keys *common, struct strbuf *out)
{
	struct strbuf names = STRBUF_INIT, own = STRBUF_INIT;

	for (; f && f->name; f++)
		if (keys_are_equal(f, common_keys_find(common, f->name)))
			strbuf_addf(&names, "%s `%s`",
				    names.len ? "," : "Common keys:", f->name);
		else
			m->key(f, &own);
	if (own.len) {
		m->begin_list(KEY_COLUMNS, out);
		strbuf_addstr(out, strbuf_text(&own));
		m->end_list(out);
	}
	manual_flush(m, &names, out);
	strbuf_release(&own);
}

void manual_list_keys(const struct markup *m, enum term_kind kind, struct strbuf *out)
{
	struct common_keys common = {0};
	SCOPED(terms_release) struct terms all = {};

	terms_all(&all);
	if (kind == TERM_ACTION)
		m->paragraph(
			"`- ACTION: VALUE` sets the key that is the action's shorthand. \"Confirmed\" says how kchaos sees that it took effect.",
			out);
	if (kind != TERM_SECTION)
		manual_list_common_keys(m, &all, kind, &common, out);
	for (const struct term *t = all.at; t < all.at + all.len; t++) {
		struct strbuf text = STRBUF_INIT;

		if (t->kind != kind)
			continue;
		m->heading(t->name, out);
		manual_add_sentence(&text, NULL, t->help);
		if (kind == TERM_ACTION)
			manual_describe_action(t->row, &text);
		if (kind == TERM_EXPECTATION)
			manual_describe_expectation(t->row, &text);
		manual_flush(m, &text, out);
		manual_list_own_keys(m, t->fields, &common, out);
	}
	free(common.at);
}
