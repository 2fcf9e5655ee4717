/*
 * early_failure.h - a limit that was exceeded while the run still went as planned. Such a failure stands.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef EXPECT_EARLY_FAILURE_H
#define EXPECT_EARLY_FAILURE_H

#include "runner/expect/evaluation.h"

/* If there is one, it replaces the reading of the evaluation. */
bool evaluation_take_early_failure(struct evaluation *j, const struct expect_row *row);

#endif
