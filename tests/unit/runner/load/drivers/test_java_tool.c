/* A workload of Kafka's Java client: the container of a canned Docker daemon, and the lines that Kafka's tool prints. */
#include "base/mem.h"
#include "fake_engine.h"
#include "load_kit.h"
#include "unit.h"

enum { PER_S = 10, NOT_ENOUGH_REPLICAS = 19 };

static struct bench bench;
static struct fake_engine *engine;

/* Its state is only asked for when its log has ended. */
static void accept_calls(const char *container)
{
	static const struct {
		const char *method, *path;
		int status;
		const char *body;
	} calls[] = {
		{"PUT", "/archive", 200, NULL},
		{"POST", "/start", 204, NULL},
		{"POST", "/kill", 204, NULL},
		{"POST", "/pause", 204, NULL},
		{"POST", "/unpause", 204, NULL},
		{"DELETE", "", 204, NULL},
		{"GET", "/json", 200, "{\"Id\":\"j\",\"State\":{\"Running\":false}}"},
	};

	for (size_t i = 0; i < ARRAY_LEN(calls); i++) {
		char *path = xasprintf("/containers/%s%s", container, calls[i].path);

		fake_engine_on(engine, calls[i].method, path,
			       &(struct fake_reply){.status = calls[i].status,
						    .body = calls[i].body});
		free(path);
	}
}

static void setup(void)
{
	bench_open(&bench);
	bench.topology.project = xstrdup("x");
	for (size_t i = 0; i < bench.topology.len; i++) {
		struct node *n = &bench.topology.nodes[i];

		n->name = xasprintf("kafka%zu", i + 1);
		n->container = xasprintf("x-kafka%zu-1", i + 1);
		n->listens.replication = 19092;
	}
	engine = fake_engine_new();
	ck_assert_int_eq(setenv("DOCKER_HOST", fake_engine_host(engine), 1), 0);
	fake_engine_on(
		engine, "GET", "/containers/x-kafka1-1/json",
		&(struct fake_reply){
			.body = "{\"Id\":\"k1\",\"Image\":\"sha256:1\",\"State\":{\"Running\":true},"
				"\"NetworkSettings\":{\"Networks\":{\"x_default\":{}}}}"});
	/* Each start has its own container. */
	fake_engine_on(engine, "POST", "/containers/create",
		       &(struct fake_reply){
			       .status = 201, .body = "{\"Id\":\"j1\"}", .times = 1});
	fake_engine_on(engine, "POST", "/containers/create",
		       &(struct fake_reply){.status = 201, .body = "{\"Id\":\"j2\"}"});
	accept_calls("j1");
	accept_calls("j2");
}

static void teardown(void)
{
	bench_close(&bench);
	fake_engine_free(engine);
}

static void add_java(void)
{
	struct workload_plan *w = bench_producer(&bench, "w", PER_S);

	params_release(&w->config);
	w->config = (struct params){0};
	params_set(&w->config, "linger.ms", "7", 0);
	w->client = xstrdup("java");
	w->idempotent = true;
	w->late_after_ns = 60 * NS_PER_S;
	w->spread = SPREAD_KEY;
	w->keys = 2; /* "0" and "1" are in different partitions */
}

#define AT "2026-12-23T22:00:00.000000000Z "

/* Of a record that was due `seq` tenths of a second after the start, and was answered 5 ms later. */
static void add_line(struct strbuf *log, const char *name, uint32_t seq, const char *rest)
{
	strbuf_addf(log, AT "{\"timestamp\":%u,\"name\":\"%s\",\"value\":\"%u.%u\",%s}\n",
		    1000005 + 100 * seq, name, stamp_tool_prefix(BENCH_RUN, 0, 0), seq,
		    rest);
}

