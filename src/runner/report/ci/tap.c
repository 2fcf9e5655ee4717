/* tap.c - a run as TAP 13: a test point per expectation, with its evidence as YAML. */
#include "runner/report/ci/ci.h"
#include "runner/report/render/escape.h"
#include "runner/report/render/json_table.h"
#include "runner/report/sections/coverage_story.h"
#include "runner/report/sections/replacement_story.h"
#include "runner/report/sections/section_list.h"

/* A '#' would begin a directive, a line end another line. */
static void tap_append_description(struct strbuf *out, const char *text)
{
	char *plain = plain_text(text);

	for (const char *p = plain; *p; p++) {
		if (*p == '#' || *p == '\\')
			strbuf_addch(out, '\\');
		strbuf_addch(out, (char)(*p == '\n' || *p == '\t' ? ' ' : *p));
	}
	free(plain);
}

/* A text in double quotes, which YAML reads as JSON does. */
static void tap_append_quoted(struct strbuf *out, const char *text)
{
	char *plain = plain_text(text);
	json_t *value = value_text(plain);
	char *json = json_dumps(value, JSON_ENCODE_ANY);

	strbuf_addstr(out, json);
	free(json);
	json_decref(value);
	free(plain);
}

static void tap_append_pair(struct strbuf *out, const char *key, const char *text)
{
	if (!text)
		return;
	strbuf_addf(out, "  %s: ", key);
	tap_append_quoted(out, text);
	strbuf_addch(out, '\n');
}

/* Perl's reader takes an item whose first word ends with a colon for a mapping, also in quotes. */
static void tap_append_item(struct strbuf *out, const char *text)
{
	struct strbuf quoted = STRBUF_INIT;
	size_t word;

	tap_append_quoted(&quoted, text);
	word = strcspn(quoted.buf, " ");
	if (quoted.buf[word - 1] == ':')
		strbuf_addf(out, "    - %.*s\\x3a%s\n", (int)word - 1, quoted.buf,
			    quoted.buf + word);
	else
		strbuf_addf(out, "    - %s\n", quoted.buf);
	strbuf_release(&quoted);
}

static void tap_append_evidence(struct strbuf *out, char *text)
{
	char *rest = text;

	if (!*text)
		return;
	strbuf_addstr(out, "  evidence:\n");
	for (char *line; (line = strsep(&rest, "\n")) && rest;)
		tap_append_item(out, line);
}

static void tap_append_diagnostics(const struct loaded_run *run,
				   const struct expect_result *j, struct strbuf *out)
{
	struct strbuf proof = STRBUF_INIT;
	char *text;

	strbuf_addstr(out, "  ---\n");
	tap_append_pair(out, "verdict", verdict_name(j->verdict));
	tap_append_pair(out, "expected", j->expected.en);
	tap_append_pair(out, "observed", j->observed.en);
	tap_append_pair(out, "why", j->why.en);
	tap_append_pair(out, "code", j->why.en ? code_text(j->code) : NULL);
	tap_append_pair(out, "file", run->run.header.plan.file);
	strbuf_addf(out, "  line: %d\n", j->expect->line);
	verdict_append_evidence(run, j, &proof);
	text = strbuf_detach(&proof);
	tap_append_evidence(out, text);
	free(text);
	strbuf_addstr(out, "  ...\n");
}

static void tap_append_point(const struct report_request *t, const struct loaded_run *run,
			     const struct expect_result *j, size_t number,
			     struct strbuf *out)
{
	strbuf_addf(out, "%sok %zu - ", j->verdict == VERDICT_PASS ? "" : "not ", number);
	tap_append_description(out, t->len == 1 ? run->run.header.plan.name
						: loaded_run_name(run));
	strbuf_addstr(out, ", ");
	tap_append_description(out,
			       plan_scope_name(&run->run.header.plan, j->expect->phase));
	strbuf_addstr(out, ", ");
	tap_append_description(out, j->expect->text ? j->expect->text : j->expect->kind);
	if (j->verdict == VERDICT_INCONCLUSIVE)
		strbuf_addstr(out, ", inconclusive");
	if (j->is_idle)
		strbuf_addstr(out, " # SKIP nothing to judge");
	if (j->is_accepted)
		strbuf_addstr(out, " # SKIP known and accepted");
	strbuf_addch(out, '\n');
	tap_append_diagnostics(run, j, out);
}

/* A run that expects nothing has proved nothing. */
static void tap_append_empty_run(const struct loaded_run *run, size_t number,
				 struct strbuf *out)
{
	strbuf_addf(out, "not ok %zu - ", number);
	tap_append_description(out, loaded_run_name(run));
	strbuf_addstr(out, ", inconclusive: ");
	tap_append_description(out, run->v.sentence.en);
	strbuf_addch(out, '\n');
}

/* Takes them. */
static void tap_append_comments(struct sentences all, struct strbuf *out)
{
	for (size_t i = 0; i < all.len; i++) {
		strbuf_addstr(out, "# ");
		tap_append_description(out, all.at[i].text.en);
		strbuf_addch(out, '\n');
	}
	sentences_release(&all);
}

/* TAP has no line for the verdict of a whole run. */
static void tap_append_summary(const struct loaded_run *run, struct strbuf *out)
{
	if (run->v.len)
		tap_append_comments(sentences_of(run->v.sentence), out);
	if (run->f.run->header.plan.n_accepted)
		tap_append_comments(story_findings(&run->f, &run->v), out);
	tap_append_comments(story_figures(&run->v), out);
}

static void tap_append_series(const struct series_state *s, enum verdict v, size_t number,
			      struct strbuf *out)
{
	strbuf_addf(out, "%sok %zu - ", v == VERDICT_PASS ? "" : "not ", number);
	tap_append_description(out, s->scenario);
	strbuf_addf(out, ", %s: ", verdict_name(v));
	tap_append_description(out, s->sentence);
	strbuf_addch(out, '\n');
}

int report_tap(const struct report_request *t, struct strbuf *out, UNUSED struct err *e)
{
	enum verdict of_series = VERDICT_PASS;
	bool has_series = series_is_a_test(t, &of_series);
	size_t n = has_series, number = 0;

	for (size_t i = 0; i < t->len; i++)
		n += t->runs[i].v.len ? t->runs[i].v.len : 1;
	strbuf_addf(out, "TAP version 13\n1..%zu\n", n);
	if (has_series)
		tap_append_series(t->state, of_series, ++number, out);
	for (size_t i = 0; i < t->len; i++) {
		const struct loaded_run *run = &t->runs[i];

		for (size_t k = 0; k < run->v.len; k++)
			tap_append_point(t, run, &run->v.expect_result[k], ++number, out);
		if (run->v.len == 0)
			tap_append_empty_run(run, ++number, out);
		tap_append_summary(run, out);
		tap_append_comments(story_replacement_of(&run->f, false), out);
		tap_append_comments(story_coverage(&run->f, &run->v, false), out);
	}
	return 0;
}
