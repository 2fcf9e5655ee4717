/* steps.c - replication of a topic over a phase or the run; shared by isr and leaders. */
#include "runner/expect/culprits.h"
#include "runner/expect/evaluation.h"

struct seen {
	/* the state at the scope's end; NULL: none was seen */
	const struct isr_step *last;
	struct held_since since;
};

/* No state holds while all brokers are known to be down. */
static enum truth topic_state_is_so(const struct evaluation *j,
				    const struct topic_finding *t, size_t i,
				    const struct steps_rule *rule)
{
	const struct isr_step *s = &t->steps[i];

	if (!s->stale)
		return rule->so(j, s) ? TRUTH_YES : TRUTH_NO;
	if (i + 1 < t->n_steps && s[1].at_ns < j->to_ns &&
	    evaluation_nodes_down(j, ROLE_BROKER,
				  s->at_ns + (s[1].at_ns - s->at_ns) / 2) ==
		    (int64_t)topology_brokers(&j->f->run->header.topology))
		return TRUTH_NO;
	return TRUTH_UNKNOWN;
}

static struct seen topic_state_evaluate(const struct evaluation *j,
					const struct topic_finding *t,
					const struct steps_rule *rule)
{
	struct seen seen = {.since = HELD_NEVER};

	for (size_t i = 0; i < t->n_steps && t->steps[i].at_ns < j->to_ns; i++) {
		seen.last = &t->steps[i];
		held_since_add(&seen.since, seen.last->at_ns,
			       topic_state_is_so(j, t, i, rule));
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
		return MESSAGE(NOT_SEEN, topic);
	return MESSAGE(TOPIC_STATE, rule->words(s->last), topic,
		       topic_state_since(j, s->since.certain_ns));
}

static struct caveat *topic_state_find_caveat(const struct evaluation *j,
					      const struct seen *s)
{
	if (!j->f->observed || !s->last)
		return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_MONITORING_TOPIC));
	if (s->last->stale && evaluation_is_in_time(j, s->since.possible_ns))
		return caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_RESPONSE_AT_END));
	return NULL;
}

static struct message topic_state_expected(const struct evaluation *j, const char *topic,
					   struct message wanted)
{
	struct deadline d = evaluation_deadline(j);
	struct message by = d.given ? MESSAGE(WITHIN, message_duration(d.within_ns))
				    : MESSAGE_PLAIN(AT_PHASE_END);

	return MESSAGE(EXPECT_IN_PARTITIONS, wanted, topic, by);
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
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED, MESSAGE(NO_TOPIC, topic)));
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
	evaluation_since(j, seen.since, &r);
	return expected;
}

bool expectation_blames_partition(const struct findings *f, const struct expect_plan *x,
				  const char *topic, int32_t partition,
				  const struct partition_step *last)
{
	const struct evaluation j = evaluation_of(f, x, false);
	const struct isr_step alone = {.min_isr = (uint16_t)last->isr.len,
				       .leaderless = last->leader < 0,
				       .in_sync = (uint32_t)last->isr.len,
				       .replicas = (uint32_t)last->replicas.len,
				       .partitions = 1,
				       .preferred = last->replicas.len &&
						    last->replicas.id[0] == last->leader};

	if (expect_is(x, EXPECT_OF_ALL_PARTITIONS))
		return partitions_count_one(&j, topic, partition);
	if (strcmp(params_text(&x->params, "topic", ""), topic) != 0)
		return false;
	return expect_is(x, EXPECT_OF_LEADERS) ? !leaders_are_as_expected(&j, &alone)
					       : !isr_is_as_expected(&j, &alone);
}
