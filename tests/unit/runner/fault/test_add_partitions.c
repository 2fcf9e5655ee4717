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

SUITE(.setup = topic_set_up, .teardown = topic_tear_down, .timeout = 60);

TEST(partitions_are_added_once_even_if_the_response_is_lost)
{
	kafka.lie_at = 1;
	ck_assert_int_eq(grow_to(5), 0);
	ck_assert_str_eq(result.text, "payments has 5 partitions instead of 3");
	ck_assert_int_eq(grow_to(5), -1);
	ck_assert_int_eq(why.code, CODE_NO_EFFECT);
}

TEST(a_refused_request_is_the_error)
{
	kafka.fail_at = 1;
	ck_assert_int_eq(grow_to(5), -1);
	ck_assert_str_eq(why.msg, "call 1 failed as scripted");
}
