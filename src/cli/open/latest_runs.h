/*
 * latest_runs.h - the runs that a command reads: those that are named, or else the latest of runs/.
 * Owner: the caller of the list. Threads: one.
 */
#ifndef CLI_OPEN_LATEST_RUNS_H
#define CLI_OPEN_LATEST_RUNS_H

#include "cli/arguments/command.h"

enum { LATEST_RUNS_MAX = 2 };

/* Without arguments: the `count` latest, oldest first, whatever their verdict, or the latest folder alone if it holds
 * runs; says on stderr which.
 * -1: there are fewer, or a folder that may be newer cannot be read; nothing is left to release. */
int runs_named_or_latest(const struct cli *cli, size_t count, struct text_list *dirs,
			 struct err *e);

#endif
