/* The shapes of Kafka that projects have in their Compose files, each with a KRaft cluster in its place. */
#include "compose/nodes/replace.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose/write.h"
#include "replace_kit.h"
#include "unit.h"

static const struct diag *the_error(void)
{
	const struct diag *d = diags.list;

	ck_assert_uint_eq(diags_count_errors(&diags), 1);
	while (d->kind != DIAG_ERROR)
		d++;
	return d;
}

static void assert_refused(const char *text, enum code code, const char *words)
{
	ck_assert_ptr_null(compose_parse("/nowhere/proj/compose.yaml", text, strlen(text),
					 &kit_opts, &diags));
	ck_assert_int_eq(the_error()->code, code);
	ck_assert_msg(strstr(the_error()->message, words), "%s", the_error()->message);
}

/* ---- names and ports ---- */

SUITE(.setup = replace_kit_open, .teardown = replace_kit_close);

TEST(a_broker_with_zookeeper_becomes_an_address_of_three_nodes)
{
	replace_kit_load(CONFLUENT);
	ck_assert_ptr_null(compose_service(compose, "zookeeper"));
	ck_assert_str_eq(compose->topology.image, "apache/kafka:3.9.1");
	ck_assert(service_has_name(service_named("kafka"), "broker"));
	ck_assert(service_has_name(service_named("kafka"), "bus"));
	ck_assert(forwarder_does("kafka", "listen 29092 9092"));
	ck_assert(leads_from_host("kafka", 9092, 29092));
	ck_assert_str_eq(
		variable_of("kafka2", "KAFKA_ADVERTISED_LISTENERS"),
		"REPLICATION://kafka2:19092,PLAINTEXT://kafka2:9092,PLAINTEXT_HOST://127.0.0.1:29403");
	ck_assert_int_eq(compose->topology.nodes[1].broker.port, 29403);
	ck_assert(NOTED(ADDRESS, "kafka:29092") && NOTED(ADDRESS, "localhost:9092"));
	ck_assert(NOTED(REMOVED, "zookeeper") && !NOTED(PORT_LOST, NULL));
}

TEST(each_of_several_brokers_leads_to_all_nodes)
{
	replace_kit_load(
		ZOOKEEPER
		"  kafka1:\n"
		"    image: confluentinc/cp-kafka\n"
		"    ports: ['29401:29401']\n"
		"    environment:\n"
		"      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181\n"
		"      KAFKA_ADVERTISED_LISTENERS: A://kafka1:19091,B://localhost:29401\n"
		"  kafka2:\n"
		"    image: confluentinc/cp-kafka\n"
		"    environment:\n"
		"      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181\n"
		"      KAFKA_ADVERTISED_LISTENERS: A://kafka2:19092\n");
	ck_assert_str_eq(compose->topology.nodes[0].name, "kafka-node1");
	ck_assert_int_eq(compose->topology.nodes[0].broker.port, 29402);
	ck_assert(forwarder_does("kafka1", "listen 19091 9092") &&
		  forwarder_does("kafka2", "listen 19092 9092"));
	ck_assert(str_starts(service_named("kafka2")->spec.entrypoint.items[2],
			     "export nodes='kafka-node1 kafka-node2 kafka-node3'"));
}

