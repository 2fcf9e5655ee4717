/* A node that is not started by kchaos has lost the faults of its network. */
#include "verdict_kit.h"

static void docker_starts(int32_t node, int64_t at_ms)
{
	struct event ev = EVENT(ENGINE, MS(at_ms));

	ev.node = node;
	ev.name = xstrdup("start");
	fake_event(&judged_run, ev);
}

static void expect_no_outage(int phase)
{
	verdict_duration(fake_expect(&judged_run, "outage", phase), "at_most", 1000);
}

static const char *const lapsing[] = {"partition", "delay", "slow-disk"};

SUITE(VERDICT_FIXTURE);

LOOP_TEST(a_restart_by_docker_leaves_no_pass, ARRAY_LEN(lapsing))
{
	verdict_load(0, 0);
	fake_action(&judged_run, lapsing[_i], 1, 11000, 11100);
	docker_starts(1, 15000);
	expect_no_outage(FAULT);
	expect_no_outage(STEADY);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(said.expect_result[0].code, CODE_ACTION_UNPROVEN);
	ck_assert_ptr_nonnull(
		strstr(said.expect_result[0].why.en, "+15.00 s, not by kchaos"));
	ck_assert_int_eq(said.expect_result[1].verdict, VERDICT_PASS);
}

TEST(nor_if_no_expectation_is_about_that_phase)
{
	verdict_load(0, 0);
	fake_action(&judged_run, "partition", 1, 11000, 11100);
	fake_action(&judged_run, "command", 1, 14000, 15100);
	docker_starts(1, 15000);
	expect_no_outage(STEADY);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

static const struct {
	/* an action on node 1 from 14 s to 15.1 s; NULL: none */
	const char *action;
	int32_t started;
	int64_t at_ms;
} harmless[] = {
	{"restart", 1, 15000}, {"start", 1, 15000}, {"heal", 1, 15000},
	{"heal", 1, 20000},    {NULL, 2, 15000},    {NULL, 1, 10500},
	{NULL, 1, 31000},
};

LOOP_TEST(other_starts_lose_nothing, ARRAY_LEN(harmless))
{
	verdict_load(0, 0);
	fake_action(&judged_run, "partition", 1, 11000, 11100);
	if (harmless[_i].action)
		fake_action(&judged_run, harmless[_i].action, 1, 14000, 15100);
	docker_starts(harmless[_i].started, harmless[_i].at_ms);
	expect_no_outage(RUN);
	verdict_expect(VERDICT_PASS);
}
