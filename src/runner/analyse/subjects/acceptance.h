/*
 * acceptance.h - the problems that a scenario accepts, and whether they explain all that went wrong.
 * Rules: docs/reference/pass.md.
 *
 * Pure. Owner: the findings. Threads: any. Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_ACCEPTANCE_H
#define ANALYSE_SUBJECTS_ACCEPTANCE_H

#include "runner/analyse/subjects/subject.h"

/* Its service or program, which stays the same from run to run; else its name. */
const char *client_owner(const struct application_client *c);
bool client_is_called(const struct application_client *c, const char *name);

bool acceptance_fits(const struct plan *plan, const struct accepted_finding *x,
		     const struct application_client *c, const struct client_problem *p);
/* NULL: it is not accepted. */
const struct accepted_finding *problem_acceptance(const struct findings *f,
						  const struct application_client *c,
						  const struct client_problem *p);

/* Are there problems that are this anomaly, and is each of them accepted? */
bool findings_accept_problems(const struct findings *f, enum anomaly anomaly);
/* That, and they explain each lost or duplicated record of the application; each client that is gone. */
bool findings_accept_damage(const struct findings *f, enum damage_kind kind);
bool findings_accept_absences(const struct findings *f);

/* What the accepted problems with this anomaly have kept the run from checking. */
struct doubt findings_acceptance_doubt(const struct findings *f, enum anomaly anomaly);

/* "`acks-1` (api)" */
struct message acceptance_name(const struct accepted_finding *x);

#endif
