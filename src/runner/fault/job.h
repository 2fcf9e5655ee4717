/*
 * job.h - helper functions for the code of actions. Private to fault/.
 *
 * Threads: a job belongs to its own thread. Fails: with the node in the text.
 */
#ifndef FAULT_JOB_H
#define FAULT_JOB_H

#include "runner/cluster/cluster.h"
#include "runner/fault/action.h"

/* Keys that actions on nodes have in common. */
#define ACTION_NODE                                                 \
	{                                                           \
		"node", FIELD_SELECTOR, FIELD_REQUIRED, NULL, NULL, \
			"nodes that the action affects"             \
	}
#define ACTION_AT                                                             \
	{                                                                     \
		"at", FIELD_DURATION, 0, NULL, NULL,                          \
			"earliest start, counted from the start of the phase" \
	}
#define ACTION_FOR                                                                                                 \
	{                                                                                                          \
		"for", FIELD_DURATION, 0, NULL, NULL,                                                              \
			"duration of the fault; default: until `heal`, the opposite action, or the end of the run" \
	}
#define ACTION_AS                                                                           \
	{                                                                                   \
		"as", FIELD_TEXT, 0, NULL, NULL,                                            \
			"label of the selected nodes, for `same as LABEL` in later actions" \
	}

/* The last keys of an action on nodes, and of one that can have a duration. */
#define ACTION_LAST_KEYS  ACTION_AT, ACTION_AS, FIELD_END
#define ACTION_FAULT_KEYS ACTION_FOR, ACTION_LAST_KEYS

/* The keys of an action on nodes that has no others, and of one that can have a duration. */
extern const struct field action_node_fields[], action_fault_fields[];

/* For action_row.needs_log_volume. */
bool action_always(const struct action_plan *a);

/* For action_row.reverts: REVERTS(START) | REVERTS(UNPAUSE) */
#define REVERTS(undo) (1U << UNDO_##undo)

/* For action_row.fits: is this a topic of the scenario, or an internal one of Kafka, and does it have this
 * partition? */
enum { ANY_PARTITION_OF = -1 };
int action_check_topic(const struct plan *plan, const char *topic, int64_t partition,
		       struct err *e);
/* The same for an action that changes the topic: refuses one that exists before the run. */
int action_check_own_topic(const struct plan *plan, const char *topic, int64_t partition,
			   struct err *e);

/*
 * After a call to Docker that returned `rc` and the error `said`: is the node in the state `want`? Docker may
 * have executed a request although it reported an error, so only the inspected state counts. -1: no effect.
 */
int job_verify(struct node_job *job, enum process_state want, int rc,
	       const struct err *said, struct node_state *out, struct err *e);

/* Calls Docker for the node and verifies the state `want`. Sets the time of the effect to that of the response. */
int job_call(struct node_job *job,
	     int (*call)(struct cluster *c, const struct node *node, struct err *e),
	     enum process_state want, struct node_state *out, struct err *e);

/* Stops the node, with the action's `timeout` if it has one. */
int job_stop(struct node_job *job, struct node_state *out, struct err *e);

/* Kills the node with SIGKILL, and sets the effect "killed". */
int job_kill(struct node_job *job, struct err *e);

/* Waits until the node is in the state `want`, for at most `limit_ns` or until cancelled. */
int job_wait(struct node_job *job, enum process_state want, int64_t limit_ns,
	     struct node_state *out, struct err *e);

/* Sets time and proof of the effect. The time is Docker's, if it lies between the request and now; else now. */
void job_effect(struct node_job *job, int64_t wall_ns, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* Writes an entry to the undo journal, to be called before the change. Only for effects that action_row.undo does
 * not cover. */
int job_add_undo(struct node_job *job, enum undo undo, const char *detail, struct err *e);

/* The same for an action on the cluster; `node` NULL: none. */
int result_add_undo(struct action_result *r, struct journal *j, enum undo undo,
		    const struct node *node, const char *detail, struct err *e);

/* Appends to `out` the nodes that a selector selects now, and to `seen` the reason. Other services of the
 * Compose file are selected only if the action is possible for them. */
int action_select_nodes(struct action_ctx *ctx, const struct action_plan *a,
			const char *selector, struct ids *out, struct strbuf *seen,
			struct err *e);

/* For action_row.possible: may the action select this node? Unless a selector has the node's name, this is known
 * only when the action runs. */
bool action_may_select(const struct action_ctx *ctx, const struct action_plan *a,
		       const struct node *node);

/* Sleeps until `until_ns`. If cancelled: -1, ERR_INTERRUPTED. */
int action_sleep(const struct action_ctx *ctx, int64_t until_ns, struct err *e);

/* Waits for up to 2 s until the view shows a confirmed change, because the selectors and conditions of the next
 * action use the view. */
void action_await_view(const struct action_ctx *ctx,
		       bool (*shows)(const struct view *v, const void *arg),
		       const void *arg);

/* Empty without a capture. The caller releases it. */
struct live_traffic action_copy_traffic(const struct action_ctx *ctx);

/* Records it as a note of the run. Takes the fact. */
void action_note(const struct action_ctx *ctx, struct fact fact);

bool job_cancelled(const struct action_ctx *ctx);

/* Waits as a selector does. *out: the active controller, -1: none. */
int action_find_controller(struct action_ctx *ctx, int32_t *out, struct err *e);

#endif
