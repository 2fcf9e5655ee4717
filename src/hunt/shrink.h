/*
 * shrink.h - the smallest schedule with the same failure, and how often that fails.
 *
 * Owner: the caller; plain data. Threads: one. Fails: never.
 */
#ifndef HUNT_SHRINK_H
#define HUNT_SHRINK_H

#include "hunt/schedule.h"

/* The last repeats get a new cluster each, as `kchaos run` will. */
enum { SHRINK_REPEATS = 5, SHRINK_FRESH_REPEATS = 2, SHRINK_RELIABLE = 3 };

struct hunt_example {
	struct hunt_schedule schedule;
	/* the last run of it that has failed */
	struct hunt_outcome outcome;
	/* the last run of exactly this schedule, failed or not */
	size_t last_run;
	/* Of runs after it was chosen. The run by which it was chosen had to fail, so it does not count. */
	size_t repeats, failures, undecided;
	/* Not every smaller schedule was tried. */
	bool is_unfinished;
};

/* `x` has a schedule and the outcome with which it has failed. No run begins that would probably end after `until_ns`. */
void hunt_shrink(struct hunt_example *x, const struct hunt_space *space,
		 const struct hunt_ops *ops, int64_t until_ns);

#endif
