/* application_failover.c - clients that do not work while a broker stays down, although the others serve everything. */
#include "application/analyse/clients/application_times.h"
#include "application/analyse/clients/rules.h"
#include "model/run/coordinator.h"
#include "runner/analyse/common/roles.h"
#include "runner/analyse/programs/stalls.h"

/* The broker that was down when a phase had waited long for the clients; NULL: it is no such phase. */
static const struct node *phase_missing_broker(const struct findings *f, size_t phase)
{
	const struct until_plan *u = &f->run->header.plan.phases[phase].until;
	const struct topology *t = &f->run->header.topology;

	if (!until_is(u, CONDITION_CLIENTS) || u->timeout_ns < SILENCE_LIMIT_NS ||
	    !f->phases[phase].ended)
		return NULL;
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct node *n = a->nodes.len ? topology_by_id(t, a->nodes.id[0])
						    : NULL;

		if (n && n->roles & ROLE_BROKER && a->phase == (int)phase &&
		    a->is_fault && !a->failed &&
		    action_effect(a->kind) == ACTION_TAKES_DOWN &&
		    a->in_effect.to_ns >= f->phases[phase].end_ns)
			return n;
	}
	return NULL;
}

bool findings_try_failover(const struct findings *f)
{
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (phase_missing_broker(f, i))
			return true;
	return false;
}

/* Its last part, in which Kafka had a controller and served all partitions. */
static struct span phase_served_span(const struct findings *f,
				     const struct phase_finding *p)
{
	struct span s = {p->begin_ns, p->end_ns};

	for (size_t i = 0; i < f->n_controllers; i++)
		if (f->controllers[i].node < 0 &&
		    f->controllers[i].from_ns < p->end_ns - PHASE_EDGE_NS)
			s.from_ns = ns_max(s.from_ns, f->controllers[i].to_ns);
	for (size_t i = 0; i < f->partition_outages.len; i++)
		if (f->partition_outages.at[i].from_ns < p->end_ns - PHASE_EDGE_NS)
			s.from_ns = ns_max(s.from_ns, f->partition_outages.at[i].to_ns);
	return s;
}

static bool outage_covers(const struct outage *o, struct span s)
{
	return o->from_ns <= s.to_ns - SILENCE_LIMIT_NS &&
	       (o->open || o->to_ns >= s.to_ns);
}

static bool client_pauses_in(const struct captured_client *c, bool of_fetches,
			     struct span s, int64_t since_ns)
{
	for (size_t i = 0; i < c->n_pauses; i++)
		if (c->pauses[i].is_of_fetches == of_fetches &&
		    c->pauses[i].outage.from_ns >= since_ns &&
		    outage_covers(&c->pauses[i].outage, s))
			return true;
	return false;
}

/* A client that was silent for the whole of `span`, while Kafka served everything. */
struct failover_case {
	const struct application *a;
	const struct captured_client *seen;
	bool of_fetches;
	struct span span;
	/* client_last_downtime() at its end */
	struct span down;
};

/* kchaos had stopped or paused the process, and left it too little time afterwards. */
static bool process_was_down(const struct failover_case *x)
{
	return x->down.to_ns > x->span.to_ns - SILENCE_LIMIT_NS;
}

/* The process of the writer also reads, so a stalled reader may have left the writer without input. */
static bool writer_may_lack_input(const struct failover_case *x)
{
	for (size_t i = 0; !x->of_fetches && i < x->a->n_clients; i++) {
		const struct captured_client *other = x->a->clients[i].seen;

		if (other && other->fetches && clients_share_origin(other, x->seen))
			return true;
	}
	return false;
}

