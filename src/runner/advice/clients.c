/* clients.c - looks at the errors, signals and groups of kchaos' own clients. */
#include "runner/advice/fixes.h"

#include "model/kafka/kafka_error.h"
#include "runner/analyse/workloads/commits.h"

enum client_symptom symptom_of_error(int code)
{
	return strcmp(kafka_error_name(code), "_MSG_TIMED_OUT") == 0 ? SYMPTOM_TIMES_OUT
								     : SYMPTOM_REJECTS;
}

struct message hint_by_error(const struct workload_plan *w,
			     const struct error_share *error)
{
	const struct kafka_error *row = kafka_error_find(error->code);
	const char *settings = kafka_error_settings(error->code);

	return settings ? MESSAGE(HINT_ERROR_SETTINGS, w->name,
				  kafka_error_name(error->code),
				  message_pair(row->meaning, row->russian), settings)
			: MESSAGE_NONE;
}

bool advise_by_settings(struct advice_search *s, const struct workload_plan *w,
			enum client_symptom symptom, int64_t lasted_ns)
{
	return advise((struct fix_case){s, FIX_SYMPTOM, (int)symptom, .client = w,
					.when = {0, ns_max(lasted_ns, 1)}});
}

static bool advise_by_load(struct advice_search *s, const struct workload_plan *w,
			   const struct scheduled_load *d)
{
	if (d->rejected + d->unknown == 0)
		return advise_by_settings(s, w, SYMPTOM_SLOW,
					  d->late ? w->late_after_ns : 0);
	return advise_by_settings(s, w,
				  w->kind == WORKLOAD_PRODUCE
					  ? symptom_of_error(d->errors[0].code)
					  : SYMPTOM_SLOW,
				  ns_max(d->longest_ns, w->late_after_ns));
}

void advise_on_own_settings(struct advice_search *s)
{
	for (size_t i = 0; i < s->plan->n_workloads; i++) {
		const struct workload_plan *w = &s->plan->workloads[i];
		const struct scheduled_load *d = advice_load(s, i);

		/* A longer timeout saves records, but shortens no outage. */
		if (!advice_is_about(s, i) ||
		    (d->errors[0].count && expect_counts(s->x) != ANOMALY_REJECTED &&
		     (d->longest_ns || !expect_is(s->x, EXPECT_OF_SHARE))))
			continue;
		if (!advise((struct fix_case){s, FIX_ERROR, d->errors[0].code,
					      .client = w}) &&
		    !advise_by_load(s, w, d))
			advise_hint(s, hint_by_error(w, d->errors));
	}
}

void advise_on_signals(struct advice_search *s)
{
	struct observations seen = {0};

	observations_find_signals(&seen, s->f->run);
	for (size_t i = 0; i < s->plan->n_workloads; i++)
		if (advice_suspects(s, i))
			(void)advise((struct fix_case){s, FIX_SIGNAL,
						       .client = &s->plan->workloads[i],
						       .workload = i, .seen = &seen});
	observations_release(&seen);
}

void advise_on_throughput(struct advice_search *s)
{
	advise_on_signals(s);
	if (!s->found.len)
		advise_on_own_settings(s);
}

/* ---- groups ---- */

struct error_share advice_commit_error(const struct advice_search *s, size_t workload)
{
	struct failed_commits c = failed_commits_find(s->f, workload, s->scope);
	bool is_cause = expect_is(s->x, EXPECT_OF_COMMITS) ||
			(expect_counts(s->x) == ANOMALY_REDELIVERED && c.has_redelivered);

	c.error.count = is_cause ? c.count : 0;
	return c.error;
}

static void advise_on_lost_members(struct advice_search *s, size_t workload)
{
	struct client_losses losses = client_losses_find(s->f, workload);
	enum anomaly counted = expect_counts(s->x);

	for (size_t i = 0; i < losses.len && !s->found.len; i++)
		if (losses.at[i].at_ns < s->scope.to_ns &&
		    (counted != ANOMALY_REDELIVERED || losses.at[i].again))
			(void)advise(
				(struct fix_case){s, FIX_MEMBER, (int)counted,
						  .client = &s->plan->workloads[workload],
						  .member = &losses.at[i]});
	client_losses_free(&losses);
}

static void advise_on_group(struct advice_search *s, size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	const struct fix_case group = {s, FIX_GROUP, (int)expect_counts(s->x),
				       .client = w, .workload = workload};
	struct error_share error = advice_commit_error(s, workload);

	for (size_t i = 0;
	     i < s->plan->n_workloads && !expect_is(s->x, EXPECT_OF_COMMITS); i++)
		if (workloads_read_together(w, &s->plan->workloads[i]))
			advise_on_lost_members(s, i);
	if (s->found.len || advise_by_rank(group, RANK_SHARES, RANK_PRECEDES))
		return;
	if (error.count)
		advise_hint(s, hint_by_error(w, &error));
	if (!s->found.len)
		(void)advise_by_rank(group, RANK_USUAL, RANK_USUAL);
}

void advise_on_groups(struct advice_search *s)
{
	bool wants_more = params_get(&s->x->params, "at_least") != NULL;

	if (!wants_more)
		advise_on_signals(s);
	for (size_t i = 0; i < s->plan->n_workloads && !s->found.len; i++) {
		const struct workload_plan *w = &s->plan->workloads[i];

		if (w->kind != WORKLOAD_CONSUME || !w->group || !advice_suspects(s, i))
			continue;
		if (!wants_more)
			advise_on_group(s, i);
		else if (expect_is(s->x, EXPECT_OF_REBALANCES))
			(void)advise((struct fix_case){s, FIX_CALM_GROUP, .client = w});
	}
}
