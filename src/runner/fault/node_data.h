/* node_data.h - what the actions of a scenario require of the nodes' log directories. Threads: any. */
#ifndef FAULT_NODE_DATA_H
#define FAULT_NODE_DATA_H

#include "runner/fault/action.h"

/* Does an action change files of a node, or give it a new container? See cluster_use_log_volumes(). */
bool plan_needs_log_volumes(const struct plan *plan);

/* Fails if the action may stop an adopted node whose data would not survive that. */
int action_check_data_survives(const struct action_ctx *ctx, const struct action_plan *a,
			       struct err *e);

#endif
