#include "runner/expect/summary.h"

#include "base/mem.h"
#include "runner/analyse/coverage/coverage.h"
#include "runner/analyse/subjects/application.h"
#include "runner/expect/headline.h"

/* ---- causes ---- */

static bool results_share_cause(const struct expect_result *a,
				const struct expect_result *b)
{
	return a->verdict == VERDICT_INCONCLUSIVE && b->verdict == VERDICT_INCONCLUSIVE &&
	       a->why.en && b->why.en && strcmp(a->why.en, b->why.en) == 0;
}

const struct cause *summary_cause_of(const struct summary *s,
				     const struct expect_result *j)
{
	for (size_t i = 0; i < s->n_causes; i++)
		if (results_share_cause(s->causes[i].first, j))
			return &s->causes[i];
	return NULL;
}

/* How many of those before `end` have the cause and the kind of `j`. */
static size_t results_count_like(const struct verdicts *v, const struct expect_result *j,
				 const struct expect_result *end)
{
	size_t n = 0;

	for (const struct expect_result *k = v->expect_result; k < end; k++)
		n += results_share_cause(j, k) &&
		     strcmp(j->expect->kind, k->expect->kind) == 0;
	return n;
}

static struct cause cause_make(const struct verdicts *v, const struct findings *f,
			       const struct expect_result *first)
{
	const struct expect_result *end = v->expect_result + v->len;
	struct cause c = {
		.first = first,
		.has_ended_run = first->code == CODE_NOT_RUN || findings_idle_ns(f) ||
				 (f->overloaded && first->code == CODE_OVERLOADED)};

	for (const struct expect_result *j = first; j < end; j++) {
		size_t n;

		if (!results_share_cause(first, j) || results_count_like(v, j, j))
			continue;
		n = results_count_like(v, j, end);
		c.count += n;
		message_append(&c.prevented, ", ",
			       n > 1 ? MESSAGE_FILL("`{0}` ({1}×)", j->expect->kind, n)
				     : message_code(j->expect->kind));
	}
	if (c.count == 1)
		c.prevented = message_in_scope(f, first->expected, first->expect);
	return c;
}

bool sentence_states(const struct verdicts *v, const char *text)
{
	return text && *text && v->sentence.en && strstr(v->sentence.en, text);
}

bool summary_states(const struct verdicts *v, const char *text)
{
	if (!v || !text || !*text)
		return false;
	for (size_t i = 0; i < v->summary.n_causes; i++)
		if (!v->summary.causes[i].has_ended_run &&
		    strstr(v->summary.causes[i].first->why.en, text))
			return true;
	return sentence_states(v, text);
}

/* ---- the whole ---- */

void summary_make(struct verdicts *v, const struct findings *f)
{
	struct summary *s = &v->summary;

	*s = (struct summary){.reach = coverage_boundary(f),
			      .unchecked = coverage_sentence(f)};
	summary_add_figures(v, f);
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->verdict == VERDICT_INCONCLUSIVE && j->why.en &&
		    !summary_cause_of(s, j))
			*GROW(s->causes, s->n_causes) = cause_make(v, f, j);
	}
}

void summary_release(struct summary *s)
{
	free(s->figures);
	free(s->causes);
	*s = (struct summary){0};
}

const struct figure *summary_figure(const struct summary *s, enum figure_kind kind)
{
	for (size_t i = 0; i < s->n_figures; i++)
		if (s->figures[i].kind == kind)
			return &s->figures[i];
	return NULL;
}

struct message summary_boundary(const struct summary *s)
{
	struct message m = s->reach;

	if (s->unchecked.en)
		message_append(&m, "; ", s->unchecked);
	return m;
}

void summary_list_boundary(const struct summary *s, struct text_list *all)
{
	struct message m = summary_boundary(s);

	if (m.en && !text_list_has(all, m.en))
		text_list_add(all, m.en);
}
