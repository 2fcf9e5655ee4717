/* Stale controllers: found in a run, and judged. Node 1 leads; phases: 0 to 10 s, 10 to 30 s. */
#include "verdict_kit.h"

static struct event told_of(enum event_kind kind, int32_t node, int64_t at_ms)
{
	struct event ev = EVENT(RUN, MS(at_ms));

	ev.kind = kind;
	ev.node = node;
	return ev;
}

static void no_claim(int32_t node, int64_t at_ms)
{
	fake_event(&judged_run, told_of(EVENT_CLAIM, node, at_ms));
}

static void belief(int32_t node, int32_t leader, int32_t epoch, int64_t at_ms)
{
	struct event ev = told_of(EVENT_BELIEF, node, at_ms);

	ev.leader = leader;
	ev.epoch = epoch;
	fake_event(&judged_run, ev);
}

static void died(int32_t node, int64_t at_ms)
{
	struct event ev = told_of(EVENT_ENGINE, node, at_ms);

	ev.name = xstrdup("die");
	fake_event(&judged_run, ev);
}

/* Frozen from 10 s on, silent for the observer, while node 2 leads from 12 s on. */
static void frozen(void)
{
	for (int32_t i = 1; i <= 3; i++)
		fake_reach(&judged_run, i, true, -1000);
	fake_claim(&judged_run, 1, 1, 5, -1000);
	belief(1, 1, 1, -1000);
	fake_reach(&judged_run, 1, false, 10500);
	fake_claim(&judged_run, 2, 2, 8, 12000);
}

static void thawed(int64_t at_ms)
{
	fake_reach(&judged_run, 1, true, at_ms);
	no_claim(1, at_ms);
	belief(1, 2, 2, at_ms);
}

static void check_stale(const struct findings *f, int64_t from_ms, int64_t to_ms,
			bool said_so)
{
	ck_assert_uint_eq(f->n_stale_controllers, 1);
	ck_assert_int_eq(f->stale_controllers[0].from_ns, MS(from_ms));
	ck_assert_int_eq(f->stale_controllers[0].to_ns, MS(to_ms));
	ck_assert_int_eq(f->stale_controllers[0].node, 1);
	ck_assert_int_eq(f->stale_controllers[0].epoch, 1);
	ck_assert_int_eq(f->stale_controllers[0].by, 2);
	ck_assert_int_eq(f->stale_controllers[0].by_epoch, 2);
	ck_assert(f->stale_controllers[0].said_so == said_so);
}

SUITE(VERDICT_FIXTURE);

TEST(a_frozen_controller_is_stale_until_it_says_otherwise)
{
	frozen();
	thawed(16000);
	check_stale(fake_analyse(&judged_run), 12000, 16000, false);
}

TEST(a_claim_after_the_takeover_confirms_staleness)
{
	frozen();
	fake_claim(&judged_run, 1, 1, 6, 15000);
	thawed(16000);
	check_stale(fake_analyse(&judged_run), 12000, 16000, true);
}

TEST(a_controller_that_resigned_is_not_stale_although_it_names_itself)
{
	frozen();
	no_claim(1, 15000);
	belief(1, 1, 1, 15001);
	belief(1, 2, 2, 16000);
	check_stale(fake_analyse(&judged_run), 12000, 15000, false);
}

TEST(a_restarted_controller_is_not_stale_although_it_names_itself)
{
	frozen();
	died(1, 10000);
	fake_reach(&judged_run, 1, true, 11500);
	no_claim(1, 11510);
	belief(1, 1, 1, 11520);
	belief(1, 2, 2, 12990);
	ck_assert_uint_eq(fake_analyse(&judged_run)->n_stale_controllers, 0);
}

TEST(a_dead_controller_is_not_stale)
{
	frozen();
	died(1, 10000);
	thawed(16000);
	ck_assert_uint_eq(fake_analyse(&judged_run)->n_stale_controllers, 0);
}

TEST(a_process_that_is_gone_without_word_from_the_engine_is_not_stale)
{
	struct event ev = told_of(EVENT_REACH, 1, 10400);

	frozen();
	ev.side = SIDE_CONTROLLER;
	event_set_fact(&ev, FACT(REFUSED, "connection refused"));
	fake_event(&judged_run, ev);
	thawed(16000);
	ck_assert_uint_eq(fake_analyse(&judged_run)->n_stale_controllers, 0);
}

TEST(being_asked_a_moment_before_the_other_is_not_being_stale)
{
	frozen();
	thawed(12200);
	ck_assert_uint_eq(fake_analyse(&judged_run)->n_stale_controllers, 0);
}

TEST(one_that_never_takes_it_back_is_stale_to_the_end)
{
	frozen();
	check_stale(fake_analyse(&judged_run), 12000, 30000, false);
}

/* ---- judged ---- */

static void expect_stale(const char *limit, int64_t ms, int phase)
{
	verdict_duration(fake_expect(&judged_run, "stale_controller", phase), limit, ms);
}

TEST(a_stale_controller_that_is_expected_passes)
{
	frozen();
	thawed(16000);
	expect_stale("at_least", 2000, FAULT);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "a stale controller for at least 2.00 s");
	ck_assert_str_eq(
		said.expect_result[0].observed.en,
		"node 1 still acted as the controller of epoch 1 for 4.00 s from +12.00 s on, while node 2 led "
		"in epoch 2");
}

TEST(a_stale_controller_that_is_not_allowed_fails)
{
	frozen();
	thawed(16000);
	expect_stale("at_most", 1000, RUN);
	verdict_expect(VERDICT_FAIL);
}

TEST(a_stale_controller_that_did_not_come_fails)
{
	expect_stale("at_least", 1000, FAULT);
	frozen();
	died(1, 10000);
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "no controller that was stale");
}

TEST(a_stale_controller_counts_within_its_phase_only)
{
	frozen();
	thawed(16000);
	expect_stale("at_most", 100, STEADY);
	verdict_expect(VERDICT_PASS);
}

TEST(without_an_observer_staleness_is_unknown)
{
	expect_stale("at_most", 100, FAULT);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

static const struct {
	const char *limit;
	int64_t limit_ms;
	bool claims_again;
	enum verdict verdict;
} hidden[] = {{"at_most", 500, false, VERDICT_FAIL},
	      {"at_most", 5000, false, VERDICT_INCONCLUSIVE},
	      {"at_most", 15000, false, VERDICT_PASS},
	      {"at_least", 5000, false, VERDICT_INCONCLUSIVE},
	      {"at_most", 5000, true, VERDICT_FAIL}};

/* It is frozen for 1 s after the takeover. In the next 9 s, it may have resigned. */
LOOP_TEST(a_controller_that_a_fault_hides_is_stale_only_while_that_is_known,
	  ARRAY_LEN(hidden))
{
	frozen();
	fake_action(&judged_run, "lose-responses", 1, 13000, 13010);
	if (hidden[_i].claims_again)
		fake_claim(&judged_run, 1, 1, 6, 21900);
	thawed(22000);
	expect_stale(hidden[_i].limit, hidden[_i].limit_ms, FAULT);
	verdict_expect(hidden[_i].verdict);
	check_stale(&judged_run.findings, 12000, hidden[_i].claims_again ? 22000 : 13000,
		    hidden[_i].claims_again);
}