/* Records 0 and 1 are answered before the load begins; `later` + 1 and `later` after a pause. */
static void print_log_with_pause(uint32_t later, int pause_ms)
{
	struct strbuf log = STRBUF_INIT;
	size_t first;

	strbuf_addstr(&log,
		      AT "{\"timestamp\":1000000,\"name\":\"startup_complete\"}\n" AT
			 "a warning\n");
	add_line(&log, "producer_send_success", 0, "\"partition\":0,\"offset\":0");
	add_line(&log, "producer_send_success", 1, "\"partition\":1,\"offset\":0");
	first = log.len;
	add_line(&log, "producer_send_success", later + 1,
		 "\"partition\":1,\"offset\":4");
	add_line(&log, "producer_send_error", later,
		 "\"exception\":\"class a.b.NotEnoughReplicasException\"");
	fake_engine_on(engine, "GET", "/containers/j1/logs",
		       &(struct fake_reply){.body = strbuf_text(&log),
					    .len = log.len,
					    .chunk = first,
					    .pause_ms = pause_ms,
					    .stays_open = true});
	strbuf_release(&log);
}

/* Each line comes when its time says. */
static void print_log(void)
{
	print_log_with_pause(4, 400);
}

static const struct {
	const char *exception;
	int code;
} exceptions[] = {
	{"NetworkException", 13},
	{"RecordTooLargeException", 10},
	{"TopicAuthorizationException", 29},
	{"KafkaStorageException", 56},
	{"OutOfOrderSequenceException", 45},
	{"NotEnoughReplicasAfterAppendException", 20},
	{"TimeoutException", -192},
	{"NotYetInventedException", -1},
};

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(exceptions_get_the_error_codes_of_kafka)
{
	struct strbuf log = STRBUF_INIT;
	struct bench_rows r;

	add_java();
	strbuf_addstr(&log, AT "{\"timestamp\":1000000,\"name\":\"startup_complete\"}\n");
	for (uint32_t i = 0; i < ARRAY_LEN(exceptions); i++) {
		char *rest = xasprintf(
			"\"exception\":\"class org.apache.kafka.common.errors.%s\"",
			exceptions[i].exception);

		add_line(&log, "producer_send_error", i, rest);
		free(rest);
	}
	fake_engine_on(engine, "GET", "/containers/j1/logs",
		       &(struct fake_reply){.body = strbuf_text(&log),
					    .len = log.len,
					    .chunk = log.len,
					    .stays_open = true});
	bench_start(&bench);
	bench_await_total(&bench, "w",
			  (struct bench_counts){.unknown = ARRAY_LEN(exceptions)});
	bench_finish(&bench);
	r = bench_rows(&bench, "w");
	for (size_t i = 0; i < ARRAY_LEN(exceptions); i++)
		ck_assert_int_eq(r.at[i].error, exceptions[i].code);
	free(r.at);
	strbuf_release(&log);
}

static const char *request_with(const char *text)
{
	for (size_t i = 0; i < fake_engine_count(engine); i++)
		if (strstr(fake_engine_request(engine, i), text))
			return fake_engine_request(engine, i);
	return "";
}

/* The later lines come 3 s after their times, so the first ones decide the estimate of the
 * container's clock. */
TEST(its_lines_become_rows_of_the_same_kind_as_others)
{
	enum { SILENT = 39, FAILED = 40, ACKED = 41 };
	struct bench_rows r;

	add_java();
	print_log_with_pause(FAILED, 7000);
	bench_start(&bench);
	bench_begin(&bench);
	bench_await_total(&bench, "w", (struct bench_counts){.unknown = 1});
	ck_assert_int_gt(bench_end(&bench, 100), 0);
	r = bench_rows(&bench, "w");
	ck_assert_uint_gt(r.len, ACKED);
	for (size_t i = 0; i < r.len; i++)
		ck_assert_uint_eq(r.at[i].seq, i);
	ck_assert(r.at[0].warm && r.at[1].warm);
	ck_assert(!r.at[FAILED].warm && !r.at[ACKED].warm);
	ck_assert_int_eq(r.at[ACKED].due_ns - r.at[FAILED].due_ns, 100 * NS_PER_MS);
	ck_assert_int_eq(r.at[ACKED].outcome, OUTCOME_ACKED);
	ck_assert_int_eq(r.at[ACKED].offset, 4);
	ck_assert_int_eq(r.at[ACKED].done_ns - r.at[ACKED].due_ns, 5 * NS_PER_MS);
	/* It may have been written before the error. */
	ck_assert_int_eq(r.at[FAILED].outcome, OUTCOME_UNKNOWN);
	ck_assert_int_eq(r.at[FAILED].error, NOT_ENOUGH_REPLICAS);
	ck_assert_int_eq(r.at[FAILED].partition, r.at[0].partition);
	/* It was due and has no response. */
	ck_assert_int_eq(r.at[SILENT].outcome, OUTCOME_UNKNOWN);
	ck_assert_int_eq(r.at[SILENT].partition, r.at[1].partition);
	free(r.at);
}

