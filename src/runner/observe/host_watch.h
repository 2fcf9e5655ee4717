/*
 * host_watch.h - follows the nodes and other services of one Docker daemon. engine_watch.c has one for each
 * host, so that a slow or unresponsive daemon does not delay the others.
 *
 * host_heartbeat.h checks whether the daemon responds. If it has not for two seconds, a HOST event records
 * this, and the state of its nodes is unknown. When it responds again, its nodes are inspected, changes
 * without an event are added, and a HOST event records that their state is known again.
 *
 * Owner: engine_watch.c; host_watch_free(). The struct watching is borrowed.
 * Threads: two of its own, one for events and logs and that of the heartbeat; each event is written by one of
 * them as a whole. The functions here may be called from any thread, those below the line after
 * host_watch_wait() has succeeded.
 * Fails: to start, if the daemon does not respond. Later, it is retried until the end of the watch.
 */
#ifndef OBSERVE_HOST_WATCH_H
#define OBSERVE_HOST_WATCH_H

#include "runner/observe/observer.h"

/* Data that the watches of all hosts share. Constant. */
struct watching {
	const struct topology *topology;
	const struct clock *clock;
	struct record *record;
	struct observer *observer; /* or NULL */
	/* engine.jsonl: several threads write, always whole lines */
	struct stream *stream;
};

struct host_watch;

/* Starts it. `host`: index in the topology's hosts; `engine`: address as in DOCKER_HOST, if there are no
 * hosts. */
struct host_watch *host_watch_new(struct watching *all, int32_t host,
				  const char *engine /* or NULL */, int64_t logs_since_ns,
				  struct err *e);
/* Waits until the event stream is open: no later event is missed. */
int host_watch_wait(struct host_watch *w, struct err *e);
void host_watch_request_stop(struct host_watch *w); /* returns at once; takes NULL */
void host_watch_free(struct host_watch *w); /* waits until it has ended; takes NULL */

/* ---- */

bool host_watch_has(const struct host_watch *w, int32_t node);
/* Converts a time from the daemon to run time. `arg`: the struct host_watch. */
int64_t host_watch_place(void *arg, int64_t wall_ns);
bool host_watch_is_unresponsive(struct host_watch *w); /* as last reported */
/* When the last container of its nodes was removed, in run time; NEVER: one exists, or there are no nodes. */
int64_t host_watch_removed_since(const struct host_watch *w);
/* Time for which the daemon has not been reachable; 0: it is reachable. */
int64_t host_watch_lost_ns(const struct host_watch *w);

#endif
