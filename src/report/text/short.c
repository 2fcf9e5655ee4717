/* short.c - the last screen of a run: what happened, timeline, records, remarks, verdict. */
#include "report/sections/replacement_story.h"
#include "report/text/text.h"

#include "analyse/application/application.h"
#include "base/format.h"
#include "base/mem.h"
#include "report/sections/application_story.h"
#include "report/sections/arrival_story.h"
#include "report/sections/capture_story.h"
#include "report/sections/records_story.h"
#include "report/sections/story.h"
#include "report/sections/watch_story.h"
#include "report/sections/whole_cluster.h"
#include "report/sections/workload_story.h"

#include <inttypes.h>

enum {
	RESULTS_SHOWN = 4,
	/* Of a terminal of 24, with a prompt below them. */
	SCREEN_LINES = 23,
	/* Where the text behind a time or a label begins. */
	TEXT_COLUMN = CLOCK_WIDTH + 2,
};

/* "records    2122 acknowledged". Either may have a colour. */
static void short_print_item(const struct text *t, const char *label,
			     const char *label_colour, const char *text,
			     const char *colour)
{
	strbuf_addf(t->out, "%s%s%s%*s%s", text_paint(t, label_colour), label,
		    text_paint(t, *label_colour ? PLAIN : ""),
		    TEXT_COLUMN - (int)strlen(label), "", text_paint(t, colour));
	layout_wrap(t->out, text, TEXT_COLUMN, TEXT_COLUMN, t->width);
	strbuf_addstr(t->out, text_paint(t, *colour ? PLAIN : ""));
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
		short_print_item(t, "predicted", "", strbuf_text(&b), "");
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
		short_print_item(t, n++ ? "" : "load test", "", line.en, "");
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

		short_print_item(t, CLOCK_TEXT(line->at_ns, t->f->begin_ns), "",
				 line->what.en, "");
		if (line->why.en) {
			const char *before = i > 0 ? s.lines[i - 1].why.en : NULL;
			bool is_same = before && strcmp(before, line->why.en) == 0;

			strbuf_addf(t->out, "%*s", TEXT_COLUMN + 2, "");
			layout_wrap(t->out,
				    is_same ? "for the same reason" : line->why.en,
				    TEXT_COLUMN + 2, TEXT_COLUMN + 2, t->width);
		}
	}
	if (s.left_out)
		strbuf_addf(t->out, "%*s%zu shorter outage%s not shown\n", TEXT_COLUMN,
			    "", s.left_out, s.left_out == 1 ? "" : "s");
	else if (s.len)
		strbuf_addch(t->out, '\n');
	story_release(&s);
}

/* ---- records ---- */

/* " (checkout, acks=all)", unless a note names them. */
static void short_add_lost(const struct text *t, const struct verdicts *v,
			   struct strbuf *b)
{
	struct strbuf names = STRBUF_INIT;
	bool all_noted = true;

	for (size_t i = 0; i < t->f->n_reconciliations; i++) {
		const struct reconciliation *r = &t->f->reconciliations[i];
		const struct workload_plan *w = &t->plan->workloads[r->workload];
		struct message note;

		if (!r->tally.lost)
			continue;
		note = story_loss_remark(t->f, v, r);
		all_noted &= note.en != NULL;
		message_release(&note);
		strbuf_addf(&names, "%s%s, acks=%s", names.len ? "; " : "", w->name,
			    acks_name(w->acks));
	}
	if (!all_noted)
		strbuf_addf(b, " (%s)", strbuf_text(&names));
	strbuf_release(&names);
}

