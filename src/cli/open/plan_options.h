/* plan_options.h - options of the command line that replace values of a scenario. Threads: main. */
#ifndef CLI_OPEN_PLAN_OPTIONS_H
#define CLI_OPEN_PLAN_OPTIONS_H

#include "cli/arguments/command.h"
#include "model/plan/plan.h"
#include "runner/cluster/cluster.h"

/* All of them, including those below. */
int cli_apply_options(const struct cli *cli, struct plan *plan, struct err *e);

int cli_apply_client_config(const struct cli *cli, struct plan *plan, struct err *e);
/* --allow-outside and --block-outside. */
void cli_apply_outside(const struct cli *cli, struct plan *plan);
/* Further files of --compose, --profile and --in-place. */
void cli_apply_compose_options(const struct cli *cli, struct plan *plan);
/* Sets plan->options, for the command that repeats the run. */
void cli_save_options(const struct cli *cli, struct plan *plan);
/* Fills plan->sets, and adds them to that command. Only when all files are read is it known which are secret. */
void cli_save_sets(const struct cli *cli, struct plan *plan);
/* Variables, image and settings of new nodes, from plan->overrides. */
void plan_apply_overrides(struct plan *plan);

/* The value of --data; *mode stays without it. */
int cli_apply_data_mode(const struct cli *cli, enum data_mode *mode, struct err *e);

#endif
