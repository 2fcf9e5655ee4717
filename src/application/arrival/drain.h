/*
 * drain.h - after the last phase: waits until an application has worked off the requests of one workload, and records
 * which ids are at which stage.
 *
 * All stages are read again and again. The application has drained when nothing is missing and no count has changed
 * for DRAIN_CALM_NS, or when none has changed for `drain_quiet`. Otherwise the wait ends after `drain_timeout`.
 * While ids are missing, all other topics are read, too.
 * Owner: the caller; drain_free(). Threads: one at a time. Fails: never; what could not be read is recorded.
 */
#ifndef ARRIVAL_DRAIN_H
#define ARRIVAL_DRAIN_H

#include "application/arrival/places.h"
#include "application/arrival/stage_reader.h"
#include "runner/record/writer.h"

#define DRAIN_CALM_NS (2 * NS_PER_S)

struct drain;

/* Takes the requests. The others are borrowed. */
struct drain *drain_new(const struct stage_context *context,
			const struct workload_plan *plan, struct sent_requests requests);
void drain_free(struct drain *d); /* takes NULL */

void drain_read_stages(struct drain *d);
/* One more reading. True: none of its requests seems to be on its way any more, or the wait is over. With `is_thorough`, a missing id
 * is given the whole quiet time. */
bool drain_catch_up(struct drain *d, bool is_thorough);
/* After that: has the wait ended with all stages read, and with no id that a group or an outbox still holds? */
bool drain_has_finished(const struct drain *d);
/* The ids that `earlier` has keep its counts, whatever happens to them later. It is borrowed. */
void drain_keep_counts(struct drain *d, const struct drain *earlier);
/* Readers may be stuck for good from now on, so that ids which wait for them do not prolong the wait. */
void drain_note_poison(struct drain *d);
/* Returns when the wait of each one is over, or when it is cancelled. No quiet time begins before `since_ns`. */
void drain_all(struct drain *const *all, size_t n, int64_t since_ns);
/* Stages that cannot be read any more get the counts of an earlier reading. */
void drain_fall_back(struct drain *d, const struct drain *earlier);

/* Writes a row for each id and stage. */
void drain_write_rows(const struct drain *d, struct stream *rows);
/* Adds an EVENT_ARRIVAL for each stage, and for each other topic that was read. */
void drain_add_events(const struct drain *d, struct timeline *out);

#endif
