/*
 * tally.h - what became of the records of a workload or a client, and of the ids of requests.
 *
 * Ledgers, ids and the capture all fill these types. A count that a source cannot observe stays 0.
 * Pure. Threads: any. Fails: never.
 */
#ifndef ANALYSE_FINDINGS_TALLY_H
#define ANALYSE_FINDINGS_TALLY_H

#include "model/plan/anomaly.h"
#include "runner/analyse/findings/span.h"

/* A record that was sent several times counts once. */
struct tally {
	uint64_t sent;
	/* By the response. With acks=0 there is none. */
	uint64_t acked, rejected, unknown;
	/* acked = found + lost + unverified + expired + compacted. Unverified: not found, but not everything was read. */
	uint64_t found, lost, unverified;
	/* Removed as the topic is set up, or on request: before the start of the log, and by compaction. */
	uint64_t expired, compacted;
	/* Stored, although the sender was not told so. */
	uint64_t rejected_found, unknown_found;
	/* Neither acknowledged, stored nor sent again. */
	uint64_t abandoned;
	/* Copies beyond the first; and copies that may as well be other events with the same content. */
	uint64_t duplicated, maybe_duplicated;
	/* Found after one with a higher sequence number in their partition. */
	uint64_t reordered;
	/* Without a row in their ledger: a gap in the sequence numbers, or found without a row. */
	uint64_t unaccounted;
	/* Acknowledged at an offset that holds another record now. */
	uint64_t overwritten;
	/* Received by a consumer, whatever the response was. Of these: gone from the log, and perhaps so. */
	uint64_t received, vanished, maybe_vanished;
};

void tally_add(struct tally *sum, const struct tally *more);

enum record_ref_kind {
	REF_NONE,
	/* A record or a request of a workload, by its sequence number. */
	REF_RECORD,
	/* By the sequence number of any of its records. */
	REF_TRANSACTION,
	/* A record of a captured client, by its row in capture/records. */
	REF_CAPTURED,
};

/* Something that has a history. Zeroed: nothing. */
struct record_ref {
	enum record_ref_kind kind;
	size_t workload;
	uint64_t number;
};

static inline struct record_ref record_ref_of(size_t workload, uint64_t seq)
{
	return (struct record_ref){REF_RECORD, workload, seq};
}

enum damage_kind { DAMAGE_LOST, DAMAGE_DUPLICATED, DAMAGE_ABANDONED };
const char *damage_kind_name(enum damage_kind kind);
enum anomaly damage_anomaly(enum damage_kind kind);

/* The records to which one fault did the same. */
struct damage {
	enum damage_kind kind;
	uint64_t records;
	/* Of the first and of the last one. */
	int64_t from_ns, to_ns;
	/* index in findings.actions; -1: none */
	int action;
};

void damage_add(struct damage *sum, const struct damage *more);

#endif
