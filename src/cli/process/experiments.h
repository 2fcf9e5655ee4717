/*
 * experiments.h - `run` and `check` with more than one run. Rules: docs/reference/series.md.
 *
 * Threads: main, before kchaos has any other.
 */
#ifndef CLI_PROCESS_EXPERIMENTS_H
#define CLI_PROCESS_EXPERIMENTS_H

#include "cli/process/series_runner.h"
#include "runner/report/compare/series.h"

struct variants {
	/* values of --set */
	struct text_list at[SERIES_VARIANTS_MAX];
	size_t len;
};

/* Each combination of the values of --vary; without any, one that is empty. The caller releases them in any case. */
int variants_parse(const struct text_list *varied, struct variants *out, struct err *e);
/* The same; without --vary, the scenario's `which_role` gives one for each role. */
int variants_of_scenario(const struct cli *cli, const char *scenario,
			 struct variants *out, struct err *e);
void variants_release(struct variants *all);

/* Does the scenario's `which_role` make this command a series? */
bool experiment_asks_role(const struct cli *cli);

/* Refuses the options that need a single run. */
int experiment_check_options(const struct cli *cli, enum option own, struct err *e);

/* What --vary and --repeat, and what --try-fixes refuse before the scenario is read. */
int experiment_check_series(const struct cli *cli, struct err *e);
/* What only a series takes. */
int experiment_check_single(const struct cli *cli, struct err *e);
int experiment_check_fixes(const struct cli *cli, struct err *e);
/* What --try-fixes refuses afterwards. */
int experiment_check_fixes_cluster(bool starts_cluster, struct err *e);

/* --vary and --repeat; --try-fixes. Both come after run_check_options(), and return the exit code. */
int experiment_run_series(const struct cli *cli, struct err *e);
int experiment_try_fixes(const struct cli *cli, struct err *e);

#endif
