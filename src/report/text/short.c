/* short.c - the last screen of a run: what happened, timeline, records, remarks, verdict. */
#include "report/text/text.h"

#include "analyse/application/application.h"
#include "base/format.h"
#include "base/mem.h"
#include "report/sections/arrival_story.h"
#include "report/sections/records_story.h"
#include "report/sections/story.h"
#include "report/sections/workload_story.h"

#include <inttypes.h>

enum {
	RESULTS_SHOWN = 4,
	/* Of a terminal of 24, with a prompt below them. */
	SCREEN_LINES = 23,
	/* Where the text behind a time or a label begins. */
	TEXT_COLUMN = CLOCK_WIDTH + 2,
};

/* "records    2122 acknowledged" */
static void short_print_item(const struct text *t, const char *label, const char *text,
			     enum style mood)
{
	tree_add_entry(t->tree, label, TEXT_COLUMN, text)->mood = mood;
}

static void short_add_section(const struct text *t, enum section_id id, struct tree *to)
{
	section_add(&(struct report){t->f, t->v, LANG_EN, DETAIL_SCREEN, to, false}, id);
}

/* ---- the forecast ---- */

/* The rules predict by phase, so an outage over several phases has no figure to compare it with. */
static const struct scheduled_load *short_phase_of_outage(const struct text *t,
							  size_t workload)
{
	struct longest l = setbacks_of_run(t->f, workload).outage;
	const struct scheduled_load *phases = t->f->workloads[workload].phases;

	for (size_t i = 0; l.ns > 0 && i < t->plan->n_phases; i++)
		if (phases[i].expected && llabs(phases[i].longest_ns - l.ns) <= l.bar_ns)
			return &phases[i];
	return NULL;
}

static void short_print_predicted(const struct text *t)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < t->plan->n_workloads && i < ROWS_SHOWN; i++) {
		const struct scheduled_load *d = short_phase_of_outage(t, i);

		if (!d || (!d->expected->rule && !d->expected->difference.en))
			continue;
		strbuf_addf(&b, "%s%s %s",
			    b.len ? ", " : "longest outage: ", t->plan->workloads[i].name,
			    d->expected->rule ? d->expected->outage.en : "none");
		if (d->expected->difference.en)
			strbuf_addf(&b, " (but it was %s)", DURATION_TEXT(d->longest_ns));
	}
	if (b.len)
		short_print_item(t, "predicted", strbuf_text(&b), STYLE_NONE);
	strbuf_release(&b);
}

/* ---- load tests ---- */

static void short_print_load_tests(const struct text *t)
{
	for (size_t i = 0, n = 0; i < t->plan->n_workloads && n < ROWS_SHOWN; i++) {
		struct message line = sentence_load_rate(t->f, i);

		if (!line.en)
			continue;
		line = MESSAGE(STORY_WHY, message_text(t->plan->workloads[i].name), line);
		message_append(&line, "; ", sentence_load_latency(t->f, i));
		short_print_item(t, n++ ? "" : "load test", line.en, STYLE_NONE);
		message_release(&line);
	}
}

/* ---- what happened ---- */

/* Then the lines about its clients take the place of the story, unless a node has ended. */
static bool short_is_about_application(const struct text *t)
{
	bool is = false;

	for (size_t i = 0; t->f->application && i < t->plan->n_expects; i++)
		is |= strcmp(t->plan->expects[i].kind, "recovered") == 0;
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		is &= t->plan->workloads[i].kind == WORKLOAD_REQUEST;
	for (size_t i = 0; i < t->f->n_exits; i++)
		is &= t->f->exits[i].program || is_aux_service(t->f->exits[i].node);
	return is;
}

static void short_print_story(const struct text *t)
{
	struct story s;

	if (short_is_about_application(t))
		return;
	story_make(&s, t->f);
	for (size_t i = 0; i < s.len; i++) {
		const struct story_line *line = &s.lines[i];

		short_print_item(t, CLOCK_TEXT(line->at_ns, t->f->begin_ns),
				 line->what.en, STYLE_NONE);
		if (line->why.en) {
			const char *before = i > 0 ? s.lines[i - 1].why.en : NULL;
			bool is_same = before && strcmp(before, line->why.en) == 0;

			(void)tree_add_entry(t->tree, "", TEXT_COLUMN + 2,
					     is_same ? "for the same reason"
						     : line->why.en);
		}
	}
	if (s.left_out)
		(void)tree_add(t->tree, BLOCK_RAW, "%*s%zu shorter outage%s not shown\n",
			       TEXT_COLUMN, "", s.left_out, s.left_out == 1 ? "" : "s");
	else if (s.len)
		(void)tree_add(t->tree, BLOCK_RAW, "\n");
	story_release(&s);
}

/* ---- records ---- */

