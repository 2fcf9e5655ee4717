#include "runner/expect/sentence.h"

#include "base/str.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/subjects/application.h"
#include "runner/analyse/subjects/data_entries.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/doubts.h"
#include "runner/expect/headline.h"
#include "runner/expect/left_out.h"

static const struct expect_result *verdicts_find_first(const struct verdicts *v,
						       enum verdict which)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict == which)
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
		m = MESSAGE(SENTENCE_CLOSE, held, verdicts_count_close(v));
	else if (held < v->len)
		m = MESSAGE(PAGE_HOLDING, held);
	else if (held == 1)
		m = MESSAGE(SENTENCE_ONE, v->expect_result[0].observed);
	else
		m = held == 2 ? MESSAGE_PLAIN(SENTENCE_BOTH)
			      : MESSAGE(SENTENCE_ALL, held);
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].is_idle)
			message_append(&idle, ", ",
				       message_code(v->expect_result[i].expect->kind));
	return idle.en ? MESSAGE(COVERAGE_IDLE, m, idle) : m;
}

/* "up to topic orders; not checked: ...; all 3 expectations hold". Without such a topic, what holds comes first. */
static struct message sentence_of_pass(const struct verdicts *v, const struct findings *f)
{
	struct message m = v->summary.reach;
	bool has_boundary = m.en != NULL;

	if (!has_boundary)
		m = sentence_of_held(v);
	if (f->health)
		message_append(&m, "; ", health_turnover_text(f->health));
	if (v->summary.unchecked.en)
		message_append(&m, "; ", v->summary.unchecked);
	if (has_boundary)
		message_append(&m, "; ", sentence_of_held(v));
	return m;
}

struct message message_unserved(const struct findings *f, int phase,
				const struct expect_result *j)
{
	return MESSAGE(
		UNSERVED_IN, message_phase_name(&f->run->header.plan.phases[phase]),
		j->expected, j->code == CODE_GENERATOR_LAGGED ? j->why : j->observed);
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
		return MESSAGE(SENTENCE_OVERLOADED, code_text(CODE_OVERLOADED));
	}
	if (findings_idle_ns(f)) {
		v->fix = MESSAGE_PLAIN(FIX_NO_TRAFFIC);
		return MESSAGE(SENTENCE_NO_TRAFFIC,
			       message_units("%.0f s", ns_to_s(findings_idle_ns(f))),
			       code_text(CODE_NO_TRAFFIC));
	}
	if (v->len == 0)
		return MESSAGE_PLAIN(SENTENCE_NONE);
	if (v->overall == VERDICT_INCONCLUSIVE)
		return MESSAGE(SENTENCE_INCONCLUSIVE, j->why, code_text(j->code));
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
		message_append(sentence, "; ", MESSAGE(SENTENCE_PHASES_LEFT_OUT, n));
}

static size_t findings_count_warnings(const struct findings *f)
{
	size_t n = 0;

	for (struct subject s = {0};
	     subject_of_capture(f).application && subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++)
			n += !problem_acceptance(f, s.client, &s.client->problems[i]);
	for (enum entry_kind kind = 0; entry_kind_weight(kind) <= ENTRY_WARNING; kind++)
		n += entry_sum_of(f, kind).len;
	return n;
}

/* A PASS is no plain one if something was found or not tried. */
static void sentence_add_checklist(struct message *sentence, const struct findings *f)
{
	const struct application *a = subject_of_capture(f).application;
	size_t warnings = findings_count_warnings(f), untried = 0;

	if (warnings)
		message_append(sentence, "; ", MESSAGE(SENTENCE_WARNINGS, warnings));
	if (!a) {
		sentence_add_left_out_phases(sentence, f);
		return;
	}
	for (size_t i = 0; i < a->n_checklist; i++)
		untried += a->checklist[i].state == BUG_NOT_TRIED;
	if (untried)
		message_append(sentence, "; ",
			       MESSAGE(SENTENCE_TRIED, a->n_checklist - untried,
				       a->n_checklist));
}

/* Unless it is the reason of the verdict, or among its causes. */
static void remark_add_until(struct verdicts *v, const struct findings *f)
{
	const struct expect_result *j = verdicts_find_first(v, v->overall);
	struct caveat *caveat = findings_idle_ns(f) ? NULL : run_until_caveat(f);

	if (caveat && (!j || j->code != CODE_UNTIL_NOT_MET) &&
	    !summary_states(v, caveat->text.en))
		message_append(&v->remark, "; ", caveat->text);
	caveat_free(caveat);
}

void verdicts_add_sentence(struct verdicts *v, const struct findings *f)
{
	v->sentence = sentence_of(v, f);
	sentence_add_accepted(&v->sentence, f);
	remark_add_until(v, f);
	remark_add_noise(v, f);
	if (v->overall == VERDICT_PASS)
		sentence_add_checklist(&v->sentence, f);
	if (v->overall == VERDICT_PASS && f->run->header.replacement.nodes > 0)
		message_append(
			&v->sentence, "; ",
			MESSAGE(REPLACED_VERDICT, f->run->header.replacement.nodes));
	sentence_add_left_out(&v->sentence, f);
	if (f->run->header.repeats > 0)
		message_append(&v->sentence, "; ",
			       MESSAGE(ATTEMPT, (uint64_t)f->run->header.repeats + 1));
}
