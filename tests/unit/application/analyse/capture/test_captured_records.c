/* Which records of captured clients are lost or duplicated, and when that is not known. */
#include "capture_kit.h"

#include "base/mem.h"
#include "kafka/protocol/wire.h"
#include "model/run/captured.h"

#define STORY_HAS(part) \
	ck_assert_msg(strstr(kit_story(), part), "no \"%s\" in:\n%s", part, kit_story())

/* The broker stores them, and is killed before it responds. Returns the client's next connection. */
static struct kit_connection *write_unheard(struct kit_connection *c, const char *records)
{
	struct kit_connection *next;

	kit_produce(c, records, 20050);
	kit_finish(c, TRAFFIC_BROKER, 20100);
	next = kit_connect(c->client_id, 31000);
	next->producer_id = c->producer_id;
	next->sequence = c->sequence;
	return next;
}

static const struct tally *first_records(void)
{
	return &kit_analyse()->clients[0].records;
}

SUITE(CAPTURE_FIXTURE);

TEST(acknowledged_records_at_their_offsets_pass)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "a b", 1, 1000);
	kit_write(c, "c", 3, 2000);
	kit_log(0, "other a b c");
	kit_expect("3 0 0 pass pass");
}

/* After a truncation the log is shorter, or others have written at these offsets. */
static const char *const truncated[] = {"a@1", "a@1 x@2 y@3", "a@1 b@9 c@9"};

LOOP_TEST(a_record_that_is_not_at_its_offset_is_lost, ARRAY_LEN(truncated))
{
	struct kit_connection *c = kit_connect("p", 0);

	c->acks = 1;
	kit_write(c, "a@1", 0, 1000);
	kit_write(c, "b@2 c@3", 1, 19500);
	kit_log(0, truncated[_i]);
	kit_expect("3 2 0 fail pass");
	STORY_HAS(
		"2 acknowledged records of t lost, sent from +19.50 s (kill kafka1 at +20.00 s)");
}

TEST(one_record_does_not_stand_for_two_equal_ones)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "a", 0, 1000);
	kit_write(c, "a", 0, 2000);
	kit_log(0, "a");
	kit_expect("2 1 0 fail pass");
}

TEST(a_response_after_the_clients_end_is_no_acknowledgement)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "a", 0, 1000);
	kit_produce(c, "b c", 2000);
	kit_finish(c, TRAFFIC_CLIENT, 5000);
	kit_answer(c, 0, 1, 6000);
	kit_log(0, "a b");
	kit_expect("1 0 0 pass pass");
	ck_assert_uint_eq(first_records()->unknown_found, 1);
	ck_assert_uint_eq(first_records()->abandoned, 1);
}

TEST(a_retry_is_found_in_other_batches_and_partitions_with_new_timestamps)
{
	struct kit_connection *c = write_unheard(kit_connect("p", 0), "a@1 b@1 c@1");

	kit_write(c, "a@7 d@7", 3, 31000);
	c->partition = 1;
	kit_write(c, "b@8 c@8", 0, 31100);
	kit_log(0, "a@1 b@1 c@1 a@7 d@7");
	kit_log(1, "b@8 c@8");
	kit_expect("4 0 3 pass fail");
	STORY_HAS("3 records of t duplicated, sent from +20.05 s (kill kafka1");
}

TEST(a_retry_of_what_was_not_stored_is_no_duplicate)
{
	kit_write(write_unheard(kit_connect("p", 0), "a@1"), "a@1", 0, 31000);
	kit_log(0, "a@1");
	kit_expect("1 0 0 pass pass");
	ck_assert_uint_eq(first_records()->sent, 1);
	ck_assert_uint_eq(first_records()->abandoned, 0);
}

TEST(a_write_that_was_refused_may_be_stored)
{
	struct kit_connection *c = kit_connect("p", 0);

	for (int i = 0; i < 2; i++) {
		kit_produce(c, "a@1", 1000 + 100 * i);
		kit_answer(c, 20, -1, 1010 + 100 * i);
	}
	kit_write(c, "a@1", 2, 1300);
	kit_log(0, "a@1 a@1 a@1");
	kit_expect("1 0 2 pass fail");
	STORY_HAS("NOT_ENOUGH_REPLICAS_AFTER_APPEND x2 (Produce)");
}

