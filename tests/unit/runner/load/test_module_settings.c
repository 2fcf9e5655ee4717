/* Where clients connect, begin to read and write, against the mock cluster. */
#include "base/mem.h"
#include "kafka/client/producer.h"
#include "load_kit.h"
#include "runner/load/created_resources.h"
#include "unit.h"

enum { PER_S = 200, HISTORY = 50 };

static struct bench bench;
static struct workload_plan *writer;

static void setup(void)
{
	bench_open(&bench);
	writer = bench_producer(&bench, "w", PER_S);
}

static void teardown(void)
{
	bench_close(&bench);
}

static void write_some(void)
{
	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "w", (struct bench_counts){.acked = PER_S / 2});
}

static void assert_load_was_received(void)
{
	struct bench_rows sent = bench_rows(&bench, "w");
	size_t n, of_load = 0;
	struct consumed *received = bench_consumed(&bench, "r-0", &n);

	for (size_t i = 0; i < n; i++)
		of_load += !sent.at[received[i].seq].warm;
	ck_assert_uint_gt(of_load, 0);
	ck_assert_uint_eq(of_load, bench_count(&sent, OUTCOME_ACKED));
	free(received);
	free(sent.at);
}

static void add_group(const char *policy)
{
	struct workload_plan *r = bench_consumer(&bench, "r");
	struct err e = {0};

	r->group = xstrdup("g");
	params_set(&r->config, "auto.offset.reset", policy, 0);
	ck_assert_msg(load_position_group(&bench.plan, r, &bench.topology, 20000, &e) ==
			      0,
		      "%s", e.msg);
}

static const char *const policies[] = {"latest", "end", "error"};

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

LOOP_TEST(a_group_receives_the_load_whatever_its_reset_policy, ARRAY_LEN(policies))
{
	add_group(policies[_i]);
	write_some();
	(void)bench_end(&bench, 10000);
	assert_load_was_received();
}

TEST(the_partitioner_gets_records_without_keys)
{
	struct bench_rows rows;

	writer->spread = SPREAD_KEY;
	writer->keys = 0;
	/* It sends all of them to one partition. */
	params_set(&writer->config, "partitioner", "consistent", 0);
	params_set(&writer->config, "sticky.partitioning.linger.ms", "0", 0);
	write_some();
	(void)bench_end(&bench, 10000);
	rows = bench_rows(&bench, "w");
	for (size_t i = 0; i < rows.len; i++)
		if (!rows.at[i].warm)
			ck_assert_int_eq(rows.at[i].partition,
					 rows.at[rows.len - 1].partition);
	free(rows.at);
}

TEST(a_new_client_needs_its_bootstrap_server)
{
	ids_add(&writer->bootstrap_nodes, 1);
	ids_add(&bench_producer(&bench, "other", PER_S)->bootstrap_nodes, 2);
	for (int p = 0; p < 2; p++)
		rd_kafka_mock_partition_set_leader(bench.mock.cluster, "t", p, 2);
	rd_kafka_mock_broker_set_down(bench.mock.cluster, 1);
	bench_start(&bench);
	bench_await_total(&bench, "other", (struct bench_counts){.acked = 2});
	bench_sleep(&bench, 500);
	ck_assert_int_eq(bench_counts(&bench, "w").acked, 0);
	rd_kafka_mock_broker_set_up(bench.mock.cluster, 1);
	bench_await_total(&bench, "w", (struct bench_counts){.acked = 2});
}

