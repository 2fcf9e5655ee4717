#include "predict/cli/sweep_runs.h"

#include "base/clock.h"
#include "base/file.h"
#include "base/format.h"
#include "base/mem.h"
#include "cli/output/series_output.h"
#include "cli/process/series_runner.h"
#include "predict/check/forecast_check.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/fault/journal.h"
#include "runner/report/loaded_run.h"

/* ---- directories ---- */

static void sweep_append_file_name(const char *text, struct strbuf *out)
{
	for (; *text; text++) {
		bool is_plain = (*text >= 'a' && *text <= 'z') ||
				(*text >= 'A' && *text <= 'Z') ||
				(*text >= '0' && *text <= '9') || *text == '_';

		if (is_plain)
			strbuf_addch(out, *text);
		else if (out->len && out->buf[out->len - 1] != '-')
			strbuf_addch(out, '-');
	}
}

/* "combined-3-kill-a-broker". Caller frees. */
static char *sweep_run_name(const char *cluster, const struct sweep_fault *f)
{
	struct strbuf name = STRBUF_INIT;
	size_t n = strlen(cluster);
	char *stem = xstrndup(cluster,
			      n > 5 && strcmp(cluster + n - 5, ".yaml") == 0 ? n - 5 : n);

	sweep_append_file_name(stem, &name);
	strbuf_addch(&name, '-');
	sweep_append_file_name(f->name, &name);
	free(stem);
	return strbuf_detach(&name);
}

static char *sweep_run_dir(const struct sweep_runs *s, size_t cluster, size_t fault)
{
	char *name = sweep_run_name(s->table->clusters[cluster].name,
				    &sweep_faults[fault]);
	char *dir = path_join(s->dir, name);

	free(name);
	return dir;
}

/* ---- results ---- */

static struct sweep_outage sweep_read_outage(const struct loaded_run *r, size_t workload)
{
	const struct findings *f = &r->f;
	size_t last = f->run->header.plan.n_phases - 1;
	const struct phase_finding *p = &f->phases[last];
	const struct workload_finding *w = &f->workloads[workload];
	struct sweep_outage o = {.ns = w->phases[last].longest_ns,
				 .bar_ns = w->phases[last].longest_bar_ns};

	o.is_to_end = phase_ends_in_outage(p, o.ns);
	for (int32_t i = 0; i < (int32_t)w->n_partitions; i++)
		o.targets += findings_longest(w, i, p->begin_ns, p->end_ns).ns > 0;
	o.lost = subject_of_workload(f, workload).tally.lost;
	return o;
}

static char *sweep_why_inconclusive(const struct loaded_run *r)
{
	const struct expect_result *bad = NULL;

	for (size_t i = 0; i < r->v.len && !bad; i++)
		if (r->v.expect_result[i].verdict != VERDICT_PASS)
			bad = &r->v.expect_result[i];
	if (!r->run.ended)
		return xstrdup("the run did not end");
	return xstrdup(
		message_in(bad && bad->why.en ? &bad->why : &r->v.sentence, LANG_EN));
}

/* "kchaos 0.1.0, apache/kafka:4.3.1, librdkafka 2.0.2, Docker 20.10.24, ..., 2 CPUs, 24104 MiB" */
static char *sweep_read_environment(const struct run_header *h)
{
	const struct params *p = &h->environment;

	return xasprintf(
		"kchaos %s, %s, librdkafka %s, %s; %s, %s CPUs, %s MiB", h->kchaos,
		params_text(p, "image used", params_text(p, "image", "unknown image")),
		params_text(p, "librdkafka", "unknown"),
		params_text(p, "engine", "unknown Docker daemon"),
		params_text(p, "kernel", "unknown kernel"), params_text(p, "cpus", "?"),
		params_text(p, "memory_mib", "?"));
}

/* A run that this function cannot have made, with other workloads, is of no use either. */
static void sweep_read_run(const struct loaded_run *r, struct sweep_result *out)
{
	const struct plan *p = &r->run.header.plan;

	if (p->n_workloads != SWEEP_ACKS || !p->n_phases) {
		out->why = xstrdup("it is the run of another scenario");
		return;
	}
	if (r->v.overall != VERDICT_PASS) {
		out->why = sweep_why_inconclusive(r);
		return;
	}
	out->state = SWEEP_MEASURED;
	out->environment = sweep_read_environment(&r->run.header);
	for (size_t a = 0; a < SWEEP_ACKS; a++)
		out->outage[a] = sweep_read_outage(r, a);
}

