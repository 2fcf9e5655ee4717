/*
 * undo.h - the functions that revert the effects of faults, one for each kind.
 *
 * Reverting can be repeated and relies only on the inspected state: a function acts if the state requires it, and
 * inspects the node again. It returns no text if there was nothing to do. The results of its calls do not count,
 * because a call that failed may have been executed. For a node that no longer exists, heal.c calls no function.
 * Of several entries of one kind on one node, the newest is reverted first. Kinds that can overlap (net, cpu,
 * memory) set what the other pending entries of the node say.
 *
 * A new kind: a line in UNDOS (actions.h), and its function in the file of the action that it reverts.
 * Threads: several at once, also for the same entry. Fails: with the node in the text.
 */
#ifndef FAULT_UNDO_H
#define FAULT_UNDO_H

#include "base/strbuf.h"
#include "model/run/effect.h"
#include "runner/cluster/cluster.h"
#include "runner/fault/journal.h"

struct undo_job {
	struct cluster *cluster;
	struct journal *journal;
	const struct undo_entry *undo_entry;
	const struct node *node;  /* NULL: about the whole cluster, or this machine */
	struct node_state before; /* of the node, which exists */
	struct effect *effect;    /* out; or NULL */
	/* out: "node 2 (kafka2) started again"; empty: nothing to do */
	struct strbuf text;
};

/* undo_start() and so on. */
#define UNDO_DECLARE(id, name, function, repair) \
	int function(struct undo_job *job, struct err *e);
UNDOS(UNDO_DECLARE)
#undef UNDO_DECLARE

/* Each appends nothing if this entry is not stored. */
typedef void repair_fn(const struct undo_entry *entry, struct strbuf *out);
repair_fn config_repair, replicas_repair, command_repair, log_dir_repair;

/* The functions of UNDOS. */
extern struct undo_row {
	int (*revert)(struct undo_job *job, struct err *e);
	repair_fn *repair;
} undo_rows[UNDO_COUNT];

/* "node 2 (kafka2) unpaused", appended to job->text. */
void undo_append_text(struct undo_job *job, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Does any container of the cluster exist? Without containers, its data does not exist either. */
int undo_cluster_is_there(const struct undo_job *job, bool *out, struct err *e);

/* Returns -1 with the error that the detail of the journal entry is invalid. */
int undo_damaged(const struct undo_job *job, struct err *e);

/* Reverting with one call, for a node in the state `broken`. */
struct undo_call {
	int (*call)(struct cluster *c, const struct node *node, struct err *e);
	enum process_state broken;
	const char *done, *still; /* "started again", "down" */
};
int undo_by_call(struct undo_job *job, const struct undo_call *call, struct err *e);

/*
 * Only one thread may change the same thing of a node at a time. The lock is held from reading the pending journal
 * entries until the node is changed. `what`: a kind of reverting, whose lock heal() holds when it calls the function; or
 * LOCK_NODE, for limits and disk of a node. `node` may be NO_NODE.
 */
enum { LOCK_NODE = UNDO_COUNT, LOCK_COUNT };
void node_lock(int what, int32_t node);
void node_unlock(int what, int32_t node);

/*
 * For faults that can overlap on a node. The details of their journal entries are words "key=number", for example
 * "leave=1048576 ran=1". Returns the number of `key`, or `fallback`.
 */
int64_t undo_detail_num(const char *detail, const char *key, int64_t fallback);

/* For "ran": does the node's process run now? Then reverting may have to start it again. */
int node_process_runs(struct cluster *c, const struct node *node, bool *out,
		      struct err *e);

/* To be called after a node was started: its network and its cgroup are new, and lack the pending faults. */
int node_restore_faults(struct cluster *c, struct journal *j, const struct node *node,
			struct err *e);

/* Starts a node whose process may end again at once because of its fault. */
int node_start_with_fault(struct cluster *c, struct journal *j, const struct node *node,
			  struct err *e);

/* Waits until the process has ended because of a fault, at most `limit_ns`. */
int undo_await_exit(struct undo_job *job, int64_t limit_ns, struct err *e);

/* Starts a node again if its process ended because of the fault (detail "ran=1"). A node that another action has
 * stopped is started when that action is reverted. */
int undo_restart_if_exited(struct undo_job *job, struct err *e);

#endif
