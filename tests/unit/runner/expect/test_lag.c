#include "verdict_kit.h"

static size_t reader;

/* Twenty records a second, acknowledged at once. Those of the second 12 to 14 are received at 14 s, all others after
 * 10 ms. */
static void lag_story(void)
{
	reader = fake_consumer(&judged_run, "ledger", "t");
	for (uint32_t i = 0; i < 600; i++) {
		int64_t at = i * 50;

		(void)fake_acked(&judged_run, checkout, 0, at, at + 1);
		fake_received(&judged_run, reader, checkout, i, 0,
			      at >= 12000 && at < 14000 ? 14000 : at + 11);
	}
}

static struct params *about_lag(const char *field, int64_t n, const char *at)
{
	struct params *p = fake_expect(&judged_run, "lag", FAULT);

	params_set(p, "workload", "ledger", 0);
	params_set(p, field, "x", n);
	params_set(p, "at", at, 0);
	return p;
}

SUITE(VERDICT_FIXTURE);

TEST(a_lag_within_its_limit_passes)
{
	lag_story();
	(void)about_lag("records", 40, "any");
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "at most 40 records behind (ledger)");
	ck_assert_str_eq(said.expect_result[0].observed.en, "40 records behind (ledger)");
}

TEST(a_larger_lag_fails)
{
	lag_story();
	(void)about_lag("records", 39, "any");
	verdict_expect(VERDICT_FAIL);
}

TEST(a_lag_can_be_limited_in_time)
{
	lag_story();
	(void)about_lag("time", MS(1900), "any");
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en, "2.00 s behind (ledger)");
}

TEST(at_the_end_an_earlier_lag_does_not_count)
{
	lag_story();
	(void)about_lag("records", 1, "end");
	verdict_expect(VERDICT_PASS);
}

TEST(records_never_received_still_lag_at_the_end)
{
	lag_story();
	(void)fake_acked(&judged_run, checkout, 0, 20000, 20001);
	(void)about_lag("time", MS(5000), "end");
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en, "10.00 s behind (ledger)");
}

TEST(without_records_a_lag_of_none_proves_nothing)
{
	reader = fake_consumer(&judged_run, "ledger", "t");
	(void)about_lag("records", 0, "any");
	verdict_expect(VERDICT_INCONCLUSIVE);
}

/* Two rejected records, one in each phase. */
static void rejected_story(void)
{
	verdict_load(30000, 30000);
	(void)fake_failed(&judged_run, checkout, 0, 5000, 5010, OUTCOME_REJECTED, 10);
	(void)fake_failed(&judged_run, checkout, 0, 15000, 15010, OUTCOME_REJECTED, 10);
}

TEST(rejected_records_are_counted_in_their_phase)
{
	rejected_story();
	verdict_number(fake_expect(&judged_run, "rejected", FAULT), "at_most", 1);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en, "at most 1 records rejected");
	ck_assert_str_eq(said.expect_result[0].observed.en, "1 records rejected, of 401");
}

TEST(more_rejected_records_than_allowed_fail)
{
	rejected_story();
	verdict_number(fake_expect(&judged_run, "rejected", RUN), "at_most", 1);
	verdict_expect(VERDICT_FAIL);
}