TEST(every_third_transaction_is_aborted_after_its_records_were_written)
{
	struct bench_rows records, t;
	size_t n = 0;

	writer->idempotent = true;
	writer->commit_records = 10;
	writer->abort_every = 3;
	write_some();
	ck_assert_int_eq(bench_counts(&bench, "w").rejected, 0);
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	records = bench_rows(&bench, "w");
	t = bench_asked(&bench, "w", 0);
	for (size_t i = 0; i < t.len; i++)
		ck_assert_int_eq(produced_is_aborted_on_purpose(&t.at[i]),
				 !t.at[i].warm && ++n % 3 == 0);
	ck_assert_uint_ge(n, 6);
	for (size_t i = 0; i < records.len; i++) {
		ck_assert_int_eq(records.at[i].error, 0);
		ck_assert_int_ge(records.at[i].offset, 0);
	}
	free(records.at);
	free(t.at);
}

/* ---- an existing topic ---- */

static void count_delivery(void *arg, const struct delivery *d)
{
	*(int *)arg += d->error == 0;
}

static void write_foreign(int n)
{
	int written = 0, error = 0;
	struct kproducer_params p = {.cluster = &bench.topology,
				     .topic = "t",
				     .acks = ACKS_ALL,
				     .on_delivery = count_delivery,
				     .arg = &written};
	struct err e = {0};
	struct kproducer *other = kproducer_new(&p, &e);

	for (int i = 0; i < n; i++)
		ck_assert_int_eq(kproducer_send(other,
						&(struct krecord){.partition = i % 2,
								  .value = "x",
								  .value_len = 1},
						&error),
				 SEND_OK);
	for (int i = 0; i < 200 && written < n; i++)
		(void)kproducer_poll(other, 100);
	ck_assert_int_eq(written, n);
	kproducer_free(other);
}

static void make_topic_exist(void)
{
	struct err e = {0};

	write_foreign(HISTORY);
	bench.plan.topics[0].existing = true;
	ck_assert_msg(
		load_find_start_offsets(
			&bench.plan.topics[0], &bench.topology,
			clock_to_wall(&bench.clock, clock_now(&bench.clock)) / NS_PER_MS +
				1,
			20000, &e) == 0,
		"%s", e.msg);
	ck_assert_int_eq(topic_start_offset(&bench.plan.topics[0], 1), HISTORY / 2);
}

LOOP_TEST(consumers_do_not_read_the_history, 2)
{
	char *events;

	make_topic_exist();
	if (_i)
		add_group("earliest");
	else
		(void)bench_consumer(&bench, "r");
	write_foreign(4);
	write_some();
	(void)bench_end(&bench, 10000);
	assert_load_was_received();
	events = bench_text(&bench, "load.jsonl");
	ck_assert_ptr_nonnull(strstr(events, "not of this run: 4\""));
	free(events);
}

static void count_foreign(void *arg, const struct event *ev)
{
	*(int64_t *)arg += ev->foreign;
}

TEST(the_read_back_begins_where_the_run_did)
{
	struct err e = {0};
	int64_t foreign = 0, acked;
	bool is_complete = false;
	struct readback_job job = {
		.plan = &bench.plan,
		.cluster = &bench.topology,
		.clock = &bench.clock,
		.record = bench.record,
		.events = record_stream(bench.record, "events.jsonl", &e),
		.run_id = BENCH_RUN,
		.until_ns = 60 * NS_PER_S,
		.on_event = count_foreign,
		.arg = &foreign};
	size_t n;

	make_topic_exist();
	write_some();
	write_foreign(4);
	ck_assert_int_eq(load_drain(bench.load, 60 * NS_PER_S), 0);
	acked = bench_counts(&bench, "w").acked;
	ck_assert_int_eq(readback_run(&job, &is_complete, &e), 0);
	bench_finish(&bench);
	ck_assert(is_complete);
	ck_assert_int_eq(foreign, 4);
	free(bench_found(&bench, &n));
	ck_assert_int_eq((int64_t)n, acked);
}

TEST(an_existing_topic_is_not_among_what_the_run_deletes)
{
	struct created_resources made = {0};

	bench.plan.topics[0].existing = true;
	created_resources_of_plan(&bench.plan, &made);
	ck_assert_uint_eq(made.len, 0);
	created_resources_release(&made);
}
