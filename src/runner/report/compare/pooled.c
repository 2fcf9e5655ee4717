#include "runner/report/compare/pooled.h"

#include "base/mem.h"
#include "base/statistics.h"

#include <math.h>

/* As a share of a time or rate. A few runs can agree more closely by chance, and a smaller difference is of no interest. */
#define POOLED_RESOLUTION 0.05
/* As a share of the first variant's mean, or of the runs. A difference that is surely below it is called small. */
#define POOLED_SMALL 0.25
/* Clients retry about once a second, so times come in such steps. Two runs are often both on the same one. */
#define POOLED_STEPS_NS 3e9

void pooled_add(struct pooled_value *p, struct value v)
{
	free(v.text);
	v.text = NULL;
	if (!v.there)
		return;
	p->least = p->n ? fmin(p->least, v.at) : v.at;
	p->most = fmax(p->most, v.at);
	p->mean += (v.at - p->mean) / (double)(p->n + 1);
	p->hits += v.at > 0;
	p->unended += v.is_unended;
	p->caveat = v.caveat ? v.caveat : p->caveat;
	*GROW(p->of, p->n) = v;
}

void series_rows_release(struct series_rows *all)
{
	for (size_t i = 0; i < all->len; i++)
		for (size_t k = 0; k < SERIES_VARIANTS_MAX; k++)
			free(all->at[i].of[k].of);
	free(all->at);
}

bool series_damage_is_one_sided(const struct series_row *row, size_t variant)
{
	const struct pooled_value *a = row->of, *b = &row->of[variant];

	return row->unit == SERIES_DAMAGE && a->n && b->n && !a->hits != !b->hits;
}

/* ---- one pair ---- */

/* What the tests take of a variant. Times differ by factors, so their means are compared as logarithms. */
struct pooled_summary {
	struct proportion hits;
	struct moments plain, logarithms;
};

/* An outage of 0 may be as long as its upper bound. Caller frees. */
static double *pooled_numbers(const struct pooled_value *p, bool as_logarithms)
{
	double *all = xcalloc(p->n + 1, sizeof(*all));

	for (size_t i = 0; i < p->n; i++) {
		const struct value *v = &p->of[i];

		all[i] = as_logarithms ? log(v->at > 0 ? v->at : fmax(v->hi, 1)) : v->at;
	}
	return all;
}

static struct pooled_summary pooled_summarise(const struct pooled_value *p)
{
	double *plain = pooled_numbers(p, false), *logarithms = pooled_numbers(p, true);
	struct pooled_summary s = {
		{p->hits, p->n}, moments_of(plain, p->n), moments_of(logarithms, p->n)};

	s.plain.variance = fmax(s.plain.variance, pow(POOLED_RESOLUTION * p->mean, 2));
	s.logarithms.variance = fmax(s.logarithms.variance, pow(POOLED_RESOLUTION, 2));
	free(plain);
	free(logarithms);
	return s;
}

/* Each of the two tests of a time gets half of the significance. */
static double summaries_p(enum series_unit unit, struct pooled_summary a,
			  struct pooled_summary b)
{
	return unit == SERIES_DAMAGE ? fisher_p(a.hits, b.hits)
				     : 2 * student_p(a.logarithms, b.logarithms);
}

/* Ranks bear an outlier, but cannot decide with three runs, which Student's test can. */
static double pooled_p(const struct series_row *row, size_t variant)
{
	const struct pooled_value *a = row->of, *b = &row->of[variant];
	double p = summaries_p(row->unit, pooled_summarise(a), pooled_summarise(b));

	if (row->unit != SERIES_DAMAGE) {
		double *x = pooled_numbers(a, false), *y = pooled_numbers(b, false);

		p = fmin(p, 2 * rank_sum_p(x, a->n, y, b->n));
		free(x);
		free(y);
	}
	return fmin(p, 1);
}

static double summaries_bound(enum series_unit unit, struct pooled_summary a,
			      struct pooled_summary b)
{
	struct interval i = unit == SERIES_DAMAGE ? newcombe_interval(a.hits, b.hits)
						  : student_interval(a.plain, b.plain);

	return fmax(fabs(i.lo), fabs(i.hi));
}

static bool pooled_is_small(const struct series_row *row, double bound)
{
	return bound <= POOLED_SMALL * (row->unit == SERIES_DAMAGE ? 1 : row->of->mean);
}

