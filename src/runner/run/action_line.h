/*
 * action_line.h - an action as a line of the progress of a run.
 *
 * Owner of a progress: the caller. Threads: one for each progress. Fails: never.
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

/*
 * The lines of a run. A line says that something was done to nodes, so it waits for the effect. If that is late, the request gets a
 * line, and later each node its own, at the time of its effect.
 */
struct action_progress {
	struct awaited_action *at;
	size_t len;
};

struct action_teller {
	const struct plan *plan;
	const struct topology *topology;
	/* The line is about the time of `ev`. */
	void (*tell)(void *arg, const struct event *ev, const char *line);
	void *arg;
};

void action_progress_add(struct action_progress *p, const struct action_teller *t,
			 const struct event *ev);
/* All events until `now_ns` have been added. */
void action_progress_wait(struct action_progress *p, const struct action_teller *t,
			  int64_t now_ns);
void action_progress_release(struct action_progress *p);

#endif
