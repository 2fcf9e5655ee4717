/*
 * replica_placement.h - chooses brokers for further replicas of a partition: one that is up, in the
 * rack with the fewest replicas of this partition, with the fewest replicas in all.
 *
 * Owner: the caller; replica_placement_release(). The model is borrowed until then. Threads: one.
 * Fails: never.
 */
#ifndef PREDICT_WHAT_IF_REPLICA_PLACEMENT_H
#define PREDICT_WHAT_IF_REPLICA_PLACEMENT_H

#include "model/failures/what_if_model.h"

struct placed_broker {
	/* index of its rack; brokers without one share an index */
	size_t rack;
	/* with those that were placed here */
	size_t replicas;
	/* false: a separate controller, or a broker that is down and empty */
	bool takes_replicas;
};

struct replica_placement {
	const struct cluster_model *model;
	/* by index in the model */
	struct placed_broker *brokers;
	/* of those that take replicas */
	size_t n_brokers;
	/* by rack: the number of such brokers, and of replicas of the partition being placed */
	size_t *rack_size, *rack_replicas;
	size_t n_racks;
};

void replica_placement_make(struct replica_placement *p, const struct cluster_model *m);
void replica_placement_release(struct replica_placement *p);

/* Are all these nodes in the same one of several racks? */
bool replica_placement_is_one_rack(const struct replica_placement *p,
				   const struct ids *nodes);

/* Is there room for so many replicas, with at most `per_rack` in each rack? */
bool replica_placement_fits(const struct replica_placement *p, size_t replicas,
			    size_t per_rack);

/*
 * `out` gets the first `per_rack` replicas that `now` has in each rack, in their order, so that the
 * preferred leader stays; then others until there are `wanted`, which must fit.
 */
void replica_placement_fill(struct replica_placement *p, const struct ids *now,
			    size_t wanted, size_t per_rack, struct ids *out);

#endif
