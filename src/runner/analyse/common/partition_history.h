/*
 * partition_history.h - leader and ISR of each partition of the plan's topics over time, by the
 * most recent metadata.
 *
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_COMMON_PARTITION_HISTORY_H
#define ANALYSE_COMMON_PARTITION_HISTORY_H

#include "runner/analyse/findings/findings.h"

/* The state of a partition from this instant to the next step. */
struct partition_step {
	int64_t at_ns;
	/* -1: none */
	int32_t leader;
	int32_t epoch;
	struct ids replicas, isr, elr;
};

struct partition_history {
	struct partition_step *steps;
	size_t len;
};

/* Without steps if the partition was not observed. `topic`: index in the plan. */
struct partition_history partition_history_of(const struct findings *f, size_t topic,
					      int32_t partition);

/* NULL: nothing was observed until then. */
const struct partition_step *partition_step_at(struct partition_history h, int64_t at_ns);

/* Where the step has a leader, and another node led before: the last step of that one. Else NULL. */
const struct partition_step *partition_step_before(struct partition_history h,
						   const struct partition_step *s);

/* Did a replica become the leader in this step that was neither in sync nor eligible? */
bool partition_election_is_unclean(struct partition_history h,
				   const struct partition_step *s);

/* Did the first replica take over in this step, from a leader that stayed in sync? */
bool partition_election_is_preferred(struct partition_history h,
				     const struct partition_step *s);

/* For findings_make(): called when the partitions of the view have changed. */
void partition_histories_update(struct findings *f, const struct view *v, int64_t now_ns);
void partition_histories_release(struct findings *f);

#endif
