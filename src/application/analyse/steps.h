/*
 * steps.h - the steps that find what a run shows about the user's application, and the questions that they share.
 * Their results are the structs of analyse/subjects/. Rules: docs/reference/check.md.
 *
 * Pure. Owner: the findings. Threads: const. Fails: only on invalid files of the capture.
 */
#ifndef APPLICATION_ANALYSE_STEPS_H
#define APPLICATION_ANALYSE_STEPS_H

#include "runner/analyse/findings/analysis_step.h"
#include "runner/analyse/subjects/application.h"
#include "runner/analyse/subjects/arrivals.h"

/* ---- the account of what was checked, and histories ---- */

void cover_readers(const struct findings *f, struct coverage *c);
void cover_stores(const struct findings *f, struct coverage *c);
void cover_application(const struct findings *f, struct coverage *c);
void history_of_request(struct history_draft *d);
void history_of_captured(struct history_draft *d);

/* ---- capture/ ---- */

/* Sets f->capture if the run had a capture. -1: its files are invalid. */
int find_captured_clients(struct findings *f,
			  const struct record_query *asked /* or NULL */, struct err *e);
void captured_clients_release(struct findings *f);
/* "librdkafka"; "unknown" */
const char *client_family_name(enum client_family family);
/* Do they run in the same service, or on the same machine and not in two known programs? */
bool clients_share_origin(const struct captured_client *a,
			  const struct captured_client *b);
/* Has it met REFUSED_AS_TOO_LARGE? */
bool client_was_refused(const struct captured_client *c);

/* ---- ids/ ---- */

/* The ids that are lost behind a topic, or else before the first reader. */
uint64_t arrival_lost(const struct findings *f, const struct arrival_finding *a,
		      bool behind_topic);

bool stage_is_written_by_kchaos(const struct workload_plan *w, size_t stage);
/* Why the order of its requests was not judged; MSG_COUNT: it was. */
enum msg_id arrival_order_obstacle(const struct findings *f,
				   const struct arrival_finding *a);

/* Can it make a reader's work fail, although the reader goes on? */
bool action_fails_processing(const struct action_finding *a);

/* "topic orders", or the name that the scenario gives the stage. */
struct message arrival_stage_name(const struct workload_plan *w, size_t stage);

void find_arrivals(struct findings *f, const struct records *records);
void arrivals_release(struct findings *f);

/* ---- clients/ ---- */

/* Sets f->application if the run had a capture. */
void find_application(struct findings *f, const struct records *records);
void application_release(struct findings *f);

/* COMEBACK_UNTESTED if it is no client of the application. */
enum comeback captured_client_comeback(const struct findings *f,
				       const struct captured_client *c);
/* "+31.20 s in 'a leader dies'": `what`, and the phase of that instant if it has one. */
struct message message_in_phase(const struct findings *f, struct message what,
				int64_t at_ns);

/* The entry of this name without a captured client. Valid until the next call. */
struct application_client *application_entry(struct application *a, struct message name);
struct client_problem *client_add_problem(struct application_client *c,
					  enum problem_kind kind, uint64_t count,
					  struct message text);
/* A repetition is left out. */
void application_add_unseen(struct application *a, struct message what);

bool captured_is_member(const struct captured_client *seen, const char *group);
bool client_is_member(const struct application_client *c, const char *group);
/* Has `s` the origin of `old`, and some of its topics? */
bool client_does_work_of(const struct captured_client *s,
			 const struct captured_client *old);
/* A writer that began during the faults of Kafka, before the application had a reason for dead letters. */
bool client_began_late(const struct findings *f, const struct captured_client *seen);
/* Are all its members in services under `ignore`? */
bool group_is_ignored(const struct findings *f, const char *group);
/* Has `fail-database` hit it? */
bool service_was_made_to_fail(const struct findings *f, int32_t service);

void find_buffered_requests(const struct findings *f, const struct records *records,
			    struct application *a);
void find_poisoned_readers(const struct findings *f, struct application *a);
/* The client of its process that has written a poison record to another topic, or NULL. */
const struct captured_client *poison_writer_beside(const struct findings *f,
						   const struct captured_client *seen);
/* Is that the work of this group, which has lag? It is put down to another group of the process that has none. */
enum truth group_sets_poison_aside(const struct findings *f,
				   const struct captured_client *member,
				   const struct watch_finding *g);
void find_replay_problems(const struct findings *f, struct application *a);
/* The last note with this fact about its service or program; NULL: there is none. */
const struct fact *client_note(const struct findings *f,
			       const struct application_client *c, enum fact_id id);
void find_problem_logs(const struct findings *f, struct application *a);
void find_checklist(const struct findings *f, struct application *a);
void find_client_returns(const struct findings *f, struct application *a);
/* The deployment of which the action is a step, or NULL. */
const struct action_finding *deployment_around(const struct findings *f,
					       const struct action_finding *step);
/* After find_client_returns(). */
void find_deployment_warnings(const struct findings *f, struct application *a);
void find_frameworks(const struct findings *f, struct application *a);
/* After find_client_returns(). */
void find_failovers(const struct findings *f, struct application *a);
bool findings_try_failover(const struct findings *f);
/* Adds the problem that its idempotence, or the lack of it, makes of `n` duplicates. */
struct client_problem *client_add_duplicates(struct application_client *c, uint64_t n);
/* What the ids of requests show; a step of find_record_problems(). */
void find_hop_problems(const struct findings *f, struct application *a);
void find_record_problems(const struct findings *f, struct application *a);
/* The last step of find_application(). */
void find_acceptances(const struct findings *f, struct application *a);

/* The states of the connectors of Kafka Connect, before the clients are judged. */
void find_connectors(const struct findings *f, struct application *a);
void connectors_release(struct application *a);

/* Makes each failure after the poison record a warning, and its clients poisoned. */
void find_poisoned_connectors(const struct findings *f, struct application *a);
/* After find_client_returns(): a failure takes the place of what the silence of its clients has shown. */
void find_failed_connectors(const struct findings *f, struct application *a);

#endif
