/*
 * librdkafka_consumer.h - one client of a consuming workload, with its own thread.
 *
 * The members of a workload share the topic. Without a group, partition p belongs to member p % members and
 * is read from its beginning. In a group, the coordinator assigns the partitions, and each change is an event
 * ("assigned payments/0,1", "revoked payments/0,1"). Each received record of this run is a row, also if it is
 * received again. Other records are only counted, and reported at the end.
 *
 * Its client can be ended, paused and started again (client_switch.h). Each change is an event:
 * "killed; had payments/0,1", "stopped; had ...", "paused; has ...", "resumed", "started again". An
 * ended client has no partitions ("revoked ..."). Without a group, a client that is started again
 * continues after the last record received, because no coordinator stores its position.
 *
 * Owner: struct load. Threads: the consumer's own; the main thread calls these functions.
 * Fails: consumer_start() only.
 */
#ifndef LOAD_DRIVERS_LIBRDKAFKA_CONSUMER_H
#define LOAD_DRIVERS_LIBRDKAFKA_CONSUMER_H

#include "load/client_switch.h"
#include "load/control.h"
#include "model/live_counters.h"

struct consumer;

/* `received` belongs to the workload and is shared by its members: per partition, the offset after the last
 * record received. */
struct consumer *consumer_start(struct control *control, size_t workload, int member,
				struct marks *received, struct err *e);

/* For the warm-up: has its client ended by itself, or had a fatal error? */
bool consumer_has_died(const struct consumer *c);

/* The number of partitions that it reads now. */
int consumer_assigned(const struct consumer *c);
struct client_switch *consumer_switch(struct consumer *c);
const struct live_counters *consumer_counters(const struct consumer *c);

/* Waits until the thread has ended (control->quit), and frees. Takes NULL. */
void consumer_join(struct consumer *c);

#endif
