/*
 * lane.h - one row of the timeline: bars on the time axis, and a cell for the value at an instant.
 *
 * Bars are placed by the style sheet from --a and --b (seconds) and the timeline's --from and --span, so that
 * zooming moves nothing but those two.
 * Owner: the caller; lane_write() empties it. Threads: one. Fails: never.
 */
#ifndef REPORT_HTML_LANE_H
#define REPORT_HTML_LANE_H

#include "runner/report/html/html.h"
#include "runner/report/timeline/timeline_rows.h"

enum {
	LANE_BARS =
		400 /* where there are more, neighbours are joined and the worst of them is shown */
};

struct bar {
	int64_t from_ns, to_ns;
	int rank;           /* the greater the worse */
	const char *class;  /* of the style sheet */
	char *text;         /* in it, and at an instant */
	char *anchor;       /* what it leads to; NULL: nothing */
	const char *styled; /* the text of a message with its styles; NULL: it has none */
};

struct lane {
	struct bar *bars;
	size_t len;
};

/* Nothing where it is empty or outside the measurement. Returns the bar, valid until the next one; NULL. */
struct bar *lane_add(const struct page *p, struct lane *l, int64_t from_ns, int64_t to_ns,
		     int rank, const char *class, const char *fmt, ...) PRINTF_LIKE(7, 8);

/* The class of a look in the style sheet. */
const char *lane_class(enum bar_look look);

/* A bar for each of the row's, in their order. */
struct lane lane_of_row(const struct page *p, const struct timeline_row *r);

/* `kind`: class of the row; `sub`: what the name is of, NULL: nothing. */
void lane_write(const struct page *p, struct lane *l, const char *kind, const char *name,
		const char *sub);

/* The parts of it, for rows that hold something else than bars. */
void lane_begin(const struct page *p, const char *kind, const char *name,
		const char *sub);
void lane_end(const struct page *p);

enum {
	LANES_APART =
		12 /* nodes, topics, workloads, partitions: up to this number, each has a lane */
};

struct group_cell {
	size_t members;    /* that were not well in it, */
	size_t last;       /* the last one of them, from 1 */
	int rank;          /* how bad the worst was, */
	const char *class; /* and how it is shown */
	char *text;
};

struct lane_group {
	struct page page; /* where its lanes are written, aside */
	struct strbuf lanes;
	size_t members;
	struct group_cell cells[LANE_BARS];
};

void group_begin(struct lane_group *g, const struct page *p);
/* Writes the next lane, into the group unless it is NULL, and counts
 * what of it is neither "ok" nor "idle"; empties it. */
void group_lane(struct lane_group *g, const struct page *p, struct lane *l,
		const char *kind, const char *name, const char *sub);
/* Where lanes of other kinds that belong to it are written. */
const struct page *group_page(const struct lane_group *g, const struct page *p);
/* Writes the group, whose name is made by `fmt`. `fine`: text if all members are healthy. */
void group_end(struct lane_group *g, const struct page *p, const char *kind,
	       const char *sub, const char *fine, const char *fmt, ...) PRINTF_LIKE(6, 7);

#endif