/* What follows without a test; else DIFFERENCE_CHANCE. */
static enum difference pooled_plain_difference(const struct series_row *row,
					       size_t variant)
{
	const struct pooled_value *a = row->of, *b = &row->of[variant];

	if (!a->n || !b->n)
		return DIFFERENCE_NONE;
	if (a->caveat || b->caveat || (a->unended && b->unended))
		return DIFFERENCE_CAVEAT;
	if ((!a->hits && !b->hits) ||
	    (row->unit == SERIES_DAMAGE && a->hits == a->n && b->hits == b->n))
		return DIFFERENCE_SAME;
	return DIFFERENCE_CHANCE;
}

static bool pooled_is_open(const struct series_row *row, size_t variant)
{
	return pooled_plain_difference(row, variant) == DIFFERENCE_CHANCE &&
	       row->of->n > 1 && row->of[variant].n > 1;
}

static bool pooled_is_tested(const struct series_row *row, size_t variant)
{
	const struct pooled_value *a = row->of, *b = &row->of[variant];

	return pooled_is_open(row, variant) &&
	       (row->unit != SERIES_DAMAGE ||
		fisher_least_p((struct proportion){a->hits, a->n},
			       (struct proportion){b->hits, b->n}) <= SIGNIFICANCE);
}

/* A lower bound can show that an outage is longer, and nothing else. */
static void pooled_conclude(struct series_row *row, size_t variant, double p)
{
	struct pooled_value *a = row->of, *b = &row->of[variant];
	struct pooled_summary x = pooled_summarise(a), y = pooled_summarise(b);
	bool is_damage = row->unit == SERIES_DAMAGE;
	bool is_few = row->unit == SERIES_TIME && (a->n < 3 || b->n < 3);
	bool is_less = is_damage ? b->hits * a->n < a->hits * b->n
				 : y.logarithms.mean < x.logarithms.mean;
	bool is_clear = is_damage ||
			(fabs(b->mean - a->mean) > fmax(POOLED_RESOLUTION * a->mean,
							is_few ? POOLED_STEPS_NS : 0) &&
			 is_less == (b->mean < a->mean));

	b->bound = summaries_bound(row->unit, x, y);
	if (is_less ? b->unended : a->unended)
		b->difference = DIFFERENCE_CAVEAT;
	else if (p <= SIGNIFICANCE && is_clear)
		b->difference = is_less == (row->sense == SENSE_LESS) ? DIFFERENCE_BETTER
								      : DIFFERENCE_WORSE;
	else if (pooled_is_small(row, b->bound) && !a->unended && !b->unended &&
		 !series_damage_is_one_sided(row, variant))
		b->difference = DIFFERENCE_WITHIN;
}

/* ---- the table ---- */

void series_rows_judge(struct series_rows *all, size_t n_variants)
{
	double *p = xcalloc(all->len * n_variants + 1, sizeof(*p));
	size_t next = 0;

	all->tests = 0;
	for (size_t i = 0; i < all->len; i++)
		for (size_t k = 1; k < n_variants; k++)
			if (pooled_is_tested(&all->at[i], k))
				p[all->tests++] = pooled_p(&all->at[i], k);
	holm_adjust(p, all->tests);
	for (size_t i = 0; i < all->len; i++)
		for (size_t k = 1; k < n_variants; k++) {
			struct series_row *row = &all->at[i];

			row->of[k].difference = pooled_plain_difference(row, k);
			if (pooled_is_open(row, k))
				pooled_conclude(row, k,
						pooled_is_tested(row, k) ? p[next++] : 1);
		}
	free(p);
}

static struct pooled_summary summary_with_more_runs(struct pooled_summary s, size_t more)
{
	size_t n = s.hits.n + more;

	s.hits.k = (s.hits.k * n + s.hits.n / 2) / s.hits.n;
	s.hits.n = s.plain.n = s.logarithms.n = n;
	return s;
}

size_t series_runs_to_decide(const struct series_rows *all, const struct series_row *row,
			     size_t variant)
{
	double tests = (double)all->tests + !pooled_is_tested(row, variant);
	struct pooled_summary a, b;

	if (!pooled_is_open(row, variant))
		return 0;
	a = pooled_summarise(row->of);
	b = pooled_summarise(&row->of[variant]);
	for (size_t more = 1; a.hits.n + more <= SERIES_RUNS_MAX / 2; more++) {
		struct pooled_summary x = summary_with_more_runs(a, more),
				      y = summary_with_more_runs(b, more);

		if (summaries_p(row->unit, x, y) * tests <= SIGNIFICANCE ||
		    pooled_is_small(row, summaries_bound(row->unit, x, y)))
			return more;
	}
	return 0;
}
