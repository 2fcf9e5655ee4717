#include "runner/report/ci/github.h"

#include "base/mem.h"
#include "base/str.h"

#include "runner/report/render/escape.h"
#include "runner/report/sections/sentences.h"

/* ---- the summary ---- */

static const char cut_words[] =
	"\n*This is cut: the whole report is too long for a job's summary. `kchaos report RUN --format "
	"summary` shows it.*\n";

static const char fence[] = "```\n", fold_end[] = "\n</details>\n";

/* A place between two lines, and what is open there. */
struct summary_cut {
	size_t at, folds;
	bool is_in_code;
};

/* The last one that leaves room to close its folds. */
static struct summary_cut github_find_cut(const char *text, size_t room)
{
	struct summary_cut cut = {0};

	while (text[cut.at]) {
		const char *line = text + cut.at;
		struct summary_cut next = cut;

		next.at += strcspn(line, "\n") + 1;
		if (str_starts(line, "```"))
			next.is_in_code = !cut.is_in_code;
		else if (!cut.is_in_code && str_starts(line, "<details>"))
			next.folds++;
		else if (!cut.is_in_code && cut.folds && str_starts(line, "</details>"))
			next.folds--;
		if (next.at + next.folds * sizeof(fold_end) > room)
			break;
		cut = next;
	}
	return cut;
}

void github_fit_summary(const char *summary, size_t most, struct strbuf *out)
{
	size_t spare = sizeof(cut_words) + sizeof(fence);
	struct summary_cut cut;

	if (strlen(summary) <= most) {
		strbuf_addstr(out, summary);
		return;
	}
	cut = github_find_cut(summary, most > spare ? most - spare : 0);
	strbuf_add(out, summary, cut.at);
	strbuf_addstr(out, cut.is_in_code ? fence : "");
	for (size_t i = 0; i < cut.folds; i++)
		strbuf_addstr(out, fold_end);
	strbuf_addstr(out, cut_words);
}

/* ---- annotations ---- */

enum { ANNOTATIONS_MOST = 9 };

/* A line end would end the command; in a property a colon or comma would end it as well. */
static void github_append_escaped(struct strbuf *out, const char *text, bool property)
{
	SCOPED(text_free) char *plain = plain_text(text);

	for (const char *p = plain; *p; p++)
		if (strchr(property ? "%\n:," : "%\n", *p))
			strbuf_addf(out, "%%%02X", (unsigned)*p);
		else
			strbuf_addch(out, *p);
}

/* At the line `line` of the scenario; 0: without a line. */
static void github_append_command(const struct loaded_run *t, int line, const char *title,
				  const char *text, struct strbuf *out)
{
	const char *file = t->run.header.plan.file;

	strbuf_addstr(out, "::error ");
	if (file && line > 0) {
		strbuf_addstr(out, "file=");
		github_append_escaped(out, file, true);
		strbuf_addf(out, ",line=%d,", line);
	}
	strbuf_addstr(out, "title=");
	github_append_escaped(out, title, true);
	strbuf_addstr(out, "::");
	github_append_escaped(out, text, false);
	strbuf_addch(out, '\n');
}

static void github_append_annotation(const struct loaded_run *t,
				     const struct expect_result *j, const struct cause *c,
				     struct strbuf *out)
{
	const struct plan *plan = &t->run.header.plan;
	struct strbuf title = STRBUF_INIT, line = STRBUF_INIT;

	strbuf_addf(&title, "%s, %s: %s", plan->name,
		    plan_scope_name(plan, j->expect->phase), verdict_name(j->verdict));
	verdict_append_line(j, &line);
	if (c && c->count > 1)
		strbuf_addf(&line, "; undecided: %s", c->prevented.en);
	github_append_command(t, j->expect->line, strbuf_text(&title), strbuf_text(&line),
			      out);
	strbuf_release(&title);
	strbuf_release(&line);
}

/* The failed ones first: they are what is to be fixed. Those with one cause share an annotation. Returns how many there are, shown or not. */
static size_t github_annotate_verdict(const struct loaded_run *t, enum verdict which,
				      size_t n, struct strbuf *out)
{
	for (size_t i = 0; i < t->v.len; i++) {
		const struct expect_result *j = &t->v.expect_result[i];
		const struct cause *c = summary_cause_of(&t->v.summary, j);

		if (j->verdict == which && (!c || c->first == j) &&
		    n++ < ANNOTATIONS_MOST)
			github_append_annotation(t, j, c, out);
	}
	return n;
}

void github_annotations(const struct loaded_run *t, struct strbuf *out)
{
	const char *name = t->run.header.plan.name;
	size_t n = github_annotate_verdict(t, VERDICT_FAIL, 0, out);

	n = github_annotate_verdict(t, VERDICT_INCONCLUSIVE, n, out);
	if (n > ANNOTATIONS_MOST) {
		SCOPED(text_free)
		char *more = xasprintf("and %zu more", n - ANNOTATIONS_MOST);

		github_append_command(t, 0, name, more, out);
	}
	if (t->v.len == 0)
		github_append_command(t, 0, name, t->v.sentence.en, out);
}
