/* isr_changes - how often a replica left or joined the ISR of a partition. */
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

static bool isr_was_observed(const struct evaluation *j, const char *topic)
{
	for (size_t t = 0; t < j->plan->n_topics; t++)
		if (j->f->topics[t].n_steps &&
		    (!topic || strcmp(topic, j->plan->topics[t].name) == 0))
			return true;
	return !topic && j->f->design.other_topics.len &&
	       j->f->partition_outages.observed_from_ns != NEVER;
}

static void evaluate_isr_changes(struct evaluation *j, struct message *expected)
{
	const char *topic = params_text(&j->x->params, "topic", NULL);
	size_t n = changes_count_isr(&j->f->changes, topic,
				     (struct span){j->from_ns, j->to_ns});

	*expected = MESSAGE(EXPECT_ISR_CHANGES, evaluation_limits(j, evaluation_count),
			    topic ? MESSAGE(ABOUT, topic) : message_text(""));
	evaluation_add_count(j, n, MESSAGE(ISR_CHANGES, n),
			     isr_was_observed(j, topic)
				     ? evaluation_gap_caveat(j)
				     : caveat_new(CODE_NOT_OBSERVED,
						  MESSAGE_PLAIN(NO_MONITORING_TOPIC)));
}

static const struct field isr_changes_fields[] = {
	FIELD_COUNT_LIMITS,
	{"topic", FIELD_TEXT, 0, NULL, NULL,
	 "only this topic; default: all but Kafka's own"},
	FIELD_END,
};

static const struct expect_row isr_changes_expectation = {
	.name = "isr_changes",
	.order = 320,
	.traits = EXPECT_OF_ISR_CHANGES,
	.harm = HARM_CHURN,
	.bound = BOUND_COUNT,
	.help = "how often a replica left or joined the ISR of a partition",
	.scope = EXPECT_ANYWHERE,
	.fields = isr_changes_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "isr_changes: {topic: payments, at_most: 2}",
	.parts = PARTS_BY_TIME,
	.advice = SEARCH_ISR_CHURN,
	.evaluate = evaluate_isr_changes,
};
EXPECT_REGISTER(isr_changes_expectation)
