/*
 * java_keys.h - the partition to which Kafka's Java client sends a record with a key.
 *
 * Kafka's producer tool uses the keys "0" to "N-1" in turn. So the partition of each record is
 * known without a response. Pure functions. Fails: never.
 */
#ifndef MODEL_KAFKA_JAVA_KEYS_H
#define MODEL_KAFKA_JAVA_KEYS_H

#include "base/base.h"

/* The hash of the client's default partitioner: murmur2. */
uint32_t java_hash(const void *bytes, size_t len);

/* The partition of record `seq` with `keys` keys. */
int32_t java_partition(int64_t seq, int64_t keys, int partitions);

/* Does any record go to this partition? */
bool java_keys_include(int64_t keys, int partitions, int32_t partition);

/* The smallest number of keys with which every partition gets records. */
int64_t java_fewest_keys(int partitions);

#endif