static const struct {
	const char *keys, *image;
	int inside, on_host;
} shapes[] = {
	{"image: 'apache/kafka:latest', ports: ['9092:9092']", "apache/kafka:4.4.0", 9092,
	 9092},
	{"image: 'apache/kafka:4.0.0', ports: ['19092:9092']", "apache/kafka:4.0.0", 9092,
	 19092},
	{"image: 'apache/kafka:3.7.0', ports: ['9092:9092']", "apache/kafka:3.9.1", 9092,
	 9092},
	{"image: 'confluentinc/confluent-local:7.6.0', ports: ['9092:9092']",
	 "apache/kafka:3.9.1", 29092, 9092},
	{"image: 'confluentinc/cp-server:8.0.0', ports: ['9092:9092'], environment: {"
	 "KAFKA_PROCESS_ROLES: 'broker,controller', KAFKA_LISTENERS: 'A://:9092,CONTROLLER://:9093'}",
	 "apache/kafka:4.4.0", 9092, 9092},
	{"image: 'bitnami/kafka:3.6', ports: ['9094:9094'], environment: ["
	 "'KAFKA_CFG_PROCESS_ROLES=controller,broker',"
	 "'KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094',"
	 "'KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092,EXTERNAL://localhost:9094']",
	 "apache/kafka:3.9.1", 9092, 9094},
	{"image: spotify/kafka, ports: ['2181:2181', '9092:9092'], environment: {ADVERTISED_HOST: localhost}",
	 "apache/kafka:3.9.1", 9092, 9092},
	{"image: johnnypark/kafka-zookeeper, ports: ['9092:9092']", "apache/kafka:3.9.1",
	 9092, 9092},
	{"image: lensesio/fast-data-dev, network_mode: host, environment: {BROKER_PORT: 9099}",
	 "apache/kafka:3.9.1", 9099, 9099},
	{"image: wurstmeister/kafka, ports: ['9094:9094'], environment: {HOSTNAME_COMMAND: hostname,"
	 "KAFKA_LISTENERS: 'IN://:9092,OUT://:9094',"
	 "KAFKA_ADVERTISED_LISTENERS: 'IN://:9092,OUT://_{HOSTNAME_COMMAND}:_{PORT_COMMAND}'}",
	 "apache/kafka:3.9.1", 9092, 9094},
	{"image: 'debezium/kafka:2.4', ports: ['9092:9092'], environment: [ZOOKEEPER_CONNECT=zk]",
	 "apache/kafka:3.9.1", 9092, 9092},
	{"image: 'strimzi/kafka:0.30.0-kafka-3.2.0', ports: ['9092:9092'], command: [sh, -c,"
	 "'bin/kafka-server-start.sh config/server.properties --override listeners=$${L}'],"
	 "environment: {L: 'PLAINTEXT://:9092', KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://localhost:9092'}",
	 "apache/kafka:3.9.1", 9092, 9092},
	{"image: redpandadata/redpanda, ports: ['19092:19092'], command: [redpanda, start,"
	 "'--kafka-addr in://0.0.0.0:9092,out://0.0.0.0:19092',"
	 "'--advertise-kafka-addr=in://kafka:9092,out://localhost:19092']",
	 "apache/kafka:3.9.1", 9092, 19092},
	{"image: vectorized/redpanda, ports: ['9095:9095'], command: 'start --kafka-addr 0.0.0.0:9095'",
	 "apache/kafka:3.9.1", 9095, 9095},
	{"build: ./kafka, ports: ['9092:9092'], environment: {KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092'}",
	 "apache/kafka:3.9.1", 9092, 9092},
};

LOOP_TEST(images_of_all_makers_keep_their_ports_and_get_a_version_for_their_clients,
	  ARRAY_LEN(shapes))
{
	char *text = xasprintf("services:\n  kafka: {%s}\n", shapes[_i].keys);
	char *line = xasprintf("listen %d 9092", shapes[_i].inside);

	replace_kit_load(text);
	ck_assert_str_eq(compose->topology.image, shapes[_i].image);
	ck_assert(forwarder_does("kafka", line));
	ck_assert(leads_from_host("kafka", shapes[_i].on_host, 29092));
	ck_assert(!forwarder_does("kafka", "listen 9093 9092"));
	FREE_TEXTS(text, line);
}

TEST(the_option_image_beats_the_choice)
{
	kit_opts.image = "bitnamilegacy/kafka:4.0.0";
	compose_kit_load(CONFLUENT, &kit_opts);
	ck_assert_str_eq(compose->topology.image, kit_opts.image);
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_CFG_MIN_INSYNC_REPLICAS"), "2");
}

