/*
 * hop_pace.h - tells from the timestamps of a topic's records whether the way there keeps up with the requests.
 *
 * It finds a relay that is too slow, which no group's lag shows. One that works in batches, or with a fixed delay, keeps up.
 * Pure. Threads: any. Fails: never.
 */
#ifndef ARRIVAL_HOP_PACE_H
#define ARRIVAL_HOP_PACE_H

#include "base/base.h"

/* Of one request, on the same clock. */
struct hop_passage {
	int64_t sent_ns, arrived_ns;
};

/* How many times more requests come than arrive; 0: it keeps up, or too few have arrived to tell. */
double hop_overload(const struct hop_passage *all, size_t n);

#endif
