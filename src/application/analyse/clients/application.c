
#include "application/analyse/clients/problem_signs.h"
#include "base/mem.h"
#include "base/secret.h"
#include "model/plan/program.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/acceptance.h"

enum comeback captured_client_comeback(const struct findings *f,
				       const struct captured_client *c)
{
	for (size_t i = 0; f->application && i < f->application->n_clients; i++)
		if (f->application->clients[i].seen == c)
			return f->application->clients[i].comeback;
	return COMEBACK_UNTESTED;
}

struct message message_in_phase(const struct findings *f, struct message what,
				int64_t at_ns)
{
	const struct plan *plan = &f->run->header.plan;
	size_t phase = findings_phase_at(f, at_ns);

	if (phase == plan->n_phases)
		return what;
	return MESSAGE(APP_IN_PHASE, what, message_phase_name(&plan->phases[phase]));
}

struct application_client *application_entry(struct application *a, struct message name)
{
	struct application_client *c;

	for (size_t i = 0; i < a->n_clients; i++)
		if (!a->clients[i].seen && strcmp(a->clients[i].name.en, name.en) == 0)
			return &a->clients[i];
	c = GROW(a->clients, a->n_clients);
	*c = (struct application_client){.name = name, .service = NO_NODE};
	return c;
}

struct client_problem *client_add_problem(struct application_client *c,
					  enum problem_kind kind, uint64_t count,
					  struct message text)
{
	struct client_problem *p = GROW(c->problems, c->n_problems);

	*p = (struct client_problem){.kind = kind, .count = count, .text = text};
	return p;
}

bool captured_is_member(const struct captured_client *seen, const char *group)
{
	SCOPED(text_free)
	char *shown = watched_shown_name(group); /* as the capture has recorded it */
	bool is_member = false;

	for (size_t i = 0; i < seen->n_groups; i++)
		is_member |= secret_masked_fits(seen->groups[i].name, shown);
	return is_member;
}

bool client_is_member(const struct application_client *c, const char *group)
{
	return c->seen && captured_is_member(c->seen, group);
}

bool group_is_ignored(const struct findings *f, const char *group)
{
	bool any = false;

	for (size_t i = 0; i < f->capture->n_clients; i++) {
		const struct captured_client *seen = &f->capture->clients[i];

		if (!captured_is_member(seen, group))
			continue;
		if (!plan_ignores(&f->run->header.plan, seen->service))
			return false;
		any = true;
	}
	return any;
}

bool service_was_made_to_fail(const struct findings *f, int32_t service)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].traits & ACTION_FAILS_DATABASE &&
		    ids_has(&f->actions[i].nodes, service))
			return true;
	return false;
}

void application_add_unseen(struct application *a, struct message what)
{
	for (size_t i = 0; i < a->n_unseen; i++)
		if (strcmp(a->unseen[i].en, what.en) == 0)
			return;
	*GROW(a->unseen, a->n_unseen) = what;
}

/* For a client on this machine whose program the capture has not found. */
static const char *plan_only_program(const struct plan *plan)
{
	const char *name = NULL;

	for (size_t i = 0; i < plan->n_programs; i++) {
		if (program_is_service(&plan->programs[i]))
			continue;
		if (name)
			return NULL;
		name = plan->programs[i].name;
	}
	return name;
}

/* A member without partitions does not fetch either, but goes on with its heartbeats. */
static bool member_left_unserved(const struct findings *f,
				 const struct captured_client *seen)
{
	return seen->n_groups > 0 && seen->first_success_ns == NEVER &&
	       seen->last_request_ns < f->end_ns - MEMBER_SILENCE_NS;
}

/* Tools that only ask for metadata are not judged, unless they exit; nor are restore consumers. */
static void application_add_captured(const struct findings *f, struct application *a,
				     const struct captured_client *seen)
{
	const struct run_header *h = &f->run->header;
	const struct node *service = NULL;
	bool has_left = member_left_unserved(f, seen);

	if (seen->is_unjudged || client_id_restores(seen->client_id) ||
	    !(seen->produces || seen->fetches || has_left))
		return;
	if (seen->service)
		service = topology_any_by_name(&h->topology, seen->service);
	*GROW(a->clients, a->n_clients) = (struct application_client){
		.name = seen->name,
		.seen = seen,
		.comeback = has_left ? COMEBACK_UNKNOWN : COMEBACK_UNTESTED,
		.doubt = has_left ? MESSAGE(RECOVERED_NEVER_READ, seen->name)
				  : MESSAGE_NONE,
		.service = service ? service->id : NO_NODE,
		.program = seen->service || seen->address || seen->program
				   ? seen->program
				   : plan_only_program(&h->plan)};
}

/* Many clients with the same gap are counted, not named. */
static struct message unobserved_clients(const struct capture_findings *all,
					 const struct captured_client *one,
					 const char *what)
{
	size_t n = 0;

	for (const struct captured_client *c = all->clients;
	     c < all->clients + all->n_clients; c++)
		for (size_t k = 0; !c->is_unjudged && k < c->n_unobserved; k++)
			n += strcmp(c->unobserved[k].en, what) == 0;
	return n > 2 ? MESSAGE(APP_CLIENTS, n) : one->name;
}

