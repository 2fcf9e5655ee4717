/*
 * run_compose.h - the copy of the Compose file in a run directory. An adopted cluster has none.
 *
 * Threads: any. Fails: never; the run has reported the file's mistakes.
 */
#ifndef PREDICT_CHECK_RUN_COMPOSE_H
#define PREDICT_CHECK_RUN_COMPOSE_H

#include "compose/compose.h"
#include "runner/record/reader.h"

/* NULL: there is none. The caller calls compose_free(). */
struct compose *run_compose_load(const struct run *run);

/* Adds its settings to those of the run, where they count if the cluster reported nothing. */
void run_add_compose_settings(struct run *run);

#endif
