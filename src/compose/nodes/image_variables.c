#include "compose/nodes/image_variables.h"

#include "base/pattern.h"
#include "base/str.h"

static const char *const bitnami_aliases[] = {
	"KAFKA_ADVERTISED_LISTENERS",
	"KAFKA_AUTO_CREATE_TOPICS_ENABLE",
	"KAFKA_BROKER_ID",
	"KAFKA_CONTROLLER_QUORUM_VOTERS",
	"KAFKA_DEFAULT_REPLICATION_FACTOR",
	"KAFKA_DELETE_TOPIC_ENABLE",
	"KAFKA_INTER_BROKER_LISTENER_NAME",
	"KAFKA_LISTENERS",
	"KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
	"KAFKA_LOG_DIRS",
	"KAFKA_LOG_FLUSH_INTERVAL_*",
	"KAFKA_LOG_RETENTION_BYTES",
	"KAFKA_LOG_RETENTION_HOURS",
	"KAFKA_LOG_SEGMENT_BYTES",
	"KAFKA_MESSAGE_MAX_BYTES",
	"KAFKA_NODE_ID",
	"KAFKA_NUM_IO_THREADS",
	"KAFKA_NUM_NETWORK_THREADS",
	"KAFKA_NUM_PARTITIONS",
	"KAFKA_NUM_RECOVERY_THREADS_PER_DATA_DIR",
	"KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR",
	"KAFKA_PROCESS_ROLES",
	"KAFKA_SOCKET_*_BYTES",
	"KAFKA_TRANSACTION_STATE_LOG_MIN_ISR",
	"KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
	"KAFKA_ZOOKEEPER_CONNECT",
	NULL};

static const char *const bitnami_old_names[][2] = {
	{"KAFKA_LOGS_DIRS", "KAFKA_LOG_DIRS"},
	{"KAFKA_MAX_MESSAGE_BYTES", "KAFKA_MESSAGE_MAX_BYTES"},
	{"KAFKA_SEGMENT_BYTES", "KAFKA_LOG_SEGMENT_BYTES"},
};

const struct maker_default maker_defaults[] = {
	{"offsets.topic.replication.factor", "3", "1"},
	{"transaction.state.log.replication.factor", "3", "1"},
	{"transaction.state.log.min.isr", "2", "1"},
	{"share.coordinator.state.topic.replication.factor", "3", "1"},
	{"share.coordinator.state.topic.min.isr", "2", "1"},
	{},
};

const char *bitnami_present_name(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(bitnami_old_names); i++)
		if (strcmp(name, bitnami_old_names[i][0]) == 0)
			return bitnami_old_names[i][1];
	return name;
}

bool bitnami_has_alias(const char *name)
{
	return name_matches_any(bitnami_present_name(name), bitnami_aliases);
}

bool maker_reads_variable(const struct image_maker *maker, const char *name)
{
	if (maker == &maker_bitnami)
		return str_starts(name, maker->prefix) || bitnami_has_alias(name);
	return str_starts(name, maker->prefix) && !str_starts(name, maker_bitnami.prefix);
}
