/*
 * observations.h - what was observed beside the state of partitions, as spans of time: the facts that the rules of
 * reason_rules.c ask for. Nothing is in here because something else was not observed.
 *
 * Owner: find_cluster(). Threads: one. Fails: never.
 */
#ifndef ANALYSE_COMMON_OBSERVATIONS_H
#define ANALYSE_COMMON_OBSERVATIONS_H

#include "runner/analyse/common/records.h"
#include "runner/analyse/findings/findings.h"

/* Each names the members of struct observation that it uses. */
enum observation_kind {
	/* The observer sent no queries. */
	SEEN_GAP,
	/* The quorum had no leader. */
	SEEN_NO_QUORUM,
	/* `action` was in effect. */
	SEEN_FAULT,
	/* `action` made `node` slow, or its link to `other`, or to clients. */
	SEEN_SLOW_FAULT,
	/* `action` dropped the packets of replication between `node` and `other`. */
	SEEN_REPLICATION_CUT,
	/* The same for the packets of the quorum. */
	SEEN_QUORUM_CUT,
	/* `action` dropped the responses of `node` to clients. */
	SEEN_LOST_RESPONSES,
	/* `action` had paused or ended the client `number` of `workload`. */
	SEEN_CLIENT_STOPPED,
	/* The member `number` of `workload` worked on one record after the other, for `each_record`. */
	SEEN_BUSY_CONSUMER,
	/* `node` had ended by itself with the exit code `number`; `text`: the cause in its log, or NULL. */
	SEEN_EXIT,
	/* The replica of `topic`/`number` on `node` was in the failed directory `text`. Sorted by partition. */
	SEEN_FAILED_LOG_DIR,
	/* `topic`, one of the scenario, had been deleted, and no broker reported a new one. */
	SEEN_NO_TOPIC,
	/* The follower `node` tried to connect to its leader `other`, and failed. */
	SEEN_FAILED_CONNECT,
	/* `node` had a write of `workload` and had not responded yet. */
	SEEN_SLOW_RESPONSE,
	/* A transaction of `workload` with records in `topic`/`number` was open. */
	SEEN_OPEN_TRANSACTION,
	/* Writes of `workload` to `topic`/`number` waited at the leader `node`, or in a transaction; or a request of new-client did. */
	SEEN_WAITING_WRITE,
	/* A client of `workload` was new, and all its bootstrap servers were down. */
	SEEN_BOOTSTRAP_DOWN,
	/* The queue of the producer `workload` had no room. By time. */
	SEEN_QUEUE_FULL,
	/* `node` throttled a client of `workload`. */
	SEEN_THROTTLING,
	/* `workload` got its partition `number` from `node`. Only with client.rack. */
	SEEN_SOURCE,
	/* The member `number` of `workload` learned that it had left its group after max.poll.interval.ms. */
	SEEN_POLL_OVERDUE,
	/* `workload` had no valid offset in partition `number`. */
	SEEN_NO_OFFSET,
	OBSERVATION_KINDS
};

struct observation {
	int64_t from_ns, to_ns;
	/* of SEEN_FAILED_CONNECT: when the attempt failed */
	int64_t logged_ns;
	/* NO_NODE: none; `other`: all other nodes */
	int32_t node, other;
	bool is_to_clients;
	/* index in findings.actions; -1: none */
	int action;
	size_t workload;
	/* borrowed */
	const char *topic;
	int32_t number;
	char *text;
};

struct observation_list {
	struct observation *at;
	size_t len;
};

struct observations {
	struct observation_list of[OBSERVATION_KINDS];
};

#define FOR_EACH_OBSERVATION(x, all, kind)                       \
	for (const struct observation *(x) = (all)->of[kind].at; \
	     (x) && (x) < (all)->of[kind].at + (all)->of[kind].len; (x)++)

/* All that is known before the replay, which adds SEEN_NO_QUORUM, SEEN_BOOTSTRAP_DOWN and the writes of SEEN_WAITING_WRITE. */
void observations_find(struct observations *all, const struct findings *f,
		       const struct records *records);
void observations_release(struct observations *all);

/* The part of observations_find() that actions tell (observed_faults.c). */
void observations_find_faults(struct observations *all, const struct findings *f);

/* The part that clients tell (observed_signals.c). */
void observations_find_signals(struct observations *all, const struct run *run);

/* Sets RECORD_NO_ROOM; `records`: of each workload. */
void records_mark_full_queues(struct records *records, const struct run *run);

/* The times of this kind for a workload, joined. The caller frees `at`. */
struct spans observations_spans(const struct observations *all,
				enum observation_kind kind, size_t workload);

/* The result is valid until the next one of its kind is added. */
struct observation *observations_add(struct observations *all, enum observation_kind kind,
				     int64_t from_ns, int64_t to_ns);

/* Copies those that overlap `span`, without their texts' ownership: observations_release_copy(). */
void observations_copy_within(struct observations *to, const struct observations *all,
			      struct span span);
void observations_release_copy(struct observations *copy);

bool observation_holds(const struct observation *x, int64_t at_ns);

/* The first of this kind that holds at `at_ns`; NULL: none. */
const struct observation *observations_at(const struct observations *all,
					  enum observation_kind kind, int64_t at_ns);

/* Does this cut lie between the two nodes? */
bool observation_separates(const struct observation *cut, int32_t a, int32_t b);

/* The cut of this kind between two nodes at `at_ns`; NULL: none. */
const struct observation *observations_cut_at(const struct observations *all,
					      enum observation_kind kind, int32_t a,
					      int32_t b, int64_t at_ns);

#endif
