/* A cut in one direction must keep the other side out. */
#include "fake_kernel.h"
#include "net_world.h"
#include "unit.h"

SUITE(.setup = net_world_set_up, .teardown = net_world_tear_down);

LOOP_TEST(a_cut_that_a_peer_gets_through_has_no_effect_and_is_reverted, 2)
{
	fake_kernel_masquerades = true;
	check_net_fails("partition",
			_i ? "target=node 2;from=node 1;direction=out;listener=controller"
			   : "target=node 1;from=node 2;direction=in",
			"still connects to");
	ck_assert_ptr_nonnull(strstr(why.msg, "MASQUERADE"));
	ck_assert_int_eq(net_heal_now(), 0);
	check_net_faults("");
}

LOOP_TEST(other_cuts_are_not_tried, 2)
{
	fake_kernel_masquerades = true;
	check_net_acts("partition",
		       _i ? "target=node 1" : "target=node 1;from=clients;direction=in");
}
