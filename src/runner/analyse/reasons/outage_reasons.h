/*
 * outage_reasons.h - how the reason of an outage is decided. Private to the files that do it.
 *
 *  1. state_history.c records for each outage the state of what it needs; observations.h has all other facts.
 *  2. outage_reasons.c divides the outage into intervals in which none of these changes.
 *  3. reason_rules.c gives each interval the first reason whose evidence was observed.
 *  4. client.c asks the same rules again for the intervals without one, now with the errors of the client.
 *  5. The reason with the longest total time is the reason of the outage. evidence.c writes down the facts.
 *
 * An application is explained by its own container, else by the partition that was away the longest, of those that
 * were away when its outage began (outage_application.c).
 *
 * Rules: docs/reference/reasons.md "How a reason is chosen".
 * Owner: outage_reasons.c. Threads: one. Fails: never.
 */
#ifndef ANALYSE_REASONS_OUTAGE_REASONS_H
#define ANALYSE_REASONS_OUTAGE_REASONS_H

#include "runner/analyse/cluster/assigned.h"
#include "runner/analyse/cluster/prerequisites.h"
#include "runner/analyse/common/observations.h"
#include "runner/analyse/common/records.h"

/* What prevented serving; if several apply, the first one that state_history.c finds. */
enum outage_state {
	STATE_UNREPORTED, /* no broker reported the state, or min.insync.replicas */
	STATE_NODE_DOWN,
	STATE_LEADERLESS,
	STATE_LEADER_DEAD,
	STATE_CUT_OFF, /* it is up, but clients cannot reach it */
	STATE_DEAD_IN_ISR,
	/* a cut lies between the leader and a replica in its ISR; the action was on the one that is named */
	STATE_LEADER_CUT_OFF,
	STATE_FOLLOWER_CUT_OFF,
	STATE_SMALL_ISR,
	STATE_NO_COORDINATOR, /* of the transactions, or of a group whose member needs it to go on */
	STATE_UNASSIGNED,        /* no member has the partition */
	STATE_REPLICA_RETURNING, /* the leader waits for a replica that runs again */
	STATE_STALE, /* it could be served, but a broker reported a former leader */
	STATE_SERVES,
};

struct state_interval {
	int64_t from_ns; /* it lasts until the next one begins */
	/* since when `state` and `node` have been the same */
	int64_t began_ns;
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
	/* STATE_NO_COORDINATOR: the topic of the offsets has not been created */
	bool lacks_offsets_topic;
	/* the leader, or the queried broker; NO_NODE: none */
	int32_t leader;
	/* the nodes that the request waits for; without a leader, those that could become it */
	struct ids needed;
	/* registered replicas outside the ISR, if the request needs all replicas */
	struct ids outside_isr;
	/* one of `needed` that does not respond, and was not seen down; NO_NODE: none */
	int32_t silent;
	/* of a cut: its other side (NO_NODE: all), and the action; -1: none, or it is the node's downtime */
	int32_t other;
	int action;
	/* of a consumer: the member that has the partition (assigned.h) */
	struct assignee holder;
};

struct state_history {
	struct window *window;
	struct prerequisites prerequisites;
	/* of the consumer group or the transactions; else without a topic */
	struct prerequisites coordinator;
	int32_t partition; /* of prerequisites.topic */
	struct state_interval *state_intervals;
	size_t len;
	/* those that overlap the window, while it is decided */
	struct observations seen;
	/* of an application: the fault by which the topic refused writes when the outage began; NULL: none */
	const struct action_finding *refusal;
	bool is_left_out; /* another history explains this outage of an application */
};

/* The observer may detect a change this much later. */
#define SHARP_NS (200 * NS_PER_MS)

/* A part of the outage with one reason and one state. */
struct reason_interval {
	int64_t from_ns, to_ns;
	enum reason reason;
	/* NULL: before the first one, or not observed */
	const struct state_interval *moment;
	/* as in struct moment */
	const struct observation *seen;
	bool is_by_errors;
	struct span open;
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
	struct observations *seen;
};

/* The active controller at `at_ns`; NULL: there was none, or it is unknown. */
const struct controller_span *reason_ctx_controller(const struct reason_ctx *c,
						    int64_t at_ns);

/* The errors that the client got in some intervals. */
struct error_mix {
	/* the most frequent one that they indicate */
	enum reason reason;
	uint64_t timed_out, all;
};