TEST(its_container_is_one_of_ours_beside_the_brokers)
{
	const char *create;

	add_java();
	print_log();
	bench_start(&bench);
	bench_begin(&bench);
	(void)bench_end(&bench, 100);
	create = request_with("/containers/create");
	ck_assert_ptr_nonnull(strstr(create, "\"io.kchaos.project\":\"x\""));
	ck_assert_ptr_nonnull(strstr(create, "\"io.kchaos.role\":\"helper\""));
	ck_assert_ptr_nonnull(strstr(create, "kafka1:19092,kafka2:19092"));
	ck_assert_ptr_nonnull(strstr(create, "\"--throughput\",\"10\""));
	ck_assert_ptr_nonnull(strstr(create, "x_default"));
	ck_assert_str_ne(request_with("PUT /v1.41/containers/j1/archive"), "");
	ck_assert_ptr_nonnull(strstr(request_with("/j1/kill"), "SIGTERM"));
	ck_assert_str_ne(request_with("DELETE"), "");
}

TEST(a_container_that_cannot_be_made_ends_the_start)
{
	struct err e = {0};

	add_java();
	bench.topology.nodes[0].listens.replication = 0;
	bench.topology.nodes[1].listens.replication = 0;
	ck_assert_ptr_null(load_start(&bench.plan, &bench.topology, &bench.clock,
				      bench.record, BENCH_RUN, &e));
	ck_assert_ptr_nonnull(strstr(e.msg, "workload 'w'"));
	ck_assert_ptr_nonnull(strstr(e.msg, "Java client"));
}

TEST(a_client_that_ends_at_once_ends_the_warm_up)
{
	struct err e = {0};
	char *events;

	add_java();
	fake_engine_on(engine, "GET", "/containers/j1/logs",
		       &(struct fake_reply){.body = AT "ConfigException: linger.ms\n"});
	fake_engine_on(engine, "GET", "/containers/j1/json",
		       &(struct fake_reply){
			       .body = "{\"Id\":\"j1\",\"State\":{\"Running\":false}}"});
	bench_start(&bench);
	ck_assert_int_eq(
		load_warm(bench.load, clock_now(&bench.clock) + 60 * NS_PER_S, &e), -1);
	ck_assert_int_lt(clock_now(&bench.clock), 30 * NS_PER_S);
	bench_finish(&bench);
	events = bench_text(&bench, "load.jsonl");
	ck_assert_ptr_nonnull(strstr(events, "ended: ConfigException: linger.ms"));
	free(events);
}

static const struct {
	const char *property, *value, *options;
} consumer_options[] = {
	{"group.protocol", "CONSUMER", "\"g\",\"--group-protocol\",\"consumer\"]"},
	{"group.protocol", "classic", "\"g\",\"--session-timeout\",\"45000\"]"},
	{"partition.assignment.strategy", "cooperative-sticky",
	 "consumer.CooperativeStickyAssignor"},
};

LOOP_TEST(a_consumer_gets_its_options_and_its_end_ends_the_warm_up,
	  ARRAY_LEN(consumer_options))
{
	struct workload_plan *w = bench_consumer(&bench, "r");
	struct err e = {0};

	w->group = xstrdup("g");
	w->client = xstrdup("java");
	params_set(&w->config, consumer_options[_i].property, consumer_options[_i].value,
		   0);
	fake_engine_on(engine, "GET", "/containers/j1/logs",
		       &(struct fake_reply){.body = AT "ConfigException\n"});
	bench_start(&bench);
	ck_assert_int_eq(
		load_warm(bench.load, clock_now(&bench.clock) + 60 * NS_PER_S, &e), -1);
	ck_assert_ptr_nonnull(strstr(e.msg, "a client of workload 'r' has ended"));
	bench_finish(&bench);
	ck_assert_ptr_nonnull(
		strstr(request_with("/containers/create"), consumer_options[_i].options));
}

