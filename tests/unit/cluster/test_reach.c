#include "cluster/reach.h"

#include "unit.h"

START_TEST(only_addresses_of_this_machine_are_here)
{
	ck_assert(reach_host_is_here("127.0.0.1"));
	ck_assert(reach_host_is_here("localhost"));
	ck_assert(!reach_host_is_here("203.0.113.77"));
}
END_TEST

static Suite *reach_suite(void)
{
	Suite *s = suite_create("cluster/reach");
	TCase *tc = tcase_create("all");

	tcase_add_test(tc, only_addresses_of_this_machine_are_here);
	suite_add_tcase(s, tc);
	return s;
}
UNIT_SUITE(reach_suite)
