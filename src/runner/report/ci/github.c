#include "runner/report/ci/github.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"

#include "runner/advice/advice.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/data_entries.h"
#include "runner/analyse/subjects/subject.h"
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

static const struct file_line nowhere;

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

struct annotations {
	struct strbuf *out;
	/* also those that are not shown */
	size_t len;
};

/* `kind`: "error" or "warning". */
static void github_append_command(struct strbuf *out, const char *kind,
				  struct file_line at, const char *title,
				  const char *text)
{
	strbuf_addf(out, "::%s ", kind);
	if (at.file && at.line > 0) {
		strbuf_addstr(out, "file=");
		github_append_escaped(out, at.file, true);
		strbuf_addf(out, ",line=%d,", at.line);
	}
	strbuf_addstr(out, "title=");
	github_append_escaped(out, title, true);
	strbuf_addstr(out, "::");
	github_append_escaped(out, text, false);
	strbuf_addch(out, '\n');
}

static void annotations_add(struct annotations *all, const char *kind,
			    struct file_line at, const char *title, const char *text)
{
	if (all->len++ < ANNOTATIONS_MOST)
		github_append_command(all->out, kind, at, title, text);
}

static void annotations_end(const struct annotations *all, const char *kind,
			    const char *title)
{
	if (all->len <= ANNOTATIONS_MOST)
		return;

	SCOPED(text_free)
	char *more = xasprintf("and %zu more", all->len - ANNOTATIONS_MOST);

	github_append_command(all->out, kind, nowhere, title, more);
}

/* Either of two lines that disagree may be the one that a pull request has changed. */
static void annotations_add_review(struct annotations *all, const char *kind,
				   const struct review *review)
{
	for (size_t i = 0; i < review->n_findings; i++) {
		const struct review_finding *x = &review->findings[i];

		if (x->is_accepted)
			continue;

		SCOPED(text_free) char *text = xasprintf("%s: %s", x->text, x->fix);

		annotations_add(all, kind, x->at, x->rule, text);
		if (x->other.file)
			annotations_add(all, kind, x->other, x->rule, text);
	}
}

static const struct file_line *message_find_line(const struct review *review,
						 const char *message)
{
	const struct setting_line *line = review_line_in(review, message);

	return line ? &line->at : nullptr;
}

/* In the Compose file: the node that has exited, or the setting that the fix changes. nullptr: none. */
static const struct file_line *result_find_compose_line(const struct loaded_run *t,
							const struct expect_result *j,
							const struct next_steps *steps)
{
	const struct review *review = &t->run.header.review;

	if (j->verdict == VERDICT_FAIL && expect_is(j->expect, EXPECT_OF_EXITS))
		return message_find_line(review, j->observed.en);
	if (j->verdict == VERDICT_FAIL && expect_is(j->expect, EXPECT_OF_DESIGN) &&
	    t->f.design.n_weaknesses && t->f.design.weaknesses[0].place == PLACE_NODES)
		return review_line_of(review, nullptr, t->f.design.weaknesses[0].setting);
	for (size_t i = 0; i < steps->len; i++)
		if (steps->at[i].n_changes && steps->at[i].scope == ADVICE_OF_NODES)
			return review_line_of(review, nullptr,
					      steps->at[i].changes[0].setting);
	if (j->code == CODE_PHASE_UNFINISHED && j->why.en)
		return message_find_line(review, j->why.en);
	return nullptr;
}

static void annotations_add_result(struct annotations *all, const struct loaded_run *t,
				   const struct expect_result *j, const struct cause *c)
{
	const struct plan *plan = &t->run.header.plan;
	SCOPED(next_steps_release) struct next_steps steps = next_steps_of(&t->f, j);
	const struct file_line *in_compose = result_find_compose_line(t, j, &steps);
	SCOPED(text_free)
	char *title = xasprintf("%s, %s: %s", plan->name,
				plan_scope_name(plan, j->expect->phase),
				verdict_name(j->verdict));
	SCOPED(strbuf_release) struct strbuf line = STRBUF_INIT;

	verdict_append_line(j, &line);
	if (steps.len && in_compose)
		strbuf_addf(&line, "; %s", steps.at[0].text.en);
	if (c && c->count > 1)
		strbuf_addf(&line, "; undecided: %s", c->prevented.en);
	annotations_add(all, "error",
			in_compose ? *in_compose
				   : (struct file_line){plan->file, j->expect->line},
			title, strbuf_text(&line));
}

