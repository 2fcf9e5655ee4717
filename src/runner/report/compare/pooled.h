/*
 * pooled.h - a table of values that were measured in several runs of each variant, and what differs from the first variant.
 *
 * Rules: docs/reference/series.md. Pure. Owner: the caller; series_rows_release(). Threads: any. Fails: never.
 */
#ifndef REPORT_COMPARE_POOLED_H
#define REPORT_COMPARE_POOLED_H

#include "runner/report/compare/compare.h"

enum { SERIES_VARIANTS_MAX = 26, SERIES_RUNS_MAX = 200 };

/* Of damage, only the number of runs that have it is compared: its amount depends on the moment of a fault. */
enum series_unit { SERIES_TIME, SERIES_RATE, SERIES_DAMAGE };

/* The values of one number in the runs of a variant. */
struct pooled_value {
	/* without their texts */
	struct value *of;
	size_t n;
	double mean, least, most;
	/* the runs in which it is above 0, and those in which it is only a lower bound */
	size_t hits, unended;
	/* of one of the runs; or NULL */
	const char *caveat;

	/* Against the first variant. DIFFERENCE_CHANCE: undecided. */
	enum difference difference;
	/* With DIFFERENCE_WITHIN: how large it can be at most; of damage, as a share of the runs. */
	double bound;
};

struct series_row {
	struct message what;
	enum series_unit unit;
	enum sense sense;
	struct pooled_value of[SERIES_VARIANTS_MAX];
};

struct series_rows {
	struct series_row *at;
	size_t len;
	/* the number of comparisons that the correction is for */
	size_t tests;
};

/* Takes the text. A value that is not there is left out. */
void pooled_add(struct pooled_value *p, struct value v);
/* Fills `difference` and `bound` of all variants but the first. */
void series_rows_judge(struct series_rows *all, size_t n_variants);
void series_rows_release(struct series_rows *all);

/* How many more runs of each variant would decide, if they were like those so far. 0: more than a series can have. */
size_t series_runs_to_decide(const struct series_rows *all, const struct series_row *row,
			     size_t variant);

/* Has one of the two damage in some runs, and the other in none? */
bool series_damage_is_one_sided(const struct series_row *row, size_t variant);

#endif