TEST(a_member_of_a_group_gets_partitions_and_records)
{
	struct workload_plan *w = bench_consumer(&bench, "r");
	struct strbuf log = STRBUF_INIT;
	struct consumed *rows;
	size_t n;
	char *events;

	w->group = xstrdup("g");
	w->client = xstrdup("java");
	strbuf_addstr(&log, AT "{\"timestamp\":1000,\"name\":\"partitions_assigned\","
			       "\"partitions\":[{\"topic\":\"t\",\"partition\":0},"
			       "{\"topic\":\"t\",\"partition\":1}]}\n");
	strbuf_addf(&log,
		    AT "{\"timestamp\":1001,\"name\":\"record_data\",\"value\":\"%u.7\","
		       "\"topic\":\"t\",\"partition\":1,\"offset\":3}\n",
		    stamp_tool_prefix(BENCH_RUN, 0, 0));
	fake_engine_on(engine, "GET", "/containers/j1/logs",
		       &(struct fake_reply){.body = strbuf_text(&log),
					    .len = log.len,
					    .chunk = log.len,
					    .stays_open = true});
	bench_start(&bench);
	bench_begin(&bench);
	bench_await_total(&bench, "r", (struct bench_counts){.acked = 1});
	(void)bench_end(&bench, 100);
	rows = bench_consumed(&bench, "r-0", &n);
	ck_assert_uint_eq(n, 1);
	ck_assert_uint_eq(rows[0].seq, 7);
	ck_assert_uint_eq(rows[0].partition, 1);
	ck_assert_int_eq(rows[0].offset, 3);
	events = bench_text(&bench, "load.jsonl");
	ck_assert_ptr_nonnull(strstr(events, "assigned t/0,1"));
	ck_assert_ptr_nonnull(
		strstr(request_with("/containers/create"),
		       "\"--group-id\",\"g\",\"--session-timeout\",\"45000\""));
	free(events);
	free(rows);
	strbuf_release(&log);
}

/* ---- actions on its clients ---- */

/* `until`: the request that ends the container, and so its log. */
static void print_until(const char *container, const struct strbuf *log,
			const char *until)
{
	char *path = xasprintf("/containers/%s/logs", container);

	fake_engine_on(engine, "GET", path,
		       &(struct fake_reply){.body = strbuf_text(log),
					    .len = log->len,
					    .chunk = log->len,
					    .open_until = until});
	free(path);
}

static void print_assignment(const char *container, const char *until)
{
	struct strbuf log = STRBUF_INIT;

	strbuf_addstr(&log, AT "{\"timestamp\":1000,\"name\":\"partitions_assigned\","
			       "\"partitions\":[{\"topic\":\"t\",\"partition\":0},"
			       "{\"topic\":\"t\",\"partition\":1}]}\n");
	print_until(container, &log, until);
	strbuf_release(&log);
}

/* Returns when the client is in this state. */
static void change(const char *workload, enum client_state want, const char *says)
{
	const struct client_change c = {
		.workload = workload, .member = ALL_MEMBERS, .want = want};
	struct strbuf done = STRBUF_INIT;
	struct err e = {0};
	int64_t at_ns;

	ck_assert_msg(load_change_clients(bench.load, &c, &done, &at_ns, &e) == 0, "%s",
		      e.msg);
	ck_assert_msg(strstr(strbuf_text(&done), says) != NULL, "%s", strbuf_text(&done));
	strbuf_release(&done);
}

static void await_assignments(int want)
{
	for (int n = 0; n < want; bench_sleep(&bench, 10)) {
		char *events;

		record_flush(bench.record);
		events = bench_text(&bench, "load.jsonl");
		n = 0;
		for (const char *at = strstr(events, "assigned t/"); at;
		     at = strstr(at + 1, "assigned t/"))
			n++;
		free(events);
	}
}

