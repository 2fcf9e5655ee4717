/*
 * phases.c - runs the phases and their actions.
 *
 * Invariants:
 * - Phases run in their order, and so do the actions of a phase: one starts when the one before has returned.
 * - A phase that has begun gets an event for its end, with the reason, also if it is interrupted or left out.
 * - A failed action or an expired `until` does not end the run. It is recorded, and later faults may be withheld
 *   (fault/known_faults.h). Only what running_tick() or a step between two phases reports returns -1.
 * - The observer learns of an action's effect before its event is queued, so no condition holds by an older answer.
 * - Actions have threads of their own, and only the main thread writes their events.
 * - Nothing is reverted here: teardown.c does that, however this loop ends.
 */
#include "runner/run/running.h"

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "model/run/health.h"
#include "runner/fault/known_faults.h"

/* A greater delay of an action is noted. */
#define LATE_NS (100 * NS_PER_MS)

struct action_task {
	struct action_ctx ctx;
	const struct action_plan *plan;
	struct rng rng;
	struct action_result result;
	struct err err;
	int rc;
};

static void phase_action_thread(void *arg)
{
	struct action_task *t = arg;

	t->rc = action_run(action_find(t->plan->kind), &t->ctx, t->plan, &t->result,
			   &t->err);
}

/* ---- what actions need of the run; `arg` is the running scenario ---- */

static void phase_copy_view(void *arg, struct view *out)
{
	observer_view(((struct running_scenario *)arg)->observer, out);
}

static int64_t phase_time_from_wall(void *arg, int32_t node, int64_t wall_ns)
{
	const struct running_scenario *r = arg;

	return r->engine ? engine_watch_place(r->engine, node, wall_ns)
			 : clock_from_wall(&r->clock, wall_ns);
}

static void phase_post_event(void *arg, const struct event *ev)
{
	struct running_scenario *r = arg;
	bool may_cut;

	if (event_outdates_answers(ev, &may_cut))
		observer_note_action(r->observer, may_cut);
	if (ev->kind == EVENT_ACTION && ev->step == STEP_FAILED &&
	    !(ev->code && strcmp(ev->code, code_text(CODE_WITHHELD)) == 0))
		deviation_note(&r->deviation, ev->name);
	event_queue_put(&r->queue, ev);
}

static void phase_undo_at(void *arg, const struct deferred_undo *l)
{
	timed_add(&((struct running_scenario *)arg)->timed, l);
}

static int phase_add_load(void *arg, const char *workload, int64_t rate_mps,
			  int64_t from_ns, int64_t until_ns, struct err *e)
{
	return load_add(((struct running_scenario *)arg)->load, workload, rate_mps,
			from_ns, until_ns, e);
}

static int phase_change_clients(void *arg, const struct client_change *change,
				struct strbuf *done, int64_t *at_ns, struct err *e)
{
	return load_change_clients(((struct running_scenario *)arg)->load, change, done,
				   at_ns, e);
}

static int phase_running_members(void *arg, const char *workload)
{
	return load_running_members(((struct running_scenario *)arg)->load, workload);
}

static bool phase_is_unresponsive(void *arg, const struct ids *nodes)
{
	const struct running_scenario *r = arg;

	for (size_t i = 0; r->engine && i < nodes->len; i++)
		if (engine_watch_is_unresponsive(r->engine, nodes->id[i]))
			return true;
	return false;
}

static void action_task_init(struct action_task *t, struct running_scenario *r, int phase,
			     int action)
{
	char *actor = xasprintf("action %d/%d", phase, action);

	*t = (struct action_task){.plan = &r->plan->phases[phase].actions[action]};
	rng_init(&t->rng, r->plan->seed, actor);
	free(actor);
	t->ctx = (struct action_ctx){.cluster = r->cluster,
				     .topology = r->topology,
				     .plan = r->plan,
				     .clock = &r->clock,
				     .journal = r->journal,
				     .node_labels = &r->node_labels,
				     .rng = &t->rng,
				     .cancel = &r->cancel,
				     .interrupt = &r->signals.has_ended_phase,
				     .phase = phase,
				     .action = action,
				     .next_action = &r->next_action,
				     .deviation = &r->deviation,
				     .arg = r,
				     .copy_view = phase_copy_view,
				     .time_from_wall = phase_time_from_wall,
				     .emit = phase_post_event,
				     .undo_at = phase_undo_at,
				     .add_load = phase_add_load,
				     .change_clients = phase_change_clients,
				     .running_members = phase_running_members,
				     .load_holds = running_load_holds,
				     .copy_traffic = parts_traffic};
}

