/*
 * broker_access.h - requests to a broker of which only the address is known.
 *
 * Owner and thread: the caller's. Fails: with the address in the message.
 */
#ifndef ADMIN_BROKER_ACCESS_H
#define ADMIN_BROKER_ACCESS_H

#include "kafka/protocol/api_cluster.h"
#include "runner/admin/node_query.h"

struct broker_access {
	const char *host;
	int port;
	enum security_protocol protocol;
	const struct client_security *security;
	int64_t timeout_ns;
};

/* `node` may be NULL. */
void broker_access_add(struct node_query *a, const struct broker_access *at,
		       const struct node *node);
/* `a` is to be released in any case. */
int broker_access_open(struct node_query *a, const struct broker_access *at,
		       struct err *e);
/* Returns -1, with the last failure of its first node. */
int broker_access_fail(const struct node_query *a, struct err *e);

/* Both ask the first node of `a`. The caller releases the response in any case. */
int query_quorum(struct node_query *a, struct quorum_view *v, struct err *e);
int query_brokers(struct node_query *a, struct cluster_view *nodes, struct err *e);

/* Calls `fn` for each of "host:port,host:port" until it succeeds. `like` has all but the address. */
typedef int server_fn(void *arg, const struct broker_access *at, struct err *e);
int servers_try_each(const char *servers, struct broker_access like, server_fn *fn,
		     void *arg, struct err *e);

#endif