TEST(a_member_is_killed_started_again_paused_and_stopped)
{
	struct workload_plan *w = bench_consumer(&bench, "r");
	char *events;

	w->group = xstrdup("g");
	w->client = xstrdup("java");
	print_assignment("j1", "/j1/kill");
	print_assignment("j2", "/j2/kill");
	bench_start(&bench);
	bench_begin(&bench);
	await_assignments(1);
	change("r", CLIENT_KILLED, "r-0 had t/0,1");
	ck_assert_ptr_nonnull(strstr(request_with("/j1/kill"), "SIGKILL"));
	ck_assert_str_ne(request_with("DELETE /v1.41/containers/j1"), "");
	change("r", CLIENT_RUNNING, "r-0 runs again");
	await_assignments(2);
	change("r", CLIENT_PAUSED, "r-0 has t/0,1");
	ck_assert_str_ne(request_with("/j2/pause"), "");
	change("r", CLIENT_RUNNING, "r-0 runs again");
	ck_assert_str_ne(request_with("/j2/unpause"), "");
	change("r", CLIENT_STOPPED, "r-0 had t/0,1");
	ck_assert_ptr_nonnull(strstr(request_with("/j2/kill"), "SIGTERM"));
	ck_assert_str_ne(request_with("DELETE /v1.41/containers/j2"), "");
	bench_finish(&bench);
	events = bench_text(&bench, "load.jsonl");
	ck_assert_ptr_nonnull(strstr(events, "killed; had t/0,1"));
	ck_assert_ptr_nonnull(strstr(events, "started again"));
	ck_assert_ptr_nonnull(strstr(events, "paused; has t/0,1"));
	ck_assert_ptr_nonnull(strstr(events, "stopped; had t/0,1"));
	ck_assert_ptr_null(strstr(events, "fatal"));
	free(events);
}

/* Two records that are answered at once, for each start of the tool. */
static void print_start(const char *container, int tool_start, const char *until)
{
	struct strbuf log = STRBUF_INIT;

	strbuf_addstr(&log, AT "{\"timestamp\":1000000,\"name\":\"startup_complete\"}\n");
	for (int i = 0; i < 2; i++)
		strbuf_addf(
			&log,
			AT "{\"timestamp\":1000000,\"name\":\"producer_send_success\","
			   "\"value\":\"%u.%d\",\"partition\":%d,\"offset\":%d}\n",
			stamp_tool_prefix(BENCH_RUN, 0, tool_start), i, i, tool_start);
	print_until(container, &log, until);
	strbuf_release(&log);
}

/* The number of the first record after the second start. */
static size_t second_start(const struct bench_rows *r)
{
	size_t i = 0;

	while (i < r->len && !(r->at[i].outcome == OUTCOME_ACKED && r->at[i].offset == 1))
		i++;
	return i;
}

TEST(a_killed_producer_demands_nothing_and_counts_on_when_it_is_back)
{
	struct bench_rows r;
	size_t first;

	add_java();
	print_start("j1", 0, "/j1/kill");
	print_start("j2", 1, "/j2/kill");
	bench_start(&bench);
	bench_begin(&bench);
	bench_await_total(&bench, "w", (struct bench_counts){.sent = 4});
	change("w", CLIENT_KILLED, " records in flight");
	bench_sleep(&bench, 1000);
	change("w", CLIENT_RUNNING, "w-0 runs again");
	bench_await_total(&bench, "w", (struct bench_counts){.acked = 4});
	(void)bench_end(&bench, 2000);
	r = bench_rows(&bench, "w");
	first = second_start(&r);
	/* Two with a response, those in flight, and some that it may have sent ahead. */
	ck_assert_uint_ge(first, 2 + 2 + 2);
	ck_assert_uint_lt(first + 1, r.len);
	for (size_t i = 0; i < r.len; i++)
		ck_assert(r.at[i].seq == i && (r.at[i].warm || i >= first));
	ck_assert(r.at[first + 1].outcome == OUTCOME_ACKED && !r.at[first + 1].warm);
	ck_assert_int_eq(r.at[first + 1].partition, 1);
	free(r.at);
}
