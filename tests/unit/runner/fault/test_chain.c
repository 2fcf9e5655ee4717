/* Actions made of other actions, one node at a time or again and again, on the fake cluster. */
#include "await.h"
#include "chain_kit.h"
#include "unit.h"

#include "base/mem.h"

#include <pthread.h>

static void all_in_sync(void)
{
	for (int32_t id = 1; id <= 3; id++) {
		tell_reach(0, id, SIDE_BROKER, true);
		tell_reach(0, id, SIDE_CONTROLLER, true);
	}
	tell_metadata(0, 1, 5);
	tell_partition(0, 1, 0, 1, "123");
}

/* ---- rolling-restart ---- */

SUITE(.setup = chain_set_up, .teardown = chain_tear_down);

TEST(the_active_controller_is_restarted_last)
{
	all_in_sync();
	tell_claim(clock_now(&the_clock) / NS_PER_MS, 1, 4, 100);
	ck_assert_int_eq(run_plan(read_action("rolling-restart: brokers")), 0);
	check_hits("restart", "2 3 1");
	ck_assert_uint_eq(result.nodes.len, 3);
	check_pending(UNDO_START, "");
}

TEST(the_next_one_waits_until_every_replica_is_in_sync)
{
	struct action_plan *a = read_action("rolling-restart: brokers");

	shorten(a, "timeout", 100);
	all_in_sync();
	tell_claim(clock_now(&the_clock) / NS_PER_MS, 3, 4, 100);
	tell_partition(1, 1, 0, 1, "12");
	ck_assert_int_eq(run_plan(a), -1);
	ck_assert_str_eq(why.msg, "after node 1's restart: timed out after 100 ms: isr "
				  "full: 0 of 1 partitions");
	check_hits("restart", "1");
}

TEST(without_waiting_the_next_one_follows_at_once)
{
	ck_assert_int_eq(
		run_plan(read_action("rolling-restart: {node: brokers, wait: no}")), 0);
	check_hits("restart", "1 2 3");
}

TEST(each_node_comes_back_with_the_new_image_and_configuration)
{
	const char *calls;

	ck_assert_int_eq(
		run_plan(read_action("rolling-restart: {node: brokers, wait: no, "
				     "image: 'apache/kafka:9', "
				     "config: {broker.session.timeout.ms: 18000}}")),
		0);
	calls = fake_cluster_calls(fake);
	for (int i = 1; i <= 3; i++) {
		char *call = xasprintf("recreate %d apache/kafka:9 "
				       "broker.session.timeout.ms=18000\nstart %d\n",
				       i, i);

		ck_assert_msg(strstr(calls, call) != NULL, "%s", calls);
		free(call);
	}
}

TEST(a_restart_that_fails_ends_the_rolling)
{
	fake_cluster_fail(fake, 1); /* the first stop, after a look */
	ck_assert_int_eq(
		run_plan(read_action("rolling-restart: {node: brokers, wait: no}")), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "1 of 1 failed: restart: "));
	ck_assert_ptr_null(strstr(fake_cluster_calls(fake), "stop 2"));
}

/* ---- crash-loop ---- */

TEST(a_node_in_a_crash_loop_dies_each_time_it_is_back_and_runs_in_the_end)
{
	struct action_plan *a = read_action("crash-loop: node 2");

	use_fake_clock();
	shorten(a, "for", 500);
	shorten(a, "down_for", 30);
	ck_assert_int_eq(run_plan(a), 0);
	ck_assert_uint_ge(count_hits("kill"), 2);
	ck_assert_uint_eq(count_hits("kill"), count_hits("start"));
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
	check_pending(UNDO_START, "");
}

TEST(a_crash_loop_that_is_over_while_the_node_is_down_starts_it)
{
	struct action_plan *a = read_action("crash-loop: node 2");

	use_fake_clock();
	shorten(a, "for", 50);
	ck_assert_int_eq(run_plan(a), 0);
	check_hits("kill", "2");
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
}

static void *interrupt_when_killed(void *arg UNUSED)
{
	AWAIT(state(2) == PROCESS_EXITED);
	atomic_store(&cancel, true);
	return NULL;
}

TEST(an_interrupted_crash_loop_leaves_its_node_to_be_healed)
{
	pthread_t thread;

	ck_assert_int_eq(pthread_create(&thread, NULL, interrupt_when_killed, NULL), 0);
	ck_assert_int_eq(
		run_plan(read_action("crash-loop: {node: node 2, down_for: 60s}")), -1);
	ck_assert_int_eq(why.kind, ERR_INTERRUPTED);
	ck_assert_int_eq(pthread_join(thread, NULL), 0);
	check_pending(UNDO_START, "2");
}

/* ---- repeat ---- */

TEST(a_repetition_by_times_is_done_so_often)
{
	struct action_plan *a = read_action(
		"repeat: {every: 1s, times: 3, do: [restart: node 2]}");

	shorten(a, "every", 20);
	ck_assert_int_eq(run_plan(a), 0);
	check_hits("restart", "2 2 2");
	ck_assert_str_eq(result.text, "3 times");
}

