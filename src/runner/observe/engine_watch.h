/*
 * engine_watch.h - follows the Docker daemons ("engines") of the cluster during a run: starts and ends of the
 * containers, whether a daemon responds, its clock (engine.jsonl), and their logs (logs/NAME.log).
 *
 * Docker stamps its events with its own wall-clock time. This is converted to run time with the measured
 * offset of its clock (docs/reference/measurement-rules.md). If a stream breaks, it is opened again from the last event on.
 * After that, and at the start, every node is inspected, and changes without an event are added with the text
 * "inspected". If a node starts again, its log is followed again.
 *
 * Owner: the run; engine_watch_stop() frees. Topology, clock, record and observer are borrowed.
 * Threads: its own, for each host (host_watch.h); every function here may be called from any thread.
 * Fails: to start, if a daemon does not respond. Later, a lost daemon is retried until engine_watch_stop().
 */
#ifndef OBSERVE_ENGINE_WATCH_H
#define OBSERVE_ENGINE_WATCH_H

#include "runner/observe/observer.h"

struct engine_watch;

struct engine_watch_opts {
	const char *engine; /* address, as in DOCKER_HOST; NULL: from the environment */
	int64_t logs_since_ns; /* run time; older lines of the nodes' logs are not recorded */
};

/* Returns when the event streams are open: no later event is missed. */
struct engine_watch *engine_watch_start(
	const struct topology *t, const struct clock *c, struct record *r,
	struct observer *o /* or NULL */,
	const struct engine_watch_opts *opts /* or NULL */, struct err *e);
void engine_watch_stop(struct engine_watch *w); /* takes NULL */

/* Converts a time from the Docker daemon of a node to run time. */
int64_t engine_watch_place(struct engine_watch *w, int32_t node, int64_t wall_ns);

/* The hosts whose daemons do not respond, as text: "host b, host c", or a name for the only daemon if the
 * cluster has no hosts. NULL: all respond. Caller frees. */
char *engine_watch_list_unresponsive(struct engine_watch *w);

/* True if the daemon of this node is one of them. */
bool engine_watch_is_unresponsive(struct engine_watch *w, int32_t node);

/* Time for which the daemon of a host (index in the topology) has not been reachable; 0: it is reachable. */
int64_t engine_watch_host_lost_ns(const struct engine_watch *w, size_t host);

/* Time for which no node of the cluster has had a container, because others removed them; 0: one has. */
int64_t engine_watch_removed_ns(const struct engine_watch *w);

/* Time for which no daemon has been reachable; those of the hosts `without` do not count. 0: one is reachable, or
 * none is left that counts. */
int64_t engine_watch_lost_ns(const struct engine_watch *w,
			     const struct ids *without /* or NULL */);

#endif
