#include "runner/cluster/reach.h"

#include "unit.h"

TEST(only_addresses_of_this_machine_are_here)
{
	ck_assert(reach_host_is_here("127.0.0.1"));
	ck_assert(reach_host_is_here("localhost"));
	ck_assert(!reach_host_is_here("203.0.113.77"));
}
