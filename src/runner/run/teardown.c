/*
 * teardown.c - everything after the last phase, or after an error: reverts the faults, reads the records
 * back, removes the cluster and closes the record.
 */
#include "runner/run/running.h"

#include "base/format.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "model/plan/action.h"
#include "model/plan/path.h"
#include "model/plan/program.h"
#include "model/run/view_answers.h"
#include "runner/fault/heal.h"
#include "runner/fault/node_data.h"
#include "runner/fault/stored.h"
#include "runner/fault/undo.h"
#include "runner/load/readback.h"

#define DRAIN_NS        (30 * NS_PER_S)
#define HOSTS_NS        (60 * NS_PER_S)
#define READBACK_MAX_NS (300 * NS_PER_S)
/* instead of each longer wait, from ENDING_HURRIED on */
#define HURRIED_NS (5 * NS_PER_S)
#define DRIFT_NS   (5 * NS_PER_MS)

static int64_t teardown_deadline(const struct running_scenario *r, int64_t usual_ns)
{
	bool hurries = r->ending >= ENDING_HURRIED ||
		       atomic_load(&r->signals.must_finish);

	return clock_now(&r->clock) + (hurries ? HURRIED_NS : usual_ns);
}

/* Reverts all faults. Errors are logged, and these faults stay in the journal. */
static int undo_everything(struct running_scenario *r, struct err *e)
{
	int rc;

	if (!r->journal)
		return 0;
	rc = heal(r->cluster, r->journal, running_log_heal, r, NULL, e);
	if (rc < 0)
		log_warning(CODE_NOT_HEALED, "heal", "%s", e->msg);
	if (r->record)
		running_milestone(r, "healed");
	return rc;
}

static bool teardown_readback_progress(void *arg,
				       UNUSED const struct readback_progress *p)
{
	struct running_scenario *r = arg;

	r->stage = "verifying the records";
	if (teardown_deadline(r, READBACK_MAX_NS) < *r->readback_until_ns)
		*r->readback_until_ns = teardown_deadline(r, READBACK_MAX_NS);
	running_tell_wait(r, r->stage, *r->readback_until_ns);
	return running_may_continue(r);
}

/* The read-back itself writes the event to the record. */
static void teardown_forward_event(void *arg, const struct event *ev)
{
	const struct running_scenario *r = arg;

	if (r->opts->watch.event)
		r->opts->watch.event(r->opts->watch.arg, ev);
}

static bool action_runs_command(const struct action_plan *a)
{
	return action_traits(a->kind) & ACTION_RUNS_COMMAND;
}

/* An ACL may hide a topic. Only something of the user's can add one during the run. */
static bool run_may_hide_topics(const struct running_scenario *r)
{
	return cluster_is_adopted(r->cluster) || r->topology->n_aux_services ||
	       r->plan->n_programs || r->plan->n_setup ||
	       plan_first_action(r->plan, action_runs_command);
}

/* A topic that has vanished with the data of its nodes holds no records. */
static void teardown_note_vanished(struct running_scenario *r, const struct view *view)
{
	bool is_sure = plan_needs_log_volumes(r->plan) || !run_may_hide_topics(r);

	for (size_t i = 0; is_sure && i < r->plan->n_topics; i++) {
		const struct topic_plan *t = &r->plan->topics[i];
		struct event ev = EVENT(SETTLED, clock_now(&r->clock));

		ev.topic = t->name;
		ev.complete = ev.up = true;
		for (ev.partition = 0;
		     ev.partition < t->partitions && view_lacks_topic(view, t->name);
		     ev.partition++)
			running_event(r, &ev);
	}
}

static int teardown_read_back(struct running_scenario *r, struct err *e)
{
	bool complete = false;
	struct view view;
	struct readback_job s = {.plan = r->plan,
				 .cluster = r->topology,
				 .view = &view,
				 .clock = &r->clock,
				 .record = r->record,
				 .events = r->events,
				 .run_id = r->header.run_id,
				 .tool_firsts = load_tool_firsts(r->load),
				 .until_ns = teardown_deadline(r, READBACK_MAX_NS),
				 .progress = teardown_readback_progress,
				 .on_event = teardown_forward_event,
				 .arg = r};
	int rc;

	r->readback_until_ns = &s.until_ns;
	running_stage(r, "verifying the records");
	running_milestone(r, "drained");
	observer_view(r->observer, &view);
	teardown_note_vanished(r, &view);
	rc = running_reason(r, readback_run(&s, &complete, e), e);
	r->readback_until_ns = NULL;
	view_release(&view);
	if (rc == 0)
		running_milestone(r, complete ? "settled" : "not settled");
	return rc;
}

