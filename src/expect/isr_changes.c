/* isr_changes - how often a replica left or joined the ISR of a partition. */
#include "expect/evaluation.h"

static bool isr_was_observed(const struct evaluation *j, const char *topic)
{
	for (size_t t = 0; t < j->plan->n_topics; t++)
		if (j->f->topics[t].n_steps &&
		    (!topic || strcmp(topic, j->plan->topics[t].name) == 0))
			return true;
	return !topic && j->f->design.other_topics.len &&
	       j->f->partition_outages.observed_from_ns != NEVER;
}

void evaluate_isr_changes(struct evaluation *j, struct message *expected)
{
	const char *topic = params_text(&j->x->params, "topic", NULL);
	size_t n = changes_count_isr(&j->f->changes, topic,
				     (struct span){j->from_ns, j->to_ns});

	*expected = MESSAGE(EXPECT_ISR_CHANGES, evaluation_limits(j, evaluation_count),
			    topic ? MESSAGE(ABOUT, message_text(topic))
				  : message_text(""));
	evaluation_add_count(j, n, MESSAGE(ISR_CHANGES, message_number(n)),
			     isr_was_observed(j, topic)
				     ? evaluation_gap_caveat(j)
				     : caveat_new(CODE_NOT_OBSERVED,
						  MESSAGE_PLAIN(NO_MONITORING_TOPIC)));
}
