#include "runner/report/compare/interval.h"

#include "base/sort.h"

#include <math.h>
#include <stdlib.h>

/* How many times as much the buckets' shares spread as those of independent records would; at least 1. */
static double interval_overdispersion(double p, double n, const struct bucket_count *b,
				      size_t len)
{
	double sum = 0, used = 0;

	for (size_t i = 0; i < len; i++) {
		double off = (double)b[i].served - p * (double)b[i].due;

		sum += off * off;
		used += b[i].due > 0;
	}
	if (used < 2 || p <= 0 || p >= 1)
		return 1;
	sum *= used / (used - 1) / (n * p * (1 - p));
	return sum > 1 ? sum : 1;
}

struct interval interval_share(uint64_t k, uint64_t n, const struct bucket_count *buckets,
			       size_t n_buckets)
{
	double p;

	if (n == 0)
		return (struct interval){0, 1};
	p = (double)k / (double)n;
	return wilson_interval(
		p, (double)n / interval_overdispersion(p, (double)n, buckets, n_buckets));
}

/* Buckets' upper ends are reported: the exact value is at most so much below (base/hist.h). */
static double latency_lower_bound(int64_t reported_ns)
{
	double least = (double)reported_ns * 32 / 33 - (double)NS_PER_US;

	return least > 0 ? least : 0;
}

static void interval_widen(struct interval *i, int64_t *over_time, size_t n)
{
	size_t cut = n / 10;

	if (n == 0)
		return;
	qsort(over_time, n, sizeof(*over_time), int64_compare);
	i->lo = fmin(i->lo, (double)over_time[cut]);
	i->hi = fmax(i->hi, (double)over_time[n - 1 - cut]);
}

struct interval interval_percentile(const struct hist *h, unsigned permyriad,
				    int64_t *over_time, size_t n_over_time)
{
	double n = (double)h->count, p = (double)permyriad / 10000;
	double spread = Z_95 * sqrt(n * p * (1 - p));
	double lower = floor(n * p - spread), upper = ceil(n * p + spread) + 1;
	struct interval i = {0, (double)INFINITY};

	if (h->count && lower >= 1)
		i.lo = latency_lower_bound(
			hist_percentile(h, (unsigned)floor(lower / n * 10000)));
	if (h->count)
		i.hi = (double)hist_percentile(
			h, (unsigned)ceil(fmin(upper / n, 1) * 10000));
	interval_widen(&i, over_time, n_over_time);
	return i;
}
