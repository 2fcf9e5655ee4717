/* addresses.h - how kchaos's clients reach the nodes, whatever the listeners were made for. */
#ifndef NODES_ADDRESSES_H
#define NODES_ADDRESSES_H

#include "compose/nodes/node_set.h"

/* Which listener of the brokers kchaos's clients use, once for all nodes; then where each
 * node is reached from this machine. A port that the file does not publish is published, which the
 * service's spec has from then on. */
void node_set_choose_listener(struct node_set *set);
void node_set_find_broker(struct node_set *set, struct kafka_node *n, struct node *out);
void node_set_find_controller(struct node_set *set, struct kafka_node *n,
			      struct node *out);

#endif
