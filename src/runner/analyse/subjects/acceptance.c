#include "runner/analyse/subjects/acceptance.h"
#include "model/plan/program.h"

const char *client_owner(const struct application_client *c)
{
	if (c->seen && c->seen->service)
		return c->seen->service;
	return c->program ? c->program : c->name.en;
}

bool client_is_called(const struct application_client *c, const char *name)
{
	return strcmp(client_owner(c), name) == 0 || strcmp(c->name.en, name) == 0;
}

/* A garbled run.json may lack either text. */
bool acceptance_fits(const struct plan *plan, const struct accepted_finding *x,
		     const struct application_client *c, const struct client_problem *p)
{
	return x->kind && x->service &&
	       strcmp(x->kind, problem_kind_name(p->kind)) == 0 &&
	       (client_is_called(c, x->service) ||
		(plan_program(plan, x->service) &&
		 !program_is_service(plan_program(plan, x->service)) &&
		 client_may_run_in(c, x->service)));
}

const struct accepted_finding *problem_acceptance(const struct findings *f,
						  const struct application_client *c,
						  const struct client_problem *p)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_accepted; i++)
		if (acceptance_fits(plan, &plan->accepted[i], c, p))
			return &plan->accepted[i];
	return NULL;
}

bool findings_accept_problems(const struct findings *f, enum anomaly anomaly)
{
	bool any = false;

	for (struct subject s = {0}; subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++) {
			if (!problem_fails(&s.client->problems[i], anomaly))
				continue;
			if (!problem_acceptance(f, s.client, &s.client->problems[i]))
				return false;
			any = true;
		}
	return any;
}

/* The sum alone proves nothing: an id that two branches have lost is in two problems. */
bool findings_accept_damage(const struct findings *f, enum damage_kind kind)
{
	enum anomaly anomaly = damage_anomaly(kind);
	struct subject own = subject_of_producers(f, NULL);
	uint64_t traced = subject_damaged(f, &own, kind);

	if (!findings_accept_problems(f, anomaly) ||
	    application_untraced(f->application, kind))
		return false;
	for (struct subject s = {0}; subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++)
			if (problem_fails(&s.client->problems[i], anomaly))
				traced += s.client->problems[i].count;
	return traced >= findings_total(f, kind, NULL);
}

/* The end of a process is a problem of only one of its clients. */
static bool owner_has_absence(const struct findings *f, const char *owner)
{
	for (struct subject s = {0}; subject_next_client(f, &s);)
		if (subject_absence(&s) && client_is_called(s.client, owner))
			return true;
	return false;
}

bool findings_accept_absences(const struct findings *f)
{
	for (struct subject s = {0}; subject_next_client(f, &s);)
		if (s.comeback == COMEBACK_NO &&
		    !owner_has_absence(f, client_owner(s.client)))
			return false;
	return findings_accept_problems(f, ANOMALY_NO_RECOVERY);
}

struct doubt findings_acceptance_doubt(const struct findings *f, enum anomaly anomaly)
{
	for (struct subject s = {0}; subject_next_client(f, &s);) {
		if (anomaly == ANOMALY_NO_RECOVERY && s.comeback == COMEBACK_NO)
			return (struct doubt){
				CODE_NOT_BACK_YET,
				MESSAGE(ACCEPTED_BUT_GONE, subject_name(f, &s))};
		if (anomaly == ANOMALY_LOST &&
		    client_has_problem(s.client, PROBLEM_WIPED))
			return (struct doubt){
				CODE_STAGE_UNREAD,
				MESSAGE(ACCEPTED_BUT_WIPED, subject_name(f, &s))};
	}
	return (struct doubt){0};
}

struct message acceptance_name(const struct accepted_finding *x)
{
	return MESSAGE_FILL("`{0}` ({1})", x->kind, x->service);
}
