/* What fuzzing found in the output of the helper container. */
#include "fault/net_script.h"
#include "unit.h"

START_TEST(negative_and_overflowing_counters_add_no_packets)
{
	static const char rules[] = "[5:300] kchaos:7:0\n"
				    "[-2:720] kchaos:7:1\n"
				    "[99999999999999999999:0] kchaos:7:2\n";
	int64_t packets;

	ck_assert_uint_eq(net_count_rules(rules, 7, &packets), 3);
	ck_assert_int_eq(packets, 5);
}
END_TEST

static Suite *fuzz_found_suite(void)
{
	Suite *s = suite_create("fault/module_fuzz_found");
	TCase *tc = tcase_create("rules");

	tcase_add_test(tc, negative_and_overflowing_counters_add_no_packets);
	suite_add_tcase(s, tc);
	return s;
}
UNIT_SUITE(fuzz_found_suite)
