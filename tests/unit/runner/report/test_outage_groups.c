#include "report_kit.h"
#include "runner/report/outage_groups.h"
#include "unit.h"

static struct report_kit k;
static struct window windows[3];
static struct outage_groups groups;

static void place(size_t i, double from_s, double to_s)
{
	struct outage *o = &windows[i].outage;

	o->from_ns = o->from_latest_ns = SEC(from_s);
	o->to_earliest_ns = o->to_ns = SEC(to_s);
}

/* Three partitions with one reason and one fault; the second is out longest. */
static void begin(void)
{
	report_kit_begin(&k);
	for (size_t i = 0; i < ARRAY_LEN(windows); i++) {
		windows[i] = k.windows[0];
		windows[i].partition = (int32_t)i;
	}
	place(0, 20, 24);
	place(1, 21, 40);
	place(2, 22, 30);
	k.workloads[0].windows = windows;
	k.workloads[0].n_windows = ARRAY_LEN(windows);
}

static void end(void)
{
	outage_groups_release(&groups);
	report_kit_end(&k);
}

SUITE(.setup = begin, .teardown = end);

TEST(outages_that_began_together_are_one_and_the_longest_leads)
{
	struct outage_sum sum;

	groups = outage_groups_of_workload(&k.f, 0);
	ck_assert_uint_eq(groups.len, 1);
	ck_assert_ptr_eq(groups.at[0].windows[0], &windows[1]);
	sum = outage_group_sum(&groups.at[0]);
	ck_assert_ptr_eq(sum.first, &windows[0]);
	ck_assert_uint_eq(sum.records, 3 * windows[0].records);
	ck_assert_uint_eq(sum.targets.len, 3);
	ck_assert_int_eq(sum.targets.id[0], 0);
	ids_release(&sum.targets);
}

LOOP_TEST(another_start_reason_or_fault_is_another_group, 3)
{
	if (_i == 0)
		place(0, 18.9, 24);
	else if (_i == 1)
		windows[0].why.reason = REASON_NO_QUORUM;
	else
		windows[0].outage.action = -1;
	groups = outage_groups_of_workload(&k.f, 0);
	ck_assert_uint_eq(groups.len, 2);
	ck_assert_ptr_eq(groups.at[0].windows[0], &windows[0]);
	ck_assert_uint_eq(groups.at[0].rank, 1);
	ck_assert_uint_eq(groups.at[1].len, 2);
}

TEST(a_group_of_the_run_has_several_workloads)
{
	windows[2].workload = 1;
	k.workloads[0].n_windows = 2;
	k.workloads[1].windows = &windows[2];
	k.workloads[1].n_windows = 1;
	groups = outage_groups_of_run(&k.f);
	ck_assert_uint_eq(groups.len, 1);
	ck_assert_uint_eq(groups.at[0].len, 3);
}
