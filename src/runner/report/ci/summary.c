#include "runner/report/ci/summary.h"

#include "base/file.h"
#include "base/mem.h"
#include "runner/analyse/cluster/review_text.h"
#include "runner/report/render/phase_title.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/cluster_tables.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/time_of_day.h"
#include "runner/report/sections/whole_cluster.h"
#include "runner/report/sections/workload_story.h"
#include "runner/report/timeline/char_timeline.h"

static void summary_add_nodes(struct tree *tree, const struct description *d,
			      const char *when)
{
	enum { TABLE_WIDTH = 140 };
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	report_nodes(d, TABLE_WIDTH, &text);
	(void)tree_add(tree, BLOCK_PARAGRAPH, "Nodes %s:", when);
	(void)tree_add(tree, BLOCK_CODE, "%s", strbuf_text(&text));
}

static void summary_add_timeline(const struct report *r)
{
	enum { COLUMNS = 116 };
	struct char_chart c = char_chart_make(r->f, 0, COLUMNS, r->lang);

	if (c.cells)
		(void)tree_add(r->tree, BLOCK_CODE, "%s\n%s\n", c.lines, c.legend);
	free(c.lines);
	free(c.legend);
}

static void summary_add_sentence(const struct report *r, struct message m)
{
	report_add(r, sentences_of(m), STYLE_BAD);
}

static void summary_add_phase(const struct report *r, size_t phase)
{
	const struct findings *f = r->f;
	const struct phase_finding *p = &f->phases[phase];
	char *title = phase_title_text(&f->run->header.plan, phase, r->lang);

	if (p->begun)
		(void)tree_add(
			r->tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s") " (%+.1f to %+.1f s%s)",
			title, ns_to_s(p->begin_ns - f->begin_ns),
			ns_to_s(p->end_ns - f->begin_ns), p->ended ? "" : ", cut off");
	else
		(void)tree_add(r->tree, BLOCK_PARAGRAPH,
			       BOLD_TEXT("%s") " did not start.", title);
	free(title);
	if (!p->begun)
		return;
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->phase == (int)phase && (a->failed || !(a->traits & ACTION_WAITS)))
			summary_add_sentence(r, sentence_action_effect(f, a));
	}
	summary_add_sentence(
		r, sentence_controllers(f, (struct span){p->begin_ns, p->end_ns}));
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++) {
		const struct workload_finding *x = &f->workloads[i];

		/* That a consumer had nothing to read is worth saying. */
		if (workload_is_scheduled(x) &&
		    (x->phases[phase].due ||
		     (x->operation == OPERATION_CONSUME && x->run.due)))
			summary_add_sentence(r, sentence_availability(f, i, (int)phase));
	}
	report_add(r, story_isr(f, phase), STYLE_BAD);
}

/* What belongs to no phase. */
static void summary_add_workloads(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;

	tree_add_heading(r->tree, 3, "Workloads", NULL);
	tree_open(r->tree);
	for (size_t i = 0; i < plan->n_workloads; i++) {
		if (r->f->workloads[i].perf)
			report_add(r, story_throughput(r->f, i, true), STYLE_BAD);
		if (!r->f->workloads[i].measurable)
			summary_add_sentence(
				r, MESSAGE(NOT_MEASURABLE, plan->workloads[i].name));
		report_add(r, story_clients(r->f, i), STYLE_BAD);
	}
	tree_close(r->tree);
}

static void summary_add_details(const struct report *r)
{
	const struct run *run = r->f->run;
	const unsigned placed = SECTION_BIT(SECTION_AVAILABILITY) |
				SECTION_BIT(SECTION_THROUGHPUT) |
				SECTION_BIT(SECTION_EXPECTATIONS) |
				SECTION_BIT(SECTION_NEXT_STEPS);

	section_question(r);
	tree_add_heading(r->tree, 3, "Phases", NULL);
	report_add_paragraph(r, sentence_clock_zero(r->f), STYLE_NONE);
	for (size_t i = 0; i < r->f->run->header.plan.n_phases; i++)
		summary_add_phase(r, i);
	summary_add_workloads(r);
	sections_add_titled(r, 3, placed);
	if (run->n_snapshots) {
		tree_add_heading(r->tree, 3, "Nodes", NULL);
		summary_add_nodes(r->tree, &run->snapshots[0],
				  "when the first phase began");
	}
	if (run->n_snapshots > 1)
		summary_add_nodes(r->tree, &run->snapshots[run->n_snapshots - 1],
				  "at the end");
}

/* What can be read in the time that a red job gets. */
constexpr size_t SUMMARY_TOP_WORDS = 200;

