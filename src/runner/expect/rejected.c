/* rejected - records that were definitely not written. */
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

struct rejected_totals {
	uint64_t rejected, due;
};

static struct rejected_totals rejected_sum(const struct evaluation *j)
{
	struct target targets[TARGETS];
	size_t n = evaluation_targets(j, targets, TARGETS);
	struct rejected_totals sum = {0};

	for (size_t i = 0; i < n; i++) {
		const struct perf_finding *whole = j->x->phase < 0
							   ? targets[i].finding->perf
							   : NULL;

		if (targets[i].plan->kind == WORKLOAD_CONSUME) /* it sends nothing */
			continue;
		sum.rejected += whole ? whole->rejected
				      : targets[i].scheduled_load->rejected;
		sum.due += whole ? whole->sent : targets[i].scheduled_load->due;
	}
	return sum;
}

static void rejected_check_limit(struct evaluation *j, const struct rejected_totals *s,
				 const char *limit, bool at_most)
{
	struct message observed = message_number(s->rejected);
	struct measured_value r = {.value = (double)s->rejected,
				   .limit = (double)evaluation_num(j, limit),
				   .at_most = at_most};

	message_append(&observed, " ",
		       message_pair("records rejected, of", "записей отклонено из"));
	message_append(&observed, " ", message_number(s->due));
	r.observed = observed;
	if (s->due == 0)
		r.caveat = caveat_new(CODE_NO_DEMAND, MESSAGE_PLAIN(NO_RECORD_PRODUCED));
	evaluation_add(j, &r);
}

static void evaluate_rejected(struct evaluation *j, struct message *expected)
{
	struct rejected_totals s = rejected_sum(j);

	*expected = evaluation_limits(j, evaluation_count);
	message_append(expected, " ",
		       message_pair("records rejected", "отклонённых записей"));
	if (evaluation_has(j, "workload"))
		message_append(expected, "", evaluation_subject(j));
	if (evaluation_has(j, "at_least"))
		rejected_check_limit(j, &s, "at_least", false);
	if (evaluation_has(j, "at_most"))
		rejected_check_limit(j, &s, "at_most", true);
}

static const struct field rejected_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_COUNTED_WORKLOAD,
	FIELD_END,
};

static const struct expect_row rejected_expectation = {
	.name = "rejected",
	.order = 300,
	.counts = ANOMALY_REJECTED,
	.harm = HARM_ERRORS,
	.bound = BOUND_COUNT,
	.help = "records that were definitely not written",
	.scope = EXPECT_ANYWHERE,
	.fields = rejected_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "rejected: 0",
	.parts = PARTS_BY_PHASE,
	.advice = SEARCH_OUTAGES,
	.evaluate = evaluate_rejected,
};
EXPECT_REGISTER(rejected_expectation)
