/*
 * selector.h - expressions that select nodes when an action runs: `controller`, `node 2`, `leader of payments/0`,
 * `minority`, `random 1 of brokers except controller`, `kafka1, kafka2`.
 *
 * selector_parse() checks the grammar, selector_check() nodes and topics before the cluster is started, and
 * selector_resolve() selects the nodes by the current state of the cluster. A node is down if this run has stopped or
 * paused it (undo journal), or if it was down when the cluster was adopted. Random choices depend on the seed only.
 * Other services (topology.aux_services) are selected by their names and by earlier actions (same as, stopped, paused),
 * and only if selector_world.aux_services allows it.
 * Owner: the caller; selector_release(). Threads: plain data. Fails: with a text for the user.
 */
#ifndef SELECTOR_SELECTOR_H
#define SELECTOR_SELECTOR_H

#include "base/err.h"
#include "base/ids.h"
#include "base/rng.h"
#include "base/strbuf.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/live_traffic.h"
#include "model/run/view.h"

enum selector_kind {
	SELECT_NODE,                /* node 2 */
	SELECT_NAME,                /* kafka2: a Compose service */
	SELECT_CONTROLLER,          /* the active one */
	SELECT_FORMER,              /* former controller */
	SELECT_LEADER,              /* leader of payments/0 */
	SELECT_FOLLOWERS,           /* followers of payments/0 */
	SELECT_REPLICAS,            /* replicas of payments/0 */
	SELECT_LAGGARD,             /* laggard of payments/0 */
	SELECT_LEADER_OF_MOST,      /* leader of most partitions [of payments] */
	SELECT_ISR_BELOW_MIN,       /* isr-below-min of payments */
	SELECT_LEADERLESS,          /* leaderless of payments */
	SELECT_COORDINATOR,         /* coordinator of ledger */
	SELECT_BUSIEST_LEADER,      /* leader of busiest partition */
	SELECT_BUSIEST_COORDINATOR, /* coordinator of busiest group */
	SELECT_ANY_TRANSACTION,     /* coordinator of any transaction */
	SELECT_MINORITY,
	SELECT_MAJORITY,
	SELECT_QUORUM_BREAKING,
	SELECT_BROKER_AND_VOTER, /* broker-and-voter [of controller] */
	SELECT_BROKERS,
	SELECT_CONTROLLERS,
	SELECT_VOTERS,
	SELECT_OBSERVERS,
	SELECT_ALL,
	SELECT_HOST,  /* host a: every node on it */
	SELECT_RACK,  /* rack r1 */
	SELECT_HOSTS, /* hosts of minority: every node on theirs */
	SELECT_RACKS, /* racks of minority */
	SELECT_STOPPED,
	SELECT_PAUSED,
	SELECT_RANDOM, /* random 2, random 2 of controllers */
	SELECT_SAME,   /* same as first */
	/* not a selector, but the word between two */
	SELECT_EXCEPT,
};

enum selector_syntax {
	SYNTAX_WORD,      /* nothing follows */
	SYNTAX_NUMBER,    /* "node 2" */
	SYNTAX_PARTITION, /* "leader of TOPIC/PARTITION", also "leader of most partitions" */
	SYNTAX_TOPIC,     /* "leaderless of TOPIC" */
	SYNTAX_GROUP,     /* "coordinator of GROUP" */
	SYNTAX_RANDOM,    /* "random N [of SELECTOR]" */
	SYNTAX_LABEL,     /* "same as LABEL" */
	SYNTAX_FORMER,    /* "former controller" */
	SYNTAX_ALL,       /* "all", also "all but SELECTOR" */
	SYNTAX_ROLE,      /* "brokers", also "brokers of SELECTOR" */
	SYNTAX_PLACE,     /* "host NAME" */
	SYNTAX_PLACES,    /* "hosts of SELECTOR" */
	SYNTAX_BETWEEN, /* "SELECTOR except SELECTOR" */
};

/* A row of the table of selectors. Parsing, suggestions in messages and the reference use it. If
 * two rows begin with the same word, the parser finds the first one. */
