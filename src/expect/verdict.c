#include "expect/verdict.h"

#include "analyse/application/application.h"
#include "analyse/application/subject.h"
#include "analyse/cluster/ailments.h"
#include "analyse/cluster/machine.h"
#include "analyse/coverage/coverage.h"
#include "analyse/findings/phase_name.h"
#include "base/mem.h"
#include "base/str.h"
#include "expect/accepted.h"
#include "expect/doubts.h"
#include "expect/headline.h"
#include "expect/left_out.h"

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

/* Who judges what, by the names of expect_rows. */
static const struct family {
	const char *kind;
	family_fn *evaluate;
	bool own_caveats; /* checks the scope itself */
			  /* If such a part exceeds an upper limit, so does the whole. */
	enum { NO_PARTS, BY_PHASE, BY_TIME } parts;
} families[] = {
	{"available", evaluate_availability, false, NO_PARTS},
	{"outage", evaluate_outage, false, BY_TIME},
	{"latency", evaluate_latency, false, NO_PARTS},
	{"throughput", evaluate_throughput, false, NO_PARTS},
	{"quorum", evaluate_quorum, false, NO_PARTS},
	{"controller_changes", evaluate_controller_changes, false, BY_TIME},
	{"stale_controller", evaluate_stale_controller, false, BY_PHASE},
	{"exited", evaluate_exited, true, NO_PARTS},
	{"dual_writes", evaluate_dual_writes, true, NO_PARTS},
	{"recovered", evaluate_recovered, true, NO_PARTS},
	{"isr", evaluate_isr, false, NO_PARTS},
	{"leaders", evaluate_leaders, false, NO_PARTS},
	{"partitions", evaluate_partitions, false, BY_TIME},
	{"survives", evaluate_survives, true, NO_PARTS},
	{HEALTHY, evaluate_healthy, true, NO_PARTS},
	{"lost", evaluate_count, true, NO_PARTS},
	{"duplicated", evaluate_count, true, NO_PARTS},
	{"reordered", evaluate_count, true, NO_PARTS},
	{"unaccounted", evaluate_count, true, NO_PARTS},
	{"torn_transactions", evaluate_count, true, NO_PARTS},
	{"aborted_visible", evaluate_count, true, NO_PARTS},
	{"not_exactly_once", evaluate_count, true, NO_PARTS},
	{"replicas", evaluate_replicas, true, NO_PARTS},
	{"command", evaluate_command, true, NO_PARTS},
	{"redelivered", evaluate_group, false, BY_PHASE},
	{"rebalances", evaluate_group, false, BY_PHASE},
	{"failed_commits", evaluate_group, false, BY_PHASE},
	{"lag", evaluate_lag, false, BY_TIME},
	{"stalled", evaluate_stalled, false, BY_TIME},
	{"rejected", evaluate_rejected, false, BY_PHASE},
	{"skipped", evaluate_skipped, true, NO_PARTS},
	{"isr_changes", evaluate_isr_changes, false, BY_TIME},
};

static const struct family *family_of(const char *kind)
{
	for (size_t i = 0; i < ARRAY_LEN(families); i++)
		if (strcmp(families[i].kind, kind) == 0)
			return &families[i];
	return NULL;
}

/* A number is shown even if it proves nothing. */
static void verdict_set_inconclusive(struct evaluation *j, struct caveat *d)
{
	j->verdict = VERDICT_INCONCLUSIVE;
	caveat_free(j->caveat);
	j->caveat = d;
}

static struct caveat *evaluation_earlier_until_caveat(const struct evaluation *j)
{
	size_t end = j->x->phase < 0 ? j->plan->n_phases : (size_t)j->x->phase + 1;
	struct caveat *caveat = NULL;

	for (size_t i = 0; !caveat && i + 1 < end; i++)
		if (until_is_assumed(&j->plan->phases[i].until))
			caveat = evaluation_until_caveat(j->f, i);
	return caveat;
}

static struct caveat *evaluation_course_caveat(const struct evaluation *j)
{
	struct caveat *caveat = evaluation_scope_caveat(j);