TEST(an_address_of_another_machine_is_not_advertised_and_is_named)
{
	replace_kit_load(
		"services:\n"
		"  kafka:\n"
		"    image: wurstmeister/kafka\n"
		"    ports: ['9092:9092', '8081:8081']\n"
		"    environment: {KAFKA_ADVERTISED_HOST_NAME: 192.0.2.7}\n"
		"  app: {image: app, environment: [A=192.0.2.7:9092, B=192.0.2.7:5432, C=1192.0.2.7:9092]}\n");
	ck_assert_ptr_null(
		strstr(variable_of("kafka1", "KAFKA_ADVERTISED_LISTENERS"), "192."));
	ck_assert_str_eq(variable_of("app", "A"), "kafka:9092");
	ck_assert_str_eq(variable_of("app", "B"), "192.0.2.7:5432");
	ck_assert_str_eq(variable_of("app", "C"), "1192.0.2.7:9092");
	ck_assert(NOTED(ADDRESS_LOST, "192.0.2.7:9092") && NOTED(SERVICE_ADAPTED, "app"));
	ck_assert(NOTED(PORT_LOST, "kafka:8081"));
}

TEST(nodes_join_the_brokers_networks_and_leave_fixed_addresses_free)
{
	replace_kit_load(
		"networks: {bus: {ipam: {config: [{subnet: 172.30.0.0/24}]}}}\n"
		"services:\n"
		"  kafka: {image: apache/kafka, networks: {bus: {ipv4_address: 172.30.0.2, aliases: [mq]}}}\n"
		"  app: {image: app, networks: {bus: {ipv4_address: 172.30.0.3}}}\n");
	ck_assert(service_has_name(service_named("kafka"), "172.30.0.2"));
	ck_assert(service_has_name(service_named("kafka"), "mq"));
	ck_assert_str_eq(service_named("kafka2")->networks[0].key, "bus");
	ck_assert_str_eq(service_named("kafka2")->networks[0].ipv4, "172.30.0.5");
}

/* ---- settings and topics ---- */

TEST(settings_for_applications_stay_and_those_of_one_broker_are_raised)
{
	replace_kit_load(CONFLUENT);
	ck_assert_str_eq(variable_of("kafka3", "KAFKA_MESSAGE_MAX_BYTES"), "5000000");
	ck_assert_str_eq(variable_of("kafka3", "KAFKA_METRIC_REPORTERS"), "(unset)");
	ck_assert_str_eq(variable_of("kafka3", "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR"),
			 "3");
	ck_assert_str_eq(variable_of("kafka3", "KAFKA_DEFAULT_REPLICATION_FACTOR"), "3");
	ck_assert_str_eq(variable_of("kafka3", "KAFKA_MIN_INSYNC_REPLICAS"), "2");
	ck_assert(NOTED(SETTING_RAISED, "offsets.topic.replication.factor"));
	ck_assert(NOTED(SETTING_KEPT, "message.max.bytes"));
}

TEST(the_scenario_says_otherwise)
{
	kit_plan.replicas = 1;
	params_set(&kit_plan.settings, "message.max.bytes", "7", 0);
	replace_kit_load(CONFLUENT);
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR"),
			 "1");
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_MIN_INSYNC_REPLICAS"), "1");
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_MESSAGE_MAX_BYTES"), "7");
	ck_assert(!NOTED(SETTING_RAISED, NULL) &&
		  !NOTED(SETTING_KEPT, "message.max.bytes"));
}

TEST(one_node_has_no_count_above_one)
{
	kit_plan.nodes = 1;
	replace_kit_load(CONFLUENT);
	ck_assert_str_eq(
		variable_of("kafka1", "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"),
		"1");
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR"),
			 "1");
}

