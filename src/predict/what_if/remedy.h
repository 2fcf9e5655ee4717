/*
 * remedy.h - the partitions that make stops unsafe, and what would make these stops safe.
 *
 * A topic without a spare replica gets a lower min.insync.replicas if that stays at 2 or more, and
 * otherwise more replicas; only if there are too few brokers for those, a minimum of 1. Replicas
 * are moved only for the stop of a rack, and only so that every rack can be stopped.
 * Owner: the caller; remedy_release(). The description is borrowed until then. Threads: any.
 * Fails: never.
 */
#ifndef PREDICT_WHAT_IF_REMEDY_H
#define PREDICT_WHAT_IF_REMEDY_H

#include "model/failures/stop_check.h"

struct min_isr_change {
	const char *topic;
	int min_insync;
};

struct replica_change {
	const char *topic;
	int32_t partition;
	struct ids replicas;
};

struct remedy {
	/* each once, by topic and number */
	struct blocking_partition *blocking;
	size_t n_blocking;

	/* Time helps: the nodes whose replicas have to be in sync again, and for how many
	 * partitions. */
	struct ids awaited;
	size_t n_awaiting;
	/* partitions that can spare any one of the nodes, but not all of them */
	size_t n_too_many;

	/* Only a change helps these topics, or --ignore; indices in the description. */
	struct ids topics;
	struct min_isr_change *min_isr_changes;
	size_t n_min_isr_changes;
	struct replica_change *replica_changes;
	size_t n_replica_changes;
	/* over which the replicas are spread; 1: none are known */
	size_t n_racks;
	/* there is no broker for a second replica */
	bool needs_broker;
};

/* With `stay_down`, the nodes of all stops are down in the end; otherwise one stop at a time. */
void remedy_make(struct remedy *out, const struct what_if_input *in,
		 const struct node_loss *stops, size_t n, bool stay_down);
/* For the stop of each node in turn. */
void remedy_make_rolling(struct remedy *out, const struct what_if_input *in);
void remedy_release(struct remedy *r);

#endif
