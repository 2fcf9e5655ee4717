#include "runner/expect/early_failure.h"

#include "runner/expect/doubts.h"

/* Until when a phase went as planned: to the end of a wait in vain, or of the last action that worked. NEVER: none has failed. */
static int64_t phase_as_planned_until(const struct findings *f, int phase)
{
	if (!f->n_actions)
		return NEVER;

	const struct action_finding *first = NULL, *end = f->actions + f->n_actions;
	int64_t until_ns = f->phases[phase].begin_ns;

	for (const struct action_finding *a = f->actions; a < end; a++)
		if (a->phase == phase && a->failed &&
		    (!first || a->done_ns < first->done_ns))
			first = a;
	if (!first || first->done_ns == NEVER)
		return NEVER;
	if (first->code && strcmp(first->code, code_text(CODE_IN_VAIN)) == 0)
		return first->done_ns;
	for (const struct action_finding *a = f->actions; a < end; a++)
		if (!a->failed && a->done_ns > until_ns && a->done_ns <= first->done_ns)
			until_ns = a->done_ns;
	return until_ns;
}

/* Narrows the evaluation of a phase to the time before its first failure. False: nothing of it went as planned. */
static bool evaluation_narrow(struct evaluation *j, const struct expect_row *row)
{
	int phase = j->x->phase;
	int64_t until_ns = row->parts == PARTS_BY_TIME && j->f->phases[phase].ended
				   ? phase_as_planned_until(j->f, phase)
				   : NEVER;

	if (until_ns == NEVER) {
		j->caveat = evaluation_course_caveat(j);
		return !j->caveat;
	}
	j->to_ns = until_ns < j->to_ns ? until_ns : j->to_ns;
	j->caveat = evaluation_earlier_until_caveat(j);
	for (int i = 0; !j->caveat && i < phase; i++)
		j->caveat = evaluation_actions_caveat(j, (size_t)i);
	return !j->caveat && j->to_ns > j->from_ns;
}

bool evaluation_take_early_failure(struct evaluation *j, const struct expect_row *row)
{
	const struct expect_plan *whole = j->x;
	struct expect_plan x = *whole;

	if (row->parts == PARTS_NONE ||
	    strcmp(params_text(&x.params, "at", ""), "end") == 0)
		return false;
	for (x.phase = 0; x.phase < (int)j->plan->n_phases; x.phase++) {
		struct evaluation part = evaluation_of(j->f, &x, j->strict);
		struct message expected = MESSAGE_NONE;

		if ((whole->phase < 0 || whole->phase == x.phase) &&
		    evaluation_narrow(&part, row))
			row->evaluate(&part, &expected);
		if (part.any && part.verdict == VERDICT_FAIL && part.at_most) {
			evaluation_release(j);
			*j = part;
			j->x = whole;
			return true;
		}
		evaluation_release(&part);
	}
	return false;
}
