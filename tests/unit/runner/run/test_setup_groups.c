/* What is said of consumer groups before the first phase. */
#include "runner/run/running.h"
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

static void tell_offsets_topic(bool is_replicated)
{
	struct event ev = EVENT(PARTITION, 0);

	ev.node = 1;
	ev.topic = (char[]){"__consumer_offsets"};
	ev.leader = 2;
	ids_add(&ev.replicas, 2);
	if (is_replicated)
		ids_add(&ev.replicas, 3);
	ids_copy(&ev.isr, &ev.replicas);
	view_apply(&k.view, &ev);
	ids_release(&ev.replicas);
	ids_release(&ev.isr);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_single_replica_is_worth_a_remark)
{
	struct fact remark;
	char *text;

	tell_offsets_topic(false);
	remark = group_remark(&k.topology, &k.view, "ledger");
	text = fact_sentence(&remark, LANG_EN);
	fact_release(&remark);
	ck_assert_str_eq(
		text,
		"group ledger: its coordinator has 1 replica, on kafka2; while kafka2 is down, no member can join or commit");
	free(text);
}

TEST(several_replicas_and_an_unknown_topic_are_not)
{
	ck_assert_ptr_null(group_remark(&k.topology, &k.view, "ledger").id);
	tell_offsets_topic(true);
	ck_assert_ptr_null(group_remark(&k.topology, &k.view, "ledger").id);
}
