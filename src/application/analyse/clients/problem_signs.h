/*
 * problem_signs.h - the observations that show the cause of lost or duplicated records. A kind of problem that is listed here
 * is named as a cause only with one of its signs. Rules: docs/internals/check-rules.md.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef APPLICATION_ANALYSE_CLIENTS_PROBLEM_SIGNS_H
#define APPLICATION_ANALYSE_CLIENTS_PROBLEM_SIGNS_H

#include "application/analyse/steps.h"

/* Its damage, with the time in which they were in hand instead of that in which they were sent. */
struct damage ids_in_hand(const struct arrival_group *g);
/* Did the client's process end, by a fault or by itself, while it may have had these ids in hand? */
bool client_ended_with_ids(const struct findings *f, const struct application_client *c,
			   const struct damage *ids);

/* After find_problem_logs(). Sets `sign` and `seen`, or else `is_unexplained` and another text. */
void find_problem_signs(const struct findings *f, struct application *a);

#endif
