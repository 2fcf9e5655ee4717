/*
 * read.h - a Compose file as a model: its services, networks and volumes.
 *
 * After compose_read_services() services still refer to each other by name, so the model may be changed.
 * compose_resolve() of resolve.h completes it.
 * Owner: the caller; compose_free(). Threads: one. Errors go to the reader's diags.
 */
#ifndef COMPOSE_READ_H
#define COMPOSE_READ_H

#include "compose/service.h"

/* Far beyond any cluster; keeps every search through them short. */
enum { SERVICES_MAX = 200 };

/* An empty model. */
struct compose *compose_new(const char *path, const struct compose_opts *opts);

/* Reads and merges the files (the first from `text` unless NULL), and all of the tree but its services. false: there
 * is nothing to go on with. */
bool compose_read_tree(struct compose_reader *r, const char *text, size_t len,
		       const struct compose_opts *opts);

/* From the tree, which the caller may have changed. */
void compose_read_services(struct compose_reader *r);

#endif
