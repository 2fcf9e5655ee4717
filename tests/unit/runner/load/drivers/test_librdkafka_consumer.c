/* Consuming workloads and the reading back at the end, against the mock cluster. */
#include "base/mem.h"
#include "kafka/client/producer.h"
#include "load_kit.h"
#include "unit.h"

enum { PER_S = 200 };

static struct bench bench;

static void setup(void)
{
	bench_open(&bench);
}

static void teardown(void)
{
	bench_close(&bench);
}

/* Consuming. */

static void run_for(int ms)
{
	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, ms);
	(void)bench_end(&bench, 8000);
}

/* How many rows the members wrote in all, each sequence number marked in `seen`. */
static size_t receive_all(const char *const *files, size_t n_files, bool *seen,
			  size_t cap)
{
	size_t n, all = 0;

	for (size_t f = 0; f < n_files; f++) {
		struct consumed *rows = bench_consumed(&bench, files[f], &n);

		for (size_t i = 0; i < n; i++) {
			ck_assert_uint_lt(rows[i].seq, cap);
			ck_assert_uint_eq(rows[i].producer, 0);
			seen[rows[i].seq] = true;
		}
		all += n;
		free(rows);
	}
	return all;
}

static void check_received(const char *const *files, size_t n_files)
{
	struct bench_rows produced = bench_rows(&bench, "w");
	bool *seen = xcalloc(produced.len, sizeof(*seen));

	ck_assert_uint_eq(receive_all(files, n_files, seen, produced.len), produced.len);
	for (size_t i = 0; i < produced.len; i++)
		ck_assert(seen[i]);
	free(seen);
	free(produced.at);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(an_assigned_consumer_receives_every_record_once)
{
	static const char *const files[] = {"r-0"};

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r");
	run_for(500);
	check_received(files, 1);
}

TEST(members_share_the_partitions)
{
	static const char *const files[] = {"r-0", "r-1"};
	size_t n;

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r")->members = 2;
	run_for(500);
	check_received(files, 2);
	for (int member = 0; member < 2; member++) {
		struct consumed *rows = bench_consumed(&bench, files[member], &n);

		ck_assert_uint_gt(n, 0);
		for (size_t i = 0; i < n; i++)
			ck_assert_int_eq(rows[i].partition, member);
		free(rows);
	}
}

TEST(a_group_receives_every_record_and_tells_of_its_assignments)
{
	static const char *const files[] = {"r-0"};
	char *events;

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r")->group = xstrdup("g");
	run_for(500);
	check_received(files, 1);
	events = bench_text(&bench, "load.jsonl");
	ck_assert_ptr_nonnull(strstr(events, "assigned t/0,1"));
	free(events);
}

TEST(receipts_are_counted_live)
{
	const struct live_counters *t[4];

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r")->members = 2;
	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, 300);
	(void)load_drain(bench.load, clock_now(&bench.clock) + 5 * NS_PER_S);
	ck_assert_uint_eq(load_counters(bench.load, 1, t, ARRAY_LEN(t)), 2);
	ck_assert_int_gt(counter_read(&t[0]->acked), 10);
	ck_assert_int_gt(counter_read(&t[1]->last_good_ns), bench.begin_ns);
}

TEST(a_drain_waits_until_consumers_have_what_was_acknowledged)
{
	static const char *const files[] = {"r-0"};

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r");
	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, 200);
	for (int i = 0; i < 4; i++) /* the mock answers one fetch late, then the next */
		rd_kafka_mock_broker_push_request_error_rtts(
			bench.mock.cluster, 1 + i % 2, MOCK_FETCH, 1, 0, 500);
	bench_sleep(&bench, 100);
	(void)bench_end(&bench, 8000);
	check_received(files, 1);
}

