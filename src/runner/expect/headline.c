#include "runner/expect/headline.h"

#include "model/plan/expectation.h"
#include "runner/analyse/findings/phase_name.h"

/* A stored run may name a kind that this release does not know. */
static size_t expect_row_rank(const struct expect_row *row)
{
	size_t orders = (size_t)expect_row_at(expect_row_count() - 1)->order + 1;

	return row ? (size_t)row->harm * orders + (size_t)row->order
		   : (size_t)HARM_COUNT * orders;
}

size_t failure_rank(const char *kind)
{
	return expect_row_rank(expect_row_find(kind));
}

size_t anomaly_rank(enum anomaly anomaly)
{
	return expect_row_rank(expect_row_counting(anomaly));
}

struct message message_in_scope(const struct findings *f, struct message what,
				const struct expect_plan *x)
{
	if (x->phase < 0)
		return what;
	return MESSAGE(APP_IN_PHASE, what,
		       message_phase_name(&f->run->header.plan.phases[x->phase]));
}

static enum bound_form failure_form(const struct expect_result *j)
{
	const struct expect_row *row = expect_row_find(j->expect->kind);

	return row ? row->bound : BOUND_STATE;
}

/* `lag` has a limit of either form, and `healthy` has none for damage to the user's data. */
bool failure_is_time(const struct expect_result *j)
{
	return failure_form(j) == BOUND_TIME ||
	       (expect_is(j->expect, EXPECT_OF_HEALTH) && j->limit > 0) ||
	       params_num(&j->expect->params, "time", -1) == (int64_t)j->limit;
}

double share_percent(double ppm)
{
	return (double)(int64_t)(ppm / 10) / 1000;
}

struct message failure_value(const struct expect_result *j)
{
	if (failure_is_time(j) &&
	    expect_is(j->expect, EXPECT_OF_OUTAGE | EXPECT_OF_HEALTH))
		return message_outage((int64_t)j->value, (int64_t)j->bar,
				      OUTAGE_WITH_BAR);
	if (failure_is_time(j))
		return message_duration((int64_t)j->value);
	if (failure_form(j) == BOUND_SHARE)
		return message_units("%.5g %%", share_percent(j->value));
	if (failure_form(j) != BOUND_COUNT)
		return MESSAGE_PLAIN(FIGURE_NOT_MET);
	return message_units(expect_is(j->expect, EXPECT_OF_RATE) ? "%.1f" : "%.0f",
			     j->value);
}

static struct message failure_limit(const struct expect_result *j, enum bound_form form)
{
	if (failure_is_time(j))
		return j->limit < 1e9 ? message_units("%g ms", j->limit / 1e6)
				      : message_units("%g s", j->limit / 1e9);
	return form == BOUND_SHARE ? message_units("%g %%", j->limit / 1e4)
				   : message_units("%.12g", j->limit);
}

struct message failure_sentence(const struct findings *f, const struct expect_result *j)
{
	enum bound_form form = failure_form(j);
	struct message m = message_in_scope(f, j->brief.en ? j->brief : j->observed,
					    j->expect);

	if (form == BOUND_STATE)
		return MESSAGE(FAILED_EXPECTED, m, j->expected);
	if (form == BOUND_NONE || (form == BOUND_COUNT && j->limit <= 0))
		return m;
	return j->is_upper_limit ? MESSAGE(FAILED_LIMIT, m, failure_limit(j, form))
				 : MESSAGE(FAILED_EXPECTED, m,
					   MESSAGE(AT_LEAST, failure_limit(j, form)));
}

static double failure_size(const struct expect_result *j)
{
	return j->is_upper_limit ? j->value : -j->value;
}

bool failure_is_worse(const struct expect_result *a, const struct expect_result *b)
{
	size_t x = failure_rank(a->expect->kind), y = failure_rank(b->expect->kind);

	return x != y ? x < y : failure_size(a) > failure_size(b);
}

/* Of those that count this anomaly, or with ANOMALY_NONE of all. NULL: none failed. */
static const struct expect_result *failure_worst(const struct verdicts *v,
						 enum anomaly anomaly)
{
	const struct expect_result *worst = NULL;

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->verdict == VERDICT_FAIL &&
		    (anomaly == ANOMALY_NONE || expect_counts(j->expect) == anomaly) &&
		    (!worst || failure_is_worse(j, worst)))
			worst = j;
	}
	return worst;
}

/* Duplicates share the sentence with the losses of the same workloads. */
static const struct expect_result *headline_duplicates(const struct verdicts *v)
{
	const struct expect_result *lost = failure_worst(v, ANOMALY_LOST);
	const struct expect_result *twice = failure_worst(v, ANOMALY_DUPLICATED);

	if (!lost || !twice || !twice->is_upper_limit ||
	    strcmp(params_text(&lost->expect->params, "workload", ""),
		   params_text(&twice->expect->params, "workload", "")) != 0)
		return NULL;
	return twice;
}

bool headline_states(const struct verdicts *v, const struct expect_result *j)
{
	return j == failure_worst(v, ANOMALY_NONE) || j == headline_duplicates(v);
}

struct message headline_of_failures(const struct verdicts *v, const struct findings *f)
{
	const struct expect_result *worst = failure_worst(v, ANOMALY_NONE),
				   *twice = headline_duplicates(v);
	struct message m;
	size_t others = 0;

	if (!worst)
		return MESSAGE_NONE;
	m = failure_sentence(f, worst);
	if (twice)
		m = MESSAGE(FAILED_AND_DUPLICATED, m, (uint64_t)twice->value);
	for (const struct expect_result *j = v->expect_result;
	     j < v->expect_result + v->len; j++)
		others += j->verdict == VERDICT_FAIL && j != worst && j != twice;
	return others ? MESSAGE(FAILED_MORE, m, others) : m;
}
