#include "report/compare/series.h"

#include "analyse/application/subject.h"
#include "base/file.h"
#include "base/mem.h"
#include "report/compare/parts.h"

#include <math.h>

/* A few runs may agree by chance, so an interval reaches at least these parts of its mean beyond the values. */
#define SERIES_LEAST_MARGIN  0.05
#define SERIES_MARGIN_OF_TWO 0.25

/* Clients retry about once a second, so outages vary in such steps. A few runs may all be on the same step. */
#define SERIES_OUTAGE_MARGIN_NS 6e8
enum { SERIES_FEW_RUNS = 3 };

/* ---- the runs ---- */

char *series_run_dir(const char *dir, size_t variant, size_t round)
{
	char *name = xasprintf("%s%zu", LETTER(variant), round + 1),
	     *path = path_join(dir, name);

	free(name);
	return path;
}

/* Up to its last run, also if an earlier one is missing. */
static size_t series_count_rounds(const char *dir, size_t variant)
{
	size_t n = 0;

	for (size_t round = 0; round < SERIES_RUNS_MAX; round++) {
		char *path = series_run_dir(dir, variant, round);

		n = path_is_dir(path) ? round + 1 : n;
		free(path);
	}
	return n;
}

bool dir_has_series(const char *dir)
{
	return series_count_rounds(dir, 0) > 0;
}

/* One that ended by itself before its faults has a verdict. */
static bool run_has_finished(const struct loaded_run *r)
{
	for (size_t i = 0; i < r->run.timeline.len; i++)
		if (fact_id(&r->run.timeline.at[i].fact) == FACT_RUN_FAILED ||
		    fact_id(&r->run.timeline.at[i].fact) == FACT_INTERRUPTED)
			return false;
	return r->run.ended && r->run.header.plan.n_phases &&
	       (r->f.phases->begun || r->f.cluster_too_small || r->f.overloaded);
}

static void series_open_variant(struct run_series *s, const char *dir, size_t variant,
				size_t rounds, unsigned rigour)
{
	size_t first = s->len;

	for (size_t round = 0; round < rounds; round++) {
		char *path = series_run_dir(dir, variant, round);
		struct err unread = {0};
		bool is_open = loaded_run_open(&s->runs[s->len], path, rigour, &unread) ==
			       0;

		if (is_open && run_has_finished(&s->runs[s->len])) {
			s->len++;
		} else {
			text_list_add(&s->unfinished, path_last(path));
			if (is_open)
				loaded_run_close(&s->runs[s->len]);
		}
		free(path);
	}
	if (s->len > first)
		s->variants[s->n_variants++] = (struct series_variant){
			*LETTER(variant), NULL, s->runs + first, s->len - first};
}

static char *series_variant_label(const struct run_series *s,
				  const struct series_variant *v)
{
	const struct text_list *sets = &v->runs->run.header.plan.sets;
	struct strbuf own = STRBUF_INIT, all = STRBUF_INIT;
	char *label;

	for (size_t i = 0; i < sets->len; i++) {
		bool is_common = true;

		for (size_t k = 0; k < s->n_variants; k++)
			is_common &= text_list_has(
				&s->variants[k].runs->run.header.plan.sets,
				sets->items[i]);
		if (!is_common)
			strbuf_addf(&own, " %s", sets->items[i]);
		strbuf_addf(&all, " %s", sets->items[i]);
	}
	label = xasprintf("%c%s", v->letter, strbuf_text(own.len ? &own : &all));
	strbuf_release(&own);
	strbuf_release(&all);
	return label;
}

void run_series_open(struct run_series *s, const char *dir, unsigned rigour)
{
	size_t rounds[SERIES_VARIANTS_MAX], n = 0;

	for (size_t i = 0; i < SERIES_VARIANTS_MAX; i++)
		n += rounds[i] = series_count_rounds(dir, i);
	*s = (struct run_series){.runs = xcalloc(n + 1, sizeof(*s->runs))};
	for (size_t i = 0; i < SERIES_VARIANTS_MAX; i++)
		series_open_variant(s, dir, i, rounds[i], rigour);
	for (size_t i = 0; i < s->n_variants; i++)
		s->variants[i].label = series_variant_label(s, &s->variants[i]);
}

