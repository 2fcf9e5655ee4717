/*
 * action_arguments.h - the arguments of `kchaos do` as an action of the scenario language:
 * `stop kafka1 --for 10s` is `stop: {node: "kafka1", for: "10s"}`.
 *
 * Owner: the caller of the texts. Threads: main. Fails: an unknown action or key. The reader of scenarios checks the values.
 */
#ifndef CLI_OPEN_ACTION_ARGUMENTS_H
#define CLI_OPEN_ACTION_ARGUMENTS_H

#include "cli/arguments/command.h"

char *action_arguments_text(const struct cli *cli, struct err *e);

/* The actions that need no run. */
char *action_arguments_names(const char *separator);

#endif
