/*
 * outage_reasons.h - how the reason of an outage is decided. Private to the files that do it.
 *
 *  1. state_history.c records for each outage what prevented serving, and when this changed.
 *  2. outage_reasons.c divides the outage into intervals with one reason each: outage_reason_at().
 *  3. client.c decides the intervals in which the cluster could serve, by the errors of the client.
 *  4. The reason with the longest total time is the reason of the outage. evidence.c writes down the facts.
 *
 * An application is explained by its own container, else by the partition that was away the longest, of those that
 * were away when its outage began (outage_application.c).
 *
 * Rules: docs/internals/analysis.md "How a reason is chosen".
 * Owner: outage_reasons.c. Threads: one. Fails: never.
 */
#ifndef ANALYSE_OUTAGE_REASONS_H
#define ANALYSE_OUTAGE_REASONS_H

#include "analyse/held_writes.h"
#include "analyse/prerequisites.h"
#include "analyse/records.h"

/* What prevented serving; if several apply, the first one that state_history.c finds. */
enum outage_state {
	STATE_UNREPORTED, /* no broker reported the state, or min.insync.replicas */
	STATE_NODE_DOWN,
	STATE_LEADERLESS,
	STATE_LEADER_DEAD,
	STATE_CUT_OFF, /* it is up, but clients cannot reach it */
	STATE_DEAD_IN_ISR,
	STATE_SMALL_ISR,
	STATE_NO_COORDINATOR, /* of the transactions, or of a group in which no member has the partition */
	STATE_UNASSIGNED,        /* no member has the partition */
	STATE_REPLICA_RETURNING, /* the leader waits for a replica that runs again */
	STATE_STALE, /* it could be served, but a broker reported a former leader */
	STATE_SERVES,
};

struct state_interval {
	int64_t from_ns; /* it lasts until the next one begins */
	enum outage_state state;
	int32_t node; /* the dead node, or the one that reports a former leader; STATE_SERVES: the leader */
	/* STATE_SMALL_ISR; STATE_UNREPORTED if only `min_isr` is unknown */
	size_t in_isr;
	int min_isr;
	int64_t since_ns; /* last change of the partition's leader or ISR; NEVER: unknown */
	/* Why there is no leader: the only replica; or a running one without all records, and one
	 * with all. NO_NODE: none */
	int32_t only_replica, ineligible, eligible;
	int32_t coordinator_partition; /* of its topic; -1: not about a coordinator */
};

struct state_history {
	struct window *window;
	struct prerequisites prerequisites;
	struct prerequisites
		coordinator; /* of the consumer group or the transactions; else without a topic */
	int32_t partition; /* of prerequisites.topic */
	struct state_interval *state_intervals;
	size_t len;
	bool is_left_out; /* another history explains this outage of an application */
};

/* The observer may detect a change this much later. */
#define SHARP_NS (200 * NS_PER_MS)

/* A part of the outage with one reason and one state. */
struct reason_interval {
	int64_t from_ns, to_ns;
	enum reason reason;
	const struct state_interval
		*moment; /* NULL: before the first one, or not observed */
};

struct reason_intervals {
	struct reason_interval *at;
	size_t len;
};

/* NULL: none has that reason. */
const struct reason_interval *longest_reason_interval(
	const struct reason_intervals *intervals, enum reason reason);

/* Further data from which the reasons are decided. */
struct reason_ctx {
	const struct findings *f;
	const struct node_uptime *node_uptime;
	const struct records *records;
	struct controller_span *
		controllers; /* as in the findings, but each ends when an action takes the controller away */
	size_t n_controllers;
	struct held_writes held_writes;
};

/* The active controller at `at_ns`; NULL: there was none, or it is unknown. */
const struct controller_span *reason_ctx_controller(const struct reason_ctx *c,
						    int64_t at_ns);

/* What kept a partition with an available leader from confirming writes at `at_ns`; NULL: nothing, or it is unknown. */
const struct held_write *reason_ctx_held_write(const struct reason_ctx *reason_ctx,
					       const struct state_history *c,
					       const struct state_interval *m,
					       int64_t at_ns);

/* Appends the state that the replay's view shows, if it differs from the last one (state_history.c). */
void state_history_update(const struct replay *r, struct state_history *c,
			  int64_t from_ns);

/* If an obstacle ended before the middle of the outage's start interval: when it ended. If the leader or ISR
 * changed after the cause of the outage and just before its start: when they changed. NEVER: neither. */
int64_t state_history_changed_ns(const struct reason_ctx *reason_ctx,
				 const struct state_history *c);

/* The end of the interval; NEVER: not observed. */
int64_t state_interval_end_ns(const struct state_history *c,
			      const struct state_interval *m);

/* Decides the intervals in which the cluster could serve, or no broker reported the state (client.c). */
void decide_open_intervals(const struct reason_ctx *reason_ctx,
			   const struct state_history *c,
			   struct reason_intervals *reason_intervals);

/* What kept the partition of `c` from being written in an application's outage. */
struct application_obstacle {
	int64_t ns;              /* 0: nothing, or it began later than the outage */
	int64_t end_ns;          /* at most the outage's */
	enum outage_state state; /* the first one */
};

/* Of the histories of one outage, from `first` on, the one that explains it best. The others are left out. */
struct state_history *application_choose_history(const struct reason_ctx *reason_ctx,
						 struct state_history *first,
						 const struct state_history *end,
						 struct application_obstacle *out);

void application_set_shares(struct window *w, const struct application_obstacle *o);

/* Was the application's own container down when the outage began? Then window->why says so. */
bool application_decide_by_service(const struct reason_ctx *reason_ctx, struct window *w);

/* Replaces Kafka's words for the errors in window->why by those for an application. */
void application_write_errors(const struct reason_ctx *reason_ctx, struct window *w);

/* Writes the evidence into window->why, that of the main reason first (evidence.c). */
void write_evidence(const struct reason_ctx *reason_ctx, const struct state_history *c,
		    const struct reason_intervals *reason_intervals);

#endif
