/*
 * ailments.h - the episodes of one symptom (model/run/health.h) taken together, and their sentences. The lines of a
 * running watch, the verdict and the reports all use them.
 *
 * Pure. Owner: the caller; ailment_release(). Threads: const. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_AILMENTS_H
#define ANALYSE_CLUSTER_AILMENTS_H

#include "model/run/health.h"
#include "runner/analyse/findings/findings.h"

enum { EPISODES_OLD = 1 << 0, EPISODES_NEW = 1 << 1, EPISODES_OPEN = 1 << 2 };

/* Which episodes are meant. */
struct episode_filter {
	const struct health *health;
	const struct topology *topology;
	int64_t now_ns;
	/* -1: of any length */
	int64_t longer_than_ns;
	/* each of these must hold; old ones were there at the start */
	unsigned only;
	/* They overlap this time; empty: any. */
	struct span within;
};
struct episode_filter episodes_of_run(const struct findings *f, unsigned only,
				      int64_t longer_than_ns);

struct ailment {
	/* NULL: there is no such episode */
	const struct episode *longest;
	int64_t ns;
	/* of different partitions or nodes */
	size_t count;
	/* The second has a meaning only where the ids are nodes. */
	struct text_list subjects, nodes;
};
struct ailment ailment_of(const struct episode_filter *which, enum symptom s);
void ailment_release(struct ailment *a);

/* "3 partitions of orders offline" */
struct message ailment_what(const struct ailment *a);
/* "3 partitions of orders offline for 19.00 s: ERROR" */
struct message ailment_sentence(const struct ailment *a);
/* Without the times, all of them up to that weight; or none. */
struct message ailments_text(const struct episode_filter *which,
			     enum symptom_weight up_to);
/* Are the partitions without writes just those that were offline? */
bool ailment_repeats_offline(const struct episode_filter *which, const struct ailment *a);

/* "at the start: kafka3 down", and "cannot survive a restart: orders"; or none. */
struct message health_start_text(const struct health *h, const struct topology *t);
struct message health_fragile_text(const struct health *h, const struct topology *t);
/* "2 of 3 brokers restarted, 1 joined" */
struct message health_turnover_text(const struct health *h);

/* Reports leave out shorter episodes. */
int64_t health_told_ns(const struct findings *f);
/* The times with a longer outage of any kind, joined. The caller frees `at`. */
struct spans health_outage_spans(const struct findings *f);

/* What makes `healthy` fail: an outage over the limit, or what a wait for recovery has not seen end. */
struct ailment health_failure(const struct findings *f, int64_t limit_ns);
/* Would this outage of a partition be within the limit but for the canary's own lack of replicas? */
bool canary_explains(const struct findings *f, const char *topic, int32_t partition,
		     struct span outage);
/* Could its records not be read at the end, for the same reason? */
bool canary_is_stranded(const struct findings *f);

#endif
