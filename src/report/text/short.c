/* short.c - the result of a run on one screen: verdict, timeline, what happened, records, remarks. */
#include "report/text/text.h"

#include "base/format.h"
#include "base/mem.h"
#include "report/char_timeline.h"
#include "report/records_story.h"
#include "report/story.h"
#include "report/whole_cluster.h"

#include <inttypes.h>

enum {
	LABEL_LEAST = 8,
	LABEL_MOST = 22,
	AFTER_ROW = 14, /* "  9.6 s out" */
	ROWS_SHOWN = 8, /* workloads */
	RESULTS_SHOWN = 4,
	STEPS_SHOWN = 5,
	WHEN_WIDTH = 9, /* "+123.4 s " */
};

/* ---- timeline ---- */

/* "checkout acks=all"; for consumers and requests, the operation. Caller frees. */
static char *short_label(const struct text *t, size_t i)
{
	const struct workload_plan *w = &t->plan->workloads[i];

	if (w->kind == WORKLOAD_PRODUCE)
		return xasprintf("%s acks=%s", w->name, acks_name(w->acks));
	return xasprintf("%s %s", w->name, operation_name(t->f->workloads[i].operation));
}

static size_t short_label_width(const struct text *t)
{
	size_t widest = LABEL_LEAST;

	for (size_t i = 0; i < t->plan->n_workloads; i++) {
		char *label = short_label(t, i);
		size_t width = layout_width(label);

		widest = width > widest ? width : widest;
		free(label);
	}
	return widest < LABEL_MOST ? widest : LABEL_MOST;
}

/* "|steady   |one node down": each name from the column its phase begins in, as far as there is room. */
static void short_print_phases(const struct text *t, const struct char_timeline *s,
			       size_t indent)
{
	size_t at = 0, last = SIZE_MAX;

	strbuf_addf(t->out, "%*s", (int)indent, "");
	for (size_t i = 0; i < t->plan->n_phases; i++) {
		const struct phase_finding *p = &t->f->phases[i];
		const struct phase_finding *next = i + 1 < t->plan->n_phases && p[1].begun
							   ? &p[1]
							   : NULL;
		size_t from, to;

		if (!p->begun)
			break;
		from = (size_t)((p->begin_ns - t->f->begin_ns) / s->cell_ns);
		to = next ? (size_t)((next->begin_ns - t->f->begin_ns) / s->cell_ns)
			  : s->cells + AFTER_ROW;
		if (from == last || to <= from)
			continue;
		last = from;
		strbuf_addf(t->out, "%*s", (int)(from > at ? from - at : 0), "");
		strbuf_addstr(t->out, "|");
		if (to - from > 2)
			layout_pad(t->out, t->plan->phases[i].name, to - from - 1);
		at = to - from > 2 ? to : from + 1;
	}
	layout_end_line(t->out);
}

/* The outage that the rules expect in the phase with the longest one, if there is room on the line. */
static void short_print_expected(const struct text *t, size_t workload, int64_t ns,
				 size_t used)
{
	const struct scheduled_load *phases = t->f->workloads[workload].phases;
	const struct expected_finding *x = NULL;
	char *text;

	for (size_t i = 0; i < t->plan->n_phases && !x; i++)
		x = phases[i].longest_ns == ns ? phases[i].expected : NULL;
	if (!x)
		return;
	text = x->rule ? xasprintf(", expected %s", x->outage.en)
		       : xstrdup(", not expected");
	if (used + layout_width(text) <= t->width)
		strbuf_addstr(t->out, text);
	free(text);
}

static void short_print_row(const struct text *t, const struct char_timeline *s, size_t i,
			    size_t width)
{
	struct setbacks worst = setbacks_of_run(t->f, i);
	struct longest l = worst.outage.ns ? worst.outage : worst.silence;
	char *label = short_label(t, i);
	size_t from = t->out->len;

	layout_pad(t->out, label, width);
	strbuf_addstr(t->out, "  ");
	char_timeline_row(s, ROW_WORKLOAD, i, t->out);
	if (l.ns > 0) {
		bool vague = length_is_vague(l.ns, l.bar_ns);

		strbuf_addf(t->out, "  %s%s%s %s%s",
			    text_paint(t, worst.outage.ns ? RED : YELLOW),
			    vague ? "≤" : "",
			    DURATION_TEXT(l.ns + (vague ? l.bar_ns : 0)),
			    worst.outage.ns ? "out" : "▄", text_paint(t, PLAIN));
		short_print_expected(t, i, l.ns,
				     layout_width(strbuf_text(t->out) + from));
	}
	strbuf_addch(t->out, '\n');
	free(label);
}

