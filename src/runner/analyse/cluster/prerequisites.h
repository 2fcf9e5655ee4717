/*
 * prerequisites.h - what must be up so that a request or record can be served.
 *
 * It is one of: a partition with its leader and ISR (for a group: the partition of its coordinator), the queried
 * broker, an active controller, or both the broker and the controller.
 * Owner: none; the text belongs to the plan. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_PREREQUISITES_H
#define ANALYSE_CLUSTER_PREREQUISITES_H

#include "runner/analyse/cluster/node_uptime.h"

struct prerequisites {
	const char *topic; /* topic of the partition that must be available; NULL: none */
	int32_t partition;
	bool by_hash; /* `partition` is the hash of the group's name, to be reduced by the number of partitions */
	int32_t node; /* node that must be up; NO_NODE: no specific one */
	bool controller;   /* an active controller is needed */
	bool all_replicas; /* records must be on the whole ISR: acks=all, consumers */
};

struct prerequisites prerequisites_of_window(const struct findings *f,
					     const struct window *w);

/* What the coordinator of a group (OFFSETS_TOPIC) or of a transactional id (TRANSACTIONS_TOPIC) needs. */
struct prerequisites prerequisites_of_coordinator(const char *topic, const char *name);

/* True if nothing is needed that the observer can see. */
bool prerequisites_are_empty(const struct prerequisites *n);

/* The partition in the most recent metadata; NULL: none is needed, or no broker reported it. */
const struct partition_view *prerequisites_partition(const struct prerequisites *n,
						     const struct view *v);

/* Is the ISR large enough for acks=all? Its nodes may be up or down. If min.insync.replicas is unknown,
 * only a complete ISR is known to be, and *out_min is 0. */
enum isr_size { ISR_ENOUGH, ISR_TOO_SMALL, ISR_MAYBE_TOO_SMALL };
enum isr_size partition_isr_size(const struct run *run, const struct partition_view *p,
				 int64_t at_ns, int *out_min);

#endif
