/*
 * hidden_topics.h - does a description have all topics of the cluster?
 *
 * Lists of topics leave out those that the login may not describe, without a word. The log
 * directories of a broker name all of its topics, and need only Describe on the cluster.
 * Owner: the caller. Threads: any. Fails: false; n->why if a request failed.
 */
#ifndef ADMIN_HIDDEN_TOPICS_H
#define ADMIN_HIDDEN_TOPICS_H

#include "model/cluster/description.h"
#include "runner/admin/node_query.h"

/* Sets `topics_hidden` if the login may not describe a topic of just any name. */
bool description_query_access(struct description *d, struct node_query *a,
			      struct queried_node *n);

/* Asks all open connections. Sets `topics_hidden` if a broker has a topic that the login may not
 * describe, or refuses the request. Sets `bytes` of each node whose topics were all checked. */
void description_query_log_dirs(struct description *d, struct node_query *a);

/* True: the broker says that it has no authorizer, so no topic is hidden. */
bool broker_has_no_authorizer(struct node_query *a, struct queried_node *n);

#endif
