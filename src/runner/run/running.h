/*
 * running.h - a running scenario: its state, and the functions of the files in run/ that share it.
 * For run/, and for its parts (parts.h).
 *
 * run.c calls setup.c, phases.c and teardown.c in this order. They call the other files, and all of them call
 * running.c. No two files call each other.
 *
 * There is one running scenario. run_scenario() owns it, and the main thread uses it. Other threads
 * use only the members for which a comment says so.
 */
#ifndef RUN_RUNNING_H
#define RUN_RUNNING_H

#include "base/clock.h"
#include "base/lists.h"
#include "base/rng.h"
#include "model/run/header.h"
#include "runner/cluster/cluster.h"
#include "runner/cluster/fence.h"
#include "runner/fault/action.h"
#include "runner/load/load.h"
#include "runner/observe/engine_watch.h"
#include "runner/observe/instrument.h"
#include "runner/observe/observer.h"
#include "runner/record/writer.h"
#include "runner/run/action_line.h"
#include "runner/run/event_queue.h"
#include "runner/run/parts.h"
#include "runner/run/run.h"
#include "runner/run/services.h"
#include "runner/run/signals.h"
#include "runner/run/snapshots.h"
#include "runner/run/undo_timers.h"
#include "runner/run/watchdog.h"
#include "runner/selector/condition.h"

/* What the clean-up can expect of the cluster. Each later one waits less. */
enum run_ending {
	ENDING_USUAL,
	/* The phases have waited for the replicas. */
	ENDING_RECOVERED,
	/* After SIGTERM, or with a canary that cannot be read. */
	ENDING_HURRIED,
	/* An outage lasts, so the run cannot pass. */
	ENDING_BROKEN,
	ENDING_UNREACHABLE,
};

struct running_scenario {
	/* changed by workload_setup.c only, before the load starts */
	struct plan *plan;
	const struct run_opts *opts;
	struct cluster *cluster;
	const struct topology *topology;
	struct clock clock;
	struct run_header header;
	struct signals signals;
	struct record *record;
	struct stream *events;    /* written by the main thread only */
	FILE *log;                /* kchaos.log */
	struct event_queue queue; /* events of action threads, for the main thread */
	struct journal *journal;
	struct observer *observer;
	struct engine_watch *engine;
	struct instrument *instrument;
	struct snapshots *snapshots;
	struct fence *fence; /* NULL: the run has no application in containers */
	void *part_states[PART_PLACES];
	struct load *load;
	/* the user's groups and topics, and their state when the current wait began */
	struct offset_watch *offsets;
	struct watched *watched_before;
	/* program_wait.c: the same before the first phase and before the first fault; or NULL */
	struct watched *watched_at_start, *watched_at_fault;
	struct service_watch services;
	/* cold_start.c: one for each other service, or NULL; and when they were last inspected */
	struct cold_start *cold_starts;
	int64_t cold_seen_ns;
	int64_t groups_moved_ns; /* the last commit that running_await_groups() saw, or its start */
	/* the reason for ending the run, found by running_may_continue() */
	struct err stop;
	struct node_labels node_labels;
	struct previous_action previous_action;
	struct timed timed; /* faults with a duration */
	bool has_timed;
	bool has_recorded; /* teardown.c: the load had started, so there is something to analyse */
	enum fact_id phase_ended_by; /* of the last phase */
	bool is_cut_short;           /* by Ctrl-C, with opts->verifies_if_interrupted */
	atomic_int deviation;        /* of action_ctx; also set by other threads */
	atomic_int next_action;      /* for actions within actions */
	bool is_cluster_created;     /* see running_cluster_starting() */
	bool was_started;            /* the cluster was started and has to be removed */
	/* The cluster had no topic, and no data of the user. Only known if it may be left to the next run. */
	bool began_empty;
	bool was_adopted; /* the cluster is adopted: its original state is in the journal */
	bool is_overloaded; /* overload.c: the run ends before the first fault */
	bool has_timed_out; /* phases.c: an `until` that later phases assume */
	/* model/plan/survival.h: the run ends when the cluster is described */
	bool is_too_small;
	/* overload.c: at the start of a phase */
	int64_t contended_ns, contended_since_ns;
	atomic_bool cancel; /* ends waiting in actions; also set by the signal thread */

