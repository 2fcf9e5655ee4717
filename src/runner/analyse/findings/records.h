/*
 * records.h - what became of the records and transactions of kchaos' own producers.
 */
#ifndef ANALYSE_FINDINGS_RECORDS_H
#define ANALYSE_FINDINGS_RECORDS_H

#include "runner/analyse/findings/tally.h"

enum { LOST_SHOWN = 20 };

struct lost_record {
	uint32_t seq;
	int32_t partition;
	int64_t offset;          /* as reported by the broker */
	int64_t due_ns, done_ns; /* NEVER: not recorded (workload without a schedule) */
};

/*
 * All records of one producer compared with those read back, warm-up included.
 * sent = acked + rejected + unknown. A rejected record that was found is a defect in the cluster, librdkafka or kchaos.
 * With acks=0 nothing was acknowledged: what the client calls a success counts as unknown.
 */
struct reconciliation {
	size_t workload;
	struct tally tally;
	/* the duplicates of records that were under way during `lose-responses`, and the first such fault */
	uint64_t duplicated_unanswered;
	int64_t first_unanswered_ns;
	struct lost_record first_lost[LOST_SHOWN];
	size_t n_first_lost;
};

/* A transaction that is not as it should be. */
struct broken_transaction {
	uint32_t first, next; /* sequence numbers of its records */
	uint8_t outcome; /* as seen by its producer: acked (committed), rejected (aborted), unknown */
	/* that should be there, and that are; aborted: that readers saw */
	uint64_t records, found;
	int64_t begin_ns, done_ns;
};

/*
 * The transactions of one producer compared with what read_committed shows, warm-up included.
 * Whole is also one in doubt of which all records are there, or none.
 */
struct transactions_finding {
	size_t workload;
	uint64_t committed, aborted;
	/* Of the aborted ones. Their records are in no struct reconciliation. */
	uint64_t aborted_on_purpose, records_aborted_on_purpose;
	/* The producer was lost while it waited for the commit. */
	uint64_t in_doubt;
	/* Committed or in doubt, and only a part of the records is there. */
	uint64_t torn;
	/* Records of aborted transactions that the read-back or a consumer with read_committed got. */
	uint64_t aborted_visible;
	/* Transactions with records in partitions that were not read completely. */
	uint64_t unverified;
	/* Producers that were refused: another one has their transactional id, or their transaction timed out. */
	uint64_t fenced;
	/* Offsets behind the last stable one after the run: an open transaction hides them. */
	uint64_t held_back;
	/* From the request to the response; -1: none was committed. */
	int64_t commit_p50_ns, commit_max_ns;
	/* The longest time in which no transaction could be committed, and its start; 0: none above late_after. */
	int64_t blocked_ns, blocked_at_ns;
	/* Of a workload that copies another topic: the records of that topic, as far as it came. */
	bool is_copying;
	uint64_t copied;       /* at least once */
	uint64_t not_copied;   /* though later ones of their partition were */
	uint64_t copied_again; /* copies beyond the first */
	struct broken_transaction first_broken[LOST_SHOWN];
	size_t n_first_broken;
};

enum skip_cause {
	/* They were deleted before the consumer came to them: by retention, or on request. */
	SKIP_RETENTION,
	SKIP_DELETED,
	/* A tombstone was removed, so the consumer did not learn that its key is deleted. */
	SKIP_TOMBSTONE,
	/* They got offsets that the consumer had passed before the log lost its end. */
	SKIP_TRUNCATION,
	/* They were in the log, and the consumer went on behind them. */
	SKIP_RESET,
	/* A member was killed while it worked on them, and had committed them already. */
	SKIP_UNFINISHED,
};

/* Acknowledged records that were not lost, and that a consumer will never receive. */
struct skipped_records {
	size_t workload;
	enum skip_cause cause;
	uint64_t records;
	/* when the consumer first went on without them; NEVER: it did not go on */
	int64_t at_ns;
	/* of the first one */
	int32_t partition;
	int64_t offset;
	/* The setting that decides, and its value. NULL, "": none, or unknown. */
	const char *setting;
	char value[24];
};

#endif