/* " (checkout, acks=all)", unless a note names them. */
static void short_add_lost(const struct text *t, struct strbuf *b)
{
	struct strbuf names = STRBUF_INIT;
	bool all_noted = true;

	for (size_t i = 0; i < t->f->n_reconciliations; i++) {
		const struct reconciliation *r = &t->f->reconciliations[i];
		const struct workload_plan *w = &t->plan->workloads[r->workload];
		struct message note;

		if (!r->tally.lost)
			continue;
		note = story_loss_remark(t->f, t->v, r);
		all_noted &= note.en != NULL;
		message_release(&note);
		strbuf_addf(&names, "%s%s, acks=%s", names.len ? "; " : "", w->name,
			    acks_name(w->acks));
	}
	if (!all_noted)
		strbuf_addf(b, " (%s)", strbuf_text(&names));
	strbuf_release(&names);
}

static void short_add_defects(const struct text *t, const struct subject *sum,
			      struct strbuf *b)
{
	strbuf_addf(b,
		    sum->tally.lost ? ", " BAD_TEXT("%" PRIu64 " lost")
				    : ", %" PRIu64 " lost",
		    sum->tally.lost);
	short_add_lost(t, b);
	strbuf_addf(b, ", %" PRIu64 " duplicated", sum->tally.duplicated);
}

static void short_add_unanswered(const struct text *t, uint64_t unknown, struct strbuf *b)
{
	uint64_t unasked = 0;

	for (size_t i = 0; i < t->f->n_reconciliations; i++)
		if (!t->f->workloads[t->f->reconciliations[i].workload].measurable)
			unasked += t->f->reconciliations[i].tally.unknown;
	if (unknown > unasked)
		strbuf_addf(b, ", %" PRIu64 " without a response", unknown - unasked);
	if (unasked)
		strbuf_addf(b, ", %" PRIu64 " sent with acks=0", unasked);
}

static void short_print_records(const struct text *t)
{
	const struct replicas_finding *r = &t->f->replicas;
	struct subject sum = subject_of_producers(t->f, NULL);
	struct strbuf b = STRBUF_INIT;

	if (sum.source == SOURCE_NONE || t->f->cluster_too_small)
		return;
	strbuf_addf(&b, "%" PRIu64 " acknowledged", sum.tally.acked);
	/* Without the read-back, no loss would have been found. */
	if (sum.tally.unverified < sum.tally.acked || sum.tally.duplicated ||
	    t->f->settled)
		short_add_defects(t, &sum, &b);
	if (sum.tally.rejected)
		strbuf_addf(&b, ", %" PRIu64 " rejected", sum.tally.rejected);
	short_add_unanswered(t, sum.tally.unknown, &b);
	if (sum.tally.unverified)
		strbuf_addf(&b, ", %" PRIu64 " not verified", sum.tally.unverified);
	if (r->len)
		strbuf_addf(&b, "; %zu of %zu replicas identical", r->same, r->len);
	short_print_item(t, "records", strbuf_text(&b), STYLE_NONE);
	strbuf_release(&b);
}

/* A line for each workload that has some. */
static void short_print_transactions(const struct text *t)
{
	for (size_t i = 0; i < t->f->n_transactions; i++) {
		const struct transactions_finding *x = &t->f->transactions[i];
		struct message line = sentence_transactions(t->f, x);

		short_print_item(t, "", line.en,
				 x->torn || x->aborted_visible ? STYLE_BAD : STYLE_NONE);
		message_release(&line);
	}
}

/* Right below the records of kchaos, which say nothing about those of an application. */
static void short_print_unchecked(const struct text *t)
{
	struct message unchecked = arrival_unchecked_remark(t->f);

	if (unchecked.en && !t->f->cluster_too_small)
		short_print_item(t, t->f->n_reconciliations ? "" : "records",
				 unchecked.en, STYLE_WARNING);
	message_release(&unchecked);
}

/* ---- the sections that all formats have ---- */

static void short_print_sections(const struct text *t)
{
	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		if (id == SECTION_APPLICATION || id == SECTION_NEXT_STEPS)
			continue;
		short_print_item(t, section_label(id), "", STYLE_NONE);
		tree_open(t->tree);
		short_add_section(t, id, t->tree);
		tree_close(t->tree);
	}
}

/* Each client has the whole width, and its problems have marks. */
static void short_print_application(const struct text *t)
{
	struct tree all = {0};

	short_add_section(t, SECTION_APPLICATION, &all);
	if (all.len)
		(void)tree_add(t->tree, BLOCK_RAW, "\n");
	for (size_t i = 0; i < all.len; i++) {
		const struct block *b = &all.at[i];

		if (b->depth == 0)
			TEXT_PARAGRAPH(t, "%s", b->text);
		else
			tree_add_entry(t->tree, b->mood ? "  " BAD_TEXT("✗") : "  -", 4,
				       b->text)
				->mood = b->mood;
	}
	tree_release(&all);
}

/* ---- verdict ---- */

/* If the run ended before the first fault, the verdict's sentence has the reason for all expectations. */
static bool short_shows_expectation(const struct text *t, const struct expect_result *j)
{
	return j->verdict == VERDICT_PASS || j->code == CODE_NOT_RUN ||
	       j->code == CODE_NO_TRAFFIC ||
	       (t->f->overloaded && j->code == CODE_OVERLOADED);
}

