/*
 * stop_check.h - may these nodes be stopped together, and what if they crash?
 *
 *     in = what_if_input_of(&state);
 *     cluster_model_make(&m, &in);
 *     stop_check(&m, &nodes, &loss);       as often as needed; the model stays as it is
 *
 * A stop is safe if afterwards a majority of the voters follows the leader, and every partition
 * with a replica on one of the nodes takes writes with acks=all, whatever the unknown values are.
 * It is unsafe if that fails even in the best case. The time is proportional to the number of
 * replicas on the nodes.
 * Owner: the caller; node_loss_release(). Threads: one for each model. Fails: never.
 */
#ifndef MODEL_FAILURES_STOP_CHECK_H
#define MODEL_FAILURES_STOP_CHECK_H

#include "model/failures/rules.h"
#include "model/failures/what_if_model.h"

enum safety { SAFETY_UNKNOWN, SAFETY_SAFE, SAFETY_UNSAFE };

/* "unknown", "safe", "unsafe" */
const char *safety_name(enum safety s);

/* Of two stops that are both made: unsafe before unknown before safe. */
enum safety safety_of_both(enum safety a, enum safety b);

/* Some of the offline partitions; the members are as in struct affected. */
struct offline_group {
	size_t partitions, left_out;
	struct ids topics;
};

/* Partitions that have an outage, and their topics. */
struct affected {
	/* no writes with acks=all, and no new records for consumers */
	size_t refuse;
	/* no reads and writes at all, unless an unclean election ends that */
	size_t offline;
	/* indices in the description */
	struct ids refuse_topics, offline_topics;
	/* topics that are not in these lists; only for the pairs of a large cluster */
	size_t refuse_left_out, offline_left_out;
	/* each offline partition is in one of them */
	struct offline_group by_risk[UNCLEAN_RISKS];
};

/* A partition that makes a stop unsafe. The pointers are borrowed from the description. */
struct blocking_partition {
	const struct described_topic *topic;
	const struct described_partition *partition;
	/* as Kafka applies it; 0: unknown */
	int min_insync;
	/* members of its ISR that are up, before and after the stop */
	size_t in_sync, in_sync_after;
	/* the same if it has an outage already, which the stop deepens or prolongs */
	enum service_level now, after;
	enum unclean_risk risk;
};

/* Some nodes are lost at the same time. Numbers are those of the best case. */
struct node_loss {
	/* "kafka2", "rack a", "kafka1 + kafka2" */
	char *name;
	struct ids nodes;
	/* of an orderly stop */
	enum safety safety;
	/* bits 1 << enum missing_kind: why it is SAFETY_UNKNOWN; otherwise 0 */
	unsigned missing;
	/* one of them is the active controller */
	bool has_controller;
	/* a majority of the voters remains; and so it does in the worst case */
	bool has_quorum, quorum_is_certain;
	/* the next controller would start the session of a dead broker again */
	bool delays_fencing;
	/* numbers of partitions */
	size_t leads, in_isr;
	/* after a crash, for acks=all; 0 to 0: no partition is affected */
	struct delay waits;
	/* what the loss adds to the outages that exist, until a node is back */
	struct affected crash, stop;
	/* partitions with a replica on these nodes whose outage exists already and gets no worse */
	size_t prolonged;
	/* those of `stop` and `prolonged`, by topic and number; only from stop_check() */
	struct blocking_partition *blocking;
	size_t n_blocking;
};

/* Each of `nodes` is in the model: model_index(). */
void stop_check(struct cluster_model *m, const struct ids *nodes, struct node_loss *out);
enum safety stop_safety(struct cluster_model *m, const struct ids *nodes);

/* For `l->nodes`: fills all but the name and the list of blocking partitions. */
void node_loss_judge(struct cluster_model *m, struct node_loss *l);
void node_loss_release(struct node_loss *l);

/* Is it known to be an outage for some client if the nodes are stopped in an orderly way? */
bool node_loss_is_outage(const struct node_loss *l);

/* Does their crash leave an outage until one of them is back? */
bool node_loss_lasts(const struct node_loss *l);

/* The outages as things stand. */
void model_current_outages(struct cluster_model *m, struct affected *out);

/* Counts a partition; a topic is listed once for each value of `m->visits`. */
void affected_add(struct cluster_model *m, struct affected *a, uint32_t topic,
		  enum service_level s, enum unclean_risk risk);
/* The worst of its partitions. */
enum unclean_risk affected_risk(const struct affected *a);
/* The number of those that get no leader at once. */
static inline size_t affected_leaderless(const struct affected *a)
{
	return a->offline - a->by_risk[UNCLEAN_CERTAIN].partitions;
}
void affected_release(struct affected *a);

/* "kafka1 + kafka2". Caller frees. */
char *described_nodes_title(const struct description *d, const struct ids *nodes);

#endif
