/* your_rows.h - what timeline_rows.c and your_rows.c need of each other. Private to report/timeline/. */
#ifndef REPORT_TIMELINE_YOUR_ROWS_H
#define REPORT_TIMELINE_YOUR_ROWS_H

#include "runner/report/timeline/timeline_rows.h"

/* Takes `detail`, which follows the name of the state behind `between`. */
void row_add_state(struct timeline_row *r, const struct findings *f, struct span s,
		   struct legend_key key, const char *between, struct message detail);

void row_of_yours(struct timeline_row *r, const struct findings *f, size_t index);

[[nodiscard]] size_t damaged_rows_count(const struct findings *f);
void row_of_damaged(struct timeline_row *r, const struct findings *f, size_t index);

#endif
