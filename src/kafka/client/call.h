/*
 * call.h - sends one request to one node and waits for the response. Code that must continue while a node does not
 * respond uses conn.h in a poll() loop instead.
 *
 *     kconn_init(&c, "127.0.0.1", 9092, "kchaos");
 *     if (kcall_open(&c, 2000, e) < 0 || kcall_cluster(&c, ENDPOINT_BROKERS, &view, 2000, e) < 0)
 *             ...
 *     kconn_release(&c);
 *
 * Timeouts are for the whole call, in ms. A failed call leaves the connection closed unless only
 * the content could not be read; kcall_open() does nothing on an open one, so it can precede
 * every call. Error codes inside a response are not failures here: they are the member `error` of the result.
 * Owner: results are the caller's to release. Threads: one at a time per connection.
 * Fails: -1, kind ERR_ENVIRONMENT; c->reason has the kind; outputs are unchanged.
 */
#ifndef KAFKA_CLIENT_CALL_H
#define KAFKA_CLIENT_CALL_H

#include "kafka/client/conn.h"
#include "kafka/protocol/api_cluster.h"
#include "kafka/protocol/api_partitions.h"
#include "kafka/protocol/api_topics.h"

int kcall_open(struct kconn *c, int64_t timeout_ms, struct err *e);

/* One request of any kind; the reply is borrowed until the next call on `c`. */
int kcall(struct kconn *c, enum kapi api, int version, const struct strbuf *body,
	  int64_t timeout_ms, struct wire_reader *out_reply, struct err *e);

/* To a controller's listener. */
int kcall_quorum_view(struct kconn *c, struct quorum_view *out, int64_t timeout_ms,
		      struct err *e);

/* To either, with the type that fits the listener. */
int kcall_cluster(struct kconn *c, enum endpoint_type type, struct cluster_view *out,
		  int64_t timeout_ms, struct err *e);

/* To that node; a controller answers from Kafka 3.7 on. */
int kcall_node_configs(struct kconn *c, int32_t node, struct config_view *out,
		       int64_t timeout_ms, struct err *e);

/* To a broker. */
int kcall_log_dirs(struct kconn *c, struct log_dir_view *out, int64_t timeout_ms,
		   struct err *e);

#endif
