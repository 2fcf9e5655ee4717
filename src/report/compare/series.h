/*
 * series.h - runs in variants: the values of each variant with their spread, compared with those of the first one.
 *
 * Values and differences are those of compare.h. Rules: docs/reference/series.md.
 * Owner: the caller; run_series_close(). Threads: one.
 */
#ifndef REPORT_COMPARE_SERIES_H
#define REPORT_COMPARE_SERIES_H

#include "report/compare/compare.h"
#include "report/render/tree.h"

enum { SERIES_VARIANTS_MAX = 26, SERIES_RUNS_MAX = 200 };

struct series_variant {
	char letter;
	/* its letter, and the settings that not all variants have */
	char *label;
	/* within those of the series */
	const struct loaded_run *runs;
	size_t len;
};

struct run_series {
	struct loaded_run *runs;
	size_t len;
	struct series_variant variants[SERIES_VARIANTS_MAX];
	size_t n_variants;
	/* "B2": runs that ended before their last phase, or cannot be read */
	struct text_list unfinished;
};

/* "DIR/B2", for variant 1 in round 1. Caller frees. */
char *series_run_dir(const char *dir, size_t variant, size_t round);
bool dir_has_series(const char *dir);

/* It may have no run. */
void run_series_open(struct run_series *s, const char *dir, unsigned rigour);
void run_series_close(struct run_series *s);

/* The places of the setting of `which_role`, in the order of the variants. */
static const char *const series_roles[] = {"brokers", "controllers"};

/* What a series says to `which_role`. The first two are indices of series_roles. */
enum role_answer {
	ROLE_IS_BROKERS,
	ROLE_IS_CONTROLLERS,
	ROLE_IS_EITHER,
	ROLE_IS_NEITHER,
	ROLE_IS_OPEN,
	ROLE_NOT_ASKED
};
/* *out_setting is "NAME=VALUE", borrowed from the series, unless the role was not asked for. */
enum role_answer run_series_role(const struct run_series *s, const char **out_setting);

/* Fail before inconclusive before pass; an unfinished run is inconclusive. With `which_role`, it passes if it has found the role. */
enum verdict run_series_verdict(const struct run_series *s);

/* The values of one number in the runs of a variant. */
struct pooled_value {
	/* Their mean, and the interval that another variant must stay clear of. It has no text. */
	struct value mean;
	double least, most;
	size_t n;
};

enum series_unit { SERIES_TIME, SERIES_OUTAGE, SERIES_RATE, SERIES_DAMAGE };
struct pooled_value values_pool(const struct value *all, size_t n, enum series_unit unit);
enum difference pooled_difference(const struct pooled_value *first,
				  const struct pooled_value *other, enum sense sense);

struct series_row {
	struct message what;
	enum series_unit unit;
	enum sense sense;
	struct pooled_value of[SERIES_VARIANTS_MAX];
};

struct series_rows {
	struct series_row *at;
	size_t len;
};
struct series_rows run_series_rows(const struct run_series *s);
void series_rows_release(struct series_rows *all);
bool run_series_is_worse(const struct run_series *s);

/* series_report.c: verdicts, table, chart and conclusion of a series with at least one run. */
void run_series_tell(const struct run_series *s, enum lang lang, struct tree *out);

#endif
