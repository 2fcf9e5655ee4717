/*
 * machine.h - did other programs delay the run at a given time, and by how much?
 *
 * The run's own load and faults can use all CPUs, too. That is part of the experiment, and does not count.
 * Threads: const. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_MACHINE_H
#define ANALYSE_CLUSTER_MACHINE_H

#include "runner/analyse/findings/findings.h"

struct machine_load {
	/* Other programs made CPUs scarce, and the run had to wait for them. False also if it was not recorded. */
	bool is_busy;
	/* of other programs, as a share of the CPU time that was used */
	double others_share;
	/* how long a thread of the run was seen to wait for a CPU in this time */
	int64_t waited_ns;
	/* the longest delay that this explains; 0 unless is_busy */
	int64_t explains_ns;
};
struct machine_load machine_load_in(const struct findings *f, int64_t from_ns,
				    int64_t to_ns);

#endif