static void sweep_read_result(const struct sweep_runs *s, size_t cluster, size_t fault)
{
	struct sweep_result *out = &s->table->clusters[cluster].results[fault];
	char *dir = sweep_run_dir(s, cluster, fault);
	struct loaded_run run;
	struct err e = {0};

	/* NOLINTBEGIN(clang-analyzer-unix.Malloc): it does not see that the assignment clears them */
	free(out->run);
	free(out->why);
	free(out->environment);
	/* NOLINTEND(clang-analyzer-unix.Malloc) */
	*out = (struct sweep_result){.state = SWEEP_NOT_RUN};
	if (!file_exists(dir)) {
		free(dir);
		return;
	}
	out->run = dir;
	out->state = SWEEP_INCONCLUSIVE;
	if (loaded_run_open(&run, dir, false, &e) < 0) {
		out->why = xstrdup(e.msg);
		return;
	}
	sweep_read_run(&run, out);
	if (out->state == SWEEP_MEASURED)
		summary_list_boundary(&run.v.summary, &s->table->boundaries);
	loaded_run_close(&run);
}

void sweep_runs_read(const struct sweep_runs *s)
{
	for (size_t i = 0; i < s->table->n; i++)
		for (size_t f = 0; f < sweep_fault_count(); f++)
			if (sweep_shows(s->table, f))
				sweep_read_result(s, i, f);
}

/* ---- one run ---- */

static int sweep_fork_run(const struct cli *cli, const char *scenario, const char *dir,
			  struct series_runner *runner, struct err *e)
{
	static const enum option passed_on[] = {OPTION_PROJECT, OPTION_NODES,
						OPTION_KAFKA, OPTION_NO_CPU_PRIORITY,
						OPTION_DATA};
	struct cli run = {.args = &scenario, .n_args = 1, .in_place = cli->in_place};

	for (size_t i = 0; i < ARRAY_LEN(passed_on); i++) {
		run.count[passed_on[i]] = cli->count[passed_on[i]];
		run.value[passed_on[i]] = cli->value[passed_on[i]];
	}
	return series_run(runner, &run, (struct series_turn){.dir = dir}, e);
}

/* A run without a result is renamed, not removed, because its files show the reason. */
static int sweep_move_old_run(const char *dir, struct err *e)
{
	char *old = NULL;
	int rc = 0;

	for (int i = 1; !old || file_exists(old); i++) {
		free(old);
		old = xasprintf("%s-old-%d", dir, i);
	}
	if (file_exists(dir) && rename(dir, old) != 0)
		rc = err_set_errno(e, CODE_FILE_WRITE, "cannot rename '%s' to '%s'", dir,
				   old);
	free(old);
	return rc;
}

static int sweep_write_scenario(const struct sweep_runs *s, size_t cluster, size_t fault,
				const char *path, struct err *e)
{
	const struct sweep_fault *f = &sweep_faults[fault];
	char *name = sweep_run_name(s->table->clusters[cluster].name, f);
	char *compose = realpath(s->composes[cluster], NULL);
	struct strbuf text = STRBUF_INIT;
	int rc;

	sweep_scenario(&s->table->clusters[cluster], f, name,
		       compose ? compose : s->composes[cluster], &text);
	rc = file_write_atomic(path, strbuf_text(&text), text.len, e);
	strbuf_release(&text);
	free(compose);
	free(name);
	return rc;
}

/* The exit code of the run, or -1. */
static int sweep_run_one(const struct sweep_runs *s, size_t cluster, size_t fault,
			 struct series_runner *runner, struct err *e)
{
	char *dir = sweep_run_dir(s, cluster, fault);
	char *scenario = xasprintf("%s.yaml", dir);
	int code = sweep_move_old_run(dir, e);

	if (code == 0)
		code = sweep_write_scenario(s, cluster, fault, scenario, e);
	if (code == 0)
		code = sweep_fork_run(s->cli, scenario, dir, runner, e);
	if (code >= 0)
		sweep_read_result(s, cluster, fault);
	free(scenario);
	free(dir);
	return code;
}

/* ---- all of them ---- */

/* Until one has taken place: start, 5 s before the failure, 45 s with it, reading back, removal. */
#define USUAL_RUN_NS (90 * NS_PER_S)

static bool sweep_is_planned(const struct sweep_runs *s, size_t cluster, size_t fault)
{
	return sweep_shows(s->table, fault) &&
	       sweep_faults[fault].brokers <= s->table->clusters[cluster].brokers;
}

static bool sweep_is_due(const struct sweep_runs *s, size_t cluster, size_t fault)
{
	return sweep_is_planned(s, cluster, fault) &&
	       s->table->clusters[cluster].results[fault].state != SWEEP_MEASURED;
}

static void sweep_print_end(const struct sweep_runs *s, size_t cluster, size_t fault)
{
	const struct sweep_result *r = &s->table->clusters[cluster].results[fault];
	struct strbuf text = STRBUF_INIT;

	if (r->state == SWEEP_MEASURED) {
		strbuf_addstr(&text, "acks=all: ");
		sweep_outage_text(&r->outage[SWEEP_ALL], &text);
		strbuf_addstr(&text, ", acks=1: ");
		sweep_outage_text(&r->outage[SWEEP_LEADER], &text);
	} else {
		strbuf_addf(&text, "inconclusive: %s",
			    r->why ? r->why : "it did not begin");
	}
	if (!s->cli->count[OPTION_QUIET])
		(void)fprintf(stderr, "  %s\n", strbuf_text(&text));
	strbuf_release(&text);
}

