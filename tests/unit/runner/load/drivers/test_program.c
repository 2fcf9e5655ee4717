/* Programs of the user as clients: their output, their ends, and that none is left behind. */
#include "await.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/secret.h"
#include "base/spawn.h"
#include "load_kit.h"
#include "runner/load/drivers/program_process.h"
#include "unit.h"

#include <signal.h>
#include <sys/wait.h>

static struct bench bench;

static void begin(void)
{
	bench_open(&bench);
}

static void end(void)
{
	bench_close(&bench);
	secret_forget_all();
}

static struct workload_plan *add_program(const char *command)
{
	struct workload_plan *w = GROW(bench.plan.programs, bench.plan.n_programs);

	*w = (struct workload_plan){.name = xstrdup("app"),
				    .kind = WORKLOAD_PROGRAM,
				    .client = xstrdup("program"),
				    .target = xstrdup(command),
				    .dir = xstrdup(bench.dir)};
	return w;
}

static bool file_has(const char *name, const char *part)
{
	char *text;
	bool has;

	if (bench.record)
		record_flush(bench.record);
	text = bench_text(&bench, name);
	has = strstr(text, part) != NULL;
	free(text);
	return has;
}

#define LOG "logs/app.program.log"

static void change(enum client_state want, const char *says)
{
	const struct client_change c = {
		.workload = "app", .member = ALL_MEMBERS, .want = want};
	struct strbuf done = STRBUF_INIT;
	struct err e = {0};
	int64_t at_ns = 0;

	(void)load_change_clients(bench.load, &c, &done, &at_ns, &e);
	ck_assert_msg(strstr(e.kind ? e.msg : strbuf_text(&done), says), "%s%s", e.msg,
		      strbuf_text(&done));
	strbuf_release(&done);
}

SUITE(.setup = begin, .teardown = end);

TEST(an_end_is_told_with_the_last_message)
{
	struct err e = {0};

	secret_add("hunter2222", NULL);
	add_program(
		"test -f load.jsonl && echo \"to $KCHAOS_BOOTSTRAP\"; echo password=hunter2222 >&2; printf '  at main'; exit 3");
	bench_start(&bench);
	AWAIT(load_check_programs(bench.load, &e) < 0);
	ck_assert_int_eq(e.code, CODE_PROGRAM_ENDED);
	ck_assert_msg(strstr(e.msg, "exit code 3; its output ends with: password=***"),
		      "%s", e.msg);
	ck_assert(file_has(LOG, " out to 127.0.0.1:") && file_has(LOG, "  at main\n"));
	ck_assert(!file_has(LOG, "hunter"));
}

TEST(a_finished_program_runs_again_only_by_name)
{
	struct err e = {0};

	add_program("echo once >>runs; test $(wc -l <runs) = 1 || echo again")
		->is_finite = true;
	bench_start(&bench);
	bench_begin(&bench);
	AWAIT(file_has("load.jsonl", "\"event\":\"program\""));
	ck_assert_int_eq(load_check_programs(bench.load, &e), 0);
	change(CLIENT_PAUSED, "it has ended by itself");
	change(CLIENT_RUNNING, "runs again");
	AWAIT(file_has(LOG, "again"));
}

TEST(a_stop_waits_for_the_children_of_the_shell)
{
	add_program(
		"sh -c 'trap \"sleep 0.3; echo flushed; exit\" TERM; echo up; while :; do sleep 0.05; done'; echo never");
	bench_start(&bench);
	bench_begin(&bench);
	AWAIT(file_has(LOG, "up"));
	change(CLIENT_PAUSED, "app-0");
	change(CLIENT_STOPPED, "app-0");
	ck_assert(file_has(LOG, "flushed") && file_has("load.jsonl", "stopped"));
	ck_assert(!file_has("load.jsonl", "\"event\":\"program\""));
	change(CLIENT_RUNNING, "runs again");
	change(CLIENT_KILLED, "app-0");
	ck_assert(file_has("load.jsonl", "killed"));
}

TEST(consumers_are_stopped_after_the_others)
{
	add_program("echo up; exec sleep 99")->program_role = PROGRAM_CONSUMER;
	bench_start(&bench);
	bench_begin(&bench);
	AWAIT(file_has(LOG, "up"));
	(void)load_drain(bench.load, 0);
	load_stop_programs(bench.load, false);
	ck_assert(!file_has("load.jsonl", "stop"));
	load_stop_programs(bench.load, true);
	ck_assert(file_has("load.jsonl", "stopped"));
}

static void tell_line(void *arg, const char *line)
{
	(void)dprintf(*(int *)arg, "%s\n", line);
}

/* With _i, the program is paused first. On Linux it is in a further group, which `timeout` makes. */
LOOP_TEST(a_program_ends_when_kchaos_is_killed, 2)
{
	char text[32] = "";
	int ends[2];
	pid_t pid;
	long group;

	ck_assert_int_eq(pipe(ends), 0);
	pid = fork();
	if (pid == 0) {
		const struct program_spec spec = {
			os_has_containers()
				? "timeout 99 sh -c 'trap \"\" TERM HUP; echo $PPID; sleep 99'; :"
				: "trap '' TERM HUP; sleep 99 & echo $$; wait",
			"/",
			environ,
			tell_line,
			&ends[1],
			_i == 1,
			false};
		struct err e = {0};
		struct program_process *p = program_process_start(&spec, &e);

		while (p && program_process_poll(p, 20))
			;
		_exit(1);
	}
	ck_assert_int_gt(read(ends[0], text, sizeof(text) - 1), 0);
	group = strtol(text, NULL, 10);
	ck_assert_int_gt(group, 1);
	ck_assert_int_eq(kill((pid_t)-group, _i ? SIGSTOP : 0), 0);
	ck_assert_int_eq(kill(pid, SIGKILL), 0);
	ck_assert_int_eq(waitpid(pid, NULL, 0), pid);
	AWAIT(kill((pid_t)-group, 0) < 0);
	(void)close(ends[0]);
	(void)close(ends[1]);
}

TEST(a_stop_reaches_the_other_groups_of_its_session)
{
	add_program(
		os_has_containers()
			? "timeout 99 sh -c 'trap \"echo flushed; exit\" TERM; echo up; while :; do sleep 0.05; done'; :"
			: "trap 'echo flushed; exit' TERM; echo up; while :; do sleep 0.05; done");
	bench_start(&bench);
	bench_begin(&bench);
	AWAIT(file_has(LOG, "up"));
	change(CLIENT_STOPPED, "app-0");
	ck_assert(file_has(LOG, "flushed"));
}
