/* run_fence.c - closes the fence around the project before the first test request, and ends the run for it. */
#include "runner/run/running.h"

#include "model/plan/program.h"

#define DOWNLOADS_NS     (150 * NS_PER_S)
#define DOWNLOAD_LOOK_NS (100 * NS_PER_MS)

static bool plan_has_own_program(const struct plan *p)
{
	for (size_t i = 0; i < p->n_programs; i++)
		if (!program_is_service(&p->programs[i]))
			return true;
	return false;
}

/* Requests to the application wait for the set-up; all other traffic begins with the load. */
static bool plan_sends_only_after_setup(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].kind == WORKLOAD_PRODUCE)
			return false;
	return p->n_setup > 0 && !plan_has_own_program(p);
}

/* No request can get through before the application listens. One on this machine has not started yet. */
static bool running_is_downloading(const struct running_scenario *r)
{
	return fence_sees_download(r->fence) ||
	       (fence_saw_outside(r->fence) && !plan_has_own_program(r->plan) &&
		running_awaits_port(r));
}

static int running_await_downloads(struct running_scenario *r, struct err *e)
{
	int64_t until_ns = clock_now(&r->clock) + DOWNLOADS_NS;

	if (running_is_downloading(r))
		running_stage(r, "waiting for the downloads of the services");
	while (running_is_downloading(r) && clock_now(&r->clock) < until_ns) {
		running_restart_services(r, false);
		if (service_watch_check(&r->services, false, e) < 0 ||
		    running_wait_until(r, clock_now(&r->clock) + DOWNLOAD_LOOK_NS, e) < 0)
			return -1;
	}
	return 0;
}

int running_close_fence(struct running_scenario *r, bool is_set_up, struct err *e)
{
	if (!r->fence || is_set_up != plan_sends_only_after_setup(r->plan))
		return 0;
	return running_await_downloads(r, e) < 0 ? -1 : fence_close(r->fence, e);
}

int running_conclude_fence(struct running_scenario *r, int rc, struct err *e)
{
	struct err blocked = {0};

	if (rc < 0 && (e->kind == ERR_INTERRUPTED || e->code == CODE_OUTSIDE_BLOCKED))
		return rc;
	fence_settle(r->fence);
	if (fence_check(r->fence, &blocked) == 0 || blocked.code != CODE_OUTSIDE_BLOCKED)
		return rc;
	*e = blocked;
	return -1;
}