	caveat = caveat ? caveat : lapsed_fault_caveat(j->f, j->to_ns);
	return caveat ? caveat : evaluation_earlier_until_caveat(j);
}

static void evaluation_release(struct evaluation *j)
{
	message_release(&j->observed);
	message_release(&j->brief);
	caveat_free(j->caveat);
}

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
static bool evaluation_narrow(struct evaluation *j, const struct family *family)
{
	int phase = j->x->phase;
	int64_t until_ns = family->parts == BY_TIME && j->f->phases[phase].ended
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

/* For a limit that was exceeded while the run still went as planned: takes that reading. */
static bool evaluation_take_early_failure(struct evaluation *j,
					  const struct family *family)
{
	const struct expect_plan *whole = j->x;
	struct expect_plan x = *whole;

	if (family->parts == NO_PARTS ||
	    strcmp(params_text(&x.params, "at", ""), "end") == 0)
		return false;
	for (x.phase = 0; x.phase < (int)j->plan->n_phases; x.phase++) {
		struct evaluation part = {.f = j->f,
					  .plan = j->plan,
					  .x = &x,
					  .strict = j->strict,
					  .from_ns = j->f->phases[x.phase].begin_ns,
					  .to_ns = j->f->phases[x.phase].end_ns};
		struct message expected = MESSAGE_NONE;

		if ((whole->phase < 0 || whole->phase == x.phase) &&
		    evaluation_narrow(&part, family))
			family->evaluate(&part, &expected);
		message_release(&expected);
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

static void evaluate_family(struct evaluation *j, struct expect_result *out)
{
	const struct family *family = family_of(j->x->kind);
	struct caveat *caveat;

	if (!family) {
		out->expected = message_text(j->x->text ? j->x->text : j->x->kind);
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_MEASURED,
				      MESSAGE(NOT_EVALUATED, message_text(j->x->kind))));
		return;
	}
	family->evaluate(j, &out->expected);
	if (!j->any)
		evaluation_add_caveat(j, caveat_new(CODE_NOT_MEASURED,
						    MESSAGE_PLAIN(NO_WORKLOAD_MATCHES)));
	caveat = family->own_caveats ? evaluation_accepted_caveat(j)
				     : evaluation_course_caveat(j);
	if (!caveat && j->verdict == VERDICT_PASS && j->x->phase >= 0)
		caveat = evaluation_until_caveat(j->f, (size_t)j->x->phase);
	if (caveat && evaluation_take_early_failure(j, family))
		caveat_free(caveat);
	else if (caveat)
		verdict_set_inconclusive(j, caveat);
}

/* It stands however the load was served, and it explains other failures. */
static bool is_design_failure(const struct expect_plan *x, enum verdict v)
{
	return v == VERDICT_FAIL && strcmp(x->kind, "survives") == 0;
}

/* No slowness explains it, so it stands also if the load was not served. */
static bool is_failure_under_any_load(const struct expect_plan *x, enum verdict v)
{
	return is_design_failure(x, v) ||
	       (v == VERDICT_FAIL &&
		((strcmp(x->kind, "lost") == 0 && !params_get(&x->params, "at_least")) ||
		 strcmp(x->kind, "exited") == 0 || strcmp(x->kind, "command") == 0));
}

/* Records that stayed behind on removed brokers say nothing about the cluster. The account names them. */
static void evaluation_excuse_canary(struct evaluation *j)
{
	if (j->verdict != VERDICT_INCONCLUSIVE || j->plan->n_topics != 1 ||
	    !canary_is_stranded(j->f) ||
	    (strcmp(j->x->kind, "lost") != 0 && strcmp(j->x->kind, "skipped") != 0))
		return;
	caveat_free(j->caveat);
	message_release(&j->observed);
	j->caveat = NULL;
	j->observed = MESSAGE_PLAIN(HEALTH_CANARY_OUT);
	j->verdict = VERDICT_PASS;
	j->is_idle = true;
}

static void evaluate_expectation(struct expect_result *out, const struct findings *f,
				 const struct expect_plan *x, bool strict)
{
	struct evaluation j = {.f = f,
			       .plan = &f->run->header.plan,
			       .x = x,
			       .strict = strict,
			       .from_ns = f->begin_ns,
			       .to_ns = f->end_ns};

	if (x->phase >= 0) {
		j.from_ns = f->phases[x->phase].begin_ns;
		j.to_ns = f->phases[x->phase].end_ns;
	}
	out->expect = x;
	evaluate_family(&j, out);
	evaluation_excuse_canary(&j);
	if (f->cluster_too_small && !is_design_failure(x, j.verdict))
		verdict_set_inconclusive(
			&j, caveat_new(CODE_NOT_RUN, MESSAGE_PLAIN(CLUSTER_TOO_SMALL)));
	if (f->overloaded && (j.verdict != VERDICT_PASS || j.is_accepted) &&
	    !is_failure_under_any_load(x, j.verdict))
		verdict_set_inconclusive(
			&j,
			caveat_new(CODE_OVERLOADED, MESSAGE_PLAIN(NOT_SERVED_BEFORE)));
	if (findings_idle_ns(f) && j.verdict != VERDICT_FAIL)
		verdict_set_inconclusive(
			&j, caveat_new(CODE_NO_TRAFFIC, MESSAGE_PLAIN(NO_TRAFFIC)));
	out->verdict = j.verdict;
	out->close = j.close;
	out->is_idle = j.is_idle && j.verdict == VERDICT_PASS;
	out->is_accepted = j.is_accepted && j.verdict == VERDICT_PASS;
	out->observed = j.observed;
	out->output = j.output;
	out->brief = j.brief;
	out->value = j.value;
	out->limit = j.limit;
	out->is_upper_limit = j.at_most;
	if (j.caveat) {
		out->why = message_copy(&j.caveat->text);
		out->code = j.caveat->code;
	}
	caveat_free(j.caveat);
}

static size_t verdicts_count(const struct verdicts *v, enum verdict which)
{
	size_t n = 0;

	for (size_t i = 0; i < v->len; i++)
		n += v->expect_result[i].verdict == which;
	return n;
}

static const struct expect_result *verdicts_find_first(const struct verdicts *v,
						       enum verdict which)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict == which)
			return &v->expect_result[i];
	return NULL;
}

