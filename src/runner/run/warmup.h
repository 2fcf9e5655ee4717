/*
 * warmup.h - the warm-up before the first phase: decides whether the load is served in time, or is too high.
 *
 * New JVMs respond slowly at first, on a busy machine for much longer than on an idle one. Scenarios are not
 * about that. Rules: docs/reference/measurement-rules.md "Warm-up".
 *
 * Pure: its input is the data of the live display. Owner: settling_release() frees. The plan is borrowed.
 */
#ifndef RUN_WARMUP_H
#define RUN_WARMUP_H

#include "runner/run/run.h"

enum settling_state {
	SETTLING,
	SETTLED,
	UNSTABLE,  /* time limit reached: some responses are late, most are not */
	OVERLOADED /* time limit reached: most records are not served in time */
};

struct settling {
	const struct plan *plan;
	int64_t begin_ns;
	/* since then, no response took longer than half of late_after */
	int64_t calm_since_ns;
	/* since then, no response took longer than late_after */
	int64_t in_time_since_ns;
	int64_t block_ns; /* start of the block for which shares are computed */
	int64_t looks;    /* number of calls of settling_update() in the block */
	/* for each workload: number of calls at which a response was overdue */
	int64_t *late;
	/* for each workload: longest wait for a response in the block */
	int64_t *longest_ns;
	size_t worst;      /* OVERLOADED: the workload with the most overdue responses */
	int64_t waited_ns; /* OVERLOADED: its longest_ns */
};

void settling_begin(struct settling *s, const struct plan *plan, int64_t now_ns);
/* `workloads`: as the plan's. To be called several times a second, as long as it returns SETTLING. */
enum settling_state settling_update(struct settling *s,
				    const struct workload_status *workloads,
				    int64_t now_ns);
void settling_release(struct settling *s);

#endif
