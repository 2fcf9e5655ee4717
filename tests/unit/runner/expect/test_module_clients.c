/* Verdicts that depend on the settings of clients and topics. */
#include "verdict_kit.h"

/* Records are acknowledged 40 ms after they were due, and received 10 ms later. */
static size_t add_reader(void)
{
	size_t reader = fake_consumer(&judged_run, "reader", "t");

	for (int64_t ms = 0; ms < 29900; ms += 50)
		fake_received(&judged_run, reader, checkout,
			      fake_acked(&judged_run, checkout, 0, ms, ms + 40), 0,
			      ms + 50);
	return reader;
}

SUITE(VERDICT_FIXTURE);

LOOP_TEST(latency_counts_from_the_acknowledgement_or_from_sending, 2)
{
	struct params *p = fake_expect(&judged_run, "latency", FAULT);
	size_t reader = add_reader();

	params_set(p, "operation", "consume", 0);
	verdict_duration(p, "max", 30);
	verdict_number(p, "end_to_end", _i);
	verdict_expect(_i ? VERDICT_FAIL : VERDICT_PASS);
	ck_assert_int_eq(judged_run.findings.workloads[reader].run.end_to_end->max_ns,
			 MS(50));
	ck_assert_uint_eq(
		judged_run.findings.workloads[reader].phases[STEADY].end_to_end->count,
		200);
}

LOOP_TEST(a_group_from_latest_does_not_lag_by_the_warm_up_that_it_skipped, 2)
{
	struct params *p = fake_expect(&judged_run, "lag", STEADY);
	struct workload_plan *reader;
	size_t index;

	fake_row(&judged_run, checkout,
		 &(struct produced){.seq = judged_run.next_seq[checkout]++,
				    .outcome = OUTCOME_ACKED,
				    .warm = 1});
	index = add_reader();
	reader = &judged_run.run.header.plan.workloads[index];
	reader->group = xstrdup("g");
	params_set(&reader->config, "auto.offset.reset", _i ? "latest" : "earliest", 0);
	params_set(p, "workload", "reader", 0);
	verdict_duration(p, "time", 1000);
	verdict_expect(VERDICT_PASS);
	ck_assert_uint_eq(judged_run.findings.workloads[index].never_received, !_i);
}

TEST(records_that_time_out_without_a_partition_are_an_outage)
{
	struct params *p = fake_expect(&judged_run, "outage", FAULT);

	fake_load(&judged_run, checkout, 0, 0, 15000, 50, 5);
	for (int64_t ms = 15000; ms < 30000; ms += 50)
		(void)fake_failed(&judged_run, checkout, -1, ms, ms + 3000,
				  OUTCOME_REJECTED, -192);
	params_set(p, "operation", "produce", 0);
	verdict_duration(p, "at_most", 5000);
	verdict_expect(VERDICT_FAIL);
}

LOOP_TEST(a_record_is_lost_in_an_existing_topic_that_was_read_from_the_middle, 2)
{
	judged_run.run.header.plan.topics[0].existing = _i;
	(void)fake_acked(&judged_run, checkout, 0, 0, 5);
	for (int p = 0; p < 2; p++) {
		struct event ev = EVENT(SETTLED, MS(31000));

		ev.topic = xstrdup("t");
		ev.partition = p;
		ev.begin_offset = 500;
		ev.complete = true;
		fake_event(&judged_run, ev);
	}
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(_i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
}
