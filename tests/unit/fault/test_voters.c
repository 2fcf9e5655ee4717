/* add-voter, remove-voter: their order, and where they are refused. */
#include "fake_admin.h"
#include "fault_world.h"
#include "unit.h"

START_TEST(voters_change_one_at_a_time_and_stay_so)
{
	ck_assert_int_eq(run("remove-voter", "kafka3, kafka1"), 0);
	ck_assert_int_eq(run("add-voter", "kafka3"), 0);
	ck_assert_str_eq(result.text, "node 3 (kafka3); node 3 added, committed");
	ck_assert_int_eq(heal_all(NULL), 0);
	ck_assert_str_eq(strbuf_text(&kafka.said),
			 "remove voter 3\nremove voter 1\nadd voter 3\n");
}
END_TEST

START_TEST(after_a_failure_no_further_voter_is_removed)
{
	kafka.fail_at = 0;
	ck_assert_int_eq(run("remove-voter", "kafka3, kafka1"), -1);
	ck_assert_int_eq(kafka.calls, 1);
}
END_TEST

START_TEST(an_adopted_cluster_keeps_its_voters)
{
	char kinds[][16] = {"add-voter", "remove-voter"};

	fake_cluster_adopt(fake);
	ck_assert_int_eq(
		action_possible(&ctx, &(struct action_plan){.kind = kinds[_i]}, &why),
		-1);
	ck_assert_int_eq(why.code, CODE_NOT_ADOPTED);
}
END_TEST

START_TEST(a_static_quorum_and_a_mere_broker_are_refused)
{
	const struct action_row *row = action_find("add-voter");
	struct node n = {.id = 1, .roles = _i ? ROLE_BROKER : ROLE_CONTROLLER};
	struct topology t = {
		.nodes = &n, .len = 1, .quorum = _i ? QUORUM_DYNAMIC : QUORUM_STATIC};

	ck_assert_int_eq(row->suits(row, &t, &(struct ids){&n.id, 1}, &why), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, _i ? "controller role" : "dynamic-3.yaml"));
}
END_TEST

static Suite *fault_voters_suite(void)
{
	Suite *s = suite_create("fault/voters");
	TCase *tc = tcase_create("all");

	tcase_set_timeout(tc, 60);
	tcase_add_checked_fixture(tc, topic_set_up, topic_tear_down);
	tcase_add_test(tc, voters_change_one_at_a_time_and_stay_so);
	tcase_add_test(tc, after_a_failure_no_further_voter_is_removed);
	tcase_add_loop_test(tc, an_adopted_cluster_keeps_its_voters, 0, 2);
	tcase_add_loop_test(tc, a_static_quorum_and_a_mere_broker_are_refused, 0, 2);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(fault_voters_suite)
