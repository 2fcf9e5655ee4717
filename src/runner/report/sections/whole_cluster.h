/*
 * whole_cluster.h - what every report says beside the verdict about the whole cluster: partitions of
 * any topic that stayed out, and weaknesses of the design.
 *
 * Pure. Owner: the caller releases the result. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_WHOLE_CLUSTER_H
#define REPORT_SECTIONS_WHOLE_CLUSTER_H

#include "runner/report/sections/sentences.h"

/* Each weakness has its remedy as a detail. */
struct sentences story_whole_cluster(const struct findings *f);

/* For the screen: one sentence for a sound cluster, and nothing that the verdict says already. */
struct sentences story_whole_cluster_short(const struct findings *f,
					   const struct verdicts *v, bool has_partitions);

/* Takes the items, and joins them with "; ". None: there are no items. */
struct message sentences_join(struct sentences items);

/* The longest time in which a partition did not accept acks=all and then came back by a failover. */
int64_t longest_failover_ns(const struct findings *f);

#endif
