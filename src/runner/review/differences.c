/* differences.c - settings in which one broker differs from the others, although clients cannot choose their broker. */
#include "base/str.h"
#include "model/cluster/setting_names.h"
#include "runner/review/reviewer.h"

#include <inttypes.h>

struct shared_setting {
	const char *key;
	/* Kafka's default; "": it has none */
	const char *fallback;
	/* what depends on the broker then */
	const char *what;
};

static const char retention_key[] = "log.retention.ms";
static const char which_topics[] = "the topics that Kafka creates depend";
static const char which_deletion[] = "the deletion of records depends";

static const struct shared_setting shared_settings[] = {
	{"auto.create.topics.enable", "true", which_topics},
	{"num.partitions", "1", which_topics},
	{"default.replication.factor", "1", which_topics},
	{"offsets.topic.num.partitions", "50", which_topics},
	{"offsets.topic.replication.factor", "3", which_topics},
	{"transaction.state.log.num.partitions", "50", which_topics},
	{"transaction.state.log.replication.factor", "3", which_topics},
	{"min.insync.replicas", "1", "what acks=all promises depends"},
	{"message.max.bytes", "1048588", "the largest record depends"},
	{"log.cleanup.policy", "delete", which_deletion},
	{"log.retention.bytes", "-1", which_deletion},
	{retention_key, "604800000", which_deletion},
	{"authorizer.class.name", "", "the check of permissions depends"},
};

/* Of the three settings for the retention, the one that counts. */
static const char *broker_key(const struct kafka_node *n, const struct shared_setting *s)
{
	const char *key = s->key;

	if (key == retention_key && !settings_find(&n->settings, key))
		key = settings_find(&n->settings, "log.retention.minutes")
			      ? "log.retention.minutes"
			      : "log.retention.hours";
	return key;
}

/* In the unit of the row's key. nullptr: unknown, or it is no broker. Caller frees. */
static char *broker_value(const struct kafka_node *n, const struct shared_setting *s)
{
	constexpr int64_t week_hours = 168;
	const char *key = broker_key(n, s);
	int64_t value;

	if (!(n->roles & ROLE_BROKER))
		return nullptr;
	if (key == s->key)
		return xstrdup_or_null(node_known_text(n, key, s->fallback));
	if (!node_known_number(n, key, week_hours, &value) || value > INT32_MAX)
		return nullptr;
	return xasprintf(
		"%" PRId64,
		value < 0 ? -1 : value * (str_ends(key, "hours") ? 3'600'000 : 60'000));
}

/* The first broker with the most frequent value; nullptr: none shows its value. */
static const struct kafka_node *differences_find_usual(const struct reviewer *r,
						       const struct shared_setting *s)
{
	const struct kafka_node *usual = nullptr;
	size_t most = 0;

	FOR_EACH_NODE (n, r) {
		SCOPED(text_free) char *own = broker_value(n, s);
		size_t equal = 0;

		FOR_EACH_NODE (other, r) {
			SCOPED(text_free) char *its = broker_value(other, s);

			equal += own && its && setting_values_equal(own, its);
		}
		if (equal > most) {
			most = equal;
			usual = n;
		}
	}
	return usual;
}

static const char *value_or_unset(const char *value)
{
	return *value ? value : "unset";
}

static void differences_check(struct reviewer *r, const struct shared_setting *s)
{
	const struct kafka_node *usual = differences_find_usual(r, s);

	FOR_EACH_NODE (n, r) {
		SCOPED(text_free) char *own = broker_value(n, s);
		struct draft_finding draft = {
			.rule = REVIEW_NODES_DIFFER,
			.at = kafka_node_place(n, broker_key(n, s))};

		if (!own || !usual || review_has_finding_at(r, draft.at))
			continue;

		SCOPED(text_free) char *theirs = broker_value(usual, s);

		if (setting_values_equal(own, theirs))
			continue;
		draft.fix = *theirs ? node_spell_fix(n, s->key, "%s", theirs)
				    : xstrdup("set it on all brokers, or on none");
		review_report(r, draft,
			      "%s is %s on %s and %s on %s, so %s on the broker", s->key,
			      value_or_unset(own), n->service->name,
			      value_or_unset(theirs), usual->service->name, s->what);
	}
}

/* Clients have one protocol for all brokers. */
static void differences_check_protocol(struct reviewer *r, const struct kafka_node *n,
				       const char *listener)
{
	static const char key[] = "listener.security.protocol.map";
	const struct kafka_node *unlike = nullptr;
	enum security_protocol own, its, theirs = SECURITY_PLAINTEXT;
	int majority = 0;

	if (!kafka_node_protocol(n, listener, &own))
		return;
	FOR_EACH_NODE (other, r) {
		if (!listeners_find(&other->listeners, listener) ||
		    !kafka_node_protocol(other, listener, &its))
			continue;
		majority += its == own ? 1 : -1;
		if (its != own) {
			unlike = other;
			theirs = its;
		}
	}
	if (unlike && majority <= 0)
		review_report(
			r,
			(struct draft_finding){
				.rule = REVIEW_NODES_DIFFER,
				.level = LEVEL_BROKEN,
				.at = kafka_node_place(n, key),
				.fix = xasprintf("write %s:%s", listener,
						 security_protocol_name(theirs))},
			"%s is %s on %s and %s on %s, so nobody can use it with both",
			listener, security_protocol_name(own), n->service->name,
			security_protocol_name(theirs), unlike->service->name);
}

void review_differences(struct reviewer *r)
{
	for (size_t i = 0; i < ARRAY_LEN(shared_settings); i++)
		differences_check(r, &shared_settings[i]);
	FOR_EACH_NODE (n, r)
		for (size_t i = 0; i < n->listeners.len; i++)
			differences_check_protocol(r, n, n->listeners.items[i].name);
}
