/*
 * conn_parts.h - inside conn*.c only: one connection is opened in steps, and each step can fail.
 *
 *     conn.c         requests and replies, and the states
 *     conn_secure.c  what stands between TCP and the first usual request: TLS and the login
 *     conn_fail.c    failures in words
 */
#ifndef KAFKA_CLIENT_CONN_PARTS_H
#define KAFKA_CLIENT_CONN_PARTS_H

#include "kafka/client/conn.h"

/* Each closes the connection and returns KCONN_FAILED. */
enum kconn_event kconn_fail(struct kconn *c, enum kconn_reason reason, const char *fmt,
			    ...) PRINTF_LIKE(3, 4);
enum kconn_event kconn_fail_connect(struct kconn *c, int cause);
enum kconn_event kconn_fail_late(struct kconn *c);

/* The peer ended the connection. `cause` 0: it was closed; else errno of reading or writing. */
enum kconn_event kconn_fail_ended(struct kconn *c, int cause);

/* Sends a request, or as much as the socket takes. */
enum kconn_event kconn_start_request(struct kconn *c, enum kapi api, int version,
				     const struct strbuf *body);
enum kconn_event kconn_request_versions(struct kconn *c, int version);

/* Begins TLS, the login or the versions, whatever is first; TCP stands. */
enum kconn_event kconn_negotiate(struct kconn *c);

/* Is the TLS handshake under way? Then this is what goes on with it. */
bool kconn_is_shaking(const struct kconn *c);
enum kconn_event kconn_shake(struct kconn *c);

/* Goes on after a reply of the login; `r` stands behind its header. */
enum kconn_event kconn_log_in(struct kconn *c, struct wire_reader *r);

/*
 * A node may limit how long a login is valid, and closes a connection that is used later (KIP-368). So a
 * request may have to wait for a new login on the same connection, within its own deadline.
 */
bool kconn_login_is_due(const struct kconn *c);
enum kconn_event kconn_renew_login(struct kconn *c, enum kapi api, int version,
				   const struct strbuf *body);
bool kconn_is_renewing(const struct kconn *c);

/* Forgets TLS and the login of this connection; _release: also what the next one could use. */
void kconn_secure_close(struct kconn *c);
void kconn_secure_release(struct kconn *c);

#endif
