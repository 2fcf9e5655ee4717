/*
 * machine.h - was the machine busy with other programs at a time of the run?
 *
 * The run's own load and faults can use all CPUs, too. That is part of the experiment, and does not count.
 * Threads: const. Fails: never.
 */
#ifndef ANALYSE_MACHINE_H
#define ANALYSE_MACHINE_H

#include "analyse/findings.h"

struct machine_load {
	/* false also if it was not recorded */
	bool is_busy;
	/* of other programs, as a share of the CPU time that was used */
	double others_share;
};
struct machine_load machine_load_in(const struct findings *f, int64_t from_ns,
				    int64_t to_ns);

/* How long kchaos itself stood still in this time: the sum of the longest delay of each second. */
int64_t machine_stalled_ns(const struct findings *f, int64_t from_ns, int64_t to_ns);

#endif
