/*
 * active_faults.h - the list of the faults that were in effect, for what has no known cause.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_COMMON_ACTIVE_FAULTS_H
#define ANALYSE_COMMON_ACTIVE_FAULTS_H

#include "runner/analyse/common/observations.h"

/* "in effect then: delay kafka2 at +8.00 s", the latest ones first. None if the list is empty. */
struct message active_faults_text(const struct findings *f,
				  const struct observation_list *faults);

/* The same of those that overlap a span. */
struct message active_faults_within(const struct findings *f, struct span within);

#endif
