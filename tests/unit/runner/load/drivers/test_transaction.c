/* Transactional producers, against the mock cluster. It knows transactions, but no isolation: all records are visible. */
#include "await.h"
#include "base/mem.h"
#include "load_kit.h"
#include "runner/load/drivers/sender.h"
#include "unit.h"

enum { PER_S = 200, MOCK_END_TXN = 26, MOCK_TXN_OFFSET_COMMIT = 28 };

static struct bench bench;
static struct workload_plan *writer;

static void setup(void)
{
	bench_open(&bench);
	writer = bench_producer(&bench, "w", PER_S);
	writer->idempotent = true;
	writer->commit_every_ns = 100 * NS_PER_MS;
}

static void teardown(void)
{
	bench_close(&bench);
}

/* The rows of the transactions, checked: they follow each other, and have all records that were not given up. */
static struct bench_rows transactions(const struct bench_rows *records)
{
	struct bench_rows rows = bench_asked(&bench, "w", 0);

	ck_assert_uint_gt(rows.len, 0);
	ck_assert_uint_eq(rows.at[0].seq, 0);
	for (size_t i = 0; i < rows.len; i++) {
		const struct produced *t = &rows.at[i];

		ck_assert_int_gt(t->offset, t->seq);
		ck_assert_int_le(t->due_ns, t->sent_ns);
		ck_assert_int_le(t->sent_ns, t->done_ns);
		if (i > 0)
			ck_assert_int_eq(t->seq, rows.at[i - 1].offset);
	}
	ck_assert_int_eq(rows.at[rows.len - 1].offset, (int64_t)records->len);
	return rows;
}

static size_t count_transactions(const struct bench_rows *t, enum outcome outcome)
{
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += t->at[i].outcome == outcome;
	return n;
}

/* Each record has the outcome of its transaction. */
static void check_outcomes(const struct bench_rows *records, const struct bench_rows *t)
{
	for (size_t i = 0; i < t->len; i++)
		for (int64_t seq = t->at[i].seq; seq < t->at[i].offset; seq++)
			ck_assert_int_eq(records->at[seq].outcome, t->at[i].outcome);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(records_are_committed_as_often_as_asked)
{
	struct bench_rows records, t;

	bench_start(&bench);
	bench_begin(&bench);
	for (int i = 0; i < 4; i++) /* a commit each */
		bench_await(&bench, "w", (struct bench_counts){.acked = 1});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	records = bench_rows(&bench, "w");
	bench_check_rows(&bench, &records, PER_S);
	t = transactions(&records);
	ck_assert_uint_eq(count_transactions(&t, OUTCOME_ACKED), t.len);
	/* No commit comes early, and no record joins a transaction whose time is over. */
	for (size_t i = 0; i + 1 < t.len; i++) {
		if (t.at[i].warm)
			continue;
		ck_assert_int_ge(t.at[i].sent_ns - t.at[i].due_ns,
				 writer->commit_every_ns);
		ck_assert_int_lt(records.at[t.at[i].offset - 1].due_ns - t.at[i].due_ns,
				 writer->commit_every_ns);
	}
	ck_assert_uint_ge(t.len, 4);
	check_outcomes(&records, &t);
	free(records.at);
	free(t.at);
}

TEST(a_transaction_has_no_more_records_than_asked)
{
	struct bench_rows records, t;

	writer->commit_every_ns = 0;
	writer->commit_records = 25;
	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "w", (struct bench_counts){.acked = PER_S});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	records = bench_rows(&bench, "w");
	t = transactions(&records);
	for (size_t i = 0; i + 1 < t.len; i++)
		if (!t.at[i].warm)
			ck_assert_int_eq(t.at[i].offset - t.at[i].seq, 25);
	ck_assert_uint_gt(t.len, 4);
	free(records.at);
	free(t.at);
}

