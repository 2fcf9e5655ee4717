/* Kafka's own topics in selectors, and the partition that coordinates a group. */
#include "model/run/coordinator.h"
#include "selector_kit.h"
#include "unit.h"

static struct kit k;

static void setup(void)
{
	kit_init(&k, 3);
}

static void teardown(void)
{
	kit_release(&k);
}

static void check(const char *text, const char *want)
{
	struct selector s = {0};
	struct selector_place place;
	struct err e = {0};

	ck_assert_int_eq(selector_parse(text, &s, &place, &e), 0);
	ck_assert_int_eq(selector_check(&s, &k.topology, &k.plan, &place, &e),
			 want ? -1 : 0);
	if (want)
		ck_assert_str_eq(e.msg, want);
	selector_release(&s);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(kafkas_own_topics_need_not_be_in_the_scenario)
{
	check("leader of __consumer_offsets/49", NULL);
	check("replicas of __transaction_state/3", NULL);
	check("leader of most partitions of __consumer_offsets", NULL);
	check("leader of __consumer_offset/0", "no topic is called '__consumer_offset'");
}

TEST(they_are_resolved_as_others_are)
{
	kit_tell_partition(&k, "__consumer_offsets", 7, 2, "123", "");
	kit_check_pick(&k, "leader of __consumer_offsets/7", "2");
	kit_check_pick(
		&k, "leader of __transaction_state/3",
		"! __transaction_state/3 is in no broker's metadata: the topic exists when a producer has used transactions");
}

/* The hash codes are those of Java: "hello" 99162322, "polygenelubricants" its smallest number. */
TEST(a_group_belongs_to_the_partition_of_its_hash_code)
{
	static const struct {
		const char *group;
		int32_t partition;
	} rows[] = {{"hello", 99162322 % 50},
		    {"polygenelubricants", 0},
		    {"BB", 2112 % 50},
		    {"\xc3\xa9", 233 % 50},
		    {"\xf0\x9f\x98\x80", 1772899 % 50}};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		ck_assert_int_eq(coordinator_partition(rows[i].group, 50),
				 rows[i].partition);
}

TEST(the_coordinator_is_seen_when_the_topic_is)
{
	const struct partition_view *p;

	ck_assert_ptr_null(coordinator_view(&k.view, "ledger"));
	for (int32_t i = 0; i < 5; i++)
		kit_tell_partition(&k, "__consumer_offsets", i, 1 + i % 3, "123", "");
	p = coordinator_view(&k.view, "hello");
	ck_assert_ptr_nonnull(p);
	ck_assert_int_eq(p->partition, 99162322 % 5);
}