struct selector_row {
	const char *name; /* must be the first member, see str_nearest() */
	const char *usage;
	enum selector_kind kind;
	enum selector_syntax syntax;
	const char *help;
	const char *title; /* its name in recorded texts; NULL: `name` */
};
extern const struct selector_row selector_rows[]; /* ends with name NULL */
size_t selector_row_count(void);
const char *selector_title(enum selector_kind kind); /* "former controller" */

struct selector_term {
	enum selector_kind kind;
	char *name; /* service, topic, group, label, host, rack; NULL: none, or all topics */
	int32_t number;               /* node id, partition, or number of random nodes */
	struct selector_term *of;     /* the selector after "of"; NULL: none */
	struct selector_term *except; /* the selectors after "except" */
	size_t n_except;
	size_t offset; /* position in the text, in bytes */
	size_t length;
};

struct selector {
	struct selector_term *terms;
	size_t len;
};

/* A part of the text, for error messages. */
struct selector_place {
	size_t offset, length;
};

void selector_release(struct selector *s);
int selector_parse(const char *text, struct selector *out, struct selector_place *place,
		   struct err *e);

/* Can it select a node in such a cluster? Fails for unknown nodes, topics (of `plan`, or NULL) and partitions, and for more
 * random nodes than there are. */
int selector_check(const struct selector *s, const struct topology *t,
		   const struct plan *plan, struct selector_place *place, struct err *e);

/* Appends the nodes that it may select in such a cluster; all nodes if this depends on the state of the cluster. */
void selector_may_select(const struct selector *s, const struct topology *t,
			 struct ids *out);

/* The other service that the item names, or NULL. */
const struct node *selector_aux_service(const struct selector_term *term,
					const struct topology *t);

/* The nodes that an earlier action with `as: LABEL` has selected. */
struct labelled_nodes {
	char *label;
	struct ids ids;
};
struct node_labels {
	struct labelled_nodes *item;
	size_t len;
};
void node_labels_release(struct node_labels *p);
/* copies */
void node_labels_set(struct node_labels *p, const char *label, const struct ids *ids);

/* Requests to the cluster, for selectors that need them. Return 0, or -1 with the error. If a function is NULL, the
 * selectors that need it fail. */
struct selector_queries {
	int (*coordinator)(void *arg, const char *group, int32_t *out_node,
			   struct err *e);
	/* out[i]: lag of of->id[i], in records; -1: not reported */
	int (*lags)(void *arg, const char *topic, int32_t partition, const struct ids *of,
		    int64_t *out, struct err *e);
	int (*min_insync)(void *arg, const char *topic, int *out, struct err *e);
};

/* Uses admin/admin.h; `arg` is the struct cluster. */
extern const struct selector_queries selector_cluster_queries;

/* The current state of the cluster. Everything is borrowed. */
struct selector_world {
	const struct topology *topology;
	const struct view *view;
	int64_t now_ns;
	const struct ids *stopped; /* by this run and not started again; NULL: none */
	const struct ids *paused;
	const struct ids *absent; /* down before this run, and left so; NULL: none */
	const struct node_labels *node_labels; /* NULL: none */
	bool aux_services;                     /* may they be selected? */
	/* Set by selector_resolve(): the nodes of the earlier items of the list. NULL: none. */
	const struct ids *listed;
	/* The caller tries again after CODE_NO_LEADER, so an election in progress gives that. */
	bool waits;
	struct rng *rng;
	const struct plan *plan;            /* its topics; NULL: unknown */
	const struct live_traffic *traffic; /* NULL: nothing is captured */
	const struct selector_queries *ask; /* NULL: no requests are possible */
	void *ask_arg;
};

/*
 * Appends the selected nodes to `out`, each once, and the reason to `seen`: "controller: node 2, epoch 5". On failure,
 * nothing is added to `out`. CODE_STATE_UNKNOWN: a live view does not show the state that the selector depends on.
 */
int selector_resolve(const struct selector *s, const struct selector_world *w,
		     struct ids *out, struct strbuf *seen, struct err *e);

/* Fails as selector_resolve() if the order of nodes cannot follow the active controller yet. */
int selector_check_controller(const struct selector_world *w, struct err *e);

#endif
