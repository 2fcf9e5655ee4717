/* Reads that only the active controller may answer. */
#include "admin_kit.h"
#include "base/clock.h"
#include "unit.h"

SUITE(.timeout = 60);

TEST(a_stale_controller_does_not_end_a_reassignment)
{
	struct admin_kit *kit = admin_kit_begin(3, 3, 3);
	struct err why = {0};
	bool moves = false;

	/* Node 1 is a standby, node 2 a former leader that has just been resumed. */
	*admin_kit_says(kit, 2, SIDE_CONTROLLER) = (struct says){.leads = true,
								 .epoch = 4};
	*admin_kit_says(kit, 3, SIDE_CONTROLLER) = (struct says){
		.leads = true, .epoch = 5, .moves = true};
	ck_assert_int_eq(admin_is_reassigning(admin_kit_cluster(kit), NULL, -1,
					      10 * NS_PER_S, &moves, &why),
			 0);
	ck_assert(moves);
	admin_kit_end(kit);
}

TEST(without_an_active_controller_reassignments_are_unknown)
{
	struct admin_kit *kit = admin_kit_begin(3, 3, 3);
	struct err why = {0};
	bool moves = false;

	ck_assert_int_eq(admin_is_reassigning(admin_kit_cluster(kit), NULL, -1, NS_PER_S,
					      &moves, &why),
			 -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "no active controller"));
	admin_kit_end(kit);
}
