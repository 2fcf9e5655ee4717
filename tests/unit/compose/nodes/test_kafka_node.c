/* One service as a Kafka node: its listeners for controllers, and what each listener speaks. */
#include "compose/nodes/kafka_node.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "unit.h"

static struct kafka_node node;

static const char node_text[] =
	"services:\n"
	"  k1:\n"
	"    image: docker.io/confluentinc/cp-kafka:7.7.1\n"
	"    ports: ['127.0.0.1:29092:9094', '127.0.0.1:29191:9093', '127.0.0.1:29192:9095']\n"
	"    environment:\n"
	"      KAFKA_NODE_ID: 1\n"
	"      KAFKA_PROCESS_ROLES: broker,controller\n";

/* One node with these variables more, as lines with the indentation of `environment`. */
static void load_node(const char *variables)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, node_text);
	strbuf_addstr(&text, variables);
	compose_kit_load(strbuf_text(&text), NULL);
	strbuf_release(&text);
	ck_assert_int_eq(
		kafka_node_read(compose_service(compose, "k1"), false, &node, &diags), 1);
}

static void node_close(void)
{
	kafka_node_release(&node);
	compose_kit_close();
}

#define TWO_CONTROLLER_LISTENERS                                        \
	"      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:29092\n"    \
	"      KAFKA_CONTROLLER_LISTENER_NAMES: FIRST, SECOND\n"        \
	"      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'FIRST:PLAINTEXT," \
	"SECOND:PLAINTEXT,HOST:PLAINTEXT'\n"                            \
	"      KAFKA_LISTENERS: 'SECOND://:9095,HOST://:9094,FIRST://:9093'\n"

SUITE(.setup = compose_kit_open, .teardown = node_close);

TEST(the_voters_port_tells_which_controller_listener_the_quorum_uses)
{
	load_node(TWO_CONTROLLER_LISTENERS
		  "      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9095\n");
	ck_assert_str_eq(kafka_node_controller(&node)->name, "SECOND");
	ck_assert_str_eq(kafka_node_controller_at(&node, 9093)->name, "FIRST");
	ck_assert_ptr_null(kafka_node_controller_at(&node, 9094));
	ck_assert_int_eq(compose_topology(compose)->nodes[0].listens.controller, 9095);
}

TEST(bootstrap_servers_tell_it_too)
{
	load_node(TWO_CONTROLLER_LISTENERS
		  "      KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: k1:9095\n");
	ck_assert_str_eq(kafka_node_controller(&node)->name, "SECOND");
}

TEST(without_voters_it_is_the_first_of_the_names)
{
	load_node(TWO_CONTROLLER_LISTENERS);
	ck_assert_str_eq(kafka_node_controller(&node)->name, "FIRST");
}

TEST(what_is_not_said_of_listeners_is_as_kafka_has_it)
{
	char name[] = "k1", roles[] = "KAFKA_PROCESS_ROLES", broker[] = "broker";
	char id[] = "KAFKA_NODE_ID", one[] = "1";
	struct env_var env[] = {{roles, broker, NULL}, {id, one, NULL}};
	struct service s = {.name = name, .container = name};

	s.env = env;
	s.n_env = ARRAY_LEN(env);
	ck_assert_int_eq(kafka_node_read(&s, false, &node, &diags), 1);
	ck_assert_uint_eq(node.listeners.len, 1);
	ck_assert_str_eq(node.listeners.items[0].name, "PLAINTEXT");
	ck_assert_int_eq(node.listeners.items[0].port, 9092);
	ck_assert_str_eq(node.advertised.items[0].host, "k1");
	ck_assert_int_eq(node.advertised.items[0].port, 9092);
}

static void check_protocol(const char *listener, const char *want)
{
	enum security_protocol p = SECURITY_PROTOCOL_COUNT;
	bool known = kafka_node_protocol(&node, listener, &p);

	ck_assert_msg(strcmp(known ? security_protocol_name(p) : "none", want) == 0,
		      "%s speaks %s, not %s", listener,
		      known ? security_protocol_name(p) : "none", want);
}

TEST(a_map_names_the_protocol_of_each_listener)
{
	load_node("      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n"
		  "      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:29092\n"
		  "      KAFKA_LISTENERS: 'HOST://:9094,CONTROLLER://:9093'\n"
		  "      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CONTROLLER : SSL, "
		  "Host:PLAINTEXT,SAFE:SASL_SSL,ODD:TLS'\n");
	check_protocol("CONTROLLER", "SSL");
	check_protocol("HOST", "PLAINTEXT");
	check_protocol("SAFE", "SASL_SSL");
	check_protocol("ODD", "none");
	check_protocol("PLAINTEXT", "none");
	check_protocol("HOS", "none");
}

