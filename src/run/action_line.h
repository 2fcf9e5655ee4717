/*
 * action_line.h - an action as a line of the progress of a run.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef RUN_ACTION_LINE_H
#define RUN_ACTION_LINE_H

#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/event.h"

/* An action is shown when it is requested, and later only if it fails or is reverted; NULL for the
 * other steps. Caller frees. */
char *action_line(const struct plan *plan, const struct topology *t,
		  const struct event *ev);

#endif