TEST(a_variable_that_the_old_image_ignores_is_not_carried_over)
{
	replace_kit_load(
		"services:\n  kafka:\n    image: bitnami/kafka\n"
		"    environment: [KAFKA_NUM_PARTITIONS=7, KAFKA_COMPRESSION_TYPE=lz4, KAFKA_CFG_LOG_RETENTION_MS=5]\n");
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_NUM_PARTITIONS"), "7");
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_COMPRESSION_TYPE"), "(unset)");
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_LOG_RETENTION_MS"), "5");
}

TEST(the_brokers_own_topics_are_created)
{
	replace_kit_load(
		"services:\n  kafka:\n    image: wurstmeister/kafka\n"
		"    command: sh -c 'start-kafka.sh & kafka-topics.sh --create --topic late --partitions 4 --config retention.ms=-1; wait'\n"
		"    environment: {KAFKA_CREATE_TOPICS: 'a:2:1, b.c:1:5:compact,d,$$(id):1:1'}\n");
	ck_assert(forwarder_does("kafka", "create a 2 3") &&
		  forwarder_does("kafka", "create b.c 1 3 cleanup.policy compact"));
	ck_assert(forwarder_does("kafka", "create d -1 3") &&
		  forwarder_does("kafka", "create late 4 3 retention.ms -1"));
	ck_assert_ptr_null(
		strstr(service_named("kafka")->spec.entrypoint.items[2], "$(id)"));
	ck_assert(NOTED(TOPIC_RAISED, "a") && NOTED(COMMAND_LOST, "kafka"));
}

/* ---- TLS and SASL ---- */

#define SECURED(protocol, more)                                                  \
	"services:\n  kafka:\n    image: confluentinc/cp-kafka:7.5.0\n"          \
	"    ports: ['9094:9094']\n"                                             \
	"    volumes: ['/certs:/etc/kafka/secrets', '/d:/var/lib/kafka/data']\n" \
	"    environment:\n"                                                     \
	"      KAFKA_ADVERTISED_LISTENERS: MY_IN://kafka:9094\n"                 \
	"      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: MY_IN:" protocol "\n" more

TEST(logins_of_sasl_plain_are_carried_over)
{
	replace_kit_load(SECURED(
		"SASL_PLAINTEXT",
		"      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN\n"
		"      KAFKA_LISTENER_NAME_MY__IN_PLAIN_SASL_JAAS_CONFIG: users\n"));
	ck_assert_str_eq(
		variable_of("kafka1",
			    "KAFKA_LISTENER_NAME_SECURE1_PLAIN_SASL_JAAS_CONFIG"),
		"users");
	ck_assert_str_eq(
		variable_of("kafka1",
			    "KAFKA_LISTENER_NAME_HOSTSECURE1_PLAIN_SASL_JAAS_CONFIG"),
		"users");
	ck_assert(forwarder_does("kafka", "listen 9094 9101") &&
		  leads_from_host("kafka", 9094, 29101));
	ck_assert_int_eq(compose->topology.nodes[0].broker.protocol, SECURITY_PLAINTEXT);
}

TEST(with_tls_the_nodes_are_reached_by_the_name_in_the_certificate)
{
	replace_kit_load(SECURED(
		"SSL", "      KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/k.p12\n"));
	ck_assert_ptr_nonnull(strstr(variable_of("kafka2", "KAFKA_ADVERTISED_LISTENERS"),
				     ",SECURE1://kafka:22011,"));
	ck_assert(forwarder_does("kafka", "listen 22011 9101 kafka2"));
	ck_assert_uint_eq(service_named("kafka2")->spec.n_mounts, 1);
	ck_assert_str_eq(service_named("kafka2")->spec.mounts[0].source, "/certs");
}

/* ---- refusals ---- */

