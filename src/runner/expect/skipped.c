/* skipped - records that a consumer will never receive, although they were not lost. */
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/data_entries.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

static bool skipped_is_about(const struct evaluation *j, size_t workload)
{
	const struct workload_plan *w = &j->plan->workloads[workload];

	return w->kind == WORKLOAD_CONSUME &&
	       strcmp(params_text(&j->x->params, "workload", w->name), w->name) == 0;
}

/* Of the user's groups only the commits are seen. */
static struct caveat *skipped_watch_caveat(const struct evaluation *j)
{
	for (struct subject s = {0}; subject_next_watched(j->f, &s);)
		if (s.watch->overtaken > 0)
			return caveat_new(CODE_NOT_OBSERVED,
					  MESSAGE(MAY_HAVE_SKIPPED,
						  subject_name(j->f, &s),
						  s.watch->overtaken));
	return NULL;
}

static struct caveat *skipped_unread_caveat(const struct workload_plan *w,
					    uint64_t unread)
{
	struct message why = MESSAGE(STILL_UNREAD, w->name, unread);

	if (strcmp(params_text(&w->config, "auto.offset.reset", ""), "latest") == 0)
		message_append(&why, "; ", MESSAGE_PLAIN(UNREAD_BY_LATEST));
	return caveat_new(CODE_NOT_OBSERVED, why);
}

static struct caveat *skipped_caveat(const struct evaluation *j)
{
	struct caveat *caveat = evaluation_user_data_caveat(j);
	uint64_t due = 0;

	if (!caveat && !evaluation_has(j, "workload"))
		caveat = skipped_watch_caveat(j);
	for (size_t i = 0; !caveat && i < j->plan->n_workloads; i++) {
		const struct workload_finding *w = &j->f->workloads[i];

		if (!skipped_is_about(j, i))
			continue;
		due += w->run.due;
		if (w->unread)
			caveat = skipped_unread_caveat(&j->plan->workloads[i], w->unread);
	}
	return caveat || due ? caveat
			     : caveat_new(CODE_HAD_NOTHING_TO_CHECK,
					  MESSAGE_PLAIN(NO_CONSUMER_SEEN));
}

static void evaluate_skipped(struct evaluation *j, struct message *expected)
{
	uint64_t n = 0, users = entries_judged_by(j->f, j->x).count;
	struct message observed = users ? entries_text(j->f, ANOMALY_SKIPPED)
					: MESSAGE_NONE;

	for (size_t i = 0; i < j->f->n_skips; i++)
		if (skipped_is_about(j, j->f->skips[i].workload))
			n += j->f->skips[i].records;
	*expected = MESSAGE(EXPECT_SKIPPED, evaluation_limits(j, evaluation_count),
			    evaluation_has(j, "workload") ? evaluation_subject(j)
							  : message_text(""));
	if (n || !users)
		message_append(&observed, "; ", MESSAGE(SKIPPED, n));
	evaluation_add_count(j, n + users, observed, skipped_caveat(j));
	evaluation_leave_out_stranded(j);
}

static const struct field skipped_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_COUNTED_WORKLOAD,
	FIELD_END,
};

static const struct expect_row skipped_expectation = {
	.name = "skipped",
	.order = 310,
	.traits = EXPECT_OWN_SCOPE | EXPECT_OF_CONSUMERS,
	.counts = ANOMALY_SKIPPED,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "acknowledged records that were not lost, and that a consumer will never receive",
	.scope = EXPECT_IN_RUN,
	.fields = skipped_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "skipped: 0",
	.advice = SEARCH_SKIPS,
	.evaluate = evaluate_skipped,
};
EXPECT_REGISTER(skipped_expectation)
