/* quorum - whether there is an active controller. */
#include "expect/evaluation.h"

static bool quorum_is_as_expected(const struct controller_span *s, bool present)
{
	return (s->node >= 0) == present;
}

/* Since when it has been so up to the scope's end; NEVER: it is not. */
static int64_t quorum_expected_since(const struct evaluation *j, bool present)
{
	int64_t since = NEVER;

	for (size_t i = 0; i < j->f->n_controllers; i++) {
		const struct controller_span *s = &j->f->controllers[i];

		if (s->from_ns >= j->to_ns)
			break;
		if (!quorum_is_as_expected(s, present))
			since = NEVER;
		else if (since == NEVER)
			since = s->from_ns;
	}
	return since;
}

static struct message quorum_format_state(const struct evaluation *j, int64_t since_ns,
					  bool present)
{
	struct message when;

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

void evaluate_quorum(struct evaluation *j, struct message *expected)
{
	bool present = strcmp(params_text(&j->x->params, "leader", "present"),
			      "absent") != 0;
	struct deadline d = evaluation_deadline(j);
	int64_t since = quorum_expected_since(j, present);
	struct measured_value seen = {.bar = quorum_error_bar_ns(present),
				      .observed = quorum_format_state(j, since, present)};
	const struct voters_step *q = changes_voters_at(&j->f->changes, j->to_ns);
	const struct state_needs needs = {
		SETTING_QUORUM_FETCH_TIMEOUT, present ? ROLE_CONTROLLER : 0,
		(int64_t)quorum_minority(q->voters.len) - (int64_t)q->lost.len};
	struct message by;

	seen.needs = &needs;
	if (!present || !j->f->observed)
		seen.caveat = evaluation_controller_caveat(j);
	if (!seen.caveat)
		seen.caveat = evaluation_gap_caveat(j);
	by = d.given ? MESSAGE(WITHIN, message_duration(d.within_ns))
		     : MESSAGE_PLAIN(AT_PHASE_END);
	*expected = present ? MESSAGE(QUORUM_PRESENT, by) : MESSAGE(QUORUM_ABSENT, by);
	evaluation_since(j, since, &seen);
	deadline_release(&d);
}
