#include "await.h"
#include "base/mem.h"
#include "base/str.h"
#include "fault_world.h"
#include "model/plan/action_unneeded.h"
#include "unit.h"

SUITE(.setup = fault_set_up, .teardown = fault_tear_down);

TEST(a_stopped_node_is_down_proven_and_to_be_started_again)
{
	ck_assert_int_eq(run("stop", "node 2"), 0);
	ck_assert_int_eq(state(2), PROCESS_EXITED);
	ck_assert_ptr_nonnull(strstr(result.text, "node 2 exited (143)"));
	check_pending(UNDO_START, "2");
}

TEST(an_action_is_requested_then_effective_then_done)
{
	ck_assert_int_eq(run("kill", "kafka1"), 0);
	ck_assert_uint_eq(world_told.len, 3);
	ck_assert_int_eq(world_told.at[0].step, STEP_REQUESTED);
	ck_assert_int_eq(world_told.at[1].step, STEP_EFFECTIVE);
	ck_assert_int_eq(world_told.at[2].step, STEP_DONE);
	ck_assert_int_le(result.requested_ns, result.effective_ns);
	ck_assert_int_le(result.effective_ns, result.done_ns);
}

TEST(an_effect_tells_its_node_and_its_proof)
{
	ck_assert_int_eq(run("pause", "node 3"), 0);
	ck_assert_int_eq(world_told.at[1].node, 3);
	ck_assert_str_eq(world_told.at[1].name, "pause");
	ck_assert_str_eq(world_told.at[1].text, "paused");
}

TEST(each_node_of_an_action_has_its_own_effect)
{
	ck_assert_int_eq(run("stop", "node 1, node 3"), 0);
	ck_assert_uint_eq(count_steps(STEP_EFFECTIVE), 2);
	ck_assert_uint_eq(count_steps(STEP_DONE), 1);
	check_pending(UNDO_START, "1,3");
}

static atomic_int kills_begun;

/* One kill after the other would never get past this. */
static void gather_kills(const char *what)
{
	if (!str_starts(what, "kill "))
		return;
	atomic_fetch_add(&kills_begun, 1);
	AWAIT(atomic_load(&kills_begun) == 3);
}

TEST(all_nodes_are_asked_at_the_same_moment)
{
	fake_cluster_before(fake, gather_kills);
	ck_assert_int_eq(run("kill", "all"), 0);
	ck_assert_int_eq(atomic_load(&kills_begun), 3);
}

TEST(an_action_that_changes_nothing_has_failed)
{
	ck_assert_int_eq(run("start", "node 1"), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "no effect"));
	ck_assert_uint_eq(count_steps(STEP_FAILED), 1);
	ck_assert_uint_eq(count_steps(STEP_REQUESTED), 0);
	ck_assert_str_eq(world_told.at[0].code, code_text(CODE_NO_EFFECT));
}

/* The previous action has taken `nodes` of the three. All are down by then. */
static const struct {
	const char *kind, *target, *key;
	size_t nodes;
	const char *now;
	int rc;
} after_previous[] = {
	{"kill", "controller, majority", NULL, 3, "brokers", 0},
	{"kill", "controller, majority", NULL, 2, "brokers", -1},
	{"kill", "controller, majority", NULL, 3, "kafka1", -1},
	{"kill", "controller, majority", "for", 3, "brokers", -1},
	{"stop", "controller, majority", NULL, 3, "brokers", -1},
	{"kill", "brokers", NULL, 3, "brokers", -1},
};

LOOP_TEST(a_kill_of_a_role_is_unneeded_only_if_the_kill_before_it_took_all_its_nodes,
	  ARRAY_LEN(after_previous))
{
	struct action_plan plan = {.kind = xstrdup(after_previous[_i].kind)};
	struct previous_action previous = {&plan, {0}};

	params_set(&plan.params, "target", after_previous[_i].target, 0);
	if (after_previous[_i].key)
		params_set(&plan.params, after_previous[_i].key, "1m", 60 * NS_PER_S);
	while (previous.nodes.len < after_previous[_i].nodes)
		ids_add(&previous.nodes, (int32_t)previous.nodes.len + 1);
	ck_assert_int_eq(run(plan.kind, "all"), 0);
	ctx.previous = &previous;
	ck_assert_int_eq(run("kill", after_previous[_i].now), after_previous[_i].rc);
	ck_assert(action_was_unneeded("kill", &result.nodes) ==
		  (after_previous[_i].rc == 0));
	ctx.previous = NULL;
	ids_release(&previous.nodes);
	params_release(&plan.params);
	free(plan.kind);
}