const struct expect_result *verdicts_design_failure(const struct verdicts *v)
{
	for (size_t i = 0; i < v->len; i++)
		if (is_design_failure(v->expect_result[i].expect,
				      v->expect_result[i].verdict))
			return &v->expect_result[i];
	return NULL;
}

static size_t verdicts_count_close(const struct verdicts *v)
{
	size_t n = 0;

	for (size_t i = 0; i < v->len; i++)
		n += v->expect_result[i].close;
	return n;
}

static size_t verdicts_count_idle(const struct verdicts *v)
{
	size_t n = 0;

	for (size_t i = 0; i < v->len; i++)
		n += v->expect_result[i].is_idle;
	return n;
}

static struct message sentence_of_held(const struct verdicts *v)
{
	size_t held = v->len - verdicts_count_idle(v);
	struct message m, idle = MESSAGE_NONE;

	for (size_t i = 0; i < v->len; i++)
		held -= v->expect_result[i].is_accepted;
	if (!held)
		m = MESSAGE_PLAIN(ACCEPTED_ONLY);
	else if (verdicts_count_close(v))
		m = MESSAGE(SENTENCE_CLOSE, message_number(held),
			    message_number(verdicts_count_close(v)));
	else if (held < v->len)
		m = MESSAGE(PAGE_HOLDING, message_number(held));
	else if (held == 1)
		m = MESSAGE(SENTENCE_ONE, message_copy(&v->expect_result[0].observed));
	else
		m = held == 2 ? MESSAGE_PLAIN(SENTENCE_BOTH)
			      : MESSAGE(SENTENCE_ALL, message_number(held));
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].is_idle)
			message_append(
				&idle, ", ",
				message_textf("`%s`", v->expect_result[i].expect->kind));
	return idle.en ? MESSAGE(COVERAGE_IDLE, m, idle) : m;
}

