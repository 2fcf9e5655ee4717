#include "hunt/cli/hunt_runs.h"

#include "base/file.h"
#include "base/format.h"
#include "base/mem.h"
#include "base/shipped.h"
#include "base/str.h"
#include "cli/open/fitted_scenario.h"
#include "cli/output/run_document.h"
#include "cli/output/series_output.h"
#include "hunt/hunted_scenario.h"
#include "hunt/outcome.h"
#include "runner/record/writer.h"

/* ---- one run ---- */

char *hunt_run_dir(const struct hunt_runs *h, size_t run)
{
	return xasprintf("%s/%zu", h->dir, run);
}

int hunt_runs_load(const struct hunt_runs *h, size_t run, struct loaded_run *out,
		   struct err *e)
{
	char *dir = hunt_run_dir(h, run);
	int rc = loaded_run_open(out, dir, 0, e);

	if (rc == 0)
		hunt_excuse_missed_faults(&out->f, &out->v);
	free(dir);
	return rc;
}

static void hunt_note_expectations(struct hunt_runs *h, const struct verdicts *v,
				   bool counts)
{
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (!text_list_has(&h->expected, j->expect->text))
			text_list_add(&h->expected, j->expect->text);
		if (counts && j->verdict == VERDICT_PASS && !j->is_idle &&
		    !j->is_accepted && !text_list_has(&h->held, j->expect->text))
			text_list_add(&h->held, j->expect->text);
	}
}

static void hunt_note_obstacles(struct hunt_runs *h, const struct findings *f)
{
	size_t known = h->obstacles.len;

	hunt_list_obstacles(f, &h->obstacles);
	for (size_t i = known; !h->runner.is_quiet && i < h->obstacles.len; i++)
		(void)fprintf(stderr, "  left out: %s\n", h->obstacles.items[i]);
}

static void hunt_tell_outcome(struct hunt_runs *h, const struct loaded_run *run,
			      const struct hunt_outcome *o)
{
	struct message what = hunt_failure_is_recovery(&o->failure)
				      ? hunt_failure_sentence(&h->space, &run->f, &run->v,
							      &o->failure)
				      : run->v.sentence;
	const char *result = o->result == HUNT_FAILED ? "failed" : "undecided";

	if (h->runner.is_quiet)
		return;
	if (h->runner.jobs > 1)
		(void)fprintf(stderr, "  run %zu %s: %s\n", o->run, result, what.en);
	else
		(void)fprintf(stderr, "  %s: %s\n", result, what.en);
}

/* Of the runs of a search that fail at once, only the first is shrunk. */
static void hunt_note_failure(struct hunt_runs *h, const struct loaded_run *run,
			      const struct hunt_outcome *o)
{
	if (!*h->first_failure.name)
		h->first_failure = o->failure;
	else if (strcmp(h->first_failure.name, o->failure.name) != 0)
		*GROW(h->warnings.items, h->warnings.len) = xasprintf(
			"run %zu has another failure, which was not shrunk: %s", o->run,
			hunt_failure_sentence(&h->space, &run->f, &run->v, &o->failure)
				.en);
}

static struct hunt_outcome hunt_judge_run(struct hunt_runs *h,
					  const struct hunt_schedule *s, size_t number)
{
	struct hunt_outcome o = {0};
	struct message_pool pool;
	struct loaded_run run;
	struct err e = {0};

	message_pool_begin(&pool);
	if (hunt_runs_load(h, number, &run, &e) < 0) {
		cli_print_error(&e);
		message_pool_end(&pool);
		return o;
	}
	o = hunt_outcome_of(h->doc.root, s, &run.f, &run.v);
	o.run = number;
	hunt_note_expectations(h, &run.v, s->len > 0 && o.result == HUNT_HELD);
	hunt_note_obstacles(h, &run.f);
	if (o.result == HUNT_HELD || (o.result == HUNT_UNDECIDED && !*s->failure.name))
		hunt_list_warnings(&run.f, o.run, &h->warnings);
	if (o.result == HUNT_HELD && s->len) {
		summary_list_boundary(&run.v.summary, &h->boundaries);
		h->is_incomplete |= run.v.summary.unchecked.en != NULL;
	}
	if (o.result == HUNT_FAILED && !*s->failure.name)
		hunt_note_failure(h, &run, &o);
	if (o.result != HUNT_HELD && s->len)
		hunt_tell_outcome(h, &run, &o);
	loaded_run_close(&run);
	message_pool_end(&pool);
	return o;
}

