/*
 * failover.h - whether the state of a recorded cluster at an instant was a passing one.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_FAILOVER_H
#define ANALYSE_CLUSTER_FAILOVER_H

#include "runner/analyse/findings/findings.h"

/* NODE_UNKNOWN also if nothing was recorded. `node`: index in the topology. */
enum node_condition node_state_before(const struct findings *f, size_t node,
				      int64_t at_ns);

/* How many voters were neither stopped nor paused. */
size_t voters_running_before(const struct findings *f, int64_t at_ns);

/* The time around `at_ns` in which no node went down or came back. */
struct span same_nodes_down(const struct findings *f, int64_t at_ns);

/* Had the cluster yet to elect a controller or to take a dead broker out of an ISR, and was there still time for that? */
bool failover_goes_on(const struct findings *f, int64_t at_ns);

/* Would a workload that is not served perhaps have recovered by itself? It has enough replicas, and a failover goes on or has
 * only just ended. */
bool failover_holds_up(const struct findings *f, size_t workload, int64_t at_ns);

#endif
