#include "runner/report/compare/series.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/report/compare/parts.h"
#include "runner/report/series_state.h"

enum { SHARD_FILE_BYTES = 64 };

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

int series_save_shard(const char *dir, struct shard shard, struct err *e)
{
	char *path = path_join(dir, FOLDER_SHARD_FILE),
	     *text = xasprintf("%zu/%zu\n", shard.number, shard.of);
	int rc = file_write_atomic(path, text, strlen(text), e);

	free(text);
	free(path);
	return rc;
}

static struct shard series_read_shard(const char *dir)
{
	char *path = path_join(dir, FOLDER_SHARD_FILE);
	struct strbuf text = STRBUF_INIT;
	struct shard shard = {0};

	if (file_read(path, SHARD_FILE_BYTES, &text, &(struct err){0}) == 0)
		(void)shard_parse(strbuf_text(&text), &shard);
	strbuf_release(&text);
	free(path);
	return shard;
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

/* What one of the folders has. */
struct series_folder {
	const char *dir;
	struct shard shard;
	size_t rounds[SERIES_VARIANTS_MAX];
};

/* The rounds of the plan, where it has more than those that have begun. */
static int series_add_planned(struct run_series *s, struct series_folder *f,
			      struct err *e)
{
	struct series_state plan;
	int rc = series_state_load(&plan, f->dir, e);

