/* Whether a machine can have two clusters of one file. */
#include "compose/compose.h"

#include "base/mem.h"
#include "compose_kit.h"
#include "unit.h"

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

static const struct {
	const char *port, *rest;
	bool is_fixed;
} addresses[] = {
	{"${UNSET_PORT:-29092}", "", false},
	{"29092", "", true},
	{"${UNSET_PORT:-29092}", "  web: {image: w, ports: ['80']}\n", false},
	{"${UNSET_PORT:-29092}", "  web: {image: w, ports: ['8080:80']}\n", true},
	{"${UNSET_PORT:-29092}",
	 "  web: {image: w, ports: ['8080:80'], profiles: [ui]}\n", false},
	{"${UNSET_PORT:-29092}", "  web: {image: w, network_mode: host}\n", true},
	{"${UNSET_PORT:-29092}", "networks: {default: {external: true, name: n}}\n",
	 true},
	{"${UNSET_PORT:-29092}",
	 "networks: {default: {ipam: {config: [subnet: 172.30.0.0/24]}}}\n", true},
	{"${UNSET_PORT:-29092}", "networks: {unused: {external: true}}\n", false},
};

LOOP_TEST(a_fixed_port_or_network_is_of_one_cluster, ARRAY_LEN(addresses))
{
	char *text = xasprintf(
		"services:\n"
		"  kafka:\n"
		"    image: apache/kafka:4.3.1\n"
		"    ports: ['%s:9092']\n"
		"    environment:\n"
		"      KAFKA_NODE_ID: 1\n"
		"      KAFKA_PROCESS_ROLES: broker,controller\n"
		"      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n"
		"      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093\n"
		"      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:%s\n%s",
		addresses[_i].port, addresses[_i].port, addresses[_i].rest);

	compose_kit_load(text, &(struct compose_opts){.choose_ports = true});
	ck_assert_uint_eq(diags_count_errors(&diags), 0);
	ck_assert_int_eq(compose_has_fixed_address(compose), addresses[_i].is_fixed);
	free(text);
}
