/*
 * windows.h - finds the outages ("windows") of one partition from its due times and successes.
 *
 * Pure. The rules, with their reasons: docs/reference/measurement-rules.md "Outages".
 */
#ifndef ANALYSE_WORKLOADS_WINDOWS_H
#define ANALYSE_WORKLOADS_WINDOWS_H

#include "runner/analyse/common/series.h"
#include "runner/analyse/findings/findings.h"

struct windows_input {
	/* by due time; only those with RECORD_SCHEDULED count */
	const struct scheduled_record *items;
	size_t n_items;
	const struct instant *goods; /* by time */
	size_t n_goods;
	int64_t begin_ns, end_ns; /* the measurement */
	int64_t late_after_ns;
	int64_t prompt_ns; /* a response this fast shows that the partition worked when the record was sent */
	int64_t linger_ns; /* longest time that a record may wait in the client before it is sent */
	/* Records waited for the consumer at `begin_ns`: it could have succeeded at any moment from then on. */
	bool has_backlog;
	/* In these, kchaos itself held the requests back; joined. */
	struct spans pauses;
};

struct windows {
	struct window *at;
	size_t len;
};

/* Appends the outages in time order. Sets start, end, counts and errors; all other members are zero. */
void windows_find(const struct windows_input *in, struct windows *out);

/* An interval in which kchaos itself was delayed, by at most `late_ns`. */
struct stall {
	int64_t from_ns, to_ns;
	int64_t late_ns;
};

/* Widens the error bars of outages that start or end near a stall. `w`: outages of one partition, by time. */
void windows_widen(struct window *w, size_t n, const struct stall *stalls,
		   size_t n_stalls);

/* By start, then partition. */
void windows_sort(struct window *w, size_t n);

#endif
