/* nonmonotonic_polls - how often a consumer went back in a partition without a reason. */
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

static struct caveat *nonmonotonic_polls_caveat(const struct evaluation *j,
						uint64_t undecided, bool has_received)
{
	struct caveat *caveat = evaluation_scope_caveat(j);

	if (!caveat && undecided)
		return caveat_new(CODE_READ_BACK, MESSAGE(POLLS_UNDECIDED, undecided));
	if (!caveat && !has_received)
		return caveat_new(CODE_HAD_NOTHING_TO_CHECK,
				  MESSAGE_PLAIN(NO_CONSUMER_SEEN));
	return caveat;
}

static void evaluate_nonmonotonic_polls(struct evaluation *j, struct message *expected)
{
	const char *name = params_text(&j->x->params, "workload", NULL);
	uint64_t n = 0, undecided = 0;
	bool has_received = false;

	for (size_t i = 0; i < j->plan->n_workloads; i++) {
		const struct workload_finding *w = &j->f->workloads[i];

		if (name && strcmp(name, j->plan->workloads[i].name) != 0)
			continue;
		n += w->nonmonotonic_polls;
		undecided += w->maybe_nonmonotonic_polls;
		has_received |= w->has_received;
	}
	*expected = evaluation_count_expected(j, MSG_EXPECT_NONMONOTONIC_POLLS);
	evaluation_add_count(j, n, MESSAGE(NONMONOTONIC_POLLS, n),
			     nonmonotonic_polls_caveat(j, undecided, has_received));
}

static const struct field nonmonotonic_polls_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_COUNTED_WORKLOAD,
	FIELD_END,
};

static const struct expect_row nonmonotonic_polls_expectation = {
	.name = "nonmonotonic_polls",
	.order = 312,
	.traits = EXPECT_OWN_SCOPE | EXPECT_OF_CONSUMERS,
	.counts = ANOMALY_NONMONOTONIC_POLL,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "how often a consumer went back in a partition without a restart, rebalance or truncation",
	.scope = EXPECT_IN_RUN,
	.fields = nonmonotonic_polls_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "nonmonotonic_polls: 0",
	.evaluate = evaluate_nonmonotonic_polls,
};
EXPECT_REGISTER(nonmonotonic_polls_expectation)
