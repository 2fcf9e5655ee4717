/*
 * host_heartbeat.h - queries one Docker daemon regularly: does it respond, and what time does it have? It has
 * its own connection, so that it neither waits for other requests nor delays them.
 *
 * A stream without events may mean that nothing happens, or that the daemon is frozen or cut off. Only a
 * query shows the difference. The daemon's clock is measured (docker/engineclock.h) before
 * host_heartbeat_start() returns, then about every ten seconds, and once more at the end if requested.
 * Offsets are relative to run time, so changes of this machine's wall clock are part of them.
 * Owner: the caller of host_heartbeat_new(); host_heartbeat_free(). Threads: one of its own; the functions
 * here may be called from any. Callbacks are called by its thread, the first on_clock() by the thread that
 * starts it.
 * Fails: only to start (no thread). A daemon that does not respond is a result, not an error.
 */
#ifndef OBSERVE_HOST_HEARTBEAT_H
#define OBSERVE_HOST_HEARTBEAT_H

#include "base/clock.h"
#include "docker/engine.h"

struct host_heartbeat;

struct heartbeat_opts {
	const struct clock *clock; /* borrowed, as all members */
	const struct engine_where *where;
	bool measures_at_end;
	/* The daemon is assumed to have this machine's clock, without error, unless the measurement excludes
	 * this. */
	bool is_ours;
	void (*on_beat)(void *arg); /* after each query, with or without response */
	/* The measured offset: its clock is ahead of run time by `offset_ns`, with an error of at most
	 * `unsure_ns`. */
	void (*on_clock)(void *arg, int64_t offset_ns, int64_t unsure_ns);
	void *arg;
};

struct host_heartbeat *host_heartbeat_new(const struct heartbeat_opts *opts);
int host_heartbeat_start(struct host_heartbeat *p, struct err *e);
void host_heartbeat_free(struct host_heartbeat *p); /* ends it; takes NULL */

/* Start of the wait for a response (run time); NEVER: none is missing. A query in progress counts. */
int64_t host_heartbeat_unanswered_since(const struct host_heartbeat *p);

/* Converts a time from the daemon to run time. *out_unsure_ns (may be NULL): largest error; NEVER: its clock
 * could not be measured, and is assumed to be that of this machine. */
int64_t host_heartbeat_to_run_time(struct host_heartbeat *p, int64_t wall_ns,
				   int64_t *out_unsure_ns);

/* Converts run time to the daemon's time. */
int64_t host_heartbeat_to_wall_time(struct host_heartbeat *p, int64_t run_ns);

/* The error of the last query without response. */
void host_heartbeat_last_error(struct host_heartbeat *p, struct err *out);

/*
 * Sets the offset to 0 if it is smaller than its error, so that noise does not shift times, and adapts the
 * error. Pure; for tests.
 */
void host_heartbeat_ignore_noise(int64_t *offset_ns, int64_t *unsure_ns);

#endif
