/*
 * observer.h - queries every node directly, several times a second, and records each change of its answers
 * (observer.jsonl). Brokers report leaders, in-sync replicas and registered brokers (probe_broker.c),
 * controllers the state of the quorum (probe_controller.c).
 *
 * Events: reach, claim, belief, partition, topic, log_start, registered, metadata, gap; docs/reference/run-directory.md defines them. There
 * is one connection per node and listener, to the address in the topology. Addresses in responses are never
 * used, so each node's own view is recorded, even if it is outdated. Values that change all the time, such as
 * the high watermark of a controller and the metadata offset of a broker, are recorded about four times a
 * second.
 *
 * Owner: the run; observer_stop() frees. Topology, clock and record are borrowed until then.
 * Threads: one of its own sends the queries; every function here may be called from any thread.
 * Fails: only to start (no thread, no file). A node that does not respond is a result, and a failed write
 * is reported by the record (record_failed).
 */
#ifndef OBSERVE_OBSERVER_H
#define OBSERVE_OBSERVER_H

#include "base/clock.h"
#include "base/err.h"
#include "model/cluster/topology.h"
#include "model/run/view.h"
#include "runner/record/writer.h"

struct observer;

/* 0 anywhere: the default. */
struct observer_opts {
	int64_t every_ns; /* interval between two queries on each listener; 100 ms */
	int64_t registered_every_ns; /* interval for the list of registered brokers; 500 ms */
	int64_t timeout_ns; /* without a response in this time, the node is down, "timed out"; 1 s */
	bool begins_at_once; /* the queries to the listeners are not spread over the interval */
};

struct observer *observer_start(const struct topology *t, const struct clock *c,
				struct record *r /* NULL: nothing is written */,
				const struct observer_opts *opts /* or NULL */,
				struct err *e);
void observer_stop(struct observer *o); /* takes NULL */

/* Copies the current view of the cluster. `out` is overwritten, and the caller calls view_release(). */
void observer_view(struct observer *o, struct view *out);

/* Has each node, except those of `without`, answered every query once, or failed to? */
bool observer_has_asked_all(struct observer *o, const struct ids *without);

/* Adds an event of another source (engine_watch.h) to the view, without recording it. */
void observer_apply(struct observer *o, const struct event *ev);

/* An action has taken effect: from now on, only newer answers count. `may_cut`: nodes from each other. */
void observer_note_action(struct observer *o, bool may_cut);

/* The view has the answers to the queries that began at `asked_ns`. */
void observer_note_asked(struct observer *o, int32_t node, enum side side,
			 int64_t asked_ns);

/* Records the whole state again with the next responses, within about every_ns; for the start of phases. Of a
 * node that does not respond, only this is recorded, not its last answers. */
void observer_snapshot(struct observer *o);

#endif
