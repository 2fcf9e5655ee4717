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

#include "application/capture/socket_owners.h"
#include "application/capture/traffic.h"
#include "model/run/live_traffic.h"
#include "runner/record/writer.h"

struct decoder;

/* `follows_own`: the producers of kchaos are decoded, too. NULL: its files cannot be created. */
struct decoder *decoder_open(struct record *r, bool follows_own, struct err *e);
struct traffic_sink decoder_sink(struct decoder *d);
/* After the last call of the sink. Without it, the capture counts as incomplete. */
void decoder_finish(struct decoder *d, int64_t at_ns);
/* Takes NULL. */
void decoder_free(struct decoder *d);

/* From any thread, as socket_owners_add(). */
void decoder_add_sockets(struct decoder *d, struct socket_sample sample);

/* A copy of the present state, which the caller releases. */
struct live_traffic decoder_live(struct decoder *d);

#endif
