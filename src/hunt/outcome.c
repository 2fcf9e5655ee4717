#include "hunt/outcome.h"

#include "base/mem.h"
#include "hunt/hunted_scenario.h"
#include "runner/analyse/subjects/application.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/headline.h"

#include <inttypes.h>

static struct hunt_failure hunt_failure_of(const struct findings *f,
					   const struct expect_plan *x)
{
	if (x->phase == (int)f->run->header.plan.n_phases - 1)
		return hunt_failure_named(FAILURE_RECOVERY, NULL);
	return hunt_failure_named(x->kind, params_text(&x->params, "workload", NULL));
}

const struct expect_result *hunt_failed_result(const struct findings *f,
					       const struct verdicts *v,
					       const struct hunt_failure *wanted)
{
	const struct expect_result *worst = NULL;

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];
		struct hunt_failure its = hunt_failure_of(f, j->expect);

		if (j->verdict == VERDICT_FAIL &&
		    (!*wanted->name || strcmp(wanted->name, its.name) == 0) &&
		    (!worst ||
		     failure_rank(j->expect->kind) < failure_rank(worst->expect->kind)))
			worst = j;
	}
	return worst;
}

static int episode_phase(const struct findings *f, const struct hunt_schedule *s,
			 size_t episode)
{
	return (int)f->run->header.plan.n_phases - 1 -
	       PHASES_PER_EPISODE * (int)(s->len - episode);
}

static bool phase_was_left_out(const struct findings *f, int phase)
{
	return phase >= 0 && f->phases[phase].ended_by == PHASE_END_LEFT_OUT;
}

/* It changed nothing, as when an earlier fault has stopped the node of its role. */
static bool action_missed(const struct action_finding *a)
{
	return a->failed && a->requested_ns == NEVER;
}

/* Only the episodes of the search are optional. A scenario that is being shrunk needs all its faults. */
static bool phase_missed_a_fault(const struct findings *f, int phase)
{
	bool has_missed = false;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->phase != phase || !a->failed)
			continue;
		if (!action_missed(a))
			return false;
		has_missed = true;
	}
	return has_missed && phase >= 0 && f->run->header.plan.phases[phase].is_optional;
}

void hunt_excuse_missed_faults(const struct findings *f, struct verdicts *v)
{
	size_t n = f->run->header.plan.n_phases;
	struct findings excused = *f;
	bool has_missed = false;

	excused.phases = xcalloc(n + 1, sizeof(*excused.phases));
	for (size_t i = 0; i < n; i++) {
		excused.phases[i] = f->phases[i];
		if (f->phases[i].ended_by == PHASE_END_UNTIL &&
		    phase_missed_a_fault(f, (int)i)) {
			excused.phases[i].ended_by = PHASE_END_LEFT_OUT;
			has_missed = true;
		}
	}
	if (has_missed) {
		verdicts_release(v);
		verdicts_make(v, &excused, 0);
	}
	free(excused.phases);
}

/* -1: the time is unknown. */
static int episode_at(const struct findings *f, const struct hunt_schedule *s,
		      int64_t at_ns)
{
	int found = 0;

	for (size_t i = 1; i < s->len; i++) {
		int phase = episode_phase(f, s, i);

		if (f->phases[phase].begun && f->phases[phase].begin_ns <= at_ns &&
		    !phase_was_left_out(f, phase))
			found = (int)i;
	}
	return at_ns == NEVER || !s->len ? -1 : found;
}

static bool episode_was_injected(const struct findings *f, int phase)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].phase == phase && f->actions[i].failed)
			return false;
	return f->phases[phase].ended && !phase_was_left_out(f, phase);
}

/* The first phase of an episode whose wait has timed out; -1: none. */
static int hunt_unrecovered_phase(const struct findings *f, const struct hunt_schedule *s)
{
	for (int i = episode_phase(f, s, 0); i < episode_phase(f, s, s->len); i++)
		if (f->phases[i].ended && f->phases[i].ended_by == PHASE_END_TIMEOUT)
			return i;
	return -1;
}

static bool damage_is_expected(const struct plan *p, const struct damaged_records *d,
			       const struct expect_plan *x)
{
	const char *workload = params_text(&x->params, "workload", NULL);

	return d->kind == expect_counts(x) && d->workload < p->n_workloads &&
	       (!workload || strcmp(p->workloads[d->workload].name, workload) == 0);
}

