/* phases.c - start and end of the phases, and the results of the actions. */
#include "base/mem.h"
#include "base/str.h"
#include "model/plan/program.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/steps.h"

static void note_phase(struct findings *f, const struct event *ev)
{
	struct phase_finding *p = &f->phases[ev->phase];

	if (ev->up) {
		p->begun = true;
		p->begin_ns = ev->at_ns;
		return;
	}
	p->ended = true;
	p->end_ns = ev->at_ns;
	free(p->why);
	p->why = xstrdup_or_null(ev->text ? ev->text : ev->fact.id);
	p->ended_by = phase_end_from(&ev->fact);
	p->end_fact = &ev->fact;
}

/* First begin to last end of the phases that took place. */
static void find_measurement(struct findings *f)
{
	size_t n = f->run->header.plan.n_phases;
	bool any = false;

	for (size_t i = 0; i < n; i++) {
		const struct phase_finding *p = &f->phases[i];

		if (!p->begun)
			continue;
		if (!any || p->begin_ns < f->begin_ns)
			f->begin_ns = p->begin_ns;
		if (!any || p->end_ns > f->end_ns)
			f->end_ns = p->end_ns;
		any = true;
	}
}

static void find_user_waits(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	int64_t from_ns = NEVER;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_RUN && ev->text &&
		    strcmp(ev->text, MARK_USER_WAIT) == 0)
			from_ns = ev->at_ns;
		if (ev->kind != EVENT_PHASE || !ev->up || from_ns == NEVER)
			continue;
		*GROW(f->user_waits.at, f->user_waits.len) = (struct span){from_ns,
									   ev->at_ns};
		from_ns = NEVER;
	}
}

static void find_request_pauses(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_RUN && str_is(ev->text, MARK_PAUSED))
			*GROW(f->pauses.at, f->pauses.len) = (struct span){
				ev->at_ns, ns_max(ev->at_ns, f->end_ns)};
		if (ev->kind == EVENT_RUN && str_is(ev->text, MARK_UNPAUSED) &&
		    f->pauses.len)
			f->pauses.at[f->pauses.len - 1].to_ns = ev->at_ns;
	}
}

void find_phases(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	size_t n = f->run->header.plan.n_phases;

	f->phases = xcalloc(n + 1, sizeof(*f->phases));
	for (size_t i = 0; i < n; i++) {
		f->phases[i].controller_begin = -1;
		f->phases[i].controller_end = -1;
	}
	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_PHASE && ev->phase >= 0 && ev->phase < (int)n)
			note_phase(f, ev);
		if (ev->kind == EVENT_RUN && fact_id(&ev->fact) == FACT_OVERLOADED) {
			f->overloaded = fact_value(&ev->fact, "why");
			f->overloaded_ns = ev->at_ns;
		}
	}
	for (size_t i = 0; i < n; i++)
		if (f->phases[i].begun && !f->phases[i].ended)
			f->phases[i].end_ns = run_last_event_ns(f->run);
	find_measurement(f);
	find_user_waits(f);
	find_request_pauses(f);
	f->ended_early = run_mark_ns(f, "settled") == NEVER &&
			 run_mark_ns(f, "not settled") == NEVER;
}

/* Actions of the plan are identified by their index; others, such as the last heal, by their order. */
static bool action_finding_matches(const struct action_finding *a, const struct event *ev)
{
	if (a->phase != ev->phase || a->action != ev->action)
		return false;
	if (ev->action >= 0)
		return true;
	return a->done_ns == NEVER && a->kind && ev->name &&
	       strcmp(a->kind, ev->name) == 0;
}

static const struct action_plan *plan_find_action(const struct plan *plan,
						  const struct event *ev)
{
	if (ev->phase < 0 || ev->phase >= (int)plan->n_phases || ev->action < 0 ||
	    ev->action >= (int)plan->phases[ev->phase].n_actions)
		return NULL;
	return &plan->phases[ev->phase].actions[ev->action];
}

static struct action_finding *new_action(struct findings *f, const struct event *ev)
{
	struct action_finding *a = GROW(f->actions, f->n_actions);
	const struct action_plan *p = plan_find_action(&f->run->header.plan, ev);

	*a = (struct action_finding){.phase = ev->phase,
				     .action = ev->action,
				     .is_inner = ev->action >= 0 && !p,
				     .kind = xstrdup(ev->name ? ev->name
						     : p      ? p->kind
							      : "?"),
				     .label = p && p->label ? xstrdup(p->label) : NULL,
				     .requested_ns = NEVER,
				     .first_effective_ns = NEVER,
				     .effective_ns = NEVER,
				     .done_ns = NEVER,
				     .undone_ns = NEVER};
	a->traits = action_traits(a->kind);
	return a;
}

static struct action_finding *action_of(struct findings *f, const struct event *ev)
{
	for (size_t i = f->n_actions; i-- > 0;)
		if (action_finding_matches(&f->actions[i], ev))
			return &f->actions[i];
	return new_action(f, ev);
}

static void action_finding_append_nodes(struct action_finding *a, const struct event *ev)
{
	ids_merge(&a->nodes, &ev->ids);
	if (ev->node != NO_NODE)
		ids_add_once(&a->nodes, ev->node);
}

static void action_finding_append_evidence(struct action_finding *a, const char *text)
{
	char *old = a->proof;

	if (!text || !*text)
		return;
	a->proof = old ? xasprintf("%s; %s", old, text) : xstrdup(text);
	free(old);
}

static void note_effect(struct action_finding *a, const struct event *ev)
{
	if (a->first_effective_ns == NEVER || ev->at_ns < a->first_effective_ns)
		a->first_effective_ns = ev->at_ns;
	if (a->effective_ns == NEVER || ev->at_ns > a->effective_ns)
		a->effective_ns = ev->at_ns;
	effect_merge(&a->effect, &ev->effect);
	if (ev->effect.flags & EFFECT_KILLED)
		ids_add_once(&a->killed, ev->node);
	action_finding_append_evidence(a, ev->text);
}

static void note_action(struct findings *f, const struct event *ev)
{
	struct action_finding *a = action_of(f, ev);

	/* The effect on a node may be on the other side of a cut from those it is about. */
	if (ev->step != STEP_EFFECTIVE || ev->node == NO_NODE || !a->is_aimed)
		action_finding_append_nodes(a, ev);
	switch (ev->step) {
	case STEP_REQUESTED:
		a->requested_ns = ev->at_ns;
		a->is_aimed = a->nodes.len > 0;
		a->listed = ev->listed;
		ids_merge(&a->others, &ev->others);
		break;
	case STEP_EFFECTIVE: note_effect(a, ev); break;
	case STEP_DONE:
		a->done_ns = ev->at_ns;
		if (!a->proof)
			action_finding_append_evidence(a, ev->text);
		break;
	case STEP_UNDONE: a->undone_ns = ev->at_ns; break;
	case STEP_FAILED:
		a->done_ns = ev->at_ns;
		a->failed = true;
		free(a->proof);
		a->proof = xstrdup_or_null(ev->text);
		free(a->code);
		a->code = xstrdup_or_null(ev->code);
		break;
	}
}

void find_actions(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_ACTION)
			note_action(f, &t->at[i]);
	find_faults(f);
}
