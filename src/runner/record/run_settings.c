/*
 * run_settings.c - the effective settings of a run, from its header, actions and snapshots.
 *
 * Changes are read from the effects of the actions, because the plan does not tell which action
 * of a storm ran, what a `heal` reverted, or which of two overlapping changes remained.
 */
#include "model/kafka/image_maker.h"
#include "model/plan/action.h"
#include "model/run/coordinator.h"
#include "runner/record/reader.h"

static void add_topic_change(struct run *run, const struct changed_setting *s,
			     int64_t at_ns)
{
	struct setting_change c = {.topic = s->topic,
				   .id = kafka_setting_of_key(s->key),
				   .from_ns = at_ns,
				   .inherits = !s->value};

	if (c.id >= SETTINGS_OF_TOPICS)
		return;
	c.to = kafka_setting_parse(c.id, s->value, SOURCE_ACTION);
	effective_settings_add(&run->settings, c);
}

static void add_unknown_change(struct run *run, const char *topic, enum setting_id id,
			       int64_t at_ns)
{
	effective_settings_add(
		&run->settings,
		(struct setting_change){.topic = topic, .id = id, .from_ns = at_ns});
}

/* It may have changed some of its keys. The next snapshot tells. */
static void add_failed_configure(struct run *run, const struct event *ev)
{
	const struct plan *plan = &run->header.plan;
	const struct action_plan *a = plan_action(plan, ev->phase, ev->action);
	const char *topic = a ? params_text(&a->params, "topic", NULL) : NULL;

	for (size_t i = 0; i < plan->n_topics; i++)
		for (enum setting_id id = 0; id < SETTINGS_OF_TOPICS; id++)
			if (!topic || strcmp(topic, plan->topics[i].name) == 0)
				add_unknown_change(run, plan->topics[i].name, id,
						   ev->at_ns);
}

/* Whether topics follow one node's value depends on their leaders and on Kafka's version. The next
 * snapshot tells. */
static void forget_inherited(struct run *run, enum setting_id id, int64_t at_ns)
{
	const struct plan *plan = &run->header.plan;

	for (size_t i = 0; i < plan->n_topics; i++)
		if (!planned_topic_setting(&plan->topics[i], id).source)
			add_unknown_change(run, plan->topics[i].name, id, at_ns);
	add_unknown_change(run, OFFSETS_TOPIC, id, at_ns);
}

static void add_node_change(struct run *run, const struct event *ev, enum setting_id id,
			    struct setting_value to)
{
	const struct node *n = topology_by_id(&run->header.topology, ev->node);

	if (!n)
		return;
	effective_settings_add(&run->settings,
			       (struct setting_change){.node = n->id,
						       .roles = n->roles,
						       .from_ns = ev->at_ns,
						       .id = id,
						       .to = to});
	if (id < SETTINGS_OF_TOPICS)
		forget_inherited(run, id, ev->at_ns);
}

static void add_action_changes(struct run *run, const struct event *ev)
{
	const struct effect *x = &ev->effect;

	if (ev->step == STEP_FAILED && action_traits(ev->name) & ACTION_CONFIGURES_TOPIC)
		add_failed_configure(run, ev);
	if (x->image) {
		int64_t version = image_tag_version(x->image);

		add_node_change(
			run, ev, SETTING_VERSION,
			(struct setting_value){version,
					       version ? SOURCE_ACTION : SOURCE_UNKNOWN});
	}
	for (size_t i = 0; i < x->n_settings; i++) {
		const struct changed_setting *s = &x->settings[i];
		enum setting_id id = s->key ? kafka_setting_of_key(s->key)
					    : SETTING_COUNT;

		if (id != SETTING_COUNT && s->topic)
			add_topic_change(run, s, ev->at_ns);
		else if (id != SETTING_COUNT)
			add_node_change(run, ev, id,
					kafka_setting_parse(id, s->value, SOURCE_ACTION));
	}
}

bool run_has_hidden_topics(const struct run *run)
{
	for (size_t i = 0; i < run->n_snapshots; i++)
		if (run->snapshots[i].topics_hidden)
			return true;
	return false;
}

void run_find_settings(struct run *run)
{
	effective_settings_add_plan(&run->settings, &run->header.plan);
	effective_settings_add_image(&run->settings, &run->header.topology);
	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_ACTION && ev->name)
			add_action_changes(run, ev);
	}
	for (size_t i = 0; i < run->n_snapshots; i++)
		effective_settings_add_description(&run->settings, &run->snapshots[i],
						   true);
	effective_settings_add_setups(&run->settings, &run->header.topology);
}
