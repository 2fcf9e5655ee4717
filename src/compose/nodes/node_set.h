/*
 * node_set.h - the services of a model that are Kafka nodes.
 *
 * Owner: the caller; node_set_release(). Threads: one. Errors go to the diags, each
 * with the service's or the setting's place.
 */
#ifndef NODES_NODE_SET_H
#define NODES_NODE_SET_H

#include "compose/nodes/kafka_node.h"

struct node_set {
	struct compose *compose;
	struct diags *diags;
	struct kafka_node *nodes; /* as the services that are nodes, in file order */
	size_t len;
	/* node_set_choose_listener(); NULL: none can be used */
	const char *client_listener;
	bool is_partial; /* a service is a node and has mistakes, so that it is not among them */
};

/* The node with this id, or NULL. */
const struct kafka_node *node_set_find(const struct node_set *set, int32_t id);

/* Adds the services that have a node's settings. `alone`: see kafka_node_read(). */
void node_set_read(struct node_set *set, bool alone);
/* Removes those that only share the settings of a node. */
void node_set_drop_helpers(struct node_set *set);
void node_set_release(struct node_set *set);

/* The names of services that are no nodes, though they may share the settings of one. */
void kafka_find_helpers(struct compose *c, struct text_list *out);

#endif
