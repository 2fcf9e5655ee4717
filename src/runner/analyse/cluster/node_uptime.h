/*
 * node_uptime.h - when each node was up, as the analysis counts it.
 *
 * A node is up if it responds and its process runs. Actions that make a node unavailable (kill, stop,
 * partition, ...: model/plan/action.h) count from their request on: the node is "hit" and counts as
 * down, even while it still responds. (An orderly stop moves the partitions away first, and a node that is cut
 * off from others still responds.) This ends when the node was seen down and up again, or when another action
 * requested its return.
 *
 * Reasons of outages need more: a node is "seen down" only once its process has ended or is paused, it refuses
 * connections, or an action kills, pauses or disconnects it. A node that is merely silent is not.
 * Owner: find_cluster(). Threads: one. Fails: never.
 */
#ifndef ANALYSE_CLUSTER_NODE_UPTIME_H
#define ANALYSE_CLUSTER_NODE_UPTIME_H

#include "runner/analyse/findings/findings.h"

struct replay;

/* An interval in which a node was down. */
struct downtime {
	int32_t node;
	int64_t from_ns;
	int64_t to_ns; /* NEVER: to the timeline's end */
	/* the action that caused it (text of the timeline); NULL: none known */
	const char *by;
	/* since when it was seen down; NEVER: it was only hit, or silent */
	int64_t seen_ns;
	/* the action leaves the node no time to stop in order */
	bool is_sudden;
};

struct liveness {
	int32_t node;
	bool hit;     /* an action made it unavailable */
	bool cut_off; /* from clients and so from the observer, but not from other nodes */
	bool healed;  /* no longer cut off, but it has not responded since */
	/* it has responded once: before that it is starting, not down */
	bool has_served;
	bool seen_down;  /* since it was hit */
	size_t downtime; /* index + 1 of the current downtime; 0: it is up */
};

struct node_uptime {
	struct liveness *nodes; /* as in the view */
	size_t n_nodes;
	struct downtime *downtimes;
	size_t len; /* number of downtimes, by their start */
};

void node_uptime_init(struct node_uptime *a, const struct view *v);
void node_uptime_release(struct node_uptime *a);

/* To be called after the events of an instant were applied to the view. */
void node_uptime_update(struct node_uptime *a, const struct replay *r);

bool node_uptime_is_up(const struct node_uptime *a, const struct view *v, int32_t node);

/* True if the node runs, but clients cannot reach it. */
bool node_uptime_is_cut_off(const struct node_uptime *a, const struct view *v,
			    int32_t node);

/* The current downtime of a node that was seen down in it; NULL: it is not known to be down. */
const struct downtime *node_uptime_seen_down(const struct node_uptime *a, int32_t node);

/* True if the node does not respond, for no known reason. */
bool node_uptime_is_silent(const struct node_uptime *a, const struct view *v,
			   int32_t node);

/* When the node was last seen to go down; NEVER: it was not. */
int64_t node_uptime_last_seen_down_ns(const struct node_uptime *a, int32_t node);

/* The downtime of `node` at `at_ns`; NULL: the node was up, as far as is known. */
const struct downtime *node_uptime_find_downtime(const struct node_uptime *a,
						 int32_t node, int64_t at_ns);

#endif