static void short_add_defects(const struct text *t, const struct verdicts *v,
			      const struct reconciliation *sum, struct strbuf *b)
{
	strbuf_addf(b, ", %s%" PRIu64 " lost%s",
		    text_paint(t, sum->tally.lost ? RED : ""), sum->tally.lost,
		    text_paint(t, sum->tally.lost ? PLAIN : ""));
	short_add_lost(t, v, b);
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

static void short_print_records(const struct text *t, const struct verdicts *v)
{
	const struct replicas_finding *r = &t->f->replicas;
	struct reconciliation sum = reconciliations_sum(t->f);
	struct strbuf b = STRBUF_INIT;
	if (!t->f->n_reconciliations || t->f->cluster_too_small)
		return;
	strbuf_addf(&b, "%" PRIu64 " acknowledged", sum.tally.acked);
	/* Without the read-back, no loss would have been found. */
	if (sum.tally.unverified < sum.tally.acked || sum.tally.duplicated ||
	    t->f->settled)
		short_add_defects(t, v, &sum, &b);
	if (sum.tally.rejected)
		strbuf_addf(&b, ", %" PRIu64 " rejected", sum.tally.rejected);
	short_add_unanswered(t, sum.tally.unknown, &b);
	if (sum.tally.unverified)
		strbuf_addf(&b, ", %" PRIu64 " not verified", sum.tally.unverified);
	if (r->len)
		strbuf_addf(&b, "; %zu of %zu replicas identical", r->same, r->len);
	short_print_item(t, "records", "", strbuf_text(&b), "");
	strbuf_release(&b);
}

/* A line for each workload that has some. */
static void short_print_transactions(const struct text *t)
{
	for (size_t i = 0; i < t->f->n_transactions; i++) {
		const struct transactions_finding *x = &t->f->transactions[i];
		struct message line = sentence_transactions(t->f, x);

		short_print_item(t, "", "", line.en,
				 x->torn || x->aborted_visible ? RED : "");
		message_release(&line);
	}
}

/* Right below the records of kchaos, which say nothing about those of an application. */
static void short_print_arrivals(const struct text *t)
{
	struct message unchecked = arrival_unchecked_remark(t->f);
	struct sentences all = {0};

	if (unchecked.en && !t->f->cluster_too_small)
		short_print_item(t, t->f->n_reconciliations ? "" : "records", "",
				 unchecked.en, YELLOW);
	message_release(&unchecked);
	story_add_arrivals(&all, t->f, false);
	for (size_t i = 0; i < all.len; i++)
		short_print_item(t, i ? "" : "ids", "", all.at[i].text.en,
				 all.at[i].flags & SENTENCE_BAD ? RED : "");
	sentences_release(&all);
}

static void short_print_captured(const struct text *t)
{
	struct sentences all = story_capture_total(t->f);

	for (size_t i = 0; i < all.len && !t->f->cluster_too_small; i++)
		short_print_item(t, i ? "" : "capture", "", all.at[i].text.en,
				 !(all.at[i].flags & SENTENCE_BAD) ? ""
				 : capture_verdict(t->f->capture, true) == VERDICT_FAIL
					 ? RED
					 : YELLOW);
	sentences_release(&all);
}

static void short_print_yours(const struct text *t)
{
	struct sentences all = story_watch_troubles(t->f);

	for (size_t i = 0; i < all.len; i++)
		short_print_item(t, i ? "" : "yours", "", all.at[i].text.en, YELLOW);
	sentences_release(&all);
}

/* ---- the whole cluster ---- */

static void short_print_replacement(const struct text *t)
{
	struct sentences all = story_replacement_of(t->f, true);

	for (size_t i = 0; i < all.len; i++)
		short_print_item(t, i ? "" : "replaced", "", all.at[i].text.en,
				 all.at[i].flags & SENTENCE_BAD ? YELLOW : "");
	sentences_release(&all);
}

static void short_print_cluster(const struct text *t, const struct verdicts *v)
{
	struct sentences all = story_whole_cluster_short(t->f, v);
	struct message unchecked = sentences_join(story_not_checked(t->f));

	if (unchecked.en)
		sentences_add(&all, 0, MESSAGE(NOT_CHECKED, unchecked));
	for (size_t i = 0; i < all.len; i++)
		short_print_item(t, i ? "" : "cluster", "", all.at[i].text.en,
				 all.at[i].flags & SENTENCE_BAD ? YELLOW : "");
	sentences_release(&all);
}

/* ---- the application ---- */

static void short_print_application(const struct text *t)
{
	struct sentences all = story_application(t->f);

	for (size_t i = 0; i < all.len; i++) {
		const struct sentence *s = &all.at[i];
		bool is_bad = s->flags & SENTENCE_BAD;

		strbuf_addstr(t->out, i ? "" : "\n");
		if (!(s->flags & SENTENCE_DETAIL)) {
			text_paragraph(t, 0, "%s", s->text.en);
			continue;
		}
		strbuf_addf(t->out, "%s  %s ", text_paint(t, is_bad ? RED : ""),
			    is_bad ? verdict_mark(VERDICT_FAIL) : "-");
		layout_wrap(t->out, s->text.en, 4, 4, t->width);
		strbuf_addstr(t->out, text_paint(t, is_bad ? PLAIN : ""));
	}
	sentences_release(&all);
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
static void short_print_failures(const struct text *t, const struct verdicts *v)
{
	size_t shown = 0, all = 0, explained = 0;

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		all += !short_shows_expectation(t, j);
		explained += j->verdict == VERDICT_FAIL &&
			     application_explains(t->f, j->expect);
	}
	if (all < 2 || (all == explained && short_is_about_application(t)))
		return;
	strbuf_addch(t->out, '\n');
	for (size_t i = 0; i < v->len && shown < RESULTS_SHOWN; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (short_shows_expectation(t, j))
			continue;
		shown++;
		text_paragraph(t, 0, "%s%s%s  %s: expected %s; %s%s",
			       text_paint(t, text_verdict_colour(j->verdict)),
			       verdict_mark(j->verdict), text_paint(t, PLAIN),
			       plan_scope_name(t->plan, j->expect->phase), j->expected.en,
			       j->why.en ? "" : "observed ",
			       j->why.en ? j->why.en : j->observed.en);
	}
	if (all > shown)
		strbuf_addf(t->out, "   and %zu more that do not hold\n", all - shown);
}

/* The last lines of the user's commands that did not succeed. */
static void short_print_outputs(const struct text *t, const struct verdicts *v)
{
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (!j->output)
			continue;
		strbuf_addf(t->out, "\noutput of the command in line %d:\n  ",
			    j->expect->line);
		layout_wrap(t->out, j->output, 2, 2, t->width);
	}
}

