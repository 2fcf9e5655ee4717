/*
 * loaded_run.h - a finished run loaded for reports: the content of its directory, findings and verdict.
 *
 * Owner: the caller of loaded_run_open(); const from then on. Threads: one.
 */
#ifndef REPORT_LOADED_RUN_H
#define REPORT_LOADED_RUN_H

#include "base/strbuf.h"
#include "model/cluster/description.h"
#include "runner/expect/verdict.h"

struct tree;

struct loaded_run {
	char *dir; /* as it was named, without a slash at its end */
	struct run run;
	struct findings f;
	struct verdicts v;
};

/* Reads and judges `dir`, of which nothing is changed; `rigour` as in verdicts_make(). -1: nothing is
 * left to close. */
int loaded_run_open(struct loaded_run *t, const char *dir, unsigned rigour,
		    struct err *e);
void loaded_run_close(struct loaded_run *t);

/* The same of several; *out is the caller's, for loaded_runs_close(). -1: nothing is left to close. */
int loaded_runs_open(struct loaded_run **out, const char *const *dirs, size_t n,
		     unsigned rigour, struct err *e);
void loaded_runs_close(struct loaded_run *runs, size_t n);

/* The name of the run: the last part of its directory. Borrowed. */
const char *loaded_run_name(const struct loaded_run *t);

struct run_series;
struct series_state;

/* A picture that belongs beside a report. */
struct report_picture {
	char *path;
	struct strbuf bytes;
};

/* What a report has beside its text. Its caller writes and frees it. */
struct report_extras {
	struct report_picture *pictures;
	size_t n_pictures;
	/* The text has what the user wrote into the old file. */
	bool has_words_of_user;
};

/* The input of a report, and its format. */
struct report_request {
	const struct loaded_run *runs; /* side by side, in the order they were named */
	size_t len;
	enum lang lang;
	/* the document with all details */
	bool is_verbose;
	bool colour; /* text on a terminal that can */
	int width;   /* columns of text; 0: 100 */
	/* The short text names the reports in the run directory, which have just been written. */
	bool names_files;
	/* where the report will be; NULL: it has no place for other files, as on standard output */
	const char *file;
	/* It is one of the reports that a run or series writes into its own folder. */
	bool is_of_run;
	/* Filled by a report that has a `file`. */
	struct report_extras *extras;
	/* The write-up is about this series instead of each of its runs; or NULL. */
	const struct run_series *series;
	/* Of a series, hunt or sweep; or NULL. With it there may be no run, and `tell` then adds all that can be said. */
	const struct series_state *state;
	void (*tell)(const struct report_request *t, struct tree *out);
	const void *tell_arg;
};

/* Appends the report. -1: an error, such as a missing program (kind ERR_ENVIRONMENT). Unless documented otherwise, the same runs give the same bytes. */
typedef int report_fn(const struct report_request *t, struct strbuf *out, struct err *e);

#endif
