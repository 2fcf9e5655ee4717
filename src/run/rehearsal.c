/* rehearsal.c - the time in which the application starts, before the first fault. */
#include "run/running.h"

static bool rehearsal_is_on(const struct running_scenario *r)
{
	int last = plan_start_phase(r->plan);

	for (int i = 0; i <= last; i++)
		if (r->plan->phases[i].n_actions)
			return false;
	return last >= 0 && r->phase <= last;
}

void running_rehearse(struct running_scenario *r)
{
	if (!rehearsal_is_on(r))
		return;
	running_restart_services(r, true);
}
