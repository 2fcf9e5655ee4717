/*
 * stall_cause.h - for how long Kafka could not serve a stalled group or topic, and how long it took after that.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_STALL_CAUSE_H
#define ANALYSE_PROGRAMS_STALL_CAUSE_H

#include "runner/analyse/programs/stalls.h"

struct stall_cause {
	/* A program or service that ended or was paused as the stall began, and when; or NULL. Then the rest is empty. */
	const char *absent;
	int64_t absent_ns;
	/* The longest of a partition that it needs; NULL: the stall began without one, or the state of one is unknown. */
	const struct partition_outage *longest;
	int64_t cluster_ns, after_ns;
	/* A start of nodes just before its end, long after Kafka served again; or NULL. */
	const struct action_finding *ended_by;
};

struct stall_cause stall_cause_of(const struct findings *f, const struct watch_finding *w,
				  const struct outage *stall);

/* "Kafka could not serve it for 8.50 s (orders/0: offline); after that it took 23.80 s"; none: no cause is known. */
struct message stall_cause_message(const struct findings *f, const struct stall_cause *c);

#endif
