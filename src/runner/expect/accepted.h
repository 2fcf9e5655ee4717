/*
 * accepted.h - what the findings under `accept` do to expectations and to the verdict.
 *
 * Pure. Owner: the caller of each result. Threads: any. Fails: never.
 */
#ifndef EXPECT_ACCEPTED_H
#define EXPECT_ACCEPTED_H

#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/evaluation.h"

/* Adds the kinds of findings. */
void finding_kinds_list(struct text_list *out);

/* For a value above its limit, all of which is accepted: sets it to the limit. The caller then gives it the caveats of
 * a value that holds. */
void evaluation_accept(struct evaluation *j, struct measured_value *r);

/* Adds a count of requests with this anomaly. `doubt` matters only if the count is within its limit, or accepted. */
void evaluation_add_requests(struct evaluation *j, struct measured_value *r,
			     enum anomaly anomaly, struct doubt doubt);

/* Names the accepted findings that the run has, and counts the others. */
void sentence_add_accepted(struct message *sentence, const struct findings *f);

#endif
