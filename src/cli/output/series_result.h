/*
 * series_result.h - the result of a series, hunt or sweep as a whole, computed from its folder, or from those of its shards.
 *
 * Owner: the caller; series_result_close(), also after a failure. Threads: main.
 */
#ifndef CLI_OUTPUT_SERIES_RESULT_H
#define CLI_OUTPUT_SERIES_RESULT_H

#include "hunt/cli/hunt_summary.h"
#include "runner/report/compare/series.h"
#include "runner/report/series_state.h"

struct series_result {
	/* borrowed */
	struct series_source from;
	struct series_state state;
	/* of a series; else it has no run */
	struct run_series series;
	/* of a hunt: one for each folder */
	struct hunt_summary *hunts;
};

static inline struct series_source series_source_of(const struct text_list *dirs,
						    unsigned rigour)
{
	return (struct series_source){(const char *const *)dirs->items, dirs->len, rigour,
				      0};
}

/* The first folder must have a result (folder.h). */
int series_result_open(struct series_result *r, struct series_source from, struct err *e);
void series_result_close(struct series_result *r);

/* `has_dots`: with a chart in characters. */
void series_result_tell(const struct series_result *r, enum lang lang, bool has_dots,
			struct tree *out);

#endif
