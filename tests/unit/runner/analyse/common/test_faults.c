/* Which fault is behind a time. */
#include "fake_run.h"
#include "runner/analyse/common/faults.h"
#include "unit.h"

enum { PAUSE, WAIT, KILL, START, STOP, UNPAUSE };

static struct fake k;

/* Node 1 is paused from 10 to 40 s. Node 2 is killed from 20 to 30 s, and stopped from 31 s on. */
static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 1);
	(void)fake_phase(&k, "all", 0, 60000);
	fake_action(&k, "pause", 1, 10000, 10100);
	fake_action(&k, "wait", NO_NODE, 10200, 19900);
	fake_action(&k, "kill", 2, 20000, 20100);
	fake_action(&k, "start", 2, 29900, 30000);
	fake_action(&k, "stop", 2, 31000, 31500);
	fake_action(&k, "unpause", 1, 39900, 40000);
	(void)fake_analyse(&k);
}

static void teardown(void)
{
	fake_release(&k);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_fault_lasts_until_it_is_reverted)
{
	const struct action_finding *all = k.findings.actions;

	ck_assert(!all[WAIT].is_fault && !all[START].is_fault && !all[UNPAUSE].is_fault);
	ck_assert_int_eq(all[PAUSE].in_effect.from_ns, MS(10000));
	ck_assert_int_eq(all[PAUSE].in_effect.to_ns, MS(40000));
	ck_assert_int_eq(all[KILL].in_effect.to_ns, MS(30000));
	ck_assert_int_eq(all[STOP].in_effect.to_ns, NOT_ENDED);
}

static const struct {
	int from_ms, to_ms, later_ms;
	struct blame blame;
} onsets[] = {
	/* A wait is no fault. */
	{12000, 13000, 0, {PAUSE, true}},
	/* Of those in effect, the last one. */
	{25000, 25000, 0, {KILL, true}},
	{30500, 30500, 0, {PAUSE, true}},
	/* Of those that begin in it, the first one. */
	{19000, 32000, 0, {KILL, true}},
	{7000, 8000, 2000, {PAUSE, false}},
	{7000, 8000, 1999, {-1, false}},
};

LOOP_TEST(the_fault_behind_an_onset, ARRAY_LEN(onsets))
{
	struct symptom s = {.onset = {MS(onsets[_i].from_ms), MS(onsets[_i].to_ms)},
			    .later_ns = MS(onsets[_i].later_ms)};
	struct blame blame = fault_behind(&k.findings, s);

	ck_assert_int_eq(blame.action, onsets[_i].blame.action);
	ck_assert_int_eq(blame.is_during, onsets[_i].blame.is_during);
}

TEST(an_orderly_fault_does_not_hide_a_sudden_one)
{
	fake_release(&k);
	fake_init(&k);
	fake_topic(&k, "t", 1);
	(void)fake_phase(&k, "all", 0, 60000);
	fake_action(&k, "stop", 1, 10000, 10100);
	fake_action(&k, "kill", 2, 10200, 10300);
	ck_assert_int_eq(fault_behind(fake_analyse(&k),
				      (struct symptom){.onset = {MS(9900), MS(10400)}})
				 .action,
			 1);
}

TEST(a_move_that_changed_no_node_is_no_fault)
{
	fake_release(&k);
	fake_init(&k);
	(void)fake_phase(&k, "all", 0, 60000);
	fake_action(&k, "move", NO_NODE, 10000, 10100);
	for (size_t i = 0; i < k.run.timeline.len; i++)
		ids_release(&k.run.timeline.at[i].ids);
	fake_action(&k, "move", 2, 10200, 10300);
	(void)fake_analyse(&k);
	ck_assert(!k.findings.actions[0].is_fault && k.findings.actions[1].is_fault);
}

TEST(only_a_fault_on_the_node_is_behind_its_downtime)
{
	ck_assert_int_eq(fault_behind_downtime(&k.findings, 1, MS(25000), 0), PAUSE);
	ck_assert_int_eq(fault_behind_downtime(&k.findings, 1, MS(45000), 0), -1);
	ck_assert_int_eq(fault_behind_downtime(&k.findings, 1, MS(45000), HOWEVER_LONG),
			 PAUSE);
	ck_assert_int_eq(fault_behind_downtime(&k.findings, 2, MS(15000), HOWEVER_LONG),
			 -1);
}