/* A record may be sent a moment before the fault that damages it. NEVER: unknown. */
static int64_t damage_begin_ns(const struct findings *f, const struct damaged_records *d)
{
	return span_ns(d->when) < f->end_ns - f->begin_ns
		       ? ns_min(d->when.from_ns + NS_PER_S, d->when.to_ns)
		       : NEVER;
}

/* One of the episode that has the most; of equal ones, the earliest. */
static const struct damaged_records *hunt_worst_damage(const struct findings *f,
						       const struct hunt_schedule *s,
						       const struct expect_plan *x)
{
	/* The first place is for an unknown time. */
	const struct damaged_records *of[EPISODES_MAX + 1] = {0};
	uint64_t counts[EPISODES_MAX + 1] = {0};
	size_t worst = 1;

	for (const struct damaged_records *d = f->damaged.at;
	     d < f->damaged.at + f->damaged.len; d++)
		if (damage_is_expected(&f->run->header.plan, d, x)) {
			int at = episode_at(f, s, damage_begin_ns(f, d)) + 1;

			counts[at] += d->count;
			of[at] = of[at] ? of[at] : d;
		}
	for (size_t i = 2; i <= s->len; i++)
		worst = counts[i] > counts[worst] ? i : worst;
	return of[worst] ? of[worst] : of[0];
}

static int64_t hunt_damage_ns(const struct findings *f, const struct hunt_schedule *s,
			      const struct expect_plan *x)
{
	const struct damaged_records *d = hunt_worst_damage(f, s, x);
	int phase = x->phase >= 0 ? x->phase : hunt_unrecovered_phase(f, s);

	if (d)
		return damage_begin_ns(f, d);
	for (size_t i = 0; x->phase < 0 && i < f->n_exits; i++)
		if (f->exits[i].at_ns >= f->begin_ns)
			return f->exits[i].at_ns;
	return phase >= 0 ? f->phases[phase].begin_ns : NEVER;
}

/* The workload, or with NULL the first one, and the producers of what it reads. */
static uint64_t hunt_involved_with(const struct ynode *root, const struct plan *p,
				   const struct workload_plan *w)
{
	const char *reads;
	uint64_t bits;

	if (!w && p->n_workloads)
		w = p->workloads;
	if (!w)
		return 0;
	bits = hunted_workload_bit(root, w->name);
	reads = w->kind == WORKLOAD_CONSUME ? w->topic : w->source;
	for (size_t i = 0; reads && i < p->n_workloads; i++)
		if (p->workloads[i].kind == WORKLOAD_PRODUCE &&
		    strcmp(p->workloads[i].topic, reads) == 0)
			bits |= hunted_workload_bit(root, p->workloads[i].name);
	return bits;
}

/* NULL: the expectation names none. */
static const struct workload_plan *hunt_damaged_workload(const struct findings *f,
							 const struct hunt_schedule *s,
							 const struct expect_plan *x)
{
	const struct plan *p = &f->run->header.plan;
	const struct damaged_records *d = hunt_worst_damage(f, s, x);

	return d ? &p->workloads[d->workload]
		 : plan_workload(p, params_text(&x->params, "workload", ""));
}

/* NULL: each has come back. */
static const struct workload_plan *hunt_absent_workload(const struct findings *f)
{
	for (struct subject s = {0}; subject_next(f, &s);)
		if (s.kind == SUBJECT_WORKLOAD && subject_unended_outage(f, &s).is_open)
			return &f->run->header.plan.workloads[s.workload];
	return NULL;
}

/* An expectation hides no failure if it has no subject, as `aborted_visible` without an abort, or its episode does not count. */
static bool hunt_is_decided(const struct findings *f, const struct verdicts *v)
{
	bool has_held = false;

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->verdict == VERDICT_INCONCLUSIVE &&
		    j->code != CODE_HAD_NOTHING_TO_CHECK &&
		    !phase_was_left_out(f, j->expect->phase) &&
		    !phase_missed_a_fault(f, j->expect->phase))
			return false;
		has_held |= j->verdict == VERDICT_PASS && !j->is_idle;
	}
	return has_held && f->run->ended;
}

