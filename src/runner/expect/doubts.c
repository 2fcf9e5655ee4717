#include "runner/expect/doubts.h"

#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/cluster/lapsed_fault.h"
#include "runner/analyse/subjects/subject.h"

/* NULL: no node has lost a fault before `to_ns`. */
static struct caveat *lapsed_fault_caveat(const struct findings *f, int64_t to_ns)
{
	return f->lapse && f->lapse->at_ns < to_ns
		       ? caveat_new(CODE_ACTION_UNPROVEN, lapsed_fault_message(f))
		       : NULL;
}

struct caveat *evaluation_earlier_until_caveat(const struct evaluation *j)
{
	size_t end = j->x->phase < 0 ? j->plan->n_phases : (size_t)j->x->phase + 1;
	struct caveat *caveat = NULL;

	for (size_t i = 0; !caveat && !j->ignores_waits && i + 1 < end; i++)
		if (until_is_assumed(&j->plan->phases[i].until))
			caveat = evaluation_until_caveat(j->f, i);
	return caveat;
}

struct caveat *evaluation_course_caveat(const struct evaluation *j)
{
	struct caveat *caveat = evaluation_scope_caveat(j);

	caveat = caveat ? caveat : lapsed_fault_caveat(j->f, j->to_ns);
	return caveat ? caveat : evaluation_earlier_until_caveat(j);
}

/* Ids that could not be followed: nothing is known of what the scenario is about. */
static struct caveat *arrivals_caveat(const struct findings *f)
{
	for (struct subject s = {0}; subject_next(f, &s);)
		if (s.source == SOURCE_IDS && subject_doubt_code(f, &s, DAMAGE_LOST)) {
			struct doubt d = subject_doubt(f, &s, DAMAGE_LOST);

			return caveat_new(d.code, d.text);
		}
	return NULL;
}

struct caveat *experiment_caveat(const struct findings *f)
{
	struct evaluation all = {.f = f, .plan = &f->run->header.plan};
	struct caveat *caveat = NULL;

	for (size_t i = 0; i < all.plan->n_phases && !caveat; i++)
		caveat = evaluation_actions_caveat(&all, i);
	caveat = caveat ? caveat : lapsed_fault_caveat(f, f->end_ns);
	return caveat ? caveat : arrivals_caveat(f);
}

struct caveat *run_until_caveat(const struct findings *f)
{
	struct caveat *caveat = NULL;

	for (size_t i = 0; i < f->run->header.plan.n_phases && !caveat; i++)
		caveat = evaluation_until_caveat(f, i);
	return caveat;
}

/* Outages that are longer than noise decide by themselves. */
static bool failure_may_be_noise(const struct findings *f, const struct expect_result *j,
				 size_t workload)
{
	const struct expect_plan *x = j->expect;
	const struct workload_finding *w = &f->workloads[workload];
	const struct scheduled_load *d = x->phase < 0 ? &w->run : &w->phases[x->phase];
	bool wants_fewer = expect_is(x, EXPECT_NEEDS_SCHEDULE) &&
			   j->is_upper_limit != expect_is(x, EXPECT_WANTS_MORE);

	return j->verdict == VERDICT_FAIL && wants_fewer && w->late_after_too_small &&
	       expectation_is_about(f, x, workload) && d->served < d->due &&
	       d->longest_ns <= 3 * w->steady_p99_ns;
}

void remark_add_noise(struct verdicts *v, const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t w = 0; w < plan->n_workloads; w++) {
		size_t i = 0;

		while (i < v->len && !failure_may_be_noise(f, &v->expect_result[i], w))
			i++;
		if (i < v->len)
			message_append(
				&v->remark, "; ",
				MESSAGE(NOTE_LATE_AFTER, plan->workloads[w].name,
					message_duration(
						plan->workloads[w].late_after_ns),
					message_duration(f->workloads[w].steady_p99_ns)));
	}
}

void evaluation_leave_out_stranded(struct evaluation *j)
{
	if (j->verdict != VERDICT_INCONCLUSIVE || j->plan->n_topics != 1 ||
	    !canary_is_stranded(j->f))
		return;
	caveat_free(j->caveat);
	j->caveat = NULL;
	j->observed = MESSAGE_PLAIN(HEALTH_CANARY_OUT);
	j->verdict = VERDICT_PASS;
	j->is_idle = true;
}
