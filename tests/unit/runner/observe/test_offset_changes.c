/* The brokers' answers become events, and those the state that conditions and selectors use. */
#include "base/mem.h"
#include "model/run/watched.h"
#include "runner/observe/offset_changes.h"
#include "unit.h"
#include "view_kit.h"

static struct plan plan;
static struct offset_changes *changes;
static struct timeline told;

static void keep(UNUSED void *arg, const struct event *ev)
{
	event_copy(timeline_add(&told), ev);
	view_apply(&kit_view, ev);
}

static const struct event *last(void)
{
	return &told.at[told.len - 1];
}

static size_t asked_of(int32_t broker)
{
	size_t n;

	free(offset_changes_partitions(changes, &kit_view, broker, 0, &n));
	return n;
}

/* Of payments/0: its end, or the commit of a group. */
static void answer(int64_t ms, const char *group, int64_t offset)
{
	struct offset_topic t = {(char[]){"payments"},
				 &(struct offset_row){.offset = offset}, 1};
	struct query_time at = {at_ms(ms), at_ms(ms)};

	if (group)
		offset_changes_commits(
			changes, group,
			&(struct group_offsets){.topics = &t, .n_topics = 1}, at);
	else
		offset_changes_ends(changes, &(struct offset_view){&t, 1}, at);
}

static void review_until(int64_t from_ms, int64_t to_ms)
{
	for (int64_t ms = from_ms; ms <= to_ms; ms += 250)
		offset_changes_review(changes, &kit_view, at_ms(ms));
}

/* Node 1 leads payments/0, whose end is 10. */
static void begin(void)
{
	view_kit_begin();
	plan = (struct plan){.watch = {.all_groups = true, .all_topics = true}};
	changes = offset_changes_new(&plan, keep, NULL);
	for (int32_t node = 1; node <= 3; node++)
		tell_broker(node, 5, 1);
	ck_assert_uint_eq(asked_of(1), 1);
	answer(1000, NULL, 10);
	review_until(1000, 1000);
}

static void end(void)
{
	offset_changes_free(changes);
	timeline_release(&told);
	view_kit_end();
}

SUITE(.setup = begin, .teardown = end);

TEST(only_the_leader_is_asked_and_only_changes_are_told)
{
	size_t before = told.len;

	ck_assert_uint_eq(asked_of(2), 0);
	answer(1250, NULL, 10);
	ck_assert_uint_eq(told.len, before);
	answer(1500, NULL, 12);
	ck_assert_int_eq(last()->offsets[0].offset, 12);
	ck_assert_int_eq(last()->unsure_ns, at_ms(250));
	ck_assert(!last()->up);
}

TEST(a_leader_that_runs_and_does_not_answer_is_not_observed)
{
	tell_reach(1100, 1, SIDE_BROKER, false);
	review_until(1250, 9000);
	ck_assert_int_eq(last()->kind, EVENT_WATCHED);
	ck_assert(!last()->up);
	ck_assert_int_eq(last()->at_ns, at_ms(1000));
	answer(9100, NULL, 12);
	ck_assert_int_eq(last()->unsure_ns, at_ms(8100));
}

TEST(a_partition_whose_leader_is_dead_cannot_change)
{
	size_t before = told.len;

	tell_engine(1100, 1, "die");
	review_until(1250, 9000);
	ck_assert_uint_eq(told.len, before);
	answer(9100, NULL, 12);
	ck_assert_int_eq(last()->unsure_ns, at_ms(100));
	ck_assert(last()->up);
}

/* With too few replicas in sync, it stays so for the whole outage. */
TEST(a_new_leader_that_has_committed_nothing_is_observed)
{
	struct offset_topic t = {
		(char[]){"payments"},
		&(struct offset_row){.error = KERR_OFFSET_NOT_AVAILABLE, .offset = -1},
		1};
	size_t before = told.len;

	for (int64_t ms = 1250; ms <= 9000; ms += 250) {
		offset_changes_ends(changes, &(struct offset_view){&t, 1},
				    (struct query_time){at_ms(ms), at_ms(ms)});
		review_until(ms, ms);
	}
	ck_assert_uint_eq(told.len, before);
	answer(9100, NULL, 12);
	ck_assert_int_eq(last()->unsure_ns, at_ms(100));
	ck_assert(last()->up);
}

