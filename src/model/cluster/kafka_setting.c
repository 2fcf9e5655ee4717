#include "model/cluster/kafka_setting.h"

#include "base/str.h"
#include "model/cluster/topology.h"

#include <strings.h>

enum { DAY_S = 24 * 3600, DAY_MS = DAY_S * 1000 };

/* clang-format off */
const struct kafka_setting_row kafka_setting_rows[SETTING_COUNT] = {
	[SETTING_MIN_ISR] =
		{"min.insync.replicas", ROLE_BROKER, 1, 1, INT16_MAX},
	[SETTING_UNCLEAN_ELECTION] =
		{"unclean.leader.election.enable", ROLE_CONTROLLER, 0, 0, 1},
	[SETTING_SESSION_TIMEOUT] =
		{"broker.session.timeout.ms", ROLE_CONTROLLER, NS_PER_MS, 9000, DAY_MS},
	[SETTING_HEARTBEAT_INTERVAL] =
		{"broker.heartbeat.interval.ms", ROLE_BROKER, NS_PER_MS, 2000, DAY_MS},
	[SETTING_REPLICA_LAG] =
		{"replica.lag.time.max.ms", ROLE_BROKER, NS_PER_MS, 30000, DAY_MS},
	[SETTING_FETCH_BACKOFF] =
		{"replica.fetch.backoff.ms", ROLE_BROKER, NS_PER_MS, 1000, DAY_MS},
	[SETTING_QUORUM_FETCH_TIMEOUT] =
		{"controller.quorum.fetch.timeout.ms", ROLE_CONTROLLER, NS_PER_MS, 2000, DAY_MS},
	[SETTING_QUORUM_ELECTION_TIMEOUT] =
		{"controller.quorum.election.timeout.ms", ROLE_CONTROLLER, NS_PER_MS, 1000, DAY_MS},
	[SETTING_CONNECTION_SETUP_TIMEOUT] =
		{"socket.connection.setup.timeout.ms", ROLE_BROKER, NS_PER_MS, 10000, DAY_MS},
	[SETTING_LEADER_REBALANCE] =
		{"auto.leader.rebalance.enable", ROLE_CONTROLLER, 0, 1, 1},
	[SETTING_LEADER_REBALANCE_INTERVAL] =
		{"leader.imbalance.check.interval.seconds", ROLE_CONTROLLER, NS_PER_S, 300, DAY_S},
	[SETTING_UNCLEAN_ELECTION_INTERVAL] =
		{"unclean.leader.election.interval.ms", ROLE_CONTROLLER, NS_PER_MS, 300000, DAY_MS},
	[SETTING_DEFAULT_REPLICAS] =
		{"default.replication.factor", ROLE_BROKER | ROLE_CONTROLLER, 1, 1, 100},
	[SETTING_OFFSETS_PARTITIONS] =
		{"offsets.topic.num.partitions", ROLE_BROKER, 1, 50, 10000},
	[SETTING_OFFSETS_REPLICAS] =
		{"offsets.topic.replication.factor", ROLE_BROKER, 1, 3, 100},
	[SETTING_TRANSACTIONS_PARTITIONS] =
		{"transaction.state.log.num.partitions", ROLE_BROKER, 1, 50, 10000},
	[SETTING_TRANSACTIONS_REPLICAS] =
		{"transaction.state.log.replication.factor", ROLE_BROKER, 1, 3, 100},
	[SETTING_TRANSACTIONS_MIN_ISR] =
		{"transaction.state.log.min.isr", ROLE_BROKER, 1, 2, 100},
	[SETTING_GROUP_SESSION_TIMEOUT] =
		{"group.consumer.session.timeout.ms", ROLE_BROKER, NS_PER_MS, 45000, DAY_MS},
	[SETTING_GROUP_HEARTBEAT_INTERVAL] =
		{"group.consumer.heartbeat.interval.ms", ROLE_BROKER, NS_PER_MS, 5000, DAY_MS},
	[SETTING_VERSION] = {NULL, ROLE_BROKER | ROLE_CONTROLLER, 1, 401, 9999},
	[SETTING_ELR] = {NULL, ROLE_BROKER | ROLE_CONTROLLER, 0, 1, 1},
};
/* clang-format on */

enum setting_id kafka_setting_of_key(const char *key)
{
	for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++)
		if (strcmp(kafka_setting_rows[id].key, key) == 0)
			return id;
	return SETTING_COUNT;
}

struct setting_value kafka_setting_parse(enum setting_id id, const char *text,
					 enum setting_source source)
{
	const struct kafka_setting_row *row = &kafka_setting_rows[id];
	int64_t n;

	if (text && !row->unit && strcasecmp(text, "true") == 0)
		return (struct setting_value){1, source};
	if (text && !row->unit && strcasecmp(text, "false") == 0)
		return (struct setting_value){0, source};
	if (text && row->unit && str_to_int(text, &n) && n >= 1 && n <= row->most)
		return (struct setting_value){n * row->unit, source};
	return (struct setting_value){0, SOURCE_UNKNOWN};
}

int64_t kafka_setting_default(enum setting_id id)
{
	const struct kafka_setting_row *row = &kafka_setting_rows[id];

	return row->fallback * (row->unit ? row->unit : 1);
}

int kafka_version_of_metadata(int level)
{
	/* The first level of each version, from Kafka's MetadataVersion. */
	static const struct {
		int level, version;
	} firsts[] = {{31, 404}, {30, 403}, {28, 402}, {26, 401}, {22, 400},
		      {21, 309}, {20, 308}, {15, 307}, {12, 306}, {9, 305},
		      {8, 304},  {4, 303},  {1, 300}};

	for (size_t i = 0; i < ARRAY_LEN(firsts); i++)
		if (level >= firsts[i].level)
			return firsts[i].version;
	return 0;
}

int kafka_min_isr(int64_t configured, size_t replicas, int64_t version)
{
	bool is_capped = version == 0 || version >= 307;

	return is_capped && configured > (int64_t)replicas ? (int)replicas
							   : (int)configured;
}
