/*
 * group.h - what became of the partitions of a consumer whose client was ended or paused. For reports; counts of a
 * workload are in its findings.
 *
 * Computed from the events of the clients and from the records that they received.
 * Owner: the caller; client_losses_free(). Threads: one. Fails: never; unknown texts are ignored.
 */
#ifndef ANALYSE_WORKLOADS_GROUP_H
#define ANALYSE_WORKLOADS_GROUP_H

#include "runner/analyse/findings/findings.h"

struct client_loss {
	int member;
	const char *how; /* "killed", "stopped", "paused" */
	int64_t at_ns;
	struct ids partitions; /* that it had */
	int64_t unread_ns; /* until all of them were read again, by any member; NEVER: they were not */
	/* records of these partitions that were received before, and again afterwards */
	uint64_t again;
	/* of one of them */
	bool has_read_all_again;
};

struct client_losses {
	struct client_loss *at; /* by time */
	size_t len;
};

/* Within the measurement. */
struct client_losses client_losses_find(const struct findings *f, size_t workload);
void client_losses_free(struct client_losses *l);

/* Did it get records of the outage's partition in each third of a time of some seconds? */
bool consumer_reads_throughout(const struct run *run, const struct window *w,
			       struct span s);

#endif
