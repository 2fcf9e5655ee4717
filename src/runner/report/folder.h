/*
 * folder.h - what a folder is: a run, or something that holds runs.
 *
 * Owner: the caller, of lists. Threads: any.
 */
#ifndef REPORT_FOLDER_H
#define REPORT_FOLDER_H

#include "base/err.h"
#include "base/lists.h"

enum folder_kind {
	/* These three have a result as a whole (series_state.h). */
	FOLDER_SERIES,
	FOLDER_HUNT,
	FOLDER_SWEEP,
	/* any other folder with a run in it */
	FOLDER_RUNS,
	FOLDER_RUN,
	/* also a file, or nothing */
	FOLDER_OTHER,
};
/* As JSON has them; NULL ends them. */
extern const char *const folder_kind_names[];

#define FOLDER_STATE_FILE "series.json"
#define FOLDER_HUNT_FILE  "hunt.json"
#define FOLDER_SHARD_FILE "shard"

enum folder_kind folder_kind_of(const char *dir);

static inline bool folder_has_result(enum folder_kind kind)
{
	return kind <= FOLDER_SWEEP;
}

static inline bool folder_holds_runs(enum folder_kind kind)
{
	return kind <= FOLDER_RUNS;
}

/* "series", "folder of runs" */
const char *folder_kind_words(enum folder_kind kind);

/* The names of the runs in it, with 2 before 10. */
struct text_list folder_list_runs(const char *dir);

/* For what takes a single run. Fails if the folder holds runs, and names them. */
int folder_refuse_several(const char *dir, struct err *e);

#endif
