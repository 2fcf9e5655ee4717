/* Partitions of all topics: a failover is allowed, a partition that stays out is not. */
#include "verdict_kit.h"

/* A topic of the user with one partition, which node 1 leads. Node 3 reports it. */
static void orders_with_min_isr(const char *min /* NULL: not reported */)
{
	struct description *d = GROW(judged_run.run.snapshots,
				     judged_run.run.n_snapshots);
	struct described_topic *t = GROW(d->topics, d->n_topics);

	t->name = xstrdup("orders");
	t->configs_told = min != NULL;
	if (min)
		*GROW(t->configs, t->n_configs) = (struct described_config){
			xstrdup("min.insync.replicas"), xstrdup(min)};
	for (int32_t node = 1; node <= 3; node++)
		fake_reach(&judged_run, node, true, -1000);
	fake_partition(&judged_run, 3, "orders", 0, 1, "123", -1000);
}

static void killed_at_11_s(int32_t node)
{
	fake_action(&judged_run, "kill", node, 10990, 11000);
	fake_reach(&judged_run, node, false, 11000);
}

static void orders_changes(int32_t leader, const char *isr, int64_t at_ms)
{
	fake_partition(&judged_run, 3, "orders", 0, leader, isr, at_ms);
}

static struct params *expect_none(const char *key, int phase)
{
	struct params *p = fake_expect(&judged_run, "partitions", phase);

	verdict_number(p, key, 0);
	return p;
}

static size_t lasting_outages(void)
{
	const struct partition_outages *all = &judged_run.findings.partition_outages;
	size_t n = 0;

	for (size_t i = 0; i < all->len; i++)
		n += all->at[i].is_lasting && all->at[i].state == PARTITION_REFUSING;
	return n;
}

SUITE(VERDICT_FIXTURE);

TEST(a_failover_passes)
{
	orders_with_min_isr("2");
	killed_at_11_s(1);
	orders_changes(2, "23", 19000);
	verdict_number(expect_none("offline", FAULT), "refusing", 0);
	verdict_expect(VERDICT_PASS);
	ck_assert_uint_eq(lasting_outages(), 0);
}

TEST(a_failover_longer_than_within_fails)
{
	orders_with_min_isr("2");
	killed_at_11_s(1);
	orders_changes(2, "23", 19000);
	verdict_duration(expect_none("offline", RUN), "within", 5000);
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "1 partition offline for up to 8.00 s from +11.00 s (orders)");
}

TEST(a_partition_without_a_leader_also_refuses)
{
	orders_with_min_isr("2");
	killed_at_11_s(1);
	orders_changes(-1, "1", 19000);
	(void)expect_none("refusing", FAULT);
	verdict_expect(VERDICT_FAIL);
	ck_assert_uint_eq(lasting_outages(), 1);
}

TEST(a_dead_leader_that_no_controller_replaces_is_offline)
{
	orders_with_min_isr("2");
	killed_at_11_s(1);
	(void)expect_none("offline", FAULT);
	verdict_expect(VERDICT_FAIL);
}

TEST(a_leader_that_is_started_again_is_down_until_it_responds)
{
	orders_with_min_isr("2");
	killed_at_11_s(1);
	fake_action(&judged_run, "start", 1, 13000, 13010);
	fake_reach(&judged_run, 1, true, 28000);
	(void)expect_none("offline", FAULT);
	verdict_expect(VERDICT_FAIL);
}

TEST(an_isr_below_the_topics_minimum_refuses_but_is_not_offline)
{
	orders_with_min_isr("3");
	killed_at_11_s(2);
	orders_changes(1, "13", 19000);
	(void)expect_none("refusing", FAULT);
	(void)expect_none("offline", FAULT);
	(void)expect_none("refusing", STEADY);
	ck_assert_int_eq(verdict_judge(false)->verdict, VERDICT_FAIL);
	ck_assert_str_eq(
		said.expect_result[0].observed.en,
		"1 partition refusing acks=all for up to 19.00 s from +11.00 s (orders)");
	ck_assert_int_eq(said.expect_result[1].verdict, VERDICT_PASS);
	ck_assert_int_eq(said.expect_result[2].verdict, VERDICT_PASS);
}

TEST(a_short_time_below_the_minimum_is_no_failover)
{
	orders_with_min_isr("3");
	orders_changes(1, "13", 12000);
	orders_changes(1, "123", 17000);
	(void)fake_analyse(&judged_run);
	ck_assert_uint_eq(lasting_outages(), 1);
}

TEST(an_unknown_minimum_is_inconclusive)
{
	orders_with_min_isr(NULL);
	fake_brokers_min_isr(&judged_run, 1);
	orders_changes(1, "13", 11000);
	(void)expect_none("refusing", FAULT);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_leader_that_is_silent_without_a_fault_is_inconclusive)
{
	orders_with_min_isr("2");
	fake_reach(&judged_run, 1, false, 11000);
	(void)expect_none("offline", FAULT);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_phase_that_ends_during_an_outage_is_inconclusive)
{
	orders_with_min_isr("2");
	orders_changes(-1, "1", 25000);
	(void)expect_none("offline", FAULT);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(topics_hidden_from_the_login_are_inconclusive)
{
	orders_with_min_isr("2");
	judged_run.run.snapshots->topics_hidden = true;
	(void)expect_none("offline", RUN);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(without_metadata_it_is_inconclusive)
{
	(void)expect_none("offline", RUN);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_long_gap_of_the_observer_before_the_fault_is_inconclusive)
{
	orders_with_min_isr("2");
	fake_gap(&judged_run, 4000, 15000);
	fake_action(&judged_run, "cpu", 2, 20000, 20010);
	verdict_duration(expect_none("offline", FAULT), "within", 3000);
	verdict_expect(VERDICT_INCONCLUSIVE);
}
