/* running.c - what every part of a run needs: events, the live display, waiting, and the reasons to end a run
 * early. */
#include "runner/run/running.h"
#include "model/run/watched.h"

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "runner/fault/heal.h"
#include "runner/fault/known_faults.h"
#include "runner/selector/condition.h"

enum { MAX_CLIENTS = 256 };

#define POLL_NS (20 * NS_PER_MS)
#define TICK_NS (200 * NS_PER_MS)

/* Longer than it takes to replace containers by new ones. */
#define REMOVED_NS (3 * NS_PER_S)

/* Longer than a busy or restarting Docker daemon needs to respond. */
#define ENGINE_GONE_NS (10 * NS_PER_S)

/* ---- events and stages ---- */

static void running_stage_at(struct running_scenario *r, int64_t at_ns, const char *text)
{
	log_at(LOG_DEBUG, "run", "%s", text);
	if (r->opts->watch.stage)
		r->opts->watch.stage(r->opts->watch.arg, at_ns, text);
}

void running_stage(struct running_scenario *r, const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	running_stage_at(r, clock_now(&r->clock), strbuf_text(&text));
	strbuf_release(&text);
	r->told_ns = clock_now(&r->clock);
}

void running_tell_wait(struct running_scenario *r, const char *state, int64_t until_ns)
{
	int64_t now_ns = clock_now(&r->clock);

	if ((topology_is_external(r->topology) || r->plan->tests_application) && *state &&
	    now_ns - r->told_ns >= 10 * NS_PER_S)
		running_stage(r, "waiting, at most %.0f s more: %s",
			      ns_to_s(until_ns - now_ns), state);
}

bool running_has_acted(const struct running_scenario *r)
{
	for (size_t i = (size_t)r->phase + 1; i < r->plan->n_phases; i++)
		if (r->plan->phases[i].n_actions)
			return false;
	return true;
}

/* The header borrows plan and topology for writing: they are not released through it. */
int running_write_header(struct running_scenario *r, struct err *e)
{
	struct run_header h = r->header;

	h.plan = *r->plan;
	h.topology = *r->topology;
	return record_header(r->record, &h, e);
}

void running_event(struct running_scenario *r, const struct event *ev)
{
	stream_event(r->events, ev);
	if (r->opts->watch.event)
		r->opts->watch.event(r->opts->watch.arg, ev);
}

void running_milestone(struct running_scenario *r, const char *text)
{
	SCOPED(event_release) struct event ev = EVENT(RUN, clock_now(&r->clock));

	ev.text = xstrdup(text);
	running_event(r, &ev);
}

void running_note(struct running_scenario *r, struct fact fact)
{
	SCOPED(event_release) struct event ev = EVENT(NOTE, clock_now(&r->clock));

	event_set_fact(&ev, fact);
	running_event(r, &ev);
}

void running_announce(struct running_scenario *r, struct fact fact)
{
	SCOPED(text_free) char *text = fact_sentence(&fact, LANG_EN);

	running_stage(r, "%s", text);
	running_note(r, fact);
}

void running_log_heal(void *arg, UNUSED int32_t node, bool is_error, const char *text)
{
	struct running_scenario *r = arg;

	if (r->observer)
		observer_note_action(r->observer, false);
	if (is_error)
		log_warning(CODE_NOT_HEALED, "heal", "%s", text);
	else
		running_stage(arg, "heal: %s", text);
}

void running_set_leftover(struct running_scenario *r, enum code code, const char *fmt,
			  ...)
{
	struct strbuf text = STRBUF_INIT;
	va_list ap;

	strbuf_addstr(&text, "\nkchaos: ended immediately; ");
	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	strbuf_addf(&text, " [%s]\n", code_text(code));
	text_list_add(&r->leftovers, strbuf_text(&text));
	strbuf_release(&text);
	atomic_store(&r->signals.leftover, r->leftovers.items[r->leftovers.len - 1]);
}

