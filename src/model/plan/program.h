/*
 * program.h - the user's programs and services as workloads (plan.programs), and the words about them in events.
 *
 * Threads: pure functions. Fails: never.
 */
#ifndef MODEL_PLAN_PROGRAM_H
#define MODEL_PLAN_PROGRAM_H

#include "model/plan/plan.h"

/* The `client` of a program that is a service of the Compose file. Docker runs it, so it has no driver. */
#define CLIENT_SERVICE "service"

/* RUN events after the last phase, in this order: the producers are told to stop; they have stopped; the wait for the
 * groups is over. */
#define MARK_STOPPING "stopping producers"
#define MARK_WRITTEN  "producers stopped"
#define MARK_READ     "stopping consumers"

/* A RUN event before the first fault: the requests had paused for a slow reader. Earlier waits are kchaos' doing. */
#define MARK_RESUMED "requests resumed"

/* RUN events at any time: kchaos pauses the requests, and sends them again. A silence that begins in between is its doing. */
#define MARK_PAUSED   "requests paused"
#define MARK_UNPAUSED "requests go on"

static inline bool program_is_service(const struct workload_plan *w)
{
	return w->client && strcmp(w->client, CLIENT_SERVICE) == 0;
}

static inline bool plan_has_ids(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_has_ids(&p->workloads[i]))
			return true;
	return false;
}

/* Does it run until the groups have caught up and the ids are looked up? An id would count as lost if the program that
 * is to process it were stopped before. */
static inline bool program_stops_last(const struct plan *p, const struct workload_plan *w)
{
	return w->program_role == PROGRAM_CONSUMER ||
	       (w->kind == WORKLOAD_PROGRAM && w->program_role == PROGRAM_ROLE_UNKNOWN &&
		plan_has_ids(p));
}

/* The workload that is this service, or NULL. */
static inline const struct workload_plan *plan_service(const struct plan *p,
						       const char *service)
{
	for (size_t i = 0; service && i < p->n_programs; i++)
		if (program_is_service(&p->programs[i]) &&
		    strcmp(p->programs[i].target, service) == 0)
			return &p->programs[i];
	return NULL;
}

#endif
