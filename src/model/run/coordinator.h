/*
 * coordinator.h - which partition of __consumer_offsets a consumer group belongs to; its leader coordinates the group.
 * The same for transactional ids and __transaction_state.
 *
 * Kafka takes Java's hash code of the name, its absolute value, modulo the number of partitions.
 * Threads: pure functions. Fails: never.
 */
#ifndef MODEL_RUN_COORDINATOR_H
#define MODEL_RUN_COORDINATOR_H

#include "model/run/view.h"

#define OFFSETS_TOPIC      "__consumer_offsets"
#define TRANSACTIONS_TOPIC "__transaction_state"

/* The hash of the name. The partition is this hash modulo the number of partitions. */
int32_t coordinator_hash(const char *name);
int32_t coordinator_partition(const char *group, int32_t partitions);

/* The partition as brokers report it. NULL: they do not report the topic yet. */
const struct partition_view *coordinator_view(const struct view *v, const char *group);
const struct partition_view *coordinator_view_in(const struct view *v, const char *topic,
						 const char *name);

#endif
