#include "runner/analyse/common/faults.h"

#include "base/http_target.h"
#include "model/plan/action_unneeded.h"

/* Does its effect last until something reverts it? */
static bool action_needs_reverting(const struct findings *f,
				   const struct action_finding *a)
{
	const struct action_type *type = action_type_find(a->kind);
	const struct action_plan *planned = plan_action(&f->run->header.plan, a->phase,
							a->action);

	if (a->traits & ACTION_RUNS_COMMAND)
		return planned && params_text(&planned->params, "undo", NULL);
	return type && type->lasts;
}

/* Does the action `later` end what `a` did to this node? */
static bool action_reverts(const struct action_finding *later,
			   const struct action_finding *a, int32_t node)
{
	const struct action_type *type = action_type_find(a->kind);

	if (later->traits & ACTION_REVERTS_ALL)
		return true;
	if (later->traits & ACTION_STARTS_CLIENTS && a->traits & ACTION_STOPS_CLIENTS)
		return a->effect.n_clients &&
		       effect_has_client(&later->effect, a->effect.clients);
	return type && type->reverted_by && strcmp(type->reverted_by, later->kind) == 0 &&
	       ids_has(&later->nodes, node);
}

static int64_t fault_end_ns(const struct findings *f, const struct action_finding *a,
			    int32_t node)
{
	int64_t end_ns = a->undone_ns == NEVER ? NOT_ENDED : a->undone_ns;

	if (a->undone_ns == NEVER && (a->failed || !action_needs_reverting(f, a)))
		return a->done_ns == NEVER ? NOT_ENDED : a->done_ns;
	for (const struct action_finding *b = a + 1; b < f->actions + f->n_actions; b++) {
		int64_t at_ns = b->effective_ns == NEVER ? b->done_ns : b->effective_ns;

		if (at_ns != NEVER && at_ns < end_ns && !b->failed &&
		    action_reverts(b, a, node))
			end_ns = at_ns;
	}
	return end_ns;
}

/* It was requested by the scenario, and had something to do. It may have failed. */
static bool action_took_place(const struct action_finding *a)
{
	if (a->effective_ns != NEVER && action_was_unneeded(a->kind, &a->nodes))
		return false;
	return a->action >= 0 && a->requested_ns != NEVER;
}

void find_faults(struct findings *f)
{
	f->first_fault_ns = NO_FAULT;
	for (struct action_finding *a = f->actions; a && a < f->actions + f->n_actions;
	     a++) {
		int32_t first = a->nodes.len ? a->nodes.id[0] : NO_NODE;

		a->is_fault = action_took_place(a) && action_kind_is_fault(a->kind);
		if (a->is_fault)
			a->in_effect = (struct span){a->requested_ns,
						     fault_end_ns(f, a, first)};
		if (action_took_place(a) && action_kind_begins_fault(a->kind))
			f->first_fault_ns = ns_min(f->first_fault_ns, a->requested_ns);
	}
}

struct blame fault_behind(const struct findings *f, struct symptom s)
{
	int64_t nearest_ns = HOWEVER_LONG;
	int nearest = -1;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		struct span reach = a->in_effect;
		int64_t earlier_ns, later_ns;

		if (s.reach ? !s.reach(f, a, s.subject, &reach) : !a->is_fault)
			continue;
		earlier_ns = span_ns((struct span){reach.to_ns, s.onset.from_ns});
		later_ns = span_ns((struct span){s.onset.to_ns, reach.from_ns});
		if (earlier_ns > s.earlier_ns || later_ns > s.later_ns ||
		    ns_max(earlier_ns, later_ns) > nearest_ns)
			continue;
		nearest_ns = ns_max(earlier_ns, later_ns);
		nearest = (int)i;
		if (a->is_fault && !(a->traits & ACTION_IS_ORDERLY) &&
		    reach.from_ns >= s.onset.from_ns && reach.from_ns <= s.onset.to_ns)
			break;
	}
	return (struct blame){nearest, nearest_ns == 0};
}

static bool fault_takes_down(UNUSED const struct findings *f,
			     const struct action_finding *a, const void *node,
			     UNUSED struct span *out)
{
	return a->is_fault && !a->failed && ids_has(&a->nodes, *(const int32_t *)node) &&
	       action_effect(a->kind) == ACTION_TAKES_DOWN;
}

int fault_behind_downtime(const struct findings *f, int32_t node, int64_t at_ns,
			  int64_t earlier_ns)
{
	struct symptom down = {.onset = {at_ns, at_ns},
			       .earlier_ns = earlier_ns,
			       .reach = fault_takes_down,
			       .subject = &node};

	return fault_behind(f, down).action;
}

struct span fault_downtime(const struct findings *f, const struct action_finding *a,
			   int32_t node)
{
	if (!fault_takes_down(f, a, &node, NULL))
		return (struct span){0};
	return (struct span){a->requested_ns, fault_end_ns(f, a, node)};
}

const struct node *application_service(const struct findings *f,
				       const struct workload_plan *p)
{
	struct http_target to = {{0}, 0};

	if (p->ask != OPERATION_HTTP || !p->target || http_target_parse(p->target, &to))
		return NULL;
	return topology_any_by_name(&f->run->header.topology, to.host);
}
