/*
 * losses.h - when acknowledged records were lost, and by what.
 *
 * Lost records that follow each other in a partition have one cause. It must have happened before
 * the next record that survived was acknowledged. Rules: docs/reference/verification.md "The cause of
 * a loss".
 * Owner: the findings. Threads: const after findings_make(). Fails: never.
 */
#ifndef ANALYSE_RECORDS_LOSSES_H
#define ANALYSE_RECORDS_LOSSES_H

#include "runner/analyse/common/records.h"
#include "runner/analyse/findings/findings.h"

enum loss_cause {
	LOSS_UNEXPLAINED,
	/* An action damaged the log of a replica, which was the next leader. */
	LOSS_DAMAGED_LOG,
	/* A replica became the leader that was not in sync when the records were written. */
	LOSS_UNCLEAN_ELECTION,
	/* With acks=1, the leader changed. */
	LOSS_NOT_COPIED,
	/* The topic was deleted, and created again. */
	LOSS_TOPIC_DELETED,
	/* Compaction removed tombstones that a replica had not copied, and it became the leader with the old values. */
	LOSS_TOMBSTONE_MISSED,
};
const char *loss_cause_name(enum loss_cause c);

/* Records of one producer that were lost by the same event. */
struct loss {
	size_t workload;
	/* Times are those of the acknowledgements; for a workload without a schedule, the start and the end of its load.
	 * The action damaged the log, or took the old leader away. */
	struct damage damage;
	/* The facts below are about the first one. */
	struct ids partitions;
	enum loss_cause cause;
	/* When the log was damaged, or the leader changed; NEVER: unexplained. */
	int64_t cause_ns;
	/* The leader before and after that; NO_NODE: unexplained. */
	int32_t old_leader, new_leader;
	/* Since when the old leader was alone in the ISR; NEVER: it was not. */
	int64_t alone_since_ns;
};

/* Until when one of these causes can have hit the records of a partition; INT64_MIN: none took place. */
struct loss_risk {
	/* with acks=all, and with acks=1 */
	int64_t of_all_ns, of_leader_ns;
};
struct loss_risk partition_loss_risk(const struct findings *f, size_t topic,
				     int32_t partition);

/* A step of findings_make(), after the records were reconciled. */
void find_losses(struct findings *f, const struct records *records);
void losses_release(struct findings *f);

#endif
