/* The tests and intervals against SciPy, whose results tests/data/statistics/make.py has written down. */
#include "base/statistics.h"

#include "unit.h"

#include <jansson.h>
#include <math.h>

static json_t *scipy_cases(const char *name)
{
	json_t *all = json_load_file("tests/data/statistics/scipy.json", 0, NULL);
	json_t *cases = json_incref(json_object_get(all, name));

	json_decref(all);
	ck_assert_uint_ge(json_array_size(cases), 30);
	return cases;
}

static size_t scipy_list(const json_t *one, const char *name, double *out)
{
	const json_t *list = json_object_get(one, name);

	for (size_t i = 0; i < json_array_size(list); i++)
		out[i] = json_number_value(json_array_get(list, i));
	return json_array_size(list);
}

static void expect_scipy_p(const json_t *one, const char *name, double p)
{
	double is = json_number_value(json_object_get(one, name));

	ck_assert_msg(fabs(p - is) <= is * 1e-7 + 1e-13, "%s: %g instead of %g", name, p,
		      is);
}

static void expect_scipy_interval(const json_t *one, const char *name, struct interval i)
{
	double is[2] = {0};

	(void)scipy_list(one, name, is);
	ck_assert_double_eq_tol(i.lo, is[0], 1e-4);
	ck_assert_double_eq_tol(i.hi, is[1], 1e-4);
}

static struct proportion scipy_proportion(const json_t *one, const char *name)
{
	double is[2] = {0};

	(void)scipy_list(one, name, is);
	return (struct proportion){(size_t)is[0], (size_t)is[1]};
}

TEST(counts_are_tested_as_scipy_does)
{
	json_t *cases = scipy_cases("counts");

	for (size_t i = 0; i < json_array_size(cases); i++) {
		const json_t *one = json_array_get(cases, i);
		struct proportion a = scipy_proportion(one, "a"),
				  b = scipy_proportion(one, "b");

		expect_scipy_p(one, "p", fisher_p(a, b));
		expect_scipy_p(one, "rarer", fisher_p_rarer(a, b));
		expect_scipy_interval(
			one, "wilson",
			wilson_interval((double)a.k / (double)a.n, (double)a.n));
		ck_assert_double_le(fisher_least_p(a, b), fisher_p(a, b) * 1.000001);
	}
	json_decref(cases);
}

TEST(values_are_tested_as_scipy_does)
{
	json_t *cases = scipy_cases("values");

	for (size_t i = 0; i < json_array_size(cases); i++) {
		const json_t *one = json_array_get(cases, i);
		double a[30] = {0}, b[30] = {0};
		size_t n_a = scipy_list(one, "a", a), n_b = scipy_list(one, "b", b);

		expect_scipy_p(one, "ranks", rank_sum_p(a, n_a, b, n_b));
		expect_scipy_p(one, "student",
			       student_p(moments_of(a, n_a), moments_of(b, n_b)));
		expect_scipy_interval(
			one, "interval",
			student_interval(moments_of(a, n_a), moments_of(b, n_b)));
	}
	json_decref(cases);
}

/* Example (a) of Newcombe, Statistics in Medicine 17 (1998), table II. */
TEST(the_difference_of_two_shares_has_its_published_interval)
{
	struct interval i = newcombe_interval((struct proportion){48, 80},
					      (struct proportion){56, 70});

	ck_assert_double_eq_tol(i.lo, 0.0524, 1e-4);
	ck_assert_double_eq_tol(i.hi, 0.3339, 1e-4);
}

TEST(a_corrected_p_is_never_below_that_of_a_smaller_one)
{
	double p[] = {0.04, 0.01, 0.6, 0.03, 0.01};
	const double corrected[] = {0.09, 0.05, 0.6, 0.09, 0.05};

	holm_adjust(p, ARRAY_LEN(p));
	for (size_t i = 0; i < ARRAY_LEN(p); i++)
		ck_assert_double_eq_tol(p[i], corrected[i], 1e-9);
}

TEST(a_rarer_failure_needs_more_runs)
{
	ck_assert_uint_eq(runs_to_see(1, 0.95), 1);
	ck_assert_uint_eq(runs_to_see(0.5, 0.75), 2);
	ck_assert_uint_eq(runs_to_see(0.1, 0.95), 29);
}
