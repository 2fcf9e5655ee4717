#include "runner/expect/verdict.h"

#include "base/mem.h"
#include "runner/expect/culprits.h"
#include "runner/expect/doubts.h"
#include "runner/expect/early_failure.h"
#include "runner/expect/overrule.h"
#include "runner/expect/sentence.h"

const char *verdict_name(enum verdict v)
{
	switch (v) {
	case VERDICT_PASS: return "pass";
	case VERDICT_FAIL: return "fail";
	case VERDICT_INCONCLUSIVE: break;
	}
	return "inconclusive";
}

int verdict_exit_code(enum verdict v)
{
	switch (v) {
	case VERDICT_PASS: return 0;
	case VERDICT_FAIL: return 1;
	case VERDICT_INCONCLUSIVE: break;
	}
	return 4;
}

/* A stored run may name an expectation that this release does not know. */
static void evaluate_unknown(struct evaluation *j, struct message *expected)
{
	*expected = message_text(j->x->text ? j->x->text : j->x->kind);
	evaluation_add_caveat(
		j, caveat_new(CODE_NOT_MEASURED, MESSAGE(NOT_EVALUATED, j->x->kind)));
}

static bool evaluation_failed_early(struct evaluation *j, const struct expect_row *row)
{
	struct caveat *caveat = evaluation_course_caveat(j);
	bool has_left_course = caveat != NULL;

	caveat_free(caveat);
	return has_left_course && evaluation_take_early_failure(j, row);
}

static void evaluate_expectation(struct expect_result *out, const struct findings *f,
				 const struct expect_plan *x, bool strict)
{
	const struct expect_row *row = expect_row_find(x->kind);
	struct evaluation j = evaluation_of(f, x, strict);

	(row ? row->evaluate : evaluate_unknown)(&j, &out->expected);
	if (!j.any)
		evaluation_add_caveat(&j, caveat_new(CODE_NOT_MEASURED,
						     MESSAGE_PLAIN(NO_WORKLOAD_MATCHES)));
	out->needs_no_course = !row || row->traits & EXPECT_OWN_SCOPE ||
			       evaluation_failed_early(&j, row);
	out->expect = x;
	out->verdict = j.verdict;
	out->close = j.close;
	out->is_idle = j.is_idle;
	out->is_accepted = j.is_accepted;
	out->observed = j.observed;
	out->output = j.output;
	out->brief = j.brief;
	out->value = j.value;
	out->bar = j.bar;
	out->limit = j.limit;
	out->is_upper_limit = j.at_most;
	if (j.caveat) {
		out->why = j.caveat->text;
		out->code = j.caveat->code;
	}
	caveat_free(j.caveat);
}

enum verdict expectation_verdict_of_workload(const struct findings *f,
					     const struct expect_plan *x, size_t workload)
{
	const struct expect_row *row = expect_row_find(x->kind);
	struct expect_plan alone = {.kind = x->kind, .phase = x->phase};
	struct evaluation j = evaluation_of(f, &alone, false);
	struct message expected = MESSAGE_NONE;

	for (size_t i = 0; i < x->params.len; i++)
		params_set(&alone.params, x->params.item[i].name, x->params.item[i].text,
			   x->params.item[i].num);
	params_set(&alone.params, "workload", j.plan->workloads[workload].name, 0);
	(row ? row->evaluate : evaluate_unknown)(&j, &expected);
	evaluation_release(&j);
	params_release(&alone.params);
	return j.any ? j.verdict : VERDICT_INCONCLUSIVE;
}

enum verdict verdicts_overall(const struct verdicts *v, const struct findings *f)
{
	enum verdict worst = v->len && !f->overloaded ? VERDICT_PASS
						      : VERDICT_INCONCLUSIVE;

	for (size_t i = 0; i < v->len && worst != VERDICT_FAIL; i++)
		if (v->expect_result[i].verdict != VERDICT_PASS)
			worst = v->expect_result[i].verdict;
	return worst;
}

/* "0 records lost" before the verification, or "no outage" in a phase that did not start, would be an invention. */
static bool result_was_not_recorded(const struct expect_result *r,
				    const struct findings *f)
{
	int phase = r->expect->phase;

	if (!f->ended_early || r->verdict != VERDICT_INCONCLUSIVE ||
	    expect_is(r->expect, EXPECT_OF_DESIGN))
		return false;
	if (phase >= 0 && !f->phases[phase].begun)
		return true;
	/* These are about the state at the end of the phase. */
	if (phase >= 0 && !phase_was_completed(&f->phases[phase]) &&
	    expect_is(r->expect,
		      EXPECT_OF_QUORUM | EXPECT_OF_ISR_SIZE | EXPECT_OF_LEADERS))
		return true;
	return r->value == 0 && (phase < 0 || r->code == CODE_PHASE_UNFINISHED);
}

static void result_finish(struct expect_result *r, const struct findings *f)
{
	if (r->verdict != VERDICT_PASS)
		r->is_idle = r->is_accepted = false;
	if (result_was_not_recorded(r, f))
		r->observed = MESSAGE_PLAIN(NOTHING_COUNTS);
}

void verdicts_make(struct verdicts *v, const struct findings *f, unsigned rigour)
{
	const struct plan *plan = &f->run->header.plan;

	*v = (struct verdicts){.len = plan->n_expects};
	v->expect_result = xcalloc(v->len + 1, sizeof(*v->expect_result));
	for (size_t i = 0; i < v->len; i++)
		evaluate_expectation(&v->expect_result[i], f, &plan->expects[i],
				     rigour & JUDGE_STRICT);
	verdicts_overrule(v, f, rigour);
	for (size_t i = 0; i < v->len; i++)
		result_finish(&v->expect_result[i], f);
	v->overall = verdicts_overall(v, f);
	summary_make(v, f);
	verdicts_add_sentence(v, f);
}

const struct expect_result *verdicts_design_failure(const struct verdicts *v)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict == VERDICT_FAIL &&
		    expect_is(v->expect_result[i].expect, EXPECT_OF_DESIGN))
			return &v->expect_result[i];
	return NULL;
}

bool expect_wants_service(const struct expect_plan *x)
{
	return expect_is(x, EXPECT_OF_SERVICE) &&
	       !params_get(&x->params,
			   expect_is(x, EXPECT_WANTS_MORE) ? "at_most" : "at_least");
}

const struct expect_result *verdicts_unserved(const struct verdicts *v, int phase)
{
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->expect->phase == phase && expect_wants_service(j->expect) &&
		    (j->verdict == VERDICT_FAIL || j->code == CODE_GENERATOR_LAGGED ||
		     j->code == CODE_OVERLOADED))
			return j;
	}
	return NULL;
}

void verdicts_release(struct verdicts *v)
{
	summary_release(&v->summary);
	free(v->expect_result);
	*v = (struct verdicts){0};
}