/* A client whose timeouts are longer than every outage has met no error. */
static void application_add_limits(const struct findings *f, struct application *a)
{
	int64_t longest = 0;

	for (size_t i = 0; i < f->n_controllers; i++) {
		const struct controller_span *s = &f->controllers[i];

		if (s->node < 0 && !s->is_unknown && s->to_ns - s->from_ns > longest)
			longest = s->to_ns - s->from_ns;
	}
	if (findings_try_failover(f) && !findings_have_action(f, ACTION_RESTARTS))
		application_add_unseen(a, MESSAGE_PLAIN(APP_UNSEEN_SLOW));
	if (longest >= NOTABLE_OUTAGE_NS)
		application_add_unseen(
			a, MESSAGE(APP_UNSEEN_LONGER,
				   message_units("%d s", (int)(longest / NS_PER_S))));
	for (size_t i = 0; i < f->capture->n_unobserved; i++)
		application_add_unseen(a, f->capture->unobserved[i]);
	for (size_t i = 0; i < f->capture->n_clients; i++) {
		const struct captured_client *c = &f->capture->clients[i];

		for (size_t k = 0; !c->is_unjudged && k < c->n_unobserved; k++)
			application_add_unseen(
				a, MESSAGE(APP_CLIENT,
					   unobserved_clients(f->capture, c,
							      c->unobserved[k].en),
					   c->unobserved[k]));
	}
}

/* It began its regular work after the first fault, and not in the place of another client. */
static bool client_missed_faults(const struct findings *f, const struct application *a,
				 const struct captured_client *seen)
{
	if (seen->first_success_ns <= f->first_fault_ns ||
	    !(seen->n_groups || client_began_late(f, seen)))
		return false;
	for (size_t i = 0; i < a->n_clients; i++) {
		const struct captured_client *old = a->clients[i].seen;

		if (old && old->first_success_ns != NEVER &&
		    old->first_success_ns < seen->first_success_ns &&
		    client_does_work_of(old, seen))
			return false;
	}
	return true;
}

/* What `recovered` does not cover of a client. */
static void application_add_untried(const struct findings *f, struct application *a,
				    const struct captured_client *seen)
{
	const struct left_partition *left = &seen->left_partition;

	if (client_missed_faults(f, a, seen))
		application_add_unseen(
			a, MESSAGE(APP_UNSEEN_LATE, seen->name,
				   message_at(seen->first_success_ns - f->begin_ns)));
	if (left->topic && !seen->is_partly_seen)
		application_add_unseen(
			a, MESSAGE(APP_UNSEEN_PARTITION, seen->name,
				   message_textf("%s/%d", left->topic, left->partition),
				   message_at(left->since_ns - f->begin_ns)));
}

static void application_add_left_out(const struct findings *f, struct application *a)
{
	const struct run_header *h = &f->run->header;
	struct message ignored = MESSAGE_NONE;

	for (size_t i = 0; i < h->plan.n_phases; i++)
		if (f->phases[i].ended_by == PHASE_END_LEFT_OUT)
			application_add_unseen(a, message_left_out_phase(f, i));
	for (size_t i = 0; i < h->topology.n_aux_services; i++)
		if (plan_ignores(&h->plan, h->topology.aux_services[i].name))
			message_append(&ignored, ", ",
				       message_text(h->topology.aux_services[i].name));
	if (ignored.en)
		application_add_unseen(a, MESSAGE(APP_UNSEEN_IGNORED, ignored));
}

/* A warning for the first member of each such group. It harms only a reader that is not idempotent. */
static void find_low_commits(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *g = &f->watches[i];

		for (size_t k = 0; g->commits_too_low && k < a->n_clients; k++) {
			if (!client_is_member(&a->clients[k], g->name))
				continue;
			client_add_problem(
				&a->clients[k], PROBLEM_LOW_COMMIT, 0,
				MESSAGE(APP_LOW_COMMIT, watch_subject(g->name, true)))
				->is_risk = true;
			break;
		}
	}
}

void find_application(struct findings *f, const struct records *records)
{
	struct application *a;

	if (!f->capture)
		return;
	f->application = a = xcalloc(1, sizeof(*a));
	for (size_t i = 0; i < f->capture->n_clients; i++)
		application_add_captured(f, a, &f->capture->clients[i]);
	find_connectors(f, a);
	find_replay_problems(f, a);
	find_low_commits(f, a);
	find_record_problems(f, a);
	find_poisoned_connectors(f, a);
	find_poisoned_readers(f, a);
	find_client_returns(f, a);
	find_failed_connectors(f, a);
	find_failovers(f, a);
	find_deployment_warnings(f, a);
	find_frameworks(f, a);
	find_buffered_requests(f, records, a);
	find_problem_logs(f, a);
	find_problem_signs(f, a);
	find_checklist(f, a);
	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].seen)
			application_add_untried(f, a, a->clients[i].seen);
	application_add_left_out(f, a);
	application_add_limits(f, a);
	find_acceptances(f, a);
}

void application_release(struct findings *f)
{
	struct application *a = f->application;

	if (!a)
		return;
	for (size_t i = 0; i < a->n_clients; i++) {
		struct application_client *c = &a->clients[i];

		free(c->problems);
	}
	for (size_t i = 0; i < a->n_checklist; i++)
		free(a->checklist[i].untried_clients);
	connectors_release(a);
	free(a->acceptances);
	free(a->checklist);
	free(a->clients);
	free(a->unseen);
	free(a);
}
