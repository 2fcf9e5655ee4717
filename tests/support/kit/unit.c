#include "unit.h"
#include "base/base.h"
#include "base/err.h"
#include "sanitizer.h"
#include "scratch.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __GLIBC__
#include <nss.h>
#endif

enum { PER_PROCESSOR = 4 }; /* short suites at once: most of them mostly wait */

struct suite {
	const struct unit_suite *tests;
	pid_t runner; /* 0: not running */
	FILE *output; /* of the runner and its tests */
};

struct result {
	int passed, failed;
	int row;          /* of the test that runs its rows in one process */
	bool is_complete; /* else the runner died */
};

static struct unit_suites registered;
static struct suite *suites;
static size_t n_suites;
static struct result *results; /* one per suite, in memory that the runners share */

static void must(bool ok, const char *what)
{
	if (ok)
		return;
	perror(what);
	abort();
}

/* The variables by which check runs only some of the tests. */
static const char *const filters[] = {"CK_RUN_SUITE", "CK_RUN_CASE", "CK_INCLUDE_TAGS",
				      "CK_EXCLUDE_TAGS"};

static void show_unmatched_filters(void)
{
	(void)printf("unit: no test matches");
	for (size_t i = 0; i < ARRAY_LEN(filters); i++)
		if (getenv(filters[i]))
			(void)printf(" %s='%s'", filters[i], getenv(filters[i]));
	(void)printf("\n");
}

static bool does_fork(void)
{
	const char *mode = getenv("CK_FORK");

	return !mode || strcmp(mode, "no") != 0;
}

/* A process costs more than most rows. With a sanitizer each row has its own, which shows that none needs another. */
static bool joins_rows(const struct unit_entry *e)
{
	return !UNIT_IS_SANITIZED && does_fork() && !e->settings.tags &&
	       e->end() - e->first > 1;
}

/* Returns the first row that has not run. */
static int run_joined_rows(const struct unit_suite *s, size_t test, struct result *r)
{
	const struct unit_entry *e = &s->tests[test];
	SRunner *sr = srunner_create(unit_joined_rows_for_check(s, test, &r->row));
	int next = e->end();

	r->row = e->first;
	srunner_run_all(sr, CK_SILENT);
	if (srunner_ntests_failed(sr)) {
		TestResult **failures = srunner_failures(sr);

		(void)printf("%s:%d:F:%s:%s:%d: %s\n", tr_lfile(*failures),
			     tr_lno(*failures), s->name, e->test.name, r->row,
			     tr_msg(*failures));
		free(failures);
		r->failed++;
		r->passed += r->row - e->first;
		next = r->row + 1;
	} else if (srunner_ntests_run(sr)) {
		r->passed += r->row + 1 - e->first;
		next = r->row + 1; /* a row may have ended the process well */
	}
	srunner_free(sr);
	return next;
}

static void run_rows_apart(const struct unit_suite *s, size_t test, int first,
			   struct result *r)
{
	SRunner *sr = srunner_create(unit_test_for_check(s, test, first));

	srunner_run_all(sr, CK_SILENT);
	r->failed += srunner_ntests_failed(sr);
	r->passed += srunner_ntests_run(sr) - srunner_ntests_failed(sr);
	if (srunner_ntests_failed(sr))
		srunner_print(sr, CK_NORMAL);
	srunner_free(sr);
}

static void run_suite(size_t i)
{
	const struct unit_suite *s = suites[i].tests;

	for (size_t k = 0; k < s->n_tests; k++) {
		const struct unit_entry *e = &s->tests[k];
		int row = joins_rows(e) ? run_joined_rows(s, k, &results[i]) : e->first;

		if (row < e->end())
			run_rows_apart(s, k, row, &results[i]);
		(void)fflush(stdout); /* else the next test would print it again */
	}
	results[i].is_complete = true;
}

static bool is_filtered_out(const char *filter, const char *name)
{
	return getenv(filter) && strcmp(getenv(filter), name) != 0;
}

/* Each suite that check would leave out would cost a process. */
static bool is_chosen(const struct unit_suite *s)
{
	if (is_filtered_out("CK_RUN_SUITE", s->name))
		return false;
	for (size_t i = 0; i < s->n_tests; i++)
		if (!is_filtered_out("CK_RUN_CASE", s->tests[i].test.name))
			return true;
	return false;
}

/* Whoever ends this program ends its runners, and they their tests. */
static void end_runners(int signal_number)
{
	for (size_t i = 0; i < n_suites; i++)
		if (suites[i].runner)
			(void)kill(suites[i].runner, signal_number);
	(void)signal(signal_number, SIG_DFL);
	(void)raise(signal_number);
}

