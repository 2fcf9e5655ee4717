/*
 * condition.h - the conditions of model/plan/condition.h that a view of the cluster can tell.
 *
 * They are checked with a copy of the view, without requests,
 * and hold only if the view answers yes (model/run/view_answers.h).
 * Threads: plain data. Fails: never; unknown conditions are false.
 */
#ifndef SELECTOR_CONDITION_H
#define SELECTOR_CONDITION_H

#include "base/strbuf.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/effective_settings.h"
#include "model/run/view.h"

struct condition_partition {
	bool has_leader, leader_responds, leader_is_preferred;
	/* Numbers of its replicas: all, those in the ISR, those whose brokers respond. */
	size_t replicas, in_sync, responding;
	/* Members of the ISR whose brokers do not respond. */
	size_t silent_in_sync;
	bool is_below_min_isr;
};

/* What the conditions depend on, in a real cluster or in a simulated one. */
struct condition_state {
	/* The cluster does not tell its quorum, as most managed ones. */
	bool is_quorum_hidden;
	/* The known partitions of the scenario's topics. */
	struct condition_partition *partitions;
	size_t n_partitions;
	/* The number of partitions that must exist. 0: unknown. */
	size_t planned;
	bool any_broker_responds;
	/* Each one is known to be down. */
	bool has_no_broker;
	/* A broker reports that there are none, and none are expected. */
	bool has_no_topics;
	/* The id of the active controller; -1: none. */
	int32_t controller, epoch;
	/* Then neither `present` nor `absent` holds. */
	bool is_controller_unknown, is_leader_resigning;
	/* Enough voters may be up to elect a controller. */
	bool can_elect;
	size_t nodes, nodes_up;
	/* Voters that are not known to have the whole log of the active controller. */
	size_t voters_behind;
	/* Voters whose node has another directory id now. */
	size_t voters_lost;
};

/* Is the condition true? Appends its state to `seen` (or NULL): "isr full: 47 of 48 partitions". */
bool condition_holds_in(const char *kind, const char *want,
			const struct condition_state *state, struct strbuf *seen);

/* How far a cluster has got with a fault. */
enum failover_stage {
	/* It has yet to elect a controller, or to take a silent broker out of an ISR. */
	FAILOVER_GOES_ON,
	/* It has done what it can, but lacks a quorum, a leader or in-sync replicas. */
	FAILOVER_LEFT_DEGRADED,
	/* It can serve every client. */
	FAILOVER_IS_OVER,
};
enum failover_stage condition_settling_in(const struct condition_state *state);

/* Does a phase with `settle` wait for this client of a cluster that serves? Not if it also asks brokers that are down. */
bool settling_awaits(const struct phase_plan *phase, const struct workload_plan *w);

struct condition_world {
	const struct topology *topology;
	/* only its topics count; NULL or none: all topics of the view */
	const struct plan *plan;
	const struct view *view;
	int64_t now_ns;
	bool may_have_no_topics;
	/* down before this run, and not awaited; NULL: none */
	const struct ids *absent;
	/* only for condition_settling() */
	const struct effective_settings *settings;
};

/* The same by a view of the cluster. */
bool condition_holds(const char *kind, const char *want, const struct condition_world *w,
		     struct strbuf *seen);

enum failover_stage condition_settling(const struct condition_world *w);

/* Asks the active controller, because the metadata of brokers does not show them. */
struct cluster;
bool condition_reassignments_are_done(struct cluster *c, struct strbuf *seen);

/* Before a restart: do enough other voters keep up, by quorum_allows_restart()? */
bool condition_quorum_spares(int32_t node, const struct condition_world *w,
			     struct strbuf *seen);

/* After a restart: does the node respond, has it caught up as a voter, and is it in all its ISRs? */
bool condition_node_is_back(int32_t node, const struct condition_world *w,
			    struct strbuf *seen);

#endif
