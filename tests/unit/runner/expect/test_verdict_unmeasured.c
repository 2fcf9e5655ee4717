/* Limits that hold only because something was not measured. */
#include "verdict_kit.h"

static void expect_inconclusive(const char *why)
{
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_msg(strstr(said.expect_result[0].why.en, why), "%s",
		      said.expect_result[0].why.en);
}

SUITE(VERDICT_FIXTURE);

TEST(an_outage_that_outlasts_its_phase_is_not_short)
{
	verdict_load(7000, 25000);
	verdict_duration(fake_expect(&judged_run, "outage", STEADY), "at_most", 5000);
	expect_inconclusive("was not over");
}

TEST(a_short_outage_across_the_end_of_a_phase_is_short)
{
	verdict_load(9000, 11000);
	verdict_duration(fake_expect(&judged_run, "outage", STEADY), "at_most", 5000);
	verdict_expect(VERDICT_PASS);
}

TEST(an_outage_that_never_ends_is_not_short)
{
	fake_load(&judged_run, checkout, 0, 0, 27000, 50, 5);
	for (int64_t due = 27000; due < 30000; due += 50)
		(void)fake_failed(&judged_run, checkout, 0, due, 40000, OUTCOME_UNKNOWN,
				  0);
	verdict_duration(fake_expect(&judged_run, "outage", RUN), "at_most", 5000);
	expect_inconclusive("was not over");
}

LOOP_TEST(records_without_a_response_have_no_low_latency, 2)
{
	fake_load(&judged_run, checkout, 0, 0, 27000, 50, 5);
	for (int64_t due = 27000; due < 30000; due += 50)
		(void)fake_failed(&judged_run, checkout, 0, due, 40000, OUTCOME_UNKNOWN,
				  0);
	verdict_duration(fake_expect(&judged_run, "latency", RUN), _i ? "p50" : "p99",
			 100);
	if (_i)
		verdict_expect(VERDICT_PASS);
	else
		expect_inconclusive("60 of 600 records never succeeded");
}

TEST(a_client_that_died_is_not_served)
{
	struct event ev = EVENT(WORKLOAD, MS(20000));

	ev.name = xstrdup("checkout");
	event_set_fact(&ev, FACT(FATAL, "its container ended"));
	fake_event(&judged_run, ev);
	fake_load(&judged_run, checkout, 0, 0, 20000, 50, 5);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 990000);
	expect_inconclusive("sent nothing more");
}

TEST(nothing_can_be_lost_if_nothing_was_acknowledged)
{
	(void)fake_failed(&judged_run, checkout, 0, 1000, 1005, OUTCOME_REJECTED, 19);
	fake_settled(&judged_run, "t", 0, true);
	fake_settled(&judged_run, "t", 1, true);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	expect_inconclusive("no record was acknowledged");
}

static const char *const of_consumers[][2] = {{"redelivered", "no record was received"},
					      {"rebalances", "no record was received"},
					      {"rejected", "no record was produced"}};

LOOP_TEST(a_consumer_that_got_nothing_proves_nothing, ARRAY_LEN(of_consumers))
{
	size_t reader = fake_consumer(&judged_run, "ledger", "t");
	struct params *p = fake_expect(&judged_run, of_consumers[_i][0], FAULT);

	judged_run.run.header.plan.workloads[reader].group = xstrdup("g");
	verdict_load(30000, 30000);
	params_set(p, "workload", "ledger", 0);
	verdict_number(p, "at_most", 0);
	expect_inconclusive(of_consumers[_i][1]);
}

static const char *const of_controllers[] = {"controller_changes", "stale_controller",
					     "quorum"};

LOOP_TEST(controllers_that_never_responded_prove_nothing, ARRAY_LEN(of_controllers))
{
	struct params *p = fake_expect(&judged_run, of_controllers[_i], FAULT);

	fake_reach(&judged_run, 1, true, -1000);
	verdict_number(p, "at_most", 0);
	params_set(p, "leader", "absent", 0);
	expect_inconclusive("no active controller was seen");
}

/* They were due in the steady phase, and on their way at the kill. */
TEST(records_that_the_first_fault_hit_are_not_the_steady_phase)
{
	verdict_load(9900, 19000);
	fake_action(&judged_run, "kill", 1, 10001, 10010);
	verdict_number(fake_expect(&judged_run, "available", STEADY), "at_least",
		       1000000);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	ck_assert_int_eq(verdict_judge(false)->verdict, VERDICT_PASS);
	ck_assert_int_eq(said.overall, VERDICT_FAIL);
}

/* As the run sees it at the end of the phase: a later record has its row already. */
LOOP_TEST(a_record_on_its_way_is_not_unserved, 2)
{
	fake_load(&judged_run, checkout, 0, 0, 29900, 50, 5);
	judged_run.next_seq[checkout]++;
	(void)fake_acked(&judged_run, checkout, 1, 29950, 29955);
	verdict_number(fake_expect(&judged_run, "available", FAULT), "at_least", 1000000);
	judged_run.run.ended = _i;
	verdict_expect(_i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
}

/* The phase after it only waits, or has a fault. */
LOOP_TEST(a_run_whose_faults_were_left_out_does_not_pass, 2)
{
	struct event *end;

	(void)fake_phase(&judged_run, "partition", 30000, 30000);
	end = &judged_run.run.timeline.at[judged_run.run.timeline.len - 1];
	free(end->text);
	fact_release(&end->fact);
	event_set_fact(end, FACT(LEFT_OUT, "no helper image"));
	(void)fake_phase(&judged_run, "last", 30000, 32000);
	fake_action(&judged_run, _i ? "kill" : "wait", 1, 30010, 30020);
	verdict_load(30000, 30000);
	verdict_number(fake_expect(&judged_run, "rejected", RUN), "at_most", 0);
	if (_i) {
		verdict_expect(VERDICT_PASS);
		ck_assert_ptr_nonnull(strstr(said.sentence.en, "; 1 phase was left out"));
	} else {
		expect_inconclusive("'partition' was left out: no helper image");
	}
}
