/*
 * admin.h - administration of the Kafka cluster, for faults: configuration of topics, elections, reassignments,
 * partitions, voters, coordinators, lags.
 *
 * Reads are sent to the brokers, the one with the most recent metadata first. Changes are sent to the
 * controllers, of which only the active one accepts them. A broker would hold a change back for up to a
 * minute while there is no active controller, and execute it after the caller has given up.
 * (If a controller's port cannot be reached from here, the change is sent to the brokers.)
 * The nodes are tried in turn, again and again, until one has answered or `timeout_ns` is over. A request that
 * failed may have been executed. All functions here can safely be repeated.
 *
 * Owner: the caller. Threads: any, several at once; each call has its own connections.
 * Fails: ERR_ENVIRONMENT naming topic, partition, cause and what to do; ERR_INTERRUPTED soon after
 * the cluster's cancel flag became true (cluster_set_cancel). Outputs are unchanged then.
 */
#ifndef ADMIN_ADMIN_H
#define ADMIN_ADMIN_H

#include "base/ids.h"
#include "runner/cluster/cluster.h"

/* The value of `key` that is set for the topic itself. *out (caller frees) NULL: none, the cluster's default counts. For
 * some ms after a change, brokers may still report the old value. */
int admin_topic_config(struct cluster *c, const char *topic, const char *key,
		       int64_t timeout_ns, char **out, struct err *e);

/* The same, wherever it is set, or Kafka's default. */
int admin_topic_value(struct cluster *c, const char *topic, const char *key,
		      int64_t timeout_ns, char **out, struct err *e);

/* Sets it; `value` NULL: unsets it. */
int admin_set_topic_config(struct cluster *c, const char *topic, const char *key,
			   const char *value /* or NULL */, int64_t timeout_ns,
			   struct err *e);

/* The topic's min.insync.replicas, wherever it is set. */
int admin_min_insync(struct cluster *c, const char *topic, int64_t timeout_ns, int *out,
		     struct err *e);

/* Like the configuration of a topic, for a quota of a client id or of QUOTA_DEFAULT. */
int admin_quota(struct cluster *c, const char *client, const char *key,
		int64_t timeout_ns, char **out, struct err *e);
int admin_set_quota(struct cluster *c, const char *client, const char *key,
		    const char *value /* or NULL */, int64_t timeout_ns, struct err *e);

enum admin_election { ADMIN_ELECT_PREFERRED, ADMIN_ELECT_UNCLEAN };

/*
 * `topic` NULL: all; `partition` -1: all of the topic. *out_elected: number of partitions that got a leader. Elections that
 * were not needed do not count. A refused election is no failure, but is appended to `failures`:
 * "payments/0: PREFERRED_LEADER_NOT_AVAILABLE; ...".
 */
int admin_elect(struct cluster *c, enum admin_election how,
		const char *topic /* or NULL */, int32_t partition, int64_t timeout_ns,
		size_t *out_elected, struct strbuf *failures, struct err *e);

/* The partition's replicas, the preferred leader first. During a reassignment, both the added and the removed ones are
 * included. `out` is overwritten, and the caller releases it. */
int admin_replicas(struct cluster *c, const char *topic, int32_t partition,
		   int64_t timeout_ns, struct ids *out, struct err *e);

/*
 * Cancels a reassignment in progress, and starts to move the partition to the brokers `to`, the preferred leader first.
 * `to` NULL: only cancels. This does not restore the order of the replicas, and so not the preferred leader: to revert a
 * reassignment, start the opposite one.
 */
int admin_reassign(struct cluster *c, const char *topic, int32_t partition,
		   const struct ids *to /* or NULL */, int64_t timeout_ns, struct err *e);

/* True while it is being reassigned; `topic` NULL: any partition. */
int admin_is_reassigning(struct cluster *c, const char *topic, int32_t partition,
			 int64_t timeout_ns, bool *out, struct err *e);

int admin_count_partitions(struct cluster *c, const char *topic, int64_t timeout_ns,
			   int32_t *out, struct err *e);

/* Adds partitions until the topic has `total`. Kafka refuses it if the topic has as many already. */
int admin_add_partitions(struct cluster *c, const char *topic, int32_t total,
			 int64_t timeout_ns, struct err *e);

enum admin_voter_change { ADMIN_ADD_VOTER, ADMIN_REMOVE_VOTER };

/*
 * Changes a dynamic quorum, and waits until the change is committed. A node is added when it fetches the metadata log.
 * Appends to `proof`: "directory uqC0Q0bPQ2-3Y0a7kIbmqg; voters now 1,3". CODE_NO_EFFECT: the voters were so before.
 */
int admin_change_voter(struct cluster *c, enum admin_voter_change how,
		       const struct node *node, int64_t timeout_ns, struct strbuf *proof,
		       struct err *e);

/* The broker that coordinates the consumer group. Waits until there is one. */
int admin_coordinator(struct cluster *c, const char *group, int64_t timeout_ns,
		      int32_t *out_node, struct err *e);

/*
 * out[i]: number of records that the replica of broker of->id[i] lacks, compared with the longest one (include the leader);
 * -1: it did not respond. All are queried at the same time. Fails if no broker responds.
 */
int admin_replica_lags(struct cluster *c, const char *topic, int32_t partition,
		       const struct ids *of, int64_t timeout_ns, int64_t *out,
		       struct err *e);

/* Does this broker report its log directory `dir` as offline? */
int admin_log_dir_is_offline(struct cluster *c, int32_t broker, const char *dir,
			     int64_t timeout_ns, bool *out, struct err *e);

/* Something that does not exist counts as deleted. Waits until a group has no members: those of a dead process are removed
 * when their sessions have expired. */
int admin_delete_topic(struct cluster *c, const char *topic, int64_t timeout_ns,
		       bool *out_was_there, struct err *e);
int admin_delete_group(struct cluster *c, const char *group, int64_t timeout_ns,
		       bool *out_was_there, struct err *e);

/* What replaces all of these functions in tests, whose clusters have no brokers: member `admin` in cluster_ops.h. */
struct admin_ops {
	typeof(admin_topic_config) *topic_config;
	typeof(admin_set_topic_config) *set_topic_config;
	typeof(admin_min_insync) *min_insync;
	typeof(admin_quota) *quota;
	typeof(admin_set_quota) *set_quota;
	typeof(admin_elect) *elect;
	typeof(admin_replicas) *replicas;
	typeof(admin_reassign) *move;
	typeof(admin_is_reassigning) *is_reassigning;
	typeof(admin_count_partitions) *count_partitions;
	typeof(admin_add_partitions) *add_partitions;
	typeof(admin_change_voter) *change_voter;
	typeof(admin_coordinator) *coordinator;
	typeof(admin_replica_lags) *replica_lags;
	typeof(admin_log_dir_is_offline) *log_dir_is_offline;
	typeof(admin_delete_topic) *delete_topic;
	typeof(admin_delete_group) *delete_group;
};

#endif
