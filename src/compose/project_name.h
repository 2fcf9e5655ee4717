/* project_name.h - the name of the project, as Compose finds it; private to compose/. */
#ifndef COMPOSE_PROJECT_NAME_H
#define COMPOSE_PROJECT_NAME_H

#include "compose/service.h"

/* The project's name: as wanted, else of the environment, of `at` (the file's `name`, or NULL) or of
 * the folder. */
void compose_name_project(struct compose *c, const struct ynode *at,
			  const struct compose_opts *opts, struct diags *d);

#endif
