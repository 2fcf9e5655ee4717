/* Clients that are ended, paused and started again while the load runs; against the mock cluster. */
#include "base/mem.h"
#include "base/str.h"
#include "kafka/protocol/api_key.h"
#include "load_kit.h"
#include "mock_requests.h"
#include "unit.h"

enum { PER_S = 200 };

static struct bench bench;
static struct strbuf done;
static int64_t changed_ns;
static struct err failure;

static void setup(void)
{
	bench_open(&bench);
	done = (struct strbuf)STRBUF_INIT;
	failure = (struct err){0};
}

static void teardown(void)
{
	strbuf_release(&done);
	bench_close(&bench);
}

static int change(const struct client_change *c)
{
	strbuf_clear(&done);
	return load_change_clients(bench.load, c, &done, &changed_ns, &failure);
}

static void set(const char *workload, int member, enum client_state want)
{
	const struct client_change c = {
		.workload = workload, .member = member, .want = want};

	ck_assert_msg(change(&c) == 0, "%s", failure.msg);
}

static void begin(void)
{
	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, 300);
}

/* The mock lets a member join for 3 s, so sessions cannot be shorter. */
enum { SESSION_MS = 4000 };

static void add_group(int members)
{
	struct workload_plan *w = bench_consumer(&bench, "r");

	w->group = xstrdup("g");
	w->members = members;
	params_set(&w->config, "session.timeout.ms", "4000", SESSION_MS);
	params_set(&w->config, "heartbeat.interval.ms", "100", 0);
}

static size_t count_received(const char *file, int64_t from_ns, int64_t to_ns)
{
	size_t n, found = 0;
	struct consumed *rows = bench_consumed(&bench, file, &n);

	for (size_t i = 0; i < n; i++)
		found += rows[i].received_ns >= from_ns && rows[i].received_ns < to_ns;
	free(rows);
	return found;
}

static void check_event(const char *text)
{
	char *events = bench_text(&bench, "load.jsonl");

	ck_assert_msg(strstr(events, text) != NULL, "no '%s' in %s", text, events);
	free(events);
}

static struct bench_rows end_producer(int64_t dead_ns, int64_t back_ns)
{
	struct bench_rows rows;

	(void)bench_end(&bench, 8000);
	rows = bench_rows(&bench, "w");
	for (size_t i = 0; i < rows.len; i++) {
		ck_assert_uint_eq(rows.at[i].seq, i);
		if (!rows.at[i].warm)
			ck_assert_msg(rows.at[i].due_ns <= dead_ns ||
					      rows.at[i].due_ns > back_ns,
				      "record %zu was due while nobody demanded it", i);
	}
	return rows;
}

static void check_producer_gap(enum client_state how, const char *event)
{
	int64_t dead_ns;
	struct bench_rows rows;

	bench_producer(&bench, "w", PER_S);
	begin();
	set("w", ALL_MEMBERS, how);
	dead_ns = changed_ns;
	bench_sleep(&bench, 400);
	set("w", 0, CLIENT_RUNNING);
	ck_assert_str_eq(strbuf_text(&done), "w-0 runs again");
	bench_await(&bench, "w", (struct bench_counts){.sent = 20});
	rows = end_producer(dead_ns, changed_ns);
	ck_assert_int_gt(rows.at[rows.len - 1].due_ns, changed_ns);
	ck_assert_uint_eq(bench_count(&rows, OUTCOME_REJECTED), 0);
	ck_assert_uint_eq(bench_count(&rows, OUTCOME_UNKNOWN), 0);
	free(rows.at);
	check_event(event);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

TEST(a_stopped_producer_demands_nothing_until_it_is_started)
{
	check_producer_gap(CLIENT_STOPPED, "stopped; 0 records in flight");
}

TEST(a_paused_producer_demands_nothing_until_it_is_resumed)
{
	check_producer_gap(CLIENT_PAUSED, "resumed; ");
}

TEST(what_a_killed_producer_had_in_flight_is_unknown_and_no_load)
{
	struct bench_rows rows;
	size_t unknown = 0;

	bench_producer(&bench, "w", PER_S)->late_after_ns = 60 * NS_PER_S;
	begin();
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 1, 20000);
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 2, 20000);
	bench_await(&bench, "w", (struct bench_counts){.sent = 40});
	set("w", 0, CLIENT_KILLED);
	bench_finish(&bench);
	rows = bench_rows(&bench, "w");
	for (size_t i = 0; i < rows.len; i++)
		unknown += rows.at[i].outcome != OUTCOME_ACKED;
	ck_assert_uint_gt(unknown, 10);
	ck_assert_uint_eq(bench_count(&rows, OUTCOME_UNKNOWN), 0);
	ck_assert_uint_eq(bench_count(&rows, OUTCOME_REJECTED), 0);
	free(rows.at);
}

