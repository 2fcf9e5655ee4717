/* records.c - looks at records and ids that were lost, repeated or skipped, and at the stalls of the user's groups and topics. */
#include "runner/advice/fixes.h"

#include "runner/analyse/subjects/subject.h"

static const char *advice_workload(const struct advice_search *s)
{
	return params_text(&s->x->params, "workload", NULL);
}

static uint64_t advice_count(const struct advice_search *s, const struct subject *of)
{
	const uint64_t counts[ANOMALY_COUNT] = {
		[ANOMALY_LOST] = of->tally.lost,
		[ANOMALY_DUPLICATED] = of->tally.duplicated,
		[ANOMALY_REORDERED] = of->tally.reordered,
		[ANOMALY_INCONSISTENT_OFFSET] = of->tally.overwritten,
		[ANOMALY_VANISHED] = of->tally.vanished};

	return counts[expect_counts(s->x)];
}

/* An expectation also fails if there are fewer than it asks for. */
static bool advice_count_is_too_high(const struct advice_search *s)
{
	struct subject sum = subject_of_producers(s->f, advice_workload(s));

	return advice_count(s, &sum) >
	       (uint64_t)params_num(&s->x->params, "at_most", INT64_MAX);
}

void advise_on_losses(struct advice_search *s)
{
	if (!advice_count_is_too_high(s))
		return;
	for (const struct loss *l = NULL; (l = subject_next_loss(s->f, NULL, l));) {
		const struct workload_plan *w = &s->plan->workloads[l->workload];
		struct subject of = subject_of_workload(s->f, l->workload);
		struct partition_history history = partition_history_of(
			s->f, s->f->workloads[l->workload].topic, l->partitions.id[0]);

		if (subject_is_named(s->f, &of, advice_workload(s)))
			(void)advise((struct fix_case){
				s, FIX_LOSS, (int)l->cause, w->topic, w,
				.when = {l->damage.from_ns, l->cause_ns == NEVER
								    ? l->damage.to_ns
								    : l->cause_ns},
				.state = partition_step_at(history, l->cause_ns),
				.loss = l});
	}
}

void advise_on_retries(struct advice_search *s)
{
	if (!advice_count_is_too_high(s))
		return;
	for (struct subject of = {0}; subject_next_of(s->f, SOURCE_LEDGER, &of);)
		if (subject_is_named(s->f, &of, advice_workload(s)) &&
		    advice_count(s, &of))
			(void)advise((struct fix_case){
				s, FIX_REPETITION, (int)expect_counts(s->x),
				.client = &s->plan->workloads[of.workload],
				.workload = of.workload});
}

void advise_on_skips(struct advice_search *s)
{
	for (const struct skipped_records *k = s->f->skips;
	     k && k < s->f->skips + s->f->n_skips; k++) {
		const struct workload_plan *w = &s->plan->workloads[k->workload];

		if (strcmp(params_text(&s->x->params, "workload", w->name), w->name) == 0)
			(void)advise((struct fix_case){s, FIX_SKIP, (int)k->cause,
						       .client = w, .skip = k});
	}
}

void advise_on_ids(struct advice_search *s)
{
	uint64_t allowed = (uint64_t)params_num(&s->x->params, "at_most", INT64_MAX);
	bool is_lost = expect_counts(s->x) == ANOMALY_LOST;

	if (!expect_is(s->x, EXPECT_OF_USERS_RECORDS))
		return;
	for (struct subject of = {0}; subject_next_of(s->f, SOURCE_IDS, &of);)
		if (subject_is_named(s->f, &of, advice_workload(s)) &&
		    subject_damaged(s->f, &of,
				    is_lost ? DAMAGE_LOST : DAMAGE_DUPLICATED) > allowed)
			(void)advise((struct fix_case){
				.search = s,
				.subject = FIX_IDS,
				.cause = is_lost ? ANOMALY_LOST : ANOMALY_DUPLICATED});
}

/* ---- whom a stall waited for: Kafka, or its own program ---- */

static void advise_on_stall(struct advice_search *s, const struct watch_finding *w,
			    const struct outage *stall, int64_t limit_ns)
{
	struct stall_cause cause = stall_cause_of(s->f, w, stall);
	const struct ids *nodes = stall->action >= 0 ? &s->f->actions[stall->action].nodes
						     : NULL;
	struct span span = outage_sure(stall);

	if (cause.absent)
		(void)advise(
			(struct fix_case){s, FIX_STALL, .watch = w, .stall = &cause});
	else if (!cause.longest && stall->open)
		advise_hint(s, MESSAGE(HINT_NEVER_BACK, watch_name(w),
				       message_at(span.from_ns - s->f->begin_ns)));
	if (!cause.longest)
		return;
	if (cause.after_ns > cause.cluster_ns) {
		advise_hint(s, MESSAGE(HINT_OF_PROGRAM, watch_name(w),
				       stall_cause_message(s->f, &cause)));
		return;
	}
	for (size_t i = 0; nodes && i < nodes->len; i++) {
		struct span wait = {
			span.from_ns,
			advice_fenced_ns(s->f, nodes->id[i], outage_possible(stall))};

		if (wait.to_ns != NEVER &&
		    cause.longest->to_ns <= wait.to_ns + SAME_CHANGE_NS)
			advise_sole_timeout(
				s, &(struct timed_wait){TIMEOUT_BROKER_SESSION, NULL,
							advice_session(s->f, wait),
							span_ns(span), limit_ns});
	}
	if (!s->found.len)
		advise_hint(s, MESSAGE(HINT_OF_CLUSTER, watch_name(w),
				       stall_cause_message(s->f, &cause)));
}

void advise_on_stalls(struct advice_search *s)
{
	/* A lag has no limit for one stall. */
	int64_t limit_ns = expect_is(s->x, EXPECT_OF_STALL)
				   ? params_num(&s->x->params, "at_most", INT64_MAX)
				   : -1;

	for (struct subject of = {0}; !s->found.len && subject_next_watched(s->f, &of);) {
		const struct watch_finding *w = of.watch;
		struct span failed = expectation_failure_of_watch(s->f, s->x, &of);
		size_t examined = 0;

		for (size_t k = 0; span_ns(failed) && k < w->n_stalls && !s->found.len;
		     k++)
			if (span_ns(span_within(outage_sure(&w->stalls[k]), failed)) &&
			    examined++ < OUTAGES_EXAMINED)
				advise_on_stall(s, w, &w->stalls[k], limit_ns);
	}
}