LOOP_TEST(the_broker_recognises_an_idempotent_retry, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	c = write_unheard(c, "a a a");
	kit_produce(c, "a a a", 31000);
	kit_answer(c, _i ? 46 : 0, _i ? -1 : 0, 31005);
	kit_log(0, "a a a");
	kit_expect("3 0 0 pass pass");
	ck_assert_uint_eq(first_records()->sent, 3);
}

TEST(idempotence_does_not_hide_a_retry_of_the_application)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	c = write_unheard(c, "a@1");
	c->producer_id = 8;
	kit_write(c, "a@9", 1, 31000);
	kit_log(0, "a@1 a@9");
	kit_expect("1 0 1 pass fail");
}

TEST(equal_events_are_no_duplicates)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "ping@1 ping@1", 0, 1000);
	kit_write(c, "ping@1", 2, 1010);
	kit_write(c, "ping@2", 3, 2000);
	kit_finish(c, TRAFFIC_CLIENT, 2010);
	kit_write(kit_connect("p", 3000), "ping@3", 4, 3000);
	kit_log(0, "ping@1 ping@1 ping@1 ping@2 ping@3");
	kit_expect("5 0 0 pass pass");
}

LOOP_TEST(among_equal_events_only_the_timestamp_proves_a_retry, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "ping@1", 0, 1000);
	kit_write(c, "ping@2", 1, 2000);
	kit_write(write_unheard(c, "ping@3"), _i ? "ping@4" : "ping@3", 3, 31000);
	kit_log(0, _i ? "ping@1 ping@2 ping@3 ping@4" : "ping@1 ping@2 ping@3 ping@3");
	kit_expect(_i ? "3 0 0 pass inconclusive" : "3 0 1 pass fail");
}

/* The response was captured at the broker, and did not get through. */
LOOP_TEST(an_acknowledgement_on_a_connection_that_was_given_up_may_be_unheard, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "a@1", 0, 1000);
	kit_finish(c, TRAFFIC_CLIENT, 4000);
	kit_write(kit_connect("p", 4000), _i ? "a@2" : "a@1", 1, 4100);
	kit_log(0, _i ? "a@1 a@2" : "a@1 a@1");
	kit_expect(_i ? "2 0 0 pass inconclusive" : "1 0 1 pass fail");
}

TEST(one_record_for_each_partition_is_no_retry)
{
	struct kit_connection *first = kit_connect("p", 0), *second = kit_connect("p", 0);

	second->partition = 1;
	kit_write(first, "end@1", 0, 1000);
	kit_write(second, "end@1", 0, 1010);
	kit_log(0, "end@1");
	kit_log(1, "end@1");
	kit_expect("2 0 0 pass pass");
}

TEST(a_program_that_is_run_twice_proves_no_duplicate)
{
	for (int64_t i = 0; i < 2; i++) {
		struct kit_connection *c = kit_connect("p", 1000 * i);

		kit_write(c, "a@1", i, 1000 * i);
		kit_finish(c, TRAFFIC_CLIENT, 1000 * i + 10);
	}
	kit_log(0, "a@1 a@1");
	kit_expect("2 0 0 pass inconclusive");
}

/* Two partitions in one request, of which one is refused: kafkajs sends both again. */
TEST(an_acknowledgement_beside_an_error_may_be_ignored)
{
	struct kit_connection *c = kit_connect("p", 0);
	struct strbuf b = STRBUF_INIT;

	wire_put_str16(&b, NULL);
	wire_put_i16(&b, -1);
	wire_put_i32(&b, 30000);
	wire_put_i32(&b, 1);
	wire_put_str16(&b, "t");
	wire_put_i32(&b, 2);
	for (int32_t partition = 0; partition < 2; partition++) {
		struct strbuf batch = STRBUF_INIT;

		kit_add_batch(&batch, c, partition ? "b@1" : "a@1");
		wire_put_i32(&b, partition);
		wire_put_i32(&b, (int32_t)batch.len);
		strbuf_add(&b, batch.buf, batch.len);
		strbuf_release(&batch);
	}
	kit_request(c, CAPTURED_PRODUCE, 3, &b, 1000);
	wire_put_i32(&b, 1);
	wire_put_str16(&b, "t");
	wire_put_i32(&b, 2);
	for (int32_t partition = 1; partition >= 0; partition--) {
		wire_put_i32(&b, partition);
		wire_put_i16(&b, partition ? 6 : 0);
		wire_put_i64(&b, partition ? -1 : 0);
		wire_put_i64(&b, -1);
	}
	kit_response(c, &b, 1005);
	kit_write(c, "a@2 b@2", 1, 1300);
	kit_log(0, "a@1 a@2 b@2");
	kit_log(1, "");
	kit_expect("2 0 1 pass fail");
}

