/*
 * sweep_runs.h - the failures of `kchaos sweep` on real clusters. Each has a run directory of its own below the directory
 * of the sweep: "combined-3-kill-a-broker".
 *
 * Threads: main.
 */
#ifndef PREDICT_CLI_SWEEP_RUNS_H
#define PREDICT_CLI_SWEEP_RUNS_H

#include "cli/arguments/command.h"
#include "predict/simulation/sweep.h"

struct sweep_runs {
	const struct cli *cli;
	const char *dir;
	struct sweep_table *table;
	char **composes; /* paths of the Compose files, by cluster */
};

/* Reads the results that are there. */
void sweep_runs_read(const struct sweep_runs *s);

/* Runs what has no result, one after the other, and returns the exit code. Ctrl-C ends the current run in order and then returns an error. */
int sweep_runs_make(const struct sweep_runs *s, struct err *e);

#endif
