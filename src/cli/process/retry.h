/*
 * retry.h - the option --retry: which run is repeated, and where its directory goes.
 *
 * Threads: the main one.
 */
#ifndef CLI_PROCESS_RETRY_H
#define CLI_PROCESS_RETRY_H

#include "cli/arguments/command.h"
#include "cli/output/verdict.h"

struct loaded_run;

/* How often a run may be repeated; 0 without the option. */
int retry_of_option(const struct cli *cli, int *out, struct err *e);

/* If the run is to be repeated, writes its reports and moves its directory to DIR.attempt-N. Returns that path, which
 * the caller frees. NULL: the verdict stands. */
char *retry_set_aside(const struct loaded_run *run);

/* As verdict_of_run(), unless the run is to be repeated: then it is set aside, nothing goes to standard output, and 0 is
 * returned. */
int retry_or_verdict(const char *dir, const struct verdict_opts *opts, int most_repeats,
		     bool *out_again, struct err *e);

#endif
