/*
 * outside_check.h - tells the user what nodes/outside.h finds, before anything starts.
 *
 * What is opened must have a Compose file. Threads: main.
 */
#ifndef CLI_OPEN_OUTSIDE_CHECK_H
#define CLI_OPEN_OUTSIDE_CHECK_H

#include "cli/open/open.h"

/* A warning for each address. Prints nothing. */
void outside_diagnose(const struct compose *c, const struct plan *plan,
		      struct diags *out);

/* Prints those warnings; false: there are none. */
bool outside_warn(const struct opened *o);

/* The same for a project that may be up already. */
void outside_warn_before_up(const struct cli *cli, const struct opened *o);

/* Fails if a client that kchaos cannot block names an outside server, unless the command has --yes. */
int outside_confirm(const struct cli *cli, const struct opened *o, struct err *e);

#endif
