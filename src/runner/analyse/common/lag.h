/*
 * lag.h - how far a consuming workload was behind: records that were acknowledged to a measurable producer of
 * its topic, and that none of its members had received or skipped yet.
 *
 * Owner: the result is plain data. Fails: never.
 */
#ifndef ANALYSE_COMMON_LAG_H
#define ANALYSE_COMMON_LAG_H

#include "runner/analyse/findings/findings.h"

struct consumer_lag {
	uint64_t due; /* records acknowledged until the end; 0: the lag says nothing */
	uint64_t records;     /* the most at one time */
	int64_t ns;           /* the longest time for which a record waited */
	uint64_t end_records; /* the same at the end */
	int64_t end_ns;
};

/* Within [from_ns, to_ns). */
struct consumer_lag findings_lag(const struct findings *f, size_t workload,
				 int64_t from_ns, int64_t to_ns);

#endif
