/* failover_wait.c - lets a phase last until the outcome of its faults is known. */
#include "runner/run/running.h"

#include "base/format.h"
#include "model/failures/rules.h"

#define POLL_NS (100 * NS_PER_MS)

/* Asks each client, because that is also how its time without a failure is counted. */
static bool clients_have_settled(struct running_scenario *r,
				 const struct phase_plan *phase)
{
	bool have = true;

	for (size_t i = 0; i < r->plan->n_workloads; i++)
		if (settling_awaits(phase, &r->plan->workloads[i]))
			have &= load_served(r->load, r->plan->workloads[i].name, NULL);
	return have;
}

static bool phase_has_settled(struct running_scenario *r, const struct phase_plan *phase,
			      const struct effective_settings *settings)
{
	bool are_served = clients_have_settled(r, phase);
	struct view view;
	struct condition_world world = running_world(r, &view);
	enum failover_stage state;

	world.settings = settings;
	state = condition_settling(&world);
	view_release(&view);
	return state == FAILOVER_LEFT_DEGRADED ||
	       (state == FAILOVER_IS_OVER && are_served);
}

static int failover_wait(struct running_scenario *r, const struct phase_plan *phase,
			 const struct effective_settings *settings, struct err *e)
{
	const int64_t begin_ns = clock_now(&r->clock),
		      earliest_ns = begin_ns + phase->for_ns;
	const struct failover_settings timeouts = failover_settings_at(settings,
								       begin_ns);
	const int64_t limit_ns = rule_settling_limit_ns(&timeouts);

	load_watch_served(r->load);
	while (!atomic_load(&r->signals.has_ended_phase)) {
		bool has_settled = phase_has_settled(r, phase, settings);
		int64_t now_ns = clock_now(&r->clock);

		if (now_ns >= earliest_ns && has_settled)
			break;
		if (now_ns >= earliest_ns && now_ns - begin_ns >= limit_ns) {
			running_stage(
				r,
				"the cluster or a client has not settled within %s; the run goes on",
				DURATION_TEXT(now_ns - begin_ns));
			break;
		}
		r->phase_end_ns = now_ns < earliest_ns ? earliest_ns : NEVER;
		if (running_wait_until(r, now_ns + POLL_NS, e) < 0)
			return -1;
	}
	return 0;
}

int running_await_failover(struct running_scenario *r, const struct phase_plan *phase,
			   struct err *e)
{
	struct effective_settings settings = {0};
	int rc;

	effective_settings_add_plan(&settings, r->plan);
	snapshots_add_settings(r->snapshots, &settings);
	rc = failover_wait(r, phase, &settings, e);
	effective_settings_release(&settings);
	return rc;
}