TEST(records_that_are_due_during_a_commit_wait_and_keep_their_schedule)
{
	struct bench_rows records, t;
	int64_t longest = 0;

	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, 200);
	for (int broker = 1; broker <= 2; broker++)
		rd_kafka_mock_broker_push_request_error_rtts(bench.mock.cluster, broker,
							     MOCK_END_TXN, 1, 0, 800);
	bench_sleep(&bench, 1200);
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	records = bench_rows(&bench, "w");
	bench_check_rows(&bench, &records, PER_S);
	t = transactions(&records);
	for (size_t i = 0; i < t.len; i++)
		if (t.at[i].done_ns - t.at[i].sent_ns > longest)
			longest = t.at[i].done_ns - t.at[i].sent_ns;
	ck_assert_int_ge(longest, 700 * NS_PER_MS);
	longest = 0;
	for (size_t i = 0; i < records.len; i++) {
		const struct produced *r = &records.at[i];

		/* The generator did not stop with the commit. */
		if (!r->warm)
			ck_assert_int_lt(r->sent_ns - r->due_ns, 400 * NS_PER_MS);
		if (!r->warm && r->done_ns - r->due_ns > longest)
			longest = r->done_ns - r->due_ns;
	}
	ck_assert_int_ge(longest, 500 * NS_PER_MS);
	free(records.at);
	free(t.at);
}

TEST(after_a_failed_record_the_transaction_is_aborted_and_the_next_one_works)
{
	struct bench_rows records, t;

	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "w", (struct bench_counts){.acked = 20});
	mock_errors(&bench.mock, MOCK_PRODUCE, 1,
		    RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED);
	bench_await_total(&bench, "w", (struct bench_counts){.rejected = 1});
	bench_await(&bench, "w", (struct bench_counts){.acked = 40});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	records = bench_rows(&bench, "w");
	bench_check_rows(&bench, &records, PER_S);
	t = transactions(&records);
	ck_assert_uint_ge(count_transactions(&t, OUTCOME_REJECTED), 1);
	ck_assert_uint_eq(count_transactions(&t, OUTCOME_UNKNOWN), 0);
	ck_assert_int_eq(t.at[t.len - 1].outcome, OUTCOME_ACKED);
	check_outcomes(&records, &t);
	free(records.at);
	free(t.at);
}

TEST(a_fenced_producer_is_replaced_and_said_to_be)
{
	struct bench_rows records, t;
	char *events;

	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "w", (struct bench_counts){.acked = 20});
	mock_errors(&bench.mock, MOCK_END_TXN, 1, RD_KAFKA_RESP_ERR_PRODUCER_FENCED);
	bench_await_total(&bench, "w", (struct bench_counts){.unknown = 1});
	bench_await(&bench, "w", (struct bench_counts){.acked = 40});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	records = bench_rows(&bench, "w");
	bench_check_rows(&bench, &records, PER_S);
	t = transactions(&records);
	ck_assert_uint_ge(count_transactions(&t, OUTCOME_ACKED), 2);
	ck_assert_uint_eq(count_transactions(&t, OUTCOME_UNKNOWN),
			  1); /* it had asked for the commit */
	ck_assert_int_eq(t.at[0].partition, 0);
	ck_assert_int_eq(t.at[t.len - 1].partition, 1); /* the second client */
	check_outcomes(&records, &t);
	events = bench_text(&bench, "load.jsonl");
	ck_assert_msg(strstr(events, "by one with the same transactional id") != NULL,
		      "%s", events);
	free(events);
	free(records.at);
	free(t.at);
}

/* A sender without a producer's thread around it. */
struct alone {
	struct control control;
	struct client_team team;
	struct client client;
	struct sender sender;
};

static void alone_open(struct alone *a)
{
	struct err e = {0};

	*a = (struct alone){.control = {.plan = &bench.plan,
					.topology = &bench.topology,
					.clock = &bench.clock,
					.record = bench.record,
					.run_id = BENCH_RUN}};
	ck_assert_msg(control_init(&a->control, &e) == 0, "%s", e.msg);
	ck_assert_msg(client_init(&a->client, &a->control, &a->team, 0, &e) == 0, "%s",
		      e.msg);
	ck_assert_msg(sender_init(&a->sender, &a->client, &e) == 0, "%s", e.msg);
}

static void alone_send(struct alone *a, int n)
{
	for (int i = 0; i < n; i++)
		ck_assert_int_eq(
			sender_send(&a->sender, i % 2, clock_now(&bench.clock), false),
			SEND_OK);
}

