/*
 * text_report.h - findings and verdict as text for a terminal.
 *
 * Pure functions of their input: the same run directory gives the same bytes. Times are shown
 * as seconds since the first phase began ("+10.31 s").
 */
#ifndef REPORT_TEXT_TEXT_REPORT_H
#define REPORT_TEXT_TEXT_REPORT_H

#include "base/strbuf.h"
#include "runner/expect/verdict.h"

struct text_style {
	bool colour;
	int width; /* columns of the terminal; 0: 100 */
	/* The run directory, if the screen is to name the reports in it; else NULL. */
	const char *dir;
};

/* The whole report. Appends. */
void report_text(const struct findings *f, const struct verdicts *v,
		 const struct text_style *style, struct strbuf *out);

/* The same in short: what happened, timeline, records. The verdict and its
 * findings come last, so that a terminal of 24 lines shows them. Appends. */
void report_text_short(const struct findings *f, const struct verdicts *v,
		       const struct text_style *style, struct strbuf *out);

#endif
