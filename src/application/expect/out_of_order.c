/* out_of_order - requests to the application that are in a topic behind a later one with the same key. */
#include "application/analyse/steps.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/evaluation.h"

static void evaluate_out_of_order(struct evaluation *j, struct message *expected)
{
	struct measured_value r = {.limit = (double)evaluation_num(j, "at_most"),
				   .at_most = true};
	struct doubt doubt = {0};
	enum msg_id obstacle = MSG_TRY_IDS;
	uint64_t n = 0;

	*expected = MESSAGE(EXPECT_OUT_OF_ORDER, evaluation_limits(j, evaluation_count));
	for (struct subject s = {0}; subject_next_of(j->f, SOURCE_IDS, &s);) {
		n += s.ids->out_of_order;
		if (obstacle != MSG_COUNT)
			obstacle = arrival_order_obstacle(j->f, s.ids);
		if (!doubt.code)
			doubt = subject_doubt(j->f, &s, DAMAGE_LOST);
	}
	if (!doubt.code && obstacle != MSG_COUNT)
		doubt = (struct doubt){CODE_NOT_MEASURED, message_make(obstacle, NULL)};
	r.value = (double)n;
	r.observed = MESSAGE(OUT_OF_ORDER_SEEN, n);
	evaluation_add_requests(j, &r, ANOMALY_OUT_OF_ORDER, doubt);
}

static const struct field out_of_order_fields[] = {
	{"at_most", FIELD_INT, 0, NULL, NULL, "maximum number of requests"},
	FIELD_END,
};

static const struct expect_row out_of_order_expectation = {
	.name = "out_of_order",
	.order = 92,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_OUT_OF_ORDER,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "requests that are in a topic behind a later one with their key",
	.scope = EXPECT_IN_RUN,
	.fields = out_of_order_fields,
	.shorthand = "at_most",
	.some_of = "at_most",
	.example = "out_of_order: 0",
	.evaluate = evaluate_out_of_order,
};
EXPECT_REGISTER(out_of_order_expectation)