static void short_print_remarks(const struct text *t, const struct verdicts *v)
{
	struct message *remarks;
	size_t len = story_remarks(t->f, v, &remarks);

	if (!t->f->run->ended)
		short_print_item(t, "note", YELLOW,
				 phrase_template(MSG_PAGE_RUN_CUT_OFF, LANG_EN), "");
	for (size_t i = 0; i < len; i++) {
		short_print_item(t, "note", YELLOW, remarks[i].en, "");
		message_release(&remarks[i]);
	}
	free(remarks);
}

/* A path is not wrapped, so that it can be copied. */
static void short_print_files(const struct text *t)
{
	if (t->style->dir)
		strbuf_addf(t->out, "%-*s%s/report.html\n%-*skchaos report %s\n",
			    TEXT_COLUMN, "page", t->style->dir, TEXT_COLUMN, "details",
			    t->style->dir);
}

static void short_print_last(const struct text *t, const struct verdicts *v,
			     const struct sentences *steps, size_t n_steps)
{
	if (steps->len)
		strbuf_addch(t->out, '\n');
	for (size_t i = 0; i < n_steps; i++)
		short_print_item(t, "next step", BOLD, steps->at[i].text.en, "");
	if (steps->len > n_steps)
		strbuf_addf(t->out, "%*sand %zu more in `kchaos report`\n", TEXT_COLUMN,
			    "", steps->len - n_steps);
	strbuf_addch(t->out, '\n');
	text_verdict(t, v);
}

/* As many next steps as a terminal shows together with the verdict, and at least one. */
static void short_print_verdict(const struct text *t, const struct verdicts *v)
{
	struct sentences steps = story_next_steps(t->f, v);
	size_t n = steps.len;

	for (; n > 1; n--) {
		struct strbuf trial = STRBUF_INIT;
		struct text measured = *t;
		size_t lines = 0;

		measured.out = &trial;
		short_print_last(&measured, v, &steps, n);
		for (size_t i = 0; i < trial.len; i++)
			lines += trial.buf[i] == '\n';
		strbuf_release(&trial);
		if (lines <= SCREEN_LINES)
			break;
	}
	short_print_last(t, v, &steps, n);
	sentences_release(&steps);
}

void report_text_short(const struct findings *f, const struct verdicts *v,
		       const struct text_style *style, struct strbuf *out)
{
	struct text t = text_begin(f, style, out);
	size_t begin = out->len;

	/* The progress above has times in the same column. */
	if (style->dir)
		strbuf_addf(out, "\n%swhat happened%s\n", text_paint(&t, BOLD),
			    text_paint(&t, PLAIN));
	short_print_story(&t);
	short_print_timeline(&t);
	short_print_predicted(&t);
	short_print_load_tests(&t);
	short_print_records(&t, v);
	short_print_transactions(&t);
	short_print_arrivals(&t);
	short_print_captured(&t);
	short_print_replacement(&t);
	short_print_yours(&t);
	short_print_cluster(&t, v);
	short_print_remarks(&t, v);
	short_print_files(&t);
	short_print_failures(&t, v);
	short_print_outputs(&t, v);
	short_print_application(&t);
	short_print_verdict(&t, v);
	layout_clean(out, begin);
}
