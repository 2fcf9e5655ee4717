#include "verdict_kit.h"

#include "model/run/event.h"

static void end_early(void)
{
	struct event gave_up = EVENT(RUN, MS(10000));

	event_set_fact(&gave_up,
		       FACT(OVERLOADED, "responses to 'checkout' took up to 9 s"));
	fake_event(&judged_run, gave_up);
}

SUITE(VERDICT_FIXTURE);

TEST(a_miss_before_the_first_action_is_no_failure)
{
	verdict_load(2000, 9000);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least", 900000);
	end_early();
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(said.expect_result[0].code, CODE_OVERLOADED);
	ck_assert_ptr_nonnull(
		strstr(said.expect_result[0].observed.en, "in time")); /* still shown */
	ck_assert_ptr_nonnull(strstr(said.remark.en, "took up to 9 s"));
	ck_assert_ptr_nonnull(strstr(said.fix.en, "lower the rates"));
	ck_assert_ptr_nonnull(strstr(said.sentence.en, "[K913]"));
}

TEST(a_run_that_ended_early_never_passes)
{
	verdict_load(30000, 30000);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least", 900000);
	end_early();
	ck_assert_int_eq(verdict_judge(false)->verdict, VERDICT_PASS);
	ck_assert_int_eq(said.overall, VERDICT_INCONCLUSIVE);
}

/* As runs of earlier versions, and those that only measure. */
TEST(a_run_that_went_on_fails_as_ever)
{
	verdict_load(2000, 9000);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least", 900000);
	verdict_expect(VERDICT_FAIL);
}

/* What was lost is lost on a busy machine, too. */
TEST(a_miss_after_an_unserved_start_is_no_finding)
{
	verdict_load(2000, 29000);
	fake_action(&judged_run, "kill", 1, 12000, 12100);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least", 900000);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 900000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(said.expect_result[0].code, CODE_OVERLOADED);
	ck_assert_int_eq(said.expect_result[1].code, CODE_OVERLOADED);
	ck_assert_int_eq(said.overall, VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(strstr(said.sentence.en, "before anything was done"));
}

TEST(a_miss_after_a_served_start_is_a_failure)
{
	verdict_load(12000, 29000);
	fake_action(&judged_run, "kill", 1, 12000, 12100);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 900000);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least", 900000);
	verdict_expect(VERDICT_FAIL);
}

static const struct {
	const char *kind, *limit;
	int64_t value;
	int phase; /* in which it is stated */
	bool is_unserved;
} wants[] = {
	{"available", "at_least", 900000, STEADY, true},
	{"available", "at_least", 900000, FAULT, false}, /* that is not asked for */
	{"available", "at_least", 100000, STEADY, false},
	{"available", "at_most", 0, STEADY, false}, /* served too well is a finding */
	{"outage", "at_most", MS(1000), STEADY, true},
	{"outage", "at_least", MS(20000), STEADY, false},
	{"throughput", "at_least", 1000000, STEADY, true},
	{"controller_changes", "at_least", 1, STEADY, false},
};

LOOP_TEST(only_a_load_that_is_not_served_ends_a_run, ARRAY_LEN(wants))
{
	verdict_load(2000, 9000);
	verdict_number(fake_expect(&judged_run, wants[_i].kind, wants[_i].phase),
		       wants[_i].limit, wants[_i].value);
	(void)verdict_judge(false);
	ck_assert_int_eq(verdicts_unserved(&said, STEADY) != NULL, wants[_i].is_unserved);
}
