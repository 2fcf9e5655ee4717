/* controller_changes - how often the active controller changed. */
#include "runner/expect/busy.h"
#include "runner/expect/fields.h"

/* If the controller is unknown at an edge of the scope, a change may lie on either side of it. */
static bool unknown_times_decide(const struct evaluation *j,
				 const struct measured_value *r)
{
	struct measured_value least = *r, most = *r;

	for (size_t i = 0; i < j->f->n_controllers; i++) {
		const struct controller_span *s = &j->f->controllers[i];

		if (!s->is_unknown || s->from_ns >= j->to_ns || s->to_ns <= j->from_ns)
			continue;
		if (s->to_ns >= j->to_ns)
			most.value++;
		else if (s->from_ns < j->from_ns && least.value > 0)
			least.value--;
	}
	return measured_value_fails(&least) != measured_value_fails(&most);
}

static void controller_changes_check_limit(struct evaluation *j, size_t changes,
					   const char *limit, bool at_most)
{
	struct measured_value r = {.value = (double)changes,
				   .limit = (double)evaluation_num(j, limit),
				   .at_most = at_most,
				   .observed = MESSAGE(CHANGES, changes)};

	r.caveat = evaluation_controller_caveat(j);
	if (unknown_times_decide(j, &r))
		r.caveat = caveat_new(CODE_OBSERVER_GAP,
				      MESSAGE_PLAIN(STATE_PARTLY_UNKNOWN));
	if (at_most && measured_value_fails(&r))
		r.caveat = busy_elections_caveat(j, (size_t)r.limit);
	evaluation_add(j, &r);
}

static void evaluate_controller_changes(struct evaluation *j, struct message *expected)
{
	size_t n = findings_controller_changes(j->f, j->from_ns, j->to_ns);

	*expected = MESSAGE(EXPECT_CHANGES, evaluation_limits(j, evaluation_count));
	if (evaluation_has(j, "at_least"))
		controller_changes_check_limit(j, n, "at_least", false);
	if (evaluation_has(j, "at_most"))
		controller_changes_check_limit(j, n, "at_most", true);
}

static const struct field controller_changes_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_END,
};

static const struct expect_row controller_changes_expectation = {
	.name = "controller_changes",
	.order = 60,
	.harm = HARM_CHURN,
	.bound = BOUND_COUNT,
	.help = "number of changes of the active controller",
	.scope = EXPECT_ANYWHERE,
	.fields = controller_changes_fields,
	.some_of = EXPECT_LIMITS,
	.example = "controller_changes: {at_least: 1}",
	.parts = PARTS_BY_TIME,
	.advice = SEARCH_ELECTIONS,
	.evaluate = evaluate_controller_changes,
};
EXPECT_REGISTER(controller_changes_expectation)
