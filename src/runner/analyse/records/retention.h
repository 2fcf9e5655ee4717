/*
 * retention.h - which of the acknowledged records that were not read back were removed by retention or compaction.
 * Rules: docs/reference/verification.md.
 *
 * Threads: one. Fails: never.
 */
#ifndef ANALYSE_RECORDS_RETENTION_H
#define ANALYSE_RECORDS_RETENTION_H

#include "runner/analyse/common/records.h"
#include "runner/analyse/findings/findings.h"

/* Of settings that changed in the run, the values that remove most. -1: no limit that a run reaches. */
struct retention {
	bool is_compacted;
	/* retention.ms, retention.bytes, delete.retention.ms */
	int64_t ms, bytes, tombstone_ms;
};
struct retention topic_retention(const struct run *run, const char *topic);

/* By its event SETTLED: was all read that the log still had, and do the settings explain its gaps? */
bool partition_was_read_to_end(const struct run *run, const struct event *settled);

/* For a partition that was read to its end, after RECORD_READ_BACK was set: sets RECORD_REMOVED or RECORD_DOUBTFUL. An
 * acknowledged record without any of these is lost. */
void partition_mark_removed(const struct findings *f, struct records *records,
			    const struct event *settled);

#endif
