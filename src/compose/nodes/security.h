/* security.h - how kchaos logs in to a secured cluster; private to nodes/. */
#ifndef NODES_SECURITY_H
#define NODES_SECURITY_H

#include "compose/nodes/node_set.h"

/* How to log in at the listeners that the topology's addresses stand for. */
void node_set_find_security(struct node_set *set, struct topology *out);

#endif
