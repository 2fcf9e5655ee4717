/* vary.c - --vary and --repeat: the variants, and their turns. */
#include "cli/process/experiments.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/output/run_document.h"
#include "cli/output/series_output.h"
#include "runner/record/writer.h"
#include "runner/scenario/scenario.h"

/* The answer to `which_role` rests on verdicts, which vary less than times. */
enum { USUAL_ROUNDS = 3, ROLE_ROUNDS = 2 };

/* ---- the variants ---- */

/* At each comma, but "\," is one within a value. */
static struct text_list vary_split(const char *from, const char *end)
{
	struct text_list all = {0};
	struct strbuf part = STRBUF_INIT;

	for (const char *p = from; p <= end; p++)
		if (p == end || *p == ',') {
			text_list_add(&all, strbuf_text(&part));
			strbuf_clear(&part);
		} else if (part.len || *p != ' ') {
			p += *p == '\\' && p[1] == ',';
			strbuf_addch(&part, *p);
		}
	strbuf_release(&part);
	return all;
}

/* "brokers,controllers:a=1,2" gives four values of --set. None: it has no name and values. */
static struct text_list vary_expand(const char *text)
{
	const char *equals = strchr(text, '='), *name = text + strcspn(text, ":=");
	struct text_list sets = {0}, places, values;

	if (!equals || equals == text)
		return sets;
	name = name == equals ? text : name;
	places = vary_split(text, name);
	values = vary_split(equals + 1, equals + strlen(equals));
	for (size_t i = 0; i < places.len && sets.len <= SERIES_VARIANTS_MAX; i++)
		for (size_t k = 0; k < values.len; k++)
			*GROW(sets.items, sets.len) = xasprintf(
				"%s%.*s=%s", places.items[i], (int)(equals - name), name,
				values.items[k]);
	text_list_release(&places);
	text_list_release(&values);
	return sets;
}

void variants_release(struct variants *all)
{
	for (size_t i = 0; i < all->len; i++)
		text_list_release(&all->at[i]);
	all->len = 0;
}

static int variants_multiply(struct variants *all, const struct text_list *sets,
			     struct err *e)
{
	struct variants more = {0};

	if (sets->len < 2)
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--vary' needs a name and at least two values, as in 'acks=1,all'; for one value, use '--set'");
	if (all->len * sets->len > SERIES_VARIANTS_MAX)
		return err_set(e, CODE_OPTION_VALUE,
			       "'--vary' gives more than %d variants; give fewer values",
			       SERIES_VARIANTS_MAX);
	for (; more.len < all->len * sets->len; more.len++) {
		text_list_copy(&more.at[more.len], &all->at[more.len / sets->len]);
		text_list_add(&more.at[more.len], sets->items[more.len % sets->len]);
	}
	variants_release(all);
	*all = more;
	return 0;
}

static bool vary_repeats_name(const struct text_list *varied, size_t i)
{
	for (size_t k = 0; k < i; k++)
		if (strncmp(varied->items[k], varied->items[i],
			    strcspn(varied->items[i], "=") + 1) == 0)
			return true;
	return false;
}

int variants_parse(const struct text_list *varied, struct variants *out, struct err *e)
{
	int rc = 0;

	*out = (struct variants){.len = 1};
	for (size_t i = 0; rc == 0 && i < varied->len; i++) {
		struct text_list sets = vary_expand(varied->items[i]);

		rc = vary_repeats_name(varied, i)
			     ? err_set(e, CODE_OPTIONS_TOGETHER,
				       "'--vary' has the same name twice; give all its values in one list")
			     : variants_multiply(out, &sets, e);
		text_list_release(&sets);
	}
	return rc;
}

/* NULL: the scenario has no `which_role`, or --vary takes its place. Caller frees. */
static char *vary_role_setting(const struct cli *cli, const char *scenario)
{
	struct err ignored = {0}; /* it is reported when the scenario is opened */
	char *path, *setting;

	if (cli->is_in_series || cli->scenario_text || cli->varied.len || !scenario)
		return NULL;
	path = scenario_find(scenario, &ignored);
	setting = path ? scenario_role_setting(path) : NULL;
	free(path);
	return setting;
}

bool experiment_asks_role(const struct cli *cli)
{
	char *setting = vary_role_setting(cli, cli->n_args ? cli->args[0] : NULL);
	bool asks = setting != NULL;

	free(setting);
	return asks;
}

int variants_of_scenario(const struct cli *cli, const char *scenario,
			 struct variants *out, struct err *e)
{
	char *setting = vary_role_setting(cli, scenario);

	if (!setting)
		return variants_parse(&cli->varied, out, e);
	*out = (struct variants){.len = ARRAY_LEN(series_roles)};
	for (size_t i = 0; i < out->len; i++)
		*GROW(out->at[i].items,
		      out->at[i].len) = xasprintf("%s:%s", series_roles[i], setting);
	free(setting);
	return 0;
}

