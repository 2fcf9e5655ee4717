/*
 * run_settings.c - the effective settings of a run, from its header, actions and snapshots.
 *
 * Changes are read from the evidence of the actions, because the plan does not tell which action
 * of a storm ran, what a `heal` reverted, or which of two overlapping changes remained.
 */
#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/image_maker.h"
#include "model/plan/action.h"
#include "model/run/coordinator.h"
#include "record/reader.h"

enum { WORD_MAX = 256 }; /* names of topics have at most 249 characters */

/* `text` is "back" of "back to its default" if the topic's own value was removed; in older runs, "not". */
static void add_topic_change(struct run *run, const char *topic, const char *key,
			     const char *text, int64_t at_ns)
{
	struct setting_change c = {.topic = topic,
				   .id = kafka_setting_of_key(key),
				   .from_ns = at_ns,
				   .inherits = strcmp(text, "back") == 0 ||
					       strcmp(text, "not") == 0};

	if (c.id >= SETTINGS_OF_TOPICS)
		return;
	c.to = kafka_setting_parse(c.id, text, SOURCE_ACTION);
	effective_settings_add(&run->settings, c);
}

static void add_unknown_change(struct run *run, const char *topic, enum setting_id id,
			       int64_t at_ns)
{
	effective_settings_add(
		&run->settings,
		(struct setting_change){.topic = topic, .id = id, .from_ns = at_ns});
}

/* "topic T; KEY VALUE, was OLD; KEY is VALUE already" (fault/configure.c) */
static void add_configured(struct run *run, const struct event *ev)
{
	char topic[WORD_MAX], key[WORD_MAX], value[WORD_MAX], comma;

	if (sscanf(ev->text, "topic %255[^;]", topic) != 1)
		return;
	for (const char *at = ev->text; (at = strstr(at, "; ")); at++)
		if (sscanf(at, "; %255s %255[^, ]%c", key, value, &comma) == 3 &&
		    comma == ',')
			add_topic_change(run, topic, key, value, ev->at_ns);
}

/* "topic T: KEY VALUE again, was OLD", among the other faults that were reverted with it. */
static void add_reverted(struct run *run, const struct event *ev)
{
	char topic[WORD_MAX], key[WORD_MAX], value[WORD_MAX];

	for (const char *at = ev->text; (at = strstr(at, "topic ")); at++)
		if (sscanf(at, "topic %255[^:; ]: %255s %255s", topic, key, value) == 3)
			add_topic_change(run, topic, key, value, ev->at_ns);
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

/* "exited, running again 0.59 s later, with image IMAGE, with KEY=VALUE" (fault/restart.c) */
static void add_restart_changes(struct run *run, const struct event *ev)
{
	const struct node *n = topology_by_id(&run->header.topology, ev->node);
	char key[WORD_MAX], value[WORD_MAX];

	for (const char *at = ev->text; n && (at = strstr(at, ", with ")); at++) {
		struct setting_change c = {
			.node = n->id, .roles = n->roles, .from_ns = ev->at_ns};

		if (sscanf(at, ", with image %255[^,]", value) == 1) {
			c.id = SETTING_VERSION;
			c.to.value = image_tag_version(value);
			c.to.source = c.to.value ? SOURCE_ACTION : SOURCE_UNKNOWN;
		} else if (sscanf(at, ", with %255[^=, ]=%255[^,]", key, value) == 2 &&
			   (c.id = kafka_setting_of_key(key)) != SETTING_COUNT) {
			c.to = kafka_setting_parse(c.id, value, SOURCE_ACTION);
		} else {
			continue;
		}
		effective_settings_add(&run->settings, c);
		if (c.id < SETTINGS_OF_TOPICS)
			forget_inherited(run, c.id, ev->at_ns);
	}
}

static void add_action_changes(struct run *run, const struct event *ev)
{
	unsigned traits = action_traits(ev->name);
	bool is_configure = traits & ACTION_CONFIGURES_TOPIC;

	if (ev->step == STEP_FAILED && is_configure)
		add_failed_configure(run, ev);
	else if (ev->step == STEP_EFFECTIVE && is_configure)
		add_configured(run, ev);
	else if (ev->step == STEP_EFFECTIVE && traits & ACTION_RESTARTS)
		add_restart_changes(run, ev);
	else if (ev->step == STEP_EFFECTIVE || ev->step == STEP_UNDONE)
		add_reverted(run, ev);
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

		if (ev->kind == EVENT_ACTION && ev->name && ev->text)
			add_action_changes(run, ev);
	}
	for (size_t i = 0; i < run->n_snapshots; i++)
		effective_settings_add_description(&run->settings, &run->snapshots[i],
						   true);
}
