/*
 * what_if_model.h - a described cluster, indexed so that the loss of a node costs time only for its
 * partitions: which nodes are up, and what each partition can serve.
 *
 * What is unknown stays so. Each question is asked for the best and for the worst case that fits
 * what was read; stop_check.h makes one answer of the two.
 * Owner: the caller of cluster_model_make(); the input is borrowed. Threads: one. Fails: never.
 */
#ifndef MODEL_FAILURES_WHAT_IF_MODEL_H
#define MODEL_FAILURES_WHAT_IF_MODEL_H

#include "base/truth.h"
#include "model/failures/cluster_state.h"
#include "model/failures/rules.h"

struct what_if_input {
	const struct description *now;
	const struct failover_settings *settings;
	/* what it points to is borrowed */
	struct evidence evidence;
	/* by index of the topic: its outages do not count. NULL: all count. */
	const bool *ignored;
	/* As if all nodes were up and all replicas in sync. The result has no pairs. */
	bool by_design;
	/* Each pair of nodes gets a row, as far as memory allows; otherwise most are only counted. */
	bool lists_pairs;
};

/* The result borrows from `s`. */
struct what_if_input what_if_input_of(const struct cluster_state *s);

/* SERVICE_OFFLINE: no replica that has all records can lead. */
enum service_level { SERVICE_FULL, SERVICE_REFUSES, SERVICE_OFFLINE };

/* Does such a partition lose records by an unclean election? The later, the worse. */
enum unclean_risk {
	UNCLEAN_NO,
	/* its setting is */
	UNCLEAN_UNKNOWN,
	/* if an out-of-sync replica can be elected before another is back */
	UNCLEAN_POSSIBLE,
	/* at once, so it does not stay offline */
	UNCLEAN_CERTAIN,
	UNCLEAN_RISKS,
};

/* How unknown values are filled in. */
enum outlook { BEST_CASE, WORST_CASE };

enum liveness {
	LIVENESS_UNKNOWN,
	LIVENESS_UP,
	/* it has left every ISR, or is about to */
	LIVENESS_DOWN,
	/* down, but no controller could take it out of the ISR */
	LIVENESS_STUCK,
};

#define NO_MODEL_NODE UINT32_MAX

/* Nodes are indices in `nodes` of the model. */
struct model_partition {
	/* indices in the description, and in its topic */
	uint32_t topic, index;
	/* in cluster_model.members: the ISR, then the observers that would be promoted */
	uint32_t members_from;
	uint32_t isr_len, standby_len;
	/* NO_MODEL_NODE: none */
	uint32_t leader;
	/* by enum outlook; they differ if min.insync.replicas is unknown */
	uint32_t min_insync[2];
	/* before the loss, in the best case */
	enum service_level now;
	bool is_ignored;
	/* enum truth */
	uint8_t allows_unclean;
};

struct model_node {
	int32_t id;
	enum liveness liveness;
	bool is_voter, has_replica;
	/* it is an observer of a partition, in Confluent's sense */
	bool observes;
	/* a voter that lags, so that it does not count towards the majority */
	bool is_behind;
	/* A voter that came back with a new directory id. `liveness` is that of its new process. */
	bool has_lost_vote;
	/* It is in the ISR of a partition that has a leader; without one, a dead node stays there. */
	bool is_in_live_isr;
	/* by the loss that is being looked at */
	bool is_lost;
	/* numbers of partitions */
	uint32_t leads, in_isr;
};

/* A replica on a node. */
struct model_replica {
	uint32_t partition;
	/* so many replicas of the partition can be lost in the worst case without an outage */
	uint32_t spare;
};

enum { NODE_HINTS = 1024 };

struct cluster_model {
	const struct what_if_input *in;
	/* by id */
	struct model_node *nodes;
	size_t n_nodes;
	/* by the low bits of an id: the index of a node with such an id, to spare a search */
	uint32_t node_hints[NODE_HINTS];
	struct model_partition *partitions;
	size_t n_partitions;
	uint32_t *members;
	size_t n_members;
	/* Those of node i, without ignored topics: replicas[node_from[i]] up to node_from[i + 1]. */
	struct model_replica *replicas;
	uint32_t *node_from;
	/* indices in `nodes` */
	uint32_t *voters;
	size_t n_voters;
	/* down, but unknown which */
	size_t missing_voters;
	/* number of replicas */
	size_t not_in_sync;
	/* a node is down, and the controller has yet to take it out of the ISR */
	bool awaits_fencing;
	/* For stop_check.c: the number of the last loss, and its marks by partition and by topic. */
	uint32_t visits;
	uint8_t *hits;
	uint32_t *topic_visit[2 + UNCLEAN_RISKS];
	/* the length of a list of affected topics */
	size_t topics_listed_most;
};

void cluster_model_make(struct cluster_model *m, const struct what_if_input *in);
void cluster_model_release(struct cluster_model *m);

/* NO_MODEL_NODE: the description does not name it. */
uint32_t model_index(const struct cluster_model *m, int32_t id);

bool model_node_is_down(const struct model_node *n);
/* Does it count towards the majority while it is up? */
bool model_node_votes(const struct model_node *n);

/* Is it up and not lost? */
bool model_node_serves(const struct model_node *n, enum outlook outlook);

const struct described_partition *model_described(const struct cluster_model *m,
						  const struct model_partition *p);

/* The members of its ISR that are up and not lost. */
uint32_t partition_in_sync(const struct cluster_model *m, const struct model_partition *p,
			   enum outlook outlook);

/* What clients get from it without the lost nodes. `isr_is_frozen`: no controller can change its
 * ISR or its leader. */
enum service_level partition_service(const struct cluster_model *m,
				     const struct model_partition *p, bool isr_is_frozen,
				     enum outlook outlook);

/* Without the lost nodes. */
size_t model_voters_up(const struct cluster_model *m, enum outlook outlook);
bool model_has_quorum(const struct cluster_model *m, enum outlook outlook);

/* The nodes stay down. With a quorum they leave the ISR, and others lead. */
void model_keep_down(struct cluster_model *m, const struct ids *nodes, bool has_quorum);

/* ---- what_if_election.c ---- */

/* unclean.leader.election.enable as the controllers apply it. */
enum truth what_if_allows_unclean(const struct what_if_input *in,
				  const struct described_topic *t);

/* For a partition of whose ISR nothing is left. No node, unless the result is certain. */
struct elected_leader partition_successor(const struct cluster_model *m,
					  const struct model_partition *p,
					  bool isr_is_frozen);

/* `s` is its partition_service(). */
enum unclean_risk partition_unclean_risk(const struct cluster_model *m,
					 const struct model_partition *p,
					 enum service_level s, bool isr_is_frozen);

/* "no", "unknown", "possible", "certain" */
const char *unclean_risk_name(enum unclean_risk risk);

/* ---- what_if_liveness.c ---- */

/* Sets `is_voter`, `liveness` and `is_behind` of all nodes, and the numbers of voters. */
void model_find_liveness(struct cluster_model *m);

/* By its process, or by its registration as a broker. */
bool described_node_is_down(const struct described_node *n);

#endif
