#include "verdict_kit.h"

#include "predict/check/forecast_check.h"
#include "runner/analyse/analyse.h"
#include "runner/analyse/findings/analysis_step.h"

static void expect_busy(void)
{
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(said.expect_result[0].code, CODE_MACHINE_BUSY);
}

static void expect_busy_if(bool is_busy)
{
	if (is_busy)
		expect_busy();
	else
		verdict_expect(VERDICT_FAIL);
}

static const struct {
	struct cpu_story cpu;
	bool is_busy;
} machines[] = {
	{{0.6, 1.4, 0.95, 0, 32000, 0.9}, true},
	/* a kernel without pressure stall information */
	{{0.6, 1.4, 0, 0, 32000, 0.9}, true},
	{{0.6, 1.4, 0.95, 10000, 22000, 0.9}, true},
	/* at another time */
	{{0.6, 1.4, 0.95, 0, 8000, 0.9}, false},
	/* by the run itself */
	{{1.8, 0.2, 0.95, 0, 32000, 0.9}, false},
	/* the run had precedence, or its waits were not recorded */
	{{0.6, 1.4, 0.95, 0, 32000, 0.02}, false},
	{{0.6, 1.4, 0.95, 0, 32000, 0}, false},
	/* it waited, but not for long enough */
	{{0.6, 1.4, 0.95, 0, 32000, 0.6}, false},
	/* there were CPUs to spare */
	{{0.3, 1.0, 0.2, 0, 32000, 0.9}, false},
};

static const struct {
	const char *kind, *limit;
	int64_t value;
} limits[] = {
	{"outage", "at_most", MS(5000)},
	{"available", "at_least", 990000},
	{"latency", "p99", MS(1000)},
};

SUITE(VERDICT_FIXTURE);

LOOP_TEST(late_responses_prove_nothing_while_others_use_the_cpus,
	  ARRAY_LEN(limits) * ARRAY_LEN(machines))
{
	size_t m = (size_t)_i / ARRAY_LEN(limits), l = (size_t)_i % ARRAY_LEN(limits);

	verdict_cpu(machines[m].cpu);
	verdict_load(12000, 20000);
	verdict_number(fake_expect(&judged_run, limits[l].kind, FAULT), limits[l].limit,
		       limits[l].value);
	expect_busy_if(machines[m].is_busy);
}

static void tell_engine(int32_t node, const char *what, int64_t at_ms)
{
	struct event ev = EVENT(ENGINE, MS(at_ms));

	ev.node = node;
	ev.name = xstrdup(what);
	fake_event(&judged_run, ev);
}

/* Node 2 leads the quorum; node 1, the leader of t/0, goes away at 12 s. */
static void lose_node_1_beside(struct cpu_story cpu, const char *action)
{
	verdict_cpu(cpu);
	fake_healthy(&judged_run, 2, -3000);
	verdict_claims(2, 9, -1000, 31000);
	fake_action(&judged_run, action, 1, 12000, 12010);
	tell_engine(1, "die", 12010);
	fake_reach(&judged_run, 1, false, 12020);
}

static void lose_node_1(const char *action)
{
	lose_node_1_beside(beside_loops, action);
}

static void fail_over(int64_t at_ms)
{
	for (int32_t teller = 2; teller <= 3; teller++) {
		fake_partition(&judged_run, teller, "t", 0, 2, "23", at_ms);
		fake_partition(&judged_run, teller, "t", 1, 2, "23", at_ms);
	}
}

LOOP_TEST(the_session_of_a_killed_node_is_no_slowness, ARRAY_LEN(limits))
{
	lose_node_1("kill");
	fail_over(21000);
	verdict_load(12000, 21100);
	verdict_number(fake_expect(&judged_run, limits[_i].kind, FAULT), limits[_i].limit,
		       limits[_i].value);
	verdict_expect(VERDICT_FAIL);
}

TEST(a_slow_client_after_a_quick_failover_is_slowness)
{
	lose_node_1("kill");
	fail_over(15000);
	verdict_load(12000, 21100);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	expect_busy();
}

TEST(a_slow_orderly_handover_is_slowness)
{
	lose_node_1("stop");
	fail_over(21000);
	verdict_load(12000, 21100);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	expect_busy();
}

TEST(an_outage_until_the_restarted_node_is_back_is_no_slowness)
{
	lose_node_1("restart");
	tell_engine(1, "start", 20900);
	fake_reach(&judged_run, 1, true, 21000);
	verdict_load(12000, 21100);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_FAIL);
}

LOOP_TEST(a_partition_that_stays_offline_is_no_slowness, ARRAY_LEN(limits))
{
	lose_node_1("stop");
	verdict_load(12000, 31000);
	verdict_number(fake_expect(&judged_run, limits[_i].kind, FAULT), limits[_i].limit,
		       limits[_i].value);
	verdict_expect(VERDICT_FAIL);
}

static void expect_isr(const char *key, int64_t n, int64_t within_ms)
{
	struct params *p = fake_expect(&judged_run, "isr", FAULT);

	params_set(p, "topic", "t", 0);
	verdict_number(p, key, n);
	verdict_duration(p, "within", within_ms);
}