/* kafkajs sends one call to two brokers. The second does not answer, or is not even reached. */
LOOP_TEST(an_acknowledged_record_may_be_sent_again_with_the_rest_of_its_call, 2)
{
	struct kit_connection *c = kit_connect("kafkajs", 0),
			      *other = kit_connect("kafkajs", 0);

	kit_write(c, "0 1 2 3 4 5 6 7 8 9", 0, 1000);
	kit_write(c, "a@1", 10, 21000);
	if (_i)
		kit_produce(other, "b@1", 21001);
	kit_finish(other, TRAFFIC_BROKER, 21100);
	kit_write(c, "a@2 b@2", 11, 22000);
	kit_log(0, "0 1 2 3 4 5 6 7 8 9 a@1 a@2 b@2");
	kit_expect(_i ? "12 0 1 pass fail" : "13 0 0 pass inconclusive");
}

TEST(equal_events_before_the_first_fault_make_later_ones_usual)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "a b c d e f g h i j k l m n o p q r s t ping@1", 0, 1000);
	kit_write(c, "ping@2", 21, 2000);
	kit_write(c, "ping@3", 22, 40000);
	kit_log(0, "a b c d e f g h i j k l m n o p q r s t ping@1 ping@2 ping@3");
	kit_expect("23 0 0 pass pass");
}

TEST(a_retry_while_the_first_try_still_waits_is_not_passed)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_produce(c, "a@1", 1000);
	kit_produce(c, "a@2", 4000);
	kit_answer(c, 0, 0, 6000);
	kit_answer(c, 0, 1, 6001);
	kit_log(0, "a@1 a@2");
	kit_expect("2 0 0 pass inconclusive");
}

/* An idempotent client that writes a record every `gap_ms` before the fault. They take the offsets up to 3. */
static struct kit_connection *write_steadily(const char *values, int gap_ms)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	for (int i = 0; i < 4; i++, c->sequence++) {
		SCOPED(text_free)
		char *record = xasprintf("%c@%d", values[i], i * gap_ms);

		kit_write(c, record, i, (int64_t)i * gap_ms);
	}
	return c;
}

/* The copies wait in the client until Kafka is back, at 31 s. */
static const struct {
	const char *values;
	int gap_ms;
	const char *first, *second, *counts;
} queued[] = {
	{"abcd", 100, "x@21000 x@24000 x@27000", "x@30000", "5 0 3 pass fail"},
	{"abcd", 100, "x@21000 y@21100", "x@24000 y@24100", "6 0 2 pass fail"},
	/* the second has overtaken the first */
	{"abcd", 100, "x@24000", "x@21000", "5 0 1 pass fail"},
	/* the last one was made after the acknowledgement */
	{"abcd", 100, "x@21000 x@24000", "x@31100", "6 0 1 pass fail"},
	{"abcd", 100, "x@21000", "x@31100", "6 0 0 pass inconclusive"},
	/* a counter that is reported every 3 s, and stands still */
	{"abcd", 3000, "x@21000 x@24000 x@27000", "x@30000", "8 0 0 pass inconclusive"},
	/* heartbeats, in and out of their rhythm */
	{"xxxx", 3000, "x@21000 x@24000 x@27000", "x@30000", "8 0 0 pass pass"},
	{"xxxx", 100, "x@21000 x@24000", "x@27000", "7 0 0 pass inconclusive"},
	/* the application has set the timestamp */
	{"abcd", 100, "e f g h i j x@21000 x@21000", "y@21000",
	 "13 0 0 pass inconclusive"},
};

