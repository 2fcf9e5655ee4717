#include "fake_run.h"
#include "runner/run/warmup.h"
#include "unit.h"

enum { LATE_MS = 1000, LOOK_MS = 50 };

static struct workload_plan workloads[2];
static struct plan plan = {.workloads = workloads, .n_workloads = 2};
static struct settling s;

static void setup(void)
{
	for (size_t i = 0; i < ARRAY_LEN(workloads); i++)
		workloads[i] = (struct workload_plan){.kind = WORKLOAD_PRODUCE,
						      .late_after_ns = MS(LATE_MS)};
	settling_begin(&s, &plan, 0);
}

static void teardown(void)
{
	settling_release(&s);
}

/* How long the second workload waits for an answer, by the time. */
typedef int64_t waiting_fn(int64_t now_ms);

/* Looks on until it is decided; *out_ms: when that was. */
static enum settling_state settle(waiting_fn *waiting, int64_t *out_ms)
{
	struct workload_status w[2] = {{0}, {0}};
	enum settling_state state = SETTLING;

	for (*out_ms = 0; state == SETTLING && *out_ms < 100000; *out_ms += LOOK_MS) {
		w[1].waiting_ns = MS(waiting(*out_ms));
		state = settling_update(&s, w, MS(*out_ms));
	}
	return state;
}

static int64_t never(int64_t now_ms)
{
	return now_ms * 0;
}

/* Answers slowly for its first 20 s, as a fresh JVM on a busy machine. */
static int64_t at_first(int64_t now_ms)
{
	return now_ms < 20000 ? now_ms : 10;
}

static int64_t briefly(int64_t now_ms)
{
	return now_ms < 2000 ? 2 * LATE_MS : 10;
}

/* Catches up after 6 s, and falls behind again 4 s later. */
static int64_t twice(int64_t now_ms)
{
	return now_ms < 6000 || (now_ms >= 10000 && now_ms < 12000) ? 2 * LATE_MS : 10;
}

static int64_t nearly_late(UNUSED int64_t now_ms)
{
	return LATE_MS - 1;
}

/* One answer of fifty is late, so nothing is ever calm for 3 s. */
static int64_t now_and_then(int64_t now_ms)
{
	return now_ms / LOOK_MS % 50 == 0 ? LATE_MS + 1 : 10;
}

static int64_t one_in_four(int64_t now_ms)
{
	return now_ms / LOOK_MS % 4 == 0 ? LATE_MS + 1 : 10;
}

static int64_t later_and_later(int64_t now_ms)
{
	return now_ms / 2;
}

static const struct {
	waiting_fn *waiting;
	enum settling_state want;
	int64_t from_ms, to_ms;
} loads[] = {
	{never, SETTLED, 3000, 3100},
	{briefly, SETTLED, 5000, 5100},
	{twice, SETTLED, 22000, 22100},
	{at_first, SETTLED, 30000, 30100},
	{nearly_late, SETTLED, 15000, 15100},
	{now_and_then, SETTLED, 30000, 30100},
	{one_in_four, UNSTABLE, 45000, 45400},
	{later_and_later, OVERLOADED, 45000, 45400},
};

SUITE(.setup = setup, .teardown = teardown);

LOOP_TEST(it_takes_as_long_as_the_machine_needs, ARRAY_LEN(loads))
{
	int64_t at_ms;

	ck_assert_int_eq(settle(loads[_i].waiting, &at_ms), loads[_i].want);
	ck_assert_int_ge(at_ms, loads[_i].from_ms);
	ck_assert_int_le(at_ms, loads[_i].to_ms);
}

TEST(the_workload_that_is_served_least_is_named)
{
	int64_t at_ms;

	ck_assert_int_eq(settle(later_and_later, &at_ms), OVERLOADED);
	ck_assert_uint_eq(s.worst, 1);
	ck_assert_int_ge(s.waited_ns, MS(20000));
}

TEST(a_bulk_workload_is_never_late)
{
	int64_t at_ms;

	workloads[1].records = 1000000;
	ck_assert_int_eq(settle(later_and_later, &at_ms), SETTLED);
}

static int64_t five_seconds(UNUSED int64_t now_ms)
{
	return 5000;
}

LOOP_TEST(an_application_that_answers_slowly_is_no_overload, 2)
{
	struct phase_plan steady = {
		.until = {.kind = (char[]){"clients"}, .want = (char[]){"started"}}};
	int64_t at_ms;

	plan.phases = &steady;
	plan.n_phases = 1;
	plan_find_start(&plan);
	workloads[1].ask = OPERATION_HTTP;
	workloads[1].timeout_ns = MS(_i ? 5000 : 10000);
	ck_assert_int_eq(settle(five_seconds, &at_ms), _i ? OVERLOADED : UNSTABLE);
	plan.phases = NULL;
	plan.n_phases = 0;
	plan.tests_application = false;
}
