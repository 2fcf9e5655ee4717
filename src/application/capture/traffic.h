/*
 * traffic.h - what the capture of a run sees: the TCP connections of clients to the brokers, as
 * ordered bytes. The boundary between packets (capture/capture.h) and Kafka's protocol.
 *
 * Threads: the functions of a sink are called by several threads, but never two at once. They must
 * not wait, because packets are dropped meanwhile. Times are on the clock of the run, and do not
 * decrease within a connection; those of different nodes are not in order.
 * Owner: every pointer that is passed is borrowed for the call.
 */
#ifndef CAPTURE_TRAFFIC_H
#define CAPTURE_TRAFFIC_H

#include "model/kafka/security.h"

enum traffic_side { TRAFFIC_CLIENT, TRAFFIC_BROKER };

enum traffic_origin {
	/* a container of the project; `service` is its name in the Compose file */
	TRAFFIC_FROM_SERVICE,
	/* through a published port or the gateway of the network: kchaos, a program beside it */
	TRAFFIC_FROM_MACHINE,
	TRAFFIC_FROM_ELSEWHERE,
};

enum { TRAFFIC_ADDRESS_MAX = 46 };

struct traffic_connection {
	int32_t node;
	int port;                        /* of the listener, in the container */
	enum security_protocol protocol; /* of the listener */
	char peer[TRAFFIC_ADDRESS_MAX];  /* "172.18.0.5", "fd00::5" */
	int peer_port;
	enum traffic_origin origin;
	const char *service; /* TRAFFIC_FROM_SERVICE; otherwise NULL */
	/* false: it is older than the capture, and its first bytes may be within a frame */
	bool is_start_seen;
};

enum traffic_end {
	TRAFFIC_CLOSED_BY_CLIENT, /* the first FIN or RST was the client's */
	TRAFFIC_CLOSED_BY_BROKER,
	/* the capture or the node has ended, or there were too many connections */
	TRAFFIC_UNFOLLOWED,
	/* Its start was not seen, and the node's only packet was a reset: the client sent on a
	 * connection from before the node's restart. */
	TRAFFIC_STALE,
};

/* A period in which the packets of a node were captured, or in which it ran without that. */
struct traffic_period {
	int32_t node;
	int64_t begin_ns, end_ns;
	/* NULL: captured. Otherwise why not, in English: "the helper image has no tcpdump" */
	const char *why_not;
	int64_t packets;
	/* by the kernel, or unreadable; -1: unknown, because tcpdump ended without saying it */
	int64_t dropped;
};

struct traffic_sink {
	void *arg;
	/* Before the first bytes or gap; a connection that carries nothing is not reported. What it
	 * returns is `connection` below. NULL: nothing more is reported of this one. */
	void *(*opened)(void *arg, const struct traffic_connection *c, int64_t at_ns);
	/* The next bytes that `from` has sent: each byte once, in order. A packet that a rule of
	 * the broker drops is seen on its way in, and is not seen on its way out. */
	void (*bytes)(void *arg, void *connection, enum traffic_side from,
		      const uint8_t *bytes, size_t n, int64_t at_ns);
	/* The next `n` bytes that `from` has sent were not captured. */
	void (*gap)(void *arg, void *connection, enum traffic_side from, size_t n,
		    int64_t at_ns);
	/* `from` has sent FIN or RST, after all its bytes; at most once for each side. The other
	 * side may go on sending, but what follows the end of a client is not read by anybody. */
	void (*finished)(void *arg, void *connection, enum traffic_side from,
			 bool is_reset, int64_t at_ns);
	/* The last call for a connection; there always is one. */
	void (*closed)(void *arg, void *connection, enum traffic_end how, int64_t at_ns);
	/* At the end of each period. A time in which a node was down, or was starting and did not
	 * listen yet, is in no period or in a captured one. Every broker has at least one. */
	void (*period)(void *arg, const struct traffic_period *p);
};

#endif