TEST(without_a_map_a_listener_is_called_by_its_protocol)
{
	load_node("      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n"
		  "      KAFKA_LISTENERS: 'PLAINTEXT://:9094,CONTROLLER://:9093'\n"
		  "      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:29092\n");
	check_protocol("PLAINTEXT", "PLAINTEXT");
	check_protocol("SASL_SSL", "SASL_SSL");
	check_protocol("CONTROLLER", "PLAINTEXT");
	check_protocol("HOST", "none");
}

TEST(an_image_of_ones_own_has_the_rest_from_kafkas_own_files)
{
	compose_kit_load("services:\n"
			 "  k1:\n"
			 "    image: localhost:5000/our/kafka\n"
			 "    environment:\n"
			 "      KAFKA_PROCESS_ROLES: controller\n"
			 "      KAFKA_CONTROLLER_QUORUM_VOTERS: 7@k1:9093\n"
			 "      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: A:SSL\n",
			 NULL);
	ck_assert_int_eq(
		kafka_node_read(compose_service(compose, "k1"), false, &node, &diags), 1);
	ck_assert_int_eq(node.id, 7);
	ck_assert_int_eq(kafka_node_controller(&node)->port, 9093);
	check_protocol("A", "SSL");
	check_protocol("CONTROLLER", "PLAINTEXT");
}

/* `voter` is the host of a quorum whose second voter may be wrong; what else is told does not matter. */
static size_t count_wrong_voters(const char *voter)
{
	struct compose_opts opts = {0};
	char *text = xasprintf("x-env: &env\n"
			       "  KAFKA_PROCESS_ROLES: controller\n"
			       "  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@%s:9093\n"
			       "  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n"
			       "  KAFKA_LISTENERS: CONTROLLER://:9093\n"
			       "services:\n"
			       "  c1:\n"
			       "    image: apache/kafka:4.3.1\n"
			       "    links: ['c2:second']\n"
			       "    environment: {<<: *env, KAFKA_NODE_ID: 1}\n"
			       "  c2:\n"
			       "    image: apache/kafka:4.3.1\n"
			       "    hostname: host2\n"
			       "    container_name: container2\n"
			       "    networks: {default: {aliases: [alias2], "
			       "ipv4_address: 10.77.0.12}}\n"
			       "    environment: {<<: *env, KAFKA_NODE_ID: 2}\n",
			       voter);
	struct diags d = DIAGS_INIT;
	size_t n = 0;

	compose_free(compose_parse("/p/c.yaml", text, strlen(text), &opts, &d));
	for (size_t i = 0; i < d.len; i++)
		n += d.list[i].code == CODE_KAFKA_VOTERS;
	diags_release(&d);
	free(text);
	return n;
}

TEST(a_voter_is_found_by_each_name_and_address_of_its_container)
{
	static const char *const names[] = {"c2",     "host2",      "container2",
					    "alias2", "10.77.0.12", "second"};

	for (size_t i = 0; i < ARRAY_LEN(names); i++)
		ck_assert_msg(count_wrong_voters(names[i]) == 0, "%s", names[i]);
	ck_assert_uint_eq(count_wrong_voters("10.77.0.13"), 1);
	ck_assert_uint_eq(count_wrong_voters("localhost"), 1);
	ck_assert_uint_eq(count_wrong_voters("third"), 1);
}

static const char *const shared_settings[] = {"KAFKA_ZOOKEEPER_CONNECT=zk:2181",
					      "KAFKA_NODE_ID=1",
					      "KAFKA_PROCESS_ROLES=broker"};

LOOP_TEST(zookeeper_is_no_node_whatever_settings_it_shares, ARRAY_LEN(shared_settings))
{
	char *text = xasprintf("services:\n" COMPOSE_NODE
			       "  zk: {image: zookeeper, environment: ['%s']}\n",
			       shared_settings[_i]);
	const struct service *zk = compose_service(compose_kit_load(text, NULL), "zk");

	ck_assert(!kafka_node_is(zk));
	ck_assert_int_eq(kafka_node_read(zk, false, &node, &diags), 0);
	free(text);
}
