/* What a service lacks after the replacement. */
#include "base/file.h"
#include "base/mem.h"
#include "replace_kit.h"
#include "scratch.h"
#include "unit.h"

static const struct {
	const char *keys, *file, *lacks;
	bool keeps_zookeeper;
} clients[] = {
	{"environment: {A: 'PLAINTEXT://bus:29092,broker:9092'}", "", "", false},
	{"environment: {A: 'my-kafka:8081', B: 'acme/kafka:2024', C: 'pg://kafka:12345@db'}",
	 "", "", false},
	{"environment: {A: 'http://broker:8090/v3'}", "", "broker:8090", false},
	{"environment: {BUS_HOST: kafka, BUS_PORT: 9094}", "", "kafka:9094", false},
	{"command: 'nc -z kafka 9101'", "", "kafka:9101", false},
	{"links: ['kafka:mq'], command: 'app mq:7000'", "", "mq:7000", false},
	{"network_mode: host, command: 'app localhost:9092 localhost:9101'", "",
	 "localhost:9101", false},
	{"init: true", "# kafka:1111 zookeeper\nregistry = kafka:8081\r\n", "kafka:8081",
	 false},
	{"init: true", "brokers = host.docker.internal:9092", "host.docker.internal:9092",
	 false},
	{"init: true", "host: \"kafka\"\nport: 8081", "kafka:8081", false},
	{"network_mode: 'service:kafka', command: 'localhost:8081'", "", "localhost:8081",
	 false},
	{"environment: {ZK: '192.0.2.1:2181'}", "", "", true},
	{"environment: {BROKERS: 'kafka:29092', A_METRICS_PORT: 9101}", "", "kafka:9101",
	 false},
	{"init: true", CONFLUENT, "", false},
	{"init: true", "<host>zookeeper</host>", "", true},
	{"environment: {KAFKA_BROKERS: 'kafka:29092', KAFKA_ZK: zookeeper}", "", "",
	 true},
	{"command: 'zookeeper-shell zookeeper:2181 ls /brokers/ids'", "", "ZooKeeper",
	 true},
};

SUITE(.setup = replace_kit_open, .teardown = replace_kit_close);

LOOP_TEST(variables_commands_and_mounted_files_count, ARRAY_LEN(clients))
{
	char *dir = scratch_dir(), *path = path_join(dir, "app.conf");
	char *text = xasprintf("%s  app: {image: app, volumes: ['%s:/conf'], %s}\n",
			       CONFLUENT, dir, clients[_i].keys);
	const char *lacks;
	struct err e = {0};

	ck_assert_int_eq(
		file_write_atomic(path, clients[_i].file, strlen(clients[_i].file), &e),
		0);
	replace_kit_load(text);
	lacks = replacement_breaks(&compose->topology.replacement, "app");
	ck_assert_str_eq(lacks ? lacks : "", clients[_i].lacks);
	ck_assert((compose_service(compose, "zookeeper") != NULL) ==
		  clients[_i].keeps_zookeeper);
	FREE_TEXTS(dir, path, text);
}

static const struct {
	const char *services, *lacks;
} logins[] = {
	{"app: {image: app, command: 'kafka:9092'}", ""},
	{"app: {image: app, command: 'kafka:9094'}", "ACL"},
	{"app: {image: app, depends_on: [kafka]}", "ACL"},
	{"app: {image: app, command: 'kafka:9094'}\n  acls: {image: a, command: kafka-acls --add}",
	 ""},
	{"app: {image: app, command: 'kafka:9094 sasl.mechanism=SCRAM-SHA-512'}\n  acls: {image: a, command: kafka-acls --add}",
	 "SCRAM-SHA-512"},
};

LOOP_TEST(a_login_needs_its_acls_and_its_mechanism, ARRAY_LEN(logins))
{
	char *text = xasprintf(
		"services:\n  kafka:\n    image: cp-kafka\n    environment:\n"
		"      KAFKA_LISTENERS: PLAINTEXT://:9092,SASL_PLAINTEXT://:9094\n"
		"      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512, PLAIN\n"
		"      KAFKA_AUTHORIZER_CLASS_NAME: any\n  %s\n",
		logins[_i].services);
	const char *lacks;

	replace_kit_load(text);
	lacks = replacement_breaks(&compose->topology.replacement, "app");
	ck_assert_str_eq(lacks ? lacks : "", logins[_i].lacks);
	free(text);
}