static const struct {
	rd_kafka_resp_err_t error;
	const char *words;
} refused_joins[] = {
	{RD_KAFKA_RESP_ERR_INVALID_SESSION_TIMEOUT,
	 "'r': 0 of 2 partitions of 't' are assigned"},
	{RD_KAFKA_RESP_ERR_GROUP_AUTHORIZATION_FAILED, "needs the ACL Read on group 'g'"},
};

LOOP_TEST(a_group_that_gets_nothing_is_named_by_the_warm_up, ARRAY_LEN(refused_joins))
{
	rd_kafka_resp_err_t error = refused_joins[_i].error;
	struct err e = {0};

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r")->group = xstrdup("g");
	for (int i = 0; i < 30; i++)
		rd_kafka_mock_push_request_errors(bench.mock.cluster, 11 /* JoinGroup */,
						  1, error);
	bench_start(&bench);
	/* The time is for the producer, which would be named first. */
	ck_assert_int_eq(
		load_warm(bench.load, clock_now(&bench.clock) + 5 * NS_PER_S, &e), -1);
	ck_assert_msg(strstr(e.msg, refused_joins[_i].words) != NULL, "%s", e.msg);
}

/* Reading back. */

static struct kproducer *planter;
static int n_planted;

static void on_delivery(UNUSED void *arg, const struct delivery *d)
{
	ck_assert_int_eq(d->error, 0);
	n_planted++;
}

static void setup_settle(void)
{
	struct kproducer_params p = {.topic = "t", .on_delivery = on_delivery};
	struct err e = {0};

	setup();
	bench_producer(&bench, "w", PER_S); /* planned, and not run */
	p.cluster = &bench.topology;
	p.acks = ACKS_ALL;
	planter = kproducer_new(&p, &e);
	ck_assert_msg(planter != NULL, "%s", e.msg);
	n_planted = 0;
}

static void teardown_settle(void)
{
	kproducer_free(planter);
	teardown();
}

static void plant(int32_t partition, const char *text)
{
	struct krecord r = {
		.partition = partition, .value = text, .value_len = strlen(text)};
	int error, want = n_planted + 1;

	ck_assert_int_eq(kproducer_send(planter, &r, &error), SEND_OK);
	for (int i = 0; i < 100 && n_planted < want; i++)
		(void)kproducer_poll(planter, 100);
	ck_assert_int_eq(n_planted, want);
}

static void plant_stamp(int32_t partition, uint32_t seq)
{
	struct stamp s = {.run = BENCH_RUN, .seq = seq, .partition = partition};
	char text[STAMP_MAX];

	(void)stamp_write(text, &s);
	plant(partition, text);
}

/* Of the reading that is on its way: how many partitions it told. */
static int told;

static void count_told(UNUSED void *arg, const struct event *ev)
{
	ck_assert_int_eq(ev->kind, EVENT_SETTLED);
	told++;
}

static bool settle_for(int ms, readback_progress_fn *progress)
{
	struct err e = {0};
	struct readback_job s = {
		.plan = &bench.plan,
		.cluster = &bench.topology,
		.clock = &bench.clock,
		.record = bench.record,
		.events = record_stream(bench.record, "events.jsonl", &e),
		.run_id = BENCH_RUN,
		.until_ns = clock_now(&bench.clock) + ms * NS_PER_MS,
		.progress = progress,
		.on_event = count_told};
	bool complete = false;

	told = 0;

	ck_assert_msg(readback_run(&s, &complete, &e) == 0, "%s", e.msg);
	bench_finish(&bench);
	return complete;
}

static void check_found(const uint32_t *want, size_t n_want)
{
	size_t n;
	struct readback_record *rows = bench_found(&bench, &n);

	ck_assert_uint_eq(n, n_want);
	for (size_t i = 0; i < n; i++)
		ck_assert_uint_eq(rows[i].seq, want[i]);
	free(rows);
}

SUITE(.name = "readback", .setup = setup_settle, .teardown = teardown_settle,
      .timeout = 60, .is_long = true);

