/*
 * records.h - the records or requests that one workload sent, read from its ledgers: by partition (requests: by
 * target, model/kafka/operation.h) and due time, and by sequence number.
 *
 * Ledgers are in the order of the responses. Here they are grouped by partition with a counting pass, and sorted
 * by due time, in arrays of base/spill.h.
 *
 * Owner: the caller of records_load(). Only flags and offsets of the items change later.
 * Fails: if the sequence numbers are too high for the number of rows (a damaged ledger), kind ERR_USAGE.
 */
#ifndef ANALYSE_COMMON_RECORDS_H
#define ANALYSE_COMMON_RECORDS_H

#include "runner/record/reader.h"

enum record_flag {
	/* warm-up, sent before the first phase: not counted as load */
	RECORD_WARM = 1 << 0,
	/* its sequence number already had a row: not counted */
	RECORD_DUPLICATE = 1 << 1,
	/* due within the measurement, and its outcome can be judged */
	RECORD_SCHEDULED = 1 << 2,
	RECORD_READ_BACK = 1 << 3, /* read back */
	RECORD_STALE = 1 << 4,     /* the response was outdated */
	/* acknowledged, and then aborted on purpose: served, but neither to be read nor to be kept */
	RECORD_ABORTED = 1 << 5,
	/* acknowledged, but not stored */
	RECORD_LOST = 1 << 6,
	/* not stored any more: it was before the start of the log */
	RECORD_EXPIRED = 1 << 7,
	/* not stored any more: a later record has its key */
	RECORD_COMPACTED = 1 << 8,
	/* the last record of its key, a tombstone, which was removed together with the values */
	RECORD_TOMBSTONE_GONE = 1 << 9,
	RECORD_REMOVED = RECORD_EXPIRED | RECORD_COMPACTED | RECORD_TOMBSTONE_GONE,
	/* not stored, and it is unknown whether it was removed or lost */
	RECORD_DOUBTFUL = 1 << 10,
	/* not stored, as a tombstone deleted its key; but an older value is */
	RECORD_KEY_RETURNED = 1 << 11,
	/* the client's queue was full when it was due, so an application would have waited, too */
	RECORD_NO_ROOM = 1 << 12,
	/* by any consumer */
	RECORD_RECEIVED = 1 << 13,
	/* received, but not stored */
	RECORD_VANISHED = 1 << 14,
};

/* One record that was due; for consumers: one that was acknowledged to its producer. */
struct scheduled_record {
	int64_t due_ns;
	int64_t sent_ns;
	int64_t done_ns; /* when the outcome was known; NEVER: no response */
	int64_t offset;  /* as read back, else as acknowledged; -1: unknown */
	uint32_t seq;
	int32_t partition;
	int16_t error;
	uint8_t outcome; /* enum outcome */
	uint16_t flags;
};

/* When the application tried to hand it to its client. */
static inline int64_t record_offered_ns(const struct scheduled_record *it)
{
	return it->flags & RECORD_NO_ROOM ? it->due_ns : it->sent_ns;
}

struct records {
	struct scheduled_record *items;
	size_t len;
	size_t n_partitions; /* as in the plan, or more if rows contain higher numbers */
	size_t *first;       /* partition p: items[first[p]] to items[first[p + 1]] - 1;
				p = n_partitions: never assigned to a partition */
	uint32_t *by_seq;    /* index in items + 1; 0: no row has this sequence number */
	size_t n_seqs;       /* highest sequence number + 1 */
	uint64_t twice;      /* rows whose sequence number already had one */
	/* the workload aborts transactions on purpose */
	bool has_aborts;
};

int records_load(struct records *r, const struct run *run, size_t workload,
		 struct err *e);
void records_release(struct records *r);

/* Workloads that read one topic in one group share what they have received. */
bool ledger_is_of(const struct run *run, const struct ledger *l, size_t workload);

/*
 * The next packed row of all ledgers of a kind and a workload; NULL: there are no more.
 * A zeroed cursor is before the first one.
 */
struct ledger_cursor {
	size_t ledger, row;
};
#define ANY_WORKLOAD SIZE_MAX
const uint8_t *ledger_next_row(const struct run *run, enum ledger_kind kind,
			       size_t workload, struct ledger_cursor *at);

/* By its event SETTLED: was all that the run wrote to a partition of this topic read back? */
static inline bool topic_was_read_back(const struct topic_plan *t, const struct event *ev)
{
	/* Without its first records (expired or deleted), a partition was not read completely. */
	return ev->complete && (ev->begin_offset == 0 || (t && t->existing));
}

/* The record with this sequence number, or NULL. */
struct scheduled_record *records_find(const struct records *r, uint32_t seq);

/* The record that a consumer has received, of `all` workloads; NULL: its producer has no row of it. */
struct scheduled_record *records_find_received(const struct plan *plan,
					       const struct records *all,
					       const struct consumed *row);

/* Sorts items of one partition by due time, then sequence number. */
void items_sort(struct scheduled_record *items, size_t n);

/* Index of the first item due at or after `at_ns`. */
size_t items_from(const struct scheduled_record *items, size_t n, int64_t at_ns);

#endif
