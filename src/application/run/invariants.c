/* invariants.c - runs the commands of the expectations `invariant` whenever the application has drained. */
#include "application/run/application_run.h"

#include "base/str.h"
#include "model/plan/expectation.h"

/* Work that neither ids nor commits show may still be under way. */
#define INVARIANT_SETTLES_NS (12 * NS_PER_S)
/* The next fault needs records in flight. */
#define INVARIANT_RESUME_NS NS_PER_S

static bool invariant_is_open(const struct running_scenario *r, size_t i)
{
	return expect_is(&r->plan->expects[i], EXPECT_IS_INVARIANT) &&
	       !ids_has(&application_of(r)->invariants.broken, (int32_t)i);
}

static bool invariants_are_open(const struct running_scenario *r)
{
	bool are = false;

	for (size_t i = 0; i < r->plan->n_expects; i++)
		are |= invariant_is_open(r, i);
	return are;
}

static int invariant_refuse(const struct expect_plan *x, const struct event *ev,
			    struct err *e)
{
	size_t len = 0;
	const char *line = str_last_line(ev->name ? ev->name : ev->text, &len);

	return err_set(
		e, CODE_INVARIANT_UNMET,
		"the invariant '%.100s' does not hold before the first fault: %s%.*s; correct the command, or prepare the data with '--setup'",
		params_text(&x->params, "run", ""),
		len ? "" : "it has failed without output", (int)len, line);
}

static int invariant_check(struct running_scenario *r, size_t i, struct err *e)
{
	struct application_run *app = application_of(r);
	int64_t until_ns = clock_now(&r->clock) + INVARIANT_SETTLES_NS;
	struct event ev;
	int rc;

	while ((rc = running_call_check(r, i, &ev, e)) == 0 && ev.exit_code > 0 &&
	       clock_now(&r->clock) < until_ns) {
		event_release(&ev);
		running_tell_wait(r, "the invariant does not hold yet", until_ns);
		if (running_wait_until(r, clock_now(&r->clock) + NS_PER_S, e) < 0)
			return -1;
	}
	if (rc == 0)
		running_event(r, &ev);
	if (rc == 0 && ev.exit_code && !app->invariants.has_baseline) {
		rc = invariant_refuse(&r->plan->expects[i], &ev, e);
	} else if (rc == 0 && ev.exit_code > 0) {
		ids_add(&app->invariants.broken, (int32_t)i);
		running_stage(r, "the invariant does not hold any more");
	}
	event_release(&ev);
	return rc;
}

/* A command that asks a service which has crashed would fail for that reason. */
static int invariants_check_all(struct running_scenario *r, bool is_drained,
				struct err *e)
{
	struct invariant_watch *w = &application_of(r)->invariants;
	size_t ended = running_count_ended(r);

	if (w->has_baseline && (!is_drained || ended > w->ended_at_baseline)) {
		running_stage(r, "the invariant is not checked now, because %s",
			      is_drained ? "a client has ended" : "work is left");
		return 0;
	}
	for (size_t i = 0; i < r->plan->n_expects; i++)
		if (invariant_is_open(r, i) && invariant_check(r, i, e) < 0)
			return -1;
	if (!w->has_baseline)
		w->ended_at_baseline = ended;
	w->has_baseline = true;
	w->is_due = false;
	return 0;
}

static bool phase_leaves_clients_served(const struct running_scenario *r, int phase)
{
	const struct until_plan *u = &r->plan->phases[phase].until;

	return r->phase_ended_by == FACT_UNTIL &&
	       (until_is(u, CONDITION_CLIENTS) || until_is(u, CONDITION_SERVED));
}

int running_check_invariants(struct running_scenario *r, int phase, struct err *e)
{
	struct invariant_watch *w = &application_of(r)->invariants;
	int is_drained;

	w->is_due |= phase != NO_PHASE && r->plan->phases[phase].n_actions;
	if (r->is_overloaded || !invariants_are_open(r) ||
	    (w->has_baseline ? !w->is_due || !phase_leaves_clients_served(r, phase)
			     : phase + 1 < (int)plan_first_fault_phase(r->plan)))
		return 0;
	if (!w->has_baseline)
		running_stage(
			r,
			"the requests pause for the invariant, now and after each fault");
	running_pause_requests(r);
	is_drained = running_drain(r, DRAIN_FOR_INVARIANT, e);
	if (is_drained < 0 || invariants_check_all(r, is_drained, e) < 0)
		return -1;
	running_resume_requests(r);
	return running_wait_until(r, clock_now(&r->clock) + INVARIANT_RESUME_NS, e);
}

int running_check_last_invariants(struct running_scenario *r, struct err *e)
{
	struct application_run *app = application_of(r);
	int is_drained;

	if (!app->invariants.has_baseline || !app->invariants.is_due ||
	    app->is_poisoned || !invariants_are_open(r))
		return 0;
	is_drained = running_drain(r, DRAIN_FOR_INVARIANT, e);
	return is_drained < 0 ? -1 : invariants_check_all(r, is_drained, e);
}
