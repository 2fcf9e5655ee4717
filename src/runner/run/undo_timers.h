/*
 * undo_timers.h - faults with a duration: each is reverted at the end of its duration, by its own thread.
 *
 * A fault that was reverted earlier is skipped. If reverting fails, the fault stays in the journal, to be
 * reverted at the end of the run, and the action counts as failed. If a Docker daemon does not respond, the
 * thread waits for it until the end of the phases.
 * Owner: the running scenario; timed_end() before anything that the threads use is released. Threads: timed_add()
 * any, the others the main thread.
 */
#ifndef RUN_UNDO_TIMERS_H
#define RUN_UNDO_TIMERS_H

#include "base/clock.h"
#include "runner/cluster/cluster.h"
#include "runner/fault/action.h"

#include <pthread.h>

struct timed_task;

struct timed {
	struct cluster *cluster; /* all borrowed */
	struct journal *journal;
	const struct clock *clock;
	void *arg; /* of the functions, which any thread may call */
	void (*emit)(void *arg, const struct event *ev);
	/* True if the Docker daemon of one of these nodes does not respond. NULL: all respond. */
	bool (*is_unresponsive)(void *arg, const struct ids *nodes);
	/* Reverts a change of clients, see action_ctx. NULL: there is no load. */
	int (*change_clients)(void *arg, const struct client_change *change,
			      struct strbuf *done, int64_t *at_ns, struct err *e);

	/* private to undo_timers.c; `lock` guards the list */
	pthread_mutex_t lock;
	struct timed_task *first;
	atomic_bool stop;
};

void timed_begin(struct timed *t); /* after the members above were set */
void timed_add(struct timed *t, const struct deferred_undo *l);

/* Cancels the faults that still wait for their end, and waits for those that are being reverted. May be
 * called twice. */
void timed_end(struct timed *t);

#endif
