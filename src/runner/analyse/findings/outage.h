/*
 * outage.h - a time in which a workload, a client, a group or a topic was not served.
 *
 * Ledgers, the capture and the offsets of groups all fill this type. They differ in how well they know its ends.
 *
 * Invariants:
 * - from <= from_latest <= to_earliest <= to. Neither end is a point: the truth lies between outage_sure() and
 *   outage_possible().
 * - Doubt, such as a delay of kchaos itself, only moves these two apart.
 * - An open outage has no known end, so its length is a lower bound.
 * - One that may be idle shows that nothing succeeded, not that anything failed.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_FINDINGS_OUTAGE_H
#define ANALYSE_FINDINGS_OUTAGE_H

#include "runner/analyse/findings/span.h"

struct outage {
	/* It began between these instants, */
	int64_t from_ns, from_latest_ns;
	/* and ended between these. */
	int64_t to_earliest_ns, to_ns;
	/* Nothing succeeded after it: it ends with the observation. */
	bool open;
	/* No request was seen to wait or fail, so there may have been nothing to do. */
	bool may_be_idle;
	/* The action behind it: index in findings.actions; -1: none. */
	int action;
};

/* The time that it certainly covered, which may be empty; and the most that it can have covered. */
static inline struct span outage_sure(const struct outage *o)
{
	return (struct span){o->from_latest_ns, o->to_earliest_ns};
}

static inline struct span outage_possible(const struct outage *o)
{
	return (struct span){o->from_ns, o->to_ns};
}

/* Start and end are the middles of their intervals, and the length lies between them. */
static inline int64_t outage_start_ns(const struct outage *o)
{
	return o->from_ns + (o->from_latest_ns - o->from_ns) / 2;
}

static inline int64_t outage_end_ns(const struct outage *o)
{
	return o->to_earliest_ns + (o->to_ns - o->to_earliest_ns) / 2;
}

static inline struct span outage_span(const struct outage *o)
{
	return (struct span){outage_start_ns(o), outage_end_ns(o)};
}

static inline int64_t outage_length_ns(const struct outage *o)
{
	return outage_end_ns(o) - outage_start_ns(o);
}

/* The true length differs from outage_length_ns() by at most this. */
static inline int64_t outage_bar_ns(const struct outage *o)
{
	return (o->from_latest_ns - o->from_ns + o->to_ns - o->to_earliest_ns) / 2;
}

#endif
