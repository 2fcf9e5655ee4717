#include "proc.h"
#include "runner/run/watchdog.h"
#include "scratch.h"
#include "unit.h"

#include "base/mem.h"
#include "base/os.h"
#include "base/strbuf.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

/* What the watchdog says goes to its standard error, which the tests read to its end: that comes when
 * both kchaos (a child of the test) and the watchdog (a child of that) are gone. */
static char *dir;

static void make_dir(void)
{
	dir = scratch_dir();
}

static void forget_dir(void)
{
	free(dir);
}

static int open_files(void)
{
	int n = 0;

	for (int fd = 0; fd < 256; fd++)
		n += fcntl(fd, F_GETFD) >= 0;
	return n;
}

/* In lists of processes; where it cannot be set, it is taken for right. */
static void read_name(char name[32])
{
	FILE *f = os_has_containers() ? fopen("/proc/self/comm", "re") : NULL;

	(void)snprintf(name, 32, "kchaos-watchdog");
	if (f) {
		name[0] = '\0';
		if (fgets(name, 32, f))
			name[strcspn(name, "\n")] = '\0';
		(void)fclose(f);
	}
}

static void act(const struct watched_run *w)
{
	char name[32];

	read_name(name);
	watched_run_log(w, CODE_NONE, "%s %s begun %d keep %d%s", w->project,
			strcmp(w->dir, dir) == 0 ? "DIR" : w->dir, w->begun, w->keep,
			w->adopted ? " adopted" : "");
	/* standard input, output and error, the pipe, and the log */
	watched_run_log(w, CODE_KCHAOS_DIED, "%s leads its session %d, open files %d",
			name, getsid(0) == getpid(), open_files());
}

typedef void kchaos_fn(struct watchdog *w);

static char *read_to_end(int fd)
{
	struct strbuf b = STRBUF_INIT;
	char bytes[256];
	ssize_t n;

	while ((n = read(fd, bytes, sizeof(bytes))) > 0)
		strbuf_add(&b, bytes, (size_t)n);
	(void)close(fd);
	return strbuf_detach(&b);
}

/* A kchaos that does so; what its watchdog said. Caller frees. */
static char *watchdog_of(kchaos_fn *body)
{
	struct err e = {0};
	int ends[2], status;
	pid_t pid;

	ck_assert_int_eq(os_pipe(ends), 0);
	pid = fork();
	if (pid == 0) {
		(void)dup2(ends[1], STDERR_FILENO);
		body(watchdog_start(act, &e));
		_exit(0);
	}
	(void)close(ends[1]);
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	return read_to_end(ends[0]);
}

static void told_everything(struct watchdog *w)
{
	watchdog_follow(w, "kc-1", dir);
	watchdog_begin(w);
	watchdog_keep(w);
}

static void was_lent(struct watchdog *w)
{
	watchdog_follow(w, "kc-1", dir);
	watchdog_adopted(w);
	watchdog_begin(w);
	(void)raise(SIGKILL);
}

static void in_order(struct watchdog *w)
{
	told_everything(w);
	watchdog_end(w);
}

static void exits(struct watchdog *w)
{
	watchdog_follow(w, "kc-1", dir);
	watchdog_begin(w);
}

static void is_killed(struct watchdog *w)
{
	told_everything(w);
	(void)raise(SIGKILL);
}

static void is_killed_early(struct watchdog *w)
{
	watchdog_follow(w, "kc-1", dir);
	(void)raise(SIGKILL);
}

static void is_killed_at_once(UNUSED struct watchdog *w)
{
	(void)raise(SIGKILL);
}

static void check_says(kchaos_fn *body, const char *want)
{
	char *said = watchdog_of(body);

	ck_assert_str_eq(said, want);
	free(said);
}

#define ABOUT_ITSELF(files)                                                       \
	"kchaos watchdog: kchaos-watchdog leads its session 1, open files " files \
	" [K657]\n"

SUITE(.setup = make_dir, .teardown = forget_dir);

TEST(an_orderly_end_is_no_business_of_the_watchdog)
{
	check_says(in_order, "");
}

TEST(a_killed_kchaos_is_followed_up)
{
	check_says(is_killed,
		   "kchaos watchdog: kc-1 DIR begun 1 keep 1\n" ABOUT_ITSELF("5"));
}

TEST(that_the_cluster_is_adopted_is_known)
{
	check_says(
		was_lent,
		"kchaos watchdog: kc-1 DIR begun 1 keep 0 adopted\n" ABOUT_ITSELF("5"));
}