void run_series_close(struct run_series *s)
{
	for (size_t i = 0; i < s->n_variants; i++)
		free(s->variants[i].label);
	loaded_runs_close(s->runs, s->len);
	text_list_release(&s->unfinished);
}

/* The last value of --set without its place; NULL: that is not this role. */
static const char *series_setting_on(const struct series_variant *v, const char *role)
{
	const struct text_list *sets = &v->runs->run.header.plan.sets;
	const char *last = sets->len ? sets->items[sets->len - 1] : "";
	size_t n = strlen(role);

	return strncmp(last, role, n) == 0 && last[n] == ':' ? last + n + 1 : NULL;
}

/* That of all its runs, which must be two or more; else inconclusive. */
static enum verdict series_repeated_verdict(const struct series_variant *v)
{
	for (size_t i = 1; i < v->len; i++)
		if (v->runs[i].v.overall != v->runs->v.overall)
			return VERDICT_INCONCLUSIVE;
	return v->len > 1 ? v->runs->v.overall : VERDICT_INCONCLUSIVE;
}

enum role_answer run_series_role(const struct run_series *s, const char **out_setting)
{
	enum verdict brokers, controllers;
	const char *other;

	if (s->n_variants != ARRAY_LEN(series_roles) ||
	    !s->runs->run.header.plan.asks_role)
		return ROLE_NOT_ASKED;
	*out_setting = series_setting_on(&s->variants[0], series_roles[0]);
	other = series_setting_on(&s->variants[1], series_roles[1]);
	if (!*out_setting || !other || strcmp(*out_setting, other) != 0)
		return ROLE_NOT_ASKED;
	brokers = series_repeated_verdict(&s->variants[0]);
	controllers = series_repeated_verdict(&s->variants[1]);
	if (s->unfinished.len || brokers == VERDICT_INCONCLUSIVE ||
	    controllers == VERDICT_INCONCLUSIVE)
		return ROLE_IS_OPEN;
	if (brokers == controllers)
		return brokers == VERDICT_PASS ? ROLE_IS_EITHER : ROLE_IS_NEITHER;
	return brokers == VERDICT_PASS ? ROLE_IS_BROKERS : ROLE_IS_CONTROLLERS;
}

enum verdict run_series_verdict(const struct run_series *s)
{
	const char *setting;
	enum role_answer role = run_series_role(s, &setting);
	enum verdict all = s->len && !s->unfinished.len ? VERDICT_PASS
							: VERDICT_INCONCLUSIVE;

	if (role <= ROLE_IS_CONTROLLERS)
		return VERDICT_PASS;
	if (role != ROLE_NOT_ASKED)
		return role == ROLE_IS_NEITHER ? VERDICT_FAIL : VERDICT_INCONCLUSIVE;
	for (size_t i = 0; i < s->len && all != VERDICT_FAIL; i++)
		if (s->runs[i].v.overall != VERDICT_PASS)
			all = s->runs[i].v.overall;
	return all;
}

/* ---- their values ---- */

/* The range of a few runs understates the spread, so the interval is wider for fewer. */
struct pooled_value values_pool(const struct value *all, size_t n, enum series_unit unit)
{
	struct pooled_value p = {.mean = {.lo = HUGE_VAL}, .least = HUGE_VAL};
	double margin;

