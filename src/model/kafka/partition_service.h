/*
 * partition_service.h - what a partition does for its clients, by its leader and its in-sync
 * replicas. Analysis and predictions ask here, each with the facts of its own model of a cluster.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_KAFKA_PARTITION_SERVICE_H
#define MODEL_KAFKA_PARTITION_SERVICE_H

#include "base/base.h"

struct partition_facts {
	bool leader_is_up;
	/* The size of the ISR, and the minimum that Kafka applies: see kafka_min_isr(). */
	int64_t in_sync, min_in_sync;
	/* A follower in the ISR does not fetch. */
	bool has_silent_replica;
};

enum serving {
	SERVING_ALL,
	/* Writes with acks=all wait for a replica; consumers get nothing new. */
	SERVING_WAITS,
	/* Writes with acks=all are refused; consumers get nothing new. */
	SERVING_REFUSES,
	/* Nothing can be written or read. */
	SERVING_OFFLINE,
};

static inline bool isr_is_below_minimum(int64_t in_sync, int64_t min_in_sync)
{
	return in_sync < min_in_sync;
}

static inline enum serving partition_serving(struct partition_facts f)
{
	if (!f.leader_is_up)
		return SERVING_OFFLINE;
	if (isr_is_below_minimum(f.in_sync, f.min_in_sync))
		return SERVING_REFUSES;
	return f.has_silent_replica ? SERVING_WAITS : SERVING_ALL;
}

#endif
