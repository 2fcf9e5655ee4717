/*
 * text.h - what the text report and the last screen share. Private to report/.
 *
 * Owner: report_text(), report_text_short(). Threads: one. Fails: never.
 */
#ifndef REPORT_TEXT_TEXT_H
#define REPORT_TEXT_TEXT_H

#include "runner/report/sections/section_list.h"
#include "runner/report/text/text_report.h"
#include "runner/report/timeline/char_timeline.h"

enum { INDENT = 2 };

struct text {
	const struct findings *f;
	const struct verdicts *v;
	const struct plan *plan;
	size_t width;
	struct tree *tree;
};

/* The verdict behind an empty line, and the first `n` of its findings and fixes. `name`: of the scenario, or NULL. */
void text_verdict(const struct text *t, const char *name,
		  const struct sentences *findings, size_t n);

#define TEXT_PARAGRAPH(t, ...) (void)tree_add((t)->tree, BLOCK_ITEM, __VA_ARGS__)

/* short_timeline.c */
void short_print_timeline(const struct text *t, size_t cluster_rows);

/* short_cluster.c: the first rows of these: nodes that are down, the controller, in-sync replicas. */
enum { CLUSTER_ROWS = 3 };
void short_print_cluster(const struct char_timeline *s, size_t label_width,
			 size_t most_rows, struct strbuf *out);

#endif
