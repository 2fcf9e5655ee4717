/*
 * admin_wire.h - how the functions of admin.h send their requests. Private to admin/.
 *
 * Owner, threads and failures: as admin.h.
 */
#ifndef ADMIN_ADMIN_WIRE_H
#define ADMIN_ADMIN_WIRE_H

#include "runner/admin/admin.h"
#include "runner/admin/node_query.h"

#define GROUPS_TOPIC "__consumer_offsets"

/* Where changes go: to the controllers if all can be reached, else to the brokers. */
enum side admin_change_side(const struct cluster *c);

/* One question to the nodes of that side, in turn. */
int admin_query(struct cluster *c, enum side side, int64_t timeout_ns,
		node_query_fn *question, void *arg, struct err *e);

/* The same request to one node after the other, until one has answered it without an error. Releases `body`; the caller
 * releases `out`, whose struct begins like struct change_result. */
int admin_request(struct cluster *c, enum side side, const struct response *m,
		  struct strbuf *body, int64_t timeout_ns, void *out, struct err *e);

/* The same for a read that only the active controller may answer. The others refuse changes, but answer reads from
 * their own state, which may be old. */
int admin_read_active(struct cluster *c, const struct response *m, struct strbuf *body,
		      int64_t timeout_ns, void *out, struct err *e);

/* The result for an error code in a response; `message` (or NULL): text of the node. */
enum query_result admin_check_error(struct queried_node *n, int16_t error,
				    const char *message, struct err *e);

#endif
