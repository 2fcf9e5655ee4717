/*
 * application_times.h - when a node was away, and when the process of a client ran. Private to
 * application/analyse/.
 *
 * Pure. Results are borrowed from the findings. Threads: any. Fails: never.
 */
#ifndef APPLICATION_ANALYSE_CLIENTS_APPLICATION_TIMES_H
#define APPLICATION_ANALYSE_CLIENTS_APPLICATION_TIMES_H

#include "application/analyse/steps.h"
#include "runner/analyse/programs/programs.h"

/* The node's time without an answer that includes the instant; empty: it was up. */
struct span node_absence_at(const struct findings *f, int32_t node, int64_t at_ns);

/* When Docker next reported this of the service: "start", "die". NOT_ENDED: it did not. */
[[nodiscard]] int64_t service_next_event_ns(const struct findings *f, int32_t service,
					    const char *word, int64_t after_ns);

/* The same for a program that ended then: a client whose program is unknown must have lost a connection with it. */
bool client_ended_with(const struct application_client *c, const char *program,
		       int64_t at_ns);

/* When kchaos next stopped, paused or started its process; the end of the phases if it did not. */
int64_t client_next_touched_ns(const struct findings *f,
			       const struct application_client *c, int64_t after_ns);

/* When kchaos last started its process again; NEVER: it did not. */
int64_t client_restarted_ns(const struct findings *f, const struct application_client *c);

/* Of the times in which kchaos had stopped, paused or cut off its process, and that began by `at_ns`, the one that ended
 * last; empty: there is none. */
struct span client_last_downtime(const struct findings *f,
				 const struct application_client *c, int64_t at_ns);

/* Did `restart-application` with `hang` kill its process? */
bool client_was_killed_in_hang(const struct findings *f,
			       const struct application_client *c);

/* When its process first began, at the earliest. */
int64_t client_started_ns(const struct findings *f, const struct application_client *c);

/* When its process ended with exit code 0 within `s`; NEVER: it did not. */
int64_t client_finished_ns(const struct findings *f, const struct application_client *c,
			   struct span s);

bool exit_is_of_client(const struct exit_finding *x, const struct application_client *c);

/* Its first exit within `s`, or NULL. */
const struct exit_finding *client_exit_in(const struct findings *f,
					  const struct application_client *c,
					  struct span s);

#endif
