#include "cli/process/series_runner.h"

#include "base/file.h"
#include "base/layout.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/str.h"
#include "cli/open/open.h"
#include "cli/open/outside_check.h"
#include "cli/open/plan_options.h"
#include "cli/process/lifeline.h"
#include "compose/compose.h"
#include "runner/expect/verdict.h"
#include "runner/run/reuse.h"
#include "runner/run/signals.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

/* For the first estimate: start, verification and removal; and a phase that waits for something. */
#define SERIES_FRAME_NS (30 * NS_PER_S)
#define SERIES_WAIT_NS  (10 * NS_PER_S)

enum { SERIES_FAILURES_IN_TURN = 2, SERIES_EXIT_ERROR = 3 };

static const int series_endings[] = {SIGINT, SIGTERM, SIGHUP};

/* Those that a shell or nohup has set to be ignored stay ignored. */
static void series_fill_ending_signals(sigset_t *set)
{
	struct sigaction now;

	(void)sigemptyset(set);
	for (size_t i = 0; i < ARRAY_LEN(series_endings); i++)
		if (sigaction(series_endings[i], NULL, &now) == 0 &&
		    now.sa_handler != SIG_IGN)
			(void)sigaddset(set, series_endings[i]);
	(void)sigaddset(set, SIGCHLD);
}

int series_budget_of_option(const struct cli *cli, enum option option, int64_t *ns,
			    struct err *e)
{
	if (!cli->value[option] || (str_to_duration(cli->value[option], ns) && *ns > 0 &&
				    *ns <= 24 * NS_PER_HOUR))
		return 0;
	return err_set(
		e, CODE_OPTION_VALUE,
		"option '--%s' takes a time of at most 24h, such as 10m, not '%.100s'",
		cli_options[option].name, cli->value[option]);
}

int series_shard_of_option(const struct cli *cli, struct shard *out, struct err *e)
{
	if (!cli->value[OPTION_SHARD] || shard_parse(cli->value[OPTION_SHARD], out))
		return 0;
	return err_set(
		e, CODE_OPTION_VALUE,
		"option '--shard' takes the number of a part and that of all parts, such as 2/4, not '%.100s'",
		cli->value[OPTION_SHARD]);
}

int series_jobs_of_option(const struct cli *cli, int64_t *out, struct err *e)
{
	const char *text = cli->value[OPTION_JOBS];

	*out = 1;
	if (!text || (str_to_int(text, out) && *out >= 1 && *out <= SERIES_JOBS_MAX))
		return 0;
	return err_set(
		e, CODE_OPTION_VALUE,
		"option '--jobs' must be a whole number from 1 to %d, not '%.100s'",
		SERIES_JOBS_MAX, text);
}

size_t series_count_jobs(const struct series_preview *p, size_t wanted)
{
	enum { MIB_PER_NODE = 1024, CORES_PER_CLUSTER = 2 };
	size_t cores = (size_t)sysconf(_SC_NPROCESSORS_ONLN),
	       mib = (size_t)(sysconf(_SC_PHYS_PAGES) / 1024 *
			      (sysconf(_SC_PAGESIZE) / 1024));
	size_t by_cores = p->nodes > 1 ? cores / CORES_PER_CLUSTER : cores;
	size_t by_memory = p->why_alone ? 1 : mib / MIB_PER_NODE / p->nodes;
	size_t most = by_cores < by_memory ? by_cores : by_memory;

	most = most ? most : 1;
	if (wanted > most)
		log_warning(
			CODE_OPTION_VALUE, "run",
			"'--jobs' is lowered to %zu, because %s; '--shard' divides the runs among machines",
			most,
			p->why_alone
				? p->why_alone
				: "more clusters would wait for each other's CPUs or memory");
	return wanted < most ? wanted : most;
}

void series_begin(struct series_runner *r, const struct cli *cli)
{
	r->jobs = r->jobs ? r->jobs : 1;
	r->slots = xcalloc(r->jobs, sizeof(*r->slots));
	for (size_t i = 0; i < r->jobs; i++)
		shared_cluster_begin(&r->slots[i].cluster);
	r->wants_fresh = cli->count[OPTION_FRESH] > 0;
	r->is_quiet = cli->count[OPTION_QUIET] > 0;
	clock_start(&r->clock);
	series_fill_ending_signals(&r->signals);
	(void)pthread_sigmask(SIG_BLOCK, &r->signals, &r->mask_before);
}