/* From such a phase on, the run only watches, so that a signal need not discard the verdict. */
static bool phase_may_finish(const struct running_scenario *r)
{
	const struct phase_plan *ph = &r->plan->phases[r->phase];

	return ph->is_interruptible && plan_only_watches(r->plan) &&
	       running_has_acted(r) &&
	       (!ph->n_actions || (ph->n_actions == 1 && !ph->actions->at_ns));
}

static void previous_action_update(struct previous_action *p, const struct action_task *t)
{
	if (action_traits(t->plan->kind) & ACTION_IS_HARMLESS)
		return;
	p->plan = t->rc == 0 ? t->plan : NULL;
	ids_release(&p->nodes);
	ids_copy(&p->nodes, &t->result.nodes);
}

/* -1 only if the run must stop; a failed action is in the record, and makes the phase inconclusive. */
static int phase_run_action(struct running_scenario *r, int phase, int action,
			    struct err *e)
{
	atomic_bool *cancel = phase_may_finish(r) ? &r->signals.must_finish : &r->cancel;
	struct action_task t;
	int rc;

	action_task_init(&t, r, phase, action);
	t.ctx.cancel = cancel;
	t.ctx.previous = t.plan->n_inner ? NULL : &r->previous_action;
	if (parts_before_action(r, t.plan, &t.ctx, e) < 0)
		return -1;
	rc = running_call(r, phase_action_thread, &t, cancel, e);
	parts_after_action(r, t.plan);
	if (t.rc < 0 && !r->is_cut_short)
		log_warning(CODE_ACTION_FAILED, "run",
			    "action '%s': %s; the run cannot pass", t.plan->kind,
			    t.err.msg);
	if (t.plan->label && t.rc == 0)
		node_labels_set(&r->node_labels, t.plan->label, &t.result.nodes);
	previous_action_update(&r->previous_action, &t);
	action_result_release(&t.result);
	return rc;
}

static void phase_record_begin(struct running_scenario *r, int phase)
{
	struct event ev = EVENT(PHASE, clock_now(&r->clock));

	ev.phase = phase;
	ev.up = true;
	ev.text = r->plan->phases[phase].name;
	running_event(r, &ev);
}

/* Takes `why`. */
static void phase_record_end(struct running_scenario *r, int phase, struct fact why)
{
	SCOPED(event_release) struct event ev = EVENT(PHASE, clock_now(&r->clock));

	ev.phase = phase;
	event_set_fact(&ev, why);
	running_event(r, &ev);
}

/* Actions run one after the other, so a slow one delays the next. */
static void note_late(struct running_scenario *r, int phase, const struct action_plan *a)
{
	int64_t late = clock_now(&r->clock) - (r->phase_begin_ns + a->at_ns);

	if (late > LATE_NS)
		running_note(r, FACT(ACTION_LATE, a->kind, r->plan->phases[phase].name,
				     DURATION_TEXT(a->at_ns), DURATION_TEXT(late)));
}

static int phase_run_actions(struct running_scenario *r, int phase, struct err *e)
{
	const struct phase_plan *ph = &r->plan->phases[phase];
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < ph->n_actions; i++) {
		int64_t at = ph->actions[i].at_ns;

		if (at > 0)
			rc = running_wait_until(r, r->phase_begin_ns + at, e);
		if (rc == 0 && at > 0)
			note_late(r, phase, &ph->actions[i]);
		if (rc == 0)
			rc = phase_run_action(r, phase, (int)i, e);
	}
	return rc;
}

static int phase_check_optional(struct running_scenario *r, int phase, struct err *why)
{
	struct action_task t;

	for (size_t i = 0; i < r->plan->phases[phase].n_actions; i++) {
		const struct action_row *row;

		action_task_init(&t, r, phase, (int)i);
		row = action_find(t.plan->kind);
		if (action_possible(&t.ctx, t.plan, why) < 0 ||
		    (row->has_subject && row->has_subject(&t.ctx, t.plan, why) < 0))
			return -1;
	}
	return 0;
}

/* True: it was recorded as a phase without a length. */
static bool phase_leave_out(struct running_scenario *r, int phase)
{
	const struct phase_plan *ph = &r->plan->phases[phase];
	struct err why = {0};

	if (!ph->is_optional || phase_check_optional(r, phase, &why) == 0 ||
	    why.kind == ERR_INTERRUPTED)
		return false;
	running_stage(r, "phase %d/%zu: %s is left out: %s", phase + 1, r->plan->n_phases,
		      ph->name, why.msg);
	phase_record_begin(r, phase);
	load_enter_phase(r->load, phase);
	phase_record_end(r, phase, FACT(LEFT_OUT, why.msg));
	return true;
}

