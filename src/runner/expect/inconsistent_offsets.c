/* inconsistent_offsets - records that were acknowledged at an offset which holds another record now. */
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

static struct caveat *inconsistent_offsets_caveat(const struct evaluation *j,
						  const struct subject *own)
{
	struct caveat *caveat = evaluation_unrecorded_offsets_caveat(j);
	struct doubt d;

	if (caveat)
		return caveat;
	d = subject_doubt(j->f, own, DAMAGE_LOST);
	return d.code ? caveat_new(d.code, d.text) : evaluation_scope_caveat(j);
}

static void evaluate_inconsistent_offsets(struct evaluation *j, struct message *expected)
{
	struct subject own = subject_of_producers(
		j->f, params_text(&j->x->params, "workload", NULL));

	*expected = evaluation_count_expected(j, MSG_EXPECT_INCONSISTENT_OFFSETS);
	evaluation_add_count(j, own.tally.overwritten,
			     MESSAGE(INCONSISTENT_OFFSETS, own.tally.overwritten),
			     inconsistent_offsets_caveat(j, &own));
}

static const struct field inconsistent_offsets_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_COUNTED_WORKLOAD,
	FIELD_END,
};

static const struct expect_row inconsistent_offsets_expectation = {
	.name = "inconsistent_offsets",
	.order = 226,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_INCONSISTENT_OFFSET,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "acknowledged offsets that later hold another record",
	.scope = EXPECT_IN_RUN,
	.fields = inconsistent_offsets_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "inconsistent_offsets: 0",
	.advice = SEARCH_LOSSES,
	.evaluate = evaluate_inconsistent_offsets,
};
EXPECT_REGISTER(inconsistent_offsets_expectation)
