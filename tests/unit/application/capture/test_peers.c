/* Who has an address, also after containers have ended or changed their addresses. */
#include "application/capture/peers.h"

#include "unit.h"

static struct peers peers;

static void update(const char *address, const char *service, int64_t at_ns)
{
	struct project_addresses a = {0};

	text_list_add(&a.gateways, "192.0.2.1");
	text_list_add(&a.nodes, "192.0.2.2");
	pair_list_set(&a.services, address, service);
	peers_update(&peers, &a, at_ns);
	project_addresses_release(&a);
}

static void set_up(void)
{
	peers_init(&peers);
	update("192.0.2.3", "orders", 10);
}

static void tear_down(void)
{
	peers_release(&peers);
}

static const char *owner_of(const char *address)
{
	struct traffic_connection c = {0};

	(void)snprintf(c.peer, sizeof(c.peer), "%s", address);
	if (!peers_identify(&peers, &c))
		return "a node";
	if (c.origin == TRAFFIC_FROM_SERVICE)
		return c.service;
	return c.origin == TRAFFIC_FROM_MACHINE ? "this machine" : "unknown";
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(each_kind_of_peer_is_known)
{
	ck_assert_str_eq(owner_of("192.0.2.1"), "this machine");
	ck_assert_str_eq(owner_of("192.0.2.2"), "a node");
	ck_assert_str_eq(owner_of("192.0.2.3"), "orders");
	ck_assert_str_eq(owner_of("192.0.2.4"), "unknown");
}

TEST(an_address_keeps_its_owner_until_another_has_it)
{
	update("192.0.2.4", "billing", 20);
	ck_assert_str_eq(owner_of("192.0.2.3"), "orders");
	update("192.0.2.3", "billing", 30);
	ck_assert_str_eq(owner_of("192.0.2.3"), "billing");
}

TEST(docker_is_asked_about_later_connections_of_containers)
{
	ck_assert(!peers_are_outdated(&peers, "192.0.2.3", 9));
	ck_assert(peers_are_outdated(&peers, "192.0.2.3", 11));
	ck_assert(peers_are_outdated(&peers, "192.0.2.4", 11));
	ck_assert(!peers_are_outdated(&peers, "192.0.2.1", 11));
}

TEST(a_service_that_gets_the_address_of_a_node_is_found)
{
	struct text_list left_out = {0};

	text_list_add(&left_out, "192.0.2.1");
	text_list_add(&left_out, "192.0.2.2");
	ck_assert_ptr_null(peers_service_among(&peers, &left_out));
	update("192.0.2.2", "orders", 20);
	ck_assert_str_eq(peers_service_among(&peers, &left_out), "orders");
	text_list_release(&left_out);
}
