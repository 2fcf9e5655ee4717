/*
 * replacing.h - what the files that replace a Kafka share; private to nodes/.
 *
 * Owner: replace_kafka(). Threads: one. Nodes of the old tree may be shared by aliases, so none is changed.
 */
#ifndef NODES_REPLACING_H
#define NODES_REPLACING_H

#include "nodes/old_kafka.h"

enum {
	REPLICATION_PORT = 19092,
	CONTROLLER_PORT = 9093,
	ZOOKEEPER_PORT = 2181,
	ENTRANCES_MAX = 3,
};

/* A way into the new nodes: a listener for containers, and one for clients on the host. */
struct entrance {
	const struct old_listener *old; /* NULL: the plain one, which is the first */
	char *name, *host_name;         /* of the two listeners */
	int port, host_port;            /* in a node */
	/* With TLS, nodes are reached by the name in their certificate: node i at this port + i of the first old broker. */
	int relay_port;
};

struct replacing {
	struct compose_reader *reader;
	const struct replace_plan *plan;
	struct replacement *done;
	const struct ynode *place; /* of new nodes of the tree: the first old broker */
	struct service *services;  /* all of the file, as they were */
	size_t n_services;
	struct old_broker *brokers;
	size_t n_brokers;
	struct text_list removed;         /* services */
	struct text_list zookeeper_names; /* by which the removed ZooKeeper was reached */
	bool has_lost_zookeeper;
	struct text_list node_names;
	char *image;
	struct entrance entrances[ENTRANCES_MAX];
	size_t n_entrances;
	int plain_host_port; /* an old one that leads to the plain entrance; 0: none */
	struct ynode *tree;  /* the new `services` */
};

/* ---- replacing.c ---- */

/* Each adds a value to a mapping, or with `key` NULL to a list, and returns it. */
struct ynode *replacing_put(struct replacing *x, struct ynode *to, const char *key,
			    struct ynode *value);
struct ynode *replacing_put_new(struct replacing *x, struct ynode *to, const char *key,
				enum ynode_kind kind);
struct ynode *replacing_put_text(struct replacing *x, struct ynode *to, const char *key,
				 const char *fmt, ...) PRINTF_LIKE(4, 5);
/* The first broker's setting under the name `key`. In a written file it keeps the variables that it came from. */
void replacing_carry(struct replacing *x, struct ynode *env, const char *key,
		     const struct kafka_setting *s);
/* That of the nodes. */
void replacing_put_image(struct replacing *x, struct ynode *service);
/* A mapping or list with the same entries. `from` NULL: an empty one of this kind. */
struct ynode *replacing_copy(struct replacing *x, const struct ynode *from,
			     enum ynode_kind kind);

const struct old_broker *replacing_broker(const struct replacing *x,
					  const char *service); /* or NULL */
/* NULL: the listener is not carried over. */
const struct entrance *replacing_entrance(const struct replacing *x,
					  const struct old_listener *l);
/* Is the advertised host neither a name that the broker has or can get, nor the loopback address? */
bool old_listener_is_foreign(const struct old_broker *b, const struct old_listener *l);
bool host_is_loopback(const char *host);

/* ---- replace_security.c ---- */

/* Fills `entrances`, and refuses the listeners that cannot be carried over. */
void replace_find_entrances(struct replacing *x);
/* Gives a node the settings and files for TLS and SASL. */
void replace_carry_security(struct replacing *x, struct ynode *node, struct ynode *env);

/* ---- replace_nodes.c, replace_bootstrap.c, replace_clients.c ---- */

void replace_add_nodes(struct replacing *x);
void replace_add_bootstrap(struct replacing *x, const struct old_broker *b);
void replace_add_client(struct replacing *x, const struct service *s);

#endif
