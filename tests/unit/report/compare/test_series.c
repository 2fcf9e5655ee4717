/* When two variants differ. */
#include "report/compare/series.h"

#include "base/rng.h"

#include "unit.h"

static struct pooled_value pooled(const double *at, size_t n, enum series_unit unit)
{
	struct value all[5];

	for (size_t i = 0; i < n; i++)
		all[i] = (struct value){true, at[i], at[i], at[i], NULL, NULL};
	return values_pool(all, n, unit);
}

static const struct {
	double first[3], other[3];
	size_t n;
	enum series_unit unit;
	enum difference is;
} series_pairs[] = {
	{{12.7, 12.2}, {6.1, 6.9}, 2, SERIES_TIME, DIFFERENCE_BETTER},
	{{6, 7, 6.5}, {12, 10, 13}, 3, SERIES_TIME, DIFFERENCE_WORSE},
	{{9, 10}, {11, 12}, 2, SERIES_TIME, DIFFERENCE_WITHIN},
	{{10, 10}, {10.5, 10.5}, 2, SERIES_TIME, DIFFERENCE_WITHIN},
	{{8.64, 8.68}, {7.72, 7.74}, 2, SERIES_TIME, DIFFERENCE_WITHIN},
	{{0, 0, 0}, {1.1e9, 1.1e9, 1.1e9}, 3, SERIES_OUTAGE, DIFFERENCE_WITHIN},
	{{0, 0, 0}, {2e9, 2e9, 2e9}, 3, SERIES_OUTAGE, DIFFERENCE_WORSE},
	{{12}, {6}, 1, SERIES_TIME, DIFFERENCE_CHANCE},
	{{3, 400}, {0, 0}, 2, SERIES_DAMAGE, DIFFERENCE_BETTER},
	{{3, 0, 400}, {0, 0, 0}, 3, SERIES_DAMAGE, DIFFERENCE_WITHIN},
};

LOOP_TEST(a_difference_must_exceed_the_spread, ARRAY_LEN(series_pairs))
{
	struct pooled_value a = pooled(series_pairs[_i].first, series_pairs[_i].n,
				       series_pairs[_i].unit),
			    b = pooled(series_pairs[_i].other, series_pairs[_i].n,
				       series_pairs[_i].unit);

	ck_assert_int_eq(pooled_difference(&a, &b, SENSE_LESS), series_pairs[_i].is);
}

TEST(a_doubtful_run_leaves_its_variant_unjudged)
{
	const struct value runs[] = {{true, 0, 0, 0, NULL, "not all were verified"},
				     {.there = true}};
	struct pooled_value a = pooled((const double[]){5, 6}, 2, SERIES_DAMAGE),
			    b = values_pool(runs, 2, SERIES_DAMAGE);

	ck_assert_int_eq(pooled_difference(&a, &b, SENSE_LESS), DIFFERENCE_CAVEAT);
}

/* Outages between 7 and 13 s, as after a crash. */
RANGE_TEST(a_variant_rarely_differs_from_itself, 2, 6)
{
	enum { TRIALS = 10000 };
	int differences = 0;
	struct rng rng;

	rng_init(&rng, 1, "series");
	for (int trial = 0; trial < TRIALS; trial++) {
		struct pooled_value a, b;
		double at[10];

		for (size_t i = 0; i < ARRAY_LEN(at); i++)
			at[i] = 7 + (double)(rng_next(&rng) % 6000) / 1000;
		a = pooled(at, (size_t)_i, SERIES_TIME);
		b = pooled(at + 5, (size_t)_i, SERIES_TIME);
		differences += pooled_difference(&a, &b, SENSE_LESS) >= DIFFERENCE_BETTER;
	}
	ck_assert_int_lt(differences, TRIALS * (_i == 2 ? 4 : 2) / 100);
}

/* The verdicts of two runs on the brokers and two on the controllers: pass, fail, inconclusive. */
static const struct {
	const char *runs;
	bool asks;
	enum role_answer answer;
	enum verdict verdict;
} role_series[] = {
	{"ffpp", true, ROLE_IS_CONTROLLERS, VERDICT_PASS},
	{"ppff", true, ROLE_IS_BROKERS, VERDICT_PASS},
	{"pppp", true, ROLE_IS_EITHER, VERDICT_INCONCLUSIVE},
	{"ffff", true, ROLE_IS_NEITHER, VERDICT_FAIL},
	{"fppp", true, ROLE_IS_OPEN, VERDICT_INCONCLUSIVE},
	{"iipp", true, ROLE_IS_OPEN, VERDICT_INCONCLUSIVE},
	{"fp", true, ROLE_IS_OPEN, VERDICT_INCONCLUSIVE},
	{"ffpp", false, ROLE_NOT_ASKED, VERDICT_FAIL},
};

LOOP_TEST(a_role_is_named_only_if_all_runs_agree, ARRAY_LEN(role_series))
{
	static char on_brokers[] = "brokers:a=1", on_controllers[] = "controllers:a=1";
	static struct loaded_run runs[4];
	char *sets[] = {on_brokers, on_controllers};
	const char *verdicts = role_series[_i].runs, *setting;
	size_t each = strlen(verdicts) / 2;
	struct run_series s = {.runs = runs,
			       .len = 2 * each,
			       .variants = {{.runs = runs, .len = each},
					    {.runs = runs + each, .len = each}},
			       .n_variants = 2};

	for (size_t i = 0; i < s.len; i++) {
		runs[i].run.header.plan.asks_role = role_series[_i].asks;
		runs[i].run.header.plan.sets = (struct text_list){
			.items = &sets[i / each], .len = 1};
		runs[i].v.overall = verdicts[i] == 'p'   ? VERDICT_PASS
				    : verdicts[i] == 'f' ? VERDICT_FAIL
							 : VERDICT_INCONCLUSIVE;
	}
	ck_assert_int_eq(run_series_role(&s, &setting), role_series[_i].answer);
	ck_assert_int_eq(run_series_verdict(&s), role_series[_i].verdict);
}
