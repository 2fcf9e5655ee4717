/* redelivered, rebalances - records that a consumer group received again, and its rebalances. */
#include "expect/evaluation.h"

static bool is_rebalances(const struct evaluation *j)
{
	return strcmp(j->x->kind, "rebalances") == 0;
}

static struct caveat *group_find_caveat(const struct evaluation *j,
					const struct target *t)
{
	if (is_rebalances(j) && !t->plan->group)
		return caveat_new(CODE_NOT_MEASURED,
				  MESSAGE(NO_GROUP, message_text(t->plan->name)));
	return t->scheduled_load->due == 0
		       ? caveat_new(CODE_NO_DEMAND, MESSAGE(NO_RECORDS_SCHEDULED,
							    message_text(t->plan->name)))
		       : NULL;
}

static void group_check_limit(struct evaluation *j, const struct target *t,
			      const char *limit, bool at_most)
{
	uint64_t n = is_rebalances(j) ? t->scheduled_load->rebalances
				      : t->scheduled_load->redelivered;
	struct measured_value r = {
		.value = (double)n,
		.limit = (double)evaluation_num(j, limit),
		.at_most = at_most,
		.observed = is_rebalances(j) ? MESSAGE(REBALANCES, message_number(n),
						       message_text(t->plan->name))
					     : MESSAGE(REDELIVERED, message_number(n),
						       message_text(t->plan->name)),
		.caveat = group_find_caveat(j, t)};

	if (at_most && measured_value_passes(&r) && t->scheduled_load->answered == 0)
		r.caveat = caveat_new(
			CODE_NO_DEMAND,
			MESSAGE(NONE_RECEIVED, message_text(t->plan->name)));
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

void evaluate_group(struct evaluation *j, struct message *expected)
{
	struct message limits = evaluation_limits(j, evaluation_count);
	struct message name = message_text(params_text(&j->x->params, "workload", ""));

	*expected = is_rebalances(j) ? MESSAGE(EXPECT_REBALANCES, limits, name)
				     : MESSAGE(EXPECT_REDELIVERED, limits, name);
	if (evaluation_has(j, "at_least"))
		group_check_workloads(j, "at_least", false);
	if (evaluation_has(j, "at_most"))
		group_check_workloads(j, "at_most", true);
}
