/* add-voter, remove-voter: their order, and where they are refused. */
#include "fake_admin.h"
#include "fault_world.h"
#include "unit.h"

SUITE(.setup = topic_set_up, .teardown = topic_tear_down, .timeout = 60);

TEST(voters_change_one_at_a_time_and_stay_so)
{
	ck_assert_int_eq(run("remove-voter", "kafka3, kafka1"), 0);
	ck_assert_int_eq(run("add-voter", "kafka3"), 0);
	ck_assert_str_eq(result.text, "node 3 (kafka3); node 3 added, committed");
	ck_assert_int_eq(heal_all(NULL), 0);
	ck_assert_str_eq(strbuf_text(&kafka.said),
			 "remove voter 3\nremove voter 1\nadd voter 3\n");
}

TEST(after_a_failure_no_further_voter_is_removed)
{
	kafka.fail_at = 0;
	ck_assert_int_eq(run("remove-voter", "kafka3, kafka1"), -1);
	ck_assert_int_eq(kafka.calls, 1);
}

LOOP_TEST(an_adopted_cluster_keeps_its_voters, 2)
{
	char kinds[][16] = {"add-voter", "remove-voter"};

	fake_cluster_adopt(fake);
	ck_assert_int_eq(
		action_possible(&ctx, &(struct action_plan){.kind = kinds[_i]}, &why),
		-1);
	ck_assert_int_eq(why.code, CODE_NOT_ADOPTED);
}

LOOP_TEST(a_static_quorum_and_a_mere_broker_are_refused, 2)
{
	const struct action_row *row = action_find("add-voter");
	struct node n = {.id = 1, .roles = _i ? ROLE_BROKER : ROLE_CONTROLLER};
	struct topology t = {
		.nodes = &n, .len = 1, .quorum = _i ? QUORUM_DYNAMIC : QUORUM_STATIC};

	ck_assert_int_eq(row->suits(row, &t, &(struct ids){&n.id, 1}, &why), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, _i ? "controller role" : "dynamic-3.yaml"));
}