static void short_print_legend(const struct text *t, const struct char_timeline *s,
			       size_t indent)
{
	struct legend legend = {0};
	char *keys, *line;

	legend_add(&legend, t->f, ROW_WORKLOAD);
	keys = char_timeline_legend(&legend, LANG_EN);
	line = xasprintf("%g s a column  %s", ns_to_s(s->cell_ns), keys);
	if (indent + layout_width(line) > t->width)
		indent = layout_width(line) < t->width ? t->width - layout_width(line)
						       : 0;
	strbuf_addf(t->out, "%*s%s\n", (int)indent, "", line);
	free(line);
	free(keys);
}

static void short_print_timeline(const struct text *t)
{
	size_t width = short_label_width(t), shown = 0;
	struct char_timeline s;

	if (!text_any_has_due_times(t) || t->f->end_ns <= t->f->begin_ns)
		return;
	s = char_timeline_fit(t->f, t->width - width - 2 - AFTER_ROW);
	if (s.cells == 0)
		return;
	strbuf_addch(t->out, '\n');
	short_print_phases(t, &s, width + 2);
	for (size_t i = 0; i < t->plan->n_workloads; i++)
		if (!t->f->workloads[i].perf && shown++ < ROWS_SHOWN)
			short_print_row(t, &s, i, width);
	if (shown > ROWS_SHOWN)
		strbuf_addf(t->out, "and %zu more workloads\n", shown - ROWS_SHOWN);
	short_print_legend(t, &s, width + 2);
}

/* ---- what happened ---- */

static void short_print_story(const struct text *t)
{
	struct story s;

	story_make(&s, t->f);
	if (s.len)
		strbuf_addch(t->out, '\n');
	for (size_t i = 0; i < s.len; i++) {
		const struct story_line *line = &s.lines[i];
		char when[32];

		(void)snprintf(when, sizeof(when), "%+.1f s",
			       ns_to_s(line->at_ns - t->f->begin_ns));
		strbuf_addf(t->out, "%*s  ", WHEN_WIDTH, when);
		layout_wrap(t->out, line->what.en, WHEN_WIDTH + 2, WHEN_WIDTH + 2,
			    t->width);
		if (line->why.en) {
			const char *before = i > 0 ? s.lines[i - 1].why.en : NULL;
			bool is_same = before && strcmp(before, line->why.en) == 0;

			strbuf_addf(t->out, "%*s", WHEN_WIDTH + 4, "");
			layout_wrap(t->out,
				    is_same ? "for the same reason" : line->why.en,
				    WHEN_WIDTH + 4, WHEN_WIDTH + 4, t->width);
		}
	}
	if (s.left_out)
		strbuf_addf(t->out, "%*s%zu shorter outage%s not shown\n", WHEN_WIDTH + 2,
			    "", s.left_out, s.left_out == 1 ? "" : "s");
	story_release(&s);
}

/* ---- records ---- */

static void short_add_lost(const struct text *t, struct strbuf *b)
{
	const char *between = " (";

	for (size_t i = 0; i < t->f->n_reconciliations; i++) {
		const struct reconciliation *r = &t->f->reconciliations[i];
		const struct workload_plan *w = &t->plan->workloads[r->workload];

		if (!r->lost)
			continue;
		strbuf_addf(b, "%s%s, acks=%s", between, w->name, acks_name(w->acks));
		between = "; ";
	}
	strbuf_addstr(b, ")");
}

static void short_add_defects(const struct text *t, const struct reconciliation *sum,
			      struct strbuf *b)
{
	strbuf_addf(b, ", %s%" PRIu64 " lost%s", text_paint(t, sum->lost ? RED : ""),
		    sum->lost, text_paint(t, sum->lost ? PLAIN : ""));
	if (sum->lost)
		short_add_lost(t, b);
	strbuf_addf(b, ", %" PRIu64 " duplicated", sum->duplicated);
}

static void short_print_records(const struct text *t)
{
	const struct replicas_finding *r = &t->f->replicas;
	struct reconciliation sum = reconciliations_sum(t->f);
	struct strbuf b = STRBUF_INIT;
	if (!t->f->n_reconciliations || t->f->cluster_too_small)
		return;
	strbuf_addf(&b, "%" PRIu64 " acknowledged", sum.acked);
	/* Without the read-back, no loss would have been found. */
	if (sum.unverified < sum.acked || sum.duplicated || t->f->settled)
		short_add_defects(t, &sum, &b);
	if (sum.rejected)
		strbuf_addf(&b, ", %" PRIu64 " rejected", sum.rejected);
	if (sum.unknown)
		strbuf_addf(&b, ", %" PRIu64 " without a response", sum.unknown);
	if (sum.unverified)
		strbuf_addf(&b, ", %" PRIu64 " not verified", sum.unverified);
	if (r->len)
		strbuf_addf(&b, "; %zu of %zu replicas identical", r->same, r->len);
	strbuf_addf(t->out, "\nrecords    ");
	layout_wrap(t->out, strbuf_text(&b), WHEN_WIDTH + 2, WHEN_WIDTH + 2, t->width);
	strbuf_release(&b);
}

