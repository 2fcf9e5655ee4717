/* series_report.c - a series as blocks: its variants, one table, and what differs. */
#include "runner/report/compare/series.h"

#include "base/mem.h"
#include "runner/report/sections/section_list.h"

#include <math.h>

struct series_report {
	struct report r;
	const struct run_series *s;
};

static struct series_report series_report_of(const struct run_series *s, enum lang lang,
					     struct tree *out)
{
	return (struct series_report){
		{&s->runs->f, &s->runs->v, lang, DETAIL_FULL, out, true}, s};
}

struct message series_number(enum series_unit unit, double value)
{
	if (unit == SERIES_TIME && value > 0)
		return message_duration((int64_t)value);
	return value > 0 && value < 1 ? message_units("%.2f", value)
				      : message_number((uint64_t)llround(value));
}

static struct message series_letter(const struct run_series *s, size_t variant)
{
	return message_textf("%c", s->variants[variant].letter);
}

static struct message series_undecided(size_t more_runs)
{
	return more_runs ? MESSAGE(SERIES_UNDECIDED_UNTIL, more_runs)
			 : MESSAGE_PLAIN(SERIES_UNDECIDED);
}

static struct message series_answer(const struct run_series *s,
				    const struct series_row *row, size_t variant)
{
	const struct pooled_value *a = row->of, *b = &row->of[variant];
	struct message word = message_make(
		b->difference == DIFFERENCE_BETTER ? MSG_SERIES_BETTER : MSG_SERIES_WORSE,
		NULL);
	struct message by = series_number(row->unit, fabs(b->mean - a->mean));

	if (b->difference >= DIFFERENCE_BETTER)
		return row->unit == SERIES_DAMAGE
			       ? word
			       : MESSAGE_OF(a->unended || b->unended
						    ? MSG_SERIES_BY_AT_LEAST
						    : MSG_SERIES_BY,
					    word, by);
	if (b->difference == DIFFERENCE_WITHIN)
		return row->unit == SERIES_DAMAGE
			       ? MESSAGE(SERIES_SHARE_APART,
					 (uint64_t)ceil(100 * b->bound))
			       : MESSAGE(SERIES_APART,
					 series_number(row->unit, b->bound));
	if (b->difference == DIFFERENCE_SAME)
		return b->hits ? MESSAGE_NONE : MESSAGE_PLAIN(SERIES_EQUAL);
	return b->difference == DIFFERENCE_CHANCE
		       ? series_undecided(series_runs_to_decide(&s->rows, row, variant))
		       : MESSAGE_PLAIN(SERIES_UNJUDGED);
}

/* What qualifies the value, and the answer. */
static struct message series_judgement(const struct run_series *s,
				       const struct series_row *row, size_t variant)
{
	const struct pooled_value *p = &row->of[variant];
	struct message m = MESSAGE_NONE, answer = MESSAGE_NONE;

	if (p->unended || (row->unit == SERIES_DAMAGE && p->hits))
		m = p->unended ? MESSAGE(SERIES_UNENDED, p->unended, p->n)
			       : MESSAGE(SERIES_IN_RUNS, p->hits, p->n);
	if (p->caveat)
		answer = MESSAGE(SERIES_CAVEAT, message_recorded(p->caveat));
	else if (variant)
		answer = series_answer(s, row, variant);
	if (answer.en)
		message_append(&m, "; ", answer);
	return m.en ? m : message_text("");
}

static struct message series_passes(const struct loaded_run *runs, size_t len,
				    size_t unfinished)
{
	size_t n = 0;

	for (size_t i = 0; i < len; i++)
		n += runs[i].v.overall == VERDICT_PASS;
	return MESSAGE(SERIES_PASSED, n, len + unfinished);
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
		sentences_add(&all, 0,
			      MESSAGE(APP_CLIENT, v->label,
				      series_passes(v->runs, v->len, v->unfinished)));
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(SERIES_RUN, loaded_run_name(worst),
				      sentence_verdict(worst->v.overall),
				      worst->v.sentence));
	}
	if (t->s->unfinished.len)
		sentences_add(
			&all, SENTENCE_BAD,
			MESSAGE(SERIES_UNFINISHED, message_of_names(&t->s->unfinished)));
	if (t->s->missing_shards.len)
		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(SERIES_SHARDS_MISSING,
				      message_of_names(&t->s->missing_shards)));
	report_add(&t->r, all, STYLE_WARNING);
}

