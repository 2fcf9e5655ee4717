/*
 * journal.h - the undo journal: a file that says how to revert each fault, written before the fault is injected.
 *
 * One small text file per Docker daemon and project, with an entry in each line ("start node 2 again").
 *
 * Invariants:
 * - An entry is synced to disk before Docker is called. So every fault in force has a pending entry, and the fault of an
 *   incomplete last line was never injected.
 * - The converse does not hold: the fault of a pending entry may never have taken effect, or be gone. Reverting it again is harmless.
 * - A node has at most one pending entry for starting, and one for unpausing.
 * - journal_open() locks the file until the process ends, so two runs on one project exclude each other. Pending entries
 *   of an earlier process are those of a crashed run: heal.h reverts them.
 * - The file is removed only when nothing is pending.
 *
 * Owner: the run; journal_close(). Threads: any. Fails: disk full, no permission, held by another process.
 */
#ifndef FAULT_JOURNAL_H
#define FAULT_JOURNAL_H

#include "base/err.h"
#include "base/ids.h"
#include "model/cluster/topology.h"
#include "runner/fault/undo_kinds.h"

/* The kinds of reverting, in the order in which they are done. */
enum undo {
	UNDO_NONE,
#define UNDO_ENUM(id, name, function, repair) UNDO_##id,
	UNDOS(UNDO_ENUM)
#undef UNDO_ENUM
		UNDO_COUNT
};
const char *undo_name(enum undo u);

/* The kinds from this one on last as long as the run; all but the last exist only for an adopted cluster. Only
 * heal_adopted() (heal.h) reverts them. They affect no node, so their entries have none, but name the object in
 * `detail`. */
#define UNDO_LASTING UNDO_ADOPTED

/* An entry: one effect to be reverted. */
struct undo_entry {
	int64_t number;
	enum undo undo;
	int32_t node;        /* NO_NODE: about the whole cluster, or this machine */
	char *detail;        /* what is needed to revert it; "" */
	bool in_doubt;       /* the effect was not observed, and may still come */
	int64_t due_wall_ns; /* when to revert it, ns since 1970; 0: not noted */
};
struct undo_entries {
	struct undo_entry *item;
	size_t len;
};
void undo_entries_release(struct undo_entries *l);

struct journal;

/*
 * $XDG_STATE_HOME/kchaos/ENGINE/PROJECT.journal (~/.local/state when unset); characters that
 * are not allowed in a file name become '_'. NULL: neither variable is set. Caller frees.
 */
char *journal_path(const char *engine_id, const char *project, struct err *e);

/* Creates the folders and the file if necessary. NULL on failure. */
struct journal *journal_open(const char *path, struct err *e);

/* Closes, and removes the file when nothing is pending. NULL is fine. */
void journal_close(struct journal *j);

/*
 * Adds an entry, which is on disk when it returns. Returns its number, or -1. A pending entry for starting or
 * unpausing the node is used again. `node` NULL: none; `detail` NULL: "".
 */
int64_t journal_add_undo(struct journal *j, enum undo undo, const struct node *node,
			 const char *detail, struct err *e);

/* Notes that the fault took effect. This is for people who read the file; heal() inspects the node itself. */
int journal_applied(struct journal *j, int64_t number, struct err *e);

/* Notes when the fault is to be reverted, for a fault that outlasts its process. */
int journal_set_due(struct journal *j, int64_t number, int64_t wall_ns, struct err *e);

/* Notes that all pending entries of this kind on this node are reverted; there may be none. On a full disk they
 * count as reverted, too, but this is not written, and a warning says so. */
void journal_reverted(struct journal *j, enum undo undo, int32_t node);

/* Notes that this entry is reverted. Does nothing if it is not pending. */
void journal_done(struct journal *j, int64_t number);

/* Removes all entries, because the project was removed. */
void journal_clear(struct journal *j);

/* The time of the last fault's entry, or of the last write by an earlier process, ns since 1970. */
int64_t journal_last_write_ns(const struct journal *j);

/* Copies the pending entries, oldest first; UNDO_NONE: of every kind; JOURNAL_ANY_NODE: of every node. */
enum { JOURNAL_ANY_NODE = -2 };
void journal_list(struct journal *j, enum undo undo, int32_t node,
		  struct undo_entries *out);
bool journal_is_pending(struct journal *j, int64_t number);
bool journal_any_pending(struct journal *j, const int64_t *numbers, size_t n);

/* Has the node a pending entry of this kind (UNDO_NONE: of any)? Entry `except` does not count; 0: all do. */
bool journal_has(struct journal *j, enum undo undo, int32_t node, int64_t except);

/* Nodes with a pending entry of this kind (UNDO_NONE: of any), for the selectors `stopped` and `paused`.
 * Overwrites `out`. */
void journal_nodes(struct journal *j, enum undo undo, struct ids *out);
size_t journal_pending(struct journal *j);

#endif