static void on_end(void (*handler)(int))
{
	(void)signal(SIGINT, handler);
	(void)signal(SIGTERM, handler);
}

/* In a process of its own, the runner. */
static void start_suite(size_t i)
{
	struct suite *s = &suites[i];

	s->output = tmpfile();
	must(s->output != NULL, "tmpfile");
	(void)fflush(NULL);
	s->runner = fork();
	must(s->runner >= 0, "fork");
	if (s->runner)
		return;
	on_end(SIG_DFL);
	(void)setpgid(0, 0); /* check passes signals on to its whole group */
	must(dup2(fileno(s->output), STDOUT_FILENO) >= 0, "dup2");
	must(dup2(fileno(s->output), STDERR_FILENO) >= 0, "dup2");
	run_suite(i);
	exit(EXIT_SUCCESS);
}

static void show_output(struct suite *s)
{
	char bytes[4096];
	size_t n;

	rewind(s->output);
	while ((n = fread(bytes, 1, sizeof(bytes), s->output)) > 0)
		(void)fwrite(bytes, 1, n, stdout);
	(void)fclose(s->output);
}

/* Waits until one of the runners has ended, and returns its suite. */
static const struct unit_suite *await_suite(void)
{
	int status;
	pid_t pid = wait(&status);
	size_t i = 0;

	must(pid > 0, "wait");
	while (i < n_suites && suites[i].runner != pid)
		i++;
	must(i < n_suites, "a runner that was not started");
	suites[i].runner = 0;
	if (!results[i].is_complete || status != 0) {
		(void)fprintf(
			suites[i].output,
			"unit: the process that ran the suite %s ended with status %#x\n",
			suites[i].tests->name, (unsigned)status);
		results[i].failed++;
	}
	if (!results[i].failed)
		show_output(&suites[i]);
	return suites[i].tests;
}

/* The long ones all begin at once. They mostly wait, and the short ones use the processors meanwhile. */
static void run_side_by_side(void)
{
	size_t room = PER_PROCESSOR * (size_t)sysconf(_SC_NPROCESSORS_ONLN), ended = 0;

	for (size_t i = 0; i < n_suites; i++)
		if (suites[i].tests->is_long)
			start_suite(i);
	for (size_t i = 0; i < n_suites; i++) {
		if (suites[i].tests->is_long)
			continue;
		for (; room == 0; ended++)
			room += !await_suite()->is_long;
		start_suite(i);
		room--;
	}
	for (; ended < n_suites; ended++)
		(void)await_suite();
	/* Failures come last, so that the end of a log has all of them. */
	for (size_t i = 0; i < n_suites; i++)
		if (results[i].failed)
			show_output(&suites[i]);
}

static void run_all(void)
{
	if (!does_fork()) { /* for a debugger */
		for (size_t i = 0; i < n_suites; i++)
			run_suite(i);
		return;
	}
	/* Time limits are for tests that hang; on a busy machine or with a sanitizer, others take long, too. */
	(void)setenv("CK_TIMEOUT_MULTIPLIER", UNIT_IS_SANITIZED ? "12" : "4", 0);
	on_end(end_runners);
	run_side_by_side();
}

/* Without a network an unknown name would be "try again", not unknown. */
static void ask_no_name_server(void)
{
#ifdef __GLIBC__
	must(__nss_configure_lookup("hosts", "files") == 0, "hosts: files");
#endif
}

static void list_suites(void)
{
	unit_registered_suites(&registered);
	suites = calloc(registered.n, sizeof(*suites));
	must(suites != NULL, "calloc");
	for (size_t i = 0; i < registered.n; i++)
		if (is_chosen(&registered.items[i]))
			suites[n_suites++].tests = &registered.items[i];
}

int main(void)
{
	int passed = 0, failed = 0;

	err_is_strict = true;
	list_suites();
	results = mmap(NULL, registered.n * sizeof(*results), PROT_READ | PROT_WRITE,
		       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	must(results != MAP_FAILED, "mmap");
	ask_no_name_server();
	scratch_begin();
	run_all();
	scratch_end();
	for (size_t i = 0; i < n_suites; i++) {
		passed += results[i].passed;
		failed += results[i].failed;
	}
	if (registered.mistakes.len) {
		(void)fputs(strbuf_text(&registered.mistakes), stdout);
		failed++;
	}
	if (passed + failed == 0) {
		show_unmatched_filters();
		failed++;
	}
	(void)printf("unit: %d passed, %d failed\n", passed, failed);
	return failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
