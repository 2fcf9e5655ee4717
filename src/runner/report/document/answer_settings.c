/* answer_settings.c - what the settings of the cluster and of a workload mean. */
#include "model/plan/joined_batches.h"
#include "model/run/coordinator.h"
#include "runner/report/document/answers.h"
#include "runner/report/sections/cluster_story.h"

enum msg_id acks_meaning(enum acks acks)
{
	static const enum msg_id meanings[] = {[ACKS_NONE] = MSG_WHY_ACKS_NONE,
					       [ACKS_LEADER] = MSG_WHY_ACKS_ONE,
					       [ACKS_ALL] = MSG_WHY_ACKS_ALL};

	return meanings[acks];
}

static enum msg_id property_meaning(const char *name)
{
	static const struct {
		const char *name;
		enum msg_id meaning;
	} properties[] = {
		{"linger.ms", MSG_WHY_LINGER},
		{"batch.size", MSG_WHY_BATCH_SIZE},
		{"compression.type", MSG_WHY_COMPRESSION},
		{"compression.codec", MSG_WHY_COMPRESSION},
		{"max.in.flight", MSG_WHY_IN_FLIGHT},
		{"max.in.flight.requests.per.connection", MSG_WHY_IN_FLIGHT},
		{"message.timeout.ms", MSG_WHY_MESSAGE_TIMEOUT},
		{"delivery.timeout.ms", MSG_WHY_MESSAGE_TIMEOUT},
		{"session.timeout.ms", MSG_WHY_SESSION_TIMEOUT},
	};

	for (size_t i = 0; i < ARRAY_LEN(properties); i++)
		if (strcmp(properties[i].name, name) == 0)
			return properties[i].meaning;
	return MSG_WHY_OTHER;
}

struct message property_meaning_text(struct writer *w, const struct workload_plan *p,
				     const char *name)
{
	int64_t joined = workload_joined_batch_bytes(w->plan, &w->f->run->header.topology,
						     p);

	if (joined && property_meaning(name) == MSG_WHY_BATCH_SIZE)
		return WORDED(w, MSG_WHY_JOINED_BATCHES, joined);
	return WORDED_PLAIN(w, property_meaning(name));
}

static void setting_say(struct writer *w, const char *name, const char *value,
			struct message meaning)
{
	w_say(w, MESSAGE(R_SETTING, MESSAGE_FILL("`{0}={1}`", name, value), meaning));
}

/* Those that kchaos has words for, with the values that applied. */
static void settings_say_workload(struct writer *w, const struct workload_plan *p)
{
	if (p->kind == WORKLOAD_PRODUCE)
		setting_say(w, "acks", acks_name(p->acks),
			    WORDED_PLAIN(w, acks_meaning(p->acks)));
	for (size_t i = 0; i < p->config.len; i++) {
		const struct param *x = &p->config.item[i];
		const struct config_warning *change = workload_config_change(p, x->name);

		if (property_meaning(x->name) != MSG_WHY_OTHER &&
		    !(change && change->is_ignored))
			setting_say(w, x->name, change ? change->effective : x->text,
				    property_meaning_text(w, p, x->name));
	}
}

void settings_say_even_voters(struct writer *w)
{
	size_t voters = topology_voters(&w->f->run->header.topology);

	if (voters && voters % 2 == 0 && w_first_time(w, "even voters"))
		w_say(w, MESSAGE(R_EVEN_VOTERS, voters, voters - 1));
}

struct message settings_offsets_text(struct writer *w)
{
	int replicas = recorded_topic(w, OFFSETS_TOPIC).replication;

	if (replicas == 1 && topology_brokers(&w->f->run->header.topology) > 1)
		return MESSAGE_PLAIN(R_OFFSETS_ONE);
	if (replicas > 1 && w->plan->n_topics &&
	    quorum_minority((size_t)replicas) <
		    quorum_minority((size_t)w->plan->topics[0].replication))
		return MESSAGE(R_OFFSETS_FEWER, replicas);
	return MESSAGE_NONE;
}

static void settings_list_weak_topics(struct writer *w)
{
	struct message offsets = settings_offsets_text(w);

	if (offsets.en)
		w_item(w, offsets);
	for (struct subject s = {0}; subject_next_watched(w->f, &s);)
		if (s.kind == SUBJECT_TOPIC && s.is_active &&
		    recorded_topic(w, s.watch->name).replication == 1)
			w_item(w, MESSAGE(R_ONE_REPLICA, message_code(s.watch->name)));
}

/* False: the minimum of its ISR is unknown, or too high. */
static bool settings_say_topic_tolerance(struct writer *w, const char *name, int replicas)
{
	struct setting_value least = topic_min_isr_at(&w->f->run->settings, name,
						      (size_t)replicas, w->f->begin_ns);

	if (!replicas || !least.source || least.value > replicas)
		return false;
	w_say(w, MESSAGE_OF(least.value < replicas ? MSG_B_TOLERANCE : MSG_B_NO_TOLERANCE,
			    message_code(name), replicas - least.value));
	return true;
}

/* Of the programs' first topic, else of the first that is written with acks=all. */
static bool settings_say_main_tolerance(struct writer *w)
{
	struct subject x = {0};

	if (programs_next_subject(w, (struct span){0}, KIND_BIT(SUBJECT_TOPIC), &x) &&
	    settings_say_topic_tolerance(w, x.watch->name,
					 recorded_topic(w, x.watch->name).replication))
		return true;
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];
		const struct topic_plan *t = p->kind == WORKLOAD_PRODUCE
						     ? plan_topic(w->plan, p->topic)
						     : NULL;

		if (t && p->acks == ACKS_ALL)
			return settings_say_topic_tolerance(w, t->name, t->replication);
	}
	return false;
}

static void settings_say_tolerance(struct writer *w)
{
	size_t list_at = w->tree->len,
	       voters = topology_voters(&w->f->run->header.topology);
	bool is_brief;

	w_say(w, WORDED(w,
			quorum_minority(voters) ? MSG_R_QUORUM_NEEDS
						: MSG_R_QUORUM_NEEDS_ALL,
			quorum_majority(voters), voters, quorum_minority(voters)));
	settings_say_even_voters(w);
	is_brief = !w->is_verbose && settings_say_main_tolerance(w);
	for (size_t i = 0; !is_brief && i < w->plan->n_workloads; i++)
		w_sentence(w, sentence_tolerance(w->f, i));
	settings_list_weak_topics(w);
	if (w->tree->len > list_at && !is_brief)
		w_say(w, MESSAGE_PLAIN(R_BY_SETTINGS));
}

void answer_settings(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < q->question->n_answers; i++) {
		const struct answer_plan *a = &q->question->answers[i];
		const struct workload_plan *p = a->of ? plan_workload(w->plan, a->of)
						      : NULL;

		if (answer_find(a->kind) != ANSWER_SETTINGS)
			continue;
		if (p)
			settings_say_workload(w, p);
		else
			settings_say_tolerance(w);
	}
}
