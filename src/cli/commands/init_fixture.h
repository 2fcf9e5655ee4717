/* init_fixture.h - `kchaos init --template pytest|junit`: a fixture for the user's own tests, with an example. */
#ifndef CLI_COMMANDS_INIT_FIXTURE_H
#define CLI_COMMANDS_INIT_FIXTURE_H

#include "cli/arguments/command.h"

/* `template_name` may be NULL. */
bool init_is_fixture(const char *template_name);

/* For a --template that is a fixture. Nothing is overwritten. */
int init_fixture(const struct cli *cli, struct err *e);

#endif