LOOP_TEST(a_record_that_is_made_again_while_the_first_waits_is_a_duplicate,
	  ARRAY_LEN(queued))
{
	const char *v = queued[_i].values;
	const int gap_ms = queued[_i].gap_ms;
	struct kit_connection *c = write_steadily(v, gap_ms);
	SCOPED(text_free)
	char *log = xasprintf("%c@0 %c@%d %c@%d %c@%d %s %s", v[0], v[1], gap_ms, v[2],
			      2 * gap_ms, v[3], 3 * gap_ms, queued[_i].first,
			      queued[_i].second);

	kit_write(c, queued[_i].first, 4, 31000);
	c->sequence++;
	for (const char *at = queued[_i].first; *at; at++)
		c->sequence += *at == ' ';
	kit_write(c, queued[_i].second, c->sequence, 31100);
	kit_log(0, log);
	kit_expect(queued[_i].counts);
}

/* Both copies are in flight, and the library repeats them with their sequence numbers. */
TEST(the_librarys_retries_do_not_hide_that_of_the_application)
{
	struct kit_connection *c = write_steadily("abcd", 100);

	kit_produce(c, "x@21000", 21000);
	c->sequence = 5;
	kit_produce(c, "x@24000", 24000);
	kit_finish(c, TRAFFIC_BROKER, 25000);
	c = kit_connect("p", 31000);
	c->producer_id = 7;
	c->sequence = 4;
	kit_write(c, "x@21000", 4, 31000);
	c->sequence = 5;
	kit_write(c, "x@24000", 5, 31010);
	kit_log(0, "a@0 b@100 c@200 d@300 x@21000 x@24000");
	kit_expect("5 0 1 pass fail");
}

TEST(duplicates_that_would_be_allowed_are_not_said_to_be_none)
{
	captured.run.run.header.plan.allows_redelivery = true;
	kit_write(write_steadily("abcd", 3000), "x@21000 x@24000", 4, 31000);
	kit_log(0, "a@0 b@3000 c@6000 d@9000 x@21000 x@24000");
	kit_expect("6 0 0 pass pass");
	STORY_HAS("not known whether 1 is duplicated");
	ck_assert_ptr_null(strstr(kit_story(), "0 duplicated"));
}

TEST(a_retry_by_another_client_is_not_passed)
{
	struct kit_connection *c = write_unheard(kit_connect("producer-1", 0), "a@1");

	c->client_id = "producer-2";
	kit_write(c, "a@9", 1, 31000);
	kit_log(0, "a@1 a@9");
	kit_expect("0 0 0 pass inconclusive");
}

TEST(timestamps_of_the_broker_are_not_compared_with_the_clients)
{
	captured.has_append_time = true;
	kit_write(write_unheard(kit_connect("p", 0), "a@1"), "a@1", 1, 31000);
	kit_log(0, "a@500 a@900");
	kit_expect("1 0 1 pass fail");
}

TEST(a_record_that_compaction_may_have_removed_is_not_verified)
{
	kit_write(kit_connect("p", 0), "a b", 0, 1000);
	kit_log(0, "- b");
	kit_expect("2 0 0 inconclusive pass");
	STORY_HAS("2 records acknowledged, losses not observed");
	STORY_HAS("1 record of t may have been removed by retention or compaction");
}

TEST(a_first_copy_that_may_have_been_removed_leaves_duplicates_open)
{
	kit_write(write_unheard(kit_connect("p", 0), "a"), "a", 1, 31000);
	kit_log(0, "- a");
	kit_expect("1 0 0 pass inconclusive");
}

TEST(without_a_read_back_nothing_is_verified)
{
	kit_write(kit_connect("p", 0), "a", 0, 1000);
	kit_expect("1 0 0 inconclusive pass");
	ck_assert_int_eq(captured.verdicts.expect_result[0].code, CODE_NOT_CAPTURED);
}

TEST(with_acks_0_a_missing_record_is_lost)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->acks = 0;
	kit_produce(c, "a b", 1000);
	kit_produce(c, "a", 2000);
	kit_log(0, "a a");
	kit_expect("0 0 0 fail inconclusive");
	ck_assert_uint_eq(first_records()->abandoned, 1);
	ck_assert_str_eq(captured.verdicts.sentence.en,
			 "at least 1 record of captured clients lost");
}

