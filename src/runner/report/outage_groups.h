/*
 * outage_groups.h - which outages every report tells as one.
 *
 * The longest outage that is left begins a group. Those with the same reason and fault join it if they began within
 * 2 s of it. The silence of a broker joins only another silence of about the same length.
 * Pure. Owner: the caller, outage_groups_release(); the windows are those of the findings. Threads: any. Fails: never.
 */
#ifndef REPORT_OUTAGE_GROUPS_H
#define REPORT_OUTAGE_GROUPS_H

#include "runner/analyse/findings/findings.h"

#define OUTAGES_TOGETHER_NS (2 * NS_PER_S)

struct outage_group {
	/* The longest one first. */
	const struct window **windows;
	size_t len;
	/* Other brokers answered meanwhile. */
	bool is_silence;
	/* 0 for the longest group. Silences come after the outages. */
	size_t rank;
};

struct outage_groups {
	struct outage_group *at;
	size_t len;
};

/* Of all workloads together, by rank. */
struct outage_groups outage_groups_of_run(const struct findings *f);
/* By the start of their longest outages. */
struct outage_groups outage_groups_of_workload(const struct findings *f, size_t workload);
void outage_groups_release(struct outage_groups *groups);

/* Is one figure true of both? */
bool windows_are_equally_long(const struct window *a, const struct window *b);

/* Windows of one workload, added up. */
struct outage_sum {
	const struct window *first, *last, *longest;
	size_t n;
	uint64_t records, unserved;
	bool is_open;
	/* Partitions or brokers, each once; the caller releases them. */
	struct ids targets;
};

/* *sum is zeroed at first. */
void outage_sum_add(struct outage_sum *sum, const struct window *w);
/* Of a group of one workload. Its targets are sorted. */
struct outage_sum outage_group_sum(const struct outage_group *g);

#endif
