/* When clients count as served, for `until: {served: ...}`; against the mock cluster. */
#include "base/mem.h"
#include "load_kit.h"
#include "unit.h"

enum { PER_S = 100, LATE_MS = 300 };

static struct bench bench;
static struct strbuf seen;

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
	bench_consumer(&bench, "r")->late_after_ns =
		NS_PER_S; /* the mock holds a fetch for 0.5 s */
	bench_start(&bench);
	bench_begin(&bench);
	bench_sleep(&bench, 200);
	load_watch_served(bench.load);
}

/* Looks for `ms`, as a phase does; how long it took until they were served, or -1. */
static int served_after_ms(const char *workload, int ms)
{
	for (int i = 0; i < ms; i += 20) {
		strbuf_clear(&seen);
		if (load_served(bench.load, workload, &seen))
			return i;
		bench_sleep(&bench, 20);
	}
	return -1;
}

static void set_delay(int ms)
{
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 1, ms);
	rd_kafka_mock_broker_set_rtt(bench.mock.cluster, 2, ms);
}

START_TEST(clients_are_served_when_nothing_was_late_for_a_while)
{
	begin();
	ck_assert(!load_served(bench.load, "all", &seen));
	ck_assert_msg(strstr(strbuf_text(&seen), "w: served again for ") != NULL, "%s",
		      strbuf_text(&seen));
	ck_assert_int_ge(served_after_ms("all", 10000), LATE_MS);
	ck_assert_uint_eq(seen.len, 0);
}
END_TEST

START_TEST(open_records_are_waited_for)
{
	begin();
	set_delay(3000);
	ck_assert_int_eq(served_after_ms("w", 2000), -1);
	ck_assert_msg(strstr(strbuf_text(&seen), "w: no response for ") != NULL, "%s",
		      strbuf_text(&seen));
	set_delay(0);
	ck_assert_int_ge(served_after_ms("w", 20000), 0);
}
END_TEST

START_TEST(unread_records_are_waited_for)
{
	const struct client_change kill = {.workload = "r", .want = CLIENT_KILLED},
				   start = {.workload = "r", .want = CLIENT_RUNNING};
	struct err e = {0};
	int64_t at;

	begin();
	ck_assert_int_eq(load_change_clients(bench.load, &kill, &seen, &at, &e), 0);
	ck_assert_int_eq(served_after_ms("all", 3000), -1);
	ck_assert_msg(strstr(strbuf_text(&seen), " is unread for ") != NULL, "%s",
		      strbuf_text(&seen));
	ck_assert_int_eq(load_change_clients(bench.load, &start, &seen, &at, &e), 0);
	ck_assert_int_ge(served_after_ms("all", 10000), LATE_MS);
}
END_TEST

START_TEST(who_does_not_run_demands_nothing)
{
	const struct client_change kill = {.workload = "w", .want = CLIENT_KILLED};
	struct err e = {0};
	int64_t at;

	begin();
	ck_assert_int_eq(load_change_clients(bench.load, &kill, &seen, &at, &e), 0);
	ck_assert_int_ge(served_after_ms("all", 10000), 0);
}
END_TEST

static Suite *load_served_suite(void)
{
	Suite *s = suite_create("load/served");
	TCase *tc = tcase_create("served");

	tcase_add_checked_fixture(tc, setup, teardown);
	tcase_set_timeout(tc, 60);
	tcase_add_test(tc, clients_are_served_when_nothing_was_late_for_a_while);
	tcase_add_test(tc, open_records_are_waited_for);
	tcase_add_test(tc, unread_records_are_waited_for);
	tcase_add_test(tc, who_does_not_run_demands_nothing);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(load_served_suite)
