/*
 * partition_changes.h - the partitions that a broker reports, and the changes since its last report.
 *
 * Owner: the probe; partitions_release(). Threads: one at a time. Fails: never.
 */
#ifndef OBSERVE_PARTITION_CHANGES_H
#define OBSERVE_PARTITION_CHANGES_H

#include "kafka/protocol/api_topics.h"

struct partition_ref {
	const struct topic_row *topic;
	const struct partition_row *partition;
};

struct partitions {
	struct topic_list list;
	struct partition_ref *sorted; /* into `list`, by topic and number */
	size_t len;
};

/* `now` NULL: the partition no longer exists. Borrowed for the call. */
typedef void partition_change_fn(void *arg, const char *topic, int32_t partition,
				 const struct partition_row *now);

size_t topic_list_count_partitions(const struct topic_list *list);

/* Moves the content of `list` into `p` and leaves `list` empty. If a partition occurs twice, only the first one counts. */
void partitions_take(struct partitions *p, struct topic_list *list);

void partitions_release(struct partitions *p);

/* Calls `fn` for every partition that differs from `before` (`everything`: for all), then for those that no longer
 * exist. */
void partitions_compare(const struct partitions *before, const struct partitions *now,
			bool everything, partition_change_fn *fn, void *arg);

#endif