static int sweep_step(const struct sweep_runs *s, struct series_runner *runner,
		      size_t cluster, size_t fault, struct err *e)
{
	const char *name = s->table->clusters[cluster].name;

	series_announce(runner, "%s, %s", name, sweep_faults[fault].name);
	if (sweep_run_one(s, cluster, fault, runner, e) < 0)
		return -1;
	if (runner->is_interrupted)
		return err_set(e, CODE_INTERRUPTED,
			       "interrupted in %s, %s; the same command continues there",
			       name, sweep_faults[fault].name);
	sweep_print_end(s, cluster, fault);
	if (series_is_stuck(runner))
		return err_set(
			e, CODE_ENVIRONMENT,
			"two runs in turn failed, the last one in %s, %s, for the reason above; "
			"correct it, then the same command continues",
			name, sweep_faults[fault].name);
	return 0;
}

static size_t sweep_count_due(const struct sweep_runs *s)
{
	size_t n = 0;

	for (size_t i = 0; i < s->table->n; i++)
		for (size_t f = 0; f < sweep_fault_count(); f++)
			n += sweep_is_due(s, i, f);
	return n;
}

static void sweep_add_planned_run(const struct sweep_runs *s, size_t cluster,
				  size_t fault, struct series_state *to)
{
	char *dir = sweep_run_dir(s, cluster, fault);
	struct planned_run *run = series_state_add_run(to, path_last(dir));

	if (!sweep_is_due(s, cluster, fault))
		run->verdict = xstrdup(verdict_name(VERDICT_PASS));
	free(dir);
}

static int sweep_save_state(const struct sweep_runs *s, struct err *e)
{
	struct series_state state = series_state_begin(FOLDER_SWEEP, "sweep");
	size_t due = sweep_count_due(s);
	int rc;

	for (size_t i = 0; i < s->table->n; i++)
		for (size_t f = 0; f < sweep_fault_count(); f++)
			if (sweep_is_planned(s, i, f))
				sweep_add_planned_run(s, i, f, &state);
	state.is_finished = !due;
	state.verdict = due ? VERDICT_INCONCLUSIVE : VERDICT_PASS;
	free(state.sentence);
	state.sentence = xasprintf(
		"the sweep %s %zu of its %zu runs; 'kchaos sweep' with '-o' prints the table",
		due ? "is unfinished: this report has" : "has measured",
		state.n_runs - due, state.n_runs);
	rc = series_state_save(&state, s->dir, e);
	series_state_release(&state);
	return rc;
}

static int sweep_run_due(const struct sweep_runs *s, struct err *e)
{
	struct series_runner runner = {.all = sweep_count_due(s),
				       .usual_ns = USUAL_RUN_NS};
	struct err later = {0};
	int rc = 0;

	if (sweep_save_state(s, e) < 0 || series_write_start(s->cli, s->dir, e) < 0)
		return -1;
	series_begin(&runner, s->cli);
	for (size_t i = 0; rc == 0 && i < s->table->n; i++)
		for (size_t f = 0; rc == 0 && f < sweep_fault_count(); f++)
			if (sweep_is_due(s, i, f))
				rc = sweep_step(s, &runner, i, f, e);
	e = rc < 0 ? &later : e;
	if (sweep_save_state(s, e) < 0 || series_write_end(s->cli, s->dir, e) < 0)
		rc = -1;
	series_end(&runner);
	if (rc == 0 && sweep_count_due(s) && !runner.is_quiet)
		(void)fprintf(
			stderr,
			"%zu of %zu runs were inconclusive; the same command tries them again\n",
			sweep_count_due(s), runner.all);
	return rc == 0 && sweep_count_due(s) ? verdict_exit_code(VERDICT_INCONCLUSIVE)
					     : rc;
}

/* Two sweeps at the same time would measure each other's load. The lock ends with this process and its run. */
static struct journal *sweep_lock(struct err *e)
{
	char *path = journal_path("sweep", "runs", e);
	struct journal *lock = path ? journal_open(path, e) : NULL;

	if (!lock && e->code == CODE_JOURNAL_HELD) {
		*e = (struct err){0};
		err_set(e, CODE_JOURNAL_HELD,
			"another 'kchaos sweep --run' is active; wait for its end");
	}
	free(path);
	return lock;
}

int sweep_runs_make(const struct sweep_runs *s, struct err *e)
{
	struct journal *lock = sweep_lock(e);
	int rc = lock ? file_make_dirs(s->dir, e) : -1;

	if (rc == 0) {
		sweep_runs_read(s);
		rc = sweep_run_due(s, e);
	}
	journal_close(lock);
	return rc;
}
