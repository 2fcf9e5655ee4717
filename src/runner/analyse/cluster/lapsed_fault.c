#include "runner/analyse/cluster/lapsed_fault.h"

/* Docker's event of a start can be this much later than the start. */
#define START_REPORTED_NS NS_PER_S
/* Reverting is recorded when the node runs and has its other faults again. */
#define REVERT_TAKES_NS (10 * NS_PER_S)

/* A command may start a node, too, but restores nothing. */
static bool action_may_have_started(const struct action_finding *a,
				    const struct event *start)
{
	const struct action_type *type = action_type_find(a->kind);
	int64_t at_ns = start->at_ns, slack_ns = START_REPORTED_NS + start->unsure_ns;

	if (!type || type->is_chain || type->ends_with_process ||
	    a->traits & (ACTION_RUNS_COMMAND | ACTION_WAITS) ||
	    a->requested_ns == NEVER || at_ns < a->requested_ns - start->unsure_ns)
		return false;
	if (!(a->traits & ACTION_REVERTS_ALL) && !ids_has(&a->nodes, start->node))
		return false;
	if (a->done_ns == NEVER || at_ns <= a->done_ns + slack_ns)
		return true;
	return a->undone_ns != NEVER && at_ns <= a->undone_ns + slack_ns &&
	       (type->stops || at_ns >= a->undone_ns - REVERT_TAKES_NS);
}

static bool start_is_by_kchaos(const struct findings *f, const struct event *start)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (action_may_have_started(&f->actions[i], start))
			return true;
	return false;
}

/* The rules of a cut may be on the other side from the nodes that it is about. */
static bool fault_was_set_on(const struct timeline *t, const struct action_finding *a,
			     const struct event *start)
{
	for (const struct event *ev = t->at; ev < start; ev++)
		if (ev->kind == EVENT_ACTION && ev->step == STEP_EFFECTIVE &&
		    ev->phase == a->phase && ev->action == a->action &&
		    ev->node == start->node)
			return true;
	return false;
}

/* NULL: the node had none. */
static const struct action_finding *fault_lost_by(const struct findings *f,
						  const struct event *start)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct action_type *type = action_type_find(a->kind);

		if (type && type->ends_with_process && a->is_fault &&
		    start->at_ns < a->in_effect.to_ns &&
		    fault_was_set_on(&f->run->timeline, a, start))
			return a;
	}
	return NULL;
}

void find_lapsed_fault(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len && t->at[i].at_ns < f->end_ns && !f->lapse; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind != EVENT_ENGINE || !ev->name ||
		    strcmp(ev->name, "start") != 0 || start_is_by_kchaos(f, ev))
			continue;
		f->lapsed_fault = fault_lost_by(f, ev);
		f->lapse = f->lapsed_fault ? ev : NULL;
	}
}

struct message lapsed_fault_message(const struct findings *f)
{
	const char *name = topology_name(&f->run->header.topology, f->lapse->node);

	return MESSAGE(FAULT_LAPSED,
		       name ? message_text(name) : message_textf("%d", f->lapse->node),
		       message_at(f->lapse->at_ns - f->begin_ns), f->lapsed_fault->kind);
}
