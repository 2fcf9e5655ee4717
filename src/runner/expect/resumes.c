/* resumes - from a time after the last action of a phase on, no partition is unavailable any more. */
#include "runner/expect/busy.h"
#include "runner/expect/fields.h"

/* The outage that ends last among those in the phase; nullptr: it has none. */
static const struct window *resumes_find_last(const struct evaluation *j,
					      const struct target *t)
{
	const struct window *last = nullptr;

	for (size_t i = 0; i < t->finding->n_windows; i++) {
		const struct window *w = &t->finding->windows[i];

		/* What begins in the last moments is the work of the next phase's fault. */
		if (w->outage.to_ns > j->from_ns &&
		    outage_start_ns(&w->outage) < j->to_ns - t->plan->late_after_ns &&
		    (!last || w->outage.to_ns > last->outage.to_ns))
			last = w;
	}
	return last;
}

static void resumes_check(struct evaluation *j, const struct target *t)
{
	const struct deadline d = evaluation_deadline(j);
	const struct window *last = resumes_find_last(j, t);
	int64_t end_ns = last ? outage_end_ns(&last->outage) : d.base_ns;
	bool has_resumed = !last || (!last->outage.open && end_ns <= j->to_ns);
	int64_t after_ns = ns_max(ns_min(end_ns, j->to_ns) - d.base_ns, 0);
	struct measured_value r = {
		.value = (double)after_ns,
		.limit = (double)d.within_ns,
		.at_most = true,
		.caveat = evaluation_target_caveat(j, t),
	};

	if (!last)
		r.observed = MESSAGE(NO_OUTAGE, t->plan->name);
	else if (has_resumed)
		r.observed = MESSAGE(RESUMED_AFTER, t->plan->name,
				     message_duration(after_ns));
	else
		r.observed = MESSAGE(NOT_RESUMED_AFTER, t->plan->name,
				     message_duration(after_ns));
	if (last && has_resumed)
		r.bar = (double)(last->outage.to_ns - last->outage.to_earliest_ns) / 2 +
			(double)d.unsure_ns;
	if (measured_value_passes(&r) && !has_resumed)
		r.caveat = caveat_new(
			CODE_PHASE_UNFINISHED,
			MESSAGE(PHASE_TOO_SHORT, message_duration(d.within_ns)));
	if (measured_value_passes(&r))
		r.caveat = evaluation_dead_client_caveat(j, t);
	if (measured_value_passes(&r))
		r.caveat = evaluation_sparse_load(j, t, ns_max(d.within_ns, DENSE_NS));
	if (has_resumed && measured_value_fails(&r))
		r.caveat = busy_outage_caveat(j, t, d.within_ns);
	evaluation_add(j, &r);
}

static void evaluate_resumes(struct evaluation *j, struct message *expected)
{
	struct target t[TARGETS];
	size_t n = evaluation_targets(j, t, TARGETS);

	*expected = MESSAGE(EXPECT_RESUMES, message_duration(evaluation_num(j, "within")),
			    evaluation_subject(j));
	for (size_t i = 0; i < n; i++)
		resumes_check(j, &t[i]);
}

static const struct field resumes_fields[] = {
	FIELD_OPERATION,
	FIELD_WORKLOAD,
	{"within", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "time from the last action of the phase"},
	FIELD_END,
};

static const struct expect_row resumes_expectation = {
	.name = "resumes",
	.order = 25,
	.traits = EXPECT_OF_SERVICE | EXPECT_NEEDS_SCHEDULE,
	.harm = HARM_OUTAGE,
	.bound = BOUND_TIME,
	.help = "time until all partitions are available for good",
	.scope = EXPECT_IN_PHASE,
	.fields = resumes_fields,
	.shorthand = "within",
	.example = "resumes: 30s",
	.outage_limits = "within",
	.advice = SEARCH_OUTAGES,
	.evaluate = evaluate_resumes,
};
EXPECT_REGISTER(resumes_expectation)
