/* cmd_cluster.h - the part of `kchaos down` that `kchaos up --rm` ends with. Threads: main. */
#ifndef CLI_COMMANDS_CMD_CLUSTER_H
#define CLI_COMMANDS_CMD_CLUSTER_H

#include "cli/arguments/command.h"

/* Also if it is in use. */
int cmd_down_remove_project(const struct cli *cli, const char *project, struct err *e);

#endif