/* None: everything was checked. */
static struct message sentence_of_unchecked(const struct findings *f)
{
	enum { UNCHECKED_SHOWN = 3 };
	struct message all = coverage_unchecked(f, UNCHECKED_SHOWN);

	return all.en ? MESSAGE(NOT_CHECKED, all) : all;
}

/* "up to topic orders; not checked: ...; all 3 expectations hold". Without such a topic, what holds comes first. */
static struct message sentence_of_pass(const struct verdicts *v, const struct findings *f)
{
	struct message m = coverage_boundary(f), unchecked = sentence_of_unchecked(f);
	bool has_boundary = m.en != NULL;

	if (!has_boundary)
		m = sentence_of_held(v);
	if (f->health)
		message_append(&m, "; ", health_turnover_text(f->health));
	if (unchecked.en)
		message_append(&m, "; ", unchecked);
	if (has_boundary)
		message_append(&m, "; ", sentence_of_held(v));
	return m;
}

/* What was seen instead of a load that is served: the run recorded it as text, of which an expectation that did not
 * hold is made anew, in both languages. */
static struct message overload_message(const struct verdicts *v, const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	for (int i = 0; i < (int)plan->n_phases; i++) {
		const struct expect_result *j = verdicts_unserved(v, i);
		struct message m;

		if (!j)
			continue;
		m = message_unserved(f, i, j);
		if (str_starts(f->overloaded, m.en)) {
			message_append(&m, "",
				       message_recorded(f->overloaded + strlen(m.en)));
			return m;
		}
		message_release(&m);
	}
	return message_recorded(f->overloaded);
}

/* Sets the remark and the fix of a run that ended early. */
static struct message sentence_of(struct verdicts *v, const struct findings *f)
{
	const struct expect_result *j = verdicts_find_first(v, v->overall);

	if (v->overall == VERDICT_FAIL)
		return headline_of_failures(v, f);
	if (f->overloaded) {
		v->remark = overload_message(v, f);
		v->fix = MESSAGE_PLAIN(FIX_OVERLOADED);
		return MESSAGE(SENTENCE_OVERLOADED,
			       message_text(code_text(CODE_OVERLOADED)));
	}
	if (findings_idle_ns(f)) {
		v->fix = MESSAGE_PLAIN(FIX_NO_TRAFFIC);
		return MESSAGE(SENTENCE_NO_TRAFFIC,
			       message_units("%.0f s", ns_to_s(findings_idle_ns(f))),
			       message_text(code_text(CODE_NO_TRAFFIC)));
	}
	if (v->len == 0)
		return MESSAGE_PLAIN(SENTENCE_NONE);
	if (v->overall == VERDICT_INCONCLUSIVE)
		return MESSAGE(SENTENCE_INCONCLUSIVE, message_copy(&j->why),
			       message_text(code_text(j->code)));
	return sentence_of_pass(v, f);
}

/* The verdict says nothing about a service that was not started, or that lacked what the old Kafka had. */
static void sentence_add_left_out(struct message *sentence, const struct findings *f)
{
	struct message left_out = left_out_sentence(&f->run->header.topology);
	struct message broken = may_break_sentence(&f->run->header.replacement);

	if (f->run->header.plan.n_programs && findings_lack_traffic(f))
		message_append(sentence, "; ", MESSAGE_PLAIN(WATCH_NO_TOPIC));
	if (broken.en)
		message_append(sentence, "; ", broken);
	if (left_out.en)
		message_append(sentence, "; ", left_out);
}

static void sentence_add_left_out_phases(struct message *sentence,
					 const struct findings *f)
{
	size_t n = 0;

	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		n += f->phases[i].ended_by == PHASE_END_LEFT_OUT;
	if (n)
		message_append(sentence, "; ",
			       MESSAGE(SENTENCE_PHASES_LEFT_OUT, message_number(n)));
}

