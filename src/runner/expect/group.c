/* redelivered, rebalances, failed_commits - counts of a consuming workload. */
#include "runner/analyse/workloads/commits.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

enum group_count { COUNT_REDELIVERED, COUNT_REBALANCES, COUNT_FAILED_COMMITS };

static const struct {
	enum msg_id expected, observed;
} group_phrases[] = {
	[COUNT_REDELIVERED] = {MSG_EXPECT_REDELIVERED, MSG_REDELIVERED},
	[COUNT_REBALANCES] = {MSG_EXPECT_REBALANCES, MSG_REBALANCES},
	[COUNT_FAILED_COMMITS] = {MSG_EXPECT_FAILED_COMMITS, MSG_FAILED_COMMITS},
};

static enum group_count group_count_of(const struct evaluation *j)
{
	if (expect_is(j->x, EXPECT_OF_COMMITS))
		return COUNT_FAILED_COMMITS;
	return expect_is(j->x, EXPECT_OF_REBALANCES) ? COUNT_REBALANCES
						     : COUNT_REDELIVERED;
}

static uint64_t group_counted(const struct evaluation *j, const struct target *t)
{
	switch (group_count_of(j)) {
	case COUNT_FAILED_COMMITS:
		return failed_commits_find(j->f, t->workload,
					   (struct span){j->from_ns, j->to_ns})
			.count;
	case COUNT_REBALANCES: return t->scheduled_load->rebalances;
	case COUNT_REDELIVERED: break;
	}
	return t->scheduled_load->redelivered;
}

static struct caveat *group_find_caveat(const struct evaluation *j,
					const struct target *t)
{
	if (group_count_of(j) == COUNT_FAILED_COMMITS && t->plan->commit == COMMIT_UNSEEN)
		return caveat_new(CODE_NOT_MEASURED,
				  MESSAGE(COMMITS_NOT_SEEN, t->plan->name));
	if (group_count_of(j) == COUNT_REBALANCES && !t->plan->group)
		return caveat_new(CODE_NOT_MEASURED, MESSAGE(NO_GROUP, t->plan->name));
	return t->scheduled_load->due == 0
		       ? caveat_new(CODE_NO_DEMAND,
				    MESSAGE(NO_RECORDS_SCHEDULED, t->plan->name))
		       : NULL;
}

static void group_check_limit(struct evaluation *j, const struct target *t,
			      const char *limit, bool at_most)
{
	uint64_t n = group_counted(j, t);
	struct measured_value r = {
		.value = (double)n,
		.limit = (double)evaluation_num(j, limit),
		.at_most = at_most,
		.observed = MESSAGE_OF(group_phrases[group_count_of(j)].observed, n,
				       t->plan->name),
		.caveat = group_find_caveat(j, t)};

	if (at_most && measured_value_passes(&r) && t->scheduled_load->answered == 0)
		r.caveat = caveat_new(CODE_NO_DEMAND,
				      MESSAGE(NONE_RECEIVED, t->plan->name));
	evaluation_add(j, &r);
}

static void group_check_workloads(struct evaluation *j, const char *limit, bool at_most)
{
	struct target targets[TARGETS];
	size_t n = evaluation_targets(j, targets, TARGETS);

	for (size_t i = 0; i < n; i++)
		if (targets[i].plan->kind == WORKLOAD_CONSUME)
			group_check_limit(j, &targets[i], limit, at_most);
}

static void evaluate_group(struct evaluation *j, struct message *expected)
{
	struct message limits = evaluation_limits(j, evaluation_count);
	struct message name = message_text(params_text(&j->x->params, "workload", ""));

	*expected = MESSAGE_OF(group_phrases[group_count_of(j)].expected, limits, name);
	if (evaluation_has(j, "at_least"))
		group_check_workloads(j, "at_least", false);
	if (evaluation_has(j, "at_most"))
		group_check_workloads(j, "at_most", true);
}

/* redelivered, rebalances, failed_commits */
static const struct field group_count_fields[] = {
	{"workload", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "the consuming workload"},
	FIELD_COUNT_LIMITS,
	FIELD_END,
};

static const struct expect_row redelivered_expectation = {
	.name = "redelivered",
	.order = 250,
	.traits = EXPECT_OF_CONSUMERS,
	.counts = ANOMALY_REDELIVERED,
	.harm = HARM_CHURN,
	.bound = BOUND_COUNT,
	.help = "records that the workload's consumers received more than once",
	.scope = EXPECT_ANYWHERE,
	.fields = group_count_fields,
	.some_of = EXPECT_LIMITS,
	.example = "redelivered: {workload: ledger, at_most: 0}",
	.parts = PARTS_BY_PHASE,
	.advice = SEARCH_GROUPS,
	.evaluate = evaluate_group,
};
EXPECT_REGISTER(redelivered_expectation)

static const struct expect_row rebalances_expectation = {
	.name = "rebalances",
	.order = 260,
	.traits = EXPECT_OF_CONSUMERS | EXPECT_OF_REBALANCES,
	.harm = HARM_CHURN,
	.bound = BOUND_COUNT,
	.help = "rebalances of a consumer group: the most assignments that one member got",
	.scope = EXPECT_ANYWHERE,
	.fields = group_count_fields,
	.some_of = EXPECT_LIMITS,
	.example = "rebalances: {workload: ledger, at_most: 1}",
	.parts = PARTS_BY_PHASE,
	.advice = SEARCH_GROUPS,
	.evaluate = evaluate_group,
};
EXPECT_REGISTER(rebalances_expectation)

static const struct expect_row failed_commits_expectation = {
	.name = "failed_commits",
	.order = 270,
	.traits = EXPECT_OF_CONSUMERS | EXPECT_OF_COMMITS,
	.harm = HARM_CHURN,
	.bound = BOUND_COUNT,
	.help = "commits of a consumer group that ended with an error, automatic ones included; librdkafka only",
	.scope = EXPECT_ANYWHERE,
	.fields = group_count_fields,
	.some_of = EXPECT_LIMITS,
	.example = "failed_commits: {workload: ledger, at_most: 0}",
	.parts = PARTS_BY_PHASE,
	.advice = SEARCH_GROUPS,
	.evaluate = evaluate_group,
};
EXPECT_REGISTER(failed_commits_expectation)
