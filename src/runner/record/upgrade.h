/*
 * upgrade.h - the one migration: it gives the runs of earlier versions what a run records today. It reads nothing
 * outside the run directory.
 *
 * Owner: the run. Threads: one. Fails: never.
 */
#ifndef RECORD_UPGRADE_H
#define RECORD_UPGRADE_H

#include "runner/record/reader.h"

#include <jansson.h>

/* Gives the members of run.json today's names, before it is read. */
void header_upgrade(json_t *root);
/* Makes facts and effects from sentences. */
void event_upgrade(struct event *ev);
/* Does that for the timeline, and completes the header. */
void run_upgrade(struct run *run);

#endif
