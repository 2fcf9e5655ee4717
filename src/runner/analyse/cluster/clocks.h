/*
 * clocks.h - the measured offsets of the Docker daemons' clocks, and the uncertainty of times from these clocks.
 *
 * A daemon's time was corrected by the last offset measured before it. Until the next measurement, the clock may
 * have drifted or jumped, so the true offset is anywhere between the two. The uncertainty of a time is therefore
 * the difference of the two offsets plus their own errors.
 * Pure functions of the run. Owner of a list: the findings. Threads: any.
 */
#ifndef ANALYSE_CLUSTER_CLOCKS_H
#define ANALYSE_CLUSTER_CLOCKS_H

#include "model/messages/message.h"

struct findings;

/* Largest uncertainty that a verdict may rely on: results are given in tenths of a second. */
#define CLOCK_BEARS_NS (50 * NS_PER_MS)

struct clock_finding {
	const char *host; /* borrowed; "": the only daemon */
	size_t measured;  /* number of measurements */
	/* first and last offset; > 0: ahead of the run's clock */
	int64_t first_ns, last_ns;
	/* Largest change between two successive measurements. */
	int64_t moved_ns;
	int64_t unsure_ns; /* largest uncertainty of its times */
};

/* Without hosts, the daemon's clock is listed only if it has an offset or changes. */
void find_clocks(struct findings *f);

/* Uncertainty of a time from the Docker daemon of a node; 0: as exact as kchaos's own clock. NEVER: the
 * daemon's clock was not measured. */
int64_t clock_unsure_ns(const struct findings *f, int32_t node, int64_t at_ns);

/* Why times from a node's daemon around `at_ns` are too uncertain for a verdict; none: they are not. */
struct message clock_caveat(const struct findings *f, int32_t node, int64_t at_ns);

#endif
