/* series_report.c - a series as blocks: its variants, one table, one chart, and what differs. */
#include "report/compare/series.h"

#include "base/mem.h"
#include "report/sections/section_list.h"

#include <math.h>

enum { SERIES_BAR_CELLS = 40 };

struct series_report {
	struct report r;
	const struct run_series *s;
	struct series_rows rows;
};

static struct message series_number(enum series_unit unit, double value)
{
	if ((unit == SERIES_TIME || unit == SERIES_OUTAGE) && value > 0)
		return message_duration((int64_t)value);
	return value > 0 && value < 1 ? message_units("%.2f", value)
				      : message_number((uint64_t)llround(value));
}

static enum difference series_difference(const struct series_row *row, size_t variant)
{
	return pooled_difference(row->of, &row->of[variant], row->sense);
}

static struct message series_judgement(const struct series_row *row, size_t variant)
{
	static const enum msg_id texts[] = {[DIFFERENCE_NONE] = MSG_SERIES_UNJUDGED,
					    [DIFFERENCE_CAVEAT] = MSG_SERIES_UNJUDGED,
					    [DIFFERENCE_SAME] = MSG_SERIES_EQUAL,
					    [DIFFERENCE_WITHIN] = MSG_SERIES_WITHIN,
					    [DIFFERENCE_CHANCE] = MSG_SERIES_UNCLEAR,
					    [DIFFERENCE_OTHER] = MSG_SERIES_UNCLEAR,
					    [DIFFERENCE_BETTER] = MSG_SERIES_BETTER,
					    [DIFFERENCE_WORSE] = MSG_SERIES_WORSE};

	if (row->of[variant].mean.caveat)
		return MESSAGE(SERIES_CAVEAT,
			       message_recorded(row->of[variant].mean.caveat));
	return variant ? message_make(texts[series_difference(row, variant)], NULL)
		       : message_text("");
}

static struct message series_passes(const struct loaded_run *runs, size_t len)
{
	size_t n = 0;

	for (size_t i = 0; i < len; i++)
		n += runs[i].v.overall == VERDICT_PASS;
	return MESSAGE(SERIES_PASSED, n, len);
}

/* With the verdict of its worst run. */
static void series_tell_variants(const struct series_report *t)
{
	struct sentences all = {0};

	for (size_t i = 0; i < t->s->n_variants; i++) {
		const struct series_variant *v = &t->s->variants[i];
		const struct loaded_run *worst = v->runs;

		for (size_t k = 1; k < v->len && worst->v.overall != VERDICT_FAIL; k++)
			if (v->runs[k].v.overall != VERDICT_PASS)
				worst = &v->runs[k];
		sentences_add(
			&all, 0,
			MESSAGE(APP_CLIENT, v->label, series_passes(v->runs, v->len)));
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(SERIES_RUN, loaded_run_name(worst),
				      sentence_verdict(worst->v.overall),
				      worst->v.sentence));
	}
	if (t->s->unfinished.len)
		sentences_add(
			&all, SENTENCE_BAD,
			MESSAGE(SERIES_UNFINISHED, message_of_names(&t->s->unfinished)));
	report_add(&t->r, all, STYLE_WARNING);
}

static double series_row_most(const struct series_report *t, const struct series_row *row)
{
	double most = 0;

	for (size_t i = 0; i < t->s->n_variants; i++)
		most = fmax(most, row->of[i].most);
	return most;
}

/* A row that is certainly 0 in every run takes one line. */
static void series_add_cells(const struct series_report *t, const struct series_row *row,
			     struct table *table)
{
	bool is_zero = !(series_row_most(t, row) > 0);

