/* The interface of drivers, with one that exists only here. It stands for a program that sends
 * records by itself and reports them; the core must run it like any other. */
#include "base/mem.h"
#include "load_kit.h"
#include "runner/load/running.h"
#include "runner/load/sent_records.h"
#include "unit.h"

enum { GIVEN_UP = -151 };

static struct bench bench;
static struct err failure;

/* What the test tells the driver, and what the driver has seen. */
static atomic_bool is_answering, cannot_start;
static atomic_int releases;

/* ---- the driver ---- */

static int echo_open(struct client *c, struct err *e)
{
	struct sent_records *s = c->data = xcalloc(1, sizeof(*s));

	sent_records_init(s, c);
	sent_records_set_cold(s, 0);
	return cannot_start ? err_set(e, CODE_NO_LOAD, "no such program") : 0;
}

/* One record each time, which is acknowledged at once or never. */
static bool echo_poll(struct client *c)
{
	struct sent_records *s = c->data;
	int64_t now = control_now(c->control);
	struct produced row = {.done_ns = now,
			       .seq = s->inflight.next,
			       .offset = s->inflight.next,
			       .outcome = OUTCOME_ACKED};

	if (client_state_of(c) == CLIENT_RUNNING) {
		sent_records_add(
			s, &(struct sent_record){.due_ns = now,
						 .sent_ns = now,
						 .warm = !control_has_begun(c->control)});
		if (is_answering)
			sent_records_answer(s, &row);
	}
	control_sleep(c->control, now + NS_PER_MS);
	return control_end_ns(c->control) == INT64_MAX;
}

static int echo_change(struct client *c, struct client_effect *effect, struct err *e)
{
	if (effect->state != CLIENT_RUNNING)
		sent_records_describe(c->data, NEVER, &effect->text);
	else if (cannot_start)
		return err_set(e, CODE_NO_LOAD, "no such program");
	return 0;
}

static int64_t echo_finish(struct client *c)
{
	return sent_records_abandon(c->data, GIVEN_UP);
}

static void echo_release(struct client *c)
{
	sent_records_release(c->data);
	free(c->data);
	releases++;
}

static struct driver echo_driver(UNUSED const struct workload_plan *w)
{
	static const struct client_kind kind = {.client = "echo",
						.role = WORKLOAD_PRODUCE,
						.refuses_pause = "cannot be paused",
						.refuses_burst = "has its own rate"};
	static const struct client_ops ops = {.open = echo_open,
					      .poll = echo_poll,
					      .change = echo_change,
					      .finish = echo_finish,
					      .release = echo_release};

	return (struct driver){&kind, &ops};
}

/* ---- tests ---- */

static void setup(void)
{
	bench_open(&bench);
	(void)bench_producer(&bench, "w", 1);
	is_answering = true;
	cannot_start = false;
	releases = 0;
	failure = (struct err){0};
}

static void teardown(void)
{
	bench_close(&bench);
}

static void start(void)
{
	bench.load = load_start_drivers(&bench.plan, &bench.topology, &bench.clock,
					bench.record, BENCH_RUN, echo_driver, &failure);
}

static void begin(void)
{
	start();
	ck_assert_msg(bench.load != NULL, "%s", failure.msg);
	bench_begin(&bench);
}

/* `says`: what the change has done, or why it is refused. */
static void change(enum client_state want, int rc, const char *says)
{
	const struct client_change c = {
		.workload = "w", .member = ALL_MEMBERS, .want = want};
	struct strbuf done = STRBUF_INIT;
	struct err e = {0};
	int64_t at_ns;

	ck_assert_int_eq(load_change_clients(bench.load, &c, &done, &at_ns, &e), rc);
	ck_assert_str_eq(rc == 0 ? strbuf_text(&done) : e.msg, says);
	strbuf_release(&done);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

TEST(a_new_driver_is_warmed_counted_and_drained)
{
	struct bench_rows r;
	int64_t given_up;

	begin();
	bench_await(&bench, "w", (struct bench_counts){.acked = 5});
	is_answering = false;
	bench_await(&bench, "w", (struct bench_counts){.sent = 5});
	given_up = bench_end(&bench, 10000);
	r = bench_rows(&bench, "w");
	ck_assert(r.at[0].warm);
	for (size_t i = 0; i < r.len; i++)
		ck_assert_uint_eq(r.at[i].seq, i);
	ck_assert_uint_ge(bench_count(&r, OUTCOME_ACKED), 4);
	ck_assert_int_ge(given_up, 4);
	ck_assert_int_eq((int64_t)bench_count(&r, OUTCOME_UNKNOWN), given_up);
	ck_assert_int_eq(releases, 1);
	free(r.at);
}

TEST(the_warm_up_names_a_partition_without_a_response)
{
	is_answering = false;
	start();
	ck_assert_int_eq(load_warm(bench.load, clock_now(&bench.clock), &failure), -1);
	ck_assert_msg(
		strstr(failure.msg, "1 of 2 partitions of 't' have acknowledged nothing"),
		"%s", failure.msg);
}

TEST(the_core_reports_changes_and_refuses_what_the_kind_cannot_do)
{
	static const char *const texts[] = {"\"start\"", "\"warm\"",
					    "\"killed; 0 records in flight\"",
					    "\"started again\"", "\"stop\""};
	const char *at;
	char *events;

	begin();
	change(CLIENT_PAUSED, -1, "client w-0: workload 'w' cannot be paused");
	ck_assert_int_eq(load_add(bench.load, "w", 1000, 0, NS_PER_S, &failure), -1);
	change(CLIENT_KILLED, 0, "w-0 0 records in flight");
	cannot_start = true;
	change(CLIENT_RUNNING, -1, "client w-0: no such program");
	cannot_start = false;
	change(CLIENT_RUNNING, 0, "w-0 runs again");
	bench_await(&bench, "w", (struct bench_counts){.acked = 1});
	ck_assert_int_eq(bench_end(&bench, 10000), 0);
	at = events = bench_text(&bench, "load.jsonl");
	for (size_t i = 0; i < ARRAY_LEN(texts); i++) {
		at = strstr(at, texts[i]);
		ck_assert_msg(at != NULL, "no %s in its place: %s", texts[i], events);
	}
	free(events);
}

TEST(a_driver_that_cannot_start_is_released)
{
	cannot_start = true;
	start();
	ck_assert_ptr_null(bench.load);
	ck_assert_str_eq(failure.msg, "workload 'w': no such program");
	ck_assert_int_eq(releases, 1);
}
