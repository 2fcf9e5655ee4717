#include "verdict_kit.h"

#include "base/mem.h"

static size_t ledger;

static void anomalies_setup(void)
{
	verdict_setup();
	ledger = fake_consumer(&judged_run, "ledger", "t");
}

static void send_record(uint32_t seq, enum outcome outcome, int64_t offset)
{
	int64_t at_ns = MS(1000 + seq);

	fake_row(&judged_run, 0,
		 &(struct produced){at_ns, at_ns, at_ns + MS(1), offset, seq, 0, 0,
				    (uint8_t)outcome, 0});
}

static void receive_record(uint32_t seq, int64_t offset, int64_t at_ms)
{
	uint8_t bytes[CONSUMED_BYTES];

	consumed_pack(bytes, &(struct consumed){MS(at_ms), offset, seq, 0, 0});
	fake_packed(&judged_run, LEDGER_CONSUMED, ledger, bytes, sizeof(bytes));
}

/* Record n is acknowledged at offset n. The log has those in `stored`, by offset. */
static void store_records(uint32_t sent, const char *stored, bool is_read_whole)
{
	for (uint32_t seq = 0; seq < sent; seq++)
		send_record(seq, OUTCOME_ACKED, seq);
	for (int offset = 0; stored[offset]; offset++)
		fake_found(&judged_run, 0, (uint32_t)(stored[offset] - '0'), 0, offset);
	fake_settled(&judged_run, "t", 0, is_read_whole);
	fake_settled(&judged_run, "t", 1, true);
}

static void expect_none(const char *kind, enum verdict verdict, double count)
{
	verdict_number(fake_expect(&judged_run, kind, RUN), "at_most", 0);
	ck_assert_double_eq(verdict_judge(false)->value, count);
	ck_assert_int_eq(said.expect_result[0].verdict, verdict);
}

SUITE(.setup = anomalies_setup, .teardown = verdict_teardown);

static const struct {
	const char *stored;
	bool is_read_whole;
	enum verdict verdict;
	double count;
} offset_cases[] = {
	{"0123", true, VERDICT_PASS, 0},
	/* A duplicate leaves the acknowledged copy where it is. */
	{"01231", true, VERDICT_PASS, 0},
	/* Lost, but no other record has the offset. */
	{"012", true, VERDICT_PASS, 0},
	/* Nothing is lost, but two have changed places. */
	{"0213", true, VERDICT_FAIL, 2},
	{"013", true, VERDICT_FAIL, 1},
	{"01", false, VERDICT_INCONCLUSIVE, 0},
};

LOOP_TEST(an_acknowledged_offset_keeps_its_record, ARRAY_LEN(offset_cases))
{
	store_records(4, offset_cases[_i].stored, offset_cases[_i].is_read_whole);
	expect_none("inconsistent_offsets", offset_cases[_i].verdict,
		    offset_cases[_i].count);
}

LOOP_TEST(a_record_without_a_response_vanishes_if_it_was_received, 2)
{
	store_records(2, "01", _i);
	send_record(2, OUTCOME_UNKNOWN, -1);
	send_record(3, OUTCOME_UNKNOWN, -1);
	receive_record(2, 2, 2000);
	receive_record(2, 2, 2001);
	expect_none("vanished", _i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE, _i);
}

TEST(a_lost_record_that_no_consumer_got_has_not_vanished)
{
	store_records(3, "01", true);
	receive_record(1, 1, 2000);
	expect_none("vanished", VERDICT_PASS, 0);
}

static const struct {
	const char *stored;
	enum fact_id event;
	const char *partitions;
	bool is_read_whole;
	enum verdict verdict;
} poll_cases[] = {
	{"012", FACT_NONE, nullptr, true, VERDICT_FAIL},
	{"012", FACT_ASSIGNED, "t/1", true, VERDICT_FAIL},
	{"012", FACT_ASSIGNED, "t/0,1", true, VERDICT_PASS},
	{"012", FACT_RESTARTED, nullptr, true, VERDICT_PASS},
	/* The log has lost the consumer's position; or that is unknown. */
	{"01", FACT_NONE, nullptr, true, VERDICT_PASS},
	{"01", FACT_NONE, nullptr, false, VERDICT_INCONCLUSIVE},
};

LOOP_TEST(a_consumer_goes_back_only_with_a_reason, ARRAY_LEN(poll_cases))
{
	store_records(3, poll_cases[_i].stored, poll_cases[_i].is_read_whole);
	receive_record(1, 1, 2000);
	receive_record(2, 2, 2001);
	receive_record(1, 1, 3000);
	if (poll_cases[_i].event != FACT_NONE)
		fake_client(&judged_run, "ledger", 0, poll_cases[_i].event,
			    poll_cases[_i].partitions, 2500);
	expect_none("nonmonotonic_polls", poll_cases[_i].verdict,
		    poll_cases[_i].verdict == VERDICT_FAIL);
}

LOOP_TEST(only_a_read_committed_receipt_proves_a_transaction_in_doubt, 2)
{
	struct workload_plan *workloads = judged_run.run.header.plan.workloads;

	workloads[0].commit_every_ns = NS_PER_S;
	params_set(&workloads[ledger].config, "isolation.level",
		   _i ? "read_committed" : "read_uncommitted", 0);
	store_records(2, "01", true);
	send_record(2, OUTCOME_UNKNOWN, -1);
	receive_record(1, 1, 2000);
	receive_record(2, 2, 2001);
	expect_none("vanished", _i ? VERDICT_FAIL : VERDICT_PASS, _i);
}

LOOP_TEST(the_assignment_of_a_java_consumer_is_seen_after_its_records, 2)
{
	struct event ev = EVENT(WORKLOAD, MS(3020));

	judged_run.run.header.plan.workloads[ledger].client = _i ? xstrdup("java")
								 : nullptr;
	store_records(3, "012", true);
	receive_record(2, 2, 2001);
	receive_record(1, 1, 3000);
	ev.name = xstrdup("ledger");
	ev.member = 0;
	event_set_fact(&ev, FACT(ASSIGNED, "t/0"));
	fake_event(&judged_run, ev);
	expect_none("nonmonotonic_polls", _i ? VERDICT_PASS : VERDICT_FAIL, !_i);
}