static bool run_has_begun(const struct loaded_run *t)
{
	return !t->run.header.plan.n_phases || t->f.phases[0].begun;
}

/* Those with one cause share an annotation. Of a run that has not begun, the first one says all. */
static void annotations_add_results(struct annotations *all, const struct loaded_run *t,
				    enum verdict which)
{
	for (size_t i = 0; i < t->v.len; i++) {
		const struct expect_result *j = &t->v.expect_result[i];
		const struct cause *c = summary_cause_of(&t->v.summary, j);

		if (j->verdict != which || (c && c->first != j) ||
		    (which == VERDICT_FAIL && expect_is(j->expect, EXPECT_OF_REVIEW)))
			continue;
		annotations_add_result(all, t, j, c);
		if (which == VERDICT_INCONCLUSIVE && !run_has_begun(t))
			return;
	}
}

/* What the sentence of a pass counts as warnings. */
static void annotations_add_warnings(struct annotations *all, const struct findings *f)
{
	for (struct subject s = {};
	     subject_of_capture(f).application && subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++)
			if (!problem_acceptance(f, s.client, &s.client->problems[i]))
				annotations_add(all, "warning", nowhere,
						s.client->name.en,
						s.client->problems[i].text.en);
	for (enum entry_kind kind = 0; entry_kind_weight(kind) <= ENTRY_WARNING; kind++) {
		struct entry_sum sum = entry_sum_of(f, kind);

		if (sum.worst)
			annotations_add(all, "warning", nowhere, entry_kind_name(kind),
					entry_sum_sentence(&sum).en);
	}
}

void github_annotations(const struct loaded_run *t, struct strbuf *out)
{
	const struct run_header *h = &t->run.header;
	const char *kind = t->v.overall == VERDICT_PASS ? "warning" : "error";
	struct annotations all = {out, 0};

	annotations_add_review(&all, kind, &h->review);
	annotations_add_results(&all, t, VERDICT_FAIL);
	if (t->v.overall != VERDICT_FAIL || !run_has_begun(t))
		annotations_add_results(&all, t, VERDICT_INCONCLUSIVE);
	if (t->v.overall == VERDICT_PASS)
		annotations_add_warnings(&all, &t->f);
	if (t->v.len == 0)
		annotations_add(&all, "error", nowhere, h->plan.name, t->v.sentence.en);
	annotations_end(&all, kind, h->plan.name);
}

void github_annotate_failure(const char *scenario, const struct review *review,
			     struct file_line at, const char *error, struct strbuf *out)
{
	struct annotations all = {out, 0};

	annotations_add(&all, "error", at, scenario, error);
	annotations_add_review(&all, "error", review);
	annotations_end(&all, "error", scenario);
}

void github_annotate_diags(const struct diags *d, struct strbuf *out)
{
	struct annotations all = {out, 0};

	for (size_t i = 0; i < d->len; i++) {
		const struct diag *own = &d->list[i];
		const struct diag *head = &d->list[own->head];

		if ((head->kind != DIAG_ERROR && head->code != CODE_CLUSTER_RISK) ||
		    (own != head && !own->line))
			continue;

		SCOPED(text_free)
		char *file = own->path ? path_from_folder(".", own->path) : nullptr;

		annotations_add(&all, diag_kind_name(head->kind),
				(struct file_line){file, (int32_t)own->line},
				code_text(head->code), head->message);
	}
	annotations_end(&all, diags_count_errors(d) ? "error" : "warning", "kchaos");
}
