/* The partitions that Kafka's Java client chooses by key. */
#include "model/kafka/java_keys.h"
#include "unit.h"

#include <string.h>

/* From the tests of Kafka's client. */
static const struct {
	const char *key;
	int32_t hash;
} hashes[] = {
	{"21", -973932308},
	{"foobar", -790332482},
	{"a-little-bit-long-string", -985981536},
	{"a-little-bit-longer-string", -1486304829},
	{"lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", -58897971},
	{"abc", 479470107},
};

START_TEST(hashes_are_those_of_the_client)
{
	ck_assert_int_eq((int32_t)java_hash(hashes[_i].key, strlen(hashes[_i].key)),
			 hashes[_i].hash);
}
END_TEST

START_TEST(keys_take_turns)
{
	ck_assert_int_eq(java_partition(7, 5, 3), java_partition(2, 5, 3));
	ck_assert_int_eq(java_partition(2, 5, 3), java_partition(2, 100, 3));
}
END_TEST

START_TEST(the_fewest_keys_reach_every_partition_and_fewer_do_not)
{
	int partitions = _i + 1;
	int64_t keys = java_fewest_keys(partitions);
	int missing = 0;

	for (int p = 0; p < partitions; p++) {
		ck_assert(java_keys_include(keys, partitions, p));
		missing += !java_keys_include(keys - 1, partitions, p);
	}
	ck_assert_int_eq(missing, 1);
}
END_TEST

static Suite *java_keys_suite(void)
{
	Suite *s = suite_create("model/kafka/java_keys");
	TCase *tc = tcase_create("keys");

	tcase_add_loop_test(tc, hashes_are_those_of_the_client, 0,
			    sizeof(hashes) / sizeof(*hashes));
	tcase_add_test(tc, keys_take_turns);
	tcase_add_loop_test(tc, the_fewest_keys_reach_every_partition_and_fewer_do_not, 0,
			    12);
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(java_keys_suite)
