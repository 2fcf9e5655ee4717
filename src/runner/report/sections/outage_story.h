/*
 * outage_story.h - the causes of an outage, in the order in which they followed each other.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_OUTAGE_STORY_H
#define REPORT_SECTIONS_OUTAGE_STORY_H

#include "runner/report/outage_groups.h"

/* The longest stage with the main reason; NULL: the outage has no stages. */
const struct outage_stage *window_main_stage(const struct window *w);

/* The name of the main reason; an ordinary election is not called "no quorum". */
struct message sentence_main_reason(const struct window *w);

/* What a dead node did to the partitions of one workload whose outages began together. */
struct hit_partitions {
	size_t leaderless;
	/* They had a leader, which waited for `follower`. */
	size_t waiting;
	int32_t follower;
};
struct hit_partitions partitions_hit_with(const struct findings *f,
					  const struct window *w);

/* "first controller election for 2.81 s; then no leader: kafka1 was ...". `w` stands for the group. */
struct message sentence_outage_causes(const struct findings *f,
				      const struct outage_group *g,
				      const struct window *w);

#endif