/* Else an action that failed, or this machine, may be why the wait of the phase has timed out. */
static bool hunt_blames_cluster(const struct findings *f, int phase)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].failed && !action_missed(&f->actions[i]) &&
		    f->actions[i].phase <= phase &&
		    f->actions[i].phase > phase - PHASES_PER_EPISODE)
			return false;
	return !f->overloaded;
}

struct hunt_outcome hunt_outcome_of(const struct ynode *root,
				    const struct hunt_schedule *s,
				    const struct findings *f, const struct verdicts *v)
{
	const struct expect_result *j = hunt_failed_result(f, v, &s->failure);
	const struct plan *p = &f->run->header.plan;
	struct hunt_outcome o = {.result = HUNT_FAILED};
	int unrecovered = hunt_unrecovered_phase(f, s);

	for (size_t i = 0; i < s->len; i++) {
		o.was_injected[i] = episode_was_injected(f, episode_phase(f, s, i));
		o.was_left_out[i] = phase_was_left_out(f, episode_phase(f, s, i));
		o.not_reached += unrecovered >= 0 &&
				 !f->phases[episode_phase(f, s, i)].begun;
	}
	if (j) {
		o.failure = hunt_failure_of(f, j->expect);
		o.episode = episode_at(f, s, hunt_damage_ns(f, s, j->expect));
		o.involved = hunt_involved_with(root, p,
						hunt_damaged_workload(f, s, j->expect));
	} else if (unrecovered >= 0 && !*s->failure.name &&
		   until_is_assumed(&p->phases[unrecovered].until)) {
		o.result = hunt_blames_cluster(f, unrecovered) ? HUNT_FAILED
							       : HUNT_UNDECIDED;
		o.failure = hunt_failure_named(FAILURE_RECOVERY, NULL);
		o.episode = episode_at(f, s, f->phases[unrecovered].begin_ns);
		o.involved = hunt_involved_with(root, p, hunt_absent_workload(f));
	} else {
		o.result = hunt_is_decided(f, v) ? HUNT_HELD : HUNT_UNDECIDED;
	}
	return o;
}

/* "writer, reader"; none: each has come back. */
static struct message hunt_absent_names(const struct findings *f)
{
	struct message names = MESSAGE_NONE;

	for (struct subject s = {0}; subject_next(f, &s);)
		if (subject_unended_outage(f, &s).is_open)
			message_append(&names, ", ", subject_name(f, &s));
	return names;
}

struct message hunt_failure_sentence(const struct hunt_space *space,
				     const struct findings *f, const struct verdicts *v,
				     const struct hunt_failure *failure)
{
	const struct expect_result *j = hunt_failed_result(f, v, failure);
	struct message absent, m;

	if (j && !hunt_failure_is_recovery(failure))
		return failure_sentence(f, j);
	absent = hunt_absent_names(f);
	m = message_textf("%s did not recover within %g s after all faults were reverted",
			  absent.en ? absent.en : "the cluster or a client",
			  ns_to_s(space->recovery_ns));
	if (j && !absent.en)
		message_append(&m, ": ", failure_sentence(f, j));
	return m;
}

void hunt_list_warnings(const struct findings *f, size_t run, struct text_list *out)
{
	uint64_t lost = subject_of_producers(f, NULL).tally.lost;

	if (lost)
		*GROW(out->items, out->len) = xasprintf(
			"run %zu: %" PRIu64
			" acknowledged record%s lost, which the scenario does not forbid; add `lost: 0` to hunt for that",
			run, lost, lost == 1 ? " was" : "s were");
	for (struct subject s = {0}; subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++) {
			const struct client_problem *p = &s.client->problems[i];
			char *line;

			if (!p->count || problem_acceptance(f, s.client, p))
				continue;
			line = xasprintf("run %zu, %s: %s", run, s.client->name.en,
					 p->text.en);
			text_list_add(out, line);
			free(line);
		}
}

void hunt_list_obstacles(const struct findings *f, struct text_list *out)
{
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (phase_was_left_out(f, (int)i)) {
			const char *why = fact_value(f->phases[i].end_fact, "why");

			if (!text_list_has(out, why))
				text_list_add(out, why);
		}
}
