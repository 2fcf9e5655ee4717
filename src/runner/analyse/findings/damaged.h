/*
 * damaged.h - when records came to harm, from all sources, each time with one of them as an example.
 *
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_FINDINGS_DAMAGED_H
#define ANALYSE_FINDINGS_DAMAGED_H

#include "runner/analyse/findings/tally.h"

/* Instead of a workload. */
#define OF_CAPTURE SIZE_MAX

/* Records of one workload that met the same harm at about the same time. */
struct damaged_records {
	enum anomaly kind;
	/* the producer; of what is redelivered or skipped, the consumer */
	size_t workload;
	uint64_t count;
	/* mostly when they were sent; the whole run if that is not recorded */
	struct span when;
	struct record_ref example;
};

struct damaged_list {
	struct damaged_records *at;
	size_t len;
};

struct findings;

/* Joins it with an entry of the same phase that is near in time. */
void damaged_add(struct damaged_list *all, const struct findings *f,
		 struct damaged_records more);
/* The same for one record of its producer. `at_ns` NEVER: unknown. */
void findings_add_damaged(struct findings *f, enum anomaly kind, struct record_ref record,
			  int64_t at_ns);

#endif