TEST(the_end_of_a_producer_hides_no_record_that_was_late_already)
{
	struct bench_rows rows;

	bench_producer(&bench, "w", PER_S)->late_after_ns = 100 * NS_PER_MS;
	begin();
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 1, 20000);
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 2, 20000);
	bench_await(&bench, "w", (struct bench_counts){.sent = 40});
	bench_sleep(&bench, 200);
	set("w", 0, CLIENT_KILLED);
	ck_assert_ptr_nonnull(
		strstr(strbuf_text(&done), "message.timeout.ms had not run out"));
	bench_finish(&bench);
	rows = bench_rows(&bench, "w");
	ck_assert_uint_gt(bench_count(&rows, OUTCOME_UNKNOWN) +
				  bench_count(&rows, OUTCOME_REJECTED),
			  10);
	free(rows.at);
}

TEST(what_is_so_already_is_left_alone_and_what_is_not_there_is_named)
{
	struct client_change c = {.workload = "w", .want = CLIENT_RUNNING};

	bench_producer(&bench, "w", PER_S);
	begin();
	ck_assert_int_eq(change(&c), 0);
	ck_assert_uint_eq(done.len, 0);
	ck_assert_int_eq(changed_ns, NEVER);
	c.member = 3;
	ck_assert_int_eq(change(&c), -1);
	ck_assert_str_eq(failure.msg, "workload 'w' has no client 3");
}

/* The mock takes seconds for each change of a group, so these tests form several suites, which run side by side. */
#define GROUP_FIXTURE .setup = setup, .teardown = teardown, .timeout = 60, .is_long = true

SUITE(.name = "consumers", GROUP_FIXTURE);

TEST(late_clients_do_nothing_until_a_change_names_them)
{
	struct bench_rows rows;
	int64_t started_ns;

	bench_producer(&bench, "w", PER_S)->starts_late = true;
	bench.plan.workloads[0].members = 1;
	bench_consumer(&bench, "r")->starts_late = true;
	begin();
	set(NULL, ALL_MEMBERS, CLIENT_RUNNING); /* as `heal` does */
	ck_assert_uint_eq(done.len, 0);
	ck_assert_int_eq(bench_counts(&bench, "w").sent, 0);
	set("w", ALL_MEMBERS, CLIENT_RUNNING);
	ck_assert_str_eq(strbuf_text(&done), "w-0 runs");
	started_ns = changed_ns;
	bench_await(&bench, "w", (struct bench_counts){.acked = 20});
	ck_assert_int_eq(bench_counts(&bench, "r").acked, 0);
	set("r", ALL_MEMBERS, CLIENT_RUNNING);
	(void)bench_end(&bench, 8000);
	rows = bench_rows(&bench, "w");
	for (size_t i = 0; i < rows.len; i++)
		ck_assert(!rows.at[i].warm && rows.at[i].due_ns > started_ns);
	ck_assert_uint_eq(count_received("r-0", changed_ns, INT64_MAX), rows.len);
	free(rows.at);
}

SUITE(.name = "commits", GROUP_FIXTURE);

