/* topology.h - the topology of a Compose model: its nodes, and whether their settings match. */
#ifndef NODES_TOPOLOGY_H
#define NODES_TOPOLOGY_H

#include "compose/service.h"

/* Fills nodes and image; project is left alone. Without places (a compose made from containers,
 * cluster/attach.c) it works as well. */
void kafka_topology(struct compose *c, struct topology *out, struct diags *d);

#endif
