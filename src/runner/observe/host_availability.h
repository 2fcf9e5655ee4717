/*
 * host_availability.h - decides whether one Docker daemon is unresponsive: its event stream broke, or a query
 * had no response (host_heartbeat.h), for two seconds. Each change is reported once.
 *
 * Owner: host_watch.c; host_availability_release(). Threads: any. Both threads of a watch can detect a
 * change, because the other one may be waiting for a response. Changes are reported under the lock, one at a
 * time. Fails: never.
 */
#ifndef OBSERVE_HOST_AVAILABILITY_H
#define OBSERVE_HOST_AVAILABILITY_H

#include "runner/observe/host_heartbeat.h"

#include <pthread.h>
#include <stdatomic.h>

struct host_availability {
	const struct clock *clock;    /* borrowed, as all members of this part */
	struct host_heartbeat *pulse; /* to be set before any function is called */
	void (*publish)(void *arg, bool up, const char *why /* or NULL */);
	void *arg;

	/* Private. */
	/* start of the break of the event stream; NEVER: it is open */
	atomic_int_fast64_t lost_since_ns;
	pthread_mutex_t lock; /* over the rest */
	bool was_found; /* it has responded once; before that, the start has failed */
	bool is_unresponsive; /* as last reported */
	struct err why_lost;
};

/* To be called after the members above the private ones were set. */
void host_availability_init(struct host_availability *s);
void host_availability_release(struct host_availability *s);

/* The event stream broke; it is open. */
void host_availability_events_lost(struct host_availability *s, const char *why);
void host_availability_events_ok(struct host_availability *s);

/* Start of the time without response; NEVER: it responds. A query in progress does not count as unanswered
 * yet. */
int64_t host_availability_waiting_since(const struct host_availability *s);

/* Reports that the daemon has become unresponsive, if so. */
void host_availability_check(struct host_availability *s);

/* To be called after its nodes were inspected. Reports that the daemon responds again, if it was unresponsive. */
void host_availability_recovered(struct host_availability *s);

bool host_availability_is_down(struct host_availability *s); /* as last reported */

#endif