void running_cluster_starting(struct running_scenario *r)
{
	const char *project = r->topology->project;
	bool watched = r->opts->watchdog != NULL;

	if (r->is_cluster_created)
		return;
	r->is_cluster_created = true;
	watchdog_begin(r->opts->watchdog);
	if (cluster_is_adopted(r->cluster))
		running_set_leftover(
			r, watched ? CODE_KCHAOS_DIED : CODE_NOT_HEALED,
			"%s\n'kchaos heal %s' restores it manually.",
			watched ? "the watchdog is restoring the original state of the cluster."
				: "the cluster remains in its current state.",
			project);
	else if (watched)
		running_set_leftover(
			r, CODE_KCHAOS_DIED,
			"the watchdog is removing project '%s' (log: %s/watchdog.log).",
			project, r->opts->dir);
	else
		running_set_leftover(
			r, CODE_CLUSTER_MAY_STAY,
			"the containers, network and volumes of project '%s' remain.\n'kchaos down %s' removes them.",
			project, project);
}

/* At the time of its event, as the reports have it. */
static void running_log_action(void *arg, const struct event *ev, const char *line)
{
	struct running_scenario *r = arg;
	bool is_detail = ev->step == STEP_UNDONE ||
			 (ev->step == STEP_REQUESTED &&
			  action_traits(ev->name) & (ACTION_WAITS | ACTION_STOPS_CLIENTS |
						     ACTION_STARTS_CLIENTS));

	/* The many phases of `check` would bury the path and the warnings. */
	if (is_detail && r->plan->tests_application)
		log_info("run", "%s", line);
	else
		running_stage_at(r, ev->at_ns, line);
	if (!is_detail && r->plan->tests_application)
		r->told_ns = ev->at_ns;
}

static void running_write_queued_events(struct running_scenario *r)
{
	const struct action_teller teller = {r->plan, r->topology, running_log_action, r};
	int64_t now_ns = clock_now(&r->clock);
	SCOPED(timeline_release) struct timeline t = event_queue_take(&r->queue);

	for (size_t i = 0; i < t.len; i++) {
		running_event(r, &t.at[i]);
		if (t.at[i].kind == EVENT_ACTION)
			action_progress_add(&r->actions, &teller, &t.at[i]);
	}
	action_progress_wait(&r->actions, &teller, now_ns);
}

/* ---- the live display ---- */

static void running_count_workload(struct running_scenario *r, size_t i, int64_t now_ns,
				   bool second_over)
{
	const struct live_counters *clients[MAX_CLIENTS];
	struct workload_status *s = &r->workloads[i];
	const struct workload_plan *w = &r->plan->workloads[i];
	size_t n = load_counters(r->load, i, clients, MAX_CLIENTS);
	int64_t last_good = NEVER, oldest_due = NEVER, bad_before = s->bad;

	s->good = s->bad = 0;
	for (size_t k = 0; k < n; k++) {
		int64_t good = counter_read(&clients[k]->last_good_ns);
		int64_t due = counter_read(&clients[k]->oldest_due_ns);

		s->good += counter_read(&clients[k]->acked);
		s->bad += counter_read(&clients[k]->rejected) +
			  counter_read(&clients[k]->unknown);
		last_good = good > last_good ? good : last_good;
		if (due != NEVER && (oldest_due == NEVER || due < oldest_due))
			oldest_due = due;
	}
	if (!r->phase_begin_ns)
		s->bad_in_warmup = s->bad;
	if (s->bad > bad_before)
		s->failed_ns = now_ns;
	s->is_failing = s->bad &&
			(s->failed_ns > last_good || now_ns - s->failed_ns < NS_PER_S);
	s->is_stopped = !load_is_active(r->load, i);
	s->silent_ns = last_good == NEVER ? 0 : now_ns - last_good;
	s->waiting_ns = oldest_due == NEVER ? 0 : now_ns - oldest_due;
	/* Between two requests there are no responses. */
	s->out = s->silent_ns > w->late_after_ns + w->every_ns &&
		 (s->operation != OPERATION_PRODUCE || s->waiting_ns > w->late_after_ns);
	if (second_over) {
		s->per_s = (double)(s->good - r->good_before[i]) /
			   ns_to_s(now_ns - r->counted_ns);
		r->good_before[i] = s->good;
	}
}

