/*
 * ci.h - reports for build servers and spreadsheets: JUnit XML, TAP 13, CSV.
 *
 * docs/reference/reports.md describes their content. Names from users' files cannot become markup, commands or formulas.
 */
#ifndef REPORT_CI_CI_H
#define REPORT_CI_CI_H

#include "runner/report/loaded_run.h"
#include "runner/report/series_state.h"

/* Is a series a test of its own? It is if its runs are not all of it. *out is the verdict of that test. */
static inline bool series_is_a_test(const struct report_request *t, enum verdict *out)
{
	if (!t->state || (t->state->is_finished && t->len))
		return false;
	*out = t->len ? VERDICT_INCONCLUSIVE : t->state->verdict;
	return true;
}

/* A suite per phase and one for the whole run, a case per expectation; inconclusive is an error. */
report_fn report_junit;

/* A test point per expectation; if it does not pass, it is "not ok" with expected and observed values. */
report_fn report_tap;

/* A row per workload and bucket of time. */
report_fn report_csv;
/* Its columns as a Markdown table, for docs/reference/reports.md. */
void report_csv_reference(struct strbuf *out);

#endif