/* Waits for unresponsive hosts, and logs them whenever they change. Returns the hosts that are still missing when
 * the time is over, or NULL. */
static char *teardown_wait_for_hosts(struct running_scenario *r)
{
	int64_t until = clock_now(&r->clock) + HOSTS_NS;
	char *logged = NULL, *missing;
	struct err e = {0}; /* the reason to end the run; this wait ends, too */

	while (engine_watch_lost_ns(r->engine, NULL) == 0 &&
	       (missing = engine_watch_list_unresponsive(r->engine))) {
		if (!logged || strcmp(logged, missing) != 0)
			running_stage(
				r, "waiting for %s, at most %s, to revert its faults",
				missing, DURATION_TEXT(until - clock_now(&r->clock)));
		free(logged);
		logged = missing;
		if (clock_now(&r->clock) >= until)
			return logged;
		if (running_wait_until(r, clock_now(&r->clock) + NS_PER_S / 5, &e) < 0)
			break;
	}
	free(logged);
	return NULL;
}

/*
 * Starts the daemons that actions stopped, and waits for all, so that the faults on these hosts can be reverted.
 * Does not wait if no daemon responds, or after a failed start, when they are not watched.
 */
static void teardown_await_hosts(struct running_scenario *r)
{
	struct err ignored = {0}; /* logged, and again when all faults are reverted */
	SCOPED(text_free) char *missing = nullptr;

	if (!r->engine)
		return;
	if (r->journal)
		(void)heal_kind(r->cluster, r->journal, UNDO_ENGINE, running_log_heal, r,
				&ignored);
	missing = teardown_wait_for_hosts(r);
	if (missing)
		running_note(r, FACT(HOSTS_SILENT, missing, DURATION_TEXT(HOSTS_NS),
				     r->topology->project));
}

/* Does not wait for replicas on hosts that do not respond. */
static int wait_for_replicas(struct running_scenario *r, bool is_healed, struct err *e)
{
	char *unresponsive = is_healed || !r->engine
				     ? NULL
				     : engine_watch_list_unresponsive(r->engine);

	if (!unresponsive)
		return r->ending == ENDING_USUAL ? running_end_in_sync(r, e) : 0;
	log_warning(
		CODE_ISR_INCOMPLETE, "run",
		"not all faults could be reverted, because %s does not respond; the verification starts nevertheless",
		unresponsive);
	free(unresponsive);
	return 0;
}

/* Starts ended and paused clients, so that consumers can read the remaining records. */
static void start_clients(struct running_scenario *r)
{
	const struct client_change all = {.member = ALL_MEMBERS, .want = CLIENT_RUNNING};
	SCOPED(strbuf_release) struct strbuf done = STRBUF_INIT;
	struct err why = {0};
	int64_t at_ns;

	if (load_change_clients(r->load, &all, &done, &at_ns, &why) < 0)
		log_warning(CODE_NOT_HEALED, "heal", "%s", why.msg);
	if (done.len)
		running_stage(r, "heal: clients running again: %s", strbuf_text(&done));
}

/* Asks Docker, because the event of a start that has just been made may be outstanding. */
static bool teardown_has_no_broker(struct running_scenario *r)
{
	if (r->ending == ENDING_UNREACHABLE)
		return true;
	/* It may be one that has joined. */
	if (topology_is_external(r->topology) && view_freshest(&r->view) != NO_NODE)
		return false;
	for (size_t i = 0; i < r->topology->len; i++) {
		const struct node *n = &r->topology->nodes[i];
		struct err unknown = {0};
		bool runs = true;

		if (n->roles & ROLE_BROKER &&
		    (node_process_runs(r->cluster, n, &runs, &unknown) < 0 || runs))
			return false;
	}
	return true;
}

