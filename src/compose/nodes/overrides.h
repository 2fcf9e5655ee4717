/*
 * overrides.h - `--set` in the services of a model; private to nodes/. No file of the user is written.
 *
 * Threads: one. Errors go to the reader's diags.
 */
#ifndef NODES_OVERRIDES_H
#define NODES_OVERRIDES_H

#include "compose/service.h"

/* Before the nodes are translated, since variables have the names of the file. */
void override_environments(struct compose_reader *r, const struct overrides *all);
/* After that, since the image decides where a setting goes. */
void override_nodes(struct compose_reader *r, const struct overrides *all);

/* override_file.c: instead of the mounted file at `path`, the container gets a copy that ends with these settings. */
int service_override_file(struct service *s, const char *path,
			  const struct pair_list *settings, struct err *e);

#endif
