/* vanished - records that a consumer has received, and that the log does not have afterwards. */
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

static struct caveat *vanished_caveat(const struct evaluation *j, const struct tally *t)
{
	struct caveat *caveat = evaluation_unrecorded_offsets_caveat(j);

	if (caveat)
		return caveat;
	if (t->maybe_vanished)
		return caveat_new(CODE_READ_BACK,
				  MESSAGE(RECEIVED_UNVERIFIED, t->maybe_vanished));
	caveat = evaluation_scope_caveat(j);
	if (!caveat && !t->received)
		return caveat_new(CODE_HAD_NOTHING_TO_CHECK,
				  MESSAGE_PLAIN(NO_CONSUMER_SEEN));
	return caveat;
}

static void evaluate_vanished(struct evaluation *j, struct message *expected)
{
	struct subject own = subject_of_producers(
		j->f, params_text(&j->x->params, "workload", NULL));

	*expected = evaluation_count_expected(j, MSG_EXPECT_VANISHED);
	evaluation_add_count(j, own.tally.vanished,
			     MESSAGE(VANISHED, own.tally.vanished, own.tally.received),
			     vanished_caveat(j, &own.tally));
}

static const struct field vanished_fields[] = {
	FIELD_COUNT_LIMITS,
	{"workload", FIELD_TEXT, 0, NULL, NULL, "only this producer; default: all"},
	FIELD_END,
};

static const struct expect_row vanished_expectation = {
	.name = "vanished",
	.order = 224,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_VANISHED,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "records that a consumer received, and that are missing afterwards",
	.scope = EXPECT_IN_RUN,
	.fields = vanished_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "vanished: 0",
	.advice = SEARCH_LOSSES,
	.evaluate = evaluate_vanished,
};
EXPECT_REGISTER(vanished_expectation)
