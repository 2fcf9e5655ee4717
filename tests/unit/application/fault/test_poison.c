/* poison: when it is refused. tests/live/application/frameworks.sh writes real records. */
#include "fake_admin.h"
#include "fault_world.h"
#include "runner/cluster/cluster_ops.h"
#include "unit.h"

SUITE(.setup = topic_set_up, .teardown = topic_tear_down);

LOOP_TEST(an_adopted_cluster_needs_a_named_topic, 3)
{
	struct action_plan a = {.kind = (char[]){"poison"}};

	ctx.cluster->is_adopted = _i > 0;
	if (_i == 2)
		params_set(&a.params, "topic", "orders", 0);
	ck_assert_int_eq(action_possible(&ctx, &a, &why), _i == 1 ? -1 : 0);
	ctx.cluster->is_adopted = false;
	params_release(&a.params);
}

TEST(without_a_reader_it_has_no_subject)
{
	struct action_plan a = {.kind = (char[]){"poison"}};

	ck_assert_int_eq(action_find(a.kind)->has_subject(&ctx, &a, &why), -1);
	ck_assert_str_eq(why.msg, "no consumer group reads a topic");
}