void running_count_workloads(struct running_scenario *r, int64_t now_ns)
{
	bool second_over = now_ns - r->counted_ns >= NS_PER_S;

	for (size_t i = 0; r->load && i < r->plan->n_workloads; i++)
		running_count_workload(r, i, now_ns, second_over);
	if (second_over)
		r->counted_ns = now_ns;
}

static void running_update_status(struct running_scenario *r, int64_t now_ns)
{
	struct run_status s = {.plan = r->plan,
			       .topology = r->topology,
			       .view = &r->view,
			       .now_ns = now_ns,
			       .phase = r->phase,
			       .phase_begin_ns = r->phase_begin_ns,
			       .phase_end_ns = r->phase_end_ns,
			       .is_over = r->phase == NO_PHASE && r->phase_begin_ns,
			       .stage = r->stage,
			       .workloads = r->workloads,
			       .n_workloads = r->load ? r->plan->n_workloads : 0};
	struct program_status *programs;

	r->ticked_ns = now_ns;
	running_count_workloads(r, now_ns);
	if (!r->observer || !r->opts->watch.tick)
		return;
	view_release(&r->view);
	observer_view(r->observer, &r->view);
	r->view.is_live = false; /* the display shows the last answers */
	r->view.acted_ns = r->view.cut_ns = INT64_MIN;
	s.programs = programs = xcalloc(r->plan->n_programs + 1, sizeof(*programs));
	s.n_programs = r->load ? load_program_statuses(r->load, programs) : 0;
	r->opts->watch.tick(r->opts->watch.arg, &s);
	free(programs);
}

/* ---- hosts whose Docker daemons do not respond ---- */

/* A daemon that an action stopped does not count as lost until it was seen again. */
static void running_update_ended_hosts(struct running_scenario *r)
{
	struct ids pending = {0}, ended = {0};

	heal_ended_hosts(r->cluster, r->journal, &pending);
	for (size_t i = 0; i < r->topology->hosts.len; i++)
		if (ids_has(&pending, (int32_t)i) ||
		    (ids_has(&r->ended, (int32_t)i) &&
		     engine_watch_host_lost_ns(r->engine, i) > 0))
			ids_add(&ended, (int32_t)i);
	ids_release(&pending);
	ids_release(&r->ended);
	r->ended = ended;
}

/* So that no call waits for a daemon that has not responded for long. */
static void running_check_hosts(struct running_scenario *r)
{
	if (!r->engine || !r->journal || r->topology->hosts.len == 0)
		return;
	running_update_ended_hosts(r);
	for (size_t i = 0; i < r->topology->hosts.len; i++)
		cluster_give_up_engine(r->cluster, (int32_t)i,
				       engine_watch_host_lost_ns(r->engine, i) >
					       ENGINE_GONE_NS);
}

static void running_show_programs_to_fence(const struct running_scenario *r)
{
	SCOPED(ids_release) struct ids sessions = {0};

	for (size_t i = 0; r->fence && r->load && i < r->plan->n_programs; i++)
		ids_add(&sessions,
			load_program_session(r->load, r->plan->programs[i].name));
	ids_remove(&sessions, 0);
	fence_set_programs(r->fence, &sessions);
}

/* If the project or Docker is gone, so is the fence, and that is the better message. */
static int running_check_fence(const struct running_scenario *r, struct err *e)
{
	if (!r->fence || (r->engine && (engine_watch_removed_ns(r->engine) > 0 ||
					engine_watch_lost_ns(r->engine, NULL) > 0)))
		return 0;
	return fence_check(r->fence, e);
}

/* ---- waiting ---- */

