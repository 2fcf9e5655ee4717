/*
 * kafka_setting.h - the settings of Kafka that decide whether and how long a failure is an outage:
 * their keys, units and defaults. Which value is in effect: effective_settings.h.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_CLUSTER_KAFKA_SETTING_H
#define MODEL_CLUSTER_KAFKA_SETTING_H

#include "base/base.h"

enum setting_id {
	/* of topics, which inherit them from the nodes */
	SETTING_MIN_ISR,
	SETTING_UNCLEAN_ELECTION,
	/* of nodes only */
	SETTING_SESSION_TIMEOUT,
	SETTING_HEARTBEAT_INTERVAL,
	SETTING_REPLICA_LAG,
	SETTING_FETCH_BACKOFF,
	SETTING_QUORUM_FETCH_TIMEOUT,
	SETTING_QUORUM_ELECTION_TIMEOUT,
	SETTING_CONNECTION_SETUP_TIMEOUT,
	SETTING_LEADER_REBALANCE,
	SETTING_LEADER_REBALANCE_INTERVAL,
	SETTING_UNCLEAN_ELECTION_INTERVAL,
	SETTING_DEFAULT_REPLICAS,
	SETTING_OFFSETS_PARTITIONS,
	SETTING_OFFSETS_REPLICAS,
	SETTING_TRANSACTIONS_PARTITIONS,
	SETTING_TRANSACTIONS_REPLICAS,
	SETTING_TRANSACTIONS_MIN_ISR,
	SETTING_GROUP_SESSION_TIMEOUT,
	SETTING_GROUP_HEARTBEAT_INTERVAL,
	/* without a key */
	SETTING_VERSION, /* of Kafka: 309 is 3.9 */
	SETTING_ELR,     /* the feature of eligible leader replicas is enabled */
	SETTING_COUNT,
	SETTINGS_OF_TOPICS = SETTING_SESSION_TIMEOUT,
	SETTINGS_WITH_KEY = SETTING_VERSION,
};

/* Where a value comes from. Of two values for the same instant, the later source counts. */
enum setting_source {
	SOURCE_UNKNOWN,
	SOURCE_DEFAULT,  /* the Compose file does not set it */
	SOURCE_COMPOSE,  /* its settings, or the tag of its image */
	SOURCE_SCENARIO, /* `config` of a topic */
	SOURCE_CLUSTER,  /* a node reported it */
	SOURCE_ACTION,   /* an action set it, or reverted it */
};

struct setting_value {
	/* Durations in ns, switches 0 or 1. 0 if the source is SOURCE_UNKNOWN. */
	int64_t value;
	enum setting_source source;
};

struct kafka_setting_row {
	const char *key;
	/* enum role: the nodes that apply it */
	unsigned role;
	/* of the number as written; 0: true or false */
	int64_t unit;
	/* as written */
	int64_t fallback, most;
};
extern const struct kafka_setting_row kafka_setting_rows[SETTING_COUNT];

/* SETTING_COUNT: none of those above. */
enum setting_id kafka_setting_of_key(const char *key);

/* Unknown if `text` is NULL or no value that the setting can have. */
struct setting_value kafka_setting_parse(enum setting_id id, const char *text,
					 enum setting_source source);

/* For SETTING_VERSION and SETTING_ELR, those of the latest version with known rules. */
int64_t kafka_setting_default(enum setting_id id);

/* The version that introduced this level of the feature metadata.version. 0: unknown. */
int kafka_version_of_metadata(int level);

/* The size of the ISR below which a partition refuses writes with acks=all. Since Kafka 3.7 it is
 * at most the number of replicas (Partition.effectiveMinIsr). `version` 0 counts as the latest. */
int kafka_min_isr(int64_t configured, size_t replicas, int64_t version);

#endif
