/*
 * spans.h - combines the outages of several partitions: when at least one was unavailable, and when all were.
 * Pure.
 */
#ifndef ANALYSE_WORKLOADS_SPANS_H
#define ANALYSE_WORKLOADS_SPANS_H

#include "runner/analyse/findings/findings.h"

/*
 * The intervals within [from, to) in which at least `depth` partitions were unavailable.
 * Outages of one partition do not overlap.
 */
void spans_of_windows(struct spans *out, const struct window *w, size_t n, size_t depth,
		      int64_t from_ns, int64_t to_ns);

#endif