	for (size_t i = 0; i < t->s->n_variants; i++)
		is_zero &= row->of[i].n && !row->of[i].mean.caveat;
	for (size_t i = 0; i < (is_zero ? 1 : t->s->n_variants); i++) {
		const struct pooled_value *p = &row->of[i];

		report_add_cell(&t->r, table, i ? message_text("") : row->what);
		report_add_cell(&t->r, table,
				is_zero ? MESSAGE_PLAIN(SERIES_ALL)
					: message_textf("%c", t->s->variants[i].letter));
		report_add_cell(&t->r, table,
				p->n ? series_number(row->unit, p->mean.at)
				     : message_text("-"));
		report_add_cell(&t->r, table,
				p->most > p->least
					? MESSAGE(SERIES_FROM_TO,
						  series_number(row->unit, p->least),
						  series_number(row->unit, p->most))
					: message_text(""));
		report_add_cell(&t->r, table, series_judgement(row, i));
	}
}

static void series_tell_table(const struct series_report *t)
{
	struct table table = {.align = "llrll"};

	TABLE_TITLES(&t->r, &table, MSG_SERIES_VALUE, MSG_SERIES_VARIANT, MSG_SERIES_MEAN,
		     MSG_SERIES_RANGE);
	report_add_cell(&t->r, &table,
			t->s->n_variants > 1
				? MESSAGE(SERIES_AGAINST,
					  message_textf("%c", t->s->variants->letter))
				: message_text(""));
	for (size_t i = 0; i < t->rows.len; i++)
		if (t->rows.at[i].what.id != MSG_SERIES_VERDICT)
			series_add_cells(t, &t->rows.at[i], &table);
	(void)tree_add_table(t->r.tree, &table);
}

static bool series_row_differs(const struct series_report *t,
			       const struct series_row *row)
{
	for (size_t i = 1; i < t->s->n_variants; i++)
		if (series_difference(row, i) >= DIFFERENCE_BETTER)
			return true;
	return false;
}

/* The first one that differs, or else the first one that is not 0; NULL: all are. */
static const struct series_row *series_charted_row(const struct series_report *t)
{
	const struct series_row *first = NULL;

	for (size_t i = 0; i < t->rows.len; i++) {
		const struct series_row *row = &t->rows.at[i];

		if (row->what.id == MSG_SERIES_VERDICT || !(series_row_most(t, row) > 0))
			continue;
		if (series_row_differs(t, row))
			return row;
		first = first ? first : row;
	}
	return first;
}

static void series_tell_chart(const struct series_report *t, const struct series_row *row)
{
	double cell = series_row_most(t, row) / (double)SERIES_BAR_CELLS;
	struct strbuf lines = STRBUF_INIT;

	tree_add_heading(t->r.tree, 2, message_in(&row->what, t->r.lang),
			 phrase_template(MSG_SERIES_LEGEND, t->r.lang));
	for (size_t i = 0; i < t->s->n_variants; i++) {
		const struct pooled_value *p = &row->of[i];
		struct message mean = p->n ? series_number(row->unit, p->mean.at)
					   : message_text("-");

		strbuf_addf(&lines, "%c |", t->s->variants[i].letter);
		for (int k = 0; k < SERIES_BAR_CELLS && k * cell < p->most; k++)
			strbuf_addstr(&lines, k * cell < p->least ? "█" : "░");
		strbuf_addf(&lines, " %s\n", message_in(&mean, t->r.lang));
	}
	(void)tree_add(t->r.tree, BLOCK_CODE, "%s", strbuf_text(&lines));
	strbuf_release(&lines);
}

/* "better: lost, verdict", or none. */
static struct message series_rows_with(const struct series_report *t, size_t variant,
				       enum difference d, enum msg_id word)
{
	struct message names = MESSAGE_NONE;

	for (size_t i = 0; i < t->rows.len; i++)
		if (series_difference(&t->rows.at[i], variant) == d)
			message_append(&names, ", ", t->rows.at[i].what);
	return names.en ? MESSAGE(APP_CLIENT, message_make(word, NULL), names) : names;
}

static struct message series_conclusion(const struct series_report *t, size_t variant)
{
	struct message m, worse, unjudged;

