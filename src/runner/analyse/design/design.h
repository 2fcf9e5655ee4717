/*
 * design.h - would the cluster of a run survive the loss of any one node? By its design: voters,
 * the replicas and minimums of all topics, and the defaults for topics that do not exist yet.
 *
 * The rules are those of `kchaos what-if`, applied to each node, so the result does not depend on
 * the faults of the run. A topic counts as its first and as its last snapshot show it, with all
 * replicas in sync. The quorum counts as it was at the end.
 * Owner: the findings. Threads: one, then const. Fails: never; what is unknown is listed.
 */
#ifndef ANALYSE_DESIGN_DESIGN_H
#define ANALYSE_DESIGN_DESIGN_H

#include "base/lists.h"
#include "model/cluster/review.h"
#include "model/messages/message.h"
#include "runner/record/reader.h"

enum weakness_kind {
	WEAKNESS_VOTERS,
	/* a voter's node has another directory id, and the others have none to spare */
	WEAKNESS_LOST_VOTER,
	WEAKNESS_BROKERS,
	WEAKNESS_REPLICAS,
	WEAKNESS_MIN_ISR,
	/* a default asks for more replicas than there are brokers */
	WEAKNESS_NOT_CREATABLE,
};

/* Where the value has to be changed. */
enum weakness_place { PLACE_NODES, PLACE_TOPIC, PLACE_SCENARIO };

/* Topics that Kafka creates with its defaults. */
enum future_topic { FUTURE_NEXT, FUTURE_OFFSETS, FUTURE_TRANSACTIONS, FUTURE_TOPICS };

/* One value that has to change, and the topics that depend on it. */
struct weakness {
	enum weakness_kind kind;
	enum weakness_place place;
	const char *setting;
	int64_t value, needed;
	/* of its topics: the fewest replicas of a partition, and min.insync.replicas (0: unknown) */
	int64_t replicas, min_isr;
	struct text_list topics;
	/* the names of lost voters, or of controllers that are no voters */
	struct text_list nodes;
	/* bits 1 << enum future_topic: those that it affects once they are created */
	unsigned future;
	/* "offsets.topic.replication.factor is 1, needs 3 (__consumer_offsets)" */
	struct message mistake;
	struct message effect, remedy;
};

struct cluster_design {
	struct weakness *weaknesses;
	size_t n_weaknesses;
	/* what the answer depends on, but the run has not recorded */
	struct message *unknown;
	size_t n_unknown;
	size_t n_voters, n_brokers, n_topics, n_partitions;
	/* topics that are neither the scenario's nor Kafka's own */
	struct text_list other_topics;
};

/* `voters` and `lost`: of the last view of the run. */
void cluster_design_make(struct cluster_design *d, const struct run *run,
			 const struct ids *voters, const struct ids *lost);
void cluster_design_release(struct cluster_design *d);

/* Has a snapshot recorded the settings of this topic? */
bool run_has_topic_settings(const struct run *run, const char *topic);

/* ---- design_text.c ---- */

/* The rule under which the review of the Compose file reports it. */
[[nodiscard]] enum review_rule weakness_rule(const struct weakness *w);

/* Sets mistake, effect and remedy. */
void weakness_write_texts(struct weakness *w);

/* The first mistakes, and the number of the others. */
struct message cluster_design_mistakes(const struct cluster_design *d);

/* Those of run_has_hidden_topics(). */
struct message message_hidden_topics(const struct run *run);

#endif
