/* The tables of each phase's begin: taken aside, whatever the nodes do. */
#include "admin_kit.h"
#include "base/mem.h"
#include "record_kit.h"
#include "runner/run/snapshots.h"
#include "unit.h"

static struct admin_kit *kit;
static struct topology
	watched; /* what the observer looks at: nodes without any address */
static struct kit dir;
static struct clock now;
static struct observer *observer;
static struct snapshots *snapshots;
static struct err e;

static void set_up(void)
{
	e = (struct err){0};
	kit = admin_kit_begin(3, 3, 3);
	for (int32_t id = 1; id <= 3; id++)
		*admin_kit_says(kit, id, SIDE_BROKER) = (struct says){
			.freshness = 10, .value = "2", .source = 1, .replicas = "123"};
	watched = (struct topology){0};
	for (int32_t id = 1; id <= 3; id++)
		*topology_add(&watched) = (struct node){
			.id = id, .name = xasprintf("kafka%d", id), .roles = ROLE_BROKER};
	dir = kit_new();
	clock_start(&now);
	observer = observer_start(&watched, &now, NULL, NULL, &e);
	ck_assert_msg(observer != NULL, "%s", e.msg);
	snapshots = snapshots_begin(admin_kit_cluster(kit), observer, &now, dir.record,
				    &e);
	ck_assert_msg(snapshots != NULL, "%s", e.msg);
}

static void tear_down(void)
{
	observer_stop(observer);
	topology_release(&watched);
	admin_kit_end(kit);
	kit_remove(&dir);
}

/* How many; the first and the last one's phases. */
static size_t recorded(int *first, int *last)
{
	struct run run;
	size_t len;

	kit_close(&dir);
	kit_open(&dir, &run);
	len = run.n_snapshots;
	ck_assert_uint_gt(len, 0);
	*first = run.snapshots[0].phase;
	*last = run.snapshots[len - 1].phase;
	run_close(&run);
	return len;
}

SUITE(.setup = set_up, .teardown = tear_down, .timeout = 60);

TEST(what_was_asked_for_is_there_in_the_end)
{
	int first, last;

	snapshots_take(snapshots, NO_PHASE); /* is not recorded */
	snapshots_take(snapshots, 7);
	snapshots_end(snapshots);
	ck_assert_uint_eq(recorded(&first, &last), 1);
	ck_assert_int_eq(first, 7);
}

/* Nodes that say nothing cost two seconds, in which others are asked for: only the newest of them is
 * taken, and nobody waits meanwhile. */
TEST(silent_nodes_delay_nobody)
{
	int64_t before;
	size_t len;
	int first, last;

	for (int32_t id = 1; id <= 3; id++)
		admin_kit_says(kit, id, SIDE_BROKER)->silent =
			admin_kit_says(kit, id, SIDE_CONTROLLER)->silent = true;
	before = clock_now(&now);
	for (int phase = 0; phase < 20; phase++)
		snapshots_take(snapshots, phase);
	ck_assert_int_lt(clock_now(&now) - before, 2 * NS_PER_S);
	snapshots_end(snapshots);
	len = recorded(&first, &last);
	ck_assert_uint_lt(len, 20);
	ck_assert_int_eq(last, 19);
}

/* A look at silent nodes takes longer than the phase: the next phase's is taken beside it. */
TEST(a_short_phase_has_its_own)
{
	int first, last;

	admin_kit_says(kit, 1, SIDE_BROKER)->silent = true;
	for (int phase = 0; phase < 3; phase++)
		snapshots_take(snapshots, phase);
	snapshots_end(snapshots);
	ck_assert_uint_eq(recorded(&first, &last), 3);
	ck_assert_int_eq(first, 0);
	ck_assert_int_eq(last, 2);
}

TEST(without_any_there_is_nothing_to_wait_for)
{
	int64_t before = clock_now(&now);

	snapshots_end(snapshots);
	snapshots_end(NULL);
	ck_assert_int_lt(clock_now(&now) - before, 2 * NS_PER_S);
	kit_close(&dir);
}
