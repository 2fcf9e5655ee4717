/*
 * fitted_scenario.h - a scenario as a command means it: with its programs, and if it is a shipped one, fitted to the cluster.
 *
 * Owner: the caller, as in scenario.h. Threads: main.
 */
#ifndef CLI_OPEN_FITTED_SCENARIO_H
#define CLI_OPEN_FITTED_SCENARIO_H

#include "cli/open/program_option.h"
#include "runner/scenario/scenario.h"

/* May loading it again, by the next function, change anything? */
bool scenario_may_change(const struct cli *cli, const char *path);

/* Reads the file of `s` again, for the cluster `t` or NULL. Errors in the file go to `d` and are no failure. */
int scenario_reload_fitted(struct scenario *s, struct scenario_source src,
			   const struct cli *cli, const struct compose *c /* or NULL */,
			   const struct topology *t, struct diags *d, struct err *e);

/* After errors: a note that names a shipped scenario for this cluster. */
void scenario_suggest_other(const struct topology *t, struct diags *d);

bool scenario_is_shipped(const char *path);

#endif
