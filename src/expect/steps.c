/* steps.c - replication of a topic over a phase or the run; shared by isr and leaders. */
#include "expect/evaluation.h"

struct seen {
	const struct isr_step
		*last;    /* the state at the scope's end; NULL: none was seen */
	int64_t since_ns; /* since when it has been so; NEVER: it is not */
};

static struct seen topic_state_evaluate(const struct evaluation *j,
					const struct topic_finding *t,
					const struct steps_rule *rule)
{
	struct seen seen = {.since_ns = NEVER};

	for (size_t i = 0; i < t->n_steps && t->steps[i].at_ns < j->to_ns; i++) {
		seen.last = &t->steps[i];
		if (seen.last->stale || !rule->so(j, seen.last))
			seen.since_ns = NEVER;
		else if (seen.since_ns == NEVER)
			seen.since_ns = seen.last->at_ns;
	}
	return seen;
}

static struct message topic_state_since(const struct evaluation *j, int64_t since_ns)
{
	if (since_ns == NEVER)
		return MESSAGE_PLAIN(AT_PHASE_END);
	if (since_ns <= j->from_ns)
		return MESSAGE_PLAIN(ALL_THE_TIME);
	return MESSAGE(SO_SINCE, evaluation_when(j, since_ns));
}

static struct message topic_state_format(const struct evaluation *j, const struct seen *s,
					 const struct steps_rule *rule, const char *topic)
{
	if (!s->last)
		return MESSAGE(NOT_SEEN, message_text(topic));
	return MESSAGE(TOPIC_STATE, rule->words(s->last), message_text(topic),
		       topic_state_since(j, s->since_ns));
}

static struct caveat *topic_state_find_caveat(const struct evaluation *j,
					      const struct seen *s)
{
	if (!j->f->observed || !s->last)
		return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_MONITORING_TOPIC));
	if (s->last->stale)
		return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_RESPONSE_AT_END));
	return evaluation_gap_caveat(j);
}

static struct message topic_state_expected(const struct evaluation *j, const char *topic,
					   struct message wanted)
{
	struct deadline d = evaluation_deadline(j);
	struct message by = d.given ? MESSAGE(WITHIN, message_duration(d.within_ns))
				    : MESSAGE_PLAIN(AT_PHASE_END);

	deadline_release(&d);
	return MESSAGE(EXPECT_IN_PARTITIONS, wanted, message_text(topic), by);
}

struct message evaluation_steps(struct evaluation *j, const struct steps_rule *rule,
				struct message wanted)
{
	const char *topic = params_text(&j->x->params, "topic", "");
	size_t index = plan_topic_index(j->plan, topic);
	struct message expected = topic_state_expected(j, topic, wanted);
	struct state_needs needs = {.timer = SETTING_SESSION_TIMEOUT};
	struct seen seen;
	struct measured_value r;
	int replication;

	if (index == j->plan->n_topics) {
		evaluation_add_caveat(j,
				      caveat_new(CODE_NOT_OBSERVED,
						 MESSAGE(NO_TOPIC, message_text(topic))));
		return expected;
	}
	seen = topic_state_evaluate(j, &j->f->topics[index], rule);
	r = (struct measured_value){.bar = (double)SEEN_WITHIN_NS,
				    .observed = topic_state_format(j, &seen, rule, topic),
				    .caveat = topic_state_find_caveat(j, &seen)};
	replication = j->plan->topics[index].replication;
	if (rule->replicas_needed(j, replication)) {
		needs.role = ROLE_BROKER;
		needs.may_be_down = replication - rule->replicas_needed(j, replication);
	}
	r.needs = &needs;
	evaluation_since(j, seen.since_ns, &r);
	return expected;
}