static void alone_wait_for(struct alone *a, int64_t open)
{
	for (int i = 0; i < 1000 && a->sender.sent.inflight.n_open != open; i++)
		sender_poll(&a->sender, 10);
	ck_assert_int_eq(a->sender.sent.inflight.n_open, open);
}

TEST(a_paused_client_commits_only_after_it_is_resumed)
{
	struct alone a;

	writer->commit_every_ns = 0;
	writer->commit_records = 10;
	alone_open(&a);
	alone_send(&a, 10);
	alone_wait_for(&a, 0);
	writer->commit_records = 0;
	writer->commit_every_ns = 100 * NS_PER_MS;
	alone_send(&a, 1);
	for (int64_t until_ns = control_now(&a.control) + 400 * NS_PER_MS;
	     control_now(&a.control) < until_ns;)
		sender_poll_paused(&a.sender, 10);
	ck_assert_int_eq(a.sender.transaction.state, TRANSACTION_OPEN);
	alone_wait_for(&a, 0);
	ck_assert_int_eq(sender_give_up(&a.sender), 0);
	sender_release(&a.sender);
	client_release(&a.client);
	control_release(&a.control);
	bench_finish(&bench);
}

/* Returns when the change took effect. */
static int64_t change_writer(enum client_state want)
{
	const struct client_change change = {.workload = "w", .want = want};
	struct strbuf text = STRBUF_INIT;
	struct err e = {0};
	int64_t at_ns = NEVER;

	ck_assert_msg(load_change_clients(bench.load, &change, &text, &at_ns, &e) == 0,
		      "%s", e.msg);
	strbuf_release(&text);
	return at_ns;
}

/* This producer is between two transactions nearly all the time. */
TEST(a_pause_begins_inside_a_transaction)
{
	struct bench_rows t;
	int64_t paused_ns, resumed_ns;
	int spanning = 0;

	writer->rate_mps = 5000;
	writer->commit_every_ns = 0;
	writer->commit_records = 1;
	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "w", (struct bench_counts){.acked = 2});
	paused_ns = change_writer(CLIENT_PAUSED);
	resumed_ns = change_writer(CLIENT_RUNNING);
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	t = bench_asked(&bench, "w", 0);
	for (size_t i = 0; i < t.len; i++)
		spanning += t.at[i].due_ns <= paused_ns && t.at[i].sent_ns >= resumed_ns;
	ck_assert_int_eq(spanning, 1);
	free(t.at);
}

TEST(a_crashed_client_leaves_no_record_without_a_row_and_the_next_goes_on)
{
	struct alone a;
	struct err e = {0};
	struct bench_rows records, t;

	writer->commit_every_ns = 0;
	writer->commit_records = 10;
	alone_open(&a);
	alone_send(&a, 10);
	alone_wait_for(&a, 0);
	alone_send(&a, 4); /* in an open transaction */
	for (int i = 0; i < 20; i++)
		sender_poll(&a.sender, 10);
	sender_stop_client(&a.sender);
	ck_assert_int_eq(a.sender.sent.inflight.n_open, 0);
	ck_assert_msg(sender_start_client(&a.sender, &e) == 0, "%s", e.msg);
	alone_send(&a, 10);
	alone_wait_for(&a, 0);
	ck_assert_int_eq(sender_give_up(&a.sender), 0);
	sender_release(&a.sender);
	client_release(&a.client);
	control_release(&a.control);
	bench_finish(&bench);

	records = bench_rows(&bench, "w");
	ck_assert_uint_eq(records.len, 24);
	t = transactions(&records);
	ck_assert_uint_eq(t.len, 3);
	ck_assert_int_eq(t.at[0].outcome, OUTCOME_ACKED);
	ck_assert_int_eq(t.at[1].outcome, OUTCOME_REJECTED);
	ck_assert_int_eq(t.at[2].outcome, OUTCOME_ACKED);
	check_outcomes(&records, &t);
	free(records.at);
	free(t.at);
}