static size_t summary_count_words(const struct tree *tree)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	size_t words = 0;

	tree_to_markdown(tree, &text);
	for (const char *at = strbuf_text(&text); *(at += strspn(at, " \n"));
	     at += strcspn(at, " \n"))
		words++;
	return words;
}

/* Removes the last blocks, each with its children, until the rest is short enough; never those before `from`. True: it was. */
static bool summary_shorten(struct tree *tree, size_t from)
{
	/* No block has less than a word. */
	size_t whole = tree->len, end = from;

	while (end < whole && end < SUMMARY_TOP_WORDS)
		end = tree_next(tree, end);
	tree_cut(tree, end);
	while (tree->len > from && summary_count_words(tree) > SUMMARY_TOP_WORDS) {
		size_t last = from;

		while (tree_next(tree, last) < tree->len)
			last = tree_next(tree, last);
		tree_cut(tree, last);
	}
	return tree->len == whole;
}

static void summary_add_findings(const struct report *r)
{
	section_findings(r);
	section_gaps(r);
	/* The details are folded, and a pass must not hide these. */
	if (r->v->overall == VERDICT_PASS)
		section_caveats(r);
}

static void summary_add_key_figures(const struct report *r)
{
	report_add_paragraph(r, sentences_join(story_figures(r->v)), STYLE_NONE);
}

/* In this order, they stand above the fold as far as there is room. */
static section_fn *const summary_top[] = {summary_add_findings, summary_add_key_figures,
					  summary_add_timeline};

void report_markdown(const struct findings *f, const struct verdicts *v,
		     struct strbuf *out)
{
	SCOPED(tree_release) struct tree tree = {.styles_messages = true};
	const struct report r = {f, v, LANG_EN, DETAIL_SUMMARY, &tree, false};
	size_t shown = 0;

	tree_add_heading(&tree, 2, f->run->header.plan.name, NULL);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("Verdict: %s.") " %s",
		       sentence_verdict(v->overall).en,
		       message_styled(&v->sentence, LANG_EN));
	for (; shown < ARRAY_LEN(summary_top); shown++) {
		size_t from = tree.len;

		summary_top[shown](&r);
		if (!summary_shorten(&tree, from))
			break;
	}
	(void)tree_add(&tree, BLOCK_FOLD,
		       shown ? "Details" : "All findings, and details");
	tree_open(&tree);
	for (; shown < ARRAY_LEN(summary_top); shown++)
		summary_top[shown](&r);
	section_add(&r, SECTION_EXPECTATIONS);
	summary_add_details(&r);
	tree_close(&tree);
	tree_to_markdown(&tree, out);
}

/* ---- without a run ---- */

static void summary_add_item(struct tree *tree, struct message m)
{
	(void)tree_add(tree, BLOCK_ITEM, "%s", message_styled(&m, LANG_EN));
}

void summary_of_diags(const struct diags *d, struct strbuf *out)
{
	SCOPED(tree_release) struct tree tree = {.styles_messages = true};

	if (!diags_count_errors(d))
		return;
	tree_add_heading(&tree, 2, "kchaos", NULL);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("Errors in the files: %zu."),
		       diags_count_errors(d));

	size_t first = tree.len + 1;

	for (const struct diag *g = d->list; g < d->list + d->len; g++) {
		SCOPED(text_free)
		char *file = g->path ? path_from_folder(".", g->path) : nullptr;

		if (g->kind == DIAG_ERROR && file)
			summary_add_item(&tree, message_textf("%s:%zu: %s", file, g->line,
							      g->message));
		else if (g->kind == DIAG_ERROR)
			summary_add_item(&tree, message_text(g->message));
	}
	(void)summary_shorten(&tree, first); /* the job's log has all */
	tree_to_markdown(&tree, out);
}

void summary_of_failure(const char *scenario, const struct review *review,
			const char *error, struct strbuf *out)
{
	SCOPED(tree_release) struct tree tree = {.styles_messages = true};
	const struct message cause = message_text(error);

	tree_add_heading(&tree, 2, scenario, NULL);
	(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("No verdict.") " %s",
		       message_styled(&cause, LANG_EN));

	size_t first = tree.len;

	for (size_t i = 0; i < review->n_findings; i++)
		if (!review->findings[i].is_accepted)
			summary_add_item(
				&tree,
				MESSAGE_FILL("{0}: {1}",
					     review_finding_text(&review->findings[i]),
					     review_fix_text(&review->findings[i])));
	(void)summary_shorten(&tree, first); /* each has an annotation */
	tree_to_markdown(&tree, out);
}
