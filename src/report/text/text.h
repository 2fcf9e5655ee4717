/*
 * text.h - data and functions that the sections of the text report share. Private to report/.
 *
 * Each section appends its text to `out`. Owner: report_text(). Threads: one. Fails: never.
 */
#ifndef REPORT_TEXT_TEXT_H
#define REPORT_TEXT_TEXT_H

#include "base/format.h"
#include "report/render/layout.h"
#include "report/sections/sentences.h"
#include "report/text/text_report.h"

enum { INDENT = 2 };

struct text {
	const struct findings *f;
	const struct plan *plan;
	const struct text_style *style;
	size_t width;
	struct strbuf *out;
};

#define RED    "\033[31m"
#define GREEN  "\033[32m"
#define YELLOW "\033[33m"
#define BOLD   "\033[1m"
#define PLAIN  "\033[0m"

struct text text_begin(const struct findings *f, const struct text_style *style,
		       struct strbuf *out);

const char *text_verdict_colour(enum verdict v);
/* "PASS  minority-outage: ..." */
void text_verdict(const struct text *t, const struct verdicts *v);

/* The colour, or "" if the output has none. */
const char *text_paint(const struct text *t, const char *colour);

/* "+10.31 s" since the first phase began; "never". */
#define WHEN(t, at) ELAPSED_TEXT(at, (t)->f->begin_ns)

void text_heading(const struct text *t, const char *title, const char *explained);
void text_table(const struct text *t, struct table *table, size_t indent);

/* One paragraph, indented; further lines a little more. */
void text_paragraph(const struct text *t, size_t indent, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* A paragraph each. Takes them. */
void text_sentences(const struct text *t, size_t indent, struct sentences all);

const char *text_node(const struct text *t, int32_t id);

/* Bulk workloads have neither windows nor shares: they have their own section. */
bool text_any_has_due_times(const struct text *t);

/* windows.c, served.c */
void text_windows(const struct text *t);
void text_availability(const struct text *t);
void text_perf(const struct text *t); /* nothing where no workload is one */
void text_reconciliation(const struct text *t);

/* Of the last screen: workloads that are listed, and short_timeline.c. */
enum { ROWS_SHOWN = 8 };
void short_print_timeline(const struct text *t);

#endif