/* Without some of its workloads, a scenario may be invalid. */
static bool hunt_is_valid(const struct hunt_runs *h, const struct hunt_schedule *s)
{
	struct series_preview preview;

	return !s->dropped || series_preview(&h->cli, NULL, PREVIEW_SILENT, &preview,
					     &(struct err){0}) == 0;
}

/* Returns the number of the run; 0: it has not begun. */
static size_t hunt_start_run(struct hunt_runs *h, const struct hunt_schedule *s,
			     const char *purpose, size_t tag, struct err *e)
{
	size_t number = h->runner.done + h->runner.running + 1,
	       faults = schedule_count_faults(s);
	char *text = hunted_scenario_text(h->doc.root, &h->space, s, h->seed),
	     *dir = hunt_run_dir(h, number);
	struct series_turn turn = {
		.dir = dir, .needs_fresh = s->needs_fresh_cluster, .tag = tag};
	bool has_begun = false;

	h->cli.scenario_text = text;
	/* Each further episode would wait for the same recovery. Shrinking runs its scenarios as `kchaos run` will. */
	h->cli.ends_at_timeout = s->len && !*s->failure.name;
	if (hunt_is_valid(h, s) && !series_was_interrupted(&h->runner)) {
		series_announce(
			&h->runner, "%s, %zu fault%s, after %lld min", purpose, faults,
			faults == 1 ? "" : "s",
			(long long)(clock_now(&h->runner.clock) / (60 * NS_PER_S)));
		has_begun = series_start(&h->runner, &h->cli, turn, e) == 0;
	}
	h->cli.scenario_text = NULL;
	free(text);
	free(dir);
	return has_begun ? number : 0;
}

/* They are judged when all have ended, since that takes CPU time. */
static void hunt_run(void *arg, const struct hunt_schedule *s, size_t n,
		     const char *purpose, struct hunt_outcome *out)
{
	struct hunt_runs *h = arg;
	size_t numbers[SERIES_JOBS_MAX] = {0};
	bool has_verdict[SERIES_JOBS_MAX] = {0}, is_stopped;
	struct err e = {0};

	for (size_t i = 0; i < n && e.kind == ERR_NONE; i++)
		numbers[i] = hunt_start_run(h, &s[i], purpose, i, &e);
	while (h->runner.running) {
		size_t i;
		int code = series_wait(&h->runner, &i);
		char *dir = hunt_run_dir(h, numbers[i]);

		has_verdict[i] = exit_code_is_verdict(code);
		series_remove_junit(dir);
		free(dir);
	}
	if (e.kind != ERR_NONE)
		cli_print_error(&e);
	is_stopped = e.kind != ERR_NONE || series_was_interrupted(&h->runner) ||
		     series_is_stuck(&h->runner);
	for (size_t i = 0; i < n; i++) {
		out[i] = has_verdict[i] ? hunt_judge_run(h, &s[i], numbers[i])
					: (struct hunt_outcome){0};
		if (is_stopped && out[i].result != HUNT_FAILED)
			out[i].result = HUNT_STOPPED;
	}
}

static int64_t hunt_now(void *arg)
{
	return clock_now(&((struct hunt_runs *)arg)->runner.clock);
}

/* ---- the scenario ---- */

/* The result of a shipped scenario goes into the current folder. */
static void hunt_move_compose_path(struct hunt_runs *h, const char *from_dir)
{
	struct ynode *compose = ynode_get(ynode_get(h->doc.root, "cluster"), "compose");
	char *path = compose ? path_join(from_dir, compose->text) : NULL;
	char *real = path ? realpath(path, NULL) : NULL;
	char *relative = real ? path_from_folder(".", real) : NULL;

	if (relative)
		ynode_set_text(compose, str_starts(relative, "..") ? real : relative);
	free(relative);
	free(real);
	free(path);
}

