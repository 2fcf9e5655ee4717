/*
 * cluster_state.h - a running cluster as `kchaos what-if` has read it, from any source: its
 * description, and the evidence that this is complete and current.
 *
 * Zeroed evidence proves nothing, so a source that forgets a member cannot make a stop safe.
 * Owner: cluster_state_release(). Threads: plain data. Fails: never.
 */
#ifndef MODEL_FAILURES_CLUSTER_STATE_H
#define MODEL_FAILURES_CLUSTER_STATE_H

#include "model/cluster/quorum_report.h"
#include "model/failures/failover_settings.h"

/* What an answer can depend on, and lack. */
enum missing_kind {
	MISSING_TOPICS,
	MISSING_MIN_ISR,
	MISSING_QUORUM,
	MISSING_NODE_STATES,
	MISSING_CURRENT_METADATA,
	MISSING_KINDS,
};

/* For people; both are NULL if the source has nothing to say. */
struct missing_reason {
	char *cause;
	/* the ACL or the command */
	char *remedy;
};

/* Confluent's observers: replicas of a partition that are not meant to be in its ISR. */
struct observer_replicas {
	/* borrowed from the description */
	const char *topic;
	int32_t partition;
	/* without those that are offline */
	struct ids nodes;
	/* they join the ISR when it falls below its minimum */
	bool are_promoted;
};

struct evidence {
	/* no topic is hidden from the login */
	bool has_all_topics;
	/* nothing shows that the broker which listed the topics has outdated metadata */
	bool is_current;
	/* The topics of a text may lack the settings that they inherit. */
	bool may_lack_inherited;
	/* A text that says nothing about the quorum. */
	bool leaves_out_quorum;
	/* So stopping brokers cannot end it: by the user's word, or Kafka is older than KRaft. */
	bool brokers_do_not_vote;
	/* The quorum was asked and did not respond, which no word of the user outweighs. */
	bool quorum_has_failed;
	/* By the user. The leader is unknown, and a voter is up if its broker is. */
	bool voters_are_stated;
	/* the quorum is reported to have no leader */
	bool has_no_leader;
	/* A summary without the times of each voter says that all follow the leader ... */
	bool voters_follow;
	/* ... or that at least so many do not. */
	size_t missing_voters;
	/* a broker that the quorum does not list has not contacted the active controller */
	bool lists_all_brokers;
	/* by topic and partition */
	struct observer_replicas *observers;
	size_t n_observers;
	struct missing_reason why[MISSING_KINDS];
};

struct cluster_state {
	struct description now;
	struct failover_settings settings;
	struct evidence evidence;
	/* for people: what was assumed instead of read; "" if nothing */
	struct strbuf assumed;
};

/* Nothing is known yet; the settings are Kafka's defaults. */
void cluster_state_init(struct cluster_state *s);
void cluster_state_release(struct cluster_state *s);

/* The first reason of a kind stays. `remedy` NULL: to ask again. */
void cluster_state_explain(struct cluster_state *s, enum missing_kind kind,
			   const char *cause, const char *remedy);
void cluster_state_assume(struct cluster_state *s, const char *fmt, ...)
	PRINTF_LIKE(2, 3);

/* For qsort() and bsearch() of `observers`. */
int observer_replicas_compare(const void *x, const void *y);

#endif
