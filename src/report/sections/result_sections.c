/* result_sections.c - what became of the records of kchaos' producers, and of the expectations. */
#include "report/sections/records_story.h"
#include "report/sections/section_list.h"

#include "analyse/findings/phase_name.h"

void section_records(const struct report *r)
{
	const struct findings *f = r->f;
	bool has_table = r->detail == DETAIL_FULL && !r->is_narrow &&
			 f->n_reconciliations;

	if (findings_lack_read_back(f))
		tree_add(r->tree, BLOCK_PARAGRAPH, "%s",
			 phrase_template(MSG_PAGE_READ_BACK_MISSING, r->lang))
			->mood = STYLE_WARNING;
	else if (r->detail == DETAIL_FULL && f->n_reconciliations)
		report_add_phrase(r, MSG_PAGE_RECONCILIATION_HELP);
	if (has_table) {
		struct table t = records_table(f, r->lang);

		report_add_table(r, &t, section_title(SECTION_RECORDS, r->lang), false);
	}
	for (size_t i = 0; i < f->n_reconciliations; i++) {
		const struct reconciliation *s = &f->reconciliations[i];

		if (!has_table || s->tally.lost || s->tally.rejected_found)
			report_add(r, story_record_counts(f, s), STYLE_BAD);
		if (r->detail == DETAIL_FULL)
			report_add(r, story_wrong_records(f, s), STYLE_BAD);
	}
	report_add(r, story_other_records(f), STYLE_BAD);
	if (f->replicas.len || f->n_reconciliations)
		report_add(r, story_replicas(f), STYLE_BAD);
}

enum style verdict_style(enum verdict v)
{
	return v == VERDICT_PASS   ? STYLE_GOOD
	       : v == VERDICT_FAIL ? STYLE_BAD
				   : STYLE_WARNING;
}

/* In a narrow table, what was expected and observed are lines of one cell. */
static void expectation_add_row(const struct report *r, struct table *t,
				const struct expect_result *j)
{
	const char *colour = style_mark(verdict_style(j->verdict));
	struct message scope =
		j->expect->phase < 0
			? MESSAGE_PLAIN(WHOLE_RUN)
			: message_phase_name(
				  &r->f->run->header.plan.phases[j->expect->phase]);
	struct message both;

	if (!r->is_narrow) {
		report_add_cell(r, t, sentence_verdict(j->verdict));
		report_add_cell(r, t, scope);
		report_add_cell(r, t, message_copy(&j->expected));
		report_add_cell(r, t, sentence_observed(j));
		return;
	}
	both = MESSAGE(PAGE_EXPECTED_OBSERVED, message_copy(&j->expected),
		       sentence_observed(j));
	if (j->output)
		message_append(&both, "\n", message_text(j->output));
	table_add(t, "%s%s%s", colour, verdict_mark(j->verdict), colour);
	report_add_cell(r, t, scope);
	report_add_cell(r, t, both);
}

void section_expectations(const struct report *r)
{
	struct table t = {.align = r->is_narrow ? "lll" : "llll"};

	if (r->v->len == 0) {
		report_add_phrase(r, MSG_NO_EXPECTATIONS);
		return;
	}
	if (!r->is_narrow)
		TABLE_TITLES(r, &t, MSG_T_VERDICT, MSG_T_PHASE, MSG_T_EXPECTED,
			     MSG_T_OBSERVED);
	for (size_t i = 0; i < r->v->len; i++)
		expectation_add_row(r, &t, &r->v->expect_result[i]);
	report_add_table(r, &t, section_title(SECTION_EXPECTATIONS, r->lang), false);
}
