/*
 * prober.h - one client of a request workload (`ask`), with its own thread and connection: one for each broker
 * (metadata, describe), one for the cluster, or several that take turns (http, command).
 *
 * Request n is due at start + n * every, independent of the others. A client never has more than one in progress.
 * If its next request is due while the one before has no response yet, it cannot be sent. It is recorded as
 * rejected, with its due time as the time of sending, and the end of the previous request as its end. So each
 * due time has one row (model/ledger.h) in "load/NAME-MEMBER.asked". All probers of a workload share the
 * sequence numbers.
 *
 * Before the schedule begins, each target (model/operation.h) gets requests until one is answered (warm-up
 * rows, which do not count as load).
 *
 * Owner: struct load. Threads: the prober's own; the main thread calls these functions.
 * Fails: prober_start() only.
 */
#ifndef LOAD_DRIVERS_PROBER_H
#define LOAD_DRIVERS_PROBER_H

#include "load/control.h"

struct prober;

/* Which requests of the workload are its own. */
struct prober_share {
	int member; /* number of the prober */
	int place; /* index in the topology of the broker that gets them, or REQUEST_ANY_BROKER (request.h) */
	int turn, turns; /* those due at start + (turn + n * turns) * every */
};

/* `next_seq` is shared by all probers of the workload. */
struct prober *prober_start(struct control *control, size_t workload,
			    const struct prober_share *share,
			    atomic_uint_fast32_t *next_seq, struct err *e);

/* Number of its targets that have not answered a request yet. */
int prober_cold(const struct prober *a);
/* True if everything due has its row. */
bool prober_is_done(const struct prober *a);
/* Number of requests that were given up; valid when done. */
int64_t prober_given_up(const struct prober *a);
const struct live_counters *prober_counters(const struct prober *a);

/* Waits until the thread has ended (control->quit, or everything done), and frees. Takes NULL. */
void prober_join(struct prober *a);

#endif
