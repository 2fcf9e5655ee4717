/*
 * culprits.h - which subjects made an expectation fail, by its own rule, so that advice is about no others.
 *
 * Each function is beside the evaluator of its expectations. Pure. Threads: any. Fails: never.
 */
#ifndef EXPECT_CULPRITS_H
#define EXPECT_CULPRITS_H

#include "runner/analyse/common/partition_history.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/verdict.h"

/* The verdict if the expectation named only this workload. */
enum verdict expectation_verdict_of_workload(const struct findings *f,
					     const struct expect_plan *x,
					     size_t workload);

/* `stalled`, and `lag` of groups: when this group or topic was over the limit. Empty: it was not, or was not judged. */
struct span expectation_failure_of_watch(const struct findings *f,
					 const struct expect_plan *x,
					 const struct subject *s);

/* `exited`: does this one count? */
bool expectation_counts_exit(const struct findings *f, const struct expect_plan *x,
			     const struct exit_finding *exit);

/* `isr`, `leaders` and `partitions`: does this partition count against it? `last`: its state at the end of the scope. */
bool expectation_blames_partition(const struct findings *f, const struct expect_plan *x,
				  const char *topic, int32_t partition,
				  const struct partition_step *last);

#endif
