/*
 * readback.h - after all faults are reverted: reads every partition of the plan's topics from its first
 * offset to its last with a new client, and records each record found.
 *
 * Each record found is a row in the stream "settle/found". Records of workloads without a schedule are
 * collected in readback_bitmap.h instead, and written as ranges to "settle/copies", with counts per partition
 * in "settle/order". Each partition gets one SETTLED event in `events`: begin_offset, end_offset (where
 * reading ended), high_watermark, read (all records), foreign (those without a stamp of this run), complete.
 *
 * A partition is complete if it begins at offset 0, each offset up to the end was read exactly once, and the
 * end is the high watermark. The end must also have been seen, or confirmed by the leader, later than
 * READBACK_QUIET_NS after reading began, or have stood still for that long. Records of incomplete partitions that were not found are
 * unverified, not lost.
 *
 * A partition with gaps, or without its first records, is not complete. Its event says whether it was read to its end (up).
 *
 * Topics that are written in transactions are read as a consumer with read_committed reads them. Offsets may be
 * missing there (aborted records, and the markers that end a transaction), and reading ends before the first
 * record of an open transaction. If that is not the high watermark, the partition is read on until the
 * coordinator must have ended the transaction (transaction.timeout.ms). After that it is not complete, and the
 * event's text says why.
 *
 * An existing topic is read in the same way, but only from where the run began to the high watermark that its leaders
 * report after READBACK_QUIET_NS. It is complete when that is reached.
 *
 * The caller first waits until all faults are reverted and all replicas are in sync, because records beyond the
 * high watermark cannot be read.
 * Threads: the caller's, which must also be the one that writes `events`. Fails: -1 only if the
 * client cannot be created. If the cluster does not respond, partitions are incomplete.
 */
#ifndef LOAD_READBACK_H
#define LOAD_READBACK_H

#include "base/clock.h"
#include "base/err.h"
#include "model/cluster/topology.h"
#include "model/plan/plan.h"
#include "model/run/view.h"
#include "runner/record/writer.h"

/* Twice the longest wait of a follower's fetch (replica.fetch.wait.max.ms, 500 ms): by then a new
 * leader has brought its high watermark up to date. */
#define READBACK_QUIET_NS (1 * NS_PER_S)

struct readback_progress {
	size_t partitions;
	size_t at_end;  /* those read to their end */
	int64_t read;   /* records so far */
	int64_t in_sum; /* number of existing records, as far as it is known */
};

/* Called a few times a second; false ends the reading. */
typedef bool readback_progress_fn(void *arg, const struct readback_progress *p);

typedef void readback_event_fn(void *arg, const struct event *ev);

struct marks;
struct readback_job {
	const struct plan *plan;
	const struct topology *cluster;
	/* has the partitions that were added; NULL: those of the plan are read */
	const struct view *view;
	const struct clock *clock;
	struct record *record;
	struct stream *events;
	uint32_t run_id;
	/* load_tool_firsts(); NULL: no tool was started again */
	const struct marks *tool_firsts;
	int64_t until_ns;               /* deadline */
	readback_progress_fn *progress; /* or NULL */
	/* or NULL: called with each event after it was written */
	readback_event_fn *on_event;
	void *arg;
};

/* *out_complete: true if every partition was read to its end. */
int readback_run(const struct readback_job *s, bool *out_complete, struct err *e);

#endif
