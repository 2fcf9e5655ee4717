/*
 * effective_settings.h - which value a setting of Kafka has for a topic or node at a time, and
 * where that is known from. Analysis, predictions and reports ask here.
 *
 * Files give the values at the start. What the cluster reports replaces them, and actions change
 * them from then on. What none of these tells is unknown; a caller that needs a value anyway asks
 * for Kafka's default by name, with setting_or_default().
 *
 * A run has its settings in `struct run` (record/reader.h).
 * Owner: effective_settings_release(); zeroed memory is empty. Threads: plain data. Fails: never.
 */
#ifndef MODEL_RUN_EFFECTIVE_SETTINGS_H
#define MODEL_RUN_EFFECTIVE_SETTINGS_H

#include "base/lists.h"
#include "model/cluster/description.h"
#include "model/cluster/kafka_setting.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/event.h"

/* As a time: before anything that happened. */
#define AT_START INT64_MIN

struct setting_change {
	/* NULL: of a node */
	const char *topic;
	/* NO_NODE: of a topic */
	int32_t node;
	/* enum role, of the node */
	unsigned roles;
	enum setting_id id;
	int64_t from_ns;
	struct setting_value to;
	/* the topic has no value of its own any more */
	bool inherits;
};

struct effective_settings {
	/* sorted by topic, setting, node, time and source */
	struct setting_change *changes;
	size_t len;
	/* owns the names in `changes` */
	struct text_list topics;
};

void effective_settings_release(struct effective_settings *s);

/* ---- questions ---- */

/* The topic's own value, or the one that it inherits from the cluster. */
struct setting_value topic_setting_at(const struct effective_settings *s,
				      const char *topic, enum setting_id id,
				      int64_t at_ns);

/* The size of the ISR below which a partition with `replicas` replicas refuses writes with
 * acks=all: min.insync.replicas as Kafka's version applies it. */
struct setting_value topic_min_isr_at(const struct effective_settings *s,
				      const char *topic, size_t replicas, int64_t at_ns);

struct setting_value node_setting_at(const struct effective_settings *s, int32_t node,
				     enum setting_id id, int64_t at_ns);

/* Of the nodes whose role applies the setting; of the others only if nothing is known about these.
 * If they differ: the oldest version, otherwise the largest value. */
struct setting_value cluster_setting_at(const struct effective_settings *s,
					enum setting_id id, int64_t at_ns);

/* enum role: the nodes whose files decide the setting, in this version of Kafka. */
[[nodiscard]] unsigned setting_role(const struct effective_settings *s,
				    enum setting_id id);

int64_t setting_or_default(struct setting_value v, enum setting_id id);

/* ---- sources ---- */

void effective_settings_add(struct effective_settings *s, struct setting_change c);

/* The topics' `config`. `t` may be NULL. */
struct setting_value planned_topic_setting(const struct topic_plan *t,
					   enum setting_id id);
void effective_settings_add_plan(struct effective_settings *s, const struct plan *plan);

/* Kafka's version of each node, by the tag of the image. */
void effective_settings_add_image(struct effective_settings *s, const struct topology *t);

/* What the Compose file gives the nodes, and Kafka's defaults for the rest. */
void effective_settings_add_setups(struct effective_settings *s,
				   const struct topology *t);

/* What the cluster reported. The first report of a value counts from the start, unless an action
 * changed it before: add actions first, then descriptions in the order of time. */
void effective_settings_add_description(struct effective_settings *s,
					const struct description *d, bool with_topics);

#endif
