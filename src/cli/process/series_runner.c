#include "cli/process/series_runner.h"

#include "base/file.h"
#include "base/layout.h"
#include "base/os.h"
#include "base/str.h"
#include "cli/open/open.h"
#include "cli/open/outside_check.h"
#include "expect/verdict.h"
#include "run/signals.h"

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

void series_begin(struct series_runner *r, const struct cli *cli)
{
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

static NORETURN void series_run_in_child(const struct series_runner *r,
					 const struct cli *cli, struct series_turn turn)
{
	struct cli run = series_single_cli(cli, turn.sets);
	const char *seed = COUNT_TEXT(turn.seed ? *turn.seed & INT64_MAX : 0);
	struct err e = {0};
	int code;

	(void)setpgid(0, 0);
	(void)pthread_sigmask(SIG_SETMASK, &r->mask_before, NULL);
	if (!turn.is_shown)
		series_discard_output(STDOUT_FILENO);
	run.count[OPTION_OUT] = run.count[OPTION_YES] = 1;
	run.value[OPTION_OUT] = turn.dir;
	run.count[OPTION_SEED] = turn.seed != NULL;
	run.value[OPTION_SEED] = seed;
	/* On a terminal the run has its live display. */
	run.count[OPTION_QUIET] = r->is_quiet ||
				  (!turn.is_shown && !isatty(STDERR_FILENO));
	code = command_run(&run, &e);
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

static NORETURN void series_preview_in_child(const struct cli *cli,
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
	rc = run.value[OPTION_ADOPT] ? open_adopted(&o, &run, &a.error)
				     : check_scenario(&o, &run, run.args[0], &a.error);
	if (rc == 0 && mode == PREVIEW_ASKS && o.compose)
		rc = outside_confirm(cli, &o, &a.error);
	if (rc == 0 && cli_apply_seed(cli, &o.plan.seed, &a.error) == 0)
		series_describe_plan(cli, &o.plan, &a.preview);
	a.preview.starts_cluster = o.compose != NULL;
	(void)fflush(NULL);
	_exit(!file_write_all(to, (const char *)&a, sizeof(a)));
}

/* ---- in the parent ---- */

/* In a process of its own, because the check of the clients starts threads. */
int series_preview(const struct cli *cli, const struct text_list *sets,
		   enum preview_mode mode, struct series_preview *out, struct err *e)
{
	struct series_answer a = {0};
	size_t got = 0;
	int ends[2];
	pid_t child;

	(void)fflush(NULL);
	if (pipe(ends) < 0)
		return err_set_errno(e, CODE_NO_RESOURCE, "cannot make a pipe");
	child = fork();
	if (child == 0)
		series_preview_in_child(cli, sets, mode, ends[1]);
	(void)close(ends[1]);
	for (ssize_t n; got < sizeof(a) &&
			(n = read(ends[0], (char *)&a + got, sizeof(a) - got)) > 0;)
		got += (size_t)n;
	(void)close(ends[0]);
	if (child > 0)
		(void)waitpid(child, NULL, 0);
	if (got < sizeof(a))
		return err_set(
			e, CODE_NO_RESOURCE,
			"the process that checks the scenario gave no answer; try 'kchaos validate'");
	*out = a.preview;
	*e = a.error;
	return e->kind == ERR_NONE ? 0 : -1;
}

int64_t series_each_ns(const struct series_runner *r)
{
	return r->done ? clock_now(&r->clock) / (int64_t)r->done : r->usual_ns;
}

void series_announce(const struct series_runner *r, const char *fmt, ...)
{
	struct strbuf line = STRBUF_INIT;
	va_list ap;

	strbuf_addf(&line, "run %zu", r->done + 1);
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
	layout_clean(&line, 0);
	if (!r->is_quiet)
		(void)fprintf(stderr, "%s\n", strbuf_text(&line));
	strbuf_release(&line);
}

/* The run has a process group of its own, and gets each signal from here. It tells an echo from a second Ctrl-C. */
static int series_wait_for_run(struct series_runner *r, pid_t child)
{
	siginfo_t info;
	int status = -1;

	while (waitpid(child, &status, WNOHANG) == 0)
		if (os_wait_signal(&r->signals, &info) > 0 && info.si_signo != SIGCHLD) {
			r->is_interrupted = true;
			(void)kill(child, info.si_signo);
		}
	return WIFEXITED(status) ? WEXITSTATUS(status) : SERIES_EXIT_ERROR;
}

int series_run(struct series_runner *r, const struct cli *cli, struct series_turn turn,
	       struct err *e)
{
	pid_t child;
	int code;

	if (series_was_interrupted(r))
		return SERIES_EXIT_ERROR;
	(void)fflush(NULL);
	child = fork();
	if (child == 0)
		series_run_in_child(r, cli, turn);
	if (child < 0)
		return err_set_errno(e, CODE_NO_RESOURCE,
				     "cannot start a process for the run");
	code = series_wait_for_run(r, child);
	r->done++;
	r->failed_in_turn = exit_code_is_verdict(code) ? 0 : r->failed_in_turn + 1;
	return code;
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
