#include "application/analyse/clients/application_times.h"

#include "base/str.h"
#include "model/plan/action.h"
#include "runner/analyse/common/faults.h"

/* ---- the cluster ---- */

struct span node_absence_at(const struct findings *f, int32_t node, int64_t at_ns)
{
	size_t index = topology_index(&f->run->header.topology, node);
	struct span away = {at_ns, f->end_ns};

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->node == index && s->state == NODE_UP && s->to_ns > at_ns)
			away.to_ns = ns_min(away.to_ns, ns_max(s->from_ns, at_ns));
	}
	return away;
}

/* ---- the process of a client ---- */

/* How far apart the end of a process and that of its connections may be seen. */
#define SAME_END_NS (2 * NS_PER_S)

bool client_ended_with(const struct application_client *c, const char *program,
		       int64_t at_ns)
{
	if (!client_lacks_program(c))
		return client_may_run_in(c, program);
	for (size_t i = 0; i < c->seen->n_connections; i++) {
		int64_t closed_ns = c->seen->connections[i].closed_ns;

		if (closed_ns > at_ns - SAME_END_NS && closed_ns < at_ns + SAME_END_NS)
			return true;
	}
	return false;
}

/* The programs that it may run in. `after` NULL: the first. NULL: there is no more. */
static const struct program_finding *client_next_program(
	const struct findings *f, const struct application_client *c,
	const struct program_finding *after)
{
	for (size_t i = after ? (size_t)(after - f->programs) + 1 : 0;
	     f->programs && i < f->run->header.plan.n_programs; i++)
		if ((c->program || !program_is_service(f->programs[i].plan)) &&
		    client_may_run_in(c, f->programs[i].plan->name))
			return &f->programs[i];
	return NULL;
}

int64_t client_next_touched_ns(const struct findings *f,
			       const struct application_client *c, int64_t after_ns)
{
	int64_t next = f->end_ns;

	for (size_t i = 0; c->service != NO_NODE && i < f->n_actions; i++)
		if (ids_has(&f->actions[i].nodes, c->service) &&
		    f->actions[i].requested_ns != NEVER &&
		    f->actions[i].requested_ns > after_ns)
			next = ns_min(next, f->actions[i].requested_ns);
	for (const struct program_finding *p = NULL; (p = client_next_program(f, c, p));)
		for (size_t i = 1; i < p->n_spans; i++)
			if (p->spans[i].from_ns > after_ns &&
			    p->spans[i].state != PROGRAM_HAS_FINISHED &&
			    p->spans[i].state != PROGRAM_HAS_EXITED)
				next = ns_min(next, p->spans[i].from_ns);
	return next;
}

int64_t client_restarted_ns(const struct findings *f, const struct application_client *c)
{
	int64_t last = NEVER;

	for (size_t i = 0; c->service != NO_NODE && i < f->n_actions; i++)
		if (ids_has(&f->actions[i].nodes, c->service) && !f->actions[i].failed &&
		    f->actions[i].traits & ACTION_STARTS)
			last = f->actions[i].requested_ns;
	for (const struct program_finding *p = NULL; (p = client_next_program(f, c, p));)
		for (size_t i = 1; i < p->n_spans; i++)
			if (p->spans[i].state == PROGRAM_RUNS &&
			    p->spans[i - 1].state != PROGRAM_IS_PAUSED)
				last = ns_max(last, p->spans[i].from_ns);
	return last;
}

static bool event_is_of_service(const struct event *e, int32_t service, const char *word)
{
	return e->kind == EVENT_ENGINE && e->node == service && str_is(e->name, word);
}

int64_t service_next_event_ns(const struct findings *f, int32_t service, const char *word,
			      int64_t after_ns)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].at_ns > after_ns &&
		    event_is_of_service(&t->at[i], service, word))
			return t->at[i].at_ns;
	return NOT_ENDED;
}

/* A start ends it, whoever has asked for that. */
static struct span service_downtime(const struct findings *f,
				    const struct action_finding *a, int32_t service)
{
	struct span down = fault_downtime(f, a, service);

	if (span_ns(down))
		down.to_ns = ns_min(down.to_ns, service_next_event_ns(f, service, "start",
								      down.from_ns));
	return down;
}

static void downtime_take_later(struct span *last, struct span down, int64_t at_ns)
{
	if (span_ns(down) && down.from_ns <= at_ns && down.to_ns > last->to_ns)
		*last = down;
}

struct span client_last_downtime(const struct findings *f,
				 const struct application_client *c, int64_t at_ns)
{
	struct span last = {0};

	for (size_t i = 0; c->service != NO_NODE && i < f->n_actions; i++)
		downtime_take_later(
			&last, service_downtime(f, &f->actions[i], c->service), at_ns);
	for (const struct program_finding *p = NULL; (p = client_next_program(f, c, p));)
		for (const struct program_span *s = p->spans;
		     s && s < p->spans + p->n_spans; s++)
			if (s->state == PROGRAM_IS_PAUSED ||
			    (s->state == PROGRAM_IS_STOPPED &&
			     client_ended_with(c, p->plan->name, s->from_ns)))
				downtime_take_later(&last,
						    (struct span){s->from_ns, s->to_ns},
						    at_ns);
	return last;
}

int64_t client_started_ns(const struct findings *f, const struct application_client *c)
{
	const struct program_finding *p = client_next_program(f, c, NULL);
	const struct timeline *t = &f->run->timeline;
	int64_t connected_ns = c->seen->connections[0].opened_ns, at = 0;

	if (p && p->n_spans)
		return p->spans[0].from_ns;
	for (size_t i = 0; i < t->len && t->at[i].at_ns < connected_ns; i++)
		if (event_is_of_service(&t->at[i], c->service, "start"))
			at = t->at[i].at_ns;
	return at;
}

bool exit_is_of_client(const struct exit_finding *x, const struct application_client *c)
{
	if (x->program)
		return client_ended_with(c, x->program, x->at_ns);
	return x->node == c->service;
}

const struct exit_finding *client_exit_in(const struct findings *f,
					  const struct application_client *c,
					  struct span s)
{
	for (size_t i = 0; i < f->n_exits; i++)
		if (exit_is_of_client(&f->exits[i], c) &&
		    f->exits[i].at_ns >= s.from_ns && f->exits[i].at_ns <= s.to_ns)
			return &f->exits[i];
	return NULL;
}

int64_t client_finished_ns(const struct findings *f, const struct application_client *c,
			   struct span s)
{
	const struct exit_finding *x = client_exit_in(f, c, s);

	if (x && x->exit_code == 0)
		return x->at_ns;
	for (const struct program_finding *p = NULL; (p = client_next_program(f, c, p));)
		for (size_t i = 0; i < p->n_spans; i++)
			if (p->spans[i].state == PROGRAM_HAS_FINISHED &&
			    p->spans[i].from_ns >= s.from_ns &&
			    p->spans[i].from_ns <= s.to_ns &&
			    client_ended_with(c, p->plan->name, p->spans[i].from_ns))
				return p->spans[i].from_ns;
	return NEVER;
}

bool client_was_killed_in_hang(const struct findings *f,
			       const struct application_client *c)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct action_plan *planned = plan_action(&f->run->header.plan,
								a->phase, a->action);

		if (a->traits & ACTION_RESTARTS_APPLICATION && !a->failed && planned &&
		    params_get(&planned->params, "hang") &&
		    client_next_touched_ns(f, c, a->requested_ns) <= a->done_ns)
			return true;
	}
	return false;
}
