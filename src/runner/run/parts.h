/*
 * parts.h - what other products add to a run. The runner tells each part which moment has come, and knows no more of it.
 *
 * Owner: the run has the state of each part, which begins as zeros. Threads: main, but for `traffic`.
 * Fails: a part's error ends the run, and the later parts miss that moment.
 */
#ifndef RUN_PARTS_H
#define RUN_PARTS_H

#include "runner/fault/action.h"

struct running_scenario;

/* In the order of a run. A run that ends early skips moments, but none from MOMENT_LOAD_STOPPED on, nor MOMENT_ENDING. */
enum run_moment {
	/* The run directory is open, and the project is ours. */
	MOMENT_LOCKED,
	/* Before the first container starts, and after each group of them. */
	MOMENT_STARTING,
	/* The containers run, and the observer watches them. */
	MOMENT_WATCHED,
	MOMENT_BEFORE_TOPICS,
	MOMENT_BEFORE_LOAD,
	/* The load is served, and the first phase follows. */
	MOMENT_WARM,
	/* Before the end of a phase is recorded. */
	MOMENT_PHASE_ENDING,
	/* After each phase, and with NO_PHASE before the first. */
	MOMENT_BETWEEN_PHASES,
	MOMENT_ENDING,
	/* All faults are reverted. */
	MOMENT_HEALED,
	/* The producers have stopped. */
	MOMENT_WRITTEN,
	MOMENT_BEFORE_VERIFICATION,
	MOMENT_VERIFIED,
	MOMENT_LOAD_STOPPED,
	/* No thread uses the topology any more. */
	MOMENT_UNWATCHED,
	/* The run directory and the undo journal are closed, and the project is still ours. */
	MOMENT_CLOSED,
	/* At each running_tick(). */
	MOMENT_TICK,
};

/* The wait of a phase for its `until`; or, without `until`, the warm-up. */
struct run_wait {
	const struct until_plan *until;
	int64_t since_ns;
	/* its state, for the display */
	struct strbuf seen;
	bool is_first_look;
	/* The time is over, and this look is only to say so. */
	bool has_expired;
};

enum wait_state {
	WAIT_GOES_ON,
	WAIT_IS_OVER,
	/* It can no longer change the verdict. */
	WAIT_IS_FUTILE,
};

/* All but `state_size` and `at` may be NULL. */
struct run_part {
	size_t state_size;
	int (*at)(struct running_scenario *r, enum run_moment moment, struct err *e);
	/* At each look of each wait whose condition the runner has not found to hold. */
	enum wait_state (*look)(struct running_scenario *r, struct run_wait *w);
	/* It may complete `ctx`. */
	int (*before_action)(struct running_scenario *r, const struct action_plan *a,
			     struct action_ctx *ctx, struct err *e);
	void (*after_action)(struct running_scenario *r, const struct action_plan *a);
	/* The user's clients, of which one part at most knows. Any thread; the caller releases them. */
	struct live_traffic (*traffic)(const struct running_scenario *r);
};

/* In the order in which they are called. */
enum part_place { PART_EXTERNAL, PART_APPLICATION, PART_PLACES };

/* Before main(). */
void run_part_register(enum part_place place, const struct run_part *part);

void parts_open(struct running_scenario *r);
void parts_close(struct running_scenario *r);
[[nodiscard]] int parts_at(struct running_scenario *r, enum run_moment moment,
			   struct err *e);
/* For the moments at which no part can fail. */
void parts_tell(struct running_scenario *r, enum run_moment moment);
enum wait_state parts_look(struct running_scenario *r, struct run_wait *w);
[[nodiscard]] int parts_before_action(struct running_scenario *r,
				      const struct action_plan *a, struct action_ctx *ctx,
				      struct err *e);
void parts_after_action(struct running_scenario *r, const struct action_plan *a);
/* `arg` is the running scenario. */
struct live_traffic parts_traffic(void *arg);

#endif
