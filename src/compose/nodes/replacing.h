/*
 * replacing.h - what the files that replace a Kafka share; private to nodes/.
 *
 * Owner: replace_begin(). Threads: one. Nodes of the old tree may be shared by aliases, so none is changed.
 */
#ifndef NODES_REPLACING_H
#define NODES_REPLACING_H

#include "compose/nodes/listeners.h"
#include "compose/nodes/survey.h"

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
	const struct ynode *place;   /* of new nodes of the tree: the first old broker */
	const struct survey *survey; /* the services as they were */
	/* those that are replaced; their contents are the survey's */
	struct old_broker *brokers;
	size_t n_brokers;
	struct ids *forwarded;    /* for each of them, the ports that lead to the nodes */
	struct text_list removed; /* services */
	struct text_list movable; /* set-up services that can run in the nodes' image */
	struct text_list zookeeper_names; /* by which the removed ZooKeeper was reached */
	struct ids zookeeper_ports;       /* likewise */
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
/* Sets a pair of a service's `environment` or `labels`, which is a mapping or a list. Returns the new node. */
struct ynode *replacing_set_pair(struct replacing *x, struct ynode *service,
				 const char *key, const char *name, const char *value);
/* The first broker's setting under the name `key`. In a written file it keeps the variables that it came from. */
void replacing_carry(struct replacing *x, struct ynode *env, const char *key,
		     const struct kafka_setting *s);
/* That of the nodes. */
void replacing_put_image(struct replacing *x, struct ynode *service);
/* A mapping or list with the same entries. `from` NULL: an empty one of this kind. */
struct ynode *replacing_copy(struct replacing *x, const struct ynode *from,
			     enum ynode_kind kind);

/* or NULL */
const struct old_broker *replacing_broker(const struct replacing *x, const char *service);
/* NULL: the listener is not carried over. */
const struct entrance *replacing_entrance(const struct replacing *x,
					  const struct old_listener *l);
/* Is the advertised host neither a name that the broker has or can get, nor the loopback address? */
bool old_listener_is_foreign(const struct old_broker *b, const struct old_listener *l);

/* ---- replace_security.c ---- */

/* Fills `entrances`, and refuses the listeners that cannot be carried over. */
void replace_find_entrances(struct replacing *x);
/* Gives a node the settings and files for TLS and SASL. */
void replace_carry_security(struct replacing *x, struct ynode *node, struct ynode *env);

/* The first mechanism of SASL that the text names and that is not carried over; or NULL. */
const char *lost_mechanism_in(const char *text);

/* ---- replace_zookeeper.c ---- */

/* Removes the brokers' ZooKeeper, unless another service may use it. */
void replace_decide_on_zookeeper(struct replacing *x);
/* Does a text of mentions.h name the brokers' ZooKeeper? */
bool text_names_zookeeper(const struct replacing *x, const char *text);

/* ---- replace_setup.c ---- */

/* Fills `movable`. */
void replace_find_movable(struct replacing *x);
/* Gives one of them the nodes' image, with Kafka's tools under their old names. */
void replace_move_setup(struct replacing *x, const struct service *old,
			struct ynode *service, const char *bootstrap);

/* ---- replace_nodes.c, replace_bootstrap.c, replace_clients.c, replace_check.c ---- */

bool replace_carries_setting(const char *key);
void replace_add_nodes(struct replacing *x);
void replace_add_bootstrap(struct replacing *x, const struct old_broker *b);
void replace_add_client(struct replacing *x, const struct service *s);
void replace_check_result(struct replacing *x);

#endif
