#include "verdict_kit.h"

static size_t reader;

/* Twenty records a second received 10 ms after they were acknowledged; one of them twice more. */
static void group_story(const char *group)
{
	reader = fake_consumer(&judged_run, "ledger", "t");
	if (group)
		judged_run.run.header.plan.workloads[reader].group = xstrdup(group);
	for (uint32_t i = 0; i < 600; i++) {
		(void)fake_acked(&judged_run, checkout, 0, i * 50, i * 50 + 5);
		fake_received(&judged_run, reader, checkout, i, 0, i * 50 + 15);
	}
	fake_received(&judged_run, reader, checkout, 7, 0, 12000);
	fake_received(&judged_run, reader, checkout, 7, 0, 13000);
}

static struct params *about_group(const char *kind, const char *limit, int64_t n)
{
	struct params *p = fake_expect(&judged_run, kind, FAULT);

	params_set(p, "workload", "ledger", 0);
	verdict_number(p, limit, n);
	return p;
}

SUITE(VERDICT_FIXTURE);

TEST(few_enough_repeats_pass)
{
	group_story("g");
	(void)about_group("redelivered", "at_most", 2);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "at most 2 records delivered again (ledger)");
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "2 records delivered again (ledger)");
}

TEST(too_many_repeats_fail)
{
	group_story("g");
	(void)about_group("redelivered", "at_most", 1);
	verdict_expect(VERDICT_FAIL);
}

TEST(a_rebalance_that_must_come_and_does_not_fails)
{
	group_story("g");
	(void)about_group("rebalances", "at_least", 1);
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en, "0 rebalances (ledger)");
}

TEST(without_a_group_nothing_is_known_of_rebalances)
{
	group_story(NULL);
	(void)about_group("rebalances", "at_most", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
}
