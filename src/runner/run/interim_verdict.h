/*
 * interim_verdict.h - evaluates expectations during the run, from the run directory, with the same code as at
 * the end.
 *
 * It is separate from the files that include running.h, because analyse/ and cluster/ both define a
 * node_state.
 */
#ifndef RUN_INTERIM_VERDICT_H
#define RUN_INTERIM_VERDICT_H

#include "base/err.h"

/*
 * For a phase without faults that has ended: the expectation about the load that was not met, as text. NULL:
 * all were met, or they cannot be evaluated (then `e` says why). The record must have been flushed. Caller
 * frees.
 */
char *interim_unserved_text(const char *dir, int phase, struct err *e);

#endif