static const struct {
	const char *text, *words;
} impossible[] = {
	{"services:\n  a: {image: apache/kafka, profiles: [bus]}\n", "'--profile bus'"},
	{SECURED("SASL_SSL", "      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512\n"),
	 "users of SCRAM"},
	{"services:\n  a: {image: spotify/kafka}\n  b: {image: spotify/kafka}\n",
	 "two clusters"},
	{"services:\n  a: {image: apache/kafka, network_mode: none}\n",
	 "'network_mode: none'"},
	{ZOOKEEPER "  ui: {image: provectuslabs/kafka-ui}\n",
	 "no service runs a Kafka broker"},
};

LOOP_TEST(what_cannot_be_replaced_gets_its_cause, ARRAY_LEN(impossible))
{
	assert_refused(impossible[_i].text, CODE_NOT_REPLACEABLE, impossible[_i].words);
}

TEST(settings_cannot_take_the_cluster_apart)
{
	params_set(&kit_plan.settings, "listeners", "A://:1", 0);
	assert_refused(CONFLUENT, CODE_NOT_REPLACEABLE, "cannot have 'listeners'");
}

static const struct {
	const char *text, *words;
} other_kinds[] = {
	{CONFLUENT, "uses ZooKeeper"},
	{"services:\n  a: {image: spotify/kafka}\n", "has ZooKeeper inside"},
	{"services:\n  a: {image: redpandadata/redpanda}\n", "is Redpanda"},
};

LOOP_TEST(without_the_option_the_refusal_names_the_kind_and_the_way,
	  ARRAY_LEN(other_kinds))
{
	kit_plan.nodes = 0;
	assert_refused(other_kinds[_i].text, CODE_KAFKA_NO_NODE, other_kinds[_i].words);
	ck_assert_ptr_nonnull(strstr(the_error()->message, "--nodes 3"));
}

/* ---- as a file ---- */

static void assert_same_service(const struct service *a, const struct service *b)
{
	ck_assert_str_eq(a->spec.image, b->spec.image);
	ck_assert(text_lists_same(&a->spec.entrypoint, &b->spec.entrypoint));
	ck_assert(text_lists_same(&a->spec.cmd, &b->spec.cmd));
	ck_assert_uint_eq(a->spec.n_ports, b->spec.n_ports);
	ck_assert_uint_eq(a->n_copies, b->n_copies);
	ck_assert_uint_eq(a->n_env, b->n_env);
	for (size_t i = 0; i < a->n_env; i++)
		ck_assert_str_eq(a->env[i].value, service_env(b, a->env[i].key, NULL));
}

TEST(the_written_file_is_the_same_model_and_keeps_secrets_in_variables)
{
	struct params variables = {0};
	struct strbuf text = STRBUF_INIT;
	struct compose *again;

	params_set(&variables, "PASSWORD", "hunter2-hunter2", 0);
	kit_opts.variables = &variables;
	replace_kit_load(SECURED(
		"SSL",
		"      KAFKA_SSL_KEY_PASSWORD: ${PASSWORD}\n"
		"  setup:\n"
		"    image: bitnami/kafka\n"
		"    command: [bash, -c, \"kafka-topics.sh --topic $$T\\n\\techo \\\"\\\\\"]\n"
		"    environment: {A: '${PASSWORD}', B: 'no', C: 0x10, D: '0x10', E: 'a: #b', F: ''}\n"));
	compose_write(compose, "again", "/nowhere/proj", &text, &(struct text_list){0});
	ck_assert_ptr_null(strstr(text.buf, "hunter2"));
	kit_opts.replace = NULL;
	again = compose_parse("/nowhere/proj/again.yaml", text.buf, text.len, &kit_opts,
			      &diags);
	ck_assert_msg(again && diags.len == 0, "%s",
		      diags.len ? diags.list[0].message : "");
	ck_assert_uint_eq(again->n_services, compose->n_services);
	for (size_t i = 0; i < again->n_services; i++)
		assert_same_service(&compose->services[i], &again->services[i]);
	compose_free(again);
	strbuf_release(&text);
	params_release(&variables);
}
