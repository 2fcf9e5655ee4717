#include "base/base.h"
#include "unit.h"

#include <signal.h>
#include <sys/mman.h>
#include <unistd.h>

#define FIRST  "tests/unit/report/ci/test_github.c"
#define SECOND "tests/unit/run/test_phases.c"

static struct unit_suites all;

static void release(void)
{
	unit_suites_release(&all);
}

static void body(UNUSED int i)
{
}

static int one(void)
{
	return 1;
}

static struct unit_entry test_at(const char *file, int line)
{
	return (struct unit_entry){.test = {"t", body, file, line}, .end = one};
}

static struct unit_entry settings_at(const char *file, int line, struct unit_settings s)
{
	return (struct unit_entry){.test = {.file = file, .line = line}, .settings = s};
}

SUITE(.teardown = release);

TEST(tests_are_in_the_order_of_their_lines_in_a_suite_named_after_the_file)
{
	struct unit_entry entries[] = {test_at(FIRST, 30), test_at(SECOND, 1),
				       test_at(FIRST, 4)};

	unit_suites_make(&all, entries, ARRAY_LEN(entries));
	ck_assert_uint_eq(all.n, 2);
	ck_assert_str_eq(all.items[0].name, "report/ci/github");
	ck_assert_str_eq(all.items[1].name, "run/phases");
	ck_assert_uint_eq(all.items[0].n_tests, 2);
	ck_assert_int_eq(all.items[0].tests[0].test.line, 4);
	ck_assert_int_eq(all.items[0].tests[1].test.line, 30);
	ck_assert_str_eq(strbuf_text(&all.mistakes), "");
}

TEST(settings_hold_until_the_next_ones_or_the_end_of_the_file)
{
	struct unit_entry entries[] = {
		test_at(FIRST, 1),
		settings_at(FIRST, 2, (struct unit_settings){.timeout = 60}),
		test_at(FIRST, 3),
		test_at(FIRST, 4),
		settings_at(FIRST, 5, (struct unit_settings){.is_long = true}),
		test_at(FIRST, 6),
		test_at(SECOND, 7)};

	unit_suites_make(&all, entries, ARRAY_LEN(entries));
	ck_assert_int_eq(all.items[0].tests[0].settings.timeout, 0);
	ck_assert_int_eq(all.items[0].tests[1].settings.timeout, 60);
	ck_assert_int_eq(all.items[0].tests[2].settings.timeout, 60);
	ck_assert_int_eq(all.items[0].tests[3].settings.timeout, 0);
	ck_assert(all.items[0].is_long);
	ck_assert(!all.items[1].is_long);
}

TEST(a_name_makes_a_further_suite_and_skipped_tests_are_in_none)
{
	struct unit_entry entries[] = {
		settings_at(FIRST, 1, (struct unit_settings){.is_skipped = true}),
		test_at(FIRST, 2),
		settings_at(FIRST, 3, (struct unit_settings){.name = "copies"}),
		test_at(FIRST, 4)};

	unit_suites_make(&all, entries, ARRAY_LEN(entries));
	ck_assert_uint_eq(all.n, 1);
	ck_assert_str_eq(all.items[0].name, "report/ci/github:copies");
	ck_assert_uint_eq(all.items[0].n_tests, 1);
}

TEST(an_empty_loop_and_settings_without_a_test_are_mistakes)
{
	struct unit_entry entries[] = {
		test_at(FIRST, 1), settings_at(FIRST, 2, (struct unit_settings){0}),
		settings_at(SECOND, 3, (struct unit_settings){0}),
		settings_at(SECOND, 4, (struct unit_settings){0}), test_at(SECOND, 5)};

	entries[0].first = 1;
	unit_suites_make(&all, entries, ARRAY_LEN(entries));
	ck_assert_str_eq(
		strbuf_text(&all.mistakes),
		"tests/unit/report/ci/test_github.c:1: the loop of t is empty\n"
		"tests/unit/report/ci/test_github.c:2: no test follows this SUITE()\n"
		"tests/unit/run/test_phases.c:3: no test follows this SUITE()\n");
}

static bool is_set_up;

static void set_up_row(void)
{
	ck_assert(!is_set_up);
	is_set_up = true;
}

static void tear_down_row(void)
{
	is_set_up = false;
}

static void fails_in_row_2(int i)
{
	ck_assert(is_set_up);
	ck_assert_int_ne(i, 2);
}

static void dies_in_row_2(int i)
{
	if (i == 2)
		(void)raise(SIGKILL);
}

/* The alarm of the row is brought forward, if there is one. */
static void hangs_in_row_2(int i)
{
	if (i == 2 && alarm(0) > 0)
		(void)raise(SIGALRM);
}

static int four(void)
{
	return 4;
}

static const TFun bodies[] = {fails_in_row_2, dies_in_row_2, hangs_in_row_2};

SUITE(.tags = "dies");

LOOP_TEST(joined_rows_end_at_the_one_that_fails, ARRAY_LEN(bodies))
{
	struct unit_entry e = {
		.test = {"t", bodies[_i], FIRST, 1},
		.end = four,
		.settings = {.setup = set_up_row, .teardown = tear_down_row}};
	struct unit_suite s = {.name = (char[]){"s"}, .tests = &e, .n_tests = 1};
	int *row = mmap(NULL, sizeof(*row), PROT_READ | PROT_WRITE,
			MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	SRunner *sr = srunner_create(unit_joined_rows_for_check(&s, 0, row));

	srunner_run(sr, "s", "t", CK_SILENT);
	ck_assert_int_eq(srunner_ntests_failed(sr), 1);
	ck_assert_int_eq(*row, 2);
	srunner_free(sr);
}