/* No response can come, and nothing can be read. */
static int teardown_without_brokers(struct running_scenario *r)
{
	running_announce(r, r->ending == ENDING_UNREACHABLE
				    ? FACT_PLAIN(NO_BROKER_REACHED)
				    : FACT_PLAIN(NO_BROKER_LEFT));
	(void)load_drain(r->load, clock_now(&r->clock));
	running_milestone(r, "not settled");
	return 0;
}

/* After the last phase: reverts the faults, waits for outstanding responses and reads all records back. */
static int teardown_complete_run(struct running_scenario *r, struct err *e)
{
	struct err left = {
		0}; /* logged already; removing or restoring the cluster tries again */
	int64_t given_up;

	load_stop_producing(r->load);
	teardown_await_hosts(r);
	if (wait_for_replicas(r, undo_everything(r, &left) == 0, e) < 0)
		return -1;
	if (teardown_has_no_broker(r))
		return teardown_without_brokers(r);
	if (parts_at(r, MOMENT_HEALED, e) < 0)
		return -1;
	start_clients(r);
	running_stage(r, "waiting for the last responses");
	given_up = load_drain(r->load, teardown_deadline(r, DRAIN_NS));
	if (given_up > 0)
		log_warning(
			CODE_UNANSWERED, "run",
			"%lld records were not acknowledged, so their outcome is unknown",
			(long long)given_up);
	/* Who waits for the ids of requests also waits for the groups. */
	if (running_stop_producers(r, e) < 0 ||
	    (!plan_has_ids(r->plan) && running_await_groups(r, e) < 0) ||
	    parts_at(r, MOMENT_WRITTEN, e) < 0 || running_stop_programs(r, e) < 0)
		return -1;
	parts_tell(r, MOMENT_BEFORE_VERIFICATION);
	if (teardown_read_back(r, e) < 0 || parts_at(r, MOMENT_VERIFIED, e) < 0 ||
	    (!topology_is_external(r->topology) && running_compare_replicas(r, e) < 0))
		return -1;
	return running_checks(r, NO_PHASE, e);
}

static void teardown_stop_load(struct running_scenario *r)
{
	(void)pthread_mutex_lock(&r->interruptible_lock);
	r->interruptible = NULL;
	(void)pthread_mutex_unlock(&r->interruptible_lock);
	running_stop_watch(r);
	load_stop(r->load);
	r->load = NULL;
	parts_tell(r, MOMENT_LOAD_STOPPED);
	fence_free(r->fence);
	r->fence = NULL;
	engine_watch_stop(r->engine);
	r->engine = NULL;
	observer_stop(r->observer);
	r->observer = NULL;
	instrument_stop(r->instrument);
	r->instrument = NULL;
}

static bool teardown_step(void *arg, const char *text)
{
	struct running_scenario *r = arg;

	if (text)
		running_stage(r, "%s", text);
	return true;
}

/* A network cannot be removed while the container of kchaos is connected to it. */
static void teardown_leave_network(struct running_scenario *r)
{
	struct err e = {0};

	if (r->journal && leave_network(r->cluster, r->journal, &e) < 0)
		log_warning(CODE_NOT_HEALED, "run", "%s", e.msg);
}

/* Removes the cluster, or keeps it without faults. */
static int teardown_own_cluster(struct running_scenario *r, bool has_failed,
				struct err *why)
{
	struct err e = {0};
	int reverted;

	if (!r->was_started)
		return 0;
	if (!has_failed && running_reset_cluster(r)) {
		teardown_leave_network(r);
		*r->opts->out_left_cluster = true;
		return 0;
	}
	if (r->opts->keep) {
		int rc = undo_everything(r, why);

		teardown_leave_network(r);
		running_stage(r,
			      "project '%s' keeps running; 'kchaos down %s' removes it",
			      r->topology->project, r->topology->project);
		return rc;
	}
	if (r->journal &&
	    heal_machine(r->cluster, r->journal, running_log_heal, r, &e) < 0)
		e = (struct err){0}; /* logged already; tried again below */
	reverted = stored_faults_revert(r->cluster, r->journal, false, running_log_heal,
					r, why);
	teardown_leave_network(r);
	if (cluster_down(r->cluster, teardown_step, r, &e) < 0) {
		log_failure(e.code, "run", "%s; 'kchaos down %s' tries again", e.msg,
			    r->topology->project);
		if (reverted == 0)
			*why = e;
		return -1; /* the journal stays: heal and down need it */
	}
	if (r->journal)
		stored_faults_forget(r->cluster, r->journal);
	(void)undo_everything(r, &e); /* clears the journal: the containers are gone */
	return reverted;
}

