/*
 * action.h - what a scenario can do to the cluster: the row of an action, and the function that runs one.
 *
 * An action resolves its selector to nodes, writes to the undo journal how to revert itself, and emits the event
 * REQUESTED. Then it changes all its nodes at the same time, each in its own thread, and emits EFFECTIVE for each, with
 * the proof ("exited (143)"), and DONE; or FAILED, if an effect is not confirmed or no node is left. With `for`, it is
 * reverted after that time, counted from the effect on the last node.
 *
 * How to add an action: docs/internals/changing.md "A new action".
 * Owner: the caller of everything. Threads: several actions at once, each with its own context; events are emitted in
 * the calling thread. Fails: with the text of the FAILED event. What had begun is in the journal.
 */
#ifndef FAULT_ACTION_H
#define FAULT_ACTION_H

#include "base/clock.h"
#include "base/err.h"
#include "model/plan/action.h"
#include "model/plan/client_change.h"
#include "model/run/effect.h"
#include "model/run/event.h"
#include "model/run/live_traffic.h"
#include "runner/fault/journal.h"
#include "runner/selector/selector.h"

#include <stdatomic.h>

struct cluster;

/* A fault with a duration, to be reverted later. Borrowed for the call. */
struct deferred_undo {
	int64_t at_ns; /* when to revert it, on the run's clock */
	int phase, action;
	const char *name; /* of the action */
	const struct ids *nodes;
	const int64_t *numbers; /* of its entries in the undo journal */
	size_t n;
	/* Or, for clients of the load: the change that reverts it. They end with kchaos, so the journal has no
	 * entry for them. NULL: none. */
	const struct client_change *clients;
};

/* The last action of the run that was not harmless, as a wait is. */
struct previous_action {
	const struct action_plan *plan; /* NULL: there is none, or it has failed */
	struct ids nodes;               /* those that it changed */
};

/* Is `a` a kill of a whole role, all of whose nodes the kill before it has taken? On a single node, this holds for
 * `kill: brokers` after `kill: controller`. The fault has then happened, so `a` succeeds without a change. */
bool action_is_anticipated(const struct action_plan *a, const struct ids *selected,
			   const struct previous_action *previous /* or NULL */);

struct action_ctx {
	/* Ctrl-C has ended the phase; or NULL */
	const atomic_bool *interrupt;
	struct cluster *cluster;
	const struct topology *topology;
	const struct plan *plan;
	const struct clock *clock;
	struct journal *journal;
	/* labels of earlier actions; the run adds to them between actions */
	const struct node_labels *node_labels;
	const struct previous_action *previous; /* NULL: it is no item of a phase */
	struct rng *rng;                        /* only for this action */
	const atomic_bool *cancel;              /* ends waiting; NULL: never */
	int phase, action;                      /* written into the events */
	/* It is no part of a run: conditions are about all topics of the cluster, which may be none. */
	bool is_single;
	/* For ACTION_REPLAYS: the requests pause, and the application has done their work. The offsets when the pause began, or NULL. */
	bool is_drained;
	const struct watched *paused;

	/* enum deviation of known_faults.h; shared. NULL: nothing is withheld. */
	atomic_int *deviation;

	void *arg; /* of the functions below */
	/* Copies the current view of the cluster into `out`; the action releases it. */
	void (*copy_view)(void *arg, struct view *out);
	/* Converts a time from the Docker daemon of a node to run time. NULL: the daemon uses the clock of
	 * kchaos. */
	int64_t (*time_from_wall)(void *arg, int32_t node, int64_t wall_ns);
	/* Receives the events; texts are borrowed. NULL: they are dropped. */
	void (*emit)(void *arg, const struct event *ev);
	/* Schedules the reverting of a fault, unless it is reverted earlier. NULL: it is not scheduled. */
	void (*undo_at)(void *arg, const struct deferred_undo *l);
	/* Adds load to a workload (NULL: to all producing ones): `rate_mps` more records per 1000 s, from
	 * `from_ns`, at least 50 ms ahead, to `until_ns`. NULL: there is no load. */
	int (*add_load)(void *arg, const char *workload, int64_t rate_mps,
			int64_t from_ns, int64_t until_ns, struct err *e);
	/* Changes clients of the load, as load_change_clients() does. NULL: there is no load. */
	int (*change_clients)(void *arg, const struct client_change *change,
			      struct strbuf *done, int64_t *at_ns, struct err *e);
	int (*running_members)(void *arg, const char *workload); /* of a group */
	/* Does a condition hold that the load or the offsets tell? It counts from the first look. NULL: there is no load. */
	bool (*load_holds)(void *arg, const char *kind, const char *want, bool is_first,
			   struct strbuf *seen);
	/* The clients that the capture has seen; the action releases them. NULL: there is none. */
	struct live_traffic (*copy_traffic)(void *arg);
	/* Records a line of the output of a service's second instance; `text` NULL: its end. NULL: it is dropped. */
	void (*log_second_instance)(void *arg, const struct node *service,
				    int64_t wall_ns, bool is_stderr, const char *text);

