/*
 * observed_faults.c - on which nodes, links and clients the faults were in effect, by what the actions
 * recorded as their effect.
 */
#include "runner/analyse/common/observations.h"

#include "base/mem.h"
#include "model/plan/action.h"

/* One for each link of `ev`'s node that is affected. */
static void observe_links(struct observations *all, enum observation_kind kind,
			  const struct observation *fault, const struct event *ev)
{
	const struct ids peers = ev->effect.peers;

	for (size_t i = 0; i == 0 || i < peers.len; i++) {
		struct observation *x = observations_add(all, kind, fault->from_ns,
							 fault->to_ns);

		x->action = fault->action;
		x->node = ev->node;
		x->other = peers.len ? peers.id[i] : NO_NODE;
		x->is_to_clients = ev->effect.flags & EFFECT_ON_CLIENTS;
	}
}

/* node_uptime.c follows partitions from clients. */
static void observe_partition(struct observations *all, const struct findings *f,
			      const struct observation *fault, const struct event *ev)
{
	const struct action_finding *a = &f->actions[fault->action];
	const struct action_plan *planned = plan_action(&f->run->header.plan, a->phase,
							a->action);

	if (ev->effect.flags & EFFECT_ON_CLIENTS ||
	    (planned && action_text_is(planned, "from", "clients")))
		return;
	if (effect_is_on_listener(&ev->effect, "replication"))
		observe_links(all, SEEN_REPLICATION_CUT, fault, ev);
	if (effect_is_on_listener(&ev->effect, "controller"))
		observe_links(all, SEEN_QUORUM_CUT, fault, ev);
}

static void observe_clients(struct observations *all, const struct plan *plan,
			    const struct observation *fault, const struct effect *effect)
{
	for (size_t i = 0; i < effect->n_clients; i++) {
		const struct changed_client *c = &effect->clients[i];
		const struct workload_plan *w = c->workload
							? plan_workload(plan, c->workload)
							: NULL;
		struct observation *x;

		if (!w)
			continue;
		x = observations_add(all, SEEN_CLIENT_STOPPED, fault->from_ns,
				     fault->to_ns);
		x->action = fault->action;
		x->workload = (size_t)(w - plan->workloads);
		x->number = c->member;
	}
}

static void observe_effect(struct observations *all, const struct findings *f,
			   const struct event *ev)
{
	FOR_EACH_OBSERVATION (fault, all, SEEN_FAULT) {
		const struct action_finding *a = &f->actions[fault->action];

		if (a->phase != ev->phase || a->action != ev->action)
			continue;
		if (a->traits & ACTION_STOPS_CLIENTS)
			observe_clients(all, &f->run->header.plan, fault, &ev->effect);
		else if (ev->node != NO_NODE && a->traits & ACTION_CUTS_LINKS)
			observe_partition(all, f, fault, ev);
		else if (ev->node != NO_NODE && a->traits & ACTION_LOSES_RESPONSES)
			observe_links(all, SEEN_LOST_RESPONSES, fault, ev);
		else if (ev->node != NO_NODE && a->traits & ACTION_SLOWS)
			observe_links(all, SEEN_SLOW_FAULT, fault, ev);
	}
}

void observations_find_faults(struct observations *all, const struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->is_fault)
			observations_add(all, SEEN_FAULT, a->in_effect.from_ns,
					 a->in_effect.to_ns)
				->action = (int)i;
	}
	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_ACTION && t->at[i].step == STEP_EFFECTIVE)
			observe_effect(all, f, &t->at[i]);
}
