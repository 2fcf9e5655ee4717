/* add-partitions: what the brokers report decides. */
#include "fake_admin.h"
#include "fault_world.h"
#include "unit.h"

static int grow_to(int64_t n)
{
	return act("add-partitions", (struct given[]){{"topic", "payments", 0},
						      {"to", "", n},
						      {NULL, NULL, 0}});
}

START_TEST(partitions_are_added_once_even_if_the_response_is_lost)
{
	kafka.lie_at = 1;
	ck_assert_int_eq(grow_to(5), 0);
	ck_assert_str_eq(result.text, "payments has 5 partitions instead of 3");
	ck_assert_int_eq(grow_to(5), -1);
	ck_assert_int_eq(why.code, CODE_NO_EFFECT);
}
END_TEST

START_TEST(a_refused_request_is_the_error)
{
	kafka.fail_at = 1;
	ck_assert_int_eq(grow_to(5), -1);
	ck_assert_str_eq(why.msg, "call 1 failed as scripted");
}
END_TEST

static Suite *fault_add_partitions_suite(void)
{
	Suite *s = suite_create("fault/add_partitions");
	TCase *tc = tcase_create("all");

	tcase_set_timeout(tc, 60);
	tcase_add_checked_fixture(tc, topic_set_up, topic_tear_down);
	tcase_add_test(tc, partitions_are_added_once_even_if_the_response_is_lost);
	tcase_add_test(tc, a_refused_request_is_the_error);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(fault_add_partitions_suite)