static struct message series_mean(const struct series_row *row,
				  const struct pooled_value *p)
{
	struct message mean = series_number(row->unit, p->mean);

	return p->unended ? MESSAGE(SERIES_AT_LEAST, mean) : mean;
}

/* A row that is certainly 0 in every run takes one line. */
static void series_add_cells(const struct series_report *t, const struct series_row *row,
			     struct table *table)
{
	bool is_zero = true;

	for (size_t i = 0; i < t->s->n_variants; i++)
		is_zero &= row->of[i].n && !row->of[i].hits && !row->of[i].caveat;
	for (size_t i = 0; i < (is_zero ? 1 : t->s->n_variants); i++) {
		const struct pooled_value *p = &row->of[i];

		report_add_cell(&t->r, table, i ? message_text("") : row->what);
		report_add_cell(&t->r, table,
				is_zero ? MESSAGE_PLAIN(SERIES_ALL)
					: message_textf("%c", t->s->variants[i].letter));
		report_add_cell(&t->r, table,
				p->n ? series_mean(row, p) : message_text("-"));
		report_add_cell(&t->r, table,
				p->most > p->least
					? MESSAGE(SERIES_FROM_TO,
						  series_number(row->unit, p->least),
						  series_number(row->unit, p->most))
					: message_text(""));
		report_add_cell(&t->r, table, series_judgement(t->s, row, i));
	}
}

void run_series_tell_table(const struct run_series *s, enum lang lang, struct tree *out)
{
	struct series_report report = series_report_of(s, lang, out), *t = &report;
	struct table table = {.align = "llrll"};

	TABLE_TITLES(&t->r, &table, MSG_SERIES_VALUE, MSG_SERIES_VARIANT, MSG_SERIES_MEAN,
		     MSG_SERIES_RANGE);
	report_add_cell(&t->r, &table,
			t->s->n_variants > 1
				? MESSAGE(SERIES_AGAINST,
					  message_textf("%c", t->s->variants->letter))
				: message_text(""));
	for (size_t i = 0; i < s->rows.len; i++)
		if (s->rows.at[i].what.id != MSG_SERIES_VERDICT)
			series_add_cells(t, &s->rows.at[i], &table);
	(void)tree_add_table(t->r.tree, &table);
}

/* Such damage has a sentence of its own, unless the test has decided. */
static bool series_says_one_sided(const struct series_row *row, size_t variant)
{
	return series_damage_is_one_sided(row, variant) &&
	       row->of[variant].difference < DIFFERENCE_BETTER;
}

static void series_add_one_sided(struct message *m, const struct run_series *s,
				 size_t variant)
{
	for (const struct series_row *row = s->rows.at; row < s->rows.at + s->rows.len;
	     row++) {
		size_t side = row->of->hits ? 0 : variant;

		if (series_says_one_sided(row, variant))
			message_append(m, "; ",
				       MESSAGE(SERIES_ONLY_IN,
					       row->what.id == MSG_SERIES_VERDICT
						       ? MESSAGE_PLAIN(SERIES_FAILED)
						       : row->what,
					       series_letter(s, side),
					       MESSAGE(SERIES_IN_RUNS, row->of[side].hits,
						       row->of[side].n)));
	}
}

/* "better: lost, verdict" */
static void series_add_rows_with(struct message *m, const struct run_series *s,
				 size_t variant, enum difference d, struct message word)
{
	struct message names = MESSAGE_NONE;

	for (const struct series_row *row = s->rows.at; row < s->rows.at + s->rows.len;
	     row++)
		if (row->of[variant].difference == d &&
		    !series_says_one_sided(row, variant))
			message_append(&names, ", ", row->what);
	if (names.en)
		message_append(m, "; ", MESSAGE(APP_CLIENT, word, names));
}

struct message run_series_conclusion(const struct run_series *s, size_t variant)
{
	struct message m = MESSAGE_NONE;

