/*
 * series.h - runs in variants: the values of each variant with their spread, compared with those of the first one.
 *
 * Values and differences are those of compare.h. Rules: docs/reference/series.md.
 * Owner: the caller; run_series_close(). Threads: one.
 */
#ifndef REPORT_COMPARE_SERIES_H
#define REPORT_COMPARE_SERIES_H

#include "model/plan/shard.h"
#include "runner/report/compare/pooled.h"
#include "runner/report/render/tree.h"

struct series_variant {
	char letter;
	/* its letter, and the settings that not all variants have */
	char *label;
	/* within those of the series */
	const struct loaded_run *runs;
	size_t len;
	/* further runs of it */
	size_t unfinished;
};

struct run_series {
	char *scenario;
	struct loaded_run *runs;
	size_t len;
	struct series_variant variants[SERIES_VARIANTS_MAX];
	size_t n_variants;
	/* "B2": runs that have not begun, ended before their last phase, or cannot be read */
	struct text_list unfinished;
	/* "2/4": parts of the series that are in none of its folders */
	struct text_list missing_shards;
	/* The first one is the verdict. */
	struct series_rows rows;
};

/* "DIR/B2", for variant 1 in round 1. Caller frees. */
char *series_run_dir(const char *dir, size_t variant, size_t round);

/* Marks the folder as a part of a series. */
int series_save_shard(const char *dir, struct shard shard, struct err *e);

struct series_source {
	const char *const *dirs;
	size_t len;
	unsigned rigour;
	/* Only this variant is read beside the first; 0: all. */
	size_t only;
};

/* It may have no run. Fails if the folders are not of one series, or a plan is damaged. The caller closes it in any case. */
int run_series_open(struct run_series *s, struct series_source from, struct err *e);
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

/* For a pipeline: fail if a variant is worse than the first, and inconclusive if runs are missing to say that it is not. */
enum verdict run_series_regression(const struct run_series *s);

/* ---- series_report.c ---- */

/* "passed 5 of 6", or the answer to `which_role`. The others need a series with at least one run. */
struct message run_series_outcome(const struct run_series *s);

/* The verdicts of the variants, and the table. */
void run_series_tell_runs(const struct run_series *s, enum lang lang, struct tree *out);
void run_series_tell_table(const struct run_series *s, enum lang lang, struct tree *out);
/* What differs, and the verdict. */
void run_series_tell_result(const struct run_series *s, enum lang lang, struct tree *out);
/* "WORSE: p99 of writer; undecided: ..." */
struct message run_series_conclusion(const struct run_series *s, size_t variant);
struct message series_number(enum series_unit unit, double value);

/* ---- series_chart.c: a dot for each run ---- */

/* Of the row that differs most, in characters. */
void run_series_tell_dots(const struct run_series *s, enum lang lang, struct tree *out);
/* Of the rows that are not 0, as a standalone SVG. False: there is none. */
bool run_series_draw(const struct run_series *s, enum lang lang, struct strbuf *out);

#endif
