/*
 * cluster_story.h - what the cluster went through, in sentences: controllers, leaders, replicas;
 * what it can bear by its settings; and how well it was measured.
 *
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_CLUSTER_STORY_H
#define REPORT_SECTIONS_CLUSTER_STORY_H

#include "runner/report/sections/sentences.h"

/* "The active controller was kafka1 (epoch 4), then none for 2.50 s from +20.30 s, then kafka2
 * (epoch 5) from +22.80 s."; none: it was not observed. */
struct message sentence_controllers(const struct findings *f, struct span s);
struct sentences story_stale_controllers(const struct findings *f);

/* Replicas in sync at the start and at the end of a phase. */
struct sentences story_isr(const struct findings *f, size_t phase);

/* When a topic's replicas had last become complete, as of `until_ns`. NEVER: they always were, or
 * are not then, which *is_full tells. */
int64_t topic_in_sync_since_ns(const struct topic_finding *t, int64_t until_ns,
			       bool *is_full);

/* Partitions that went from one leader to another. */
struct leader_move {
	/* The first of them. */
	const struct leader_step *step;
	size_t n;
	/* "0, 3" */
	struct strbuf partitions;
};

/* The first `most` moves in `s`, by time; `apart`: those of different instants are different ones.
 * Returns how many there are in all. The caller releases the partitions of those in `out`. */
size_t leader_moves_find(const struct topic_finding *t, struct span s, bool apart,
			 struct leader_move *out, size_t most);

/* How many nodes there are, and how many voters may fail. */
struct message sentence_quorum(const struct findings *f);
/* How many brokers may be down for a workload; none: it neither writes nor reads. */
struct message sentence_tolerance(const struct findings *f, size_t workload);

/* What kchaos needed, and how busy the machine was. */
struct sentences story_measurement(const struct findings *f);

#endif
