/*
 * overtaken.h - the records of one partition that were deleted before a group had committed them. Private to analyse/.
 *
 * Owner: the caller. Threads: one at a time. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_OVERTAKEN_H
#define ANALYSE_PROGRAMS_OVERTAKEN_H

#include "runner/analyse/findings/findings.h"

/* More than are seen between two looks at the start of a log. */
enum { OVERTAKEN_OFFSETS_KEPT = 12 };

struct timed_offset {
	int64_t at_ns, offset;
};

/* Begins as zeros. */
struct overtaken {
	int64_t records;
	/* the last offsets of the group, oldest first, and when it had its first one */
	struct timed_offset offsets[OVERTAKEN_OFFSETS_KEPT];
	size_t n_offsets;
	int64_t first_ns;
	/* Earlier records are counted, or were gone before. 0: not known yet. */
	int64_t log_start;
};

/* Both in the order of time. `offset` -1: unknown. */
void overtaken_add_offset(struct overtaken *o, int64_t offset, int64_t at_ns);
void overtaken_add_log_start(struct overtaken *o, const struct run *run,
			     const struct event *ev);

#endif
