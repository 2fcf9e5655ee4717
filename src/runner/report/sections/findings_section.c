/* findings_section.c - what follows the verdict: the findings in order of damage, each with its fix. */
#include "runner/report/sections/section_list.h"

#include "base/mem.h"
#include "runner/advice/advice.h"
#include "runner/analyse/cluster/peculiarities.h"
#include "runner/analyse/cluster/review_text.h"
#include "runner/analyse/history/examples.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/expect/headline.h"
#include "runner/report/sections/finding_time.h"

/* A problem of a client, or else an expectation that failed. */
struct ranked_finding {
	const struct application_client *client;
	const struct client_problem *problem;
	const struct expect_result *result;
	size_t rank;
	uint64_t count;
};

struct ranked_findings {
	struct ranked_finding *at;
	size_t len;
};

static void ranked_insert(struct ranked_findings *all, struct ranked_finding x)
{
	struct ranked_finding *at = GROW(all->at, all->len);

	for (; at > all->at &&
	       (at[-1].rank != x.rank ? at[-1].rank > x.rank : at[-1].count < x.count);
	     at--)
		*at = at[-1];
	*at = x;
}

static struct ranked_findings findings_ranked(const struct findings *f,
					      const struct verdicts *v)
{
	struct ranked_findings all = {0};

	for (struct subject s = {0}; !findings_idle_ns(f) && subject_next_client(f, &s);)
		for (size_t i = 0; i < s.client->n_problems; i++) {
			const struct client_problem *p = &s.client->problems[i];
			size_t rank = p->is_risk ? SIZE_MAX
						 : 1 + anomaly_rank(
							       problem_anomaly(p->kind));

			if (!p->is_risk && problem_acceptance(f, s.client, p))
				rank = SIZE_MAX - 1;
			ranked_insert(&all, (struct ranked_finding){s.client, p, NULL,
								    rank, p->count});
		}
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];
		struct ranked_finding x = {.result = j};

		if (j->verdict != VERDICT_FAIL)
			continue;
		if (!headline_states(v, j) || application_explains(f, j->expect))
			x.rank = 1 + failure_rank(j->expect->kind);
		ranked_insert(&all, x);
	}
	return all;
}

/* None: nothing is added. */
static void story_add_fix(struct sentences *all, struct message fix)
{
	if (fix.en)
		sentences_add(all, SENTENCE_DETAIL, MESSAGE(FIX, fix));
}

static void story_add_once(struct sentences *all, struct message detail)
{
	for (size_t i = 0; i < all->len; i++)
		if (strcmp(all->at[i].text.en, detail.en) == 0)
			return;
	sentences_add(all, SENTENCE_DETAIL, detail);
}

/* Names it at the end of the last sentence; with `kind`, in a detail of its own. */
static void story_add_example(struct sentences *all, const struct findings *f,
			      struct record_ref example, const char *kind)
{
	char *name = record_name(f->run, example);

	if (!name)
		return;
	if (kind)
		sentences_add(all, SENTENCE_DETAIL, MESSAGE(HISTORY_EXAMPLE, kind, name));
	else
		message_append(&all->at[all->len - 1].text, "; ",
			       MESSAGE(HISTORY_SUCH_AS, name));
	all->at[all->len - 1].example = example;
	free(name);
}

/* ---- problems of clients ---- */

/* Of one with a count. The section about the application has the evidence. */
static struct message problem_cause(const struct application_client *c,
				    const struct client_problem *p)
{
	static const struct {
		enum problem_kind kind;
		enum msg_id cause;
	} rows[] = {
		{PROBLEM_UNCHECKED_SEND, MSG_BUG_UNCHECKED_SEND},
		{PROBLEM_REPLICAS, MSG_FOUND_DESPITE_ACKS},
		{PROBLEM_RETRIES, MSG_FOUND_RETRIES},
		{PROBLEM_RESENT, MSG_FOUND_RESENT},
		{PROBLEM_EARLY_COMMIT, MSG_BUG_EARLY_COMMIT},
		{PROBLEM_SKIPPED, MSG_BUG_SKIPPED},
		{PROBLEM_REPROCESSED, MSG_BUG_REPROCESSED},
	};

	if (p->is_unexplained)
		return p->kind == PROBLEM_SKIPPED || p->kind == PROBLEM_EARLY_COMMIT
			       ? MESSAGE_PLAIN(FOUND_UNEXPLAINED)
			       : MESSAGE_PLAIN(FOUND_UNKNOWN);
	if (p->kind == PROBLEM_ACKS)
		return message_text(c->seen->acks & USED_ACKS_0 ? "acks=0" : "acks=1");
	if (p->kind == PROBLEM_RESENT && c->seen->renumbered)
		return c->seen->renumbered >= p->count ? MESSAGE_PLAIN(FOUND_RENUMBERED)
						       : p->text;
	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (rows[i].kind == p->kind)
			return message_make(rows[i].cause, NULL);
	return p->text;
}