static int phase_run(struct running_scenario *r, int phase, struct err *e)
{
	const struct phase_plan *ph = &r->plan->phases[phase];
	enum fact_id why = FACT_INTERRUPTED;
	int rc;

	atomic_store(&r->signals.may_end_phase, ph->is_interruptible);
	r->phase = phase;
	if (r->opts->verifies_if_interrupted &&
	    (size_t)phase == plan_first_fault_phase(r->plan))
		atomic_store(&r->signals.may_skip_phases, true);
	if (phase_may_finish(r) && !atomic_load(&r->signals.must_finish))
		atomic_store(&r->signals.may_finish, true);
	atomic_store(&r->next_action, (int)ph->n_actions);
	r->stage = "finishing";
	r->phase_begin_ns = clock_now(&r->clock);
	r->phase_end_ns = ph->until.kind || ph->settles ? NEVER
							: r->phase_begin_ns + ph->for_ns;
	phase_record_begin(r, phase);
	running_stage(r, "phase %d/%zu: %s%s", phase + 1, r->plan->n_phases, ph->name,
		      ph->is_interruptible && !ph->n_actions
			      ? " (Ctrl-C ends it, and gives the verdict)"
			      : "");
	running_measure_contention(r);
	load_enter_phase(r->load, phase);
	observer_snapshot(r->observer);
	snapshots_take(r->snapshots, phase);
	rc = phase_run_actions(r, phase, e);
	if (rc == 0 && r->plan->n_programs)
		load_rerun_programs(r->load);
	if (rc == 0)
		rc = running_await_phase_end(r, &why, e);
	atomic_store(&r->signals.may_end_phase, false);
	atomic_store(&r->signals.has_ended_phase, false);
	r->phase_ended_by = why;
	if (rc == 0)
		rc = parts_at(r, MOMENT_PHASE_ENDING, e);
	if (rc < 0)
		why = e->code == CODE_CLUSTER_REMOVED ? FACT_CLUSTER_REMOVED
						      : FACT_INTERRUPTED;
	phase_record_end(r, phase, fact_new(why, NULL));
	return rc;
}

int running_check_actions(struct running_scenario *r, struct err *e)
{
	struct action_task t;

	for (size_t i = 0; i < r->plan->n_phases; i++)
		for (size_t k = 0; k < r->plan->phases[i].n_actions; k++) {
			action_task_init(&t, r, (int)i, (int)k);
			if (!r->plan->phases[i].is_optional &&
			    action_possible(&t.ctx, t.plan, e) < 0)
				return err_wrap(
					e,
					"action '%s' (%s:%d) is not possible on this cluster",
					t.plan->kind, r->plan->file, t.plan->line);
		}
	return 0;
}

static bool running_ends_early(const struct running_scenario *r)
{
	return r->is_overloaded || (r->has_timed_out && r->opts->ends_at_timeout);
}

static int phase_follow_up(struct running_scenario *r, int phase, struct err *e)
{
	if (running_checks(r, phase, e) < 0)
		return -1;
	running_check_served(r, phase);
	if (parts_at(r, MOMENT_BETWEEN_PHASES, e) < 0)
		return -1;
	return r->is_overloaded ? 0 : running_await_user(r, phase, e);
}

int running_phases(struct running_scenario *r, struct err *e)
{
	int n = (int)r->plan->n_phases;
	int rc;

	if (r->opts->rehearses)
		n = r->plan->tests_application ? r->plan->start_phase + 1 : 0;
	r->timed = (struct timed){.cluster = r->cluster,
				  .journal = r->journal,
				  .clock = &r->clock,
				  .arg = r,
				  .emit = phase_post_event,
				  .is_unresponsive = phase_is_unresponsive,
				  .change_clients = phase_change_clients};
	timed_begin(&r->timed);
	r->has_timed = true;
	rc = parts_at(r, MOMENT_BETWEEN_PHASES, e);
	for (int i = 0; rc == 0 && !running_ends_early(r) && i < n; i++) {
		rc = running_raise_later_topics(r, i, e);
		if (rc == 0 && i > 0 && plan_is_baseline(r->plan, i - 1))
			rc = running_check_reach(r, false, e);
		running_note_working(r, i);
		if (rc == 0 && phase_leave_out(r, i))
			continue;
		if (rc == 0)
			rc = phase_run(r, i, e);
		if (rc == 0)
			rc = phase_follow_up(r, i, e);
	}
	ids_release(&r->previous_action.nodes);
	atomic_store(&r->signals.may_skip_phases, false);
	if (rc < 0 && r->is_cut_short && !signals_seen(&r->signals)) {
		running_stage(
			r,
			"interrupted: verifying what was sent so far; Ctrl-C again ends that");
		*e = (struct err){0};
		rc = 0;
	}
	observer_snapshot(r->observer);
	snapshots_take(r->snapshots, (int)r->plan->n_phases);
	r->phase = NO_PHASE;
	return rc;
}
