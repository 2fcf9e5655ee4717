/*
 * application_run.h - the state of an application's part of a run, and the functions of the files that share it.
 *
 * part.c says when each of them is called. They do nothing unless the plan asks for them. Threads: as running.h.
 */
#ifndef APPLICATION_RUN_APPLICATION_RUN_H
#define APPLICATION_RUN_APPLICATION_RUN_H

#include "application/arrival/places.h"
#include "application/capture/decoder.h"
#include "application/run/client_waits.h"
#include "model/plan/path.h"
#include "runner/run/running.h"

struct run_capture {
	struct decoder *decoder; /* NULL: the plan has no `capture` */
	struct capture *capture; /* NULL: not begun, or ended */
	bool has_ended;
	int64_t next_sample_ns;
	/* for the threads of the capture; NULL: the clocks of the hosts are not compared yet */
	struct engine_watch *_Atomic engine;
};

struct invariant_watch {
	/* They have held before the first fault; the number of clients that had ended by then. */
	bool has_baseline;
	size_t ended_at_baseline;
	/* Something was done since they last ran. */
	bool is_due;
	/* indices of expectations */
	struct ids broken;
};

struct application_run {
	struct run_capture capture;
	struct connect_watch *connect; /* NULL: the project has no worker */
	struct client_waits client_waits;
	int64_t ended_seen_ns; /* when its list of ended services was made */
	/* of second instances, as the other services; or NULL. Written by one action at a time. */
	struct service_log **second_logs;
	/* as the watched groups */
	struct reader_pace *paces;
	size_t n_paces;
	int64_t paces_seen_ns;
	/* of each other service, before the first fault; or NULL */
	struct table_writes *table_writes;
	/* the ids as they were before the poison record, and before the first replay; or NULL */
	struct arrival_wait *saved_arrivals, *kept_arrivals;
	struct invariant_watch invariants;
	/* when the requests last went on after a pause; 0: they never paused */
	int64_t resumed_ns;
	/* when they last paused for an action; or NULL */
	struct watched *paused;
	bool is_poisoned;
};

static inline struct application_run *application_of(const struct running_scenario *r)
{
	return r->part_states[PART_APPLICATION];
}

static inline struct stage_context running_stage_context(struct running_scenario *r,
							 const atomic_bool *cancel)
{
	return (struct stage_context){r->cluster,
				      r->topology,
				      &r->clock,
				      cancel,
				      running_watched,
				      r,
				      r->plan->watch.all_topics,
				      r->record,
				      r->opts->dir,
				      plan_longest_ns(r->plan)};
}

/* ---- run_capture.c ---- */

int running_open_capture(struct running_scenario *r, struct err *e);
/* Takes in the brokers that have started. `is_last`: all have, and r->engine watches them. */
void running_attach_capture(struct running_scenario *r, bool is_last);
/* Lets the decoder tell the programs on this machine apart. */
void running_sample_sockets(struct running_scenario *r);
/* When the clients have ended, and before r->engine ends. May be repeated. */
void running_end_capture(struct running_scenario *r);
/* After its end: reads back what the captured clients have written. */
int running_check_captured(struct running_scenario *r, struct err *e);

/* ---- clients.c: the clients that the capture has seen ---- */

struct live_traffic running_copy_traffic(const struct running_scenario *r);
void running_note_action(struct running_scenario *r, const struct action_plan *a);
/* Updates the client_waits. */
void running_note_clients(struct running_scenario *r);
/* The condition `clients`, since the call of the first function. */
void running_await_clients(struct running_scenario *r, int64_t timeout_ns);
bool running_clients_are_served(struct running_scenario *r, struct strbuf *seen);
bool running_clients_have_started(struct running_scenario *r, struct strbuf *seen);
/* The services and programs that were clients, and have ended. */
size_t running_count_ended(struct running_scenario *r);
/* For action_ctx. */
void running_log_second_instance(void *arg, const struct node *service, int64_t wall_ns,
				 bool is_stderr, const char *text);
void running_free_second_logs(struct running_scenario *r);

/* ---- run_connect.c ---- */

/* Starts the watch, and waits until each worker responds, so that the set-up can register connectors. */
int running_await_connect(struct running_scenario *r, struct err *e);
bool running_connectors_have_started(struct running_scenario *r, struct strbuf *seen);
/* Fails if one has failed. */
int running_check_connectors(struct running_scenario *r, struct err *e);

/* ---- rehearsal.c: the time until `clients: started`, if no fault comes earlier ---- */

/* To be called again and again after the warm-up. */
void running_rehearse(struct running_scenario *r);
/* At the end of each phase. After the rehearsal's last one: fits the rate, finds the paths, and says what will
 * be checked. With opts->rehearses, fails if the requests did not get through. */
int running_end_rehearsal(struct running_scenario *r, struct err *e);

/* run_path.c: at the end of each phase, and with NO_PHASE before the first. It acts once, before the first fault. */
int running_find_paths(struct running_scenario *r, int phase, struct err *e);

/* ---- fit_rate.c and fit_relay.c: for a workload with `fit_rate` ---- */

void running_sample_paces(struct running_scenario *r);
int running_fit_rate(struct running_scenario *r, struct err *e);
int running_fit_to_path(struct running_scenario *r, struct err *e);
/* Leaves a reserve for what an outage leaves. */
void workload_lower_rate(struct workload_plan *w, double overload);

/* ---- request_pause.c ---- */

enum drain_purpose {
	DRAIN_FOR_INVARIANT,
	/* The ids keep the counts that they have now. */
	DRAIN_FOR_REPLAY,
	/* The record may end the service that lists the ids, so their counts are saved. */
	DRAIN_FOR_POISON,
};

void running_pause_requests(struct running_scenario *r);
/* While no request is sent. 1: the application has done the work that it had, and for an invariant has no other; 0: some is left. */
int running_drain(struct running_scenario *r, enum drain_purpose purpose, struct err *e);
void running_resume_requests(struct running_scenario *r);

/* ---- invariants.c: between the phases; and when the ids have been looked up ---- */

int running_check_invariants(struct running_scenario *r, int phase, struct err *e);
int running_check_last_invariants(struct running_scenario *r, struct err *e);

/* ---- run_arrivals.c ---- */

/* Those that have their rows by now. */
int running_sent_requests(struct running_scenario *r, size_t workload,
			  struct sent_requests *out, struct err *e);
/* For running_drain(). 1: no id is on its way any more. */
int running_catch_up_ids(struct running_scenario *r, enum drain_purpose purpose,
			 struct err *e);
/* Waits until the groups have caught up and the applications have drained, and records where the ids of requests are. */
int running_await_arrivals(struct running_scenario *r, struct err *e);
/* Reads the stages once before a poison record, in a scenario that does not wait for the application. */
int running_save_arrivals(struct running_scenario *r, struct err *e);
void running_free_arrivals(struct running_scenario *r);

/* ---- run_tables.c ---- */

/* Before the first fault; and at the end, to record the tables that were written to since then. */
int running_list_writes(struct running_scenario *r, struct err *e);
int running_note_writes(struct running_scenario *r, struct err *e);
/* Of the databases that this phase may restart; NULL: of all. */
int running_save_writes(struct running_scenario *r, const struct phase_plan *before,
			struct err *e);
void running_free_writes(struct running_scenario *r);

#endif