TEST(what_is_repeated_has_events_of_its_own)
{
	struct action_plan *a = read_action(
		"repeat: {every: 1s, times: 2, do: [restart: node 2]}");
	int seen[2] = {0};

	shorten(a, "every", 20);
	ctx.action = 4;
	ck_assert_int_eq(run_plan(a), 0);
	for (size_t i = 0; i < world_told.len; i++)
		if (strcmp(world_told.at[i].name, "restart") == 0)
			seen[world_told.at[i].action - 10]++;
		else
			ck_assert_int_eq(world_told.at[i].action, 4);
	ck_assert_int_eq(seen[0], 3); /* requested, effective, done */
	ck_assert_int_eq(seen[1], 3);
}

TEST(all_actions_of_a_repetition_are_done_in_turn)
{
	struct action_plan *a = read_action("repeat: {every: 1s, times: 2, do: [stop: "
					    "node 2, start: node 2]}");

	shorten(a, "every", 20);
	ck_assert_int_eq(run_plan(a), 0);
	check_hits("stop", "2 2");
	check_hits("start", "2 2");
}

TEST(a_repetition_keeps_to_its_grid_and_lasts_its_time)
{
	struct action_plan *a = read_action(
		"repeat: {every: 1s, for: 1s, do: [restart: node 2]}");
	int64_t before;

	use_fake_clock();
	shorten(a, "every", 100);
	shorten(a, "for", 250);
	before = clock_now(&the_clock);
	ck_assert_int_eq(run_plan(a), 0);
	ck_assert_uint_eq(count_hits("restart"), 3); /* at 0, 100 and 200 ms */
	ck_assert_int_eq(clock_now(&the_clock) - before, 250 * NS_PER_MS);
}

static struct action_plan *until_quorum(const char *state)
{
	char *text = xasprintf("repeat: {every: 1s, until: {quorum: %s, timeout: 1s}, "
			       "do: [restart: node 2]}",
			       state);
	struct action_plan *a = read_action(text);

	free(text);
	shorten(a, "every", 20);
	tell_engine(0, 1, "die");
	tell_engine(0, 3, "die");
	return a;
}

TEST(a_repetition_ends_when_its_condition_holds_but_is_done_once)
{
	ck_assert_int_eq(run_plan(until_quorum("absent")), 0);
	check_hits("restart", "2");
	ck_assert_str_eq(result.text, "1 time; then quorum: no leader");
}

TEST(a_condition_that_does_not_come_fails_the_repetition)
{
	struct action_plan *a = until_quorum("present");

	use_fake_clock();
	shorten(a, "every", 500);
	shorten(a, "until:timeout", 2000);
	ck_assert_int_eq(run_plan(a), -1);
	ck_assert_str_eq(why.msg, "timed out after repeating for 2 s: quorum: no leader");
	ck_assert_uint_ge(count_hits("restart"), 2);
}

TEST(one_that_fails_does_not_end_the_repetition_but_fails_it)
{
	struct action_plan *a = read_action(
		"repeat: {every: 1s, times: 3, do: [restart: node 2]}");

	shorten(a, "every", 20);
	fake_cluster_fail(fake, 1); /* the first stop */
	ck_assert_int_eq(run_plan(a), -1);
	ck_assert_uint_eq(count_hits("restart"), 2);
	ck_assert_ptr_nonnull(strstr(why.msg, "1 of 3 failed: restart: "));
}

TEST(an_interruption_ends_a_repetition_at_once)
{
	atomic_store(&cancel, true);
	ck_assert_int_eq(run_plan(read_action(
				 "repeat: {every: 1s, times: 3, do: [pause: node 2]}")),
			 -1);
	ck_assert_int_eq(why.kind, ERR_INTERRUPTED);
}

/* ---- whatever goes wrong ---- */

enum { MOST_CALLS = 24 };

static void do_everything_and_heal(void)
{
	struct action_plan *a = read_action("crash-loop: node 2");

	shorten(a, "for", 40);
	shorten(a, "down_for", 10);
	(void)run_plan(a); /* any of these may fail */
	(void)run_plan(read_action("rolling-restart: {node: brokers, wait: no}"));
	a = read_action(
		"repeat: {every: 1s, times: 2, do: [stop: random 1, pause: random "
		"1]}");
	shorten(a, "every", 10);
	(void)run_plan(a);
	why = (struct err){0};
	(void)heal(fake_cluster(fake), journal, NULL, NULL, NULL, &why);
	why = (struct err){0};
	ck_assert_int_eq(heal(fake_cluster(fake), journal, NULL, NULL, NULL, &why), 0);
	for (int32_t id = 1; id <= 3; id++)
		ck_assert_int_eq(state(id), PROCESS_RUNNING);
	ck_assert_uint_eq(journal_pending(journal), 0);
}

LOOP_TEST(whatever_call_of_a_chain_fails_healing_leaves_the_cluster_clean, MOST_CALLS)
{
	fake_cluster_fail(fake, _i);
	do_everything_and_heal();
}

LOOP_TEST(whatever_call_of_a_chain_lies_healing_leaves_the_cluster_clean, MOST_CALLS)
{
	fake_cluster_lie(fake, _i);
	do_everything_and_heal();
}

TEST(a_new_address_that_is_the_old_one_has_no_effect)
{
	ck_assert_int_lt(
		run_plan(read_action("restart: {node: kafka1, new_address: true}")), 0);
	ck_assert_int_eq(why.code, CODE_NO_EFFECT);
}
