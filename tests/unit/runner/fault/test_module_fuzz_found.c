/* What fuzzing found in the output of the helper container. */
#include "runner/fault/net_script.h"
#include "unit.h"

TEST(negative_and_overflowing_counters_add_no_packets)
{
	static const char rules[] = "[5:300] kchaos:7:0\n"
				    "[-2:720] kchaos:7:1\n"
				    "[99999999999999999999:0] kchaos:7:2\n";
	int64_t packets;

	ck_assert_uint_eq(net_count_rules(rules, 7, &packets), 3);
	ck_assert_int_eq(packets, 5);
}