static void share_answer(int64_t ms, struct share_offset_row row)
{
	struct share_offset_topic t = {(char[]){"payments"}, &row, 1};

	answer(ms, NULL, 10);
	offset_changes_ask_shares(changes, "q");
	offset_changes_shares(changes, "q", &(struct share_offsets){0, &t, 1},
			      (struct query_time){at_ms(ms), at_ms(ms)});
	review_until(ms, ms);
}

LOOP_TEST(a_share_group_without_its_state_is_not_observed, 3)
{
	static const struct share_offset_row unknown[] = {
		{.error = 6}, {.start = -1, .lag = -1}, {.start = 4, .lag = -1}};

	offset_changes_add_group(changes, "q", GROUP_OF_SHARES, 0);
	for (int64_t ms = 1000; ms <= 1500; ms += 250)
		share_answer(ms, (struct share_offset_row){.start = 4, .lag = 2});
	ck_assert_int_eq(watched_group(kit_view.watched, "q")->positions[0].offset, 8);
	ck_assert(last()->up);
	for (int64_t ms = 1750; ms < 5000; ms += 250)
		share_answer(ms, unknown[_i]);
	ck_assert_str_eq(last()->name, "q");
	ck_assert(last()->kind == EVENT_WATCHED && !last()->up);
	ck_assert_int_eq(last()->at_ns, at_ms(1500));
}

TEST(too_many_groups_are_noted_once)
{
	size_t before = told.len;

	for (int i = 0; i < WATCHED_GROUPS_MAX + 5; i++) {
		char *name = xasprintf("g%d", i);

		offset_changes_add_group(changes, name, GROUP_OF_CONSUMERS, 0);
		free(name);
	}
	ck_assert_uint_eq(told.len, before + 1);
	ck_assert_int_eq(fact_id(&last()->fact), FACT_TOO_MANY_WATCHED);
}

TEST(conditions_count_from_the_begin_of_the_wait)
{
	struct watched *then;

	offset_changes_add_group(changes, "g", GROUP_OF_CONSUMERS, 0);
	answer(1000, "g", 4);
	answer(1250, "g", 5);
	answer(1250, NULL, 20);
	then = watched_copy(kit_view.watched);
	ck_assert(!watched_holds("traffic", "any", then, kit_view.watched, NULL));
	ck_assert(!watched_holds("caught_up", "all", then, kit_view.watched, NULL));
	answer(1500, NULL, 30);
	answer(1500, "g", 20);
	ck_assert(watched_holds("traffic", "payments", then, kit_view.watched, NULL));
	ck_assert(!watched_holds("traffic", "other", then, kit_view.watched, NULL));
	ck_assert(watched_holds("caught_up", "g", then, kit_view.watched, NULL));
	ck_assert(!watched_holds("caught_up", "other", then, kit_view.watched, NULL));
	watched_free(then);
}

TEST(the_busiest_group_is_that_of_the_last_seconds)
{
	int32_t partition = -1;

	ck_assert_ptr_null(
		watched_busiest_topic(kit_view.watched, at_ms(1000), &partition));
	offset_changes_add_group(changes, "early", GROUP_OF_CONSUMERS, 0);
	offset_changes_add_group(changes, "late", GROUP_OF_CONSUMERS, 0);
	answer(1000, "early", 0);
	answer(1000, "late", 0);
	answer(2000, "early", 900);
	answer(30000, "late", 5);
	answer(30000, NULL, 900);
	ck_assert_str_eq(watched_busiest_group(kit_view.watched, at_ms(31000))->name,
			 "late");
	ck_assert_str_eq(watched_busiest_group(kit_view.watched, at_ms(99000))->name,
			 "early");
	ck_assert_str_eq(
		watched_busiest_topic(kit_view.watched, at_ms(99000), &partition)->name,
		"payments");
	ck_assert_int_eq(partition, 0);
}