int running_tick(struct running_scenario *r, struct err *e)
{
	int64_t now = clock_now(&r->clock), lost_ns;

	running_write_queued_events(r);
	parts_tell(r, MOMENT_TICK);
	running_show_programs_to_fence(r);
	if (now - r->ticked_ns >= TICK_NS) {
		running_check_hosts(r);
		running_update_status(r, now);
	}
	if (now - r->flushed_ns >= NS_PER_S) {
		record_flush(r->record);
		r->flushed_ns = now;
	}
	if (signals_seen(&r->signals))
		return err_set(e, CODE_INTERRUPTED, "interrupted by %s",
			       atomic_load(&r->signals.last) == SIGINT ? "Ctrl-C"
								       : "a signal");
	if (r->phase != NO_PHASE && atomic_load(&r->signals.must_skip_phases)) {
		r->is_cut_short = true;
		return err_set(e, CODE_INTERRUPTED, "interrupted by Ctrl-C");
	}
	if (record_failed(r->record, e) || running_check_fence(r, e) < 0)
		return -1;
	if (r->engine && engine_watch_removed_ns(r->engine) > REMOVED_NS)
		return err_set(
			e, CODE_CLUSTER_REMOVED,
			"the containers of project '%s' were removed from outside during the run",
			r->topology->project);
	lost_ns = r->engine ? engine_watch_lost_ns(r->engine, &r->ended) : 0;
	if (lost_ns > ENGINE_GONE_NS)
		return err_set(
			e, CODE_ENGINE_GONE,
			"%s not responded for %s; when it responds again, run 'kchaos heal %s' and 'kchaos down %s'",
			r->topology->hosts.len > 1
				? "the Docker daemons of all hosts have"
				: "the Docker daemon has",
			DURATION_TEXT(lost_ns), r->topology->project,
			r->topology->project);
	return 0;
}

bool running_may_continue(struct running_scenario *r)
{
	if (r->stop.kind == ERR_NONE)
		(void)running_tick(r, &r->stop);
	return r->stop.kind == ERR_NONE;
}

int running_reason(struct running_scenario *r, int rc, struct err *e)
{
	if (r->stop.kind == ERR_NONE)
		return rc;
	*e = r->stop;
	return -1;
}

int running_wait_until(struct running_scenario *r, int64_t at_ns, struct err *e)
{
	/* Wake-ups are most of the CPU time of a light load, and a watch may take hours. */
	int64_t poll_ns = r->plan->external.servers ? TICK_NS / 2 : POLL_NS;

	for (;;) {
		int64_t now = clock_now(&r->clock);

		if (running_tick(r, e) < 0)
			return -1;
		if (now >= at_ns)
			return 0;
		clock_sleep_until(&r->clock,
				  at_ns - now < poll_ns ? at_ns : now + poll_ns);
	}
}

struct running_thread {
	void (*fn)(void *arg);
	void *arg;
	atomic_bool done;
};

static void *running_thread_main(void *arg)
{
	struct running_thread *t = arg;

	t->fn(t->arg);
	atomic_store(&t->done, true);
	return NULL;
}

int running_call(struct running_scenario *r, void (*fn)(void *arg), void *arg,
		 atomic_bool *cancel, struct err *e)
{
	struct running_thread t = {.fn = fn, .arg = arg};
	struct err stop = {0};
	pthread_t thread;
	int rc = 0;

	if (r->clock.fake_now_ns) { /* it belongs to one thread */
		fn(arg);
		return running_tick(r, e);
	}
	if (pthread_create(&thread, NULL, running_thread_main, &t) != 0)
		return err_set(e, CODE_NO_RESOURCE, "cannot start a thread");
	while (!atomic_load(&t.done)) {
		if (rc == 0 && running_tick(r, &stop) < 0) {
			rc = -1;
			atomic_store(cancel, true);
		}
		/* A maintenance may take hours. */
		clock_sleep_until(&r->clock, clock_now(&r->clock) +
						     (topology_is_external(r->topology)
							      ? POLL_NS
							      : 5 * NS_PER_MS));
	}
	(void)pthread_join(thread, NULL);
	if (rc < 0)
		*e = stop;
	return rc;
}

struct condition_world running_world(struct running_scenario *r, struct view *out_view)
{
	struct condition_world world = {.topology = r->topology,
					.plan = r->plan,
					.view = out_view,
					.absent = cluster_absent_nodes(r->cluster),
					.now_ns = clock_now(&r->clock)};

	observer_view(r->observer, out_view);
	view_add_known_faults(out_view, r->journal);
	return world;
}

struct watched *running_watched(void *arg)
{
	const struct running_scenario *r = arg;
	SCOPED(view_release) struct view view = {};
	struct watched *w;

	observer_view(r->observer, &view);
	w = view.watched;
	view.watched = NULL;
	watched_find_low_commits(w, clock_now(&r->clock));
	return w;
}
