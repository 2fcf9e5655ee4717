/* replace_kit.h - a Compose file in a text, with other nodes in the place of its Kafka; see compose_kit.h. */
#ifndef TESTS_REPLACE_KIT_H
#define TESTS_REPLACE_KIT_H

#include "compose/service.h"
#include "compose_kit.h"

/* Three nodes, unless the test changes them. */
extern struct replace_plan kit_plan;
extern struct compose_opts kit_opts;

void replace_kit_open(void);
void replace_kit_close(void);

/* It must be accepted without a word. */
void replace_kit_load(const char *text);

const struct service *service_named(const char *name);
const char *variable_of(const char *name, const char *key); /* or "(unset)" */
/* Is it a line of the script of an old broker? */
bool forwarder_does(const char *name, const char *line);
/* Does the port of the host lead to this port of the nodes? */
bool leads_from_host(const char *name, int host_port, int to);

#define NOTED(kind, subject) \
	replacement_has(&compose->topology.replacement, REPLACED_##kind, subject)

#define ZOOKEEPER "services:\n  zookeeper: {image: 'confluentinc/cp-zookeeper:7.5.0'}\n"

#define CONFLUENT                                                                        \
	ZOOKEEPER                                                                        \
	"  kafka:\n"                                                                     \
	"    image: confluentinc/cp-kafka:7.5.0\n"                                       \
	"    container_name: broker\n"                                                   \
	"    hostname: bus\n"                                                            \
	"    depends_on: [zookeeper]\n"                                                  \
	"    ports: ['9092:9092', '9101:9101']\n"                                        \
	"    healthcheck: {test: kafka-topics --bootstrap-server kafka:29092 --list}\n"  \
	"    environment:\n"                                                             \
	"      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181\n"                                \
	"      KAFKA_ADVERTISED_LISTENERS: IN://kafka:29092,OUT://localhost:9092\n"      \
	"      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:PLAINTEXT\n"       \
	"      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n"                              \
	"      KAFKA_MESSAGE_MAX_BYTES: 5000000\n"                                       \
	"      KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetrics\n" \
	"      KAFKA_JMX_PORT: 9101\n"

#endif