	for (size_t i = 0; rc == 0 && i < plan.n_runs; i++) {
		const char *name = plan.runs[i].name;
		size_t variant = (size_t)(*name - 'A');
		int64_t round;

		if (variant < SERIES_VARIANTS_MAX && str_to_int(name + 1, &round) &&
		    round > (int64_t)f->rounds[variant] && round <= SERIES_RUNS_MAX)
			f->rounds[variant] = (size_t)round;
	}
	if (!s->scenario)
		s->scenario = xstrdup_or_null(plan.scenario);
	series_state_release(&plan);
	return rc;
}

static void series_open_run(struct run_series *s, const char *dir, size_t variant,
			    size_t round, unsigned rigour)
{
	char *path = series_run_dir(dir, variant, round);
	struct err unread = {0};
	bool is_open = loaded_run_open(&s->runs[s->len], path, rigour, &unread) == 0;

	if (is_open && run_has_finished(&s->runs[s->len])) {
		s->len++;
	} else {
		text_list_add(&s->unfinished, path_last(path));
		if (is_open)
			loaded_run_close(&s->runs[s->len]);
	}
	free(path);
}

static void series_open_variant(struct run_series *s, struct series_source from,
				const struct series_folder *folders, size_t variant)
{
	size_t first = s->len, unfinished = s->unfinished.len;

	for (size_t round = 0; round < SERIES_RUNS_MAX; round++)
		for (const struct series_folder *f = folders; f < folders + from.len; f++)
			if (round < f->rounds[variant] && shard_has(f->shard, round))
				series_open_run(s, f->dir, variant, round, from.rigour);
	if (s->len > first)
		s->variants[s->n_variants++] = (struct series_variant){
			*LETTER(variant), NULL, s->runs + first, s->len - first,
			s->unfinished.len - unfinished};
}

static void series_list_missing_shards(struct run_series *s,
				       const struct series_folder *folders, size_t n)
{
	struct shard *present = xcalloc(n, sizeof(*present));

	for (size_t i = 0; i < n; i++)
		present[i] = folders[i].shard;
	shards_list_missing(present, n, &s->missing_shards);
	free(present);
}

static bool runs_are_one_variant(const struct plan *a, const struct plan *b)
{
	bool are = strcmp(a->name, b->name) == 0 && a->sets.len == b->sets.len;

	for (size_t i = 0; are && i < a->sets.len; i++)
		are = text_list_has(&b->sets, a->sets.items[i]);
	return are;
}

/* A run that counted twice would make a difference look sure. */
static int series_check_joined(const struct series_variant *v, struct err *e)
{
	for (const struct loaded_run *r = v->runs; r < v->runs + v->len; r++)
		for (const struct loaded_run *other = v->runs; other < r; other++) {
			if (!runs_are_one_variant(&other->run.header.plan,
						  &r->run.header.plan))
				return err_set(
					e, CODE_ARGUMENTS,
					"'%s' and '%s' have different scenarios or settings: join only folders of one series",
					other->dir, r->dir);
			if (other->run.header.run_id == r->run.header.run_id)
				return err_set(
					e, CODE_ARGUMENTS,
					"'%s' and '%s' are the same run: name each folder once",
					other->dir, r->dir);
		}
	return 0;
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

/* `like` NULL: of the whole run. */
static struct value series_measure(const struct loaded_run *r,
				   const struct series_metric *m,
				   const struct workload_plan *like)
{
	struct metric_scope scope = {
		r, WHOLE_RUN,
		like ? compare_find_workload(&r->run.header.plan, like) : NO_WORKLOAD,
		m->metric.of};
	struct value v = {0};

	if (scope.workload != NOT_THERE && !r->f.overloaded && !r->f.cluster_too_small)
		v = m->metric.measure(&scope);
	if (m->unit != SERIES_DAMAGE && verdicts_blame_machine(&r->v, &r->f))
		v.caveat = "the machine was busy";
	return v;
}

static void series_add_row(struct run_series *s, const struct series_metric *m,
			   const struct workload_plan *like)
{
	struct series_row row = {.unit = m->unit, .sense = m->metric.sense};
	bool has_any = false;

	for (size_t i = 0; i < s->n_variants; i++) {
		for (size_t k = 0; k < s->variants[i].len; k++)
			pooled_add(&row.of[i],
				   series_measure(&s->variants[i].runs[k], m, like));
		has_any |= row.of[i].n > 0;
	}
	if (!has_any)
		return;
	row.what = MESSAGE_OF(m->title, records_owner(&s->runs->f, ALL_SOURCES,
						      like ? like->name : NULL));
	*GROW(s->rows.at, s->rows.len) = row;
}

static void series_add_rows(struct run_series *s)
{
	const struct plan *plan = &s->runs->run.header.plan;

	for (const struct series_metric *m = series_metrics; s->len && m->metric.measure;
	     m++) {
		if (m->unit == SERIES_DAMAGE)
			series_add_row(s, m, NULL);
		for (size_t i = 0; m->unit != SERIES_DAMAGE && i < plan->n_workloads; i++)
			if (m->title == MSG_SERIES_OUTAGE ||
			    plan->workloads[i].kind == WORKLOAD_PRODUCE ||
			    operation_is_of_application(
				    workload_operation(&plan->workloads[i])))
				series_add_row(s, m, &plan->workloads[i]);
	}
	series_rows_judge(&s->rows, s->n_variants);
}

int run_series_open(struct run_series *s, struct series_source from, struct err *e)
{
	struct series_folder *folders = xcalloc(from.len, sizeof(*folders));
	size_t n = 0;
	int rc = 0;

	*s = (struct run_series){0};
	for (size_t i = 0; i < from.len; i++) {
		folders[i] = (struct series_folder){
			from.dirs[i], series_read_shard(from.dirs[i]), {0}};
		for (size_t k = 0; k < SERIES_VARIANTS_MAX; k++)
			if (!k || !from.only || k == from.only)
				folders[i].rounds[k] = series_count_rounds(from.dirs[i],
									   k);
		if (rc == 0)
			rc = series_add_planned(s, &folders[i], e);
		for (size_t k = 0; k < SERIES_VARIANTS_MAX; k++)
			n += folders[i].rounds[k];
	}
	s->runs = xcalloc(n + 1, sizeof(*s->runs));
	for (size_t i = 0; i < SERIES_VARIANTS_MAX; i++)
		series_open_variant(s, from, folders, i);
	series_list_missing_shards(s, folders, from.len);
	for (size_t i = 0; i < s->n_variants; i++) {
		s->variants[i].label = series_variant_label(s, &s->variants[i]);
		if (rc == 0 && from.len > 1)
			rc = series_check_joined(&s->variants[i], e);
	}
	if (!s->scenario)
		s->scenario = xstrdup(s->len ? s->runs->run.header.plan.name : "series");
	series_add_rows(s);
	free(folders);
	return rc;
}

void run_series_close(struct run_series *s)
{
	for (size_t i = 0; i < s->n_variants; i++)
		free(s->variants[i].label);
	loaded_runs_close(s->runs, s->len);
	free(s->scenario);
	text_list_release(&s->unfinished);
	text_list_release(&s->missing_shards);
	series_rows_release(&s->rows);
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

/* A loss needs no second run to count. Other damage does, unless every run has it. */
static enum verdict series_row_regression(const struct series_row *row, size_t variant)
{
	const struct pooled_value *p = &row->of[variant];

	if (p->difference == DIFFERENCE_WORSE)
		return VERDICT_FAIL;
	if (!series_damage_is_one_sided(row, variant) || !p->hits)
		return VERDICT_PASS;
	return !row->of->caveat && (row->what.id == MSG_SERIES_LOST ||
				    (p->hits == p->n && p->n > 1))
		       ? VERDICT_FAIL
		       : VERDICT_INCONCLUSIVE;
}

enum verdict run_series_regression(const struct run_series *s)
{
	enum verdict all = s->unfinished.len || s->missing_shards.len ||
					   s->n_variants < 2 ||
					   s->variants[s->n_variants - 1].len < 2
				   ? VERDICT_INCONCLUSIVE
				   : VERDICT_PASS;

	for (size_t i = 0; i < s->rows.len; i++)
		for (size_t k = 1; k < s->n_variants && all != VERDICT_FAIL; k++)
			if (series_row_regression(&s->rows.at[i], k) != VERDICT_PASS)
				all = series_row_regression(&s->rows.at[i], k);
	return all;
}
