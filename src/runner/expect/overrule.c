#include "runner/expect/overrule.h"

#include "base/mem.h"
#include "runner/analyse/coverage/coverage.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/expect/doubts.h"

/* One result, and what a rule may look at. */
struct overruling {
	const struct findings *f;
	const struct verdicts *v;
	const struct expect_result *result;
	unsigned rigour;
};

/* ---- of one expectation ---- */

static struct caveat *overrule_by_course(const struct overruling *o)
{
	struct evaluation j = evaluation_of(o->f, o->result->expect, false);

	if (o->result->needs_no_course)
		return NULL;
	/* Clients that are not served, and partitions that are down, are the reason why such a wait times out. */
	j.ignores_waits = o->result->verdict == VERDICT_FAIL &&
			  (expect_wants_service(j.x) ||
			   expect_is(j.x, EXPECT_OF_ALL_PARTITIONS));
	return evaluation_course_caveat(&j);
}

/* The missing records were not served, so they cannot undo a failure to serve. */
static bool result_rests_on_outcomes(const struct expect_result *r)
{
	if (r->verdict == VERDICT_FAIL)
		return expect_is(r->expect, EXPECT_OF_SERVICE) &&
		       !expect_wants_service(r->expect);
	return r->verdict == VERDICT_PASS
		       ? !expect_is(r->expect, EXPECT_OF_DESIGN | EXPECT_OF_REVIEW)
		       : r->code == CODE_NO_DEMAND;
}

static struct caveat *overrule_by_missing_outcomes(const struct overruling *o)
{
	struct evaluation j = evaluation_of(o->f, o->result->expect, false);

	for (size_t i = 0; result_rests_on_outcomes(o->result) && i < j.plan->n_workloads;
	     i++) {
		const struct workload_finding *w = &o->f->workloads[i];

		if (workload_lacks_outcomes(w, (struct span){j.from_ns, j.to_ns}))
			return caveat_new(
				CODE_PHASE_UNFINISHED,
				MESSAGE(NOTE_UNANSWERED, j.plan->workloads[i].name,
					evaluation_when(&j, w->unrecorded.from_ns)));
	}
	return NULL;
}

static struct caveat *overrule_by_accepted_finding(const struct overruling *o)
{
	struct doubt d = {0};

	if (o->result->is_accepted && !expect_is(o->result->expect, EXPECT_OF_DESIGN))
		d = findings_acceptance_doubt(o->f, expect_counts(o->result->expect));
	return d.code ? caveat_new(d.code, d.text) : NULL;
}

static struct caveat *overrule_by_own_until(const struct overruling *o)
{
	int phase = o->result->expect->phase;

	return phase < 0 ? NULL : evaluation_until_caveat(o->f, (size_t)phase);
}

static struct caveat *overrule_by_small_cluster(const struct overruling *o)
{
	return o->f->cluster_too_small
		       ? caveat_new(CODE_NOT_RUN, MESSAGE_PLAIN(CLUSTER_TOO_SMALL))
		       : NULL;
}

static struct caveat *overrule_by_overload(const struct overruling *o)
{
	return o->f->overloaded
		       ? caveat_new(CODE_OVERLOADED, MESSAGE_PLAIN(NOT_SERVED_BEFORE))
		       : NULL;
}

static struct caveat *overrule_by_no_traffic(const struct overruling *o)
{
	return findings_idle_ns(o->f)
		       ? caveat_new(CODE_NO_TRAFFIC, MESSAGE_PLAIN(NO_TRAFFIC))
		       : NULL;
}

static struct caveat *overrule_by_unserved_load(const struct overruling *o)
{
	if (!expect_wants_service(o->result->expect))
		return NULL;
	for (int phase = 0; plan_is_baseline(&o->f->run->header.plan, phase); phase++)
		if (verdicts_unserved(o->v, phase))
			return caveat_new(CODE_OVERLOADED,
					  MESSAGE_PLAIN(NOT_SERVED_BEFORE));
	return NULL;
}

static struct caveat *overrule_by_fence(const struct overruling *o)
{
	const struct timeline *t = &o->f->run->timeline;

	for (size_t i = 0; i < t->len; i++)
		if (fact_id(&t->at[i].fact) == FACT_OUTSIDE_BLOCKED)
			return caveat_new(
				CODE_PHASE_UNFINISHED,
				message_text(fact_value(&t->at[i].fact, "error")));
	return NULL;
}

/* ---- of a run that would pass ---- */

static struct caveat *overrule_by_experiment(const struct overruling *o)
{
	return experiment_caveat(o->f);
}

static struct caveat *overrule_by_unfinished_phase(const struct overruling *o)
{
	const struct plan *plan = &o->f->run->header.plan;

	for (size_t i = 0; i < plan->n_phases; i++)
		if (!phase_was_completed(&o->f->phases[i]))
			return caveat_new(CODE_PHASE_UNFINISHED,
					  MESSAGE(PHASE_NOT_COMPLETED,
						  message_phase_name(&plan->phases[i])));
	return NULL;
}

static struct caveat *overrule_by_any_until(const struct overruling *o)
{
	return run_until_caveat(o->f);
}

static struct caveat *overrule_by_nothing_judged(const struct overruling *o)
{
	for (size_t i = 0; i < o->v->len; i++)
		if (!o->v->expect_result[i].is_idle)
			return NULL;
	return caveat_new(CODE_HAD_NOTHING_TO_CHECK, o->v->expect_result[0].observed);
}

