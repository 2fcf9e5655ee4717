/* look_inks.h - how the bars of the timeline are drawn on white paper. Threads: any. */
#ifndef REPORT_TIMELINE_LOOK_INKS_H
#define REPORT_TIMELINE_LOOK_INKS_H

#include "runner/report/timeline/timeline_rows.h"

/* The worse a state, the higher its bar, so that colour is not all there is. A thin bar has no text. */
enum bar_height { BAR_THIN, BAR_MEDIUM, BAR_HIGH };

struct look_ink {
	/* for a CSS class */
	const char *name;
	const char *colour;
	enum bar_height height;
	/* Its text is white. */
	bool is_dark;
};

extern const struct look_ink look_inks[LOOK_COUNT];

#endif
