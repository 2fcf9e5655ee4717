#include "verdict_kit.h"

static void check_ended(int phase, int exit_code, const char *error)
{
	struct params *p = fake_expect(&judged_run, "command", phase);
	struct event ev = EVENT(CHECK, MS(31000));

	params_set(p, "run", "python3 check.py\nrm out", 0);
	verdict_duration(p, "timeout", 500);
	ev.action = (int)judged_run.run.header.plan.n_expects - 1;
	ev.late_ns = MS(500);
	ev.exit_code = exit_code;
	ev.text = xstrdup("212 orders\n28 missing");
	ev.name = xstrdup_or_null(error);
	fake_event(&judged_run, ev);
}

static const struct {
	int exit_code;
	enum verdict verdict;
	const char *error, *sentence;
} results[] = {
	{0, VERDICT_PASS, NULL, "exit code 0"},
	{1, VERDICT_FAIL, NULL, "command 'python3 check.py ...' failed: exit code 1"},
	{137, VERDICT_FAIL, NULL, "exit code 137"},
	{-1, VERDICT_FAIL, NULL, "so it was killed"},
	{127, VERDICT_INCONCLUSIVE, NULL, "did not find"},
	{-1, VERDICT_INCONCLUSIVE, "cannot run /bin/sh", "cannot run /bin/sh"},
};

SUITE(VERDICT_FIXTURE);

LOOP_TEST(the_exit_code_decides, ARRAY_LEN(results))
{
	check_ended(RUN, results[_i].exit_code, results[_i].error);
	verdict_expect(results[_i].verdict);
	ck_assert_msg(strstr(said.sentence.en, results[_i].sentence), "%s",
		      said.sentence.en);
}

TEST(a_failure_has_its_output_and_voids_nothing)
{
	verdict_load(30000, 30000);
	verdict_number(fake_expect(&judged_run, "available", RUN), "at_least", 990000);
	check_ended(STEADY, 0, NULL);
	check_ended(FAULT, 1, NULL);
	ck_assert_int_eq(verdict_judge(false)->verdict, VERDICT_PASS);
	ck_assert_int_eq(said.expect_result[1].verdict, VERDICT_PASS);
	ck_assert_ptr_null(said.expect_result[1].output);
	ck_assert_str_eq(said.expect_result[2].output, "212 orders\n28 missing");
	ck_assert_int_eq(said.overall, VERDICT_FAIL);
}

TEST(a_command_that_did_not_run_is_inconclusive)
{
	params_set(fake_expect(&judged_run, "command", RUN), "run", "true", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

/* The exit codes before and after the fault at 10 s; -2: it was not run then. */
static const struct {
	int before, after;
	enum verdict verdict;
	const char *sentence;
} invariants[] = {
	{0, 0, VERDICT_PASS, "exit code 0"},
	{0, 1, VERDICT_FAIL, "invariant './books': it broke after 'fault'"},
	{0, -2, VERDICT_INCONCLUSIVE, "did not finish its work after 'fault'"},
	{-2, -2, VERDICT_INCONCLUSIVE, "ended before the command"},
};

LOOP_TEST(an_invariant_must_hold_after_the_last_fault, ARRAY_LEN(invariants))
{
	params_set(fake_expect(&judged_run, "invariant", RUN), "run", "./books", 0);
	fake_action(&judged_run, "kill", 1, 10000, 10100);
	for (int i = 0; i < 2; i++) {
		struct event ev = EVENT(CHECK, MS(i ? 30500 : 9000));

		ev.action = 0;
		ev.exit_code = i ? invariants[_i].after : invariants[_i].before;
		if (ev.exit_code >= 0)
			fake_event(&judged_run, ev);
	}
	verdict_expect(invariants[_i].verdict);
	ck_assert_msg(strstr(said.sentence.en, invariants[_i].sentence), "%s",
		      said.sentence.en);
}
