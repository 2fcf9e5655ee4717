/* phase_waits.c - the defaults of `settle` and `wait_for_programs`, which depend on what a phase does. */
#include "runner/scenario/scenario.h"

#include "base/mem.h"
#include "model/plan/action.h"
#include "runner/selector/selector.h"

static bool action_selects_kafka(const struct action_plan *a, const struct topology *t)
{
	SCOPED(selector_release) struct selector s = {};
	const char *text = action_text(a, "node");
	struct selector_place place;
	struct err reported = {};

	if (!text || selector_parse(text, &s, &place, &reported) < 0)
		return false;
	for (size_t i = 0; i < s.len; i++)
		if (!selector_aux_service(&s.terms[i], t))
			return true;
	return false;
}

static bool phase_leaves_node_down(const struct phase_plan *ph, const struct topology *t)
{
	bool is_down = false;

	for (size_t i = 0; i < ph->n_actions; i++) {
		const struct action_plan *a = &ph->actions[i];
		unsigned traits = action_traits(a->kind);

		if (traits & (ACTION_STARTS | ACTION_REVERTS_ALL))
			is_down = false;
		else if (traits & (ACTION_KILLS | ACTION_STOPS_GRACEFULLY))
			is_down |= !action_num(a, "for") && action_selects_kafka(a, t);
	}
	return is_down;
}

/* Requests may be answered while no record gets through. */
static bool phase_awaits_records(const struct plan *plan, const struct phase_plan *ph)
{
	const struct workload_plan *w;

	if (!until_is(&ph->until, CONDITION_SERVED))
		return false;
	w = plan_workload(plan, ph->until.want);
	return !w || w->kind != WORKLOAD_REQUEST;
}

void scenario_default_waits(struct scenario *s, const struct topology *t)
{
	const struct ynode *list = ynode_get(s->doc.root, "phases");

	for (size_t i = 0; list && i < list->len && i < s->plan.n_phases; i++) {
		const struct ynode *map = list->items[i].value;
		struct phase_plan *ph = &s->plan.phases[i];
		bool fails_over = phase_leaves_node_down(ph, t);

		/* `clients` waits for the application, and so for the failover. */
		if (!ynode_get(map, "settle"))
			ph->settles = fails_over &&
				      !until_is(&ph->until, CONDITION_CLIENTS);
		if (!ynode_get(map, "wait_for_programs"))
			ph->waits_for_programs = phase_awaits_records(&s->plan, ph) ||
						 (fails_over && ph->settles &&
						  ph->for_ns);
	}
}