/* A PASS is no plain one if something was found or not tried. */
static void sentence_add_checklist(struct message *sentence, const struct findings *f)
{
	const struct application *a = subject_of_capture(f).application;
	size_t warnings = 0, untried = 0;

	if (!a) {
		sentence_add_left_out_phases(sentence, f);
		return;
	}
	for (struct subject s = {0}; subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++)
			warnings += !problem_acceptance(f, s.client,
							&s.client->problems[i]);
	for (size_t i = 0; i < a->n_checklist; i++)
		untried += a->checklist[i].state == BUG_NOT_TRIED;
	if (warnings)
		message_append(sentence, "; ",
			       MESSAGE(SENTENCE_WARNINGS, message_number(warnings)));
	if (untried)
		message_append(sentence, "; ",
			       MESSAGE(SENTENCE_TRIED,
				       message_number(a->n_checklist - untried),
				       message_number(a->n_checklist)));
}

/* Does it only require that the load is served in time? */
static bool wants_service(const struct expect_plan *x)
{
	static const char *const least[] = {"available", "throughput"};
	static const char *const most[] = {"outage", "latency"};

	for (size_t i = 0; i < ARRAY_LEN(least); i++)
		if (strcmp(x->kind, least[i]) == 0)
			return !params_get(&x->params, "at_most");
	for (size_t i = 0; i < ARRAY_LEN(most); i++)
		if (strcmp(x->kind, most[i]) == 0)
			return !params_get(&x->params, "at_least");
	return false;
}

const struct expect_result *verdicts_unserved(const struct verdicts *v, int phase)
{
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->expect->phase == phase && wants_service(j->expect) &&
		    (j->verdict == VERDICT_FAIL || j->code == CODE_GENERATOR_LAGGED ||
		     j->code == CODE_OVERLOADED))
			return j;
	}
	return NULL;
}

struct message message_unserved(const struct findings *f, int phase,
				const struct expect_result *j)
{
	return MESSAGE(
		UNSERVED_IN, message_phase_name(&f->run->header.plan.phases[phase]),
		message_copy(&j->expected),
		message_copy(j->code == CODE_GENERATOR_LAGGED ? &j->why : &j->observed));
}

/* A cluster that did not serve the load before anything was done to it shows nothing about failures: what was not
 * served later may have the same cause. What was lost is lost all the same. */
