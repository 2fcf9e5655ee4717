/* steps.c - one next step: its changes as `--set`, its sentence, and lists of steps. */
#include "runner/advice/evidence.h"

#include "base/mem.h"

struct next_step next_step_of_change(enum advice_scope scope, const char *of,
				     struct advised_setting change)
{
	return (struct next_step){.scope = scope,
				  .of = of,
				  .changes = {change},
				  .n_changes = change.setting != NULL,
				  .least_ns = -1,
				  .most_ns = -1};
}

/* kchaos changes neither nodes that it does not start nor a topic that it does not create. */
static bool next_step_can_be_set(const struct advice_search *s,
				 const struct next_step *step)
{
	const struct topic_plan *topic;

	if (step->scope != ADVICE_OF_TOPIC)
		return step->of || run_has_started_nodes(&s->f->run->header);
	topic = plan_topic(s->plan, step->of);
	return topic && !topic->existing;
}

static struct message next_step_as_options(struct next_step *step)
{
	static const char *const places[] = {[ADVICE_OF_NODES] = "nodes",
					     [ADVICE_OF_TOPIC] = "topic/",
					     [ADVICE_OF_WORKLOAD] = "client/"};
	struct message options = MESSAGE_NONE;

	for (size_t i = 0; i < step->n_changes; i++) {
		char *set = xasprintf("%s%s:%s=%s", places[step->scope],
				      step->of ? step->of : "", step->changes[i].setting,
				      step->changes[i].advised);

		*GROW(step->sets.items, step->sets.len) = set;
		message_append(&options, " ", message_textf("--set %s", set));
	}
	return MESSAGE(ADVICE_RUN_WITH, options);
}

static struct message next_step_as_settings(const struct next_step *step)
{
	const struct advised_setting *c = step->changes;
	struct message advised = MESSAGE_FILL("`{0}={1}`", c->setting, c->advised);

	if (step->n_changes > 1)
		advised = MESSAGE(ADVICE_AND, advised,
				  MESSAGE_FILL("`{0}={1}`", c[1].setting, c[1].advised));
	return MESSAGE(ADVICE_SET_ON, advised,
		       step->of ? MESSAGE(ADVICE_ON_TOPIC, step->of)
				: MESSAGE_PLAIN(ADVICE_ON_NODES));
}

struct message next_step_spell_change(const struct advice_search *s,
				      struct next_step *step)
{
	const struct advised_setting *c = step->changes;
	struct message change = next_step_can_be_set(s, step)
					? next_step_as_options(step)
					: next_step_as_settings(step);
	struct message now;

	if (!*c->value)
		return change;
	now = message_text(c->value);
	return MESSAGE(ADVICE_NOW, change,
		       step->n_changes > 1 ? MESSAGE(ADVICE_AND, now, c[1].value) : now);
}

static struct message next_step_with_cost(const struct next_step *step,
					  struct message text)
{
	return step->cost.en ? MESSAGE(ADVICE_BRIEF, text, step->cost) : text;
}

void advise_change(struct advice_search *s, struct next_step step, struct message effect)
{
	struct message change = next_step_spell_change(s, &step);

	step.text = next_step_with_cost(
		&step, effect.en ? MESSAGE(ADVICE_THEN, change, effect) : change);
	next_steps_add(&s->found, step);
}

void advise_step(struct advice_search *s, struct next_step step, struct message text)
{
	text = next_step_with_cost(&step, text);
	step.text = step.n_changes
			    ? MESSAGE(ADVICE_TRY, text, next_step_spell_change(s, &step))
			    : text;
	next_steps_add(&s->found, step);
}

void advise_hint(struct advice_search *s, struct message text)
{
	struct next_step step = next_step_of_change(ADVICE_OF_NODES, NULL,
						    (struct advised_setting){0});

	step.is_hint = true;
	if (text.en)
		advise_step(s, step, text);
}

struct message next_step_labelled(const struct next_step *step)
{
	struct message text = step->text;

	return step->is_hint ? MESSAGE(HINT, text) : MESSAGE(FIX, text);
}

void next_step_release(struct next_step *step)
{
	for (size_t i = 0; i < step->n_changes; i++) {
		free(step->changes[i].value);
		free(step->changes[i].advised);
	}
	text_list_release(&step->sets);
}

static bool next_steps_are_alike(const struct next_step *a, const struct next_step *b)
{
	if (strcmp(a->kind ? a->kind : "", b->kind ? b->kind : "") != 0 ||
	    !a->n_changes != !b->n_changes)
		return false;
	if (!a->n_changes)
		return strcmp(a->text.en, b->text.en) == 0;
	return strcmp(a->changes->setting, b->changes->setting) == 0 &&
	       (!a->of || (b->of && strcmp(a->of, b->of) == 0));
}

void next_steps_add(struct next_steps *all, struct next_step step)
{
	for (size_t i = 0; i < all->len; i++)
		if (next_steps_are_alike(&all->at[i], &step)) {
			next_step_release(&step);
			return;
		}
	*GROW(all->at, all->len) = step;
}

void next_steps_release(struct next_steps *all)
{
	for (size_t i = 0; i < all->len; i++)
		next_step_release(&all->at[i]);
	free(all->at);
	*all = (struct next_steps){0};
}
