/*
 * hunt_runs.h - the runs of a hunt: each schedule becomes a scenario, which the series runner runs.
 *
 * The scenarios stay in memory, because they have the secrets of the user's file.
 * Owner: the caller; hunt_runs_close() in any case. Not to be moved. Threads: main, before kchaos has any other.
 */
#ifndef HUNT_CLI_HUNT_RUNS_H
#define HUNT_CLI_HUNT_RUNS_H

#include "base/yaml/tree.h"
#include "cli/process/series_runner.h"
#include "hunt/schedule.h"
#include "runner/report/loaded_run.h"

struct hunt_runs {
	/* as for `kchaos run` */
	struct cli cli;
	struct yaml_doc doc;
	/* Where a failure is saved. Relative paths of the scenario start from its folder. */
	char *file;
	/* `file` without "-found.yaml" */
	char *stem;
	char *dir;
	uint64_t seed;
	struct series_runner runner;
	struct hunt_space space;
	struct hunt_ops ops;
	/* Expectations as they are written: those that have held under faults, and all. */
	struct text_list held, expected;
	struct hunt_failure first_failure;
	/* damage in runs that passed, since the scenario allows it; and further failures */
	struct text_list warnings;
	/* why episodes were left out */
	struct text_list obstacles;
	/* of the runs in which nothing was found; and whether one of them has left something unchecked */
	struct text_list boundaries;
	bool is_incomplete;
};

/* Checks the scenario, and makes the folder of the runs. */
int hunt_runs_open(struct hunt_runs *h, const struct cli *cli, struct err *e);
void hunt_runs_close(struct hunt_runs *h);

/* Sets `file` to a name that is not in use. */
void hunt_runs_name_file(struct hunt_runs *h);

/* `run` is that of a hunt_outcome. Caller frees. */
char *hunt_run_dir(const struct hunt_runs *h, size_t run);
int hunt_runs_load(const struct hunt_runs *h, size_t run, struct loaded_run *out,
		   struct err *e);

#endif
