/*
 * partition_view.h - the partitions according to one broker's metadata, sorted by topic and number.
 *
 * A partition is never changed, but replaced. So copies of the table share their partitions: with
 * thirty brokers and a thousand partitions, the live display, conditions and selectors copy the
 * table many times a second.
 *
 * Owner: the struct that contains it; zeroed is empty; partition_views_release(). Threads: each
 * table belongs to one thread; tables that share partitions may belong to different threads. Fails:
 * never.
 */
#ifndef MODEL_RUN_PARTITION_VIEW_H
#define MODEL_RUN_PARTITION_VIEW_H

#include "model/run/event.h"

#include <stdatomic.h>

struct partition_view {
	/* number of tables that contain it; only for partition_view.c */
	atomic_uint tables;
	char *topic;
	int32_t partition;
	int32_t leader; /* -1: none */
	int32_t epoch;
	struct ids replicas, isr, elr;
	int64_t since_ns; /* when this state was first seen */
};

struct partition_views {
	struct partition_view **at;
	size_t len;
	/* number of changes so far; as long as it is the same, the table has not changed */
	uint64_t changes;
};

void partition_views_release(struct partition_views *v);
void partition_views_copy(struct partition_views *to /* overwritten */,
			  const struct partition_views *from);

/* Applies a PARTITION event. Without replicas, the partition was deleted. An event that repeats
 * the known state changes nothing, not even since_ns. */
void partition_views_apply(struct partition_views *v, const struct event *ev);

const struct partition_view *partition_views_find(const struct partition_views *v,
						  const char *topic, int32_t partition);
/* Checks index `near` first, because a partition is at the same index in the tables of brokers
 * that agree. *near: index of the partition, or where it would be. */
const struct partition_view *partition_views_near(const struct partition_views *v,
						  size_t *near, const char *topic,
						  int32_t partition);

/* Is it led by its preferred leader, which is the first replica? */
bool partition_has_preferred_leader(const struct partition_view *p);

#endif
