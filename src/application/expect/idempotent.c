/* idempotent - whether a replay has left the stores of the application as they were. */
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/evaluation.h"

static const struct checklist_item *idempotence_trial(const struct findings *f)
{
	const struct application *a = subject_of_capture(f).application;

	for (size_t i = 0; a && i < a->n_checklist; i++)
		if (a->checklist[i].kind == PROBLEM_NOT_IDEMPOTENT)
			return &a->checklist[i];
	return NULL;
}

static void evaluate_idempotent(struct evaluation *j, struct message *expected)
{
	const struct checklist_item *trial = idempotence_trial(j->f);
	struct measured_value r = {.at_most = true};
	struct message names = MESSAGE_NONE;

	*expected = MESSAGE_PLAIN(EXPECT_IDEMPOTENT);
	for (struct subject s = {0}; subject_next_client(j->f, &s);)
		if (client_has_problem(s.client, PROBLEM_NOT_IDEMPOTENT)) {
			r.value++;
			message_append(&names, ", ", subject_name(j->f, &s));
		}
	j->is_idle = !names.en && trial && trial->state == BUG_NOT_TRIED;
	r.observed = names.en     ? MESSAGE(IDEMPOTENT_NOT, names)
		     : j->is_idle ? trial->hint
				  : MESSAGE_PLAIN(IDEMPOTENT_SEEN);
	if (findings_accept_problems(j->f, ANOMALY_NOT_IDEMPOTENT))
		evaluation_accept(j, &r);
	if (r.value < 1)
		r.caveat = trial ? evaluation_scope_caveat(j)
				 : caveat_new(CODE_NOT_MEASURED,
					      MESSAGE_PLAIN(TRY_REPLAY));
	evaluation_add(j, &r);
}

static const struct field idempotent_fields[] = {
	{"readers", FIELD_CHOICE, FIELD_REQUIRED, NULL, "all", "all"},
	FIELD_END,
};

static const struct expect_row idempotent_expectation = {
	.name = "idempotent",
	.order = 94,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_NOT_IDEMPOTENT,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_NONE,
	.help = "whether the action `replay` changed no store",
	.scope = EXPECT_IN_RUN,
	.fields = idempotent_fields,
	.shorthand = "readers",
	.example = "idempotent: all",
	.evaluate = evaluate_idempotent,
};
EXPECT_REGISTER(idempotent_expectation)
