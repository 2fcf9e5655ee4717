/*
 * program.h - the user's programs and services as workloads (plan.programs), and the words about them in events.
 *
 * Threads: pure functions. Fails: never.
 */
#ifndef MODEL_PROGRAM_H
#define MODEL_PROGRAM_H

#include "model/plan.h"

/* The `client` of a program that is a service of the Compose file. Docker runs it, so it has no driver. */
#define CLIENT_SERVICE "service"

/* Within the WORKLOAD event of a program that was to end. */
#define PROGRAM_IGNORED_STOP "it did not react to SIGTERM"
#define PROGRAM_HAD_ENDED    "it had ended by itself"

/* RUN events after the last phase, in this order: the producers are told to stop; they have stopped; the wait for the
 * groups is over. */
#define MARK_STOPPING "stopping producers"
#define MARK_WRITTEN  "producers stopped"
#define MARK_READ     "stopping consumers"

static inline bool program_is_service(const struct workload_plan *w)
{
	return w->client && strcmp(w->client, CLIENT_SERVICE) == 0;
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
