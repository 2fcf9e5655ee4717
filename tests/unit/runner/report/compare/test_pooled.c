/* When two variants differ: examples, and simulated series of the outages and losses that real clusters have shown. */
#include "runner/report/compare/pooled.h"

#include "base/mem.h"
#include "base/rng.h"
#include "unit.h"

#include <math.h>

static struct series_rows table;
static struct rng dice;

static void teardown(void)
{
	series_rows_release(&table);
	table = (struct series_rows){0};
}

static struct series_row *add_row(enum series_unit unit)
{
	struct series_row *row = GROW(table.at, table.len);

	*row = (struct series_row){.unit = unit, .sense = SENSE_LESS};
	return row;
}

/* An outage below one second is not seen. */
static struct value seconds(double s)
{
	return (struct value){.there = true,
			      .at = s * 1e9,
			      .lo = fmax(s - 0.1, 0) * 1e9,
			      .hi = (s > 0 ? s + 0.1 : 1) * 1e9};
}

static const struct {
	double first[3], other[3];
	size_t n;
	enum series_unit unit;
	enum difference is;
} pairs[] = {
	{{12.7, 12.2}, {6.1, 6.9}, 2, SERIES_TIME, DIFFERENCE_BETTER},
	{{6, 7, 6.5}, {12, 10, 13}, 3, SERIES_TIME, DIFFERENCE_WORSE},
	{{9, 10}, {11, 12}, 2, SERIES_TIME, DIFFERENCE_CHANCE},
	{{10, 10, 10}, {10.5, 10.5, 10.5}, 3, SERIES_TIME, DIFFERENCE_WITHIN},
	{{8.64, 8.68}, {7.72, 7.74}, 2, SERIES_TIME, DIFFERENCE_CHANCE},
	{{0, 0, 0}, {1.1, 1.1, 1.1}, 3, SERIES_TIME, DIFFERENCE_CHANCE},
	{{0, 0, 0}, {2, 2, 2}, 3, SERIES_TIME, DIFFERENCE_WORSE},
	{{0.079, 0.08}, {17.8, 18.9}, 2, SERIES_TIME, DIFFERENCE_WORSE},
	{{0, 0}, {0, 0}, 2, SERIES_TIME, DIFFERENCE_SAME},
	{{12}, {6}, 1, SERIES_TIME, DIFFERENCE_CHANCE},
	{{0, 0, 0}, {219, 0, 219}, 3, SERIES_DAMAGE, DIFFERENCE_CHANCE},
	{{3, 9}, {400, 1}, 2, SERIES_DAMAGE, DIFFERENCE_SAME},
};

SUITE(.teardown = teardown, .timeout = 120);

LOOP_TEST(a_pair_gets_its_answer, ARRAY_LEN(pairs))
{
	struct series_row *row = add_row(pairs[_i].unit);

	for (size_t i = 0; i < pairs[_i].n; i++) {
		pooled_add(&row->of[0], seconds(pairs[_i].first[i]));
		pooled_add(&row->of[1], seconds(pairs[_i].other[i]));
	}
	series_rows_judge(&table, 2);
	ck_assert_int_eq(row->of[1].difference, pairs[_i].is);
}

TEST(the_runs_that_are_said_to_be_missing_decide)
{
	struct series_row *row = add_row(SERIES_DAMAGE);

	for (size_t n = 1; n <= 4; n++) {
		pooled_add(&row->of[0], seconds(0));
		pooled_add(&row->of[1], seconds(200));
		series_rows_judge(&table, 2);
		ck_assert(series_damage_is_one_sided(row, 1));
		ck_assert_int_eq(row->of[1].difference,
				 n < 4 ? DIFFERENCE_CHANCE : DIFFERENCE_WORSE);
		if (n == 2 || n == 3)
			ck_assert_uint_eq(series_runs_to_decide(&table, row, 1), 4 - n);
	}
}

LOOP_TEST(a_doubtful_or_unended_value_is_not_better, 2)
{
	struct series_row *row = add_row(SERIES_TIME);
	struct value shorter = seconds(3);

	shorter.caveat = _i ? "cut off" : NULL;
	shorter.is_unended = !_i;
	for (int i = 0; i < 5; i++) {
		pooled_add(&row->of[0], seconds(30));
		pooled_add(&row->of[1], shorter);
	}
	series_rows_judge(&table, 2);
	ck_assert_int_eq(row->of[1].difference, DIFFERENCE_CAVEAT);
}

/* ---- simulations ---- */

