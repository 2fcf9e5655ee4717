/* When clients count as served, for `until: {served: ...}`; against the mock cluster. */
#include "await.h"
#include "base/mem.h"
#include "load_kit.h"
#include "unit.h"

/* No response is late because a thread is. Clients are served when all was in time for CALM_MS. */
enum { PER_S = 100, LATE_MS = 2000, CALM_MS = LATE_MS + 500 };

static struct bench bench;
static struct strbuf seen;
/* Not later than the last time at which the clients were known not to be served. */
static int64_t unserved_ns;

static void setup(void)
{
	bench_open(&bench);
	seen = (struct strbuf)STRBUF_INIT;
}

static void teardown(void)
{
	strbuf_release(&seen);
	bench_close(&bench);
}

static void begin(void)
{
	bench_producer(&bench, "w", PER_S)->late_after_ns = LATE_MS * NS_PER_MS;
	bench_consumer(&bench, "r")->late_after_ns = LATE_MS * NS_PER_MS;
	bench_start(&bench);
	bench_begin(&bench);
	bench_await(&bench, "w", (struct bench_counts){.acked = 10});
	unserved_ns = clock_now(&bench.clock);
	load_watch_served(bench.load);
}

static bool is_served(const char *workload)
{
	strbuf_clear(&seen);
	return load_served(bench.load, workload, &seen);
}

static bool is_unserved_because(const char *workload, const char *why)
{
	unserved_ns = clock_now(&bench.clock);
	return !is_served(workload) && strstr(strbuf_text(&seen), why) != NULL;
}

static void await_served(const char *workload)
{
	AWAIT(is_served(workload));
	ck_assert_int_ge(clock_now(&bench.clock) - unserved_ns, CALM_MS * NS_PER_MS);
	ck_assert_uint_eq(seen.len, 0);
}

static void set_delay(int ms)
{
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 1, ms);
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 2, ms);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(clients_are_served_when_nothing_was_late_for_a_while)
{
	begin();
	ck_assert(!is_served("all"));
	ck_assert_msg(strstr(strbuf_text(&seen), "w: available again for ") != NULL, "%s",
		      strbuf_text(&seen));
	await_served("all");
}

TEST(open_records_are_waited_for)
{
	begin();
	set_delay(60000);
	AWAIT(is_unserved_because("w", "w: no response for "));
	set_delay(0);
	await_served("w");
}

TEST(unread_records_are_waited_for)
{
	const struct client_change kill = {.workload = "r", .want = CLIENT_KILLED},
				   start = {.workload = "r", .want = CLIENT_RUNNING};
	struct err e = {0};
	int64_t at;

	begin();
	ck_assert_int_eq(load_change_clients(bench.load, &kill, &seen, &at, &e), 0);
	AWAIT(is_unserved_because("all", " is unread for "));
	ck_assert_int_eq(load_change_clients(bench.load, &start, &seen, &at, &e), 0);
	await_served("all");
}

TEST(who_does_not_run_demands_nothing)
{
	const struct client_change kill = {.workload = "w", .want = CLIENT_KILLED};
	struct err e = {0};
	int64_t at;

	begin();
	ck_assert_int_eq(load_change_clients(bench.load, &kill, &seen, &at, &e), 0);
	await_served("all");
}

TEST(all_does_not_wait_for_a_producer_with_acks_0)
{
	bench_producer(&bench, "none", PER_S)->acks = ACKS_NONE;
	begin();
	await_served("all");
	ck_assert(is_unserved_because("none", "acks=0"));
}
