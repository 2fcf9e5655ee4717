/* user_wait.c - `--step`: waits for the user between two phases, while load and faults go on. */
#include "runner/run/running.h"

/* Does something happen that changes what a screenshot would show? */
static bool phase_begins_step(const struct plan *plan, int phase)
{
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (workload_is_perf(&plan->workloads[i]) &&
		    plan->workloads[i].begin_phase == phase)
			return true;
	for (size_t i = 0; i < plan->phases[phase].n_actions; i++)
		if (!(action_traits(plan->phases[phase].actions[i].kind) & ACTION_WAITS))
			return true;
	return false;
}

int running_await_user(struct running_scenario *r, int phase, struct err *e)
{
	char *prompt;
	int rc = 0;

	if (!r->opts->may_go_on ||
	    (phase + 1 < (int)r->plan->n_phases &&
	     !phase_begins_step(r->plan, phase + 1)) ||
	    r->opts->may_go_on(true))
		return 0;
	r->phase_end_ns = NEVER;
	running_milestone(r, MARK_USER_WAIT);
	prompt = r->opts->prompt(r->opts->compose);
	running_stage(r, "%s", prompt);
	free(prompt);
	while (rc == 0 && !r->opts->may_go_on(false))
		rc = running_wait_until(r, clock_now(&r->clock) + 50 * NS_PER_MS, e);
	return rc;
}
