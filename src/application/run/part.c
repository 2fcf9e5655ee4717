/* part.c - what a run does for the user's application, from its start to its end. */
#include "application/run/application_run.h"

#include "application/connect/connect_watch.h"
#include "model/run/watched.h"

static void application_stop_connect(struct application_run *app)
{
	connect_watch_stop(app->connect);
	app->connect = nullptr;
}

static int application_between_phases(struct running_scenario *r, struct err *e)
{
	if (running_check_invariants(r, r->phase, e) < 0)
		return -1;
	return r->phase == NO_PHASE ? running_find_paths(r, NO_PHASE, e) : 0;
}

static int application_drain(struct running_scenario *r, struct err *e)
{
	if (running_await_arrivals(r, e) < 0 || running_check_last_invariants(r, e) < 0)
		return -1;
	application_stop_connect(application_of(r));
	return 0;
}

static void application_stop(struct running_scenario *r)
{
	struct application_run *app = application_of(r);

	application_stop_connect(app);
	running_free_arrivals(r);
	running_free_writes(r);
	running_free_second_logs(r);
	running_end_capture(r);
	if (app->capture.decoder)
		decoder_free(app->capture.decoder);
	client_waits_release(&app->client_waits);
	ids_release(&app->invariants.broken);
	free(app->paces);
	watched_free(app->paused);
	*app = (struct application_run){};
}

static int application_at(struct running_scenario *r, enum run_moment moment,
			  struct err *e)
{
	switch (moment) {
	case MOMENT_LOCKED: return running_open_capture(r, e);
	case MOMENT_STARTING: running_attach_capture(r, false); break;
	case MOMENT_WATCHED: running_attach_capture(r, true); break;
	case MOMENT_BEFORE_LOAD: return running_await_connect(r, e);
	case MOMENT_TICK: running_sample_sockets(r); break;
	case MOMENT_PHASE_ENDING: return running_end_rehearsal(r, e);
	case MOMENT_BETWEEN_PHASES: return application_between_phases(r, e);
	case MOMENT_WRITTEN: return application_drain(r, e);
	case MOMENT_BEFORE_VERIFICATION: running_end_capture(r); break;
	case MOMENT_VERIFIED: return running_check_captured(r, e);
	case MOMENT_LOAD_STOPPED: application_stop(r); break;
	case MOMENT_BEFORE_TOPICS:
	case MOMENT_WARM:
	case MOMENT_ENDING:
	case MOMENT_HEALED:
	case MOMENT_UNWATCHED:
	case MOMENT_CLOSED: break;
	}
	return 0;
}

/* ---- waits ---- */

static bool application_clients_hold(struct running_scenario *r, struct run_wait *w)
{
	if (w->is_first_look)
		running_await_clients(r, w->until->timeout_ns);
	if (strcmp(w->until->want, "started") == 0)
		return running_clients_have_started(r, &w->seen);
	return running_clients_are_served(r, &w->seen);
}

static enum wait_state application_look(struct running_scenario *r, struct run_wait *w)
{
	bool awaits_clients = w->until && until_is(w->until, CONDITION_CLIENTS);

	if (w->has_expired) {
		if (awaits_clients && !plan_starts_in(r->plan, r->phase))
			client_waits_give_up(&application_of(r)->client_waits);
		return WAIT_GOES_ON;
	}
	if (awaits_clients && application_clients_hold(r, w))
		return WAIT_IS_OVER;
	if (!w->until)
		running_note_clients(r);
	running_rehearse(r);
	return WAIT_GOES_ON;
}

/* ---- actions ---- */

static bool action_pauses_requests(const struct plan *plan, const struct action_plan *a)
{
	unsigned traits = action_traits(a->kind);

	return traits & ACTION_REPLAYS ||
	       (traits & ACTION_POISONS && plan->tests_application);
}

/* The phase gets its whole time afterwards. */
static int application_drain_before(struct running_scenario *r,
				    const struct action_plan *a, struct action_ctx *ctx,
				    struct err *e)
{
	struct application_run *app = application_of(r);
	bool replays = action_traits(a->kind) & ACTION_REPLAYS;
	int64_t from_ns = clock_now(&r->clock);

	running_stage(r, "the requests pause until the application has done its work");
	running_pause_requests(r);
	watched_free(app->paused);
	ctx->paused = app->paused = running_watched(r);

	int is_drained = running_drain(r, replays ? DRAIN_FOR_REPLAY : DRAIN_FOR_POISON,
				       e);

	r->phase_begin_ns += clock_now(&r->clock) - from_ns;
	ctx->is_drained = is_drained > 0;
	return is_drained < 0 ? -1 : 0;
}

static int application_before_action(struct running_scenario *r,
				     const struct action_plan *a, struct action_ctx *ctx,
				     struct err *e)
{
	bool poisons = action_traits(a->kind) & ACTION_POISONS;
	int rc = 0;

	ctx->log_second_instance = running_log_second_instance;
	running_note_action(r, a);
	if (action_pauses_requests(r->plan, a))
		rc = application_drain_before(r, a, ctx, e);
	else if (poisons)
		rc = running_save_arrivals(r, e);
	if (rc == 0 && poisons)
		application_of(r)->is_poisoned = true;
	return rc;
}

static void application_after_action(struct running_scenario *r,
				     const struct action_plan *a)
{
	if (action_pauses_requests(r->plan, a))
		running_resume_requests(r);
}

BEFORE_MAIN(application_part_register)
{
	static const struct run_part part = {.state_size = sizeof(struct application_run),
					     .at = application_at,
					     .look = application_look,
					     .before_action = application_before_action,
					     .after_action = application_after_action,
					     .traffic = running_copy_traffic};

	run_part_register(PART_APPLICATION, &part);
}