static struct caveat *overrule_by_coverage(const struct overruling *o)
{
	if (o->rigour & JUDGE_COMPLETE && coverage_next(o->f, COVERAGE_NOT_CHECKED, NULL))
		return caveat_new(CODE_INCOMPLETE, coverage_sentence(o->f));
	if (o->f->coverage && o->f->coverage->lost_track.en)
		return caveat_new(CODE_INCOMPLETE, o->f->coverage->lost_track);
	return NULL;
}

/* ---- the table ---- */

/* The results to which a rule applies. */
enum {
	OVER_PASS = 1 << VERDICT_PASS,
	OVER_FAIL = 1 << VERDICT_FAIL,
	OVER_INCONCLUSIVE = 1 << VERDICT_INCONCLUSIVE,
	OVER_ANY = OVER_PASS | OVER_FAIL | OVER_INCONCLUSIVE,
	/* a pass that rests on accepted findings */
	OVER_ACCEPTED = 1 << 3,
	/* Each result of a run that would pass. They get the reason, because the reports for CI consist of them. */
	OVER_PASSING_RUN = 1 << 4,
};

/* The rules apply from top to bottom, each to what those above have left. So a later one replaces the reason. */
static const struct overrule_row {
	/* why the result proves nothing; NULL: it stands */
	struct caveat *(*caveat)(const struct overruling *o);
	unsigned over;
	/* A failure of an expectation with one of these traits stands. */
	unsigned spared;
} overrule_rows[] = {
	/* A phase was cut off, or an action failed: `outage: 0` after a `kill` without effect says nothing. */
	{overrule_by_course, OVER_ANY, 0},
	/* The run was killed while records waited: `outage: 5s` would pass for an outage that had not ended. */
	{overrule_by_missing_outcomes, OVER_ANY, 0},
	/* An accepted finding may hide others, as when a client that may crash does not come back. */
	{overrule_by_accepted_finding, OVER_PASS | OVER_INCONCLUSIVE, 0},
	/* The phase timed out before the state that it waited for. */
	{overrule_by_own_until, OVER_PASS, 0},
	/* The cluster was only described, without load or faults. */
	{overrule_by_small_cluster, OVER_ANY, EXPECT_OF_DESIGN | EXPECT_OF_REVIEW},
	/* The run ended because its load was not served before the first fault. What was lost is lost all the same. */
	{overrule_by_overload, OVER_FAIL | OVER_INCONCLUSIVE | OVER_ACCEPTED,
	 EXPECT_ANY_LOAD},
	/* The application sent nothing. */
	{overrule_by_no_traffic, OVER_PASS | OVER_INCONCLUSIVE, 0},
	/* The load was not served before the first fault, so a later outage may have the same cause. */
	{overrule_by_unserved_load, OVER_FAIL, 0},
	/* kchaos has kept a service from a server that it needs. */
	{overrule_by_fence, OVER_ANY, 0},
	/* A run does not pass without its faults, ids, conditions and phases, also if no expectation is about them. */
	{overrule_by_experiment, OVER_PASSING_RUN, 0},
	{overrule_by_any_until, OVER_PASSING_RUN, 0},
	{overrule_by_unfinished_phase, OVER_PASSING_RUN, 0},
	/* No expectation had anything to judge. */
	{overrule_by_nothing_judged, OVER_PASSING_RUN, 0},
	/* The results of a reader were not found; or with `--complete`, anything was not checked. */
	{overrule_by_coverage, OVER_PASSING_RUN, 0},
};

/* Too few losses may be due to a run that ended early, so the failure of a lower limit is never spared. */
static bool overrule_applies(const struct overrule_row *row,
			     const struct expect_result *r, bool run_passes)
{
	if (r->verdict == VERDICT_FAIL && expect_is(r->expect, row->spared) &&
	    r->is_upper_limit)
		return false;
	return row->over & 1U << r->verdict ||
	       (row->over & OVER_ACCEPTED && r->is_accepted) ||
	       (row->over & OVER_PASSING_RUN && run_passes);
}

/* The rule sees all results as they were before it. A number stays, even if it proves nothing. */
static void overrule_apply(const struct overrule_row *row, struct verdicts *v,
			   const struct findings *f, unsigned rigour)
{
	struct caveat **caveats = xcalloc(v->len + 1, sizeof(struct caveat *));
	bool run_passes = verdicts_overall(v, f) == VERDICT_PASS;

	for (size_t i = 0; i < v->len; i++)
		if (overrule_applies(row, &v->expect_result[i], run_passes))
			caveats[i] = row->caveat(
				&(struct overruling){f, v, &v->expect_result[i], rigour});
	for (size_t i = 0; i < v->len; i++) {
		struct expect_result *r = &v->expect_result[i];

		if (!caveats[i])
			continue;
		r->verdict = VERDICT_INCONCLUSIVE;
		r->why = caveats[i]->text;
		r->code = caveats[i]->code;
		caveat_free(caveats[i]);
	}
	free(caveats);
}

void verdicts_overrule(struct verdicts *v, const struct findings *f, unsigned rigour)
{
	for (size_t i = 0; i < ARRAY_LEN(overrule_rows); i++)
		overrule_apply(&overrule_rows[i], v, f, rigour);
}