	/* Next number for actions within actions; shared. NULL: such actions are not possible here. */
	atomic_int *next_action;

	/* For a fault of a storm: it is skipped if it selects no node, or if more than `at_once` nodes (0:
	 * any number) would be affected. Then action_run() returns 1, `e` says why, and no event is emitted. */
	bool may_skip;
	size_t at_once;
	/* Appends the nodes that are affected now. NULL: those with pending entries in the journal. */
	void (*affected)(void *arg, struct ids *out);
	void *affected_arg;
};

/* Instants that were not reached are NEVER. */
struct action_result {
	struct ids nodes; /* the nodes that were changed */
	int64_t requested_ns;
	int64_t effective_ns; /* of the last node */
	int64_t done_ns;
	char *text;       /* what was observed and done, on one line */
	int64_t *numbers; /* of its entries in the undo journal */
	size_t n_numbers;
	struct client_change clients; /* the change that reverts its effect on clients */
	bool reverts_clients;         /* `clients` is set */
	struct effect effect;         /* of an action on the cluster */
};
void action_result_release(struct action_result *r);

/* An action on one node. It has its own thread. */
struct node_job {
	struct action_ctx *ctx;
	const struct action_plan *plan;
	const struct node *node;
	const struct ids *group; /* nodes selected by `node` */
	/* nodes selected by `from`; empty: see action_row.targets */
	const struct ids *others;
	int64_t requested_ns;
	int64_t effective_ns; /* out: when it took effect, on the run's clock */
	struct effect effect; /* out */
	struct strbuf proof;  /* out: text that proves the effect: "exited (143)" */
	int64_t numbers[4];   /* out: numbers of its entries in the journal */
	size_t n_numbers;
};

/* What an action needs of an external cluster, as bits. With none of them it needs containers. */
enum external_need {
	EXTERNAL_STOP = 1 << NODE_STOP,
	EXTERNAL_KILL = 1 << NODE_KILL,
	EXTERNAL_START = 1 << NODE_START,
	/* its `topic` is one that the run creates */
	EXTERNAL_OWN_TOPIC = 1 << NODE_COMMANDS,
	EXTERNAL_NOTHING = 2 << NODE_COMMANDS,
};

