/*
 * stage_roles.h - before the first fault: whether a stage keeps its ids or passes them on. Rules: docs/reference/check.md.
 *
 * Nothing decides that later, because a table that has lost its rows looks like an outbox.
 * Threads: one at a time. Fails: never; a stage without evidence stays undecided, and gets a warning.
 */
#ifndef ARRIVAL_STAGE_ROLES_H
#define ARRIVAL_STAGE_ROLES_H

#include "application/arrival/places.h"

/* The wait for ids that are on their way; relays of outboxes often run every 5 or 10 s. */
#define SURVEY_NS       (12 * NS_PER_S)
#define SURVEY_PAUSE_NS (500 * NS_PER_MS)

/* Sets the role, unless the scenario has, and notes what else the place is like without a fault. */
void stage_set_role(struct stage_plan *s, enum stage_role role, const struct place *seen,
		    const struct sent_requests *sent);

/* For the stages that the scenario names. */
void stages_decide_roles(const struct stage_context *c, struct workload_plan *w,
			 const struct sent_requests *sent);

#endif
