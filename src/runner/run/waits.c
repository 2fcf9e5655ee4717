/* waits.c - looks at conditions, and waits for the end of a phase. */
#include "runner/run/running.h"

#include "base/log.h"
#include "base/mem.h"
#include "model/run/watched.h"
#include "runner/fault/known_faults.h"

/* What a condition gets if the actions have used up its time, because their effect has yet to be asked for. */
constexpr int64_t WAIT_ANSWERS_NS = 1500 * NS_PER_MS;
/* What it gets after SIGTERM. Kubernetes kills after 30 s. */
constexpr int64_t WAIT_FINISH_NS = 3 * NS_PER_S;

bool running_holds(struct running_scenario *r, const char *kind, const char *want,
		   struct strbuf *seen)
{
	SCOPED(view_release) struct view view = {};
	struct condition_world world = running_world(r, &view);

	return condition_holds(kind, want, &world, seen);
}

static bool wait_offsets_hold(struct running_scenario *r, const char *kind,
			      const char *want, struct strbuf *seen)
{
	struct watched *now = running_watched(r);
	bool holds = watched_holds(kind, want, r->watched_before, now, seen);

	watched_free(now);
	return holds;
}

bool running_load_holds(void *arg, const char *kind, const char *want, bool is_first,
			struct strbuf *seen)
{
	struct running_scenario *r = arg;

	if (is_first) {
		load_watch_served(r->load);
		watched_free(r->watched_before);
		r->watched_before = running_watched(r);
	}
	if (condition_named(kind) == CONDITION_WRITTEN)
		return load_written(r->load, want, seen);
	if (condition_named(kind) == CONDITION_SERVED)
		return load_served(r->load, want, seen);
	return condition_is_told_by(kind, TOLD_BY_OFFSETS) &&
	       wait_offsets_hold(r, kind, want, seen);
}

static enum wait_state wait_look(struct running_scenario *r, struct run_wait *w)
{
	const char *kind = w->until->kind, *want = w->until->want;

	strbuf_clear(&w->seen);
	if (running_load_holds(r, kind, want, w->is_first_look, &w->seen))
		return WAIT_IS_OVER;
	if (condition_is_told_by(kind, TOLD_BY_VIEW) &&
	    running_holds(r, kind, want, &w->seen))
		return WAIT_IS_OVER;
	if (condition_is_told_by(kind, TOLD_BY_CONTROLLER) &&
	    condition_reassignments_are_done(r->cluster, &w->seen))
		return WAIT_IS_OVER;
	return parts_look(r, w);
}

static void wait_expire(struct running_scenario *r, struct run_wait *w)
{
	log_warning(CODE_PHASE_IN_VAIN, "run",
		    "phase '%s': the condition was not met within %g s: %s",
		    r->plan->phases[r->phase].name, ns_to_s(w->until->timeout_ns),
		    strbuf_text(&w->seen));
	w->has_expired = true;
	(void)parts_look(r, w);
	if (plan_needs_traffic(r->plan, r->phase)) {
		running_stage(r, "no traffic; the run ends before the first fault");
		r->is_overloaded = true;
	}
	if (until_is_assumed(w->until)) {
		deviation_note(&r->deviation, "wait");
		r->has_timed_out = true;
	}
}

static bool wait_lacks_node(struct running_scenario *r, struct run_wait *w)
{
	SCOPED(view_release) struct view view = {};
	SCOPED(strbuf_release) struct strbuf why = STRBUF_INIT;

	if (!condition_needs_all_nodes(w->until->kind, w->until->want))
		return false;
	observer_view(r->observer, &view);
	if (!view_has_ended_node(&view, r->cluster, r->journal, &why))
		return false;
	strbuf_addf(&w->seen, "; %s", strbuf_text(&why));
	return true;
}

/* FACT_NONE: it goes on. */
static enum fact_id wait_find_end(struct running_scenario *r, struct run_wait *w,
				  int64_t deadline_ns)
{
	enum wait_state state = wait_look(r, w);
	int64_t now_ns = clock_now(&r->clock);

	w->is_first_look = false;
	if (state == WAIT_IS_OVER)
		return FACT_UNTIL;
	if (now_ns >= deadline_ns || wait_lacks_node(r, w)) {
		wait_expire(r, w);
		return FACT_TIMEOUT;
	}
	if (state == WAIT_IS_FUTILE)
		return FACT_GIVEN_UP;
	if (atomic_load(&r->signals.must_finish) && now_ns - w->since_ns > WAIT_FINISH_NS)
		return FACT_CUT_SHORT;
	return FACT_NONE;
}

static int wait_for_condition(struct running_scenario *r, const struct until_plan *until,
			      int64_t deadline_ns, enum fact_id *out_why, struct err *e)
{
	struct run_wait w = {
		.until = until, .since_ns = clock_now(&r->clock), .is_first_look = true};
	int rc = 0;

	while (rc == 0 && (*out_why = wait_find_end(r, &w, deadline_ns)) == FACT_NONE) {
		running_tell_wait(r, strbuf_text(&w.seen), deadline_ns);
		rc = running_wait_until(
			r, clock_now(&r->clock) + condition_look_ns(until->kind), e);
	}
	strbuf_release(&w.seen);
	return rc;
}

static bool phase_is_ended_by_signal(const struct running_scenario *r)
{
	return atomic_load(&r->signals.has_ended_phase) ||
	       atomic_load(&r->signals.must_finish);
}

static int phase_wait_time(struct running_scenario *r, int64_t end_ns, struct err *e)
{
	const int64_t step_ns = 200 * NS_PER_MS;

	while ((atomic_load(&r->signals.may_end_phase) ||
		atomic_load(&r->signals.may_finish)) &&
	       !phase_is_ended_by_signal(r) && clock_now(&r->clock) + step_ns < end_ns)
		if (running_wait_until(r, clock_now(&r->clock) + step_ns, e) < 0)
			return -1;
	return phase_is_ended_by_signal(r) ? 0 : running_wait_until(r, end_ns, e);
}

int running_await_phase_end(struct running_scenario *r, enum fact_id *out_why,
			    struct err *e)
{
	const struct phase_plan *ph = &r->plan->phases[r->phase];
	int64_t from_ns = r->phase_begin_ns;

	if (ph->settles && running_await_failover(r, ph, e) < 0)
		return -1;
	/* Slow brokers must not use up the time of the clients. */
	if (ph->settles || until_is(&ph->until, CONDITION_CLIENTS))
		from_ns = clock_now(&r->clock);

	int64_t deadline_ns = from_ns + ph->until.timeout_ns;

	if (!ph->until.kind) {
		if (phase_wait_time(r, r->phase_begin_ns + ph->for_ns, e) < 0)
			return -1;
		*out_why = FACT_TIME;
		if (!ph->is_interruptible && phase_is_ended_by_signal(r))
			*out_why = FACT_CUT_SHORT;
		return running_await_programs(r, ph, deadline_ns, e);
	}
	if (ph->n_actions && deadline_ns < clock_now(&r->clock))
		deadline_ns = clock_now(&r->clock) + WAIT_ANSWERS_NS;
	if (wait_for_condition(r, &ph->until, deadline_ns, out_why, e) < 0)
		return -1;
	return *out_why == FACT_UNTIL ? running_await_programs(r, ph, deadline_ns, e) : 0;
}
