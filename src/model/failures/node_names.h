/*
 * node_names.h - the nodes that a user names with --stop and --then.
 *
 * Owner: the caller of what is filled. Threads: any. Fails: -1 with CODE_NODE_UNNAMED.
 */
#ifndef MODEL_FAILURES_NODE_NAMES_H
#define MODEL_FAILURES_NODE_NAMES_H

#include "base/err.h"
#include "model/failures/cluster_state.h"

/* Sets of nodes that go down one after the other. Zeroed memory has none. */
struct stop_steps {
	struct ids *nodes;
	size_t len;
};

/*
 * Adds a step for each name in `names`, or with `together` one for all. Names have commas between
 * them: ids, "node 2", services, hosts, "rack a" and "kafka1 + kafka2". While the quorum cannot be
 * read, any id may be that of a controller, and is added to the nodes of `s`.
 */
int stop_steps_add(struct stop_steps *steps, struct cluster_state *s, const char *names,
		   bool together, struct err *e);
void stop_steps_release(struct stop_steps *steps);

/* "rack a", in a form that cannot command a terminal. Caller frees. */
char *rack_title(const char *rack);

#endif
