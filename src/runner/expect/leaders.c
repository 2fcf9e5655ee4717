/* leaders - the leaders of a topic's partitions. */
#include "runner/expect/evaluation.h"

struct state {
	const char *name;
	enum msg_id words;
	bool (*so)(const struct isr_step *s);
};

static bool preferred(const struct isr_step *s)
{
	return s->preferred == s->partitions;
}

static bool elsewhere(const struct isr_step *s)
{
	return s->leaderless == 0 && s->preferred < s->partitions;
}

static bool present(const struct isr_step *s)
{
	return s->leaderless == 0;
}

static bool absent(const struct isr_step *s)
{
	return s->leaderless == s->partitions;
}

static const struct state states[] = {
	{"preferred", MSG_LEADER_PREFERRED, preferred},
	{"elsewhere", MSG_LEADER_ELSEWHERE, elsewhere},
	{"present", MSG_LEADER_PRESENT, present},
	{"absent", MSG_LEADER_ABSENT, absent},
};

static const struct state *leaders_expected_state(const struct evaluation *j)
{
	const char *are = params_text(&j->x->params, "are", "");

	for (size_t i = 0; i < ARRAY_LEN(states); i++)
		if (strcmp(states[i].name, are) == 0)
			return &states[i];
	return &states[0]; /* the table of families allows no other */
}

bool leaders_are_as_expected(const struct evaluation *j, const struct isr_step *s)
{
	return leaders_expected_state(j)->so(s);
}

static struct message leaders_format_state(const struct isr_step *s)
{
	return MESSAGE(LEADERS_STATE, s->preferred, s->partitions, s->leaderless);
}

static int64_t leaders_replicas_needed(const struct evaluation *j, UNUSED int replication)
{
	return leaders_expected_state(j)->so == present;
}

static void evaluate_leaders(struct evaluation *j, struct message *expected)
{
	static const struct steps_rule rule = {
		leaders_are_as_expected, leaders_format_state, leaders_replicas_needed};

	*expected = evaluation_steps(
		j, &rule, message_make(leaders_expected_state(j)->words, NULL));
}

static const struct field leaders_fields[] = {
	{"topic", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "each partition of this topic"},
	{"are", FIELD_CHOICE, FIELD_REQUIRED, NULL, "preferred|elsewhere|present|absent",
	 "present: every partition has a leader; absent: none has; preferred: all are the preferred replicas; elsewhere: all are present, but not all preferred"},
	{"within", FIELD_DURATION, 0, NULL, NULL,
	 "it must hold from this time after the phase's last action to the phase's end; default: only at the end"},
	FIELD_END,
};

static const struct expect_row leaders_expectation = {
	.name = "leaders",
	.order = 120,
	.traits = EXPECT_OF_LEADERS,
	.harm = HARM_CLUSTER_STATE,
	.bound = BOUND_STATE,
	.help = "leaders of the partitions of a topic",
	.scope = EXPECT_IN_PHASE,
	.fields = leaders_fields,
	.example = "leaders: {topic: payments, are: preferred, within: 30s}",
	.advice = SEARCH_LEADERS,
	.evaluate = evaluate_leaders,
};
EXPECT_REGISTER(leaders_expectation)
