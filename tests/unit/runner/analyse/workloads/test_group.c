/* What became of the partitions of consumers that were ended or paused. */
#include "base/mem.h"
#include "fake_run.h"
#include "runner/analyse/workloads/group.h"
#include "unit.h"

static struct fake k;
static size_t producer, consumer;
static struct client_losses losses;

static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 3);
	producer = fake_producer(&k, "p", "t", ACKS_ALL);
	consumer = fake_consumer(&k, "c", "t");
	(void)fake_phase(&k, "a", 0, 60000);
	for (int i = 0; i < 6; i++)
		(void)fake_acked(&k, producer, i % 3, 100 * i, 100 * i + 5);
}

static void teardown(void)
{
	client_losses_free(&losses);
	fake_release(&k);
}

static void find(void)
{
	losses = client_losses_find(fake_analyse(&k), consumer);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_killed_client_leaves_its_partitions_unread)
{
	fake_received(&k, consumer, producer, 0, 0, 110); /* offset = number */
	fake_received(&k, consumer, producer, 3, 0, 410);
	fake_received(&k, consumer, producer, 2, 2, 310);
	fake_client(&k, "c", 1, FACT_KILLED, "t/0,2", 1000);
	fake_received(&k, consumer, producer, 1, 1, 2000);  /* of somebody else */
	fake_received(&k, consumer, producer, 3, 0, 41000); /* again */
	fake_received(&k, consumer, producer, 5, 2, 46000);
	find();
	ck_assert_uint_eq(losses.len, 1);
	ck_assert_int_eq(losses.at[0].member, 1);
	ck_assert_str_eq(losses.at[0].how, "killed");
	ck_assert_uint_eq(losses.at[0].partitions.len, 2);
	ck_assert_int_eq(losses.at[0].unread_ns, MS(45000));
	ck_assert_uint_eq(losses.at[0].again, 1);
}

TEST(what_nobody_reads_again_stays_unread)
{
	fake_client(&k, "c", 0, FACT_STOPPED, "t/0,1", 1000);
	fake_received(&k, consumer, producer, 0, 0, 2000);
	fake_client(&k, "c", 2, FACT_PAUSED, "nothing", 3000);
	find();
	ck_assert_uint_eq(losses.len, 2);
	ck_assert_int_eq(losses.at[0].unread_ns, NEVER);
	ck_assert_str_eq(losses.at[1].how, "paused");
	ck_assert_uint_eq(losses.at[1].partitions.len, 0);
}

TEST(other_events_are_no_losses)
{
	fake_client(&k, "p", 0, FACT_KILLED, nullptr, 1000);
	fake_client(&k, "c", 0, FACT_REVOKED, "t/0", 1000);
	fake_client(&k, "c", 0, FACT_RESTARTED, nullptr, 1000);
	fake_client(&k, "c", 0, FACT_KILLED, "t/0", -50); /* before the first phase */
	find();
	ck_assert_uint_eq(losses.len, 0);
}

static uint64_t count_rebalances(void)
{
	struct workload_plan *w = &k.run.header.plan.workloads[consumer];

	w->group = xstrdup("g");
	w->members = 2;
	return fake_analyse(&k)->workloads[consumer].run.rebalances;
}

LOOP_TEST(a_member_that_returns_is_a_rebalance, 2)
{
	fake_client(&k, "c", 0, FACT_STARTED, nullptr, -1000);
	fake_client(&k, "c", 0, FACT_ASSIGNED, "t/0,1,2", -500);
	fake_client(&k, "c", 0, FACT_KILLED, "t/0,1,2", 1000);
	fake_client(&k, "c", 0, FACT_RESTARTED, nullptr, 2000);
	fake_client(&k, "c", 0, FACT_ASSIGNED, "t/0,1,2", 7000);
	if (_i == 1) { /* static, but its session was over */
		params_set(&k.run.header.plan.workloads[consumer].config,
			   "group.instance.id", "a", 0);
		params_set(&k.run.header.plan.workloads[consumer].config,
			   "session.timeout.ms", "3000", 0);
	}
	ck_assert_uint_eq(count_rebalances(), 1);
}

TEST(a_static_member_that_returns_is_no_rebalance)
{
	params_set(&k.run.header.plan.workloads[consumer].config, "group.instance.id",
		   "a", 0);
	fake_client(&k, "c", 0, FACT_STARTED, nullptr, -1000);
	fake_client(&k, "c", 0, FACT_ASSIGNED, "t/0,1", -500);
	fake_client(&k, "c", 1, FACT_STARTED, nullptr, -1000);
	fake_client(&k, "c", 1, FACT_ASSIGNED, "t/2", -500);
	fake_client(&k, "c", 1, FACT_KILLED, "t/2", 1000);
	fake_client(&k, "c", 1, FACT_RESTARTED, nullptr, 3000);
	fake_client(&k, "c", 1, FACT_ASSIGNED, "t/2", 3100);
	ck_assert_uint_eq(count_rebalances(), 0);
}

TEST(members_that_were_added_count_too)
{
	fake_client(&k, "c", 2, FACT_STARTED, nullptr, 1000); /* the plan has 0 and 1 */
	fake_client(&k, "c", 2, FACT_ASSIGNED, "t/2", 2000);
	fake_client(&k, "c", 2, FACT_ASSIGNED, "t/1,2", 3000);
	fake_client(&k, "c", 2, FACT_ASSIGNED, "t/2", 4000);
	ck_assert_uint_eq(count_rebalances(), 2);
}