	/* The load, while the signal thread may interrupt it. */
	pthread_mutex_t interruptible_lock;
	struct load *interruptible;

	/* progress, for the live display */
	const char *stage; /* outside the phases */
	struct action_progress actions;
	int phase;
	enum run_ending ending;
	int64_t *readback_until_ns; /* while the records are read back */
	int64_t told_ns;            /* of the last running_stage() */
	int64_t phase_begin_ns, phase_end_ns;
	struct workload_status *workloads;
	/* for each workload: its number of successful records one second ago */
	int64_t *good_before;
	int64_t counted_ns;
	struct view view; /* as of the last running_tick() */
	struct ids ended; /* hosts whose Docker daemons were stopped by actions */
	int64_t ticked_ns, flushed_ns;
	struct text_list leftovers; /* see running_set_leftover() */
};

/* ---- running.c: events, and the regular work of the main thread while it waits ---- */

/* A line of the live display, and of kchaos.log. */
void running_stage(struct running_scenario *r, const char *fmt, ...) PRINTF_LIKE(2, 3);
/* Where waits are long, as on an external cluster or for an application: such a line if there was none for a while. */
void running_tell_wait(struct running_scenario *r, const char *state, int64_t until_ns);
/* Has no later phase an action? */
bool running_has_acted(const struct running_scenario *r);
/* Again after each change of the plan or the header. */
int running_write_header(struct running_scenario *r, struct err *e);
void running_event(struct running_scenario *r, const struct event *ev);
void running_milestone(struct running_scenario *r, const char *text); /* event RUN */
/* Both take the fact. The second also shows it at once. */
void running_note(struct running_scenario *r, struct fact fact);
void running_announce(struct running_scenario *r, struct fact fact);
/* A heal_fn: shows each reverted fault as a line of the live display. */
void running_log_heal(void *arg, int32_t node, bool is_error, const char *text);

/* Sets the text that a second Ctrl-C prints, because it ends kchaos at once. */
void running_set_leftover(struct running_scenario *r, enum code code, const char *fmt,
			  ...) PRINTF_LIKE(3, 4);

/* To be called before the first request that creates something in Docker. */
void running_cluster_starting(struct running_scenario *r);

/* Updates r->workloads. running_tick() does so only as often as the display needs it, and misses short waits. */
void running_count_workloads(struct running_scenario *r, int64_t now_ns);

/* Updates the display, writes to disk and handles queued events. -1 if the run must stop now: a signal, a full
 * disk, a cluster removed by others, Docker not responding. */
int running_tick(struct running_scenario *r, struct err *e);
/* The same for progress functions: returns false if the run must stop, with the reason in r->stop. */
bool running_may_continue(struct running_scenario *r);
/* To be called after a function that a progress function may have ended: writes the real reason into `e`. */
int running_reason(struct running_scenario *r, int rc, struct err *e);
/* Calls running_tick() until run time `at_ns`. */
int running_wait_until(struct running_scenario *r, int64_t at_ns, struct err *e);
/* Calls fn(arg) in its own thread, so that the main thread can update the display, write to disk and handle signals
 * meanwhile. If the run must stop, sets *cancel, still waits for the thread, and returns -1. */
int running_call(struct running_scenario *r, void (*fn)(void *arg), void *arg,
		 atomic_bool *cancel, struct err *e);
/* The cluster as it is now. The caller releases the view. */
struct condition_world running_world(struct running_scenario *r, struct view *out_view);
/* Any thread. NULL: nothing was seen yet. The caller calls watched_free(). */
struct watched *running_watched(void *arg);