static void end_transaction(struct kit_connection *c, bool commits, int64_t at_ms)
{
	struct strbuf b = STRBUF_INIT;

	wire_put_str16(&b, "id");
	wire_put_i64(&b, c->producer_id);
	wire_put_i16(&b, 0);
	wire_put_bool(&b, commits);
	kit_request(c, CAPTURED_END_TXN, 1, &b, at_ms);
	wire_put_i32(&b, 0);
	wire_put_i16(&b, 0);
	kit_response(c, &b, at_ms + 5);
}

LOOP_TEST(only_a_committed_transaction_acknowledges_its_records, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	c->is_transactional = true;
	kit_write(c, "a b", 0, 1000);
	end_transaction(c, false, 1100);
	c->sequence = 2;
	kit_write(c, "a", 3, 2000);
	end_transaction(c, true, 2100);
	kit_log(0, _i ? "- - -" : "- - - a -");
	kit_expect(_i ? "1 1 0 fail pass" : "1 0 0 pass pass");
	ck_assert_uint_eq(first_records()->abandoned, 0);
}

TEST(equal_records_of_a_transaction_whose_commit_was_not_seen_are_no_retry)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	c->is_transactional = true;
	kit_write(c, "a@1", 0, 1000);
	c->sequence = 1;
	kit_write(c, "a@2", 1, 1010);
	kit_log(0, "a@1 a@2 -");
	kit_expect("0 0 0 inconclusive pass"); /* nothing was acknowledged */
}

/* TxnOffsetCommit 6, which has the id of the topic. */
static void commit_in_transaction(struct kit_connection *c, int64_t at_ms)
{
	static const char request[] = "\0\3id\2g",
			  response[] = "\0\0\0\0\0\2sixteen bytes id\2\0\0\0\0\0\0\0\0\0";
	struct strbuf b = STRBUF_INIT;

	strbuf_add(&b, request, sizeof(request) - 1);
	kit_request(c, CAPTURED_TXN_OFFSET_COMMIT, 6, &b, at_ms);
	strbuf_add(&b, response, sizeof(response) - 1);
	kit_response(c, &b, at_ms + 5);
}

LOOP_TEST(offsets_in_the_transaction_make_an_equal_record_another_event, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	c->is_transactional = true;
	kit_write(c, "a@1 b c d e f g h i j", 0, 1000);
	if (_i)
		commit_in_transaction(c, 1050);
	end_transaction(c, true, 1100);
	c->sequence = 10;
	kit_write(c, "a@2", 11, 40000);
	end_transaction(c, true, 40100);
	kit_log(0, "a@1 b c d e f g h i j - a@2 -");
	kit_expect(_i ? "11 0 0 pass pass" : "11 0 0 pass inconclusive");
}

static const struct {
	int32_t partition;
	const char *log, *counts;
} purged[] = {
	{0, "- b c", "3 0 0 pass pass"},
	{1, "- b c", "3 0 0 inconclusive pass"},
	{0, "- - c", "3 0 0 inconclusive pass"},
	{0, "- b", "3 1 0 fail pass"},
};

LOOP_TEST(records_that_a_client_has_deleted_are_not_in_doubt, ARRAY_LEN(purged))
{
	struct strbuf b = STRBUF_INIT;

	kit_write(kit_connect("p", 0), "a b c", 0, 1000);
	wire_put_i32(&b, 1);
	wire_put_str16(&b, "t");
	wire_put_i32(&b, 1);
	wire_put_i32(&b, purged[_i].partition);
	wire_put_i64(&b, 1);
	kit_request(kit_connect("purger", 0), CAPTURED_DELETE_RECORDS, 1, &b, 2000);
	captured.log_start = 1;
	kit_log(0, purged[_i].log);
	kit_expect(purged[_i].counts);
}

TEST(a_batch_that_was_too_large_has_left_no_copy)
{
	struct kit_connection *c = kit_connect("p", 0);

	c->producer_id = 7;
	kit_produce(c, "a b", 1000);
	kit_answer(c, 10, -1, 1005);
	kit_write(c, "a", 1, 1010);
	c->sequence = 1;
	kit_write(c, "b", 2, 1020);
	kit_log(0, "- a b");
	kit_expect("2 0 0 pass pass");
}

static void service_dies(const char *name, int64_t at_ms)
{
	struct node *n = topology_add(&captured.run.run.header.topology);
	struct event ev = EVENT(ENGINE, MS(at_ms));

	n->name = xstrdup(name);
	ev.node = n->id = 9;
	ev.name = xstrdup("die");
	fake_event(&captured.run, ev);
}