TEST(a_planted_duplicate_is_found_twice)
{
	static const uint32_t want[] = {0, 1, 1, 2};

	for (size_t i = 0; i < ARRAY_LEN(want); i++)
		plant_stamp(0, want[i]);
	ck_assert(settle_for(10000, NULL));
	check_found(want, ARRAY_LEN(want));
	ck_assert_int_eq(told, bench.plan.topics[0].partitions);
}

TEST(a_planted_reordering_is_found_in_the_order_of_the_log)
{
	static const uint32_t want[] = {0, 3, 2, 4};

	for (size_t i = 0; i < ARRAY_LEN(want); i++)
		plant_stamp(1, want[i]);
	ck_assert(settle_for(10000, NULL));
	check_found(want, ARRAY_LEN(want));
}

TEST(foreign_records_are_counted_and_not_trusted)
{
	static const uint32_t want[] = {7};
	char *events;

	plant(0, "who goes there");
	plant(0, "kc1:00000001:0:5:0;of another run");
	plant(0, "kc1:00000abc:9:5:0;of a workload that is not in the plan");
	plant_stamp(0, 7);
	ck_assert(settle_for(10000, NULL));
	check_found(want, ARRAY_LEN(want));
	events = bench_text(&bench, "events.jsonl");
	ck_assert_msg(strstr(events, "\"foreign\":3") != NULL, "%s", events);
	free(events);
}

TEST(an_empty_topic_is_complete)
{
	ck_assert(settle_for(10000, NULL));
	check_found(NULL, 0);
}

TEST(a_partition_that_cannot_be_read_is_not_complete)
{
	char *events;

	plant_stamp(0, 1);
	rd_kafka_mock_partition_set_leader(bench.mock.cluster, "t", 1, -1);
	ck_assert(!settle_for(2500, NULL));
	events = bench_text(&bench, "events.jsonl");
	ck_assert_ptr_nonnull(strstr(events, "\"complete\":false"));
	free(events);
}

TEST(a_log_that_does_not_begin_at_0_is_read_to_its_end)
{
	enum { BIG = 100000, N = 70 }; /* the mock keeps the last 5 MB of a partition */
	char *text = xcalloc(1, BIG + 1);
	size_t n;
	struct readback_record *found;

	for (uint32_t seq = 0; seq < N; seq++) {
		struct stamp s = {.run = BENCH_RUN, .seq = seq};

		memset(text, '.', BIG);
		text[stamp_write(text, &s)] = '.'; /* over its NUL */
		plant(0, text);
	}
	free(text);
	ck_assert(settle_for(8000, NULL));
	found = bench_found(&bench, &n);
	ck_assert_uint_gt(n, 10);
	ck_assert_uint_lt(n, N);
	ck_assert_uint_eq(found[n - 1].seq, N - 1);
	free(found);
}

static bool stop_at_once(UNUSED void *arg, const struct readback_progress *p)
{
	ck_assert_uint_eq(p->partitions, 2);
	return false;
}

TEST(reading_back_can_be_stopped)
{
	int64_t start = clock_now(&bench.clock);

	rd_kafka_mock_partition_set_leader(bench.mock.cluster, "t", 1, -1);
	ck_assert(!settle_for(60000, stop_at_once));
	ck_assert_int_lt(clock_now(&bench.clock) - start, 10 * NS_PER_S);
}

TEST(a_whole_run_is_found_again)
{
	struct bench_rows rows;
	size_t n;
	struct readback_record *found;

	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, 300);
	(void)load_drain(bench.load, clock_now(&bench.clock) + 5 * NS_PER_S);
	ck_assert(settle_for(10000, NULL));
	rows = bench_rows(&bench, "w");
	found = bench_found(&bench, &n);
	ck_assert_uint_eq(n, rows.len);
	for (size_t i = 0; i < n; i++) {
		const struct produced *r = &rows.at[found[i].seq];

		ck_assert_int_eq(found[i].partition, r->partition);
		ck_assert_int_eq(found[i].offset, r->offset);
	}
	free(found);
	free(rows.at);
}
