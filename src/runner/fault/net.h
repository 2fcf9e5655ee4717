/*
 * net.h - network faults of a node. Private to fault/.
 *
 * The detail of a journal entry (UNDO_NET) has the fault as text: "drop from=2,3 listener=replication". The rules that a
 * node's kernel should have are computed from all pending faults of the node, so faults can overlap and end in any
 * order. A helper container sets them in the node's network namespace (net_script.h), and prints the result. A node that
 * is started or connected again has an empty namespace: net_restore() restores its rules.
 * Owner: the caller of everything. Threads: any; one script per node at a time.
 * Fails: with the node and the error of the kernel or the helper.
 */
#ifndef FAULT_NET_H
#define FAULT_NET_H

#include "base/ids.h"
#include "model/run/effect.h"
#include "runner/cluster/cluster.h"
#include "runner/fault/action.h"
#include "runner/fault/undo.h"

/* Names as those of the actions, except "drop", which is the action `partition`. */
#define NET_KINDS(X)                      \
	X(DROP, "drop")                   \
	X(LOSS, "loss")                   \
	X(RESPONSES, "lose-responses")    \
	X(RATE, "rate")                   \
	X(DELAY, "delay")                 \
	X(REORDER, "reorder-packets")     \
	X(DUPLICATE, "duplicate-packets") \
	X(CORRUPT, "corrupt-packets")

enum net_kind {
#define NET_ENUM(id, name) NET_##id,
	NET_KINDS(NET_ENUM)
#undef NET_ENUM
};
enum { NET_KIND_COUNT = NET_CORRUPT + 1 };
bool net_kind_from(const char *name, enum net_kind *out);
enum net_kind net_kind_of(const struct action_plan *a);
bool net_kind_drops(enum net_kind kind); /* by rules; the others are qdiscs */

/* The listener of a node that a fault is about; in the order of the choices of the key `listener`. */
enum net_listener { NET_ANY, NET_CONTROLLER, NET_REPLICATION, NET_CLIENTS };
bool net_listener_from(const char *name, enum net_listener *out);
int net_port(const struct node *n, enum net_listener l); /* in its container; 0: none */

/* Numbers that do not apply to the kind are 0. */
struct net_fault {
	enum net_kind kind;
	bool from_clients; /* from all processes that are not nodes of the cluster */
	struct ids from;   /* nodes; if empty and not from_clients: from everywhere */
	enum net_listener listener;
	int64_t ppm;
	int64_t in_rate, out_rate; /* bytes per second */
	int64_t delay_ns, jitter_ns;
};
void net_fault_release(struct net_fault *w);
void net_fault_write(const struct net_fault *w, struct strbuf *out);
bool net_fault_parse(const char *text, struct net_fault *out); /* false: invalid text */

/* The state of a node with this fault: "cut off from nodes 2,3 (replication)". */
void net_fault_format(const struct net_fault *w, struct strbuf *out);
void net_fault_record(const struct net_fault *w, struct effect *out);

/* Delay, rate and similar of a node's packets: all its faults of these kinds combined. */
struct tc_params {
	int64_t in_rate, out_rate; /* the lowest of all; 0: unlimited */
	int64_t delay_ns, jitter_ns;
	int64_t ppm[NET_KIND_COUNT]; /* share of the packets that are reordered, ... */
	int64_t link_rate; /* for packets to the nodes of `filter` only; 0: unlimited */
	bool has_netem; /* any of delay, jitter, reorder, duplicate and corrupt is set */
	/* the fault whose `from` limits the packets that are affected; NULL: none */
	const struct net_fault *filter;
};

/* Adds one more fault. -1: it cannot be combined with the others; nothing is changed then. */
int tc_params_add(struct tc_params *s, const struct net_fault *w, struct err *e);

struct net_item {
	int64_t number; /* in the journal */
	struct net_fault net_fault;
	bool is_left_out; /* it cannot be combined with an older one */
	size_t rules;     /* number of its rules, set by net_rules() */
};

/* The network faults that one node should have. */
struct net_plan {
	const struct node *node;
	struct net_item *items; /* oldest first */
	size_t len;
	/* The entry that is being reverted has dropped responses, which must not be delivered late. */
	int64_t resets_for;
	struct tc_params tc_params;
	bool filter_is_empty; /* no node of tc_params.filter has an address; set by net_script() */
};

/* The pending network faults of the node, without entry `except` (0: all). */
void net_plan_make(struct net_plan *p, struct journal *j, const struct node *node,
		   int64_t except);
void net_plan_release(struct net_plan *p);
struct net_item *net_plan_find(struct net_plan *p, int64_t number); /* or NULL */

/* ---- for the actions ---- */

#define NET_DIRECTION(def, help)                                           \
	{                                                                  \
		"direction", FIELD_CHOICE, 0, (def), "both|in|out", (help) \
	}

/* What all these actions have in common: action_row.targets, .detail, .possible and .node. The fault is made from the
 * keys of the action. */
void net_targets(const struct topology *t, const struct action_plan *a,
		 const struct ids *group, const struct ids *others, struct ids *out);
int net_detail(struct node_job *job, struct strbuf *out, struct err *e);
int net_node(struct node_job *job, struct err *e);
#define NET_ROW                                                                     \
	.in_network = true, .type.lasts = true, .undo = UNDO_NET, .lock = UNDO_NET, \
	.goal = PROCESS_UNKNOWN, .targets = net_targets, .detail = net_detail,      \
	.node = net_node, .type.ends_with_process = true

/* Are the packets of all processes that are not nodes affected (`from: clients`)? */
bool net_is_to_clients(const struct action_plan *a);

/* For action_row.fits. Fails if packets would have to be changed where the clients run, or if
 * `direction` requires another side and there is none. */
int net_fits(const struct plan *plan, const struct action_plan *a, struct err *e);

/* For action_row.possible, in net_probe.c: does the kernel of each Docker host support the fault? Tested in the network
 * namespace of a helper container. */
int net_possible(struct action_ctx *ctx, const struct action_plan *a, struct err *e);

/* In net_probe.c, after the rules of `w` were set on `node`: fails if a node that they should keep out still connects. */
int net_check_cut(struct cluster *c, const struct node *node, const struct net_fault *w,
		  struct err *e);

/* ---- for code that starts nodes or connects them again ---- */

/* To be called after `node` was connected: restores its network faults, and those of other nodes that are
 * about it. */
int net_restore(struct cluster *c, struct journal *j, const struct node *node,
		struct err *e);

/* To be called after `node` was started (disconnect.c): does the same, and disconnects the node again if that
 * fault is pending. Does nothing if no fault is pending. */
int net_restore_after_start(struct cluster *c, struct journal *j, const struct node *node,
			    struct err *e);

#endif