static void teardown_record_end(struct running_scenario *r)
{
	SCOPED(event_release) struct event ev = EVENT(RUN, clock_now(&r->clock));

	ev.text = xstrdup("end");
	stream_list_others(r->events, &ev);
	running_event(r, &ev);
}

static int close_record(struct running_scenario *r, struct err *e)
{
	int64_t drift = clock_wall_drift(&r->clock);
	int rc;

	if (r->events && llabs(drift) > DRIFT_NS)
		running_note(r, FACT(CLOCK_MOVED, DURATION_TEXT(drift)));
	if (r->events)
		teardown_record_end(r);
	rc = record_close(r->record, e);
	r->record = NULL;
	log_set_file(NULL, NULL);
	if (r->log && fclose(r->log) != 0)
		log_warning(CODE_LOG_INCOMPLETE, "run", "kchaos.log is incomplete");
	return rc;
}

/* Removes the cluster, or restores the original state of an adopted one. */
static int teardown_cluster(struct running_scenario *r, bool has_failed, struct err *e)
{
	if (!r->was_adopted)
		return teardown_own_cluster(r, has_failed, e);
	if (running_restore_adopted(r, e) == 0)
		return 0;
	log_failure(e->code, "run", "%s", e->msg);
	/* A pipeline must learn that the cluster is broken, and not that a topic is left. */
	if (r->ending >= ENDING_BROKEN) {
		*e = (struct err){0};
		return 0;
	}
	return -1;
}

static void teardown_note_failure(struct running_scenario *r, const struct err *e)
{
	if (r->events && (e->code == CODE_CLUSTER_REMOVED || e->code == CODE_NOT_WARM ||
			  e->code == CODE_NODE_ENDED))
		running_note(r, FACT(RUN_FAILED, e->msg));
	if (r->events && e->code == CODE_OUTSIDE_BLOCKED)
		running_note(r, FACT(OUTSIDE_BLOCKED, e->msg));
}

static void teardown_choose_ending(struct running_scenario *r)
{
	parts_tell(r, MOMENT_ENDING);
	if (atomic_load(&r->signals.must_finish) && r->ending < ENDING_HURRIED)
		r->ending = ENDING_HURRIED;
}

int running_teardown(struct running_scenario *r, bool failed, bool *out_recorded,
		     struct err *e)
{
	struct err more = {0};
	int rc = failed ? -1 : 0;

	if (failed)
		atomic_store(&r->cancel, true);
	if (r->has_timed) /* without a failure, this completes the reverting in progress */
		timed_end(&r->timed);
	/* before cancelling, so that the last snapshot is complete */
	snapshots_end(r->snapshots);
	r->snapshots = NULL;
	atomic_store(&r->cancel, true);
	teardown_choose_ending(r);
	/* from here on, calls are not interrupted */
	cluster_set_cancel(r->cluster, NULL);
	if (!failed && !r->is_overloaded && !r->is_too_small && !r->opts->rehearses &&
	    teardown_complete_run(r, e) < 0)
		rc = -1;
	if (failed && (r->opts->keep || r->was_adopted))
		teardown_await_hosts(r);
	rc = running_conclude_fence(r, rc, e);
	if (rc < 0)
		teardown_note_failure(r, e);
	*out_recorded = r->has_recorded = r->load != NULL;
	if (r->events)
		(void)running_tick(r, &more); /* writes the last queued events */
	teardown_stop_load(r);
	more = (struct err){0};
	if (parts_at(r, MOMENT_UNWATCHED, rc < 0 ? &more : e) < 0)
		rc = -1;
	more = (struct err){0};
	if (teardown_cluster(r, rc < 0, rc < 0 ? &more : e) < 0)
		rc = -1;
	if (more.code == CODE_FAULT_STORED) { /* the repair must be the last message */
		log_failure(e->code, "run", "%s", e->msg);
		*e = more;
	}
	more = (struct err){0};
	if (r->record && close_record(r, rc < 0 ? &more : e) < 0)
		rc = -1;
	journal_close(r->journal);
	parts_tell(r, MOMENT_CLOSED);
	cluster_unlock(r->cluster);
	return rc;
}
