/*
 * doubts.h - what weakens the verdicts of a run: it did not go as planned, or its limits are within the noise.
 *
 * Pure. Owner: the caller of each result. Threads: any. Fails: never.
 */
#ifndef EXPECT_DOUBTS_H
#define EXPECT_DOUBTS_H

#include "runner/expect/evaluation.h"
#include "runner/expect/verdict.h"

/* An `until` that later phases rely on has timed out before the evaluation's phase; else NULL. */
struct caveat *evaluation_earlier_until_caveat(const struct evaluation *j);
/* That, a lapsed fault, or evaluation_scope_caveat(): why the run did not go as planned up to the end of the scope; or NULL. */
struct caveat *evaluation_course_caveat(const struct evaluation *j);

/* An action without effect, a lapsed fault, or ids that could not be followed; else NULL. */
struct caveat *experiment_caveat(const struct findings *f);
/* The first `until` that timed out; NULL: each was met. */
struct caveat *run_until_caveat(const struct findings *f);

/* Names the workloads that have failed a limit on outages or availability with a `late_after` near their usual latency. */
void remark_add_noise(struct verdicts *v, const struct findings *f);

#endif