/* ---- the series ---- */

struct varied_series {
	const struct cli *cli;
	struct variants variants;
	struct series_preview previews[SERIES_VARIANTS_MAX];
	struct series_runner runner;
	struct shard shard;
	size_t rounds;
	char *dir;
	/* runs that ended with an error */
	size_t errors;
};

/* `cause` makes several runs; `dashes` stand before it. */
static int vary_refuse_single(const struct cli *cli, const char *dashes,
			      const char *cause, struct err *e)
{
	static const enum option single[] = {OPTION_KEEP, OPTION_STEP, OPTION_REHEARSE,
					     OPTION_JSON};

	for (size_t i = 0; i < ARRAY_LEN(single); i++)
		if (cli->count[single[i]])
			return err_set(
				e, CODE_OPTIONS_TOGETHER,
				"'--%s' is for a single run, and '%s%s' makes several: omit one of them",
				cli_options[single[i]].name, dashes, cause);
	return 0;
}

int experiment_check_options(const struct cli *cli, enum option own, struct err *e)
{
	return vary_refuse_single(cli, "--", cli_options[own].name, e);
}

/* The caller releases the variants in any case. */
static int vary_read_options(const struct cli *cli, struct variants *variants,
			     int64_t *rounds, struct err *e)
{
	const char *repeat = cli->value[OPTION_REPEAT];
	bool asks_role = experiment_asks_role(cli);
	enum option own = cli->varied.len ? OPTION_VARY : OPTION_REPEAT;

	*rounds = asks_role ? ROLE_ROUNDS : USUAL_ROUNDS;
	if ((asks_role ? vary_refuse_single(cli, "", "which_role", e)
		       : experiment_check_options(cli, own, e)) < 0 ||
	    variants_of_scenario(cli, cli->n_args ? cli->args[0] : NULL, variants, e) < 0)
		return -1;
	if (repeat &&
	    (!str_to_int(repeat, rounds) || *rounds < 1 || *rounds > SERIES_RUNS_MAX ||
	     (size_t)*rounds * variants->len > SERIES_RUNS_MAX))
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--repeat' must be a whole number from 1 that gives at most %d runs, not '%.100s'",
			SERIES_RUNS_MAX, repeat);
	return 0;
}

int experiment_check_series(const struct cli *cli, struct err *e)
{
	struct variants variants = {0};
	int64_t rounds, jobs;
	int rc = vary_read_options(cli, &variants, &rounds, e);

	variants_release(&variants);
	return rc < 0 || series_jobs_of_option(cli, &jobs, e) < 0
		       ? -1
		       : series_shard_of_option(cli, &(struct shard){0}, e);
}

int experiment_check_single(const struct cli *cli, struct err *e)
{
	enum option own = cli->count[OPTION_JOBS] ? OPTION_JOBS : OPTION_SHARD;

	return cli->count[own]
		       ? err_set(e, CODE_OPTIONS_TOGETHER,
				 "'--%s' divides the runs of a series: add '--vary' or '--repeat'",
				 cli_options[own].name)
		       : 0;
}

/* Makes the folder, which says from now on which runs it is to have. */
static int varied_series_save_plan(struct varied_series *s, struct err *e)
{
	struct series_state plan = series_state_begin(FOLDER_SERIES, s->previews->name);
	int rc = record_make_dir(s->dir, e);

	for (size_t round = 0; round < s->rounds; round++)
		for (size_t i = 0; shard_has(s->shard, round) && i < s->variants.len;
		     i++) {
			char *dir = series_run_dir(s->dir, i, round);

			(void)series_state_add_run(&plan, path_last(dir));
			free(dir);
		}
	s->runner.all = plan.n_runs;
	if (rc == 0 && s->shard.of)
		rc = series_save_shard(s->dir, s->shard, e);
	if (rc == 0 && plan.n_runs)
		rc = series_state_save(&plan, s->dir, e) < 0
			     ? -1
			     : series_write_start(s->cli, s->dir, e);
	series_state_release(&plan);
	return rc;
}

static int varied_series_prepare(struct varied_series *s, struct err *e)
{
	const struct cli *cli = s->cli;
	int64_t rounds, jobs;

	if (vary_read_options(cli, &s->variants, &rounds, e) < 0 ||
	    series_jobs_of_option(cli, &jobs, e) < 0 ||
	    series_shard_of_option(cli, &s->shard, e) < 0)
		return -1;
	for (size_t i = 0; i < s->variants.len; i++)
		if (series_preview(cli, &s->variants.at[i], PREVIEW_REFUSES,
				   &s->previews[i], e) < 0)
			return -1;
	s->rounds = (size_t)rounds;
	s->runner = (struct series_runner){
		.usual_ns = s->previews->about_ns,
		.jobs = series_count_jobs(s->previews, (size_t)jobs)};
	s->dir = run_dir_of_options(cli, s->previews->name);
	return varied_series_save_plan(s, e);
}

