/*
 * tls.h - TLS over a connected socket that does not block. conn.c is the only user.
 *
 *     tls = tls_socket_new(fd, ...);
 *     while (tls_socket_shake(tls) == TLS_AGAIN)  poll for tls_socket_wants_write() ...
 *     tls_socket_recv(), tls_socket_send()        as recv() and send()
 *
 * Settings are made once for all connections that share a struct client_security, and live as long as
 * one of them has them.
 * Owner: the caller; the socket stays the caller's. Threads: one at a time per socket; the shared
 * settings have a lock. Fails: with a text for users, tls_socket_error().
 */
#ifndef KAFKA_SECURITY_TLS_H
#define KAFKA_SECURITY_TLS_H

#include "model/kafka/security.h"

#include <sys/types.h>

/* What connections with the same security share. Reading certificates takes time: keep it. */
struct tls_settings;
struct tls_settings *tls_settings_get(const struct client_security *s, char *why,
				      size_t cap); /* NULL: `why` */
void tls_settings_put(struct tls_settings *t);     /* or NULL */

enum tls_result {
	TLS_OPEN,    /* the handshake is done */
	TLS_AGAIN,   /* poll */
	TLS_REFUSED, /* by one of the two sides: tls_socket_error() */
	TLS_LOST,    /* the connection: errno, or 0 when the node closed it */
};

struct tls_socket;

/* `server_name` NULL: any name. */
struct tls_socket *tls_socket_new(const struct tls_settings *settings, int fd,
				  const char *server_name);
void tls_socket_free(struct tls_socket *t); /* or NULL */

enum tls_result tls_socket_shake(struct tls_socket *t);
bool tls_socket_is_open(const struct tls_socket *t);
bool tls_socket_wants_write(const struct tls_socket *t);

/* Has a byte come on it? */
bool tls_socket_was_answered(const struct tls_socket *t);

/* As recv() and send(). errno EPROTO: TLS failed, tls_socket_error(). */
ssize_t tls_socket_recv(struct tls_socket *t, void *buf, size_t n);
ssize_t tls_socket_send(struct tls_socket *t, const void *bytes, size_t n);

/* "certificate is for 'kafka1', not for 'kafka2'" */
const char *tls_socket_error(const struct tls_socket *t);

#endif
