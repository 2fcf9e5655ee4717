/*
 * captured_sends.h - each time that a captured client sent a record: where it is in the log, and
 * whether it repeats an earlier send. The rules: docs/internals/check-rules.md.
 *
 * Owner: captured_check_records(). Threads: one. Fails: never.
 */
#ifndef ANALYSE_CAPTURE_CAPTURED_SENDS_H
#define ANALYSE_CAPTURE_CAPTURED_SENDS_H

#include "application/analyse/capture/captured_run.h"

struct sent_batch {
	struct captured_write row;
	const struct seen_connection *connection;
	/* as captured_topic() gives it, and its index in the findings' topics */
	const char *topic;
	size_t topic_index;
	/* by the broker, and in a transaction that was committed, if in any */
	bool is_acknowledged;
	/* it was sent after the first fault began */
	bool is_after_fault;
	/* its topic was deleted and created again afterwards */
	bool is_before_recreation;
	struct send *sends;
	/* NULL: its partition was not read back */
	const struct capture_note *log;
};

enum send_place {
	PLACE_NONE,
	PLACE_STORED,
	/* at the offset of another send, which the broker has recognised it as */
	PLACE_SHARED,
	/* before the start of a log from which a captured client deletes records */
	PLACE_DELETED,
	/* Retention, compaction or the deletion of its topic may have removed it. */
	PLACE_REMOVED,
	PLACE_NOT_READ,
};

/* Why a send is taken for the repetition of an earlier one. In the order in which they are tried. */
enum repeat_rule {
	/* no acknowledgement, and the same timestamp */
	REPEATS_UNHEARD,
	/* acknowledged on a connection that was given up, and the same timestamp */
	REPEATS_GIVEN_UP,
	/* no acknowledgement, and a new timestamp */
	REPEATS_ANEW,
	/* created while the first one waited for its acknowledgement, and out of the client's rhythm */
	REPEATS_WAITING,
	/* acknowledged, but perhaps too late; never certain */
	REPEATS_LATE,
	/* the first one has waited long; never certain */
	REPEATS_SLOW,
	/* Acknowledged, and sent again after the first fault by a client whose records differ
	 * otherwise: it may repeat several writes because one has failed. Never certain. */
	REPEATS_UNUSUAL,
	/* no acknowledgement, and sent by another client; never certain */
	REPEATS_OTHER_CLIENT,
	REPEAT_RULES
};

struct send {
	const struct sent_batch *batch;
	uint64_t hash;
	int64_t timestamp_ms;
	/* -1: unknown */
	int64_t offset;
	/* the send that repeats it; NULL: none */
	struct send *again;
	/* enum send_place; enum repeat_rule of `again` */
	uint8_t place, rule;
	/* the record at its place may have been there before the run */
	bool may_be_older;
	/* `again` may as well be another event with the same content */
	bool is_doubtful;
	/* it is the `again` of another one, without doubt */
	bool is_repetition;
	/* A send that it repeats is or may be in the log. */
	bool has_earlier_copy;
	/* A new process has sent what the old one had stored. */
	bool is_rewritten;
};

struct sends {
	/* both by the time at which they were sent */
	struct sent_batch *batches;
	size_t n_batches;
	struct send *all;
	size_t len;
};

/* captured_places.c: sets `log`, `place` and `offset`. */
void sends_find_places(struct sends *sends, struct captured_run *run);
/* Is one the repetition of the other, by producer id and sequence number? */
bool batches_are_one_write(const struct sent_batch *a, const struct sent_batch *b);
/* Is `again` the same write as `s`, and not another record of its batch? */
static inline bool pair_is_one_write(const struct send *s)
{
	return s->batch < s->again->batch &&
	       batches_are_one_write(s->batch, s->again->batch);
}
/* captured_repeats.c: sets the other members. */
void sends_find_repeats(struct sends *sends);
/* captured_partitions.c: sets `left_partition` of the clients. */
void sends_find_left_partitions(const struct sends *sends, struct captured_run *run);

/* captured_traces.c: keeps the attempts of a record for its history. */
struct record_ref record_keep_trace(const struct captured_run *run,
				    const struct send *first);
bool record_is_asked(const struct captured_run *run, const struct send *first);

#define ORDER_OF(a, b) (((a) > (b)) - ((a) < (b)))

#endif
