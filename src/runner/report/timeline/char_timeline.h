/*
 * char_timeline.h - the rows of the timeline (timeline_rows.h) as characters.
 *
 * A cell covers `cell_ns` and shows the worst state in this time, so that a short outage is always
 * visible.
 */
#ifndef REPORT_TIMELINE_CHAR_TIMELINE_H
#define REPORT_TIMELINE_CHAR_TIMELINE_H

#include "base/strbuf.h"
#include "runner/report/timeline/timeline_rows.h"

struct char_timeline {
	const struct findings *f;
	/* The start of the first cell. */
	int64_t from_ns;
	int64_t cell_ns;
	size_t cells;
};

/* A strip of at most `columns` (> 0) cells over the measurement; the cell is a round length. */
struct char_timeline char_timeline_fit(const struct findings *f, size_t columns);

/* Appends seconds, at every tenth cell. */
void char_timeline_axis(const struct char_timeline *s, struct strbuf *out);

/*
 * Appends a character per cell. Phases: the number where one begins; '+': past 9, or several.
 * Controller: the last digit of its id; '-': none. Counts: the smallest; '?': no broker responded.
 */
void char_timeline_row(const struct char_timeline *s, enum row_kind kind, size_t index,
		       struct strbuf *out);

/* The bar that a cell shows; NULL: none. */
const struct row_bar *char_timeline_bar(const struct char_timeline *s,
					const struct timeline_row *r, size_t cell);

/* "█ available  ░ unavailable". Caller frees. */
char *char_timeline_legend(const struct legend *l, enum lang lang);

/* All rows with their labels. The caller frees both texts. */
struct char_chart {
	/* 0: nothing was measured. */
	size_t cells;
	int64_t cell_ns;
	char *lines, *legend;
};
/* Below the rows stand the actions, each with a mark at its time. */
struct char_chart char_chart_make(const struct findings *f, size_t indent, size_t width,
				  enum lang lang);

#endif