static int varied_series_start(struct varied_series *s, size_t variant, size_t round,
			       struct err *e)
{
	const struct series_preview *next =
		&s->previews[(variant + s->runner.jobs) % s->variants.len];
	size_t started = s->runner.done + s->runner.running;
	char *dir = series_run_dir(s->dir, variant, round);
	uint64_t seed = s->previews->seed + round;
	struct series_turn turn = {.dir = dir,
				   .sets = &s->variants.at[variant],
				   .seed = &seed,
				   .is_last = started + s->runner.jobs >= s->runner.all ||
					      next->reuse_key !=
						      s->previews[variant].reuse_key,
				   .tag = started};
	int rc;

	series_announce(&s->runner, "%s %s", dir, s->previews[variant].label);
	rc = file_make_dirs(dir, e) < 0 ? -1 : series_start(&s->runner, s->cli, turn, e);
	free(dir);
	return rc;
}

/* Waits until at most `running` runs are left. */
static int varied_series_wait(struct varied_series *s, size_t running, struct err *e)
{
	bool is_hopeless = false;

	while (s->runner.running > running) {
		size_t started;
		bool has_verdict = exit_code_is_verdict(
			series_wait(&s->runner, &started));

		s->errors += !has_verdict;
		/* A setting that a run refuses would be refused in each round. */
		is_hopeless |= series_is_stuck(&s->runner) ||
			       (!has_verdict && started < s->variants.len);
	}
	if (series_was_interrupted(&s->runner))
		return err_set(e, CODE_INTERRUPTED,
			       "interrupted; the finished runs are in %s", s->dir);
	return is_hopeless
		       ? err_set(e, CODE_ENVIRONMENT,
				 "the series ended early, for the reason above; correct it, and start it again")
		       : 0;
}

static int varied_series_run(struct varied_series *s, struct err *e)
{
	for (size_t round = 0; round < s->rounds; round++)
		for (size_t i = 0; shard_has(s->shard, round) && i < s->variants.len; i++)
			if (varied_series_wait(s, s->runner.jobs - 1, e) < 0 ||
			    varied_series_start(s, i, round, e) < 0) {
				(void)varied_series_wait(s, 0, &(struct err){0});
				return -1;
			}
	return varied_series_wait(s, 0, e);
}

/* Those of its folder, and the write-up that -o asks for. */
static int varied_series_write(const struct cli *cli, const struct series_result *r,
			       struct err *e)
{
	const char *wanted = cli->value[OPTION_OUT];
	struct text_list names = {0};
	int rc = series_write_result(cli, r, &names, e);

	if (rc == 0 && run_document_is_wanted(cli)) {
		rc = series_write_report(cli, r, format_of_file(wanted),
					 (struct report_request){.file = wanted}, e);
		if (rc == 0)
			text_list_add(&names, wanted);
	}
	for (size_t i = 0; !cli->count[OPTION_QUIET] && i < names.len; i++)
		(void)fprintf(stderr, "wrote %s\n", names.items[i]);
	text_list_release(&names);
	return rc;
}

/* Also after an error of the series. */
static int varied_series_report(const struct varied_series *s, struct err *e)
{
	const char *dir = s->dir;
	struct series_result all;
	int rc;

	if (!s->runner.all) {
		(void)printf(
			"This shard has no run, because the series has only %zu round%s.\n",
			s->rounds, s->rounds == 1 ? "" : "s");
		return 0;
	}
	rc = series_result_open(
		&all, (struct series_source){&dir, 1, cli_rigour(s->cli), 0}, e);
	if (rc == 0) {
		rc = varied_series_write(s->cli, &all, e) < 0
			     ? -1
			     : verdict_exit_code(all.state.verdict);
		series_print(&all);
	}
	if (rc == 0 && s->errors)
		rc = verdict_exit_code(VERDICT_INCONCLUSIVE);
	(void)fflush(stdout);
	series_result_close(&all);
	return rc;
}

int experiment_run_series(const struct cli *cli, struct err *e)
{
	struct varied_series s = {.cli = cli};
	struct err later = {0};
	int rc = varied_series_prepare(&s, e);

	if (rc == 0) {
		series_begin(&s.runner, cli);
		rc = varied_series_run(&s, e);
		if (rc == 0)
			rc = varied_series_report(&s, e);
		else
			(void)varied_series_report(&s, &later);
		series_end(&s.runner);
	}
	variants_release(&s.variants);
	free(s.dir);
	return rc;
}