LOOP_TEST(a_failed_commit_is_recorded_with_its_error, 3)
{
	static const enum commit_mode modes[] = {COMMIT_AUTO, COMMIT_SYNC, COMMIT_ASYNC};
	struct workload_plan *r;

	bench_producer(&bench, "w", 20);
	add_group(1);
	r = &bench.plan.workloads[1];
	r->commit = modes[_i];
	/* The others must not depend on it. */
	params_set(&r->config, "auto.commit.interval.ms",
		   r->commit == COMMIT_AUTO ? "100" : "600000", 0);
	begin();
	rd_kafka_mock_push_request_errors(bench.mock.cluster, KAPI_OFFSET_COMMIT, 1,
					  RD_KAFKA_RESP_ERR_OFFSET_METADATA_TOO_LARGE);
	bench_await(&bench, "r", (struct bench_counts){.acked = 15});
	set("r", ALL_MEMBERS, CLIENT_KILLED);
	(void)bench_end(&bench, 1000);
	check_event("failed with error 12, OFFSET_METADATA_TOO_LARGE");
}

SUITE(.name = "consumers", GROUP_FIXTURE);

TEST(without_a_group_a_killed_consumer_goes_on_where_it_was)
{
	struct bench_rows produced;
	int64_t dead_ns, back_ns;

	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r");
	begin();
	set("r", 0, CLIENT_KILLED);
	ck_assert_str_eq(strbuf_text(&done), "r-0 had t/0,1");
	dead_ns = changed_ns;
	bench_sleep(&bench, 300);
	set("r", 0, CLIENT_RUNNING);
	back_ns = changed_ns;
	(void)bench_end(&bench, 8000);
	produced = bench_rows(&bench, "w");
	ck_assert_uint_eq(count_received("r-0", dead_ns, back_ns), 0);
	ck_assert_uint_eq(count_received("r-0", 0, INT64_MAX), produced.len);
	free(produced.at);
	check_event("revoked t/0,1");
}

/* When r-0 first received a record of this partition after the last change; NEVER: not yet. */
static int64_t taken_over_ns(long partition)
{
	int64_t first_ns = NEVER;
	struct consumed *rows;
	size_t n;

	record_flush(bench.record);
	rows = bench_consumed(&bench, "r-0", &n);
	for (size_t i = 0; i < n && first_ns == NEVER; i++)
		if (rows[i].received_ns > changed_ns && rows[i].partition == partition)
			first_ns = rows[i].received_ns;
	free(rows);
	return first_ns;
}

/* Ends one of two members, and waits until the other one reads its partition. Returns how long it
 * was unread. */
static int64_t end_member(enum client_state how)
{
	static const char had[] = "r-1 had t/";
	long partition;

	bench_producer(&bench, "w", PER_S);
	add_group(2);
	begin();
	rd_kafka_mock_start_request_tracking(bench.mock.cluster);
	set("r", 1, how);
	ck_assert_msg(str_starts(strbuf_text(&done), had), "%s", strbuf_text(&done));
	partition = strtol(strbuf_text(&done) + strlen(had), NULL, 10);
	AWAIT(taken_over_ns(partition) != NEVER);
	return taken_over_ns(partition) - changed_ns;
}

SUITE(.name = "takeover", GROUP_FIXTURE);

TEST(a_killed_member_keeps_its_partition_until_its_session_ends)
{
	ck_assert_int_gt(end_member(CLIENT_KILLED), (SESSION_MS - 200) * NS_PER_MS);
	ck_assert_uint_eq(mock_requests(&bench.mock, KAPI_LEAVE_GROUP), 0);
}

/* It tells the coordinator, which then need not wait for the end of the session. */
TEST(a_stopped_member_hands_its_partition_over)
{
	(void)end_member(CLIENT_STOPPED);
	ck_assert_uint_ge(mock_requests(&bench.mock, KAPI_LEAVE_GROUP), 1);
}

SUITE(.name = "groups", GROUP_FIXTURE);

TEST(a_paused_member_keeps_its_partition_and_reads_on)
{
	int64_t from_ns, to_ns;

	bench_producer(&bench, "w", PER_S);
	add_group(1);
	begin();
	set("r", 0, CLIENT_PAUSED);
	ck_assert_str_eq(strbuf_text(&done), "r-0 has t/0,1");
	from_ns = changed_ns;
	bench_sleep(&bench, SESSION_MS + 500);
	set("r", 0, CLIENT_RUNNING);
	to_ns = changed_ns;
	bench_sleep(&bench, 300);
	(void)bench_end(&bench, 8000);
	ck_assert_uint_eq(count_received("r-0", from_ns, to_ns), 0);
	ck_assert_uint_gt(count_received("r-0", to_ns, INT64_MAX), 400);
}

