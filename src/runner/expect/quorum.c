/* quorum - whether there is an active controller. */
#include "model/run/view_answers.h"
#include "runner/expect/evaluation.h"

static enum truth quorum_is_as_expected(const struct controller_span *s, bool present)
{
	if (s->is_unknown)
		return TRUTH_UNKNOWN;
	return (s->node >= 0) == present ? TRUTH_YES : TRUTH_NO;
}

static struct held_since quorum_expected_since(const struct evaluation *j, bool present)
{
	struct held_since since = HELD_NEVER;

	for (size_t i = 0;
	     i < j->f->n_controllers && j->f->controllers[i].from_ns < j->to_ns; i++)
		held_since_add(&since, j->f->controllers[i].from_ns,
			       quorum_is_as_expected(&j->f->controllers[i], present));
	return since;
}

static struct message quorum_format_state(const struct evaluation *j,
					  struct held_since since, bool present)
{
	int64_t since_ns = since.certain_ns;
	struct message when;

	if (since_ns == NEVER && since.possible_ns != NEVER)
		return MESSAGE_PLAIN(STATE_NOT_OBSERVED);

	if (since_ns == NEVER)
		when = MESSAGE_PLAIN(AT_PHASE_END);
	else if (since_ns <= j->from_ns)
		when = MESSAGE_PLAIN(ALL_THE_TIME);
	else
		when = MESSAGE(FROM_ON, evaluation_when(j, since_ns));
	return present == (since_ns != NEVER) ? MESSAGE(CONTROLLER_PRESENT, when)
					      : MESSAGE(CONTROLLER_ABSENT, when);
}

/* Absence shows only when a claim has run out. */
static double quorum_error_bar_ns(bool present)
{
	return (double)(SEEN_WITHIN_NS + (present ? 0 : CLAIM_HOLDS_NS));
}

static void evaluate_quorum(struct evaluation *j, struct message *expected)
{
	bool present = strcmp(params_text(&j->x->params, "leader", "present"),
			      "absent") != 0;
	struct deadline d = evaluation_deadline(j);
	struct held_since since = quorum_expected_since(j, present);
	struct measured_value seen = {.bar = quorum_error_bar_ns(present),
				      .observed = quorum_format_state(j, since, present)};
	const struct voters_step *q = changes_voters_at(&j->f->changes, j->to_ns);
	const struct state_needs needs = {
		SETTING_QUORUM_FETCH_TIMEOUT, present ? ROLE_CONTROLLER : 0,
		(int64_t)quorum_minority(q->voters.len) - (int64_t)q->lost.len};
	struct message by;

	seen.needs = &needs;
	if (!present || !j->f->observed || since.possible_ns != NEVER)
		seen.caveat = evaluation_controller_caveat(j);
	by = d.given ? MESSAGE(WITHIN, message_duration(d.within_ns))
		     : MESSAGE_PLAIN(AT_PHASE_END);
	*expected = present ? MESSAGE(QUORUM_PRESENT, by) : MESSAGE(QUORUM_ABSENT, by);
	evaluation_since(j, since, &seen);
}

static const struct field quorum_fields[] = {
	{"leader", FIELD_CHOICE, FIELD_REQUIRED, NULL, "present|absent",
	 "whether there is an active controller"},
	{"within", FIELD_DURATION, 0, NULL, NULL,
	 "it must hold from this time after the phase's last action to the phase's end; default: only at the end"},
	FIELD_END,
};

static const struct expect_row quorum_expectation = {
	.name = "quorum",
	.order = 50,
	.traits = EXPECT_OF_QUORUM,
	.harm = HARM_CLUSTER_STATE,
	.bound = BOUND_STATE,
	.help = "whether there is an active controller",
	.scope = EXPECT_IN_PHASE,
	.fields = quorum_fields,
	.example = "quorum: {leader: present, within: 5s}",
	.advice = SEARCH_QUORUM,
	.evaluate = evaluate_quorum,
};
EXPECT_REGISTER(quorum_expectation)
