/* design_text.c - a weakness of the cluster's design in words: mistake, effect and remedy. */
#include "runner/analyse/design/design.h"

#include "model/run/coordinator.h"

enum { MISTAKES_SHOWN = 5 };

static struct message weakness_topics(const struct weakness *w)
{
	struct message all = message_of_names(&w->topics);

	if (w->future & 1U << FUTURE_OFFSETS)
		message_append(&all, ", ", MESSAGE(ONCE_CREATED, OFFSETS_TOPIC));
	if (w->future & 1U << FUTURE_TRANSACTIONS)
		message_append(&all, ", ", MESSAGE(ONCE_CREATED, TRANSACTIONS_TOPIC));
	if (w->future & 1U << FUTURE_NEXT)
		message_append(&all, ", ", MESSAGE_PLAIN(NEW_TOPICS));
	return all;
}

static struct message weakness_value(const struct weakness *w)
{
	return message_number((uint64_t)w->value);
}

static struct message weakness_needed(const struct weakness *w)
{
	return message_number((uint64_t)w->needed);
}

static struct message weakness_mistake(const struct weakness *w)
{
	struct message setting, needed = weakness_needed(w);

	if (w->kind == WEAKNESS_VOTERS)
		return MESSAGE(FEW_VOTERS, weakness_value(w), needed);
	if (w->kind == WEAKNESS_LOST_VOTER)
		return MESSAGE(VOTERS_LEFT,
			       MESSAGE(VOTER_LOST, message_of_names(&w->nodes)),
			       weakness_value(w), needed);
	if (w->kind == WEAKNESS_BROKERS)
		return MESSAGE(FEW_BROKERS, weakness_value(w), needed);
	if (w->kind == WEAKNESS_NOT_CREATABLE)
		needed = MESSAGE(AT_MOST, needed);
	else if (w->kind == WEAKNESS_REPLICAS && w->min_isr)
		needed = MESSAGE(WITH_LOWER_MIN_ISR, needed, (uint64_t)w->needed - 1);
	setting = message_text(w->setting);
	if (w->place == PLACE_SCENARIO)
		setting = MESSAGE(OF_THE_SCENARIO, setting);
	return MESSAGE(WRONG_SETTING, setting, weakness_value(w), needed,
		       weakness_topics(w));
}

static struct message weakness_effect(const struct weakness *w)
{
	if (w->kind == WEAKNESS_VOTERS || w->kind == WEAKNESS_LOST_VOTER)
		return MESSAGE_PLAIN(EFFECT_NO_QUORUM);
	if (w->kind == WEAKNESS_BROKERS)
		return MESSAGE_PLAIN(EFFECT_FEW_BROKERS);
	if (w->kind == WEAKNESS_NOT_CREATABLE)
		return MESSAGE_PLAIN(EFFECT_NOT_CREATABLE);
	return w->replicas == 1 ? MESSAGE_PLAIN(EFFECT_OFFLINE)
				: MESSAGE(EFFECT_REFUSES, w->replicas);
}

/* `topic` NULL: the default of all topics. */
static struct message min_isr_command(const struct weakness *w, const char *topic)
{
	return message_textf(
		"kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type %s%s "
		"--add-config min.insync.replicas=%lld",
		topic ? "topics --entity-name " : "brokers --entity-default",
		topic ? topic : "", (long long)w->needed);
}

static struct message weakness_assignment(const struct weakness *w)
{
	return message_textf("%s=%lld", w->setting, (long long)w->needed);
}

static struct message remedy_on_nodes(const struct weakness *w)
{
	struct message all = MESSAGE(REMEDY_NODES, weakness_assignment(w));
	bool is_inherited = kafka_setting_of_key(w->setting) == SETTING_MIN_ISR;

	if (w->kind == WEAKNESS_MIN_ISR && (is_inherited || w->topics.len))
		return MESSAGE(
			REMEDY_RUNNING, all,
			min_isr_command(w, is_inherited ? NULL : TRANSACTIONS_TOPIC));
	return w->topics.len
		       ? MESSAGE(REMEDY_RUNNING, all, "kafka-reassign-partitions.sh")
		       : all;
}

static struct message weakness_remedy(const struct weakness *w)
{
	if (w->kind == WEAKNESS_VOTERS && w->nodes.len)
		return MESSAGE(REMEDY_NO_VOTER, message_of_names(&w->nodes));
	if (w->kind == WEAKNESS_VOTERS)
		return MESSAGE(REMEDY_VOTERS, weakness_needed(w), w->setting);
	if (w->kind == WEAKNESS_LOST_VOTER)
		return MESSAGE(REMEDY_LOST_VOTER, message_of_names(&w->nodes));
	if (w->kind == WEAKNESS_BROKERS)
		return MESSAGE(REMEDY_BROKERS, weakness_needed(w));
	if (w->place == PLACE_NODES)
		return remedy_on_nodes(w);
	if (w->place == PLACE_SCENARIO)
		return MESSAGE(
			REMEDY_SCENARIO,
			message_textf("%s: %lld", w->setting, (long long)w->needed),
			weakness_topics(w));
	if (w->kind == WEAKNESS_REPLICAS)
		return MESSAGE(REMEDY_REPLICAS, weakness_topics(w), weakness_needed(w));
	return min_isr_command(w, w->topics.len == 1 ? w->topics.items[0] : "TOPIC");
}

enum review_rule weakness_rule(const struct weakness *w)
{
	static const enum review_rule rules[] = {
		[WEAKNESS_VOTERS] = REVIEW_FEW_VOTERS,
		[WEAKNESS_LOST_VOTER] = REVIEW_FEW_VOTERS,
		[WEAKNESS_BROKERS] = REVIEW_FEW_BROKERS,
		[WEAKNESS_REPLICAS] = REVIEW_REPLICATION_FACTOR,
		[WEAKNESS_MIN_ISR] = REVIEW_MIN_ISR_HIGH,
		[WEAKNESS_NOT_CREATABLE] = REVIEW_REPLICATION_FACTOR,
	};

	return rules[w->kind];
}

void weakness_write_texts(struct weakness *w)
{
	w->mistake = weakness_mistake(w);
	w->effect = weakness_effect(w);
	w->remedy = weakness_remedy(w);
}

struct message cluster_design_mistakes(const struct cluster_design *d)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < d->n_weaknesses && i < MISTAKES_SHOWN; i++)
		message_append(&all, "; ", d->weaknesses[i].mistake);
	return d->n_weaknesses > MISTAKES_SHOWN
		       ? MESSAGE(STORY_MORE, all, d->n_weaknesses - MISTAKES_SHOWN)
		       : all;
}

struct message message_hidden_topics(const struct run *run)
{
	return topology_is_external(&run->header.topology)
		       ? MESSAGE_PLAIN(UNKNOWN_OTHER_TOPICS)
		       : MESSAGE_PLAIN(UNKNOWN_HIDDEN_TOPICS);
}
