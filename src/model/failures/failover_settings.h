/*
 * failover_settings.h - the effective settings of a cluster (model/run/effective_settings.h) as
 * predictions use them: one value each, Kafka's default where it is unknown; and what differs
 * between Kafka's versions.
 *
 * Owner: plain data, nothing to release. Threads: any. Fails: never; an unknown key or value changes nothing.
 */
#ifndef MODEL_FAILURES_FAILOVER_SETTINGS_H
#define MODEL_FAILURES_FAILOVER_SETTINGS_H

#include "model/run/effective_settings.h"

/* The columns of `kafka_series_rows`: versions between which the behaviour of a failure changed. */
enum kafka_series { KAFKA_3_9, KAFKA_4_0, KAFKA_4_1, KAFKA_SERIES };

struct kafka_series_row {
	const char *name; /* "4.1 and later" */
	bool has_elr; /* eligible leader replicas, in a cluster created by this version */
	bool keeps_session_after_stop; /* a restarted broker also waits after an orderly stop */
	int session_checks; /* checks per session timeout; 0: a session ends exactly on time */
};
extern const struct kafka_series_row kafka_series_rows[KAFKA_SERIES];

/* Durations in ns, switches 0 or 1. */
struct failover_settings {
	/* What the values are from, for the topics' own; borrowed. NULL: the plan tells these. */
	const struct effective_settings *from;
	/* Bits 1 << enum setting_id: unknown, so Kafka's default is assumed. */
	unsigned assumed;
	/* The key of a setting whose value in the Compose file is none that it can have; or NULL. */
	const char *invalid_key;
	int64_t version;
	enum kafka_series series;
	bool has_elr; /* of the cluster; the version's default if it is unknown */
	int64_t session_ns;
	int64_t heartbeat_ns;
	int64_t replica_lag_ns;
	int64_t fetch_backoff_ns; /* of a replica that its leader refused */
	int64_t quorum_fetch_ns;
	int64_t quorum_election_ns;
	int64_t connection_setup_ns;
	int64_t balances_leaders;
	int64_t balance_check_ns;
	int64_t unclean_check_ns;
	int64_t min_insync;
	int64_t unclean_election;
	int64_t default_replicas;
	int64_t offsets_partitions;
	int64_t offsets_replicas;
	int64_t transactions_partitions, transactions_replicas, transactions_min_insync;
	/* of groups with the new protocol */
	int64_t group_session_ns, group_heartbeat_ns;
	/* transaction.timeout.ms of a producer */
	int64_t transaction_ns;
	bool has_slow_consumers; /* librdkafka before 2.10 waits after a change of leader */
	/* How much slower the machine is than one with free processors: 1 or more. */
	double slowness;
};

/* Of one node. */
struct node_traits {
	int64_t grace_ns; /* of an orderly stop, then it is killed */
	int rack;         /* nodes with the same number are in one rack; 0: none */
	/* SIGTERM does not reach Kafka, which works on until it is killed. */
	bool ignores_sigterm;
	/* a controller of a dynamic quorum that is not known to be one of its first voters */
	bool may_lack_vote;
	bool keeps_logs_in_tmpfs;
	/* Its defaults for topics: compaction, a limit of bytes, and the retention; 0: Kafka's. */
	bool compacts, limits_bytes;
	int64_t retention_ms;
};

/* One for each node, by its setup. Caller frees. */
[[nodiscard]] struct node_traits *topology_node_traits(const struct topology *t);

/* Kafka's defaults. */
struct failover_settings failover_settings_of(enum kafka_series series);

/* Those at the start. The result borrows `from`. */
struct failover_settings failover_settings_from(const struct effective_settings *from);

/* Those in effect at a time of the run. */
struct failover_settings failover_settings_at(const struct effective_settings *from,
					      int64_t at_ns);

/* Those that the nodes reported. `t` (or NULL): for the version, if they did not. */
struct failover_settings failover_settings_described(const struct description *d,
						     const struct topology *t);

/* SETTING_MIN_ISR or SETTING_UNCLEAN_ELECTION of a topic at the start. For the first, see
 * kafka_min_isr(). */
int64_t failover_topic_setting(const struct failover_settings *s, const struct plan *plan,
			       const char *topic, enum setting_id id);

bool failover_version_is_known(const struct failover_settings *s);
bool failover_timeouts_are_known(const struct failover_settings *s);

/* "2.16.0": the version of librdkafka that clients use; NULL: unknown. */
void failover_settings_set_client(struct failover_settings *s, const char *librdkafka);

/* The timeouts that are properties of its clients: of transactions, and of a classic group. */
void failover_settings_set_workload(struct failover_settings *s,
				    const struct workload_plan *w);

/* A node gets this image. The features of the cluster stay. NULL, or no version: no change. */
void failover_settings_set_image(struct failover_settings *s, const char *image);

/* False: another setting, or no value that it can have. */
bool failover_settings_set(struct failover_settings *s, const char *key,
			   const char *value);

/* A setting of the workload's client. */
int64_t workload_setting_ns(const struct workload_plan *w, const char *key,
			    int64_t otherwise_ms);
/* reconnect.backoff.ms and reconnect.backoff.max.ms, or the defaults of its client. */
int64_t workload_first_backoff_ns(const struct workload_plan *w);
int64_t workload_longest_backoff_ns(const struct workload_plan *w);

#endif
