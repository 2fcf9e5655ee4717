/*
 * load.h - a Compose file with its Kafka nodes: the steps from the file to the topology.
 *
 * Owner: the caller; compose_free(). Threads: one, then const. Fails: NULL, with errors in the
 * diags; notes and warnings may be there in either case.
 */
#ifndef NODES_LOAD_H
#define NODES_LOAD_H

#include "compose/compose.h"

struct compose *compose_load(const char *path, const struct compose_opts *opts,
			     struct diags *d);

/* The same from a text that is called `path` (NULL text: read the file). */
struct compose *compose_parse(const char *path, const char *text, size_t len,
			      const struct compose_opts *opts, struct diags *d);

struct nodes_wish {
	int least;
	/* NULL: any cluster does */
	bool (*fits)(const void *arg, const struct compose *c);
	const void *arg;
};

/* For advice: the fewest nodes in the place of the file's Kafka that fit; 0: a replacement does not help.
 * `opts` must have `replace`. */
int compose_nodes_that_help(const char *path, const struct compose_opts *opts,
			    const struct nodes_wish *wish);

#endif
