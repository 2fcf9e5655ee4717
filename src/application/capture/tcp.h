/*
 * tcp.h - puts the TCP segments of one broker together to the ordered bytes of its connections.
 *
 * A segment that comes early is kept until the bytes before it come. They are a gap once the other
 * side acknowledges them, too much is kept, or the connection ends. Memory is limited by the
 * constants below. Owner: the caller. Threads: one at a time. Fails: never.
 */
#ifndef CAPTURE_TCP_H
#define CAPTURE_TCP_H

#include "application/capture/packet.h"
#include "application/capture/traffic.h"

enum {
	/* One more replaces a closed one, else the one that was silent for the longest time. */
	TCP_CONNECTIONS_MAX = 4096,
	TCP_EARLY_BYTES_MAX = 8 * 1024 * 1024, /* of all connections */
	TCP_EARLY_SEGMENTS_MAX = 1024,         /* of one side of a connection */
};

/* Completes `c`, which has the ports, the peer and is_start_seen. false: it is not a client's. */
typedef bool tcp_identify_fn(void *arg, struct traffic_connection *c);

struct tcp_table;

/* `sink` is copied. */
struct tcp_table *tcp_table_new(const struct traffic_sink *sink,
				tcp_identify_fn *identify, void *arg);
/* What goes out is the broker's. */
void tcp_table_add(struct tcp_table *t, const struct segment *s, int64_t at_ns);
/* Closes the connections that are left. */
void tcp_table_free(struct tcp_table *t);

#endif
