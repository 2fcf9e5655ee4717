/* isr - the number of in-sync replicas of each partition of a topic. */
#include "runner/expect/evaluation.h"

/* full: all replicas, or (full: false) not all. */
bool isr_is_as_expected(const struct evaluation *j, const struct isr_step *s)
{
	if (evaluation_has(j, "full"))
		return (s->in_sync == s->replicas) == (evaluation_num(j, "full") != 0);
	return s->min_isr >= evaluation_num(j, "at_least");
}

static struct message isr_format_state(const struct isr_step *s)
{
	return MESSAGE(ISR_STATE, s->min_isr, s->in_sync, s->replicas);
}

static int64_t isr_replicas_needed(const struct evaluation *j, int replication)
{
	if (evaluation_has(j, "full"))
		return evaluation_num(j, "full") ? replication : 0;
	return evaluation_num(j, "at_least");
}

static void evaluate_isr(struct evaluation *j, struct message *expected)
{
	static const struct steps_rule rule = {isr_is_as_expected, isr_format_state,
					       isr_replicas_needed};
	struct message wanted;

	if (!evaluation_has(j, "full"))
		wanted = MESSAGE(ISR_AT_LEAST,
				 evaluation_count(evaluation_num(j, "at_least")));
	else if (evaluation_num(j, "full"))
		wanted = MESSAGE_PLAIN(ISR_FULL);
	else
		wanted = MESSAGE_PLAIN(ISR_NOT_FULL);
	*expected = evaluation_steps(j, &rule, wanted);
}

static const struct field isr_fields[] = {
	{"topic", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "each partition of this topic"},
	{"at_least", FIELD_INT, 0, NULL, NULL, "minimum number of in-sync replicas"},
	{"full", FIELD_BOOL, 0, NULL, NULL,
	 "true: all replicas of every partition are in sync; false: at least one is not"},
	{"within", FIELD_DURATION, 0, NULL, NULL,
	 "it must hold from this time after the phase's last action to the phase's end; default: only at the end"},
	FIELD_END,
};

static const struct expect_row isr_expectation = {
	.name = "isr",
	.order = 110,
	.traits = EXPECT_OF_ISR_SIZE,
	.harm = HARM_CLUSTER_STATE,
	.bound = BOUND_STATE,
	.help = "number of in-sync replicas",
	.scope = EXPECT_IN_PHASE,
	.fields = isr_fields,
	.one_of = "at_least|full",
	.example = "isr: {topic: payments, at_least: 2, within: 15s}",
	.advice = SEARCH_REPLICAS,
	.evaluate = evaluate_isr,
};
EXPECT_REGISTER(isr_expectation)