	if (t->s->variants->len < 2 || t->s->variants[variant].len < 2)
		return MESSAGE_PLAIN(SERIES_ONE_RUN);
	m = series_rows_with(t, variant, DIFFERENCE_BETTER, MSG_SERIES_BETTER);
	worse = series_rows_with(t, variant, DIFFERENCE_WORSE, MSG_SERIES_WORSE);
	unjudged = series_rows_with(t, variant, DIFFERENCE_CAVEAT, MSG_SERIES_UNJUDGED);
	if (worse.en || !m.en)
		message_append(&m, "; ",
			       worse.en ? worse : MESSAGE_PLAIN(SERIES_NO_DIFFERENCE));
	if (unjudged.en)
		message_append(&m, "; ", unjudged);
	return m;
}

/* A series passes within the boundaries of its runs. Each one is named once. */
static struct message series_boundary(const struct run_series *s)
{
	struct message all = MESSAGE_NONE;
	struct text_list seen = {0};

	for (size_t i = 0; i < s->len; i++) {
		struct message own = summary_boundary(&s->runs[i].v.summary);

		if (own.en && !text_list_has(&seen, own.en)) {
			text_list_add(&seen, own.en);
			if (seen.len <= NAMES_SHOWN)
				message_append(&all, "; ", own);
		}
	}
	if (seen.len > NAMES_SHOWN)
		all = MESSAGE(COVERAGE_MORE, all, seen.len - NAMES_SHOWN);
	text_list_release(&seen);
	return all;
}

/* The answer to `which_role`, or else the number of runs that passed. */
static struct message series_outcome(const struct run_series *s)
{
	static const enum msg_id answers[] = {
		[ROLE_IS_BROKERS] = MSG_SERIES_ROLE_BROKERS,
		[ROLE_IS_CONTROLLERS] = MSG_SERIES_ROLE_CONTROLLERS,
		[ROLE_IS_EITHER] = MSG_SERIES_ROLE_EITHER,
		[ROLE_IS_NEITHER] = MSG_SERIES_ROLE_NEITHER,
		[ROLE_IS_OPEN] = MSG_SERIES_ROLE_OPEN};
	const char *setting;
	enum role_answer role = run_series_role(s, &setting);

	return role == ROLE_NOT_ASKED ? series_passes(s->runs, s->len)
				      : MESSAGE_OF(answers[role], setting);
}

static void series_tell_result(const struct series_report *t)
{
	struct sentences all = {0};
	enum verdict v = run_series_verdict(t->s);
	struct message result = series_outcome(t->s);
	struct message boundary = v == VERDICT_PASS ? series_boundary(t->s)
						    : MESSAGE_NONE;

	for (size_t i = 1; i < t->s->n_variants; i++)
		sentences_add(&all, 0,
			      MESSAGE(SERIES_COMPARED, t->s->variants[i].label,
				      message_textf("%c", t->s->variants->letter),
				      series_conclusion(t, i)));
	report_add(&t->r, all, STYLE_NONE);
	if (boundary.en)
		message_append(&result, "; ", boundary);
	report_add_paragraph(&t->r, MESSAGE(APP_CLIENT, sentence_verdict(v), result),
			     verdict_style(v));
}

void run_series_tell(const struct run_series *s, enum lang lang, struct tree *out)
{
	struct series_report t = {
		{&s->runs->f, &s->runs->v, lang, DETAIL_FULL, out, true},
		s,
		run_series_rows(s)};
	const struct series_row *charted = series_charted_row(&t);

	tree_add_heading(out, 2, phrase_template(MSG_SERIES_VARIANTS, lang), NULL);
	series_tell_variants(&t);
	tree_add_heading(out, 2, phrase_template(MSG_SERIES_MEASURED, lang), NULL);
	series_tell_table(&t);
	if (charted)
		series_tell_chart(&t, charted);
	tree_add_heading(out, 2, phrase_template(MSG_SERIES_RESULT, lang), NULL);
	series_tell_result(&t);
	series_rows_release(&t.rows);
}
