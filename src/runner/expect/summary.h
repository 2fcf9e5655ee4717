/*
 * summary.h - what every output says first about a run: its headline figures, why expectations are undecided, and where
 * a pass ends. verdicts_make() computes it once. Reports, series and hunts print it, and add up nothing themselves.
 *
 * Pure. Owner: the verdicts; expectations and outages are borrowed. Threads: const. Fails: never.
 */
#ifndef EXPECT_SUMMARY_H
#define EXPECT_SUMMARY_H

#include "base/codes.h"
#include "runner/analyse/findings/findings.h"

struct expect_result;
struct verdicts;

/* FIGURE_FAILURE is what a failed expectation has measured, unless another figure is that very number. */
enum figure_kind { FIGURE_FAILURE, FIGURE_OUTAGE, FIGURE_LOST, FIGURE_DUPLICATED };

enum figure_state {
	FIGURE_MEASURED,
	/* More may have happened, as in an outage that had not ended. */
	FIGURE_AT_LEAST,
	/* It has no value. No output may turn it into "none" or 0. */
	FIGURE_NOT_RECORDED,
};

struct figure {
	enum figure_kind kind;
	enum figure_state state;
	/* The expectation that has failed by it; else NULL. */
	const struct expect_result *failure;
	/* Times are in ns. The true value differs by at most `bar`. */
	double value, bar;
	/* "longest outage", "8.91 s ± 20 ms", and "checkout, payments/0, +8.11 s". If it was not recorded, the last says why. */
	struct message what, text, whose;
	/* Of the outage of a workload; else NULL. */
	const struct window *window;
};

/* One reason, and the expectations that it has left undecided. */
struct cause {
	/* The first of them, which has the reason and its code. */
	const struct expect_result *first;
	size_t count;
	/* "at most 0 records lost"; of several their kinds: "`lost`, `outage` (3×)" */
	struct message prevented;
	/* The run ended before its first fault, so that nothing could be decided. Its verdict says why, and lists nothing. */
	bool has_ended_run;
};

struct summary {
	/* Those that decided a FAIL come first, the worst one before the others. */
	struct figure *figures;
	size_t n_figures;
	struct cause *causes;
	size_t n_causes;
	/* From the account of analyse/coverage: "up to topic orders", and "not checked: ..."; each may be none. */
	struct message reach, unchecked;
};

/* Sets v->summary, once each expectation has its verdict. */
void summary_make(struct verdicts *v, const struct findings *f);
void summary_release(struct summary *s);

/* NULL: nothing in the run has such a figure, as a run without producers has no lost records. */
const struct figure *summary_figure(const struct summary *s, enum figure_kind kind);

/* NULL: the expectation was decided. */
const struct cause *summary_cause_of(const struct summary *s,
				     const struct expect_result *j);
/* Is this English text a part of the verdict's sentence; or of that or the causes below it? Then others leave it out.
 * The second also takes NULL for `v`, and then says no. */
bool sentence_states(const struct verdicts *v, const char *text);
bool summary_states(const struct verdicts *v, const char *text);

/* "up to topic orders; not checked: the rows in table totals"; or none. */
struct message summary_boundary(const struct summary *s);

/* Adds it to the boundaries of other runs, unless they have it. */
void summary_list_boundary(const struct summary *s, struct text_list *all);

/* ---- summary_figures.c ---- */
void summary_add_figures(struct verdicts *v, const struct findings *f);

#endif
