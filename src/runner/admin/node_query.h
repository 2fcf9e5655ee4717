/*
 * node_query.h - sends a request to several nodes of the cluster, at once or one after the other; for admin/ and
 * descriptions of clusters elsewhere.
 *
 *     node_query_init(&a, c, SIDE_BROKER, NULL, timeout_ns);
 *     rc = node_query_in_turn(&a, question, arg, e);
 *     node_query_release(&a);
 *
 * Connections are opened all at once and waited for together, so that nodes which do not answer
 * cost one wait, not one each. Waiting ends early when the cluster's cancel flag became true.
 * Owner and thread: the caller's. Fails: as node_query_in_turn() says.
 */
#ifndef ADMIN_NODE_QUERY_H
#define ADMIN_NODE_QUERY_H

#include "base/clock.h"
#include "kafka/client/conn.h"
#include "kafka/protocol/api_topics.h"
#include "runner/cluster/cluster.h"

/* One node, and its last error. */
struct queried_node {
	const struct node *node; /* NULL: not of a topology */
	struct kconn conn;
	char why[160];      /* why it has not answered; "" */
	bool lacks_request; /* it has no version of the last one */
};

struct node_query {
	struct cluster *cluster; /* NULL: cannot be cancelled */
	struct clock clock;      /* from the first request on */
	int64_t timeout_ns;
	int64_t open_ns, try_ns; /* for connections; for one request to one node */
	enum side side;
	struct queried_node *nodes;
	size_t len;
	struct topology book; /* owns the nodes of brokers that have joined */
};

/* The nodes with that side whose address is known, or of them only those in `only`. Brokers that have joined an
 * external cluster are included, so a node need not be one of the topology. */
void node_query_init(struct node_query *a, struct cluster *c, enum side side,
		     const struct ids *only /* or NULL */, int64_t timeout_ns);
/* Also asks `n`, which is borrowed and need not be of the topology, with the cluster's login. */
void node_query_add(struct node_query *a, const struct node *n);
/* Without a cluster; each step may last for `step_ns`. */
void node_query_init_addresses(struct node_query *a, int64_t step_ns);
/* Returns the connection, which the caller may still secure. `n` is borrowed for its id; it may be
 * NULL if there is only one node. */
struct kconn *node_query_add_address(struct node_query *a, const struct node *n,
				     const char *host, int port);
void node_query_release(struct node_query *a);

/* Connects to all that are not connected; returns when each is connected or has failed. Afterwards, those with the
 * most recent metadata are first in `nodes`. */
void node_query_open(struct node_query *a);

/* Sends the same request on all open connections, and waits for all. [i]: that node has responded. Releases `body`; the
 * caller frees the result. */
bool *node_query_all(struct node_query *a, enum kapi api, struct strbuf *body);

/* For another request to each node: sends `body`, which is released, on an open connection, and does not wait.
 * `version` -1: the node lacks the request. -1 and n->why. */
int node_query_send_as(struct node_query *a, struct queried_node *n, enum kapi api,
		       int version, struct strbuf *body);
/* Returns when every connection is ready or closed. */
void node_query_wait(struct node_query *a);

/* Reads the response to the last request, which has arrived. -1 and n->why: it is invalid, `out` is unchanged. */
int node_query_reply(struct queried_node *n, const struct response *m, void *out);

/* Sends `body`, and waits until kconn_reply() has the response. -1 and n->why. */
int node_query_exchange(struct node_query *a, struct queried_node *n, enum kapi api,
			struct strbuf *body);

/* Sends `body`, waits, and reads the response. -1 and n->why. */
int node_query_read(struct node_query *a, struct queried_node *n,
		    const struct response *m, struct strbuf *body, void *out);

/* No topics: all. The caller releases `out` as a metadata_response. -1 and n->why, also if the broker has
 * just started and knows nothing yet. */
int node_query_metadata(struct node_query *a, struct queried_node *n,
			const struct text_list *topics, unsigned flags,
			struct metadata_view *out);

/* The brokers, by DescribeCluster or else by Metadata. The caller releases `out` as a describe_cluster_response. */
int node_query_cluster(struct node_query *a, struct queried_node *n,
		       struct cluster_view *out);

/* The timeout within a request: a little less than the time that we wait for the response. */
int32_t node_query_node_timeout_ms(const struct node_query *a);

/* "node 1: refused; node 2: WHY", for nodes without a reason `otherwise`. */
void node_query_reasons(const struct node_query *a, const char *otherwise,
			struct strbuf *out);

/* True for an error that is temporary, or that another node may not have. */
bool kafka_error_is_transient(int16_t error);

/* The result of a question. */
enum query_result {
	QUERY_ANSWERED,
	QUERY_TRY_NEXT, /* n->why; another node may answer */
	QUERY_REFUSED,  /* no node will answer: *e is set */
};
typedef enum query_result node_query_fn(struct node_query *a, struct queried_node *n,
					void *arg, struct err *e);

/* Asks one node after the other until one has answered or refused, or time is over: then the error contains the
 * reason of each. Fails at once if all that respond lack the request. */
int node_query_in_turn(struct node_query *a, node_query_fn *question, void *arg,
		       struct err *e);

#endif
