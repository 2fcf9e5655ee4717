/*
 * chain.h - runs actions that are made of other actions, by their schedules
 * (model/plan/action_schedule.h). Private to fault/.
 *
 * Each inner action is run by action_run() and recorded like any other. Its random choices depend
 * only on the seed and its position, not on the results of other actions. If one fails, the whole
 * action fails at its end.
 * Owner: the outer action. Threads: the outer action's.
 * Fails: errors of inner actions are returned by chain_end().
 */
#ifndef FAULT_CHAIN_H
#define FAULT_CHAIN_H

#include "model/plan/action_schedule.h"
#include "runner/fault/job.h"

/* The effect of an inner action that has to be reverted. */
struct chain_effect {
	struct ids nodes;
	int64_t *numbers; /* of the entries in the undo journal */
	size_t n;
};

struct chain {
	struct action_ctx *ctx;          /* the outer action's */
	struct action_schedule schedule; /* its seed is also that of the inner actions */
	bool may_skip;                   /* see action_ctx */
	size_t at_once;
	/* number of inner actions; `run` includes the others */
	size_t run, failed, skipped;
	struct err first; /* first error of an inner action */
	struct chain_effect *effects;
	size_t n_effects;
	bool has_looked; /* at its condition */
};

/* For a schedule without inner actions. */
void chain_init(struct chain *s, struct action_ctx *ctx);
int chain_begin(struct chain *s, struct action_ctx *ctx, struct err *e);

/* -1 if an inner action has failed. */
int chain_end(const struct chain *s, struct err *e);

void chain_release(struct chain *s);

/* For action_row.possible: are its condition and each of the inner actions possible? */
int chain_possible(struct action_ctx *ctx, const struct action_plan *a, struct err *e);

#endif
