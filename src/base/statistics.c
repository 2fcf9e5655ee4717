#include "base/statistics.h"

#include "base/mem.h"

#include <math.h>

/* Beyond it, the normal approximation of a rank sum is good. */
enum { RANKS_EXACT_MOST = 40 };

/* Chances that differ only by rounding count as equal. */
#define ROUNDING (1 + 1e-9)

/* ---- counts ---- */

static double ways_to_choose(size_t n, size_t k)
{
	double ways = k <= n;

	for (size_t i = 0; i < k && k <= n; i++)
		ways *= (double)(n - i) / (double)(i + 1);
	return ways;
}

/* That b has `k` of all hits, if they fall on the runs at random. */
static double hypergeometric(struct proportion a, struct proportion b, size_t k)
{
	size_t hits = a.k + b.k;

	return k > hits ? 0
			: ways_to_choose(b.n, k) * ways_to_choose(a.n, hits - k) /
				  ways_to_choose(a.n + b.n, hits);
}

double fisher_p(struct proportion a, struct proportion b)
{
	double seen = hypergeometric(a, b, b.k), p = 0;

	for (size_t k = 0; k <= b.n; k++) {
		double chance = hypergeometric(a, b, k);

		p += chance <= seen * ROUNDING ? chance : 0;
	}
	return fmin(p, 1);
}

double fisher_p_rarer(struct proportion a, struct proportion b)
{
	double p = 0;

	for (size_t k = 0; k <= b.k; k++)
		p += hypergeometric(a, b, k);
	return fmin(p, 1);
}

/* With as many of the hits as possible in a. */
static double fisher_extreme_p(struct proportion a, struct proportion b)
{
	size_t hits = a.k + b.k;

	a.k = hits < a.n ? hits : a.n;
	b.k = hits - a.k;
	return fisher_p(a, b);
}

double fisher_least_p(struct proportion a, struct proportion b)
{
	return fmin(fisher_extreme_p(a, b), fisher_extreme_p(b, a));
}

struct interval wilson_interval(double share, double n)
{
	double z2 = Z_95 * Z_95, spread = 1 + z2 / n,
	       middle = (share + z2 / (2 * n)) / spread;
	double half = Z_95 / spread * sqrt(share * (1 - share) / n + z2 / (4 * n * n));

	/* At the ends the formula is exact but for rounding. */
	return (struct interval){share <= 0 ? 0 : middle - half,
				 share >= 1 ? 1 : middle + half};
}

struct interval newcombe_interval(struct proportion a, struct proportion b)
{
	double x = (double)a.k / (double)a.n, y = (double)b.k / (double)b.n;
	struct interval of_a = wilson_interval(x, (double)a.n),
			of_b = wilson_interval(y, (double)b.n);

	return (struct interval){y - x - hypot(y - of_b.lo, of_a.hi - x),
				 y - x + hypot(of_b.hi - y, x - of_a.lo)};
}

size_t runs_to_see(double share, double chance)
{
	return share >= 1 ? 1 : (size_t)ceil(log(1 - chance) / log(1 - share) / ROUNDING);
}

/* ---- ranks ---- */

/* Equal values share the mean of their ranks, so twice a rank is a whole number. */
static size_t doubled_rank(double value, const double *all, size_t n)
{
	size_t rank = 1;

	for (size_t i = 0; i < n; i++)
		rank += (size_t)(all[i] < value) + (size_t)(all[i] <= value);
	return rank;
}

/* Counts the choices of `n_a` ranks by their sum. */
static double rank_sum_exact_p(const size_t *ranks, size_t n, size_t n_a, size_t sum)
{
	size_t sums = n * (n + 1) + 1;
	double *ways = xcalloc((n_a + 1) * sums, sizeof(*ways)), below = 0, above = 0;

	ways[0] = 1;
	for (size_t i = 0; i < n; i++)
		for (size_t k = n_a; k > 0; k--)
			for (size_t s = ranks[i]; s < sums; s++)
				ways[k * sums + s] += ways[(k - 1) * sums + s - ranks[i]];
	for (size_t s = 0; s < sums; s++) {
		below += s <= sum ? ways[n_a * sums + s] : 0;
		above += s >= sum ? ways[n_a * sums + s] : 0;
	}
	free(ways);
	return 2 * fmin(below, above) / ways_to_choose(n, n_a);
}

