/* Which interface of this machine is the bridge of a container's network. */
#include "docker/local_network.h"

#include "unit.h"

static char id[] = "0123456789abcdef", gateway[] = "172.18.0.1";
static const struct endpoint endpoint = {.network_id = id, .gateway = gateway};

START_TEST(the_bridge_of_another_engine_may_have_the_same_address)
{
	ck_assert(local_network_is_bridge(&endpoint, "br-0123456789ab", gateway));
	ck_assert(!local_network_is_bridge(&endpoint, "br-ba9876543210", gateway));
}
END_TEST

START_TEST(a_bridge_with_another_name_is_known_by_the_gateway)
{
	ck_assert(local_network_is_bridge(&endpoint, "podman1", gateway));
	ck_assert(local_network_is_bridge(&endpoint, "br-kafka", gateway));
	ck_assert(!local_network_is_bridge(&endpoint, "eth0", "172.18.0.77"));
}
END_TEST

static Suite *local_network_suite(void)
{
	Suite *s = suite_create("docker/local_network");
	TCase *tc = tcase_create("all");

	tcase_add_test(tc, the_bridge_of_another_engine_may_have_the_same_address);
	tcase_add_test(tc, a_bridge_with_another_name_is_known_by_the_gateway);
	suite_add_tcase(s, tc);
	return s;
}
UNIT_SUITE(local_network_suite)
