/*
 * single_action.h - one action on a running cluster, outside of a run (`kchaos do`).
 *
 * A fault outlasts the process. So the end of its duration is written to the undo journal, and whichever process has the
 * journal at that time reverts it: this one, a later one, or the timer of cli/process/revert_timer.h.
 * Owner: the caller; single_action_end() also after an error. Threads: main. Fails: as the action does.
 */
#ifndef RUN_SINGLE_ACTION_H
#define RUN_SINGLE_ACTION_H

#include "runner/observe/observer.h"
#include "runner/run/undo_timers.h"

struct single_action {
	/* set by the caller; all borrowed */
	struct cluster *cluster;
	struct journal *journal; /* NULL: the action only waits */
	const atomic_bool *cancel;

	/* results */
	struct ids nodes; /* those that it changed, also by its inner actions */
	/* a line for each action: "kafka2 killed (selector: controller)" */
	struct strbuf text;
	char *proof;

	/* private to single_action.c */
	const struct plan *plan;
	struct clock clock;
	struct observer *observer;
	struct timed timed;
	struct err unscheduled;
};

/* Asks every node for its state, and adds the topics of the cluster to `plan`. */
int single_action_begin(struct single_action *s, struct plan *plan, struct err *e);

/* Runs the first action of that plan. After `heal` it waits until the cluster is in sync. */
int single_action_run(struct single_action *s, struct err *e);

void single_action_end(struct single_action *s);

#endif