/* Expectations that do not hold; the verdict's sentence has the first one. */
static void short_print_failures(const struct text *t)
{
	size_t shown = 0, all = 0, explained = 0;

	for (size_t i = 0; i < t->v->len; i++) {
		const struct expect_result *j = &t->v->expect_result[i];

		all += !short_shows_expectation(t, j);
		explained += j->verdict == VERDICT_FAIL &&
			     application_explains(t->f, j->expect);
	}
	if (all < 2 || (all == explained && short_is_about_application(t)))
		return;
	(void)tree_add(t->tree, BLOCK_RAW, "\n");
	for (size_t i = 0; i < t->v->len && shown < RESULTS_SHOWN; i++) {
		const struct expect_result *j = &t->v->expect_result[i];
		const char *mark;

		if (short_shows_expectation(t, j))
			continue;
		shown++;
		mark = style_mark(verdict_style(j->verdict));
		TEXT_PARAGRAPH(t, "%s%s%s  %s: expected %s; %s%s", mark,
			       verdict_mark(j->verdict), mark,
			       plan_scope_name(t->plan, j->expect->phase), j->expected.en,
			       j->why.en ? "" : "observed ",
			       j->why.en ? j->why.en : j->observed.en);
	}
	if (all > shown)
		(void)tree_add(t->tree, BLOCK_RAW, "   and %zu more that do not hold\n",
			       all - shown);
}

/* The last lines of the user's commands that did not succeed. */
static void short_print_outputs(const struct text *t)
{
	for (size_t i = 0; i < t->v->len; i++) {
		const struct expect_result *j = &t->v->expect_result[i];

		if (!j->output)
			continue;
		(void)tree_add(t->tree, BLOCK_RAW,
			       "\noutput of the command in line %d:\n", j->expect->line);
		(void)tree_add_entry(t->tree, "", 2, j->output);
	}
}

static void short_print_remarks(const struct text *t)
{
	struct message *remarks;
	size_t len = story_remarks(t->f, t->v, &remarks);

	if (!t->f->run->ended)
		short_print_item(t, WARNING_TEXT("note"),
				 phrase_template(MSG_PAGE_RUN_CUT_OFF, LANG_EN),
				 STYLE_NONE);
	for (size_t i = 0; i < len; i++) {
		short_print_item(t, WARNING_TEXT("note"), remarks[i].en, STYLE_NONE);
		message_release(&remarks[i]);
	}
	free(remarks);
}

/* A path is not wrapped, so that it can be copied. */
static void short_print_files(const struct text *t, const char *dir)
{
	if (dir)
		(void)tree_add(t->tree, BLOCK_RAW,
			       "%-*s%s/report.html\n%-*skchaos report %s\n", TEXT_COLUMN,
			       "page", dir, TEXT_COLUMN, "details", dir);
}

static void short_print_last(const struct text *t, const struct tree *steps,
			     size_t n_shown)
{
	if (steps->len)
		(void)tree_add(t->tree, BLOCK_RAW, "\n");
	for (size_t i = 0; i < n_shown; i++)
		short_print_item(t, BOLD_TEXT("next step"), steps->at[i].text,
				 STYLE_NONE);
	if (steps->len > n_shown)
		(void)tree_add(t->tree, BLOCK_RAW, "%*sand %zu more in `kchaos report`\n",
			       TEXT_COLUMN, "", steps->len - n_shown);
	text_verdict(t);
}

/* As many next steps as a terminal shows together with the verdict, and at least one. */
static void short_print_verdict(const struct text *t)
{
	struct tree steps = {0};
	size_t n;

	short_add_section(t, SECTION_NEXT_STEPS, &steps);
	for (n = steps.len; n > 1; n--) {
		struct strbuf text = STRBUF_INIT;
		struct tree trial = {0};
		size_t lines = 0;

		short_print_last(&(struct text){t->f, t->v, t->plan, t->width, &trial},
				 &steps, n);
		tree_to_terminal(&trial, t->width, false, &text);
		for (size_t i = 0; i < text.len; i++)
			lines += text.buf[i] == '\n';
		strbuf_release(&text);
		tree_release(&trial);
		if (lines <= SCREEN_LINES)
			break;
	}
	short_print_last(t, &steps, n);
	tree_release(&steps);
}

void report_text_short(const struct findings *f, const struct verdicts *v,
		       const struct text_style *style, struct strbuf *out)
{
	struct tree tree = {0};
	const struct text t = {f, v, &f->run->header.plan, layout_columns(style->width),
			       &tree};

	/* The progress above has times in the same column. */
	if (style->dir)
		tree_add_heading(&tree, 1, "what happened", NULL);
	short_print_story(&t);
	short_print_timeline(&t);
	short_print_predicted(&t);
	short_print_load_tests(&t);
	short_print_records(&t);
	short_print_transactions(&t);
	short_print_unchecked(&t);
	short_print_sections(&t);
	short_print_remarks(&t);
	short_print_files(&t, style->dir);
	short_print_failures(&t);
	short_print_outputs(&t);
	short_print_application(&t);
	short_print_verdict(&t);
	tree_to_terminal(&tree, t.width, style->colour, out);
	tree_release(&tree);
}