	series_add_rows_with(&m, s, variant, DIFFERENCE_BETTER,
			     MESSAGE_PLAIN(SERIES_BETTER));
	series_add_rows_with(&m, s, variant, DIFFERENCE_WORSE,
			     MESSAGE_PLAIN(SERIES_WORSE));
	series_add_one_sided(&m, s, variant);
	if (s->variants->len < 2 || s->variants[variant].len < 2) {
		message_append(&m, "; ", MESSAGE_PLAIN(SERIES_ONE_RUN));
		return m;
	}
	series_add_rows_with(&m, s, variant, DIFFERENCE_CHANCE, series_undecided(0));
	series_add_rows_with(&m, s, variant, DIFFERENCE_CAVEAT,
			     MESSAGE_PLAIN(SERIES_UNJUDGED));
	return m.en ? m : MESSAGE_PLAIN(SERIES_NO_DIFFERENCE);
}

/* Values of --set that a run could not prove. */
static void series_list_unproven(const struct run *run, struct text_list *out)
{
	const struct plan *p = &run->header.plan;

	for (const struct override *o = p->overrides.items;
	     o < p->overrides.items + p->overrides.len; o++)
		if (override_is_only_passed(o) && (size_t)o->origin < p->sets.len)
			text_list_add_once(out, p->sets.items[o->origin]);
	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct fact *fact = &run->timeline.at[i].fact;

		if (fact_id(fact) == FACT_SET_UNPROVEN ||
		    fact_id(fact) == FACT_SET_OVERRIDDEN)
			text_list_add_once(out, fact_value(fact, "setting"));
	}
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

struct message run_series_outcome(const struct run_series *s)
{
	static const enum msg_id answers[] = {
		[ROLE_IS_BROKERS] = MSG_SERIES_ROLE_BROKERS,
		[ROLE_IS_CONTROLLERS] = MSG_SERIES_ROLE_CONTROLLERS,
		[ROLE_IS_EITHER] = MSG_SERIES_ROLE_EITHER,
		[ROLE_IS_NEITHER] = MSG_SERIES_ROLE_NEITHER,
		[ROLE_IS_OPEN] = MSG_SERIES_ROLE_OPEN};
	const char *setting;
	enum role_answer role = run_series_role(s, &setting);
	struct message m = MESSAGE_NONE;

	if (s->unfinished.len)
		m = MESSAGE(SERIES_PARTIAL, s->len, s->len + s->unfinished.len);
	if (role != ROLE_NOT_ASKED)
		message_append(&m, "; ", MESSAGE_OF(answers[role], setting));
	else if (s->len || !m.en)
		message_append(&m, "; ",
			       series_passes(s->runs, s->len, s->unfinished.len));
	return m;
}

void run_series_tell_result(const struct run_series *s, enum lang lang, struct tree *out)
{
	struct series_report report = series_report_of(s, lang, out), *t = &report;
	struct text_list unproven = {0};
	struct sentences all = {0};
	enum verdict v = run_series_verdict(t->s);
	struct message result = run_series_outcome(t->s);
	struct message boundary = v == VERDICT_PASS ? series_boundary(t->s)
						    : MESSAGE_NONE;

	tree_add_heading(out, 2, phrase_template(MSG_SERIES_RESULT, lang), NULL);
	for (size_t i = 1; i < t->s->n_variants; i++)
		sentences_add(&all, 0,
			      MESSAGE(SERIES_COMPARED, t->s->variants[i].label,
				      message_textf("%c", t->s->variants->letter),
				      run_series_conclusion(s, i)));
	for (size_t i = 0; i < s->len; i++)
		series_list_unproven(&s->runs[i].run, &unproven);
	if (unproven.len)
		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(SERIES_UNPROVEN, message_of_names(&unproven)));
	text_list_release(&unproven);
	report_add(&t->r, all, STYLE_NONE);
	if (boundary.en)
		message_append(&result, "; ", boundary);
	report_add_paragraph(&t->r, MESSAGE(APP_CLIENT, sentence_verdict(v), result),
			     verdict_style(v));
}

void run_series_tell_runs(const struct run_series *s, enum lang lang, struct tree *out)
{
	struct series_report t = series_report_of(s, lang, out);

	tree_add_heading(out, 2, phrase_template(MSG_SERIES_VARIANTS, lang), NULL);
	series_tell_variants(&t);
	tree_add_heading(out, 2, phrase_template(MSG_SERIES_MEASURED, lang), NULL);
	run_series_tell_table(s, lang, out);
}
