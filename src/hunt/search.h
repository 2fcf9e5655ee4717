/*
 * search.h - tries schedules until one fails: first each short fault, then what has had the least time so far.
 *
 * Owner: the caller; plain data. Threads: one. Fails: never.
 */
#ifndef HUNT_SEARCH_H
#define HUNT_SEARCH_H

#include "hunt/schedule.h"
#include "model/plan/shard.h"

/* Only episodes that were injected whole, in runs that were decided. */
struct hunt_coverage {
	struct aim_coverage {
		size_t times;
		int64_t shortest_ns, longest_ns;
	} aims[AIMS_MAX];
	size_t episodes, overlapping;
	/* the other episodes */
	size_t left_out, undecided;
};

struct hunt_search {
	struct hunt_coverage coverage;
	/* of the run that has failed, else of the last one */
	struct hunt_schedule schedule;
	struct hunt_outcome outcome;
};

/* No run begins that would probably end after `until_ns`. */
void hunt_search(struct hunt_search *out, const struct hunt_space *space,
		 const struct hunt_ops *ops, uint64_t seed, struct shard shard,
		 int64_t until_ns);

#endif