/* What is known of one moment of an outage. */
struct moment {
	const struct reason_ctx *ctx;
	const struct state_history *history;
	int64_t at_ns;
	/* NULL: not observed */
	const struct state_interval *state;
	/* NULL: not counted yet; the rules that need them do not hold */
	const struct error_mix *errors;
	/* with `errors`: the time around the moment that had no reason without them */
	struct span open;
	/* the outage had another reason before, or the leader has changed */
	bool is_after_change;
	/* Results of reason_at(): the observation that the reason rests on (NULL: the state), or the errors. */
	const struct observation *seen;
	bool is_by_errors;
};

/* The first reason whose evidence was observed (reason_rules.c). */
enum reason reason_at(struct moment *m);

/* Gives the interval the reason of `m`, with its evidence. */
void reason_interval_decide(struct reason_interval *p, struct moment m);

/* Whose share of an outage the time with a reason is. */
enum outage_side { SIDE_OF_CLUSTER, SIDE_OF_CLIENT, SIDE_UNKNOWN };
enum outage_side reason_side(enum reason r);

/* Appends the state that the replay's view shows, if it differs from the last one (state_history.c). */
void state_history_update(const struct replay *r, struct state_history *c,
			  int64_t from_ns);

/* Its first state lasts until the next obstacle; from then on it claims nothing. */
void state_history_keep_first(struct state_history *c);
void state_history_release(struct state_history *c);

/* The last change of the partition's leader to another node within the span, its end included; NULL: none. */
const struct leader_step *state_history_leader_change(const struct reason_ctx *reason_ctx,
						      const struct state_history *c,
						      struct span span);

/* If an obstacle ended before the middle of the outage's start interval: when it ended. If the leader changed
 * around its start: when it did. NEVER: neither. */
int64_t state_history_changed_ns(const struct reason_ctx *reason_ctx,
				 const struct state_history *c);

/* The end of the interval; NEVER: not observed. */
int64_t state_interval_end_ns(const struct state_history *c,
			      const struct state_interval *m);

/* The end of the interval's state, which may go on in the next ones; NEVER: not observed. */
int64_t state_end_ns(const struct state_history *c, const struct state_interval *m);

/* Did the state keep the request from being served, as far as is known? */
bool state_is_obstacle(enum outage_state s);

/* Decides the intervals that have no reason without the errors of the client (client.c). */
void decide_open_intervals(const struct reason_ctx *reason_ctx,
			   const struct state_history *c,
			   struct reason_intervals *reason_intervals);

/* The partitions that a workload's application may need (application_topics.c). The caller frees `at`. */
struct application_needs {
	struct prerequisites *at;
	size_t len;
};
struct application_needs application_needs_of(const struct findings *f,
					      const struct workload_plan *w);
const struct action_finding *application_find_refusal(const struct findings *f,
						      const struct window *w,
						      const char *topic);

/* Was it a fault that was in effect when the outage began? */
bool fault_covers_onset(const struct findings *f, const struct action_finding *a,
			const struct window *w);

/* Had a database failed when the outage began, or did another service fail just then? Then Kafka is not shown to be the cause. */
bool application_has_other_cause(const struct findings *f, const struct window *w);

/* Adds to window->why that the application's own container went down during the outage, if it did. */
void application_write_downtime(const struct reason_ctx *reason_ctx, struct window *w);

/* What kept the partition of `c` from being written in an application's outage. */
struct application_obstacle {
	int64_t ns;              /* 0: nothing, or it began later than the outage */
	enum outage_state state; /* the first one */
};

/* Of the histories of one outage, from `first` on, the one that explains it best. The others are left out. */
struct state_history *application_choose_history(const struct reason_ctx *reason_ctx,
						 struct state_history *first,
						 const struct state_history *end,
						 struct application_obstacle *out);

/* Was the application's own container down when the outage began? Then window->why says so. */
bool application_decide_by_service(const struct reason_ctx *reason_ctx, struct window *w);

/* Replaces Kafka's words for the errors in window->why by those for an application. */
void application_write_errors(const struct reason_ctx *reason_ctx, struct window *w);

/* Writes the stages into window->why, which has its main reason (stages.c). */
void write_stages(const struct reason_ctx *reason_ctx, const struct state_history *c,
		  const struct reason_intervals *intervals);

/* Writes the evidence into window->why, that of the main reason first (evidence.c). */
void write_evidence(const struct reason_ctx *reason_ctx, const struct state_history *c,
		    const struct reason_intervals *reason_intervals);

#endif