struct action_row {
	/* The part that analysis, predictions and reports use, too. Must be the first member. */
	struct action_type type;
	const char *help;
	const char *example; /* an item of `do:` */
	/* what it requires of Docker, kernel or cluster; NULL: nothing special */
	const char *needs;
	const char *proven; /* how its effect is confirmed */
	const char *undone; /* how it is reverted; NULL: there is nothing to revert */
	const struct bound *bounds; /* see ACTION_BOUNDS; NULL: action_bounds */
	/* the key that gets the value of `- stop: minority`; NULL: none */
	const char *shorthand;
	/* "for|isr": exactly one of these keys must be given; NULL: no such rule */
	const char *one_of;
	/* written to the journal before `node` is called; UNDO_NONE: `node` writes its own */
	enum undo undo;
	unsigned reverts; /* bits 1 << enum undo: the effects that it reverts */
	/* Nodes in this state already are skipped. PROCESS_UNKNOWN: none is. */
	enum process_state goal;
	int lock;           /* lock for `detail` and `node`, see node_lock(); 0: none */
	bool any_container; /* also possible for other services of the Compose file, if named */
	bool ends_hosts; /* affects whole hosts: not allowed in a storm */
	bool in_network; /* needs the node's own network: not possible with the host's network */
	/* It may end the process of a node, although `undo` is not UNDO_START. */
	bool may_end_process;
	/* It is never withheld, although it brings no node back. */
	bool repairs;
	/* Must the log be on a volume, because it is changed or the container is replaced?
	 * NULL: no. */
	bool (*needs_log_volume)(const struct action_plan *a);
	/* Writes what is needed to revert it, for the journal, and changes nothing. NULL: nothing is needed. */
	int (*detail)(struct node_job *job, struct strbuf *out, struct err *e);
	/* For actions with a field `from` (a selector or "clients"; default: all other nodes): the nodes
	 * to change. NULL: those selected by `node`. */
	void (*targets)(const struct topology *t, const struct action_plan *a,
			const struct ids *group, const struct ids *others,
			struct ids *out);
	/* Checks its values against the scenario, when the file is read. NULL: no check. */
	int (*fits)(const struct plan *plan, const struct action_plan *a, struct err *e);
	/* Checks it against the cluster and the nodes `may` that it may affect: when the nodes are known, before
	 * anything is started. NULL: no check. */
	int (*suits)(const struct action_row *row, const struct topology *t,
		     const struct ids *may, struct err *e);
	/* Why it is not possible in an adopted cluster: "what ... cannot be put back". NULL: it is possible. */
	const char *not_adopted;
	/* enum external_need, and the keys that need containers all the same: "image config"; or NULL */
	unsigned external;
	const char *container_keys;
	/* Checks whether Docker, kernel and cluster can do it, once before the first phase. NULL: no check. */
	int (*possible)(struct action_ctx *ctx, const struct action_plan *a,
			struct err *e);
	/* Checks whether there is anything to act on now, before an optional phase. Changes nothing. NULL: there is. */
	int (*has_subject)(struct action_ctx *ctx, const struct action_plan *a,
			   struct err *e);
	/* For an action on nodes: changes one node. Returns when the effect is confirmed, or
	 * fails. */
	int (*node)(struct node_job *job, struct err *e);
	/* For an action on the cluster. Writes its journal entries with result_add_undo(), and
	 * to `text` what was observed and done. If it does not set r->effective_ns, the time of
	 * its end is used. */
	int (*on_cluster)(struct action_ctx *ctx, const struct action_plan *a,
			  struct action_result *r, struct strbuf *text, struct err *e);
};

/* The value of `from` that is not a selector: all processes that are not nodes of the cluster. */
#define FROM_CLIENTS "clients"

/* Stands below each row, and makes the action known before main() begins. */
#define ACTION_REGISTER(row)                                          \
	__attribute__((constructor)) static void row##_register(void) \
	{                                                             \
		action_type_register(&(row).type);                    \
	}

const struct action_row *action_row_at(size_t i);       /* below action_count() */
const struct action_row *action_find(const char *name); /* or NULL */

/* The ranges of keys that many actions have. An action with other ranges lists its own before these. */
#define ACTION_BOUNDS                                                         \
	{"at", 0, 24 * NS_PER_HOUR, "at most 24h"},                           \
		{"for", 10 * NS_PER_MS, 24 * NS_PER_HOUR, "10ms to 24h"},     \
		{"timeout", NS_PER_S, NS_PER_HOUR, "1s to 1h"},               \
		{"down_for", 0, NS_PER_HOUR, "at most 1h"},                   \
		{"every", 100 * NS_PER_MS, 24 * NS_PER_HOUR, "100ms to 24h"}, \
		{"jitter", 0, NS_PER_HOUR, "at most 1h"},                     \
		{"percent", 1, 1000000, "above 0% and at most 100%"},         \
	{                                                                     \
		0                                                             \
	}
extern const struct bound action_bounds[]; /* only these ranges */

/* Checks whether the action is possible in this cluster. To be called once, before the first phase. */
int action_possible(struct action_ctx *ctx, const struct action_plan *a, struct err *e);

/* Runs an action, from REQUESTED to DONE or FAILED. After a failure, `r` has the results so far.
 * Returns 1 if the action was skipped, see action_ctx.may_skip. */
int action_run(const struct action_row *row, struct action_ctx *ctx,
	       const struct action_plan *a, struct action_result *r, struct err *e);

#endif