/* Kafka waits 9 s for the node. */
LOOP_TEST(a_limit_below_the_session_timeout_fails, 2)
{
	lose_node_1("kill");
	fail_over(25000);
	expect_isr("full", 0, _i ? 11000 : 5000);
	expect_busy_if(_i);
}

LOOP_TEST(a_state_that_needs_the_stopped_node_fails, 2)
{
	lose_node_1("stop");
	fake_partition(&judged_run, 2, "t", 0, 2, "2", 13000);
	fake_partition(&judged_run, 3, "t", 0, 2, "2", 13000);
	expect_isr("at_least", _i ? 2 : 3, 5000);
	expect_busy_if(_i);
}

/* The next phase kills a node of a cluster that has not recovered. */
TEST(nothing_is_certain_after_a_wait_that_timed_out)
{
	fake_phase_ended_by(&judged_run, STEADY, FACT_TIMEOUT);
	lose_node_1("kill");
	verdict_load(12000, 31000);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	expect_busy();
	ck_assert_ptr_nonnull(strstr(said.sentence.en, "'steady' was not met in time"));
}

TEST(what_a_command_of_the_scenario_started_is_no_excuse)
{
	verdict_cpu((struct cpu_story){0.6, 1.4, 0.95, 10000, 32000, 0.9});
	fake_action(&judged_run, "command", NO_NODE, 10000, 10010);
	verdict_load(12000, 20000);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_FAIL);
}

LOOP_TEST(a_collapse_under_a_fault_that_slows_is_no_slowness, 2)
{
	struct params *p = fake_expect(&judged_run, "throughput", FAULT);

	params_set(p, "workload", "checkout", 0);
	verdict_number(p, "at_least", 18000);
	verdict_cpu(beside_loops);
	if (_i)
		fake_action(&judged_run, "rate", 1, 10000, 10010);
	fake_load(&judged_run, checkout, 0, 0, 10000, 50, 5);
	for (int64_t due = 10000; due < 30000; due += 50) /* half of the rate */
		(void)fake_acked(&judged_run, checkout, 0, due, 2 * due - 9990);
	expect_busy_if(!_i);
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "10.0/s (checkout, 200 records in 20.0 s)");
}

/* So that a failure after it is still found. */
LOOP_TEST(a_few_late_records_do_not_end_the_run, 2)
{
	verdict_cpu(beside_loops);
	verdict_load(2000, _i ? 9000 : 3000);
	fake_action(&judged_run, "kill", 1, 12000, 12100);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least", 990000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdicts_unserved(&said, STEADY) != NULL, _i);
}

static const struct outage_reason *reason_of_outage(void)
{
	return &fake_analyse(&judged_run)->workloads[checkout].windows[0].why;
}

LOOP_TEST(the_verdict_and_the_reason_agree, ARRAY_LEN(machines))
{
	verdict_cpu(machines[_i].cpu);
	fake_healthy(&judged_run, 2, -3000);
	verdict_load(12000, 20000);
	ck_assert_int_eq(reason_of_outage()->reason, machines[_i].is_busy
							     ? REASON_BUSY_MACHINE
							     : REASON_ANSWERS_LATE);
}

TEST(the_reason_has_evidence)
{
	const struct outage_reason *why;

	verdict_cpu(beside_loops);
	fake_healthy(&judged_run, 2, -3000);
	verdict_load(12000, 13400);
	why = reason_of_outage();
	ck_assert_uint_eq(why->n_evidence, 1);
	ck_assert_ptr_nonnull(strstr(why->evidence[0].en, "other programs took 70 %"));
	ck_assert_ptr_nonnull(strstr(why->evidence[0].en, "waited up to 1."));
}

/* Without recorded waits of threads, a delay of kchaos itself is the only evidence. */
LOOP_TEST(a_delay_of_kchaos_explains_an_outage_of_its_length, 2)
{
	verdict_cpu((struct cpu_story){0.6, 1.4, 0.95, 0, 32000, 0});
	fake_stall(&judged_run, 1700, 14000);
	verdict_load(12000, _i ? 14000 : 23470);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 1000);
	expect_busy_if(_i);
}

LOOP_TEST(a_slow_handover_or_state_without_waiting_fails, 2)
{
	lose_node_1_beside((struct cpu_story){0.6, 1.4, 0.95, 0, 32000, 0.11}, "stop");
	fail_over(25000);
	verdict_load(12000, 25100);
	if (_i)
		expect_isr("full", 0, 5000);
	else
		verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most",
				 5000);
	verdict_expect(VERDICT_FAIL);
}

LOOP_TEST(the_machine_does_not_refute_a_prediction, 2)
{
	struct findings f;
	struct err e = {0};

	if (_i)
		verdict_cpu(beside_loops);
	fake_healthy(&judged_run, 2, -3000);
	verdict_load(12000, 13400);
	fake_finish(&judged_run);
	ck_assert_int_eq(findings_make(&f, &judged_run.run, &e), 0);
	analysis_steps[STEP_FORECAST].find(&f, nullptr);
	ck_assert_int_eq(f.forecast->cells[FAULT].agreement, _i ? NO_CLAIM : DIFFERS);
	findings_release(&f);
}
