/* quorum.h - checks the voters of the quorum in the settings of all nodes; private to nodes/. */
#ifndef NODES_QUORUM_H
#define NODES_QUORUM_H

#include "compose/nodes/node_set.h"

/* Do all nodes have the same list of voters, and are the voters nodes of the cluster? */
enum quorum_kind node_set_check_quorum(struct node_set *set);
/* Are two lists of voters the same, in whatever order? */
bool voters_same(const char *a, const char *b);

#endif
