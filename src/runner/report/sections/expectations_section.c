/* expectations_section.c - what was expected, and what was observed. */
#include "runner/report/sections/section_list.h"

#include "base/mem.h"
#include "runner/analyse/findings/phase_name.h"

/* Of those that do not hold. On the page more would push the timeline off the first screen. */
enum { RESULTS_UNFOLDED = 3 };

enum style verdict_style(enum verdict v)
{
	return v == VERDICT_PASS   ? STYLE_GOOD
	       : v == VERDICT_FAIL ? STYLE_BAD
				   : STYLE_WARNING;
}

enum msg_id verdict_title(enum verdict v)
{
	return v == VERDICT_PASS   ? MSG_PAGE_PASS
	       : v == VERDICT_FAIL ? MSG_PAGE_FAIL
				   : MSG_PAGE_INCONCLUSIVE;
}

/* ---- the last screen ---- */

/* The last lines of the user's commands that did not succeed. */
static void expectations_add_outputs(const struct report *r)
{
	for (size_t i = 0; i < r->v->len; i++) {
		const struct expect_result *j = &r->v->expect_result[i];

		if (!j->output)
			continue;
		(void)tree_add(r->tree, BLOCK_RAW,
			       "\noutput of the command in line %d:\n", j->expect->line);
		(void)tree_add_entry(r->tree, "", 2, j->output);
	}
}

/* ---- tables ---- */

static struct message expectation_scope_name(const struct report *r,
					     const struct expect_result *j)
{
	return j->expect->phase < 0
		       ? MESSAGE_PLAIN(WHOLE_RUN)
		       : message_phase_name(
				 &r->f->run->header.plan.phases[j->expect->phase]);
}

/* What was expected and observed are lines of one cell. */
static void expectation_add_narrow_row(const struct report *r, struct table *t,
				       const struct expect_result *j)
{
	const char *colour = style_mark(verdict_style(j->verdict));
	struct message both = MESSAGE(PAGE_EXPECTED_OBSERVED, j->expected,
				      sentence_observed(r->v, j, true));

	if (j->output)
		message_append(&both, "\n", message_text(j->output));
	if (j->is_idle || j->is_accepted)
		table_add(t, "-");
	else
		table_add(t, "%s%s%s", colour, verdict_mark(j->verdict), colour);
	report_add_cell(r, t, expectation_scope_name(r, j));
	report_add_cell(r, t, both);
}

/* Takes the cell. */
static char *cell_with_output(char *cell, const char *output)
{
	char *lines = styled_of_plain(output);
	struct strbuf all = STRBUF_INIT;

	strbuf_addstr(&all, cell);
	for (const char *at = lines; *at; at += *at == '\n') {
		size_t n = strcspn(at, "\n");

		strbuf_addf(&all, "\n" CODE_TEXT("%.*s"), (int)n, at);
		at += n;
	}
	free(lines);
	free(cell);
	return strbuf_detach(&all);
}

static void expectation_add_row(const struct report *r, struct table *t,
				const struct expect_result *j)
{
	const char *colour = style_mark(verdict_style(j->verdict));

	if (j->is_idle)
		report_add_cell(r, t, MESSAGE_PLAIN(COVERAGE_NOT_JUDGED));
	else if (j->is_accepted)
		report_add_cell(r, t, MESSAGE_PLAIN(ACCEPTED_TITLE));
	else if (r->detail == DETAIL_FULL)
		table_add(t, "%s%s %s%s", colour, verdict_mark(j->verdict),
			  phrase_template(verdict_title(j->verdict), r->lang), colour);
	else
		report_add_cell(r, t, sentence_verdict(j->verdict));
	report_add_cell(r, t, expectation_scope_name(r, j));
	report_add_cell(r, t, j->expected);
	report_add_cell(r, t, sentence_observed(r->v, j, true));
	if (r->detail == DETAIL_FULL && j->output)
		t->cells[t->len - 1] = cell_with_output(t->cells[t->len - 1], j->output);
}

static struct table expectations_table(const struct report *r)
{
	struct table t = {.align = r->is_narrow               ? "lll"
				   : r->detail == DETAIL_FULL ? "vlll"
							      : "llll"};

	if (!r->is_narrow)
		TABLE_TITLES(r, &t, MSG_T_VERDICT, MSG_T_PHASE, MSG_T_EXPECTED,
			     MSG_T_OBSERVED);
	return t;
}

static enum verdict result_shown_as(const struct expect_result *j)
{
	return j->is_idle || j->is_accepted ? VERDICT_INCONCLUSIVE : j->verdict;
}

/* The results from `first` to before `last`, in the order failed, inconclusive, passed. */
static void expectations_add_sorted(const struct report *r, size_t first, size_t last,
				    const char *name)
{
	static const enum verdict order[] = {VERDICT_FAIL, VERDICT_INCONCLUSIVE,
					     VERDICT_PASS};
	struct table t = expectations_table(r);

	for (size_t o = 0, n = 0; o < ARRAY_LEN(order); o++)
		for (size_t i = 0; i < r->v->len && n < last; i++)
			if (result_shown_as(&r->v->expect_result[i]) == order[o] &&
			    n++ >= first)
				expectation_add_row(r, &t, &r->v->expect_result[i]);
	report_add_table(r, &t, name, false);
}

/* `title` is about their number. Nothing if there are none. */
static void expectations_add_fold(const struct report *r, size_t first, size_t last,
				  enum msg_id title)
{
	struct message m;

	if (first == last)
		return;
	m = MESSAGE_OF(title, last - first);
	(void)tree_add(r->tree, BLOCK_FOLD, "%s", message_in(&m, r->lang));
	tree_open(r->tree);
	expectations_add_sorted(r, first, last, message_in(&m, r->lang));
	tree_close(r->tree);
}

/* What did not hold is the reader's next question; the rest is folded. */
static void expectations_add_worst_first(const struct report *r)
{
	size_t n_bad = 0, n_shown;

	for (size_t i = 0; i < r->v->len; i++)
		n_bad += result_shown_as(&r->v->expect_result[i]) != VERDICT_PASS;
	n_shown = n_bad < RESULTS_UNFOLDED ? n_bad : RESULTS_UNFOLDED;
	if (n_shown)
		expectations_add_sorted(r, 0, n_shown,
					section_title(SECTION_EXPECTATIONS, r->lang));
	expectations_add_fold(r, n_shown, n_bad, MSG_PAGE_MORE_NOT_HOLDING);
	expectations_add_fold(r, n_bad, r->v->len, MSG_PAGE_HOLDING);
}

static void expectations_add_in_order(const struct report *r)
{
	struct table t = expectations_table(r);

	for (size_t i = 0; i < r->v->len; i++)
		(r->is_narrow ? expectation_add_narrow_row
			      : expectation_add_row)(r, &t, &r->v->expect_result[i]);
	report_add_table(r, &t, section_title(SECTION_EXPECTATIONS, r->lang), false);
}

void section_expectations(const struct report *r)
{
	if (r->detail == DETAIL_SCREEN) {
		expectations_add_outputs(r);
	} else if (r->v->len == 0) {
		report_add_phrase(r, MSG_NO_EXPECTATIONS);
	} else if (r->detail == DETAIL_FULL && !r->is_narrow) {
		expectations_add_worst_first(r);
	} else {
		expectations_add_in_order(r);
	}
}
