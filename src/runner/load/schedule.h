/*
 * schedule.h - computes when record n of a workload is due: start + n / rate, exactly.
 *
 * It is computed from n each time, not by adding intervals, so it does not drift in long runs.
 * Pure.
 */
#ifndef LOAD_SCHEDULE_H
#define LOAD_SCHEDULE_H

#include "base/base.h"

struct schedule {
	int64_t start_ns;
	int64_t rate_mps; /* thousandths of a record per second; > 0 */
};

/* Rounded down to a whole ns. n >= 0. */
int64_t schedule_due(const struct schedule *s, int64_t n);

/* The number of records that are due before `at_ns`. */
int64_t schedule_count(const struct schedule *s, int64_t at_ns);

#endif
