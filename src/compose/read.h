/*
 * read.h - a Compose file as a model: its services, networks and volumes.
 *
 * After compose_read() services still refer to each other by name, so the model may be changed.
 * compose_resolve() of resolve.h completes it.
 * Owner: the caller; compose_free(). Threads: one. Errors go to the reader's diags.
 */
#ifndef COMPOSE_READ_H
#define COMPOSE_READ_H

#include "compose/service.h"

/* An empty model. Errors that `d` has already do not count as the file's. */
struct compose *compose_new(const char *path, const struct compose_opts *opts,
			    const struct diags *d);

/* Fills the reader's model from the file (from `text` unless NULL). false: there is nothing to go
 * on with. */
bool compose_read(struct compose_reader *r, const char *text, size_t len,
		  const struct compose_opts *opts);

#endif
