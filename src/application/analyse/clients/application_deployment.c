/* application_deployment.c - what a deployment shows beside lost and duplicated ids. */
#include "application/analyse/clients/application_times.h"

const struct action_finding *deployment_around(const struct findings *f,
					       const struct action_finding *step)
{
	for (const struct action_finding *a = f->actions; step->is_inner && a < step; a++)
		if (a->traits & ACTION_DEPLOYS && a->phase == step->phase &&
		    a->done_ns != NEVER && step->requested_ns <= a->done_ns)
			return a;
	return NULL;
}

/* When the stop killed the client's process; NEVER: it did not. */
static int64_t stop_killed_ns(const struct findings *f, const struct action_finding *stop,
			      const struct application_client *c)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= stop->done_ns; i++)
		if (t->at[i].at_ns >= stop->requested_ns && t->at[i].name &&
		    fact_id(&t->at[i].fact) == FACT_STOP_IGNORED &&
		    client_ended_with(c, t->at[i].name, t->at[i].at_ns))
			return t->at[i].at_ns;
	return ids_has(&stop->killed, c->service) ? stop->effective_ns : NEVER;
}

/* A process is named once, by its first client. */
static bool process_is_warned(const struct application *a,
			      const struct application_client *c)
{
	for (const struct application_client *b = a->clients; b <= c; b++)
		if (client_has_problem(b, PROBLEM_IGNORES_SIGTERM) &&
		    clients_share_origin(b->seen, c->seen))
			return true;
	return false;
}

static void application_judge_stop(const struct findings *f, struct application *a,
				   const struct action_finding *stop)
{
	for (size_t i = 0; i < a->n_clients; i++) {
		struct application_client *c = &a->clients[i];
		int64_t killed_ns = c->seen ? stop_killed_ns(f, stop, c) : NEVER;

		/* A grace period is whole seconds, and the kill takes a moment more. */
		if (killed_ns != NEVER && !process_is_warned(a, c))
			client_add_problem(
				c, PROBLEM_IGNORES_SIGTERM, 0,
				MESSAGE(DEPLOY_IGNORED,
					message_units("%lld s",
						      (long long)((killed_ns -
								   stop->requested_ns) /
								  NS_PER_S))))
				->is_risk = true;
	}
}

void find_deployment_warnings(const struct findings *f, struct application *a)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].is_fault && deployment_around(f, &f->actions[i]))
			application_judge_stop(f, a, &f->actions[i]);
	for (size_t i = 0; i < t->len; i++) {
		const struct fact *x = &t->at[i].fact;

		if (t->at[i].kind == EVENT_NOTE && fact_id(x) == FACT_NO_SECOND_INSTANCE)
			application_add_unseen(
				a, MESSAGE(DEPLOY_NO_SECOND, fact_value(x, "service"),
					   message_recorded(fact_value(x, "why"))));
	}
}
