/*
 * action_schedule.h - when `wait`, `repeat`, `storm`, `crash-loop` and `rolling-restart` do what,
 * and when a fault with `for` ends. A run (fault/chain.c) and a simulation
 * (predict/simulation/sim_schedule.c) supply the clock and the cluster.
 *
 * An inner action that fails is no error here: it sets `has_failed`.
 * Owner: the caller of everything. Threads: the outer action's.
 * Fails: with the error of an operation, or if a condition does not hold in time.
 */
#ifndef MODEL_PLAN_ACTION_SCHEDULE_H
#define MODEL_PLAN_ACTION_SCHEDULE_H

#include "base/err.h"
#include "base/strbuf.h"
#include "model/cluster/topology.h"
#include "model/plan/action.h"

struct schedule_ops {
	int64_t (*now)(void *arg);
	int (*sleep_until)(void *arg, int64_t at_ns, struct err *e);
	/* Does a condition of condition.h hold? Appends its state to `seen`. */
	bool (*holds)(void *arg, const char *kind, const char *want, struct strbuf *seen);
	/* Runs an inner action to its end. 1: it has failed. -1: nothing more can be run. */
	int (*run)(void *arg, const struct action_plan *a, struct err *e);
	/* 1: the process of the node has ended. */
	int (*is_down)(void *arg, int32_t node, struct err *e);
	/* The id of the active controller; -1: none. */
	int (*controller)(void *arg, int32_t *out, struct err *e);
	/* As `holds`, for condition_node_is_back(). */
	bool (*is_back)(void *arg, int32_t node, struct strbuf *seen);
	/* And for condition_quorum_spares(). */
	bool (*is_spared)(void *arg, int32_t node, struct strbuf *seen);
	/* Has a node ended by itself that the condition needs? `kind` NULL: a wait for a restarted node. May be NULL. */
	bool (*is_futile)(void *arg, const char *kind, const char *want,
			  struct strbuf *why);
};

struct action_schedule {
	const struct schedule_ops *ops;
	void *arg;
	const struct topology *topology;
	/* Decides the jitter and the choices of a storm. */
	uint64_t seed;
	/* Out: the rounds of `repeat`, the kills of a crash loop, the restarted nodes. */
	size_t rounds;
	/* Out: an inner action has failed. */
	bool has_failed;
};

/* Each returns when the next action may begin. `seen`: the last state of the condition. */
int schedule_wait(struct action_schedule *s, const struct action_plan *a,
		  struct strbuf *seen, struct err *e);
int schedule_repeat(struct action_schedule *s, const struct action_plan *a,
		    struct strbuf *seen, struct err *e);
int schedule_storm(struct action_schedule *s, const struct action_plan *a, struct err *e);
int schedule_crash_loop(struct action_schedule *s, const struct action_plan *a,
			const struct ids *nodes, struct err *e);
/* Puts `nodes` into the order of their restarts. */
int schedule_rolling_restart(struct action_schedule *s, const struct action_plan *a,
			     struct ids *nodes, struct err *e);

/* The key of the condition that `wait` or `repeat` waits for; NULL: none. */
const char *schedule_awaited(const struct action_plan *a);

/* The number of nodes that a storm may have under fault at the same time. 0: any number. */
size_t schedule_storm_limit(const struct action_plan *a, const struct topology *t);

/* The time from the effect of an action until it is reverted. 0: it is not reverted by time. */
int64_t schedule_revert_after(const struct action_plan *a);

/* A step ("kill", "start", "restart") of the crash loop or rolling restart `outer`, without its
 * nodes. The caller calls schedule_step_release(). */
struct action_plan schedule_step(const struct action_plan *outer, const char *kind);
void schedule_step_release(struct action_plan *step);

#endif
