/*
 * description.h - a description of the cluster at one moment, with the data of Kafka's own tools:
 * topics with their replicas, the quorum with its lags, the nodes with their disk usage.
 *
 * Unlike a view (view.h), which is computed from events, this is the result of one query to all
 * nodes. Values that no node reported are NULL, -1 or not listed. Members named at_ns are ns since
 * the start of the run; wall-clock times are ms since 1970.
 * Owner: description_release(). Zeroed memory is an empty description. Threads: plain data.
 */
#ifndef MODEL_CLUSTER_DESCRIPTION_H
#define MODEL_CLUSTER_DESCRIPTION_H

#include "base/ids.h"
#include "model/cluster/kafka_setting.h"

struct described_partition {
	int32_t partition;
	int32_t leader; /* -1: none */
	int32_t epoch;  /* of the leader */
	struct ids replicas, isr, elr, last_known_elr;
};

struct described_config {
	char *name, *value; /* value NULL: a secret */
};

struct described_topic {
	char *name;
	char *id; /* as Kafka writes it: 22 characters; NULL: unknown */
	bool is_internal;
	bool configs_told;
	struct described_config *configs; /* those that are not Kafka's default */
	size_t n_configs;
	struct described_partition *partitions; /* by number */
	size_t n_partitions;
};

/* A voter, or an observer: a broker that follows the metadata. */
struct described_replica {
	int32_t id;
	bool is_voter;
	char *directory; /* as Kafka writes it; zeros in a static quorum */
	int64_t log_end; /* -1: unknown, as for the times below */
	int64_t last_fetch_wall_ms;
	int64_t last_caught_up_wall_ms; /* of the leader: the time of the query */
};

struct described_node {
	int32_t id;
	char *name;    /* Compose service */
	char *process; /* "running", "paused", "stopped"; NULL: not known */
	bool is_broker, is_controller;
	bool broker_answers, controller_answers;
	/* the port of its controller listener cannot be reached from here */
	bool controller_hidden;
	/* of a broker, according to Kafka's metadata: "unfenced", "fenced", "no"; NULL: unknown */
	char *registered;
	char *rack; /* NULL: it has none */
	char *host; /* the host that it runs on; NULL: the cluster has no hosts */
	/* disk usage of its partitions, without the metadata log; -1: unknown */
	int64_t bytes;
	/* 309 for Kafka 3.9. 0: unknown, and so is `has_elr`. */
	int32_t kafka_version;
	bool has_elr;
	/* of the settings in kafka_setting.h, those that are not Kafka's default */
	bool configs_told;
	struct described_config *configs;
	size_t n_configs;
	/* false in runs of versions that did not ask for default.replication.factor */
	bool default_replicas_told;
	char *why; /* why some values are unknown; NULL: all are known */
};

struct description {
	int64_t at_ns; /* time of the query */
	int64_t took_ns;
	/* the phase that began then; n_phases: after the last phase; -1: outside of a run */
	int phase;
	char *cluster_id;
	/* leader of the quorum, which is the active controller; -1: no node reports to be it */
	int32_t leader;
	int32_t epoch;
	int64_t high_watermark;
	struct described_replica *replicas; /* voters first */
	size_t n_replicas;
	struct described_topic *topics; /* by name */
	size_t n_topics;
	bool topics_told;
	/* the login may not describe every topic, so some may be missing */
	bool topics_hidden;
	struct described_node *nodes; /* in the order of the topology */
	size_t n_nodes;
};

void description_release(struct description *d);

/* NULL: it has none of this name. */
const struct described_topic *description_topic(const struct description *d,
						const char *name);

bool described_topic_is_of_kafka(const struct described_topic *t);

/* Has the node reported a value that is set, and not merely Kafka's default? */
bool described_node_sets(const struct described_node *n, enum setting_id id);

/* The value of a topic's configuration. NULL: unknown, or Kafka's default. */
const char *described_config(const struct described_topic *t, const char *name);

/* The same as a number, also if it is Kafka's default. */
struct setting_value described_topic_setting(const struct described_topic *t,
					     enum setting_id id);
struct setting_value described_node_setting(const struct described_node *n,
					    enum setting_id id);

/* min.insync.replicas of one partition, as kafka_min_isr() gives it. 0: unknown. */
int described_min_isr(const struct described_topic *t,
		      const struct described_partition *p, int64_t version);

/* Is the node named anywhere in the description? */
bool description_has_node(const struct description *d, int32_t id);

/* "kafka2", or "node 2" if the name is unknown. Caller frees. */
char *described_node_title(const struct description *d, int32_t id);

/* The state of the partitions that have a replica on one node. */
struct described_share {
	size_t replicas; /* number of these partitions */
	size_t in_sync;  /* in-sync replicas on the node */
	size_t leads;
	/* partitions with fewer in-sync replicas than min.insync.replicas */
	size_t under_min;
	size_t offline; /* partitions without a leader */
};
struct described_share described_share(const struct description *d, int32_t node);

/* The lag of a replica of the metadata behind the leader's log end, in records. -1: unknown. */
int64_t described_lag(const struct description *d, const struct described_replica *r);

/* The same lag in milliseconds. -1: unknown. */
int64_t described_lag_ms(const struct description *d, const struct described_replica *r);

int described_partition_compare(const void *x, const void *y);

int described_topic_compare(const void *x, const void *y);

#endif