	for (const struct value *v = all; v < all + n; v++) {
		if (!v->there)
			continue;
		p.n++;
		p.mean = (struct value){true,
					p.mean.at + (v->at - p.mean.at) / (double)p.n,
					fmin(p.mean.lo, v->lo),
					fmax(p.mean.hi, v->hi),
					NULL,
					v->caveat ? v->caveat : p.mean.caveat};
		p.least = fmin(p.least, v->at);
		p.most = fmax(p.most, v->at);
	}
	if (p.n < 2 || unit == SERIES_DAMAGE)
		return p;
	margin = fmax(
		2 * (p.most - p.least) / (double)((p.n - 1) * (p.n - 1)),
		fmax(SERIES_MARGIN_OF_TWO / (double)(p.n - 1), SERIES_LEAST_MARGIN) *
			p.mean.at);
	if (unit == SERIES_OUTAGE && p.n <= SERIES_FEW_RUNS)
		margin = fmax(margin, SERIES_OUTAGE_MARGIN_NS);
	p.mean.lo = fmin(p.mean.lo, p.least - margin);
	p.mean.hi = fmax(p.mean.hi, p.most + margin);
	return p;
}

enum difference pooled_difference(const struct pooled_value *first,
				  const struct pooled_value *other, enum sense sense)
{
	struct value both[] = {first->mean, other->mean};

	return compared_difference(
		&(struct compared){
			NULL, first->n < 2 || other->n < 2 ? SENSE_CHANCE : sense, both},
		1);
}

/* `like` NULL: of the whole run. */
static void series_add_row(struct series_rows *all, const struct run_series *s,
			   const struct series_metric *m,
			   const struct workload_plan *like)
{
	struct series_row row = {.unit = m->unit, .sense = m->metric.sense};
	struct value *values = xcalloc(s->len, sizeof(*values));
	bool has_any = false;

	for (size_t i = 0; i < s->len; i++) {
		const struct loaded_run *r = &s->runs[i];
		struct metric_scope scope = {
			r, WHOLE_RUN,
			like ? compare_find_workload(&r->run.header.plan, like)
			     : NO_WORKLOAD,
			m->metric.of};

		if (scope.workload != NOT_THERE && !r->f.overloaded &&
		    !r->f.cluster_too_small)
			values[i] = m->metric.measure(&scope);
		free(values[i].text);
		if (m->unit != SERIES_DAMAGE && verdicts_blame_machine(&r->v, &r->f))
			values[i].caveat = "the machine was busy";
		has_any |= values[i].there;
	}
	for (size_t i = 0; i < s->n_variants; i++)
		row.of[i] = values_pool(values + (s->variants[i].runs - s->runs),
					s->variants[i].len, m->unit);
	free(values);
	if (!has_any)
		return;
	row.what = MESSAGE_OF(m->title, records_owner(&s->runs->f, ALL_SOURCES,
						      like ? like->name : NULL));
	*GROW(all->at, all->len) = row;
}

struct series_rows run_series_rows(const struct run_series *s)
{
	const struct plan *plan = &s->runs->run.header.plan;
	struct series_rows all = {0};

	for (const struct series_metric *m = series_metrics; s->len && m->metric.measure;
	     m++) {
		if (m->unit == SERIES_DAMAGE)
			series_add_row(&all, s, m, NULL);
		for (size_t i = 0; m->unit != SERIES_DAMAGE && i < plan->n_workloads; i++)
			if (m->title == MSG_SERIES_OUTAGE ||
			    plan->workloads[i].kind == WORKLOAD_PRODUCE ||
			    operation_is_of_application(
				    workload_operation(&plan->workloads[i])))
				series_add_row(&all, s, m, &plan->workloads[i]);
	}
	return all;
}

void series_rows_release(struct series_rows *all)
{
	free(all->at);
}

bool run_series_is_worse(const struct run_series *s)
{
	struct series_rows rows = run_series_rows(s);
	bool is_worse = false;

	for (size_t i = 0; i < rows.len; i++)
		for (size_t k = 1; k < s->n_variants; k++)
			is_worse |= pooled_difference(rows.at[i].of, &rows.at[i].of[k],
						      rows.at[i].sense) ==
				    DIFFERENCE_WORSE;
	series_rows_release(&rows);
	return is_worse;
}
