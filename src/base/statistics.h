/*
 * statistics.h - the tests and intervals behind every conclusion from several runs. docs/reference/series.md says how they are used.
 *
 * Pure. Threads: any. Fails: never. SciPy's results are in tests/data/statistics/.
 */
#ifndef BASE_STATISTICS_H
#define BASE_STATISTICS_H

#include <stddef.h>

/* The chance of a false conclusion that is accepted. Intervals cover the rest, 95 %. */
#define SIGNIFICANCE 0.05
#define Z_95         1.96

struct interval {
	double lo, hi; /* hi may be infinite */
};

/* ---- counts ---- */

/* It happened in `k` of `n` runs. */
struct proportion {
	size_t k, n;
};

/* Fisher's exact test: in both directions, and for "it is rarer in b". */
double fisher_p(struct proportion a, struct proportion b);
double fisher_p_rarer(struct proportion a, struct proportion b);
/* The smallest fisher_p() that these totals allow. By Tarone's rule, a test that cannot be significant needs no correction. */
double fisher_least_p(struct proportion a, struct proportion b);

/* Wilson's score interval of a share. */
struct interval wilson_interval(double share, double n);
/* Newcombe's interval of b's share minus a's. */
struct interval newcombe_interval(struct proportion a, struct proportion b);

/* The number of runs in which something that has this share shows at least once, with this chance. */
size_t runs_to_see(double share, double chance);

/* ---- measured values ---- */

/* The rank-sum test of Mann and Whitney in both directions, with ties. It is exact for up to 40 values. */
double rank_sum_p(const double *a, size_t n_a, const double *b, size_t n_b);

struct moments {
	double mean, variance;
	size_t n;
};
struct moments moments_of(const double *values, size_t n);

/* Student's test in both directions, and the interval of b's mean minus a's. Each needs two values. */
double student_p(struct moments a, struct moments b);
struct interval student_interval(struct moments a, struct moments b);

/* ---- several tests ---- */

/* Holm's correction, in place. */
void holm_adjust(double *p, size_t n);

#endif