/* A line for each workload that has some. */
static void short_print_transactions(const struct text *t)
{
	for (size_t i = 0; i < t->f->n_transactions; i++) {
		const struct transactions_finding *x = &t->f->transactions[i];
		struct message line = sentence_transactions(t->f, x);
		bool is_bad = x->torn || x->aborted_visible;

		strbuf_addf(t->out, "%*s%s", WHEN_WIDTH + 2, "",
			    text_paint(t, is_bad ? RED : ""));
		layout_wrap(t->out, line.en, WHEN_WIDTH + 2, WHEN_WIDTH + 2, t->width);
		strbuf_addstr(t->out, text_paint(t, is_bad ? PLAIN : ""));
		message_release(&line);
	}
}

/* ---- the whole cluster ---- */

static void short_print_cluster(const struct text *t, const struct verdicts *v)
{
	struct sentences all = story_whole_cluster_short(t->f, v);
	struct message unchecked = sentences_join(story_not_checked(t->f));

	if (unchecked.en)
		sentences_add(&all, 0, MESSAGE(NOT_CHECKED, unchecked));
	for (size_t i = 0; i < all.len; i++) {
		bool is_bad = all.at[i].flags & SENTENCE_BAD;

		strbuf_addf(t->out, "%-*s%s", WHEN_WIDTH + 2, i ? "" : "cluster",
			    text_paint(t, is_bad ? YELLOW : ""));
		layout_wrap(t->out, all.at[i].text.en, WHEN_WIDTH + 2, WHEN_WIDTH + 2,
			    t->width);
		strbuf_addstr(t->out, text_paint(t, is_bad ? PLAIN : ""));
	}
	sentences_release(&all);
}

/* ---- verdict ---- */

/* If the run ended before the first fault, the verdict's sentence has the reason for all expectations. */
static bool short_shows_expectation(const struct text *t, const struct expect_result *j)
{
	return j->verdict == VERDICT_PASS || j->code == CODE_NOT_RUN ||
	       (t->f->overloaded && j->code == CODE_OVERLOADED);
}

/* Expectations that do not hold; the verdict's sentence has the first one. */
static void short_print_failures(const struct text *t, const struct verdicts *v)
{
	size_t shown = 0, all = 0;

	for (size_t i = 0; i < v->len; i++)
		all += !short_shows_expectation(t, &v->expect_result[i]);
	if (all < 2)
		return;
	strbuf_addch(t->out, '\n');
	for (size_t i = 0; i < v->len && shown < RESULTS_SHOWN; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (short_shows_expectation(t, j))
			continue;
		shown++;
		text_paragraph(t, 0, "%s%s%s  %s: expected %s; %s",
			       text_paint(t, text_verdict_colour(j->verdict)),
			       verdict_mark(j->verdict), text_paint(t, PLAIN),
			       plan_scope_name(t->plan, j->expect->phase), j->expected.en,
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

static void short_print_note(const struct text *t, const char *text)
{
	strbuf_addf(t->out, "%snote%s       ", text_paint(t, YELLOW),
		    text_paint(t, PLAIN));
	layout_wrap(t->out, text, WHEN_WIDTH + 2, WHEN_WIDTH + 2, t->width);
}

static void short_print_remarks(const struct text *t, const struct verdicts *v)
{
	struct message *remarks;
	size_t len = story_remarks(t->f, v, &remarks);

	if (!t->f->run->ended)
		short_print_note(t, phrase_template(MSG_PAGE_RUN_CUT_OFF, LANG_EN));
	for (size_t i = 0; i < len; i++) {
		short_print_note(t, remarks[i].en);
		message_release(&remarks[i]);
	}
	free(remarks);
}

static void short_print_next_steps(const struct text *t, const struct verdicts *v)
{
	struct sentences steps = story_next_steps(t->f, v);

	for (size_t i = 0; i < steps.len && i < STEPS_SHOWN; i++) {
		strbuf_addf(t->out, "%snext step%s  ", text_paint(t, BOLD),
			    text_paint(t, PLAIN));
		layout_wrap(t->out, steps.at[i].text.en, WHEN_WIDTH + 2, WHEN_WIDTH + 2,
			    t->width);
	}
	if (steps.len > STEPS_SHOWN)
		strbuf_addf(t->out, "%*sand %zu more in `kchaos report`\n",
			    WHEN_WIDTH + 2, "", steps.len - STEPS_SHOWN);
	sentences_release(&steps);
}

void report_text_short(const struct findings *f, const struct verdicts *v,
		       const struct text_style *style, struct strbuf *out)
{
	struct text t = text_begin(f, style, out);
	size_t begin = out->len;

	text_verdict(&t, v);
	short_print_timeline(&t);
	short_print_story(&t);
	short_print_failures(&t, v);
	short_print_outputs(&t, v);
	short_print_records(&t);
	short_print_transactions(&t);
	short_print_cluster(&t, v);
	short_print_remarks(&t, v);
	short_print_next_steps(&t, v);
	layout_clean(out, begin);
}
