/*
 * reach.h - refuses a Docker daemon whose nodes this process cannot reach, because it publishes their ports on the
 * loopback interface of another machine. Not for clusters with hosts, which have addresses. Private to cluster/.
 *
 * Threads: any. Fails: with the ways that work. What cannot be found out counts as reachable.
 */
#ifndef CLUSTER_REACH_H
#define CLUSTER_REACH_H

#include "docker/engine.h"
#include "model/cluster/topology.h"

/* Is this name or address one of this machine? */
bool reach_host_is_here(const char *host);

int reach_check_engine(struct engine *en, struct err *e);

/* The same, unless a broker is published at another address, or runs and has its port forwarded to this machine. */
int reach_check_nodes(struct engine *en, const struct topology *t, bool are_running,
		      struct err *e);

#endif