static void excuse_unserved(struct verdicts *v, const struct plan *plan)
{
	int phase = 0;

	while (plan_acts_after(plan, phase) && !verdicts_unserved(v, phase))
		phase++;
	if (!plan_acts_after(plan, phase))
		return;
	for (size_t i = 0; i < v->len; i++) {
		struct expect_result *j = &v->expect_result[i];

		if (j->verdict != VERDICT_FAIL || !wants_service(j->expect))
			continue;
		j->verdict = VERDICT_INCONCLUSIVE;
		j->code = CODE_OVERLOADED;
		message_release(&j->why);
		j->why = MESSAGE_PLAIN(NOT_SERVED_BEFORE);
	}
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

/* An action without effect, or ids that could not be followed. */
static struct caveat *experiment_caveat(const struct findings *f)
{
	struct evaluation all = {.f = f, .plan = &f->run->header.plan};
	struct caveat *caveat = NULL;

	for (size_t i = 0; i < all.plan->n_phases && !caveat; i++)
		caveat = evaluation_actions_caveat(&all, i);
	caveat = caveat ? caveat : lapsed_fault_caveat(f, f->end_ns);
	return caveat ? caveat : arrivals_caveat(f);
}

/* The first one; NULL: each `until` was met. */
static struct caveat *run_until_caveat(const struct findings *f)
{
	struct caveat *caveat = NULL;

	for (size_t i = 0; i < f->run->header.plan.n_phases && !caveat; i++)
		caveat = evaluation_until_caveat(f, i);
	return caveat;
}

/* Unless it is the reason of the verdict. */
static void remark_add_until(struct verdicts *v, const struct findings *f)
{
	const struct expect_result *j = verdicts_find_first(v, v->overall);
	struct caveat *caveat = findings_idle_ns(f) ? NULL : run_until_caveat(f);

	if (caveat && (!j || j->code != CODE_UNTIL_NOT_MET))
		message_append(&v->remark, "; ", message_copy(&caveat->text));
	caveat_free(caveat);
}

static struct caveat *coverage_caveat(const struct verdicts *v, const struct findings *f,
				      unsigned rigour)
{
	if (v->len && verdicts_count_idle(v) == v->len)
		return caveat_new(CODE_HAD_NOTHING_TO_CHECK,
				  message_copy(&v->expect_result[0].observed));
	if (rigour & JUDGE_COMPLETE && coverage_next(f, COVERAGE_NOT_CHECKED, NULL))
		return caveat_new(CODE_INCOMPLETE, sentence_of_unchecked(f));
	return NULL;
}

/* A run does not pass without its faults, conditions and ids, also if no expectation is about them. The expectations get the
 * reason, because the reports for CI consist of them. */
static void require_actions(struct verdicts *v, const struct findings *f, unsigned rigour)
{
	struct caveat *caveat;

	if (f->overloaded || verdicts_count(v, VERDICT_PASS) < v->len)
		return;
	caveat = experiment_caveat(f);
	caveat = caveat ? caveat : run_until_caveat(f);
	caveat = caveat ? caveat : coverage_caveat(v, f, rigour);
	for (size_t i = 0; caveat && i < v->len; i++) {
		struct expect_result *j = &v->expect_result[i];

		j->verdict = VERDICT_INCONCLUSIVE;
		j->is_idle = j->is_accepted = false;
		j->code = caveat->code;
		message_release(&j->why);
		j->why = message_copy(&caveat->text);
	}
	caveat_free(caveat);
}

void verdicts_make(struct verdicts *v, const struct findings *f, unsigned rigour)
{
	const struct plan *plan = &f->run->header.plan;

	*v = (struct verdicts){.len = plan->n_expects};
	v->expect_result = xcalloc(v->len + 1, sizeof(*v->expect_result));
	for (size_t i = 0; i < v->len; i++)
		evaluate_expectation(&v->expect_result[i], f, &plan->expects[i],
				     rigour & JUDGE_STRICT);
	excuse_unserved(v, plan);
	require_actions(v, f, rigour);
	v->overall = verdicts_count(v, VERDICT_FAIL) ? VERDICT_FAIL
		     : verdicts_count(v, VERDICT_INCONCLUSIVE) || !v->len || f->overloaded
			     ? VERDICT_INCONCLUSIVE
			     : VERDICT_PASS;
	v->sentence = sentence_of(v, f);
	sentence_add_accepted(&v->sentence, f);
	remark_add_until(v, f);
	remark_add_noise(v, f);
	if (v->overall == VERDICT_PASS)
		sentence_add_checklist(&v->sentence, f);
	if (v->overall == VERDICT_PASS && f->run->header.replacement.nodes > 0)
		message_append(
			&v->sentence, "; ",
			MESSAGE(REPLACED_VERDICT,
				message_number(
					(uint64_t)f->run->header.replacement.nodes)));
	sentence_add_left_out(&v->sentence, f);
	if (f->run->header.repeats > 0)
		message_append(
			&v->sentence, "; ",
			MESSAGE(ATTEMPT,
				message_number((uint64_t)f->run->header.repeats + 1)));
}

/* ---- whose fault ---- */

/* If a run ended in its warm-up, the load of the machine is taken from this time before the end. */
#define WARMUP_END_NS (10 * NS_PER_S)

static bool machine_was_busy_in_phase(const struct findings *f, int phase)
{
	return machine_load_in(f, phase < 0 ? f->begin_ns : f->phases[phase].begin_ns,
			       phase < 0 ? f->end_ns : f->phases[phase].end_ns)
		.is_busy;
}

/* Where the load was not served before the first action: in a phase, or in the warm-up. */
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

void verdicts_release(struct verdicts *v)
{
	for (size_t i = 0; i < v->len; i++) {
		message_release(&v->expect_result[i].expected);
		message_release(&v->expect_result[i].observed);
		message_release(&v->expect_result[i].why);
		message_release(&v->expect_result[i].brief);
	}
	free(v->expect_result);
	message_release(&v->sentence);
	message_release(&v->remark);
	message_release(&v->fix);
	*v = (struct verdicts){0};
}
