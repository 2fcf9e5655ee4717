/*
 * joined_batches.h - the batches of a workload with `join_batches`.
 *
 * Kafka's Java client sends one batch for each partition of a broker in one request; librdkafka sends a request for each
 * batch. Brokers pay mostly for requests, so a load test reaches the rate of Kafka's tool only with requests of its size.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_JOINED_BATCHES_H
#define MODEL_PLAN_JOINED_BATCHES_H

#include "model/cluster/topology.h"
#include "model/plan/plan.h"

/* The batch.size that librdkafka gets: that of the workload, times the most partitions that a broker leads if they are
 * spread evenly. 0: it gets that of the workload. */
int64_t workload_joined_batch_bytes(const struct plan *p, const struct topology *t,
				    const struct workload_plan *w);

#endif