enum { TRIALS = 1000 };
enum { ROW_FAILED, ROW_LOST, ROW_OUTAGE, ROW_P50, ROW_P99 };
static const size_t repeats[] = {2, 3, 5, 10, 21};

static double between(double a, double b)
{
	return a + (b - a) * (double)rng_below(&dice, 1000000) / 1e6;
}

/* A killed node is out for about its session, and for longer in the third of the runs in which it is the controller.
 * A session of 0 stands for a stopped node: no outage, or one or two backoffs. */
static double draw_outage(double session)
{
	double r = between(0, 1);

	if (session > 0)
		return session + (r < 1. / 3 ? between(3, 5) : between(-2, 1));
	return r < 0.5 ? 0 : r < 0.85 ? 1.1 : 2.1;
}

struct variant {
	double session, loses;
};

static void draw_run(size_t variant, struct variant v)
{
	double outage = v.session < 0 ? 0 : draw_outage(v.session),
	       lost = between(0, 1) < v.loses;

	pooled_add(&table.at[ROW_FAILED].of[variant], seconds(lost));
	pooled_add(&table.at[ROW_LOST].of[variant], seconds(lost));
	pooled_add(&table.at[ROW_OUTAGE].of[variant], seconds(outage));
	pooled_add(&table.at[ROW_P50].of[variant], seconds(between(0.03, 0.06)));
	pooled_add(&table.at[ROW_P99].of[variant],
		   seconds(outage * 0.9 + between(0.05, 0.2)));
}

/* In how many of 100 series this row differs; -1: any row. */
static double percent_different(struct variant a, struct variant b, size_t n, int row)
{
	int different = 0;

	rng_init(&dice, n, "series");
	for (int trial = 0; trial < TRIALS; trial++) {
		bool is = false;

		for (int i = ROW_FAILED; i <= ROW_P99; i++)
			(void)add_row(i <= ROW_LOST ? SERIES_DAMAGE : SERIES_TIME);
		for (size_t i = 0; i < n; i++) {
			draw_run(0, a);
			draw_run(1, b);
		}
		series_rows_judge(&table, 2);
		for (int i = ROW_FAILED; i <= ROW_P99; i++)
			is |= (row < 0 || i == row) &&
			      table.at[i].of[1].difference >= DIFFERENCE_BETTER;
		different += is;
		teardown();
	}
	(void)printf(
		"series: session %g against %g, losses %g against %g, %zu runs: %.1f %% differ\n",
		a.session, b.session, a.loses, b.loses, n, 100. * different / TRIALS);
	return 100. * different / TRIALS;
}

static const struct variant equal_variants[] = {{9, 0}, {9, 0.5}, {0, 0}};

LOOP_TEST(equal_variants_differ_in_at_most_5_percent_of_the_tables,
	  ARRAY_LEN(equal_variants))
{
	for (size_t i = 0; i < ARRAY_LEN(repeats); i++)
		ck_assert_double_le(percent_different(equal_variants[_i],
						      equal_variants[_i], repeats[i], -1),
				    5);
}

static const struct {
	struct variant a, b;
	int row;
	/* with so many runs, in so many of 100 series */
	size_t runs;
	double least;
} different_variants[] = {
	{{9, 0}, {4, 0}, ROW_OUTAGE, 10, 85},
	{{9, 0}, {9, 0.8}, ROW_LOST, 10, 85},
	/* no outage against about 12 s */
	{{-1, 0}, {11, 0}, ROW_OUTAGE, 3, 99},
};

LOOP_TEST(more_runs_find_a_difference_more_often, ARRAY_LEN(different_variants))
{
	double before = 0;

	for (size_t i = 0; i < ARRAY_LEN(repeats); i++) {
		double found = percent_different(different_variants[_i].a,
						 different_variants[_i].b, repeats[i],
						 different_variants[_i].row);

		ck_assert_double_ge(found, before);
		if (repeats[i] == different_variants[_i].runs)
			ck_assert_double_ge(found, different_variants[_i].least);
		before = found;
	}
}

LOOP_TEST(two_single_runs_of_one_scenario_are_within_the_tolerance, 2)
{
	rng_init(&dice, 1, "runs");
	for (int trial = 0; trial < TRIALS; trial++) {
		struct value both[] = {seconds(draw_outage(9 * _i)),
				       seconds(draw_outage(9 * _i))};

		ck_assert_int_lt(
			compared_difference(&(struct compared){NULL, SENSE_LESS, both,
							       COMPARE_USUAL_TOLERANCE},
					    1),
			DIFFERENCE_BETTER);
	}
}
