/*
 * kafka_node.h - decides whether a service is a Kafka node, by its settings, and reads its id, roles and
 * listeners.
 *
 * Owner: the caller; kafka_node_release(). The service is borrowed. Threads: any.
 */
#ifndef NODES_KAFKA_NODE_H
#define NODES_KAFKA_NODE_H

#include "compose/nodes/listeners.h"
#include "compose/nodes/settings.h"

struct kafka_node {
	const struct service *service;
	struct settings settings;
	int32_t id;
	unsigned roles;               /* enum role */
	struct listeners listeners;   /* where it listens */
	struct listeners advertised;  /* the addresses that it gives to clients */
	const char *controller_names; /* names of controller listeners, with commas; "" */
};

/* Is the service meant to be a node? Errors in its settings do not matter. Only for reading the Compose file;
 * the nodes of the topology are decided by kafka_node_read(). */
bool kafka_node_is(const struct service *s);

/* Returns 1 if the service is a node, 0 if not, -1 if it is one with errors, which are in the diags. `alone`:
 * a service without any settings counts as a node if its image starts one (settings_of_image()). */
int kafka_node_read(const struct service *s, bool alone, struct kafka_node *out,
		    struct diags *d);
void kafka_node_release(struct kafka_node *n);

/* A setting such as "node.id" (settings.h); NULL: unset. */
const char *kafka_node_setting(const struct kafka_node *n, const char *key,
			       const struct ynode **out_at /* or NULL */);

/* The place of a setting; the service's place when it is unset. */
const struct ynode *kafka_node_place(const struct kafka_node *n, const char *key);

/* The name of the listener that brokers use among themselves; "": it has no such. */
const char *kafka_node_replication(const struct kafka_node *n);

/* Its ports for controllers and among brokers; the clients' one depends on what is published. */
struct listens kafka_node_listens(const struct kafka_node *n);

/*
 * A node may have several listeners for controllers. kafka_node_controller() is the one that the
 * quorum uses: the voters (or bootstrap servers) name its port. Without them it is the first of
 * controller.listener.names. kafka_node_controller_at(): the one with this port. NULL: none.
 */
const struct listener *kafka_node_controller(const struct kafka_node *n);
const struct listener *kafka_node_controller_at(const struct kafka_node *n, int port);

/* A listener's protocol, by listener.security.protocol.map and Kafka's default for it. false: it has
 * no protocol, and a node with such a listener ends at its start. */
bool kafka_node_protocol(const struct kafka_node *n, const char *listener,
			 enum security_protocol *out);

#endif
