#include "verdict_kit.h"

/* ---- available ---- */

SUITE(VERDICT_FIXTURE);

TEST(the_share_of_records_in_time_is_judged)
{
	verdict_load(12000, 14250); /* 40 of 400 are late */
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 850000);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "at least 85% of scheduled records succeeded in time (produce)");
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "90.000% (checkout, 360 of 400 in time)");
}

TEST(too_small_a_share_fails)
{
	verdict_load(12000, 14250);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 999000);
	verdict_expect(VERDICT_FAIL);
}

TEST(everything_in_time_is_not_close_to_all)
{
	verdict_load(12000, 12050);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 1000000);
	ck_assert_int_eq(verdict_judge(true)->verdict, VERDICT_PASS);
}

TEST(one_record_more_or_less_is_close)
{
	verdict_load(12000, 14250);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 901000);
	ck_assert(verdict_judge(false)->close);
}

TEST(demanded_unavailability_passes_when_seen)
{
	fake_load(&judged_run, checkout, 0, 0, 10000, 50, 5);
	fake_stalled(&judged_run, checkout, 0, 10000, 30000, 50, 31000);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_most", 10000);
	verdict_expect(VERDICT_PASS);
}

TEST(demanded_unavailability_fails_when_served)
{
	verdict_load(12000, 15000);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_most", 10000);
	verdict_expect(VERDICT_FAIL);
}

TEST(demanded_unavailability_is_refused_when_demand_was_thin)
{
	fake_load(&judged_run, checkout, 0, 0, 10000, 50, 5);
	for (int i = 0; i < 9; i++)
		(void)fake_failed(&judged_run, checkout, 0, 11000 + i, 29000,
				  OUTCOME_UNKNOWN, -192);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_most", 10000);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_partition_has_a_share_of_its_own)
{
	struct params *p = fake_expect(&judged_run, "available", FAULT);

	verdict_load(12000, 20000);
	fake_load(&judged_run, checkout, 1, 0, 30000, 50, 5);
	verdict_number(p, "partition", 1);
	verdict_number(p, "at_least", 1000000);
	verdict_expect(VERDICT_PASS);
}

/* ---- latency, throughput ---- */

TEST(percentiles_within_their_limits_pass)
{
	struct params *p = fake_expect(&judged_run, "latency", STEADY);

	verdict_load(12000, 15000);
	verdict_duration(p, "p99", 20);
	verdict_duration(p, "max", 30);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "p99 at most 20 ms, max at most 30 ms (produce)");
}

TEST(one_percentile_over_its_limit_fails)
{
	struct params *p = fake_expect(&judged_run, "latency", FAULT);

	verdict_load(12000, 15000);
	verdict_duration(p, "p50", 20);
	verdict_duration(p, "p99", 20);
	verdict_expect(VERDICT_FAIL);
	ck_assert_ptr_nonnull(strstr(said.expect_result[0].observed.en, "p99"));
}

TEST(a_percentile_within_a_buckets_width_is_close)
{
	verdict_load(12000, 12050);
	verdict_number(fake_expect(&judged_run, "latency", STEADY), "p99", MS(5) + 1000);
	ck_assert(verdict_judge(false)->close);
}

TEST(without_served_records_there_is_no_latency)
{
	fake_load(&judged_run, checkout, 0, 0, 10000, 50, 5);
	(void)fake_failed(&judged_run, checkout, 0, 11000, 20000, OUTCOME_UNKNOWN, -192);
	verdict_duration(fake_expect(&judged_run, "latency", FAULT), "p99", 20);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(enough_records_a_second_pass)
{
	struct params *p = fake_expect(&judged_run, "throughput", STEADY);

	verdict_load(12000, 15000);
	params_set(p, "workload", "checkout", 0);
	verdict_number(p, "at_least", 19000);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "20.0/s (checkout, 200 records in 10.0 s)");
}

TEST(too_few_records_a_second_fail)
{
	struct params *p = fake_expect(&judged_run, "throughput", STEADY);

	verdict_load(12000, 15000);
	params_set(p, "workload", "checkout", 0);
	verdict_number(p, "at_least", 25000);
	verdict_expect(VERDICT_FAIL);
}
