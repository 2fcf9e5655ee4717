/* risks - how many findings the review of the Compose file has, besides the accepted ones. */
#include "runner/analyse/cluster/review_text.h"
#include "runner/expect/evaluation.h"

static void evaluate_risks(struct evaluation *j, struct message *expected)
{
	const struct review *review = &j->f->run->header.review;
	const struct review_finding *worst = review_worst(review);
	struct measured_value r = {
		.value = (double)review_count(review, LEVEL_RISK),
		.limit = (double)evaluation_num(j, "at_most"),
		.at_most = true,
		.observed = review_rules_text(review),
	};

	*expected = MESSAGE(EXPECT_RISKS, evaluation_limits(j, evaluation_count));
	if (!review->is_done) {
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NOT_REVIEWED)));
		return;
	}
	if (worst)
		r.brief = review_finding_text(worst);
	if (!r.observed.en)
		r.observed = MESSAGE_PLAIN(NO_RISKS);
	evaluation_add(j, &r);
}

static const struct field risks_fields[] = {
	{"at_most", FIELD_INT, FIELD_REQUIRED, NULL, NULL, "maximum number"},
	FIELD_END,
};

static const struct expect_row risks_expectation = {
	.name = "risks",
	.order = 135,
	.traits = EXPECT_OWN_SCOPE | EXPECT_ANY_LOAD | EXPECT_OF_REVIEW,
	.harm = HARM_DESIGN,
	.bound = BOUND_COUNT,
	.help = "unaccepted findings of the Compose file's review",
	.scope = EXPECT_IN_RUN,
	.fields = risks_fields,
	.shorthand = "at_most",
	.example = "risks: 0",
	.evaluate = evaluate_risks,
};
EXPECT_REGISTER(risks_expectation)
