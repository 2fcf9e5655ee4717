/*
 * changes.h - what changed in the cluster from the first phase on, as the nodes reported or logged it. Who made a
 * change is not known here: an action, a command, an operator or Kafka itself.
 *
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_FINDINGS_CHANGES_H
#define ANALYSE_FINDINGS_CHANGES_H

#include "model/run/event.h"
#include "runner/analyse/findings/span.h"

/* Each names the members of struct cluster_change that it uses. */
/* clang-format off */
#define CHANGE_KINDS(X) \
	X(VOTERS, "voters") /* added, removed; before, after: their number */ \
	X(VOTER_LOST, "voter lost") /* removed: its node has another directory id */ \
	X(TOPIC_CREATED, "topic created") /* name, after: partitions */ \
	X(TOPIC_DELETED, "topic deleted") /* name, before: partitions; cause */ \
	X(PARTITIONS, "partitions") /* name; before, after: their number */ \
	X(REASSIGNMENT, "reassignment") /* name, partition, added, removed, end_ns, cause */ \
	X(ISR, "isr") /* name, partition, added, removed; before, after: its size */ \
	X(LOG_START, "log start") /* name, partition; before, after: offsets; end_ns: its last move; cause, logged */ \
	X(MEMBER_LEFT, "member left") /* name: of the group; cause */ \
	X(REBALANCE, "rebalance by metadata") /* name: of the group */ \
	X(TRANSACTION_TIMEOUT, "transaction timeout") /* name: the transactional id */

#define CHANGE_CAUSES(X) \
	X(NONE, NULL) \
	X(CANCELLED, "cancelled") \
	X(LOST_METADATA, "lost metadata") \
	X(RETENTION, "retention") \
	X(REQUEST, "request") \
	X(SESSION_TIMEOUT, "session timeout") \
	X(POLL_TIMEOUT, "poll timeout") \
	X(REBALANCE_TIMEOUT, "rebalance timeout")
/* clang-format on */

enum change_kind {
#define CHANGE_ENUM(id, name) CHANGE_##id,
	CHANGE_KINDS(CHANGE_ENUM)
#undef CHANGE_ENUM
};

enum change_cause {
#define CAUSE_ENUM(id, name) CHANGE_BY_##id,
	CHANGE_CAUSES(CAUSE_ENUM)
#undef CAUSE_ENUM
};

struct cluster_change {
	enum change_kind kind;
	enum change_cause cause;
	/* end_ns NEVER: it has no length, or was not seen to end */
	int64_t at_ns, end_ns;
	/* NULL, -1: none */
	char *name;
	int32_t partition;
	int64_t before, after;
	/* A broker has logged the cause for the offsets below this one. */
	int64_t logged;
	struct ids added, removed;
};

/* The quorum from this instant to the next step, as in struct view. */
struct voters_step {
	int64_t at_ns;
	struct ids voters, lost;
};

struct cluster_changes {
	/* by time */
	struct cluster_change *at;
	size_t len;
	/* at least one */
	struct voters_step *quorums;
	size_t n_quorums;
};

#define FOR_EACH_CHANGE(c, all)                            \
	for (const struct cluster_change *(c) = (all)->at; \
	     (c) && (c) < (all)->at + (all)->len; (c)++)

/* The result is valid until the next call. */
struct cluster_change *changes_add(struct cluster_changes *all, enum change_kind kind,
				   int64_t at_ns, const char *name);
void changes_sort(struct cluster_changes *all);
void changes_release(struct cluster_changes *all);

/* The one that was added last; NULL: there is none. */
struct cluster_change *changes_find(const struct cluster_changes *all,
				    enum change_kind kind, const char *name,
				    int32_t partition);

/* Its last deletion was nobody's request. */
bool changes_topic_went_with_metadata(const struct cluster_changes *all,
				      const char *topic);

const struct voters_step *changes_voters_at(const struct cluster_changes *all,
					    int64_t at_ns);
bool voters_step_can_vote(const struct voters_step *s, int32_t node);

/* How often a replica left or joined an ISR. `topic` NULL: of all but Kafka's own. */
size_t changes_count_isr(const struct cluster_changes *all, const char *topic,
			 struct span within);

#endif