static struct message problem_headline(const struct application_client *c,
				       const struct client_problem *p)
{
	struct message m = c->name;

	if (!p->count)
		m = MESSAGE(APP_CLIENT, m, p->text);
	else if (problem_anomaly(p->kind) == ANOMALY_LOST)
		m = MESSAGE(FOUND_LOST, p->count, m, problem_cause(c, p));
	else
		m = MESSAGE(FOUND_DUPLICATED, p->count, m, problem_cause(c, p));
	if (p->place.en)
		message_append(&m, "", MESSAGE(ABOUT, p->place));
	if (p->in_deployment)
		message_append(&m, ", ",
			       p->in_deployment == p->count
				       ? MESSAGE_PLAIN(DEPLOY_ALL)
				       : MESSAGE(DEPLOY_SHARE, p->in_deployment));
	return m;
}

static void story_add_problem(struct sentences *all, const struct findings *f,
			      const struct application_client *c,
			      const struct client_problem *p)
{
	const struct accepted_finding *accepted = problem_acceptance(f, c, p);
	struct next_steps steps = next_steps_of_problem(f, c, p);
	struct message m = problem_headline(c, p);

	if (accepted && accepted->reason)
		m = MESSAGE(ACCEPTED_REASON, m, accepted->reason);
	if (accepted)
		sentences_add(all, 0, MESSAGE(ACCEPTED_BUG, m));
	else
		sentences_add(all, p->is_risk ? 0 : SENTENCE_BAD,
			      p->is_risk ? MESSAGE(FOUND_WARNING, m) : m);
	all->at[all->len - 1].when = problem_time(f, c, p);
	story_add_example(all, f, p->example, NULL);
	if (p->seen.en && !p->is_risk && !accepted)
		story_add_once(all, MESSAGE(FOUND_SEEN, p->seen));
	if (p->log_line.en)
		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE_OF(p->failure ? MSG_FOUND_TRACE : MSG_FOUND_LOG,
					 p->log_line));
	for (size_t i = 0; i < steps.len; i++)
		sentences_add(all, SENTENCE_DETAIL, next_step_labelled(&steps.at[i]));
	next_steps_release(&steps);
}

static void story_add_unused_acceptances(struct sentences *all, const struct findings *f)
{
	static const enum msg_id texts[] = {
		[ACCEPTANCE_NOT_FOUND] = MSG_ACCEPTED_NOT_FOUND,
		[ACCEPTANCE_NOT_TRIED] = MSG_ACCEPTED_NOT_TRIED,
		[ACCEPTANCE_NO_CLIENT] = MSG_ACCEPTED_NO_CLIENT};
	const struct application *a = subject_of_capture(f).application;

	for (size_t i = 0; a && !findings_idle_ns(f) && i < a->n_acceptances; i++) {
		const struct acceptance *x = &a->acceptances[i];

		if (x->state != ACCEPTANCE_FOUND)
			sentences_add(
				all, 0,
				MESSAGE_OF(texts[x->state], acceptance_name(&x->of)));
	}
}

/* ---- expectations ---- */

/* Of a count that has failed although all its problems are accepted, and add up to it. */
static uint64_t failure_unaccepted(const struct findings *f, enum damage_kind kind)
{
	struct subject own = subject_of_producers(f, NULL);

	if (!findings_accept_problems(f, damage_anomaly(kind)))
		return 0;
	return subject_damaged(f, &own, kind) +
	       application_untraced(subject_of_capture(f).application, kind);
}

/* What the problems of clients leave of its count, so that the findings add up to it; or none. */
static struct message failure_rest(const struct findings *f,
				   const struct ranked_findings *ranked,
				   const struct ranked_finding *x)
{
	uint64_t traced = 0, rest, total = (uint64_t)x->result->value;
	const bool is_loss = expect_counts(x->result->expect) == ANOMALY_LOST;
	const struct tally own = subject_of_producers(f, NULL).tally;
	struct message n;

	for (size_t i = 0; i < ranked->len; i++)
		if (ranked->at[i].problem &&
		    problem_fails(ranked->at[i].problem,
				  expect_counts(x->result->expect)))
			traced += ranked->at[i].count;
	rest = traced < total
		       ? total - traced
		       : failure_unaccepted(f, is_loss ? DAMAGE_LOST : DAMAGE_DUPLICATED);
	if (!traced || !rest)
		return MESSAGE_NONE;
	n = message_number(rest);
	n = is_loss ? MESSAGE(APP_LOST, n) : MESSAGE(APP_DOUBLED, n);
	return rest == (is_loss ? own.lost : own.duplicated) ? MESSAGE(FOUND_OWN, n)
							     : MESSAGE(FOUND_REST, n);
}

/* A fix that stands above is not repeated. Returns how many the failure has. */
static size_t story_add_steps(struct sentences *all, const struct findings *f,
			      const struct expect_result *j, struct next_steps *told)
{
	struct next_steps own = next_steps_of(f, j);
	size_t from = told->len;

	for (size_t i = 0; i < own.len; i++)
		next_steps_add(told, own.at[i]);
	for (size_t i = 0;
	     expect_is(j->expect, EXPECT_OF_DESIGN) && i < f->design.n_weaknesses; i++)
		if (f->design.weaknesses[i].remedy.en)
			next_steps_add(told,
				       (struct next_step){
					       .text = f->design.weaknesses[i].remedy});
	for (size_t i = from; i < told->len; i++)
		sentences_add(all, SENTENCE_DETAIL, next_step_labelled(&told->at[i]));
	free(own.at);
	return own.len;
}

