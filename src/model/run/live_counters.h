/*
 * live_counters.h - counters of one client of a workload, for the live display and for conditions.
 * Verdicts do not use them.
 *
 * Threads: only the thread of the client writes them, and any thread may read them. Each counter is
 * exact, but counters that are read one after the other may differ by a few records. sent = acked +
 * rejected + unknown + in flight.
 */
#ifndef MODEL_RUN_LIVE_COUNTERS_H
#define MODEL_RUN_LIVE_COUNTERS_H

#include "base/base.h"

#include <stdatomic.h>

struct live_counters {
	alignas(64) atomic_int_fast64_t sent; /* has its own cache line */
	atomic_int_fast64_t acked;            /* consumers: received */
	atomic_int_fast64_t rejected;
	atomic_int_fast64_t unknown;
	/* time of the last acknowledgement or received record */
	atomic_int_fast64_t last_good_ns;
	/* due time of the oldest record without a response; NEVER: none */
	atomic_int_fast64_t oldest_due_ns;
	/* last error; 0: none since the last successful response */
	atomic_int_fast64_t error;
	/* delay of the last record: time of sending minus due time */
	atomic_int_fast64_t lag_ns;
};

/* Owner only. With one writer, a load and a store are sufficient, without a locked instruction. */
static inline void counter_increment(atomic_int_fast64_t *n)
{
	atomic_store_explicit(n, atomic_load_explicit(n, memory_order_relaxed) + 1,
			      memory_order_relaxed);
}

static inline void counter_set(atomic_int_fast64_t *n, int64_t value)
{
	atomic_store_explicit(n, value, memory_order_relaxed);
}

/* Any thread. */
static inline int64_t counter_read(const atomic_int_fast64_t *n)
{
	return atomic_load_explicit(n, memory_order_relaxed);
}

#endif