/* ---- waits.c: the conditions of model/plan/condition.h ---- */

/* Does one hold that the view tells? Its state is appended to `seen` (or NULL). */
bool running_holds(struct running_scenario *r, const char *kind, const char *want,
		   struct strbuf *seen);
/* For action_ctx.load_holds. */
bool running_load_holds(void *arg, const char *kind, const char *want, bool is_first,
			struct strbuf *seen);
/* Waits for the time or the condition that ends the current phase. *out_why: how it ended. */
int running_await_phase_end(struct running_scenario *r, enum fact_id *out_why,
			    struct err *e);

/* ---- overload.c: is the load served before the first fault? If not, sets r->is_overloaded. ---- */

int running_await_settling(struct running_scenario *r, struct err *e);
void running_measure_contention(struct running_scenario *r);      /* from now on */
void running_check_served(struct running_scenario *r, int phase); /* it has ended */

/* ---- failover_wait.c: after the actions of a phase with `settle`; it includes the time of `for` ---- */

int running_await_failover(struct running_scenario *r, const struct phase_plan *phase,
			   struct err *e);

/* ---- user_wait.c: with --step, after a phase that ends a step ---- */

int running_await_user(struct running_scenario *r, int phase, struct err *e);

/* ---- raise_topics.c: nothing happens unless the scenario has `nodes` or `replicas` ---- */

/* Before the first phase: fails if a value of `--set` is not in effect. */
int running_prove_overrides(struct running_scenario *r, struct err *e);
/* Adds the advertised addresses that do not lead to their brokers to the review. */
int running_check_listeners(struct running_scenario *r, struct err *e);
/* The same for a node's health check that fails, if the scenario expects `risks`. */
int running_try_health_checks(struct running_scenario *r, struct err *e);

/* Before the load: waits for the project's set-up, and raises the replicas of its topics. */
int running_raise_topics(struct running_scenario *r, struct err *e);
/* Before a phase: the same for the topics that have come since, if this phase has the first fault. */
int running_raise_later_topics(struct running_scenario *r, int phase, struct err *e);

/* ---- cold_start.c: services that end before the application has started are started again ---- */

/* Before the cluster starts, and after each set-up command: each service has all its attempts. */
void running_allow_restarts(struct running_scenario *r);
/* To be called again and again while Kafka is ready. `is_loaded`: the warm-up is over. */
void running_restart_services(struct running_scenario *r, bool is_loaded);
/* After the set-up has named all its secrets: says why services have ended until then. */
void running_quote_cold_starts(struct running_scenario *r);
void running_free_cold_starts(struct running_scenario *r);
/* Has it ended again although Kafka was ready? */
bool running_service_keeps_ending(const struct running_scenario *r, const struct node *n);
/* Is the port of the first URL still closed? */
bool running_awaits_port(const struct running_scenario *r);
/* One that is not yet past the point at which it ended; or NULL. */
const char *running_restarting_service(const struct running_scenario *r);

/* ---- run_fence.c ---- */

/* To be called before the load starts, and after the set-up. It acts at one of the two. */
int running_close_fence(struct running_scenario *r, bool is_set_up, struct err *e);
/* At the end of a run, whose result is `rc`. A blocked connection overrules that, also if it is an error. */
int running_conclude_fence(struct running_scenario *r, int rc, struct err *e);

/* ---- user_setup.c: the commands under `setup`, after load_start() ---- */

int running_user_setup(struct running_scenario *r, struct err *e);
/* KCHAOS_URL and KCHAOS_ADDRESS_..., for a command on this machine. */
void running_add_addresses(const struct running_scenario *r, struct pair_list *variables);

/* ---- checks.c ---- */

/* Runs the user's commands under `expect` of a phase, or of the run (NO_PHASE). -1 only if the run must stop now. */
int running_checks(struct running_scenario *r, int phase, struct err *e);
/* Runs the command of one expectation. The caller records and releases the event, which is set in any case. */
int running_call_check(struct running_scenario *r, size_t expectation, struct event *out,
		       struct err *e);