/* Another client of the process did such work in that time, as producer-2 instead of producer-1. */
static bool other_client_took_over(const struct failover_case *x)
{
	for (size_t i = 0; i < x->a->n_clients; i++) {
		const struct captured_client *other = x->a->clients[i].seen;

		if (other && clients_share_origin(other, x->seen) &&
		    (x->of_fetches ? other->fetches : other->produces) &&
		    other->first_success_ns < x->span.to_ns &&
		    !client_pauses_in(other, x->of_fetches, x->span, INT64_MIN))
			return true;
	}
	return false;
}

static const struct failover_rule {
	struct judge_rule rule;
	bool (*holds)(const struct failover_case *x);
	bool is_explained;
} failover_rules[] = {
	{RULE(process_was_down, "planted-clients, edited"), true},
	{RULE(writer_may_lack_input, "planted-clients, edited"), true},
	{RULE(other_client_took_over, "planted-clients, edited"), true},
	{OTHERWISE, false},
};
const struct judge_rule_table failover_rule_table = RULE_TABLE(failover_rules);

static bool silence_is_explained(const struct findings *f, const struct failover_case *x)
{
	const struct failover_rule *row = failover_rules;

	while (RULE_PASSES(f, row, x))
		row++;
	return row->is_explained;
}

static bool member_stalls_in(const struct findings *f, const struct application_client *c,
			     struct span s)
{
	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *g = &f->watches[i];

		for (size_t k = 0; g->is_group && g->is_measured && k < g->n_stalls; k++)
			if (outage_covers(&g->stalls[k], s) &&
			    client_is_member(c, g->name))
				return true;
	}
	return false;
}

static bool client_stalls_in(const struct findings *f, const struct application *a,
			     const struct application_client *c,
			     const struct phase_finding *p, struct span s)
{
	struct failover_case x = {a, c->seen, false, s,
				  client_last_downtime(f, c, s.to_ns)};

	for (int of_fetches = 0; of_fetches < 2; of_fetches++) {
		x.of_fetches = of_fetches;
		if (client_pauses_in(c->seen, of_fetches, s,
				     p->begin_ns - PAUSE_ONSET_SLACK_NS) &&
		    !silence_is_explained(f, &x))
			return true;
	}
	return member_stalls_in(f, c, s) && !process_was_down(&x);
}

static bool client_uses_node(const struct findings *f, const struct captured_client *c,
			     int32_t node, int64_t at_ns)
{
	if (c->transactional_id)
		return node == findings_coordinator_at(f, TRANSACTIONS_TOPIC,
						       c->transactional_id, at_ns);
	for (size_t i = 0; i < c->n_connections; i++)
		if (c->connections[i].node == node &&
		    c->connections[i].opened_ns <= at_ns + CLIENT_REACTS_NS &&
		    c->connections[i].closed_ns >= at_ns)
			return true;
	return false;
}

static void client_judge_failover(const struct findings *f, struct application *a,
				  struct application_client *c,
				  const struct phase_finding *p, const struct node *down)
{
	struct span served = phase_served_span(f, p);

	c->is_failover_tried |= p->ended_by == PHASE_END_UNTIL &&
				client_uses_node(f, c->seen, down->id, p->begin_ns);
	if (c->comeback == COMEBACK_YES && span_ns(served) >= SILENCE_LIMIT_NS &&
	    !client_has_problem(c, PROBLEM_NO_FAILOVER) &&
	    !client_exit_in(f, c, (struct span){f->begin_ns, p->end_ns}) &&
	    client_stalls_in(f, a, c, p, served))
		client_add_problem(c, PROBLEM_NO_FAILOVER, 0,
				   MESSAGE(APP_NO_FAILOVER, down->name,
					   message_duration(span_ns(served))));
}

void find_failovers(const struct findings *f, struct application *a)
{
	for (size_t phase = 0; phase < f->run->header.plan.n_phases; phase++) {
		const struct node *down = phase_missing_broker(f, phase);

		for (size_t i = 0; down && i < a->n_clients; i++)
			if (a->clients[i].seen)
				client_judge_failover(f, a, &a->clients[i],
						      &f->phases[phase], down);
	}
}
