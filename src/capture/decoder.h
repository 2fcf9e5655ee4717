/*
 * decoder.h - reads Kafka's protocol in the captured connections, and writes what it learns to
 * capture/ in the run directory (model/run/captured.h).
 *
 * No key, value, header or SASL byte is written. A record is known by a hash of key and value,
 * whose secret is random and only in memory. Memory depends on the open connections and the
 * partitions, and is limited; what exceeds a limit or cannot be read is recorded as not observed.
 * Connections with the client id of kchaos are left out.
 *
 * Owner: the run. Threads: the sink as in traffic.h; decoder_live() from any thread; the others
 * from one, while the sink is not in use.
 */
#ifndef CAPTURE_DECODER_H
#define CAPTURE_DECODER_H

#include "capture/traffic.h"
#include "record/writer.h"

struct decoder;

/* `follows_own`: the producers of kchaos are decoded, too. NULL: its files cannot be created. */
struct decoder *decoder_open(struct record *r, bool follows_own, struct err *e);
struct traffic_sink decoder_sink(struct decoder *d);
/* After the last call of the sink. Without it, the capture counts as incomplete. */
void decoder_finish(struct decoder *d, int64_t at_ns);
/* Takes NULL. */
void decoder_free(struct decoder *d);

/* A client during the run: connections with the same origin and client id. */
struct live_client {
	/* NULL: not a service */
	char *service;
	char *client_id;
	/* of the last acknowledgement, and of the last fetch without an error; NEVER: none */
	int64_t acknowledged_ns, fetched_ns;
};

struct live_broker {
	int32_t node;
	uint64_t acknowledged_records;
	/* of the last heartbeat or commit that it has answered without an error; NEVER: none */
	int64_t coordinated_ns;
};

struct live_traffic {
	/* those that were served, in the order of their first success, which never changes */
	struct live_client *clients;
	size_t n_clients;
	struct live_broker *brokers;
	size_t n_brokers;
	/* Connections that could not be read, as with TLS. Those of kchaos may be among them. */
	uint64_t unread_connections;
};

/* A copy of the present state, which the caller releases. */
struct live_traffic decoder_live(struct decoder *d);
void live_traffic_release(struct live_traffic *t);

#endif