void hunt_runs_name_file(struct hunt_runs *h)
{
	for (unsigned n = 1; !h->file || file_exists(h->file); n++) {
		free(h->file);
		h->file = n > 1 ? xasprintf("%s-found-%u.yaml", h->stem, n)
				: xasprintf("%s-found.yaml", h->stem);
	}
}

static int hunt_check_workloads(const struct ynode *root, struct err *e)
{
	yaml_foreach (w, ynode_get(root, "workloads"))
		if (ynode_get(w->value, "records"))
			return err_set(
				e, CODE_OPTIONS_TOGETHER,
				"'hunt' needs workloads that last through all its faults: give '%s' a 'rate' instead of 'records'",
				w->key->text);
	return 0;
}

/* `text` NULL: it is the file's. */
static int hunt_read_scenario(struct hunt_runs *h, const char *path, const char *text,
			      const char *name, struct err *e)
{
	struct diags told_before = DIAGS_INIT;
	char *dir = path_dir(path);
	int rc = scenario_read_tree(&h->doc, path, text, &told_before);

	if (rc < 0 || !ynode_is_map(h->doc.root))
		rc = err_set(
			e, CODE_FILE_INVALID,
			"'%s' cannot be read a second time; give 'hunt' an ordinary file",
			path);
	else if (scenario_is_shipped(path))
		hunt_move_compose_path(h, dir);
	h->stem = path_join(scenario_is_shipped(path) || strcmp(dir, ".") == 0 ? "" : dir,
			    name);
	hunt_runs_name_file(h);
	diags_release(&told_before);
	free(dir);
	return rc < 0 ? -1 : hunt_check_workloads(h->doc.root, e);
}

static int hunt_open_scenario(struct hunt_runs *h, const char *path, const char *text,
			      struct err *e)
{
	struct series_preview preview = {0};
	struct cli given = h->cli;
	int64_t jobs;

	given.args = &path;
	given.scenario_text = text;
	if (series_jobs_of_option(&given, &jobs, e) < 0 ||
	    series_preview(&given, NULL, PREVIEW_REFUSES, &preview, e) < 0)
		return -1;
	if (!preview.starts_cluster)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'hunt' runs only on a cluster that kchaos starts: give the scenario a Compose file instead of 'bootstrap'");
	h->seed = preview.seed;
	h->ops.jobs = h->runner.jobs = series_count_jobs(&preview, (size_t)jobs);
	return hunt_read_scenario(h, path, text, preview.name, e);
}

static int hunt_check_options(const struct cli *cli, struct err *e)
{
	if (cli->value[OPTION_DATA] && strcmp(cli->value[OPTION_DATA], "in-place") == 0)
		return err_set(
			e, CODE_OPTION_VALUE,
			"'hunt' tries to lose records, so it does not run on your data in place: use '--data copy' or '--data empty'");
	if (run_document_is_wanted(cli))
		return err_set(
			e, CODE_OPTION_VALUE,
			"'-o' of 'hunt' names a folder; the result is in its hunt.md");
	return 0;
}

int hunt_runs_open(struct hunt_runs *h, const struct cli *cli, struct err *e)
{
	char *path = cli->n_args ? scenario_find(cli->args[0], e)
				 : shipped_path("scenarios/promises.yaml");
	int rc = path ? hunt_check_options(cli, e) : -1;

	*h = (struct hunt_runs){.cli = *cli, .ops = {hunt_run, hunt_now, h, 0, 1}};
	h->cli.command = cli_find_command("run");
	h->cli.args = (const char *const *)&h->file;
	h->cli.n_args = 1;
	if (rc == 0)
		rc = hunt_open_scenario(h, path,
					cli->n_args ? NULL : hunt_default_scenario, e);
	free(path);
	if (rc < 0)
		return -1;
	h->dir = run_dir_of_options(cli, "hunt");
	return record_make_dir(h->dir, e);
}

void hunt_runs_close(struct hunt_runs *h)
{
	hunt_space_release(&h->space);
	yaml_release(&h->doc);
	text_list_release(&h->held);
	text_list_release(&h->expected);
	text_list_release(&h->warnings);
	text_list_release(&h->obstacles);
	text_list_release(&h->boundaries);
	free(h->file);
	free(h->stem);
	free(h->dir);
}