TEST(an_exit_without_a_good_bye_is_one_like_a_kill)
{
	check_says(exits, "kchaos watchdog: kc-1 DIR begun 1 keep 0\n" ABOUT_ITSELF("5"));
}

TEST(before_the_cluster_was_begun_it_knows_that)
{
	check_says(is_killed_early,
		   "kchaos watchdog: kc-1 DIR begun 0 keep 0\n" ABOUT_ITSELF("4"));
}

TEST(before_there_is_a_project_it_goes_without_a_word)
{
	check_says(is_killed_at_once, "");
}

TEST(what_it_says_is_in_the_run_directory_too)
{
	char *log = xasprintf("%s/watchdog.log", dir), *text;
	int fd;

	free(watchdog_of(exits));
	fd = open(log, O_RDONLY | O_CLOEXEC);
	ck_assert_int_ge(fd, 0);
	text = read_to_end(fd);
	ck_assert_ptr_nonnull(strstr(text, "Z kc-1 DIR begun 1 keep 0\n"));
	free(text);
	free(log);
}

/* Room for the pipe, and for no copy of its ends above those of standard input and output. */
TEST(without_room_for_its_pipe_it_says_so)
{
	struct err e = {0};
	int status;
	pid_t pid = fork();

	if (pid == 0) {
		while (open("/dev/null", O_RDONLY | O_CLOEXEC) >= 0)
			;
		(void)close(STDIN_FILENO);
		(void)close(STDOUT_FILENO);
		_exit(watchdog_start(act, &e) == NULL && e.code == CODE_NO_RESOURCE ? 0
										    : 1);
	}
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	ck_assert_int_eq(status, 0);
}

/* The only child of this process; 0: none. */
static pid_t child(void)
{
	char *path = xasprintf("/proc/self/task/%d/children", (int)getpid());
	FILE *f = fopen(path, "re");
	char line[32] = "";
	long pid = 0;

	if (f && fgets(line, sizeof(line), f))
		pid = strtol(line, NULL, 10);
	if (f)
		(void)fclose(f);
	free(path);
	return (pid_t)pid;
}

static void has_closed_its_input_and_output(UNUSED struct watchdog *w)
{
	struct err e = {0};

	watchdog_end(w);
	(void)close(STDIN_FILENO);
	(void)close(STDOUT_FILENO);
	exits(watchdog_start(act, &e));
}

TEST(started_without_standard_files_it_works_all_the_same)
{
	check_says(has_closed_its_input_and_output,
		   "kchaos watchdog: kc-1 DIR begun 1 keep 0\n" ABOUT_ITSELF("5"));
}

TEST(without_a_watchdog_everything_is_accepted)
{
	told_everything(NULL);
	watchdog_end(NULL);
}

static void is_killed_between_runs(struct watchdog *w)
{
	told_everything(w);
	watchdog_forget(w);
	(void)raise(SIGKILL);
}

static void is_killed_in_second_run(struct watchdog *w)
{
	told_everything(w);
	watchdog_forget(w);
	watchdog_follow(w, "kc-2", dir);
	(void)raise(SIGKILL);
}

TEST(it_follows_one_run_after_the_other)
{
	char *said = watchdog_of(is_killed_in_second_run);

	ck_assert_ptr_nonnull(strstr(said, "kc-2 DIR begun 0 keep 0"));
	free(said);
	check_says(is_killed_between_runs, "");
}

SUITE(.setup = make_dir, .teardown = forget_dir, .is_skipped = !unit_has_proc());

/* What a terminal sends to everybody in it, and what `kill` sends. */
static void sends_it_signals(struct watchdog *w)
{
	static const int signals[] = {SIGINT, SIGHUP, SIGTERM, SIGQUIT};
	pid_t pid = child();

	/* It leaves our session when it has begun to ignore them. */
	while (pid && getsid(pid) != pid)
		(void)usleep(1000);
	for (size_t i = 0; i < ARRAY_LEN(signals) && pid; i++)
		(void)kill(pid, signals[i]);
	if (pid) /* else nothing is said, and the test fails */
		exits(w);
	(void)raise(SIGKILL);
}

TEST(signals_do_not_end_it)
{
	check_says(sends_it_signals,
		   "kchaos watchdog: kc-1 DIR begun 1 keep 0\n" ABOUT_ITSELF("5"));
}
