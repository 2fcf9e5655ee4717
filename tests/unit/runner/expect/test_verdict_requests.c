/* Expectations about the planes that are asked. */
#include "verdict_kit.h"

static size_t watchman;

/* Every broker is asked about metadata every 0.1 s; the third is silent from 12 s to `back_ms`. */
static void ask(int64_t back_ms)
{
	watchman = fake_asker(&judged_run, "watchman", OPERATION_METADATA, "t");
	for (int place = 0; place < 3; place++) {
		int64_t back = place == 2 ? back_ms : 12000;

		fake_load(&judged_run, watchman, place, 0, 12000, 100, 5);
		for (int64_t at = 12000; at < back; at += 100)
			(void)fake_failed(&judged_run, watchman, place, at, at + 1,
					  OUTCOME_UNKNOWN, -195);
		fake_load(&judged_run, watchman, place, back, 30000, 100, 5);
	}
}

static struct params *expect_outage(const char *operation, int64_t at_most_ms)
{
	struct params *p = fake_expect(&judged_run, "outage", FAULT);

	params_set(p, "operation", operation, 0);
	verdict_duration(p, "at_most", at_most_ms);
	return p;
}

SUITE(VERDICT_FIXTURE);

TEST(an_outage_of_one_broker_is_one_of_its_plane_and_names_it)
{
	ask(17000);
	verdict_load(30000, 30000);
	(void)expect_outage("metadata", 4000);
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "longest outage at most 4.00 s (metadata)");
	ck_assert_msg(strstr(said.expect_result[0].observed.en,
			     "(watchman, kafka3, at +1") != NULL,
		      "%s", said.expect_result[0].observed.en);
}

TEST(a_plane_says_nothing_of_another)
{
	ask(17000);
	verdict_load(30000, 30000);
	(void)expect_outage("produce", 100);
	verdict_expect(VERDICT_PASS);
}

TEST(a_single_broker_can_be_meant)
{
	ask(17000);
	params_set(expect_outage("metadata", 100), "node", "kafka2", 0);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "longest outage at most 0.10 s (metadata, kafka2)");
}

TEST(the_share_of_a_single_broker_is_its_own)
{
	struct params *p;

	ask(17000);
	p = fake_expect(&judged_run, "available", FAULT);
	params_set(p, "operation", "metadata", 0);
	params_set(p, "node", "kafka3", 0);
	params_set(p, "at_most", "75%", 750000);
	verdict_expect(VERDICT_PASS); /* 50 of 200 */
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "75.000% (watchman, kafka3, 150 of 200 in time)");
}

TEST(a_broker_that_was_not_asked_is_no_pass)
{
	ask(17000);
	params_set(expect_outage("metadata", 100), "node", "kafka9", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(an_unmeasured_plane_is_no_pass)
{
	ask(17000);
	(void)expect_outage("admin", 100);
	verdict_expect(VERDICT_INCONCLUSIVE);
}