/* ---- run_programs.c: the user's programs, groups and topics ---- */

int running_start_watch(struct running_scenario *r, struct err *e);
/* Their key `topics`. An adopted cluster gets none, because nothing would remove them. */
int running_create_program_topics(struct running_scenario *r, struct err *e);
/* Waits for the groups and topics that the scenario names. Fails if one does not come, or a program has ended. */
int running_await_watched(struct running_scenario *r, struct err *e);
/* After the last phase: the producers stop, the groups catch up, the consumers stop. */
int running_stop_producers(struct running_scenario *r, struct err *e);
/* Until they have committed what is written by now, or do not get any farther. */
int running_await_groups(struct running_scenario *r, struct err *e);
int running_stop_programs(struct running_scenario *r, struct err *e);
void running_stop_watch(struct running_scenario *r);

/* program_reach.c: fails if a program was seen to look for Kafka where the cluster is not. With `may_wait`, it waits for the
 * first attempt of a program whose text names only such addresses. */
int running_check_reach(struct running_scenario *r, bool may_wait, struct err *e);

/* program_wait.c: before each phase, and when it would end. `deadline_ns` is that of its `until`. */
void running_note_working(struct running_scenario *r, int phase);
int running_await_programs(struct running_scenario *r, const struct phase_plan *ph,
			   int64_t deadline_ns, struct err *e);

/* ---- environment.c: for the header ---- */

void running_describe_machine(struct running_scenario *r);
/* When the nodes have started. */
int running_describe_version(struct running_scenario *r, struct err *e);

/* ---- replicas.c ---- */

/* Waits until every replica is in sync. After a time limit it logs a warning, and the run continues. */
int running_begin_in_sync(struct running_scenario *r, struct err *e);
int running_end_in_sync(struct running_scenario *r, struct err *e);
/* Have brokers exited, and are the replicas of all others in sync? Then the wait ends early. */
bool replicas_wait_is_futile(const struct view *v);
/* Compares the replicas of each partition. -1 only if the run must stop now. */
int running_compare_replicas(struct running_scenario *r, struct err *e);

/* ---- adopt.c: for a running cluster, instead of starting and removing one ---- */

int running_adopt(struct running_scenario *r, struct err *e);
int running_make_topics(struct running_scenario *r, int64_t timeout_ns, struct err *e);
int running_restore_adopted(struct running_scenario *r, struct err *e);

/* ---- workload_setup.c: what the workloads need from the running cluster ---- */

/* Before the run creates anything: finds the topics with `existing: true`. */
int running_find_existing_topics(struct running_scenario *r, struct err *e);
/* When all topics are there: finds bootstrap servers, and the offsets at which clients begin. */
int running_prepare_workloads(struct running_scenario *r, struct err *e);

/* ---- the steps of a run ---- */

/* setup.c: everything up to the first phase. */
int running_setup(struct running_scenario *r, struct err *e);
/* "group ledger: its coordinator has 1 replica, on kafka2; ..." Without an id: no remark. */
struct fact group_remark(const struct topology *t, const struct view *view,
			 const char *group);

/* phases.c */
int running_phases(struct running_scenario *r, struct err *e);
/* Is every action of the plan possible? Sends no request if no action has special requirements. */
int running_check_actions(struct running_scenario *r, struct err *e);

/* teardown.c: everything after the last phase, or after an error (`failed`: e is set). */
int running_teardown(struct running_scenario *r, bool failed, bool *out_recorded,
		     struct err *e);

/* ---- reuse.c ---- */

void running_inherit_environment(struct running_scenario *r);
/* When the nodes are ready, before any topic is made. */
void running_note_emptiness(struct running_scenario *r);
/* True: all faults are reverted, the nodes are ready, and no broker knows a topic. */
bool running_reset_cluster(struct running_scenario *r);

#endif
