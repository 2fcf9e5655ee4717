/*
 * client_returns.h - the steps of find_client_returns(). Private to application/analyse/.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef APPLICATION_ANALYSE_CLIENTS_CLIENT_RETURNS_H
#define APPLICATION_ANALYSE_CLIENTS_CLIENT_RETURNS_H

#include "application/analyse/clients/application_times.h"
#include "application/analyse/clients/rules.h"
#include "application/analyse/steps.h"
#include "runner/analyse/programs/stalls.h"

/* client_pauses.c: judges the pauses that the capture has seen. */
void client_judge_pauses(const struct findings *f, struct application *a,
			 struct application_client *c);
/* An application may replace a client by one with another id. When the first such one connected; NEVER: none did. */
int64_t client_successor_ns(const struct application *a,
			    const struct captured_client *old, int64_t after_ns);

/* client_absences.c. `group`: the one whose offsets show the outage; NULL: the capture does. */
void client_judge_outage(const struct findings *f, struct application_client *c,
			 const struct outage *o, const struct watch_finding *group);
/* An earlier doubt stays, and so does the finding that the client is gone. */
void client_set_doubt(struct application_client *c, struct message why);

/* client_bootstrap.c: sets `is_bootstrap_tried`, and adds the problem. */
void client_judge_bootstrap(const struct findings *f, const struct application *a,
			    struct application_client *c);

/* connectors.c: is it a task whose connector was unassigned for most of that time, and at its end? */
[[nodiscard]] bool client_lacked_worker(const struct application_client *c,
					struct span s);

/* client_exits.c: for an exit with an error. */
void application_judge_exit(const struct findings *f, struct application *a,
			    const struct exit_finding *x);
bool exit_mentions_kafka(const struct exit_finding *x);

/* "+31.20 s in 'a leader dies'" */
static inline struct message message_when(const struct findings *f, int64_t at_ns)
{
	return message_in_phase(f, message_at(at_ns - f->begin_ns), at_ns);
}

#endif
