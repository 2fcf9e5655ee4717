/*
 * hist.h - a histogram of latencies with a known error.
 *
 * It counts values from 0 to 2^34 us (4.77 hours). Buckets are 2^k us wide, with 32 buckets for
 * each power of two. A percentile is never below the exact one (nearest rank), and less than 1/32 =
 * 3.125 % above it, or less than 1 us above it for values under 32 us. The reason is that the upper
 * end of a bucket is reported, but never more than the maximum. Longer values share one more
 * bucket, for which the exact maximum is reported. Negative values count as 0.
 *
 * Like HdrHistogram, and stat.h of fio. The bucket of v us, for v >= 32:
 *   e = floor(log2 v) - 5, index = 32*(e+1) + (v >> e) - 32
 */
#ifndef BASE_HIST_H
#define BASE_HIST_H

#include "base/base.h"

enum { HIST_BUCKETS = 32 * 30 + 1 };

struct hist {
	uint64_t count;
	int64_t max_ns;
	int64_t min_ns; /* valid when count > 0 */
	double sum_ns;
	uint32_t bucket[HIST_BUCKETS];
};

void hist_add(struct hist *h, int64_t ns);
/* Adds `n` values of a bucket (below HIST_BUCKETS). The caller adds their sum, minimum and
 * maximum. */
void hist_add_bucket(struct hist *h, uint32_t bucket, uint32_t n);
void hist_merge(struct hist *to, const struct hist *from);

/* The value that `permyriad` hundredths of a percent of all values do not exceed (9990: p99.9),
 * with the error above. -1: there are no values. */
int64_t hist_percentile(const struct hist *h, unsigned permyriad);

#endif
