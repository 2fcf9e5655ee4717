/*
 * observed_faults.c - on which nodes, links and clients the faults were in effect, by what the actions
 * recorded as the proof of their effect.
 */
#include "analyse/common/observations.h"

#include "base/mem.h"
#include "model/plan/action.h"

/* The other side in "cut off from nodes 2,3: 2 rules" or "... what it sends to node 1"; none: all. */
static void proof_read_peers(const char *proof, struct ids *out)
{
	const char *at = strstr(proof, " from node");

	at = at ? at : strstr(proof, " to node");
	if (!at)
		return;
	at += strcspn(at, "0123456789");
	(void)ids_from_text(at, strspn(at, "0123456789,"), 0, out);
}

/* One for each link of `ev`'s node that its proof names. */
static void observe_links(struct observations *all, enum observation_kind kind,
			  const struct observation *fault, const struct event *ev)
{
	const char *proof = ev->text ? ev->text : "";
	struct ids peers = {0};

	proof_read_peers(proof, &peers);
	for (size_t i = 0; i == 0 || i < peers.len; i++) {
		struct observation *x = observations_add(all, kind, fault->from_ns,
							 fault->to_ns);

		x->action = fault->action;
		x->node = ev->node;
		x->other = peers.len ? peers.id[i] : NO_NODE;
		x->is_to_clients = strstr(proof, " from clients") ||
				   strstr(proof, " to clients");
	}
	ids_release(&peers);
}

/* node_uptime.c follows partitions from clients. */
static void observe_partition(struct observations *all, const struct findings *f,
			      const struct observation *fault, const struct event *ev)
{
	const struct action_finding *a = &f->actions[fault->action];
	const struct action_plan *planned = plan_action(&f->run->header.plan, a->phase,
							a->action);
	const char *proof = ev->text ? ev->text : "";
	bool is_of_all = !strstr(proof, " listener)");

	if (strstr(proof, " from clients") ||
	    (planned && action_text_is(planned, "from", "clients")))
		return;
	if (is_of_all || strstr(proof, "(replication listener)"))
		observe_links(all, SEEN_REPLICATION_CUT, fault, ev);
	if (is_of_all || strstr(proof, "(controller listener)"))
		observe_links(all, SEEN_QUORUM_CUT, fault, ev);
}

/* `client` begins with "reader-1", which a blank, a semicolon or nothing follows. */
static void observe_client(struct observations *all, const struct plan *plan,
			   const struct observation *fault, const char *client)
{
	char *name = xstrndup(client, strcspn(client, " ;:,"));
	char *dash = strrchr(name, '-');
	const struct workload_plan *w;

	if (dash)
		*dash = '\0';
	w = dash ? plan_workload(plan, name) : NULL;
	if (w) {
		struct observation *x = observations_add(all, SEEN_CLIENT_STOPPED,
							 fault->from_ns, fault->to_ns);

		x->action = fault->action;
		x->workload = (size_t)(w - plan->workloads);
		x->number = (int32_t)strtol(dash + 1, NULL, 10);
	}
	free(name);
}

static void observe_clients(struct observations *all, const struct plan *plan,
			    const struct observation *fault, const char *proof)
{
	while (proof) {
		observe_client(all, plan, fault, proof);
		proof = strstr(proof, "; ");
		proof = proof ? proof + 2 : NULL;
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
			observe_clients(all, &f->run->header.plan, fault, ev->text);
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
