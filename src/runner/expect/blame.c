/* blame.c - is a run inconclusive only because of the machine? `--retry` repeats such a run. */
#include "base/mem.h"
#include "runner/analyse/cluster/machine.h"
#include "runner/expect/doubts.h"

/* If a run ended in its warm-up, the load of the machine is taken from this time before the end. */
#define WARMUP_END_NS (10 * NS_PER_S)

static bool machine_was_busy_in_phase(const struct findings *f, int phase)
{
	return machine_load_in(f, phase < 0 ? f->begin_ns : f->phases[phase].begin_ns,
			       phase < 0 ? f->end_ns : f->phases[phase].end_ns)
		.is_busy;
}

/* Where the load was not served before the first fault: in a phase, or in the warm-up. */
static bool machine_caused_overload(const struct verdicts *v, const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	for (int i = 0; i < (int)plan->n_phases && f->phases[i].begun; i++)
		if (verdicts_unserved(v, i))
			return machine_was_busy_in_phase(f, i);
	return f->overloaded &&
	       machine_load_in(f, f->overloaded_ns - WARMUP_END_NS, f->overloaded_ns)
		       .is_busy;
}

static bool machine_caused(const struct verdicts *v, const struct findings *f,
			   const struct expect_result *j)
{
	if (j->code == CODE_OVERLOADED)
		return machine_caused_overload(v, f);
	if (j->code == CODE_GENERATOR_LAGGED)
		return machine_was_busy_in_phase(f, j->expect->phase);
	return j->code == CODE_MACHINE_BUSY || j->code == CODE_OBSERVER_GAP;
}

/* Did the run first leave its scenario because kchaos got no answer, and not because of what the cluster did? */
static bool run_had_own_mishap(const struct findings *f)
{
	static const enum code own[] = {CODE_STATE_UNKNOWN, CODE_ENGINE_GONE,
					CODE_ENGINE_GARBLED, CODE_NO_RESOURCE};
	const struct action_finding *a = f->actions, *end = f->actions + f->n_actions;
	bool is_own = false;

	while (a < end && !a->failed)
		a++;
	for (size_t i = 0; a < end && a->code && i < ARRAY_LEN(own); i++)
		is_own |= strcmp(a->code, code_text(own[i])) == 0;
	for (int i = 0; is_own && i < a->phase; i++) {
		struct caveat *earlier = evaluation_until_caveat(f, (size_t)i);

		is_own = !earlier;
		caveat_free(earlier);
	}
	return is_own;
}

bool verdicts_blame_machine(const struct verdicts *v, const struct findings *f)
{
	struct caveat *other;
	bool does;

	if (v->overall != VERDICT_INCONCLUSIVE || v->len == 0)
		return false;
	if (f->n_actions && run_had_own_mishap(f))
		return true;
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict != VERDICT_PASS &&
		    !machine_caused(v, f, &v->expect_result[i]))
			return false;
	if (f->overloaded)
		return machine_caused_overload(v, f);
	other = experiment_caveat(f);
	does = !other;
	caveat_free(other);
	return does;
}
