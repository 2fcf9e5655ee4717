/*
 * rate_stats.h - records the rate of a workload without a schedule in short intervals: the number of records
 * sent and answered in each, and the latencies.
 *
 * An interval lasts RATE_STATS_NS, or less if a phase begins in it, so that each belongs to one phase.
 * A response counts in the interval in which it arrived, as in Kafka's own tools.
 *
 * Owner and thread: one producer thread. Fails: never.
 */
#ifndef LOAD_DRIVERS_RATE_STATS_H
#define LOAD_DRIVERS_RATE_STATS_H

#include "base/hist.h"
#include "model/run/ledger.h"
#include "runner/record/writer.h"

#define RATE_STATS_NS (100 * NS_PER_MS)

struct rate_stats {
	struct stream *intervals, *latencies;
	struct perf_interval now;
	struct hist *hist; /* latencies of the current interval */
	uint32_t n;        /* number of intervals written */
};

void rate_stats_begin(struct rate_stats *p, struct stream *intervals,
		      struct stream *latencies, int64_t now_ns);
/* Writes the current interval. */
void rate_stats_end(struct rate_stats *p, int64_t now_ns);
void rate_stats_release(struct rate_stats *p);

static inline bool rate_stats_is_over(const struct rate_stats *p, int64_t now_ns)
{
	return now_ns - p->now.from_ns >= RATE_STATS_NS;
}

/* Ends the interval and begins the next. */
void rate_stats_next(struct rate_stats *p, int64_t now_ns);

void rate_stats_add(struct rate_stats *p, enum outcome outcome, int64_t latency_ns);

#endif