bool series_was_interrupted(struct series_runner *r)
{
	sigset_t pending;
	siginfo_t info;

	for (size_t i = 0; i < ARRAY_LEN(series_endings); i++)
		while (sigismember(&r->signals, series_endings[i]) == 1 &&
		       sigpending(&pending) == 0 &&
		       sigismember(&pending, series_endings[i]) == 1 &&
		       os_wait_signal(&r->signals, &info) > 0)
			r->is_interrupted = true;
	return r->is_interrupted;
}

void series_end(struct series_runner *r)
{
	for (size_t i = 0; i < r->jobs; i++)
		shared_cluster_end(&r->slots[i].cluster);
	free(r->slots);
	r->slots = NULL;
	/* An echo of the signal would end the process before it has reported. */
	if (series_was_interrupted(r))
		clock_sleep_until(&r->clock, clock_now(&r->clock) + SIGNAL_ECHO_NS);
	(void)series_was_interrupted(r);
	(void)pthread_sigmask(SIG_SETMASK, &r->mask_before, NULL);
}

struct cli series_single_cli(const struct cli *cli, const struct text_list *sets)
{
	struct cli run = *cli;

	run.count[OPTION_VARY] = run.count[OPTION_REPEAT] = run.count[OPTION_TRY_FIXES] =
		0;
	run.count[OPTION_JOBS] = run.count[OPTION_SHARD] = 0;
	run.is_in_series = true;
	run.after_run = NULL;
	run.sets = (struct text_list){0};
	text_list_copy(&run.sets, &cli->sets);
	if (sets)
		text_list_copy(&run.sets, sets);
	run.count[OPTION_SET] = (int)run.sets.len;
	return run;
}

char *series_label(const struct cli *cli, const struct plan *p)
{
	struct strbuf label = STRBUF_INIT;

	for (size_t i = cli->sets.len; i < p->sets.len; i++)
		strbuf_addf(&label, "%s%s", label.len ? " " : "", p->sets.items[i]);
	return strbuf_detach(&label);
}

/* ---- in the child, which frees nothing ---- */

static void series_discard_output(int fd)
{
	int nothing = open("/dev/null", O_WRONLY | O_CLOEXEC);

	if (nothing >= 0) {
		(void)dup2(nothing, fd);
		(void)close(nothing);
	}
}

[[noreturn]] static void series_run_in_child(const struct series_runner *r,
					     struct series_slot *slot,
					     const struct cli *cli,
					     struct series_turn turn, int to)
{
	struct cli run = series_single_cli(cli, turn.sets);
	const char *seed = COUNT_TEXT(turn.seed ? *turn.seed & INT64_MAX : 0);
	struct err e = {0};
	int code;

	(void)setpgid(0, 0);
	(void)pthread_sigmask(SIG_SETMASK, &r->mask_before, NULL);
	/* The series writes one summary for all its runs. */
	/* NOLINTNEXTLINE(concurrency-mt-unsafe): no thread runs yet */
	(void)unsetenv("GITHUB_STEP_SUMMARY");
	if (!turn.is_shown)
		series_discard_output(STDOUT_FILENO);
	run.count[OPTION_OUT] = 1;
	run.value[OPTION_OUT] = turn.dir;
	run.count[OPTION_SEED] = turn.seed != NULL;
	run.value[OPTION_SEED] = seed;
	/* On a terminal the run has its live display. */
	run.count[OPTION_QUIET] = r->is_quiet ||
				  (!turn.is_shown &&
				   (r->jobs > 1 || !isatty(STDERR_FILENO)));
	run.shared = &slot->cluster;
	run.project_suffix = slot->cluster.suffix;
	if (slot > r->slots && run.value[OPTION_PROJECT])
		run.value[OPTION_PROJECT] = xasprintf("%s-%td", run.value[OPTION_PROJECT],
						      slot - r->slots + 1);
	code = command_run(&run, &e);
	(void)file_write_all(to, (const char *)&slot->cluster, sizeof(slot->cluster));
	if (code < 0)
		cli_print_error(&e);
	(void)fflush(NULL);
	_exit(code < 0 ? SERIES_EXIT_ERROR : code);
}

