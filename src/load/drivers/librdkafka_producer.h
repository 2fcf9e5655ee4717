/*
 * librdkafka_producer.h - one producing workload, with its own thread.
 *
 * Record n is due at start + n / rate, independent of the others. It is sent when it is due. If
 * kchaos is behind, it is sent at once, and its row shows the delay. No record is skipped: while
 * the client's queue is full, records wait and keep their due times ("saturated" events report
 * this). Records that still wait at the end of the run get rows, too.
 *
 * During the warm-up, each partition gets records until one is acknowledged. These rows do not
 * count as load. The sequence numbers continue from there. A workload without a schedule has the
 * same warm-up, and then uses perf_producer.h.
 *
 * A burst is a second schedule for a limited time (timetable.h). Its records count like all others
 * of the workload.
 *
 * The client can be ended, paused and started again (client_switch.h), but not during the warm-up
 * or without a schedule. No records are due while it does not run. The change affects outstanding
 * records as follows:
 *   killed    records that were not sent or not acknowledged have the outcome unknown, and do not
 *             count as load
 *   stopped   the client first waits for its acknowledgements, at most for PRODUCER_FLUSH_NS
 *   paused    it sends nothing, and acknowledgements still arrive
 *
 * Owner: struct load. Threads: the producer's own; the main thread calls these functions.
 * Fails: producer_start() only.
 */
#ifndef LOAD_DRIVERS_LIBRDKAFKA_PRODUCER_H
#define LOAD_DRIVERS_LIBRDKAFKA_PRODUCER_H

#include "load/client_switch.h"
#include "load/control.h"
#include "load/schedule.h"
#include "model/live_counters.h"

#define PRODUCER_FLUSH_NS (10 * NS_PER_S)

struct producer;

struct producer *producer_start(struct control *control, size_t workload, struct err *e);

/* Adds a burst: the records of `schedule` until `until_ns`. It must start at least 50 ms ahead, so that the
 * thread notices it in time. Any thread. */
void producer_add(struct producer *p, const struct schedule *schedule, int64_t until_ns);
/* True if the thread has accepted all bursts that were added. */
bool producer_has_taken(const struct producer *p);

/* Number of partitions without an acknowledged record. */
int producer_cold(const struct producer *p);
/* True if everything due was sent and has its row. */
bool producer_is_done(const struct producer *p);
/* Number of records that were given up without a response; valid when done. */
int64_t producer_given_up(const struct producer *p);
struct client_switch *producer_switch(struct producer *p);
const struct live_counters *producer_counters(const struct producer *p);

/* Waits until the thread has ended (control->quit, or everything done), and frees. Takes NULL. */
void producer_join(struct producer *p);

#endif
