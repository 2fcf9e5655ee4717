/*
 * char_timeline.h - the timeline of a run as rows of characters: availability of each workload, and the
 * controller.
 *
 * A cell covers `cell_ns` and shows the worst state in this time, so that a short outage is always
 * visible.
 */
#ifndef REPORT_CHAR_TIMELINE_H
#define REPORT_CHAR_TIMELINE_H

#include "analyse/findings.h"
#include "base/strbuf.h"

/* What the signs of a workload's row mean. */
#define CHAR_TIMELINE_LEGEND \
	"█ served  ▓ late  ▒ partly unavailable  ░ unavailable  · idle"

struct char_timeline {
	const struct findings *f;
	int64_t cell_ns;
	size_t cells;
};

/* A strip of at most `columns` (> 0) cells over the measurement; the cell is a round length. */
struct char_timeline char_timeline_fit(const struct findings *f, size_t columns);

/* Appends a row: a character per cell. `index`: of the workload or topic; the other rows ignore it. */
typedef void char_timeline_fn(const struct char_timeline *s, size_t index,
			      struct strbuf *out);
char_timeline_fn char_timeline_axis, /* seconds, at every tenth cell */
	char_timeline_phases, /* the number of a phase where it begins; '+': past 9, or several */
	char_timeline_workload, /* served, some partitions out, all out; '?': not measurable */
	char_timeline_controller, /* last digit of the node's id; '-': none */
	char_timeline_isr,        /* the topic's smallest ISR; '?': no broker responded */
	char_timeline_nodes_up;   /* smallest number of running nodes */

#endif
