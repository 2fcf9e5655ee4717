/*
 * roles.h - what the nodes were to the rest of the cluster when an action hit them.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_COMMON_ROLES_H
#define ANALYSE_COMMON_ROLES_H

#include "runner/analyse/findings/findings.h"

/* The rack that all these nodes are in; NULL: there is none. */
const char *nodes_rack(const struct findings *f, const struct ids *nodes);

/* The partition of OFFSETS_TOPIC or TRANSACTIONS_TOPIC that a group or a transactional id belongs to; -1: unknown. */
int32_t findings_coordinator_partition(const struct findings *f, const char *topic,
				       const char *name);

/* Its leader; NO_NODE: none, or unknown. */
int32_t findings_coordinator_at(const struct findings *f, const char *topic,
				const char *name, int64_t at_ns);

/* Did it end in SIGKILL for a broker that had no controller to hand its partitions to? */
bool stop_lacked_controller(const struct findings *f, const struct action_finding *a);

/* offsets.topic.replication.factor, if the cluster has fewer brokers than that; else 0. Stopped ones count, because
 * Kafka places replicas on every registered broker. */
uint64_t offsets_topic_lacks_brokers(const struct findings *f, int64_t at_ns);

#endif
