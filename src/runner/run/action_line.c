#include "runner/run/action_line.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/plan/action_schedule.h"
#include "model/plan/action_sentence.h"
#include "model/plan/action_unneeded.h"

/* "kafka1, kafka2". Caller frees. */
static char *action_line_names(const struct topology *t, const struct ids *ids)
{
	struct strbuf names = STRBUF_INIT;

	for (size_t i = 0; i < ids->len; i++) {
		const struct node *n = topology_any_by_id(t, ids->id[i]);

		strbuf_addf(&names, "%s%s", i ? ", " : "", n ? n->name : "?");
	}
	return strbuf_detach(&names);
}

/* With the values as the run directory has them. NULL: a value is unknown. */
static char *action_line_sentence(const struct action_plan *a, const struct topology *t,
				  const struct event *ev, const char *nodes)
{
	struct action_plan shown = {.kind = ev->name};
	char *others = action_line_names(t, &ev->others), *sentence;

	for (size_t i = 0; a && i < a->params.len; i++) {
		const struct param *p = &a->params.item[i];
		char *text = action_param_shown(p->name, p->text);

		params_set(&shown.params, p->name, text, p->num);
		free(text);
	}
	sentence = action_sentence(
		&(struct action_words){ev->name, a ? &shown : NULL, nodes, others, NULL});
	params_release(&shown.params);
	free(others);
	return sentence;
}

/* "kafka2 paused, for 6.00 s (selector: controller)" */
static char *action_line_request(const struct plan *plan, const struct topology *t,
				 const struct event *ev, const char *nodes)
{
	const struct action_plan *a =
		ev->listed ? plan_listed_action(plan, ev->phase, ev->listed)
			   : plan_action(plan, ev->phase, ev->action);
	const char *selector = a ? action_text(a, "node") : NULL;
	char *sentence = action_line_sentence(a, t, ev, nodes);
	struct strbuf line = STRBUF_INIT;

	if (!sentence)
		return NULL;
	strbuf_addstr(&line, sentence);
	free(sentence);
	if (a && schedule_revert_after(a))
		strbuf_addf(&line, ", for %s", DURATION_TEXT(schedule_revert_after(a)));
	if (selector && strcmp(selector, nodes) != 0)
		strbuf_addf(&line, " (selector: %s)", selector);
	return strbuf_detach(&line);
}

/* "stop kafka2 failed: ... [K607]" */
static char *action_line_as_recorded(const struct event *ev, const char *nodes)
{
	struct strbuf line = STRBUF_INIT;

	strbuf_addf(&line, "%s%s%s", ev->name ? ev->name : "action", *nodes ? " " : "",
		    nodes);
	if (ev->step != STEP_REQUESTED)
		strbuf_addstr(&line, ev->step == STEP_FAILED ? " failed" : " reverted");
	if (ev->text && ev->text[0])
		strbuf_addf(&line, ": %s", ev->text);
	if (ev->code)
		strbuf_addf(&line, " [%s]", ev->code);
	return strbuf_detach(&line);
}

char *action_line(const struct plan *plan, const struct topology *t,
		  const struct event *ev)
{
	char *nodes, *line = NULL;

	if (ev->step == STEP_DONE && action_was_unneeded(ev->name, &ev->ids))
		return xstrdup_or_null(ev->text);
	if (ev->step == STEP_EFFECTIVE || ev->step == STEP_DONE ||
	    (ev->step == STEP_REQUESTED && action_traits(ev->name) & ACTION_KILLS &&
	     !ev->ids.len))
		return NULL;
	nodes = action_line_names(t, &ev->ids);
	if (ev->step == STEP_REQUESTED)
		line = action_line_request(plan, t, ev, nodes);
	if (!line)
		line = action_line_as_recorded(ev, nodes);
	free(nodes);
	return line;
}

/* ---- the lines of a run ---- */

#define ACTION_PROMPT_NS (2 * NS_PER_S)

struct awaited_action {
	struct event request;
	/* the effects that have no line yet */
	struct timeline effects;
	bool is_late, has_told_effect;
};

/* Only a request has the action's sentence. */
static struct event action_as_request(const struct event *ev)
{
	struct event copy = EVENT(ACTION, ev->at_ns);

	copy.step = STEP_REQUESTED;
	copy.phase = ev->phase;
	copy.action = ev->action;
	copy.listed = ev->listed;
	copy.name = xstrdup_or_null(ev->name);
	ids_copy(&copy.ids, &ev->ids);
	ids_copy(&copy.others, &ev->others);
	return copy;
}

static void action_tell(const struct action_teller *t, const struct event *ev)
{
	char *line = action_line(t->plan, t->topology, ev);

	if (line)
		t->tell(t->arg, ev, line);
	free(line);
}

static void awaited_tell_effects(struct awaited_action *a, const struct action_teller *t)
{
	for (size_t i = 0; i < a->effects.len; i++) {
		ids_merge(&a->effects.at[i].others, &a->request.others);
		action_tell(t, &a->effects.at[i]);
		a->has_told_effect = true;
	}
	timeline_release(&a->effects);
	a->effects = (struct timeline){0};
}

static void awaited_tell_late(struct awaited_action *a, const struct action_teller *t)
{
	if (!a->is_late) {
		char *nodes = action_line_names(t->topology, &a->request.ids);
		char *line = xasprintf("requested: %s %s", a->request.name, nodes);

		t->tell(t->arg, &a->request, line);
		free(line);
		free(nodes);
	}
	a->is_late = true;
	awaited_tell_effects(a, t);
}

static void action_progress_remove(struct action_progress *p, struct awaited_action *a)
{
	event_release(&a->request);
	timeline_release(&a->effects);
	p->len--;
	memmove(a, a + 1, (size_t)(p->at + p->len - a) * sizeof(*a));
}

static struct awaited_action *action_progress_find(struct action_progress *p,
						   const struct event *ev)
{
	for (size_t i = 0; i < p->len; i++)
		if (p->at[i].request.phase == ev->phase &&
		    p->at[i].request.action == ev->action)
			return &p->at[i];
	return NULL;
}

void action_progress_add(struct action_progress *p, const struct action_teller *t,
			 const struct event *ev)
{
	struct awaited_action *a = action_progress_find(p, ev);

	if (ev->step == STEP_REQUESTED && ev->ids.len && ev->name) {
		GROW(p->at, p->len)->request = action_as_request(ev);
		return;
	}
	/* A fault between two sides may act on the other side. */
	if (a && ev->step == STEP_EFFECTIVE && ids_has(&a->request.ids, ev->node)) {
		*GROW(a->effects.at, a->effects.len) = action_as_request(ev);
		if (a->is_late || ev->at_ns - a->request.at_ns > ACTION_PROMPT_NS)
			awaited_tell_late(a, t);
	} else if (a && (ev->step == STEP_DONE || ev->step == STEP_FAILED)) {
		if (a->is_late)
			a->request.at_ns = ev->at_ns;
		if (ev->step == STEP_FAILED)
			awaited_tell_effects(a, t);
		else if (!a->has_told_effect)
			action_tell(t, &a->request);
		action_progress_remove(p, a);
	}
	action_tell(t, ev);
}

void action_progress_wait(struct action_progress *p, const struct action_teller *t,
			  int64_t now_ns)
{
	for (size_t i = 0; i < p->len; i++)
		if (now_ns - p->at[i].request.at_ns > ACTION_PROMPT_NS)
			awaited_tell_late(&p->at[i], t);
}

void action_progress_release(struct action_progress *p)
{
	while (p->len)
		action_progress_remove(p, p->at);
	free(p->at);
	p->at = NULL;
}