/* With the correction for continuity. */
static double rank_sum_normal_p(const size_t *ranks, size_t n, size_t n_a, size_t sum)
{
	double middle = (double)(n + 1), squares = 0, variance;

	for (size_t i = 0; i < n; i++)
		squares += ((double)ranks[i] - middle) * ((double)ranks[i] - middle);
	variance = squares * (double)(n_a * (n - n_a)) / (double)(n * (n - 1));
	return variance > 0 ? erfc((fabs((double)sum - middle * (double)n_a) - 1) /
				   sqrt(2 * variance))
			    : 1;
}

double rank_sum_p(const double *a, size_t n_a, const double *b, size_t n_b)
{
	size_t n = n_a + n_b, *ranks = xcalloc(n + 1, sizeof(*ranks)), sum = 0;
	double p;

	for (size_t i = 0; i < n; i++) {
		double value = i < n_a ? a[i] : b[i - n_a];

		ranks[i] = doubled_rank(value, a, n_a) + doubled_rank(value, b, n_b) - 1;
		sum += i < n_a ? ranks[i] : 0;
	}
	p = n <= RANKS_EXACT_MOST ? rank_sum_exact_p(ranks, n, n_a, sum)
				  : rank_sum_normal_p(ranks, n, n_a, sum);
	free(ranks);
	return fmin(p, 1);
}

/* ---- means ---- */

struct moments moments_of(const double *values, size_t n)
{
	struct moments m = {.n = n};

	for (size_t i = 0; i < n; i++)
		m.mean += (values[i] - m.mean) / (double)(i + 1);
	for (size_t i = 0; n > 1 && i < n; i++)
		m.variance += (values[i] - m.mean) * (values[i] - m.mean) /
			      (double)(n - 1);
	return m;
}

/* The chance of a larger |t|, by the finite series of Abramowitz and Stegun, 26.7.3 and 26.7.4. */
static double student_tails(double t, size_t degrees)
{
	double angle = atan(fabs(t) / sqrt((double)degrees)), c = cos(angle), sum = 0;
	double term = degrees % 2 ? c : 1;

	for (size_t k = degrees % 2; k + 2 <= degrees; k += 2) {
		sum += term;
		term *= c * c * (double)(k + 1) / (double)(k + 2);
	}
	return fmax(1 - (degrees % 2 ? (angle + sin(angle) * sum) / M_PI_2
				     : sin(angle) * sum),
		    0);
}

static double student_error(struct moments a, struct moments b)
{
	double variance = (a.variance * (double)(a.n - 1) +
			   b.variance * (double)(b.n - 1)) /
			  (double)(a.n + b.n - 2);

	return sqrt(variance / (double)a.n + variance / (double)b.n);
}

double student_p(struct moments a, struct moments b)
{
	double off = fabs(b.mean - a.mean), error = student_error(a, b);

	if (error > 0)
		return student_tails(off / error, a.n + b.n - 2);
	return off > 0 ? 0 : 1;
}

struct interval student_interval(struct moments a, struct moments b)
{
	enum { HALVINGS = 32 };
	/* The quantile for two degrees of freedom is 4.3, and falls from there. */
	double t = 0, step = 4, half;

	for (int i = 0; i < HALVINGS; i++) {
		t += student_tails(t + step, a.n + b.n - 2) > SIGNIFICANCE ? step : 0;
		step /= 2;
	}
	half = t * student_error(a, b);
	return (struct interval){b.mean - a.mean - half, b.mean - a.mean + half};
}

/* ---- several tests ---- */

void holm_adjust(double *p, size_t n)
{
	double *raised = xcalloc(2 * n + 1, sizeof(*raised)), *given = raised + n;

	for (size_t i = 0; i < n; i++) {
		given[i] = p[i];
		for (size_t k = 0; k < n; k++)
			raised[i] += p[k] >= p[i] ? p[i] : 0;
	}
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; k < n; k++)
			if (given[k] <= given[i])
				p[i] = fmin(fmax(p[i], raised[k]), 1);
	free(raised);
}
