/*
 * text.h - what the text report and the last screen share. Private to report/.
 *
 * Owner: report_text(), report_text_short(). Threads: one. Fails: never.
 */
#ifndef REPORT_TEXT_TEXT_H
#define REPORT_TEXT_TEXT_H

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

/* "PASS  minority-outage: ...", behind an empty line. */
void text_verdict(const struct text *t);

#define TEXT_PARAGRAPH(t, ...) (void)tree_add((t)->tree, BLOCK_ITEM, __VA_ARGS__)

/* short_timeline.c */
void short_print_timeline(const struct text *t);

#endif
