#include "model/run/effective_settings.h"

#include "base/mem.h"
#include "model/kafka/image_maker.h"
#include "model/run/coordinator.h"

static const struct setting_value unknown_value = {0, SOURCE_UNKNOWN};

void effective_settings_release(struct effective_settings *s)
{
	text_list_release(&s->topics);
	free(s->changes);
	*s = (struct effective_settings){0};
}

/* ---- the sorted list ---- */

/* 0: both are about the same setting of the same topic or node. */
static int setting_owner_compare(const struct setting_change *a,
				 const struct setting_change *b)
{
	int by_topic = a->topic && b->topic ? strcmp(a->topic, b->topic)
					    : !b->topic - !a->topic;

	if (by_topic)
		return by_topic;
	if (a->id != b->id)
		return a->id < b->id ? -1 : 1;
	return (a->node > b->node) - (a->node < b->node);
}

static bool setting_change_is_after(const struct setting_change *a,
				    const struct setting_change *b)
{
	int by_owner = setting_owner_compare(a, b);

	if (by_owner)
		return by_owner > 0;
	return a->from_ns != b->from_ns ? a->from_ns > b->from_ns
					: a->to.source > b->to.source;
}

/* The index of the first change that is after `c`. */
static size_t setting_changes_after(const struct effective_settings *s,
				    const struct setting_change *c)
{
	size_t low = 0, high = s->len;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (setting_change_is_after(&s->changes[middle], c))
			high = middle;
		else
			low = middle + 1;
	}
	return low;
}

/* NULL: none. */
static const struct setting_change *last_setting_change(
	const struct effective_settings *s, const char *topic, int32_t node,
	enum setting_id id, int64_t at_ns)
{
	struct setting_change wanted = {.topic = topic,
					.node = node,
					.id = id,
					.from_ns = at_ns,
					.to.source = SOURCE_ACTION};
	size_t i = setting_changes_after(s, &wanted);

	return i && setting_owner_compare(&s->changes[i - 1], &wanted) == 0
		       ? &s->changes[i - 1]
		       : NULL;
}

void effective_settings_add(struct effective_settings *s, struct setting_change c)
{
	size_t at;

	if (c.topic) {
		text_list_add(&s->topics, c.topic);
		c.topic = s->topics.items[s->topics.len - 1];
		c.node = NO_NODE;
	}
	at = setting_changes_after(s, &c);
	(void)GROW(s->changes, s->len);
	memmove(&s->changes[at + 1], &s->changes[at], (s->len - 1 - at) * sizeof(c));
	s->changes[at] = c;
}

/* ---- questions ---- */

struct setting_value node_setting_at(const struct effective_settings *s, int32_t node,
				     enum setting_id id, int64_t at_ns)
{
	const struct setting_change *c = last_setting_change(s, NULL, node, id, at_ns);

	return c ? c->to : unknown_value;
}

static struct setting_value role_setting_at(const struct effective_settings *s,
					    unsigned roles, enum setting_id id,
					    int64_t at_ns)
{
	struct setting_change first = {.node = INT32_MIN, .id = id, .from_ns = AT_START};
	struct setting_value best = unknown_value;

	if (!s->changes)
		return best;
	for (size_t i = setting_changes_after(s, &first);
	     i < s->len && !s->changes[i].topic && s->changes[i].id == id; i++) {
		const struct setting_change *c = &s->changes[i];
		bool is_replaced = i + 1 < s->len &&
				   setting_owner_compare(c, c + 1) == 0 &&
				   c[1].from_ns <= at_ns;

		if (c->from_ns > at_ns || is_replaced || !(c->roles & roles) ||
		    !c->to.source)
			continue;
		if (!best.source || (id == SETTING_VERSION ? c->to.value < best.value
							   : c->to.value > best.value))
			best = c->to;
	}
	return best;
}

/* With eligible leader replicas, the default since 4.1, the controller makes its own
 * min.insync.replicas that of the cluster, whatever the files of the brokers say. */
static bool controllers_set_min_isr(const struct effective_settings *s)
{
	return setting_or_default(
		       role_setting_at(s, ROLE_CONTROLLER, SETTING_VERSION, AT_START),
		       SETTING_VERSION) >= 401;
}

unsigned setting_role(const struct effective_settings *s, enum setting_id id)
{
	if (id == SETTING_MIN_ISR && controllers_set_min_isr(s))
		return ROLE_CONTROLLER;
	return kafka_setting_rows[id].role;
}

struct setting_value cluster_setting_at(const struct effective_settings *s,
					enum setting_id id, int64_t at_ns)
{
	struct setting_value v = role_setting_at(s, kafka_setting_rows[id].role, id,
						 at_ns);

	if (id == SETTING_MIN_ISR && v.source != SOURCE_CLUSTER &&
	    controllers_set_min_isr(s))
		v = role_setting_at(s, ROLE_CONTROLLER, id, AT_START);
	return v.source ? v
			: role_setting_at(s, ROLE_BROKER | ROLE_CONTROLLER, id, at_ns);
}

