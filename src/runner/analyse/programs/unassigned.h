/*
 * unassigned.h - how long records may have waited in a partition before a group was given it. The group may have hung
 * in its first rebalance, or only have subscribed late. Private to analyse/.
 *
 * Owner: the caller frees `at_ns`. Threads: one. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_UNASSIGNED_H
#define ANALYSE_PROGRAMS_UNASSIGNED_H

#include "model/run/watched.h"
#include "runner/analyse/findings/findings.h"

/* When each partition of a topic was first seen with a record; NEVER: it was not. */
struct first_records {
	int64_t *at_ns;
	size_t len;
	/* when the topic was first seen; only with `len` */
	int64_t seen_ns;
};

void first_records_add(struct first_records *first, const struct watched_topic *t,
		       int64_t at_ns);

/* Was it written to during the run? An added partition may have all its records when it is first seen. */
bool partition_got_records(const struct findings *f, const struct watched_topic *t,
			   int32_t partition, const struct first_records *first);

/* The part of `joined`, from the group's first member to the assignment, in which the partition may have had records.
 * `first` is NULL if the topic was not seen yet. */
struct span unassigned_span(const struct findings *f, const char *topic,
			    int32_t partition, const struct first_records *first,
			    struct span joined);

#endif
