/*
 * perf_producer.h - sends a fixed number of records as fast as the client accepts them: a producing workload
 * with `records` instead of a rate.
 *
 * The client limits the rate: a record is sent as soon as there is room for it (slots.h). So there are no due
 * times, and latency is measured from the handover to the client. Each record is still accounted for: its tag
 * has its sequence number and the time of the handover, its outcome becomes part of a range
 * (delivery_outcomes.h), and its response part of an interval (rate_stats.h).
 *
 * Owner and thread: one producer thread. perf_producer_release() must be called after the client was freed,
 * because the client sends from memory of this struct. Fails: perf_producer_init() only.
 */
#ifndef LOAD_DRIVERS_PERF_PRODUCER_H
#define LOAD_DRIVERS_PERF_PRODUCER_H

#include "load/drivers/delivery_outcomes.h"
#include "load/drivers/rate_stats.h"
#include "load/drivers/sender.h"
#include "load/drivers/slots.h"

struct perf_producer {
	struct sender *sender;
	struct slots slots;
	struct delivery_outcomes delivery_outcomes;
	struct rate_stats rate;
	struct stream *outcomes, *intervals, *latencies;
	int partitions;
	uint32_t n_open;     /* handed over, without a response */
	uint32_t n_answered; /* responses since the clock was read */
	int64_t now_ns;      /* time at which the clock was read */
	int phase;           /* of the current interval */
};

int perf_producer_init(struct perf_producer *b, struct sender *sender, int partitions,
		       struct err *e);
void perf_producer_release(struct perf_producer *b);

/* Waits for its phase, sends all records and waits for the responses, or until it must end.
 * Returns the number of records without a response. */
int64_t perf_producer_run(struct perf_producer *b);

#endif
