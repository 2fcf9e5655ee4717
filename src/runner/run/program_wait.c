/* program_wait.c - lets a phase with `wait_for_programs` last until the user's programs work again. */
#include "runner/run/running.h"

#include "base/format.h"
#include "model/plan/client_kind.h"
#include "model/plan/program.h"
#include "model/run/watched.h"

#define PROGRAMS_LOOK_NS (100 * NS_PER_MS)
/* for a phase without `until` */
#define PROGRAMS_WAIT_NS (60 * NS_PER_S)

void running_note_working(struct running_scenario *r, int phase)
{
	size_t first_fault = plan_first_fault_phase(r->plan);

	if (!r->plan->n_programs)
		return;
	if (phase == 0 && first_fault > 0)
		r->watched_at_start = running_watched(r);
	if ((size_t)phase == first_fault)
		r->watched_at_fault = running_watched(r);
}

/* A program that has ended is started again only by a later phase. */
static bool programs_may_act_as(const struct running_scenario *r, enum program_role role)
{
	for (size_t i = 0; i < r->plan->n_programs; i++) {
		const struct workload_plan *w = &r->plan->programs[i];

		if ((w->program_role == role ||
		     w->program_role == PROGRAM_ROLE_UNKNOWN) &&
		    (program_is_service(w) || load_program_session(r->load, w->name)))
			return true;
	}
	return false;
}

/* Waits for the topics or the groups. *out_idle is the name of one that has not gone on in time; the caller frees it. */
static int programs_await_role(struct running_scenario *r, enum program_role role,
			       int64_t until_ns, char **out_idle, struct err *e)
{
	struct watched *then = running_watched(r);
	int64_t begin_ns = clock_now(&r->clock);
	bool is_told = false;
	int rc = 0;

	while (rc == 0 && !*out_idle && programs_may_act_as(r, role) &&
	       !atomic_load(&r->signals.has_ended_phase)) {
		struct watched *now = running_watched(r);
		const struct watched_course course = {r->watched_at_start,
						      r->watched_at_fault, then, now};
		char *idle = role == PROGRAM_PRODUCER ? watched_idle_topic(&course)
						      : watched_idle_group(&course);
		int64_t now_ns = clock_now(&r->clock);

		watched_free(now);
		if (!idle)
			break;
		if (!is_told && now_ns - begin_ns > 2 * NS_PER_S) {
			running_stage(r, "waiting for your %s '%s' to go on",
				      role == PROGRAM_PRODUCER ? "topic" : "group", idle);
			is_told = true;
		}
		/* The rest of the phase may have used up its time. */
		if (now_ns >= until_ns && is_told) {
			*out_idle = idle;
			break;
		}
		free(idle);
		rc = running_wait_until(r, now_ns + PROGRAMS_LOOK_NS, e);
	}
	watched_free(then);
	return rc;
}

/* Nothing can be asked of a program while kchaos' own producers are not served. */
static bool producers_are_served(struct running_scenario *r)
{
	bool are = true;

	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		const struct workload_plan *w = &r->plan->workloads[i];

		if (w->kind == WORKLOAD_PRODUCE && workload_measurable(w))
			are &= load_served(r->load, w->name, NULL);
	}
	return are;
}

int running_await_programs(struct running_scenario *r, const struct phase_plan *ph,
			   int64_t deadline_ns, struct err *e)
{
	char *idle = NULL;
	int rc;

	if (!ph->waits_for_programs || !r->watched_at_fault ||
	    (!ph->until.kind && ph->settles && !producers_are_served(r)))
		return 0;
	if (!ph->until.kind)
		deadline_ns = clock_now(&r->clock) + PROGRAMS_WAIT_NS;
	r->phase_end_ns = NEVER;
	rc = programs_await_role(r, PROGRAM_PRODUCER, deadline_ns, &idle, e);
	if (rc == 0)
		rc = programs_await_role(r, PROGRAM_CONSUMER, deadline_ns, &idle, e);
	if (idle)
		running_announce(
			r, FACT(PROGRAM_NOT_BACK, ph->name, idle,
				DURATION_TEXT(clock_now(&r->clock) - r->phase_begin_ns)));
	free(idle);
	return rc;
}
