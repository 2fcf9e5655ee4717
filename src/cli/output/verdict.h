/* verdict.h - analyses a finished run: writes results.json, prints the summary, returns the exit code. */
#ifndef CLI_OUTPUT_VERDICT_H
#define CLI_OUTPUT_VERDICT_H

#include "base/err.h"

struct verdict_opts {
	unsigned rigour;
	bool json;   /* print results.json instead of the summary */
	bool stream; /* the same on one line, the last one of a stream of events */
	bool quiet;  /* print the verdict's line only */
	bool brief;  /* print one screen instead of all results */
};

/* Analyses `dir`, writes its results.json, prints to stdout. Returns the verdict's exit code, or
 * -1 with an error. */
int verdict_of_run(const char *dir, const struct verdict_opts *opts, struct err *e);

/* The same of a run that is open; `opts->rigour` is not used. */
struct loaded_run;
int verdict_of_loaded_run(const struct loaded_run *run, const struct verdict_opts *opts,
			  struct err *e);

#endif
