/*
 * action_exec.h - a running action: data shared by action.c and action_targets.c. Private to fault/.
 *
 * Owner: action_run(). Threads: the action's; `lock` guards what the threads of its nodes write.
 */
#ifndef FAULT_ACTION_EXEC_H
#define FAULT_ACTION_EXEC_H

#include "base/mem.h"
#include "runner/cluster/cluster.h"
#include "runner/fault/action.h"

#include <pthread.h>

struct action_exec {
	const struct action_row *row;
	struct action_ctx *ctx;
	const struct action_plan *plan;
	struct action_result *result;
	struct strbuf text;
	struct ids others;  /* nodes selected by `from` */
	struct ids targets; /* the nodes to change */
	struct ids away;    /* hosts that did not respond; their nodes are skipped */
	/* the error of these hosts, with which the action fails at its end */
	struct err missed;

	/* one for each target; `lock` guards `finished` and `err` */
	struct node_task *tasks;
	pthread_mutex_t lock;
	pthread_cond_t news;
};

/* action_targets.c: selects the nodes. Returns 1 if there is none and the action may be skipped
 * (action_ctx.may_skip). After 0, only an action that action_is_anticipated() has no target. */
int action_exec_select_nodes(struct action_exec *exec, struct err *e);

#endif
