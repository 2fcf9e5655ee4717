/*
 * series.h - the data from which the outages of a workload are found: per partition, the records that
 * were due and the instants at which it was served. It has the same form for all operations.
 *
 * produce: due is the scheduled time, served is the acknowledgement.
 * consume: due is the moment the record was acknowledged to a measurable producer of the topic,
 * served is its first receipt by any member. All receipts show that the partition works.
 *
 * Owner: the caller of series_of_*(). The items of a producing series belong to the records, whose
 * flag RECORD_SCHEDULED is set. Fails: never.
 */
#ifndef ANALYSE_COMMON_SERIES_H
#define ANALYSE_COMMON_SERIES_H

#include "runner/analyse/common/records.h"

/* A moment at which a partition is known to have worked. */
struct instant {
	int64_t at_ns;
	bool prompt; /* the record was served in time */
	int64_t offset;
};

/* A record of the load on its way from the producer to a consumer. */
struct transit {
	int64_t due_ns, received_ns;
};

struct workload_series {
	/* partition p: [first[p], first[p + 1]), by due time */
	struct scheduled_record *items;
	const size_t *first;
	size_t n_partitions;
	/* partition p: [first_good[p], first_good[p + 1]), by time */
	struct instant *goods;
	size_t *first_good;
	struct scheduled_record *own_items; /* what series_release() frees */
	size_t *own_first;
	/* consumers only */
	struct transit *transits;
	size_t n_transits;
	uint64_t never_received;
};

/* Streams are flushed each second: of a run that was killed, the rows of the last ones are missing. */
#define UNFLUSHED_NS (2 * NS_PER_S)

struct measurement {
	int64_t begin_ns, end_ns;
	bool cut_off; /* the run was interrupted: the last seconds may be missing */
};

void series_of_producer(struct workload_series *s, struct records *r,
			const struct measurement *m, int64_t late_after_ns);

/* `records`: one per workload of the plan; those of consumers are empty. */
void series_of_consumer(struct workload_series *s, const struct run *run, size_t workload,
			const struct records *records, const struct measurement *m);

/* For each item of a consumer: when it was received; else when the consumer went on behind it; else NEVER. The
 * caller calls spill_free(). */
int64_t *series_passed_ns(const struct workload_series *s);

void series_release(struct workload_series *s);

/* True if it was answered within late_after. */
bool item_served(const struct scheduled_record *it, int64_t late_after_ns);

/* Nothing is due for a workload before this. INT64_MIN: it runs from the warm-up on; INT64_MAX: it was never started. */
int64_t workload_started_ns(const struct run *run, size_t workload);

#endif
