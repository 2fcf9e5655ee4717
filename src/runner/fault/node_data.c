#include "runner/fault/node_data.h"

#include "runner/fault/job.h"

static bool action_needs_log_volumes(const struct action_plan *a)
{
	const struct action_row *row = action_find(a->kind);

	return row->needs_log_volume && row->needs_log_volume(a);
}

static bool phase_needs_log_volumes(const struct phase_plan *p)
{
	for (size_t i = 0; i < p->n_actions; i++) {
		const struct action_plan *a = &p->actions[i];

		if (action_needs_log_volumes(a))
			return true;
		for (size_t k = 0; k < a->n_inner; k++)
			if (action_needs_log_volumes(&a->inner[k]))
				return true;
	}
	return false;
}

bool plan_needs_log_volumes(const struct plan *plan)
{
	for (size_t i = 0; i < plan->n_phases; i++)
		if (phase_needs_log_volumes(&plan->phases[i]))
			return true;
	return false;
}

static bool action_ends_process(const struct action_row *row)
{
	return row->undo == UNDO_START || row->may_end_process;
}

int action_check_data_survives(const struct action_ctx *ctx, const struct action_plan *a,
			       struct err *e)
{
	const struct action_row *row = action_find(a->kind);

	for (size_t i = 0; i < ctx->topology->len; i++) {
		const struct node *n = &ctx->topology->nodes[i];
		bool may_end = row->ends_hosts ||
			       (action_ends_process(row) && action_may_select(ctx, a, n));

		if (may_end && cluster_can(ctx->cluster, n, CAN_STOP, e) < 0)
			return -1;
	}
	return 0;
}
