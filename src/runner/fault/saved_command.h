/*
 * saved_command.h - a command of the user in the state directory, without the values of its variables.
 *
 * It is saved as written, with a checksum, and expanded from the environment of the process that runs it.
 * A command without variables is saved as it is.
 * Owner: the caller frees the results. Threads: any.
 */
#ifndef FAULT_SAVED_COMMAND_H
#define FAULT_SAVED_COMMAND_H

#include "base/err.h"

char *saved_command_new(const char *command);
/* NULL: the variables are not those of the run, so the command would do something else. */
char *saved_command_expand(const char *saved, struct err *e);

#endif
