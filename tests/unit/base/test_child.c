#include "base/child.h"
#include "unit.h"

#include <errno.h>
#include <signal.h>
#include <sys/wait.h>

static struct strbuf out, err;
static pid_t started;

static void end(void)
{
	strbuf_release(&out);
	strbuf_release(&err);
}

static struct child_job job_of(const char *script)
{
	return (struct child_job){.script = script,
				  .out = {.text = &out, .most = 1 << 20},
				  .err = {.text = &err, .most = 1 << 20},
				  .timeout_ns = 20 * NS_PER_S};
}

static void note_start(UNUSED void *arg, pid_t pid)
{
	started = pid;
}

static bool has_printed(UNUSED void *arg)
{
	return out.len > 0;
}

/* A process that was killed may not have been reaped yet; then it has closed its files, but still has its number. */
static bool is_alive(pid_t pid)
{
	struct child_job ps = {
		.argv = (char *[]){(char[]){"sh"}, (char[]){"-c"},
				   (char[]){"sleep 0.1; ps -o stat= -p $0 | grep -qv Z"},
				   (char[16]){0}, NULL}};

	(void)snprintf(ps.argv[3], 16, "%d", (int)pid);
	return child_run(&ps).exit_code == 0;
}

SUITE(.teardown = end);

TEST(outputs_and_the_exit_code_come_back)
{
	struct child_job job = job_of("echo a; echo b >&2; echo c; exit 7");
	struct child_result r = child_run(&job);

	ck_assert_int_eq(r.ending, CHILD_EXITED);
	ck_assert_int_eq(r.exit_code, 7);
	ck_assert_str_eq(strbuf_text(&out), "a\nc\n");
	ck_assert_str_eq(strbuf_text(&err), "b\n");
	strbuf_clear(&out);
	job.joins_outputs = true;
	(void)child_run(&job);
	ck_assert_str_eq(strbuf_text(&out), "a\nb\nc\n");
}

TEST(a_missing_program_is_not_started)
{
	char *argv[] = {(char[]){"kchaos-no-such-program"}, NULL};
	struct child_result r = child_run(&(struct child_job){.argv = argv});

	ck_assert_int_eq(r.ending, CHILD_NOT_STARTED);
	ck_assert_int_eq(r.error, ENOENT);
}

LOOP_TEST(too_much_output_loses_its_end_or_its_start, 2)
{
	struct child_job job = job_of(
		"echo first; head -c 3000000 /dev/zero | tr '\\0' x; echo last");

	job.out = (struct child_output){.text = &out, .most = 7, .keeps_end = _i};
	ck_assert_int_eq(child_run(&job).exit_code, 0);
	ck_assert_str_eq(strbuf_text(&out), _i ? "xxlast\n" : "first\nx");
}

LOOP_TEST(an_input_larger_than_a_pipe_neither_blocks_nor_raises_a_signal, 2)
{
	struct child_job job = job_of(_i ? "cat" : "exit 0");
	struct strbuf input = STRBUF_INIT;

	strbuf_addf(&input, "%500000d", 1);
	job.input = &input;
	ck_assert_int_eq(child_run(&job).ending, CHILD_EXITED);
	ck_assert_uint_eq(out.len, _i ? input.len : 0);
	strbuf_release(&input);
}

TEST(a_program_that_never_pauses_meets_its_time_limit)
{
	struct child_job job = job_of("yes");

	job.timeout_ns = 50 * NS_PER_MS;
	ck_assert_int_eq(child_run(&job).ending, CHILD_TIMED_OUT);
}

TEST(a_cancelled_program_may_clean_up)
{
	struct child_job job = job_of(
		"trap 'echo bye; exit 3' TERM; echo hi; while :; do :; done");
	struct child_result r;

	job.is_cancelled = has_printed;
	r = child_run(&job);
	ck_assert_int_eq(r.ending, CHILD_CANCELLED);
	ck_assert_int_eq(r.exit_code, 3);
}

TEST(one_that_ignores_that_is_killed)
{
	struct child_job job = job_of("trap '' TERM; echo hi; exec sleep 20");
	struct child_result r;

	job.is_cancelled = has_printed;
	r = child_run(&job);
	ck_assert_int_eq(r.exit_code, SIGNAL_EXIT_CODES + SIGKILL);
	ck_assert_int_ge(r.cleanup_ns, 500 * NS_PER_MS);
}

LOOP_TEST(what_it_leaves_behind_does_not_keep_us_waiting, 2)
{
	struct child_job job = job_of("sleep 20 & echo $!");
	pid_t left;

	job.leaves_nothing = _i;
	ck_assert_int_eq(child_run(&job).ending, CHILD_EXITED);
	left = (pid_t)strtol(strbuf_text(&out), NULL, 10);
	ck_assert_int_gt(left, 1);
	ck_assert_int_eq(is_alive(left), !_i);
	if (!_i)
		(void)kill(left, SIGKILL);
}

TEST(one_that_is_never_killed_goes_on)
{
	struct child_job job = job_of("echo hi; exec sleep 20");

	job.is_cancelled = has_printed;
	job.is_never_killed = true;
	job.on_start = note_start;
	ck_assert_int_eq(child_run(&job).ending, CHILD_CANCELLED);
	ck_assert_int_eq(waitpid(started, NULL, WNOHANG), 0);
	(void)kill(started, SIGKILL);
	ck_assert_int_eq(waitpid(started, NULL, 0), started);
}