static const struct {
	const char *service;
	int64_t at_ms;
} deaths[] = {{"app", 25000}, {"other", 25000}, {"app", 40000}};

LOOP_TEST(what_a_new_process_writes_again_is_no_retry, ARRAY_LEN(deaths))
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_write(c, "0 1 2 3 4 5 6 7 8 9 a@1", 0, 1000);
	kit_write(write_unheard(c, "b@2"), "a@8 b@9", 12, 31000);
	service_dies(deaths[_i].service, deaths[_i].at_ms);
	kit_log(0, "0 1 2 3 4 5 6 7 8 9 a@1 b@2 a@8 b@9");
	kit_expect(_i ? "13 0 1 pass fail" : "13 0 0 pass pass");
	ck_assert_uint_eq(kit_analyse()->clients[0].rewritten, _i ? 0 : 2);
}

LOOP_TEST(a_program_that_was_killed_has_a_new_process, 2)
{
	const struct traffic_connection from = {
		.node = 1, .origin = TRAFFIC_FROM_MACHINE, .is_start_seen = true};
	struct plan *plan = &captured.run.run.header.plan;
	struct event ev = EVENT(WORKLOAD, MS(25000));

	GROW(plan->programs, plan->n_programs)->name = xstrdup("app");
	ev.name = xstrdup("app");
	event_set_fact(&ev, _i ? FACT_PLAIN(PAUSED) : FACT_PLAIN(KILLED));
	fake_event(&captured.run, ev);
	kit_produce(kit_connect_from(&from, "p", 0), "a@1", 24000);
	kit_write(kit_connect_from(&from, "p", 31000), "a@2", 1, 31000);
	kit_log(0, "a@1 a@2");
	kit_expect(_i ? "1 0 1 pass fail" : "1 0 0 pass pass");
}

TEST(a_restart_does_not_hide_an_earlier_retry)
{
	kit_write(write_unheard(kit_connect("p", 0), "a@1"), "a@2", 1, 31000);
	service_dies("app", 40000);
	kit_write(kit_connect("p", 41000), "a@3", 2, 41000);
	kit_log(0, "a@1 a@2 a@3");
	kit_expect("2 0 1 pass fail");
}

static const struct {
	struct traffic_period period;
	const char *text;
} limited[] = {
	{{.node = 1, .dropped = 3}, "3 packets of kafka1 were dropped"},
	{{.node = 1, .dropped = -1}, "without saying whether it dropped packets"},
	{{.node = 1, .end_ns = MS(5000), .why_not = "no tcpdump"},
	 "kafka1 was not captured from +0.00 s to +5.00 s: no tcpdump"},
	{{.node = 1, .end_ns = MS(61000)}, "no packet was seen"},
	{{.node = 2, .packets = 9}, "kafka1 was not captured from +0.00 s"},
	{{0}, "the capture did not run to its end"},
};

LOOP_TEST(an_incomplete_capture_never_passes, ARRAY_LEN(limited))
{
	captured.period = limited[_i].period;
	kit_write(kit_connect("p", 0), "a", 0, 1000);
	kit_log(0, "a");
	kit_expect("1 0 0 inconclusive inconclusive");
	STORY_HAS(limited[_i].text);
	ck_assert_ptr_null(strstr(kit_story(), "0 lost"));
}

TEST(corrupted_packets_are_no_loss)
{
	struct kit_connection *c = kit_connect("p", 0);

	fake_action(&captured.run, "corrupt-packets", 1, 40000, 40100);
	kit_write(c, "a", 0, 1000);
	kit_write(c, "b", 4097, 41000);
	kit_log(0, "a b");
	kit_expect("1 0 0 inconclusive inconclusive");
	STORY_HAS("kafka1 was not captured from +40.00 s to +60.00 s: corrupt-packets");
}

TEST(a_loss_fails_in_an_incomplete_capture)
{
	captured.period.dropped = 1;
	kit_write(kit_connect("p", 0), "a b", 0, 1000);
	kit_log(0, "a");
	kit_expect("2 1 0 fail inconclusive");
	STORY_HAS("at least 1 lost");
}