/* Else the group of a new protocol would still move partitions in the first phase. */
TEST(the_warm_up_waits_until_each_member_has_its_share)
{
	bench_producer(&bench, "w", PER_S);
	add_group(3); /* of two partitions */
	bench_start(&bench);
	for (int i = 0; i < 5 && !strstr(failure.msg, " has no partition"); i++) {
		failure = (struct err){
			0}; /* on a busy machine, they need longer to join */
		ck_assert_int_eq(load_warm(bench.load,
					   clock_now(&bench.clock) + 8 * NS_PER_S,
					   &failure),
				 -1);
	}
	ck_assert_msg(strstr(failure.msg, " has no partition of 't'") != NULL, "%s",
		      failure.msg);
}

SUITE(.name = "scaling", GROUP_FIXTURE);

TEST(a_group_gets_one_member_more_and_one_less)
{
	struct client_change two = {.workload = "r", .running = 2};
	const struct live_counters *t[4];

	bench_producer(&bench, "w", PER_S);
	add_group(1);
	begin();
	ck_assert_int_eq(load_running_members(bench.load, "r"), 1);
	ck_assert_msg(change(&two) == 0, "%s", failure.msg);
	ck_assert_str_eq(strbuf_text(&done), "r-1 joins");
	ck_assert_int_eq(load_running_members(bench.load, "r"), 2);
	ck_assert_uint_eq(load_counters(bench.load, 1, t, ARRAY_LEN(t)), 2);
	two.running = 1;
	ck_assert_msg(change(&two) == 0, "%s", failure.msg);
	ck_assert_int_eq(load_running_members(bench.load, "r"), 1);
	two.running = 3;
	ck_assert_int_eq(change(&two), -1);
	ck_assert_str_eq(failure.msg,
			 "group 'g' has a member for each partition already");
}

SUITE(.name = "slow", .setup = setup, .teardown = teardown, .timeout = 60);

TEST(a_slow_consumer_takes_its_time_but_not_at_the_end)
{
	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r")->each_record_ns = 600 * NS_PER_S;
	begin();
	bench_await(&bench, "w", (struct bench_counts){.acked = 50});
	changed_ns = clock_now(&bench.clock);
	(void)bench_end(&bench, 8000);
	ck_assert_uint_le(count_received("r-0", bench.begin_ns, changed_ns), 1);
	ck_assert_uint_ge(count_received("r-0", changed_ns, INT64_MAX), 49);
}

static const char *slow(int64_t ms, bool ends)
{
	const struct client_change c = {.workload = "r",
					.member = ALL_MEMBERS,
					.each_record_ns = ms * NS_PER_MS,
					.ends_slowing = ends};

	ck_assert_msg(change(&c) == 0, "%s", failure.msg);
	return strbuf_text(&done);
}

TEST(the_longest_of_overlapping_slowings_counts_until_heal)
{
	bench_producer(&bench, "w", PER_S);
	bench_consumer(&bench, "r");
	begin();
	ck_assert_str_eq(slow(90, false), "r-0 takes 90 ms for each record");
	ck_assert_str_eq(slow(50, false), "r-0 takes 90 ms for each record");
	ck_assert_str_eq(slow(90, true), "r-0 takes 50 ms for each record");
	bench_await(&bench, "r", (struct bench_counts){.acked = 6});
	ck_assert_int_ge(clock_now(&bench.clock) - changed_ns, 200 * NS_PER_MS);
	set(NULL, ALL_MEMBERS, CLIENT_RUNNING);
	ck_assert_str_eq(strbuf_text(&done), "r-0 takes no time for each record");
	ck_assert_str_eq(slow(50, true), "");
	(void)bench_end(&bench, 8000);
	check_event("no longer slowed");
}