TEST(a_commit_that_nobody_waits_for_any_more_is_in_doubt)
{
	struct alone a;
	struct bench_rows records, t;

	writer->commit_every_ns = 0;
	writer->commit_records = 5;
	alone_open(&a);
	alone_send(&a, 5);
	alone_wait_for(&a, 0);
	for (int broker = 1; broker <= 2; broker++)
		rd_kafka_mock_broker_push_request_error_rtts(bench.mock.cluster, broker,
							     MOCK_END_TXN, 1, 0, 5000);
	alone_send(&a, 7); /* two of them wait for the next transaction */
	sender_poll(&a.sender, 10);
	ck_assert_int_eq(sender_give_up(&a.sender), 7);
	sender_release(&a.sender);
	client_release(&a.client);
	control_release(&a.control);
	bench_finish(&bench);

	records = bench_rows(&bench, "w");
	ck_assert_uint_eq(records.len, 12);
	t = bench_asked(&bench, "w", 0);
	ck_assert_uint_eq(t.len, 2);
	ck_assert_int_eq(t.at[1].outcome, OUTCOME_UNKNOWN);
	check_outcomes(&records, &t);
	ck_assert_int_eq(records.at[10].outcome, OUTCOME_REJECTED);
	ck_assert_int_eq(records.at[11].outcome, OUTCOME_REJECTED);
	free(records.at);
	free(t.at);
}

/* ---- copying ---- */

/* "c" copies what "w" writes to "t". */
static void setup_copy(void)
{
	struct workload_plan *copier;

	bench_open(&bench);
	mock_topic(&bench.mock, "u", 2);
	*GROW(bench.plan.topics, bench.plan.n_topics) = (struct topic_plan){
		.name = xstrdup("u"), .partitions = 2, .replication = 1};
	(void)bench_producer(&bench, "w", PER_S);
	copier = bench_producer(&bench, "c", 1000);
	free(copier->topic);
	copier->topic = xstrdup("u");
	copier->source = xstrdup("t");
	copier->idempotent = true;
	copier->commit_every_ns = 100 * NS_PER_MS;
}

/* Each record of "w" up to the last one that was copied has exactly one copy that was committed. */
static size_t check_copies(void)
{
	struct bench_rows own = bench_rows(&bench, "c"), source = bench_rows(&bench, "w");
	int *copies = xcalloc(source.len + 1, sizeof(*copies));
	int64_t end[2] = {0};
	size_t n, warm = 0, copied = 0;
	struct consumed *read = bench_consumed(&bench, "c-0", &n);

	while (warm < own.len && own.at[warm].warm)
		warm++;
	ck_assert_uint_eq(own.len, warm + n);
	for (size_t i = 0; i < n; i++) {
		if (own.at[warm + i].outcome != OUTCOME_ACKED)
			continue;
		ck_assert_uint_lt(read[i].seq, source.len);
		copies[read[i].seq]++;
		if (read[i].offset >= end[read[i].partition])
			end[read[i].partition] = read[i].offset + 1;
	}
	for (size_t i = 0; i < source.len; i++) {
		const struct produced *r = &source.at[i];

		ck_assert_int_eq(copies[i], r->offset < end[r->partition]);
		copied += (size_t)copies[i];
	}
	free(copies);
	free(read);
	free(own.at);
	free(source.at);
	return copied;
}

SUITE(.name = "copies", .setup = setup_copy, .teardown = teardown, .timeout = 60,
      .is_long = true);

TEST(each_record_is_copied_once)
{
	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "c", (struct bench_counts){.acked = 100});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	ck_assert_uint_gt(check_copies(), 50);
}

/* With a queue for one record, the client refuses most records at first. So the time of a
 * transaction ends between reading a record and sending its copy. */
static const char *const queue_sizes[] = {"100000", "1"};

LOOP_TEST(after_an_aborted_transaction_its_records_are_copied_again,
	  ARRAY_LEN(queue_sizes))
{
	struct bench_rows t;

	params_set(&bench.plan.workloads[1].config, "queue.buffering.max.messages",
		   queue_sizes[_i], 0);
	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "c", (struct bench_counts){.acked = 20});
	mock_errors(&bench.mock, MOCK_TXN_OFFSET_COMMIT, 1,
		    RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED);
	bench_await_total(&bench, "c", (struct bench_counts){.rejected = 1});
	bench_await(&bench, "c", (struct bench_counts){.acked = 100});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	t = bench_asked(&bench, "c", 0);
	ck_assert_uint_ge(count_transactions(&t, OUTCOME_REJECTED), 1);
	ck_assert_uint_gt(check_copies(), 50);
	free(t.at);
}

