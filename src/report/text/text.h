/*
 * text.h - data and functions that the sections of the text report and of the last screen share. Private to report/.
 *
 * Each section adds its blocks to `tree`. Owner: report_text(), report_text_short(). Threads: one. Fails: never.
 */
#ifndef REPORT_TEXT_TEXT_H
#define REPORT_TEXT_TEXT_H

#include "base/format.h"
#include "report/sections/section_list.h"
#include "report/text/text_report.h"

enum { INDENT = 2 };

struct text {
	const struct findings *f;
	const struct verdicts *v;
	const struct plan *plan;
	size_t width;
	struct tree *tree;
};

enum style verdict_style(enum verdict v);
/* "PASS  minority-outage: ...", behind an empty line. */
void text_verdict(const struct text *t);

/* "+10.31 s" since the first phase began; "never". */
#define WHEN(t, at) ELAPSED_TEXT(at, (t)->f->begin_ns)

/* Begins a section, which tree_close() ends. `explained` may be NULL. */
void text_heading(const struct text *t, const char *title, const char *explained);
#define TEXT_PARAGRAPH(t, ...) (void)tree_add((t)->tree, BLOCK_ITEM, __VA_ARGS__)
/* Takes them. */
void text_sentences(const struct text *t, struct sentences all);
/* Takes the cells. They are the first `shown` of `all` things. */
void text_table_of(const struct text *t, struct table *table, size_t shown, size_t all);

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
