/*
 * count_source.h - what `lost` and `duplicated` count beside the records of kchaos's own producers.
 *
 * counts.c adds the values of all sources that apply, and joins their texts. A value that was observed is certain, so
 * a caveat only makes a limit inconclusive that is not reached.
 * Owner: counts.c takes text and caveat. Threads: one. Fails: never.
 */
#ifndef EXPECT_COUNT_SOURCE_H
#define EXPECT_COUNT_SOURCE_H

#include "expect/evaluation.h"

enum counted { COUNTED_LOST, COUNTED_DUPLICATED };

struct count_part {
	/* False: the expectation is not about this source, and the other members are zero. */
	bool applies;
	uint64_t value;
	/* "22 of 212 accepted requests of users lost" */
	struct message observed;
	/* why the value may be larger; NULL: it is complete */
	struct caveat *caveat;
};

/* `workload`: the one that the expectation names, or NULL. */
typedef struct count_part count_source_fn(const struct evaluation *j, enum counted what,
					  const char *workload);

count_source_fn count_arrivals;
count_source_fn count_captured;

#endif