struct series_answer {
	struct series_preview preview;
	struct err error;
};

static void series_describe_plan(const struct cli *cli, const struct plan *p,
				 struct series_preview *out)
{
	char *label = series_label(cli, p);

	out->seed = p->seed;
	out->about_ns = SERIES_FRAME_NS;
	for (size_t i = 0; i < p->n_phases; i++)
		out->about_ns += p->phases[i].until.kind ? SERIES_WAIT_NS
							 : p->phases[i].for_ns;
	(void)snprintf(out->name, sizeof(out->name), "%s", p->name);
	(void)snprintf(out->label, sizeof(out->label), "%s", label);
	free(label);
}

static const char *series_why_alone(const struct cli *cli, const struct opened *o)
{
	enum data_mode data = DATA_COPY;

	(void)cli_apply_data_mode(cli, &data, &(struct err){0});
	if (!o->compose)
		return "all runs use the same cluster";
	if (data == DATA_IN_PLACE || o->plan.in_place.len)
		return "all runs use your data in place";
	if (o->plan.n_programs)
		return "your programs would meet at the same ports";
	return cli->count[OPTION_JOBS] && checked_has_fixed_address(o)
		       ? "the Compose file has a fixed host port or network"
		       : NULL;
}

[[noreturn]] static void series_preview_in_child(const struct cli *cli,
						 const struct text_list *sets,
						 enum preview_mode mode, int to)
{
	struct cli run = series_single_cli(cli, sets);
	struct series_answer a = {0};
	struct opened o = {0};
	int rc;

	if (mode == PREVIEW_SILENT)
		series_discard_output(STDERR_FILENO);
	run.count[OPTION_QUIET] = 1;
	run.count[OPTION_VERBOSE] = 0;
	rc = lifeline_follow(&a.error);
	if (rc == 0)
		rc = run.value[OPTION_ADOPT]
			     ? open_adopted(&o, &run, &a.error)
			     : check_scenario(&o, &run, run.args[0], &a.error);
	if (rc == 0 && mode == PREVIEW_REFUSES && o.compose)
		rc = outside_confirm(cli, &o, &a.error);
	if (rc == 0 && cli_apply_seed(cli, &o.plan.seed, &a.error) == 0)
		series_describe_plan(cli, &o.plan, &a.preview);
	a.preview.starts_cluster = o.compose != NULL;
	if (rc == 0)
		a.preview.why_alone = series_why_alone(cli, &o);
	if (rc == 0 && o.compose) {
		a.preview.nodes = compose_topology(o.compose)->len +
				  compose_topology(o.compose)->n_aux_services;
		a.preview.reuse_key = reuse_key(&o.plan, compose_topology(o.compose));
	}
	(void)fflush(NULL);
	_exit(!file_write_all(to, (const char *)&a, sizeof(a)));
}

/* ---- in the parent ---- */

static bool series_read_answer(int fd, void *out, size_t len)
{
	size_t got = 0;

	for (ssize_t n; got < len && (n = read(fd, (char *)out + got, len - got)) > 0;)
		got += (size_t)n;
	(void)close(fd);
	return got == len;
}

/* In a process of its own, because the check of the clients starts threads. */
int series_preview(const struct cli *cli, const struct text_list *sets,
		   enum preview_mode mode, struct series_preview *out, struct err *e)
{
	struct series_answer a = {0};
	bool has_answered;
	int ends[2];
	pid_t child;

	(void)fflush(NULL);
	if (pipe(ends) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE, "cannot make a pipe");
	child = lifeline_fork();
	if (child == 0)
		series_preview_in_child(cli, sets, mode, ends[1]);
	(void)close(ends[1]);
	has_answered = series_read_answer(ends[0], &a, sizeof(a));
	if (child > 0)
		(void)waitpid(child, NULL, 0);
	if (!has_answered)
		return err_set(
			e, CODE_NO_RESOURCE,
			"the process that checks the scenario gave no answer; try 'kchaos validate'");
	*out = a.preview;
	*e = a.error;
	return e->kind == ERR_NONE ? 0 : -1;
}

