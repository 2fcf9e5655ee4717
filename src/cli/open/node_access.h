/*
 * node_access.h - lets a command connect to the nodes of a running cluster without changing it.
 *
 * If kchaos runs in a container, it joins the nodes' networks for this time, and leaves them again, also
 * after Ctrl-C. Otherwise nothing is necessary. Owner: the caller. Threads: main, before the command creates
 * others.
 */
#ifndef CLI_OPEN_NODE_ACCESS_H
#define CLI_OPEN_NODE_ACCESS_H

#include "runner/cluster/cluster.h"
#include "runner/run/signals.h"

struct node_access {
	struct cluster *cluster;
	char *line; /* cluster_plan_join(); NULL: the nodes are reached as they are */
	struct signals signals;
};
int node_access_begin(struct node_access *v, struct cluster *c, struct err *e);
/* -1: it was interrupted. */
int node_access_end(struct node_access *v, struct err *e);

/* The same for callers that handle signals themselves: *out_line is for node_access_leave(), which frees it. */
int node_access_join(struct cluster *c, char **out_line, struct err *e);
void node_access_leave(struct cluster *c, char *line);

/* For commands that overlap, where the first to leave would cut the others off. `kchaos down` disconnects. */
int node_access_join_and_stay(struct cluster *c, struct err *e);

#endif
