/*
 * heal.h - reverts the faults that are pending in the undo journal: at the end of every run, and after a crash.
 *
 * It can be repeated at any time, see undo.h. Kinds of faults are reverted in the order of UNDOS, and within a kind the
 * newest first. An error does not prevent the other faults from being reverted.
 * Threads: the caller's. Fails: if a fault could not be reverted; it then stays in the journal.
 */
#ifndef FAULT_HEAL_H
#define FAULT_HEAL_H

#include "base/strbuf.h"
#include "model/run/effect.h"
#include "runner/fault/journal.h"

struct cluster;

/* One step, for the log: "node 2 (kafka2) started again"; `is_error`: the step failed. */
typedef void heal_fn(void *arg, int32_t node, bool is_error, const char *text);

/* A heal_fn that appends the texts, with "; " between them, and the nodes that were changed. */
struct heal_report {
	struct strbuf *text;
	struct ids *nodes;     /* NULL: not needed */
	struct effect *effect; /* filled by heal_with_report(); or NULL */
};
void heal_append_report(void *arg /* struct heal_report */, int32_t node, bool is_error,
			const char *text);

/* `on_step` may be NULL. Returns 0 if no fault is left. *out_undone (or NULL): number of steps that were
 * necessary. */
int heal(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
	 size_t *out_undone, struct err *e);

/* Reverts the entries that last as long as a run on an adopted cluster (UNDO_LASTING): restores the original
 * state of the nodes, and deletes groups and topics of the run. To be called after heal() and the end of the
 * load. */
int heal_adopted(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
		 size_t *out_undone, struct err *e);

/* heal(), then heal_adopted(). On an external cluster it goes on after a failure, because the second step repeats
 * start commands, and needs nothing of the first. */
int heal_and_restore(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
		     struct err *e);

/* As heal_these(), or without `numbers` as heal(). */
int heal_with_report(struct cluster *c, struct journal *j, const int64_t *numbers,
		     size_t n, struct heal_report *report, struct err *e);

/* As heal(), for one kind of fault only. */
int heal_kind(struct cluster *c, struct journal *j, enum undo undo, heal_fn *on_step,
	      void *arg, struct err *e);

/* As heal(), for changes of this machine (by commands) and of hosts (their Docker daemons). They would outlast
 * the cluster, and reverting them may need it. To be called before the cluster is removed. */
int heal_machine(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
		 struct err *e);

/* As heal(), for these journal entries only: a fault whose duration is over. */
int heal_these(struct cluster *c, struct journal *j, const int64_t *numbers, size_t n,
	       heal_fn *on_step, void *arg, struct err *e);

/* As heal(), for the entries that are due at `wall_ns` (journal_set_due()). */
int heal_due(struct cluster *c, struct journal *j, int64_t wall_ns, struct err *e);

/* When the next entry is due, ns since 1970. 0: none has such a time. */
int64_t heal_next_due(struct journal *j);

/* Appends the hosts (by number) whose Docker daemon was stopped by an action and not started again. */
void heal_ended_hosts(struct cluster *c, struct journal *j, struct ids *out);

/*
 * After a crash: Docker may still execute the last requests of the dead process, such as a stop that waits for
 * the node to end. Reports this with `on_step`, and waits until no such request can take effect any more. Does
 * nothing if all effects had been observed.
 */
void heal_await_inflight(struct cluster *c, struct journal *j, heal_fn *on_step,
			 void *arg);

/*
 * If kchaos runs in a container: connects this container to the nodes' networks, until leave_network() or
 * heal_adopted(). Does nothing if the nodes can be reached without it. Fails: if the container cannot join the
 * networks, or the journal cannot be written.
 */
int join_network(struct cluster *c, struct journal *j, struct err *e);
int leave_network(struct cluster *c, struct journal *j, struct err *e);

#endif
