/*
 * outcome.h - what the run of a schedule has shown.
 *
 * Pure. Owner: plain data. Threads: any. Fails: never.
 */
#ifndef HUNT_OUTCOME_H
#define HUNT_OUTCOME_H

#include "base/yaml/tree.h"
#include "hunt/schedule.h"
#include "runner/expect/verdict.h"

/* Makes the verdicts anew, as if the episodes in which a fault found no node had been left out. Call it first. */
void hunt_excuse_missed_faults(const struct findings *f, struct verdicts *v);

/* `root`: as in hunted_scenario.h. */
struct hunt_outcome hunt_outcome_of(const struct ynode *root,
				    const struct hunt_schedule *s,
				    const struct findings *f, const struct verdicts *v);

/* The failed expectation of that name, or without a name the worst one; NULL: there is none. */
const struct expect_result *hunt_failed_result(const struct findings *f,
					       const struct verdicts *v,
					       const struct hunt_failure *wanted);

/* What has failed in a run whose outcome is this failure. */
struct message hunt_failure_sentence(const struct hunt_space *space,
				     const struct findings *f, const struct verdicts *v,
				     const struct hunt_failure *failure);

/* Adds a line for each damage that fails nothing, such as a loss that no expectation forbids. */
void hunt_list_warnings(const struct findings *f, size_t run, struct text_list *out);
/* Adds why episodes were left out, unless the list has that reason. */
void hunt_list_obstacles(const struct findings *f, struct text_list *out);

#endif