TEST(nodes_that_are_so_already_are_left_alone)
{
	ck_assert_int_eq(run("stop", "node 2"), 0);
	ck_assert_int_eq(run("stop", "all"), 0);
	ck_assert_uint_eq(result.nodes.len, 2);
	ck_assert(!ids_has(&result.nodes, 2));
}

TEST(a_selector_that_picks_nothing_fails_the_action)
{
	ck_assert_int_eq(run("start", "stopped"), -1);
	ck_assert_str_eq(why.msg, "'stopped' picks nothing: nothing is stopped now");
	ck_assert_int_eq(result.requested_ns, NEVER);
}

TEST(a_started_node_needs_no_undoing)
{
	ck_assert_int_eq(run("kill", "node 2"), 0);
	ck_assert_int_eq(run("start", "stopped"), 0);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
	check_pending(UNDO_START, "");
}

TEST(an_unpaused_node_needs_no_undoing)
{
	ck_assert_int_eq(run("pause", "node 2"), 0);
	check_pending(UNDO_UNPAUSE, "2");
	ck_assert_int_eq(run("unpause", "paused"), 0);
	check_pending(UNDO_UNPAUSE, "");
}

TEST(killing_a_paused_node_leaves_it_stopped_only)
{
	ck_assert_int_eq(run("pause", "node 2"), 0);
	ck_assert_int_eq(run("kill", "node 2"), 0);
	check_pending(UNDO_UNPAUSE, "");
	check_pending(UNDO_START, "2");
}

TEST(a_restarted_node_runs_and_needs_no_undoing)
{
	ck_assert_int_eq(run("restart", "node 2"), 0);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
	ck_assert_ptr_nonnull(strstr(fake_cluster_calls(fake), "stop 2"));
	check_pending(UNDO_START, "");
}

TEST(the_engines_word_is_not_what_counts)
{
	fake_cluster_lie(fake, 1); /* the call after the first look */
	ck_assert_int_eq(run("stop", "node 2"), 0);
	ck_assert_ptr_nonnull(strstr(result.text, "exited"));
}

TEST(a_call_that_failed_fails_the_action_with_its_reason)
{
	fake_cluster_fail(fake, 1);
	ck_assert_int_eq(run("stop", "node 2"), -1);
	ck_assert_uint_eq(count_steps(STEP_FAILED), 1);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
	ck_assert_uint_eq(count_steps(STEP_EFFECTIVE), 0);
}

TEST(one_node_that_fails_does_not_hide_the_others_effect)
{
	fake_cluster_fail(fake, 2); /* two looks, then whichever node is asked first */
	ck_assert_int_eq(run("kill", "node 1, node 2"), -1);
	ck_assert_uint_eq(count_steps(STEP_EFFECTIVE), 1);
	ck_assert_uint_eq(count_steps(STEP_FAILED), 1);
}

TEST(a_node_that_is_gone_cannot_be_hurt)
{
	struct node_state gone = {0};

	fake_cluster_set(fake, 2, &gone);
	ck_assert_int_eq(run("stop", "node 2"), -1);
	ck_assert_str_eq(why.msg, "node 2 (kafka2) is gone");
}

TEST(heal_as_an_action_undoes_everything)
{
	ck_assert_int_eq(run("stop", "node 1"), 0);
	ck_assert_int_eq(run("pause", "node 2"), 0);
	ck_assert_int_eq(run("heal", NULL), 0);
	ck_assert_int_eq(state(1), PROCESS_RUNNING);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
	ck_assert_str_eq(result.text,
			 "node 2 (kafka2) unpaused; node 1 (kafka1) started again");
}

TEST(waiting_takes_its_time)
{
	int64_t before = clock_now(&the_clock);

	ck_assert_int_eq(run_with("wait", NULL, "for", "120ms", 120 * NS_PER_MS), 0);
	ck_assert_int_ge(clock_now(&the_clock) - before, 120 * NS_PER_MS);
}

TEST(waiting_ends_when_the_run_is_interrupted)
{
	atomic_store(&cancel, true);
	ck_assert_int_eq(run_with("wait", NULL, "for", "60s", 60 * NS_PER_S), -1);
	ck_assert_int_eq(why.kind, ERR_INTERRUPTED);
}

TEST(waiting_for_what_does_not_come_fails)
{
	struct action_plan a = {.kind = (char[]){"wait"}};

	params_set(&a.params, "quorum", "present", 0);
	params_set(&a.params, "timeout", "100ms", 100 * NS_PER_MS);
	why = (struct err){0};
	ck_assert_int_eq(action_run(action_find("wait"), &ctx, &a, &result, &why), -1);
	ck_assert_str_eq(why.msg, "timed out after 100 ms: quorum: not observed");
	params_release(&a.params);
}