static void story_add_failure(struct sentences *all, const struct findings *f,
			      const struct ranked_findings *ranked,
			      const struct ranked_finding *x, struct next_steps *told)
{
	const struct expect_plan *expect = x->result->expect;
	bool is_explained = application_explains(f, expect);
	struct record_ref example = {0};
	struct message m = MESSAGE_NONE;

	if (is_explained)
		m = failure_rest(f, ranked, x);
	else if (x->rank)
		m = failure_sentence(f, x->result);
	if (x->result->is_upper_limit)
		example = is_explained ? unexplained_example(f, expect)
				       : expectation_example(f, expect);
	sentences_add(all, SENTENCE_BAD, m);
	if (m.en) {
		all->at[all->len - 1].when = failure_time(f, x->result);
		story_add_example(all, f, example, NULL);
	}
	if (!story_add_steps(all, f, x->result, told) && m.id == MSG_FOUND_REST)
		story_add_fix(all, MESSAGE_PLAIN(FIX_REST));
	if (!m.en && !is_explained)
		story_add_example(all, f, example, expect->kind);
}

/* Each line gets its annotation in CI, but the same mistake in several nodes is said once. */
static void story_add_risks(struct sentences *all, const struct review *review,
			    bool is_worst_said)
{
	const struct review_finding *worst = review_worst(review);
	SCOPED(text_list_release) struct text_list said = {};

	if (!worst)
		return;
	if (!is_worst_said)
		sentences_add(all, SENTENCE_BAD, review_finding_text(worst));
	story_add_fix(all, review_fix_text(worst));
	text_list_add(&said, worst->text);
	for (size_t i = 0; i < review->n_findings; i++) {
		const struct review_finding *x = &review->findings[i];

		if (x->is_accepted || text_list_has(&said, x->text))
			continue;
		text_list_add(&said, x->text);
		sentences_add(all, SENTENCE_BAD, review_finding_text(x));
		story_add_fix(all, review_fix_text(x));
	}
}

static void story_add_cause(struct sentences *all, const struct verdicts *v,
			    const struct cause *c)
{
	struct message m = c->prevented;

	if (!sentence_states(v, c->first->why.en))
		m = MESSAGE(UNDECIDED_WHY, m, c->first->why, code_text(c->first->code));
	sentences_add(all, 0, MESSAGE(UNDECIDED, m));
}

/* Those that affected the run. A fix that stands above is not repeated. */
static void story_add_peculiarities(struct sentences *all, const struct findings *f,
				    const struct next_steps *told)
{
	struct peculiarities found = peculiarities_find(f);

	for (size_t i = 0; i < found.len; i++) {
		const struct peculiarity *p = &found.at[i];
		bool is_told = false;

		if (p->at_ns == NEVER)
			continue;
		for (size_t k = 0; k < told->len; k++)
			is_told |= strcmp(told->at[k].text.en, p->fix.en) == 0;
		sentences_add(all, 0, peculiarity_told(p));
		if (!is_told)
			story_add_fix(all, p->fix);
	}
	peculiarities_release(&found);
}

struct sentences story_findings(const struct findings *f, const struct verdicts *v)
{
	struct ranked_findings ranked = findings_ranked(f, v);
	struct next_steps told = {0};
	struct sentences all = {0};

	for (size_t i = 0; i < ranked.len; i++) {
		const struct ranked_finding *x = &ranked.at[i];

		if (x->problem)
			story_add_problem(&all, f, x->client, x->problem);
		else if (expect_is(x->result->expect, EXPECT_OF_REVIEW))
			story_add_risks(&all, &f->run->header.review, !x->rank);
		else
			story_add_failure(&all, f, &ranked, x, &told);
	}
	story_add_unused_acceptances(&all, f);
	if (!v->fix.en)
		story_add_peculiarities(&all, f, &told);
	for (size_t i = 0; i < v->summary.n_causes; i++)
		if (!v->summary.causes[i].has_ended_run)
			story_add_cause(&all, v, &v->summary.causes[i]);
	sentences_add(&all, 0, v->remark);
	story_add_fix(&all, v->fix);
	/* The fix of the verdict must not seem to be theirs. */
	if (v->fix.en)
		story_add_peculiarities(&all, f, &told);
	next_steps_release(&told);
	free(ranked.at);
	return all;
}

void section_findings(const struct report *r)
{
	struct sentences all = story_findings(r->f, r->v);
	size_t from = r->tree->len;

	for (size_t i = 0; i < all.len && all.at[i].flags == SENTENCE_DETAIL; i++)
		all.at[i].flags = 0;
	report_add(r, all, STYLE_BAD);
	/* A full stop would read as a part of the code that a fix ends with. */
	for (size_t i = from; i < r->tree->len; i++)
		r->tree->at[i].kind = BLOCK_ITEM;
}
