/*
 * timetable.h - the due times of a producing workload: its own schedule, and bursts for a limited
 * time.
 *
 * Records are taken in the order of their due times over all schedules. If two are due at once, the
 * workload's own schedule comes first, then the older burst. A burst does not shift the due times of other
 * schedules. Records that are due and cannot be sent stay due, also after the end of their burst.
 * Owner and thread: one producer. Fails: never.
 */
#ifndef LOAD_TIMETABLE_H
#define LOAD_TIMETABLE_H

#include "runner/load/schedule.h"

/* A schedule that ends. */
struct burst {
	struct schedule schedule;
	int64_t len;  /* number of records */
	int64_t next; /* index of the next one to be taken */
};

struct timetable {
	struct schedule own;  /* never ends */
	int64_t next;         /* index of the next record of `own` */
	struct burst *bursts; /* those with records left */
	size_t n_bursts;
	int64_t taken; /* number of records taken, of all schedules */
};

void timetable_release(struct timetable *t);

/* Adds a burst from schedule->start_ns to `until_ns`; a record due exactly at `until_ns` is not part of it. */
void timetable_add(struct timetable *t, const struct schedule *schedule,
		   int64_t until_ns);

/* The due time of the next record. */
int64_t timetable_due(const struct timetable *t);

/* Takes the next record. */
void timetable_take(struct timetable *t);

/* The total rate of all schedules that still have records, in thousandths of a record per second. */
int64_t timetable_rate(const struct timetable *t);

#endif