struct setting_value topic_setting_at(const struct effective_settings *s,
				      const char *topic, enum setting_id id,
				      int64_t at_ns)
{
	const struct setting_change *c = last_setting_change(s, topic, NO_NODE, id,
							     at_ns);

	if (c && !c->inherits)
		return c->to;
	if (id == SETTING_MIN_ISR && strcmp(topic, TRANSACTIONS_TOPIC) == 0)
		id = SETTING_TRANSACTIONS_MIN_ISR;
	return cluster_setting_at(s, id, at_ns);
}

struct setting_value topic_min_isr_at(const struct effective_settings *s,
				      const char *topic, size_t replicas, int64_t at_ns)
{
	struct setting_value v = topic_setting_at(s, topic, SETTING_MIN_ISR, at_ns);

	if (v.value > (int64_t)replicas) /* otherwise the version does not matter */
		v.value = kafka_min_isr(
			v.value, replicas,
			cluster_setting_at(s, SETTING_VERSION, at_ns).value);
	return v;
}

int64_t setting_or_default(struct setting_value v, enum setting_id id)
{
	return v.source ? v.value : kafka_setting_default(id);
}

/* ---- sources ---- */

struct setting_value planned_topic_setting(const struct topic_plan *t, enum setting_id id)
{
	const char *text = t ? params_text(&t->config, kafka_setting_rows[id].key, NULL)
			     : NULL;

	return kafka_setting_parse(id, text, SOURCE_SCENARIO);
}

void effective_settings_add_plan(struct effective_settings *s, const struct plan *plan)
{
	struct setting_change c = {.from_ns = AT_START};

	for (size_t i = 0; i < plan->n_topics; i++)
		for (c.id = 0; c.id < SETTINGS_OF_TOPICS; c.id++) {
			c.topic = plan->topics[i].name;
			c.to = planned_topic_setting(&plan->topics[i], c.id);
			if (c.to.source)
				effective_settings_add(s, c);
		}
}

void effective_settings_add_image(struct effective_settings *s, const struct topology *t)
{
	struct setting_change c = {.id = SETTING_VERSION,
				   .from_ns = AT_START,
				   .to = {image_tag_version(t->image), SOURCE_COMPOSE}};

	for (size_t i = 0; c.to.value && i < t->len; i++) {
		c.node = t->nodes[i].id;
		c.roles = t->nodes[i].roles;
		effective_settings_add(s, c);
	}
}

static void add_node_setup(struct effective_settings *s, const struct node *n)
{
	struct setting_change c = {.node = n->id, .roles = n->roles, .from_ns = AT_START};

	for (c.id = 0; c.id < SETTINGS_WITH_KEY; c.id++) {
		const char *text = params_text(&n->setup.settings,
					       kafka_setting_rows[c.id].key, nullptr);

		if (text)
			c.to = kafka_setting_parse(c.id, text, SOURCE_COMPOSE);
		else
			c.to = (struct setting_value){kafka_setting_default(c.id),
						      SOURCE_DEFAULT};
		effective_settings_add(s, c);
	}
}

void effective_settings_add_setups(struct effective_settings *s, const struct topology *t)
{
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].setup.is_known)
			add_node_setup(s, &t->nodes[i]);
}

static void add_reported_setting(struct effective_settings *s, struct setting_change c)
{
	const struct setting_change *last = last_setting_change(s, c.topic, c.node, c.id,
								c.from_ns);

	if (!c.to.source ||
	    (last && last->to.source == SOURCE_CLUSTER && last->to.value == c.to.value))
		return;
	if (!last || (last->from_ns == AT_START && last->to.source != SOURCE_CLUSTER))
		c.from_ns = AT_START;
	effective_settings_add(s, c);
}

/* A broker reports its own value for a topic that has none, although the controller's counts. */
static bool topic_echoes_broker(const struct effective_settings *s,
				const struct setting_change *c)
{
	const struct setting_change *own;
	struct setting_value broker, controller;

	if (kafka_setting_rows[c->id].role != ROLE_CONTROLLER)
		return false;
	own = last_setting_change(s, c->topic, NO_NODE, c->id, c->from_ns);
	broker = role_setting_at(s, ROLE_BROKER, c->id, c->from_ns);
	controller = role_setting_at(s, ROLE_CONTROLLER, c->id, c->from_ns);
	return (!own || own->inherits) && broker.source && controller.source &&
	       c->to.value == broker.value && broker.value != controller.value;
}

void effective_settings_add_description(struct effective_settings *s,
					const struct description *d, bool with_topics)
{
	struct setting_change c = {.from_ns = d->at_ns};

	for (size_t i = 0; i < d->n_nodes; i++) {
		const struct described_node *n = &d->nodes[i];

		c.node = n->id;
		c.roles = (n->is_broker ? ROLE_BROKER : 0U) |
			  (n->is_controller ? ROLE_CONTROLLER : 0U);
		for (c.id = 0; c.id < SETTING_COUNT; c.id++) {
			c.to = described_node_setting(n, c.id);
			add_reported_setting(s, c);
		}
	}
	c.node = NO_NODE;
	for (size_t i = 0; with_topics && i < d->n_topics; i++) {
		c.topic = d->topics[i].name;
		for (c.id = 0; c.id < SETTINGS_OF_TOPICS; c.id++) {
			c.to = described_topic_setting(&d->topics[i], c.id);
			if (!topic_echoes_broker(s, &c))
				add_reported_setting(s, c);
		}
	}
}
