/*
 * condition.h - what a scenario can wait for: with `until` of a phase or of `repeat`, and with the action `wait`.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_CONDITION_H
#define MODEL_PLAN_CONDITION_H

#include "base/base.h"

/* Who can tell whether a condition holds. */
enum condition_source {
	/* the observer's view of the cluster (selector/condition.h) */
	TOLD_BY_VIEW,
	TOLD_BY_CONTROLLER,
	TOLD_BY_LOAD,
	/* the offsets of the user's topics and groups (model/run/watched.h) */
	TOLD_BY_OFFSETS,
	/* a part of the run (run/parts.h) */
	TOLD_BY_PART,
};

/* X(id, source, key, type, choices, help) */
/* clang-format off */
#define WAIT_CONDITIONS(X) \
	X(ISR, VIEW, "isr", TEXT, nullptr, \
	  "full, or the fewest in-sync replicas, for every partition of the scenario's topics") \
	X(QUORUM, VIEW, "quorum", CHOICE, "present|absent", \
	  "whether there is an active controller") \
	X(LEADERS, VIEW, "leaders", CHOICE, "preferred|present", \
	  "every partition of the scenario's topics has its preferred leader, or any") \
	X(NODES, VIEW, "nodes", CHOICE, "up|in-sync", \
	  "up: every node responds; in-sync: also, every voter has caught up, and the ISR is full") \
	X(REASSIGNMENTS, CONTROLLER, "reassignments", CHOICE, "done", \
	  "no topic has a reassignment in progress") \
	X(SERVED, LOAD, "served", TEXT, nullptr, \
	  "all, or a workload: its clients are available again; `all` ignores producers with acks=0") \
	X(WRITTEN, LOAD, "written", TEXT, nullptr, \
	  "a workload with `records`: all are sent and acknowledged") \
	X(TRAFFIC, OFFSETS, "traffic", TEXT, nullptr, \
	  "any, all, or a topic of yours: it got a record during the wait; all: each that got one earlier") \
	X(CAUGHT_UP, OFFSETS, "caught_up", TEXT, nullptr, \
	  "all, or a group of yours: it has committed what was written before the wait")

/* Only a phase waits for these, because the verdict judges how it ended. */
#define CONDITIONS(X) WAIT_CONDITIONS(X) \
	X(CLIENTS, PART, "clients", CHOICE, "served|started", \
	  "served: captured clients write and fetch again, and watched groups commit; started: their groups have committed, and no client or topic was new for 5 s") \
	X(RESTARTED, PART, "restarted", TEXT, nullptr, \
	  "with `healthy`: all brokers, or this many, have restarted or are replaced") \
	X(HEALTHY, PART, "healthy", DURATION, nullptr, \
	  "with `healthy`: the cluster has been as healthy as at the start for this long")

/* For the lists above: a row of a table of fields (base/field.h), and an item of a list like "for|isr". */
#define CONDITION_FIELD(id, source, key, type, choices, help) {key, FIELD_##type, 0, nullptr, choices, help},
#define CONDITION_CHOICE(id, source, key, ...) "|" key

#define CONDITION_ENUM(id, ...) CONDITION_##id,
enum condition { CONDITIONS(CONDITION_ENUM) CONDITION_NONE };
#undef CONDITION_ENUM
/* clang-format on */

/* CONDITION_NONE: `key` is NULL, or names none. */
enum condition condition_named(const char *key);
const char *condition_key(enum condition c);
/* The time between two looks at it. */
int64_t condition_look_ns(const char *key);
/* False for what names no condition. */
bool condition_is_told_by(const char *key, enum condition_source source);

/* Can it hold only while every node runs? */
[[nodiscard]] bool condition_needs_all_nodes(const char *kind, const char *want);

#endif
