/* The other services of a Compose file whose Kafka is replaced. */
#include "replace_kit.h"
#include "unit.h"

SUITE(.setup = replace_kit_open, .teardown = replace_kit_close);

TEST(dependencies_wait_for_the_cluster_and_can_do_without_zookeeper)
{
	replace_kit_load(
		CONFLUENT
		"  app: {image: app, depends_on: [zookeeper, kafka, db], links: [zookeeper]}\n"
		"  db: {image: db, depends_on: {zookeeper: {condition: service_healthy}}}\n");
	ck_assert_uint_eq(service_named("app")->n_depends, 3);
	ck_assert(service_named("app")->depends[0].is_optional);
	ck_assert_str_eq(service_named("app")->depends[1].service, "kafka");
	ck_assert_int_eq(service_named("app")->depends[1].kind, DEPENDS_HEALTHY);
	ck_assert_int_eq(service_named("app")->depends[2].kind, DEPENDS_STARTED);
	ck_assert_uint_eq(service_named("app")->depends[2].at->pos.line,
			  service_named("app")->at->pos.line);
	ck_assert_int_eq(service_named("db")->depends[0].kind, DEPENDS_HEALTHY);
	ck_assert_str_eq(service_named("kafka")->spec.health.test.items[1],
			 "test -e /tmp/ready");
}

TEST(a_service_that_only_names_zookeeper_stays_and_is_named)
{
	replace_kit_load(
		CONFLUENT
		"  ui: {image: ui, environment: {KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181'}}\n");
	ck_assert(!service_named("ui")->is_kafka);
	ck_assert(NOTED(NEEDS_ZOOKEEPER, "ui"));
}

TEST(zookeeper_stays_for_a_server_that_keeps_data_in_it)
{
	replace_kit_load(
		CONFLUENT
		"  pinot: {image: apachepinot/pinot, depends_on: [zookeeper]}\n");
	ck_assert_str_eq(service_named("pinot")->depends[0].service,
			 service_named("zookeeper")->name);
}

TEST(a_set_up_service_gets_the_tools_of_the_nodes_under_their_old_names)
{
	const struct service *s;

	replace_kit_load(
		CONFLUENT
		"  setup:\n"
		"    image: confluentinc/cp-kafka:7.5.0\n"
		"    depends_on: [zookeeper]\n"
		"    environment: {KAFKA_BROKER_ID: ignored, KAFKA_ZOOKEEPER_CONNECT: ignored}\n"
		"    command: [sh, -c, 'cub kafka-ready 1 20; /usr/bin/kafka-topics --zookeeper zookeeper:2181/k --create']\n");
	s = service_named("setup");
	ck_assert_str_eq(s->spec.image, "apache/kafka:3.9.1");
	ck_assert_str_eq(
		s->spec.cmd.items[2],
		"cub kafka-ready 1 20; /usr/bin/kafka-topics --bootstrap-server kafka:29092 --create");
	ck_assert(NOTED(REMOVED, "zookeeper") && s->n_depends == 0);
	ck_assert_uint_eq(s->n_copies, 2);
	ck_assert_str_eq(s->copies[0].path, "/usr/local/bin/cub");
	ck_assert_str_eq(s->copies[1].path, "/usr/bin/kafka-topics");
	ck_assert_uint_eq(s->copies[1].mode, 0555);
	ck_assert(NOTED(SETUP, "setup") && !NOTED(NEEDS_ZOOKEEPER, NULL));
}

TEST(a_set_up_service_that_needs_more_keeps_its_image)
{
	replace_kit_load(
		CONFLUENT
		"  setup:\n"
		"    image: confluentinc/cp-kafka:7.5.0\n"
		"    entrypoint: [sh, -c, 'curl registry && exec \"$$@\"', sh]\n"
		"    command: [kafka-topics, --zookeeper, 'zookeeper:2181', --create]\n");
	ck_assert_str_eq(service_named("setup")->spec.image,
			 "confluentinc/cp-kafka:7.5.0");
	ck_assert_str_eq(service_named("setup")->spec.cmd.items[1], "--bootstrap-server");
	ck_assert_str_eq(service_named("setup")->spec.cmd.items[2], "kafka:29092");
}

TEST(a_set_up_service_on_the_host_asks_the_published_port)
{
	replace_kit_load(
		CONFLUENT
		"  setup:\n    image: bitnami/kafka\n    network_mode: host\n"
		"    command: kafka-topics.sh --zookeeper=localhost:2181 --create\n");
	ck_assert_str_eq(service_named("setup")->spec.cmd.items[1],
			 "--bootstrap-server=127.0.0.1:9092");
	ck_assert_str_eq(variable_of("setup", "TOOLS_BOOTSTRAP"), "127.0.0.1:9092");
}

TEST(settings_in_the_dockerfile_of_a_broker_count)
{
	replace_kit_load(
		"services:\n  bus:\n    build:\n      dockerfile_inline: |\n        FROM base\n"
		"        ENV KAFKA_LISTENERS=PLAINTEXT://bus:7000 KAFKA_NUM_PARTITIONS=8\n");
	ck_assert(forwarder_does("bus", "listen 7000 9092"));
	ck_assert_str_eq(variable_of("kafka1", "KAFKA_NUM_PARTITIONS"), "8");
}

TEST(only_a_set_up_service_that_ends_is_waited_for)
{
	replace_kit_load(
		CONFLUENT
		"  a: {image: tools, command: [sh, -c, 'kafka-topics --create | tail -n 5']}\n"
		"  b: {image: tools, command: [sh, -c, 'kafka-topics --create; tail -f /dev/null']}\n");
	ck_assert(NOTED(SETUP, "a") && !NOTED(SETUP, "b"));
}

TEST(an_application_with_the_brokers_variables_is_no_broker)
{
	replace_kit_load(
		"x-all: &all {KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181', KAFKA_BROKER_ID: 1,\n"
		"  KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092'}\n" ZOOKEEPER
		"  kafka: {image: confluentinc/cp-kafka, environment: *all}\n"
		"  app: {image: app, ports: ['127.0.0.1:80:80'], environment: *all}\n");
	ck_assert_str_eq(service_named("app")->spec.image, "app");
}