enum { PLACE = 5 };

/* The mock forgets offsets that are committed in a transaction: these are committed without one. */
static void commit_places(void)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();
	rd_kafka_topic_partition_list_t *list = rd_kafka_topic_partition_list_new(2);
	char group[64], why[256];
	rd_kafka_t *rk;

	(void)snprintf(group, sizeof(group), "kchaos-%08x-c", (unsigned)bench.plan.seed);
	(void)rd_kafka_conf_set(conf, "group.id", group, why, sizeof(why));
	(void)rd_kafka_conf_set(conf, "bootstrap.servers", bench.mock.bootstrap, why,
				sizeof(why));
	rk = rd_kafka_new(RD_KAFKA_CONSUMER, conf, why, sizeof(why));
	ck_assert_msg(rk != NULL, "%s", why);
	for (int i = 0; i < 2; i++)
		rd_kafka_topic_partition_list_add(list, "t", i)->offset = PLACE;
	ck_assert_int_eq(rd_kafka_commit(rk, list, 0), RD_KAFKA_RESP_ERR_NO_ERROR);
	rd_kafka_topic_partition_list_destroy(list);
	rd_kafka_destroy(rk);
}

TEST(a_new_client_goes_on_where_the_coordinator_says)
{
	int before = 0, at = 0;
	int64_t earlier;
	struct bench_rows t;
	struct consumed *read;
	size_t n;

	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "c", (struct bench_counts){.acked = 100});
	commit_places();
	mock_errors(&bench.mock, MOCK_TXN_OFFSET_COMMIT, 1,
		    RD_KAFKA_RESP_ERR_INVALID_PRODUCER_EPOCH);
	bench_await_total(&bench, "c", (struct bench_counts){.rejected = 1});
	earlier = bench_counts(&bench, "c").acked;
	/* more than one partition holds */
	AWAIT(4 * (bench_counts(&bench, "c").acked - earlier) >
	      3 * bench_counts(&bench, "w").sent);
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	t = bench_asked(&bench, "c", 0);
	ck_assert_int_eq(t.at[t.len - 1].partition, 1); /* the second client */
	ck_assert_int_eq(t.at[t.len - 1].outcome, OUTCOME_ACKED);
	read = bench_consumed(&bench, "c-0", &n);
	for (size_t i = 0; i < n; i++) {
		before += read[i].offset == PLACE - 1;
		at += read[i].offset == PLACE;
	}
	ck_assert_int_eq(before, 2); /* once in each partition */
	ck_assert_int_eq(at, 4);
	free(read);
	free(t.at);
}

static void set_group_coordinator(int32_t broker)
{
	char group[64];

	(void)snprintf(group, sizeof(group), "kchaos-%08x-c", (unsigned)bench.plan.seed);
	ck_assert_int_eq(
		rd_kafka_mock_coordinator_set(bench.mock.cluster, "group", group, broker),
		RD_KAFKA_RESP_ERR_NO_ERROR);
}

TEST(a_client_that_waits_for_ever_for_the_coordinator_is_replaced)
{
	struct bench_rows t;
	int64_t back_ns;
	char *events;

	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "c", (struct bench_counts){.acked = 20});
	set_group_coordinator(99); /* there is no such broker */
	bench_await_total(&bench, "c", (struct bench_counts){.rejected = 1});
	set_group_coordinator(1);
	back_ns = clock_now(&bench.clock);
	bench_await(&bench, "c", (struct bench_counts){.acked = 20});
	ck_assert_int_eq(bench_end(&bench, 20000), 0);
	t = bench_asked(&bench, "c", 0);
	ck_assert_int_ge(t.at[t.len - 1].partition, 1); /* another client */
	ck_assert_int_eq(t.at[t.len - 1].outcome, OUTCOME_ACKED);
	ck_assert_int_gt(t.at[t.len - 1].done_ns, back_ns);
	events = bench_text(&bench, "load.jsonl");
	ck_assert_msg(strstr(events, "fatal: _TIMED_OUT; replaced the producer") != NULL,
		      "%s", events);
	free(events);
	free(t.at);
}
