/*
 * hunt_summary.h - what a hunt has tried and found, as kept in its hunt.json, so that `compare` can join several.
 *
 * Owner: the caller; hunt_summary_release(), also after a failure. Threads: any.
 */
#ifndef HUNT_CLI_HUNT_SUMMARY_H
#define HUNT_CLI_HUNT_SUMMARY_H

#include "base/err.h"
#include "hunt/search.h"

struct tried_fault {
	char *target, *fault;
	bool has_length;
	int64_t times, shortest_ns, longest_ns;
};

struct hunt_summary {
	char *scenario;
	uint64_t seed;
	int32_t shard, shards; /* 0: the whole */
	/* also those that were not tried */
	struct tried_fault *faults;
	size_t n_faults;
	int64_t episodes, overlapping, left_out, undecided;
	/* NULL: nothing. Then the hunt may have ended early, or have had no answer. */
	char *found;
	bool is_conclusive;
	/* It is running, or was ended by a signal or an error. */
	bool is_unfinished;
};

/* Sets the faults and the counts. */
void hunt_summary_cover(struct hunt_summary *s, const struct hunt_space *space,
			const struct hunt_coverage *c);
/* Adds the faults and the counts of `part`. */
void hunt_summary_add(struct hunt_summary *to, const struct hunt_summary *part);
void hunt_summary_release(struct hunt_summary *s);

int hunt_summary_save(const struct hunt_summary *s, const char *dir, struct err *e);
int hunt_summary_load(struct hunt_summary *out, const char *dir, struct err *e);

#endif