int64_t series_each_ns(const struct series_runner *r)
{
	return r->done ? clock_now(&r->clock) / (int64_t)r->done
		       : r->usual_ns / (int64_t)(r->jobs ? r->jobs : 1);
}

void series_announce(const struct series_runner *r, const char *fmt, ...)
{
	struct strbuf line = STRBUF_INIT;
	va_list ap;

	strbuf_addf(&line, "run %zu", r->done + r->running + 1);
	if (r->all > r->done) {
		int64_t left_ns = series_each_ns(r) * (int64_t)(r->all - r->done);

		strbuf_addf(&line, " of %zu, about %lld min left", r->all,
			    (long long)ns_max((left_ns + 30 * NS_PER_S) / (60 * NS_PER_S),
					      1));
	}
	strbuf_addstr(&line, ": ");
	va_start(ap, fmt);
	strbuf_vaddf(&line, fmt, ap);
	va_end(ap);
	if (!r->is_quiet)
		(void)fprintf(stderr, "%s\n", strbuf_text(&line));
	strbuf_release(&line);
}

int series_start(struct series_runner *r, const struct cli *cli, struct series_turn turn,
		 struct err *e)
{
	struct series_slot *slot = r->slots;
	int ends[2];
	pid_t child;

	while (slot->child)
		slot++;
	slot->cluster.needs_fresh = turn.needs_fresh || r->wants_fresh;
	slot->cluster.is_last = turn.is_last;
	(void)fflush(NULL);
	if (os_pipe(ends) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE, "cannot make a pipe");
	child = lifeline_fork();
	if (child == 0)
		series_run_in_child(r, slot, cli, turn, ends[1]);
	(void)close(ends[1]);
	if (child < 0) {
		(void)close(ends[0]);
		return err_set_errno(e, CODE_NO_RESOURCE,
				     "cannot start a process for the run");
	}
	slot->child = child;
	slot->from_child = ends[0];
	slot->tag = turn.tag;
	r->running++;
	return 0;
}

/* A run has a process group of its own, and gets each signal from here. It tells an echo from a second Ctrl-C. */
static struct series_slot *series_wait_for_any(struct series_runner *r, int *out_status)
{
	for (;;) {
		siginfo_t info;

		for (struct series_slot *s = r->slots; s < r->slots + r->jobs; s++)
			if (s->child && waitpid(s->child, out_status, WNOHANG) != 0)
				return s;
		if (os_wait_signal(&r->signals, &info) <= 0 || info.si_signo == SIGCHLD)
			continue;
		r->is_interrupted = true;
		for (size_t i = 0; i < r->jobs; i++)
			if (r->slots[i].child)
				(void)kill(r->slots[i].child, info.si_signo);
	}
}

int series_wait(struct series_runner *r, size_t *out_tag)
{
	int status = -1;
	struct series_slot *slot = series_wait_for_any(r, &status);
	int code = WIFEXITED(status) ? WEXITSTATUS(status) : SERIES_EXIT_ERROR;
	struct shared_cluster left;

	/* The state of the cluster of a run that was killed is unknown. */
	slot->cluster.key = 0;
	if (series_read_answer(slot->from_child, &left, sizeof(left)))
		slot->cluster = left;
	slot->child = 0;
	*out_tag = slot->tag;
	r->running--;
	r->done++;
	r->failed_in_turn = exit_code_is_verdict(code) ? 0 : r->failed_in_turn + 1;
	return code;
}

int series_run(struct series_runner *r, const struct cli *cli, struct series_turn turn,
	       struct err *e)
{
	if (series_was_interrupted(r))
		return SERIES_EXIT_ERROR;
	return series_start(r, cli, turn, e) < 0 ? -1 : series_wait(r, &turn.tag);
}

bool exit_code_is_verdict(int code)
{
	return code == verdict_exit_code(VERDICT_PASS) ||
	       code == verdict_exit_code(VERDICT_FAIL) ||
	       code == verdict_exit_code(VERDICT_INCONCLUSIVE);
}

bool series_is_stuck(const struct series_runner *r)
{
	return r->failed_in_turn >= SERIES_FAILURES_IN_TURN;
}
