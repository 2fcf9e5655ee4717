/*
 * inflight.h - the records that a producer has sent and that have no response yet, by sequence number.
 *
 * A ring buffer from the oldest record without a response to the newest record: 32 bytes for each record in
 * between, grown if needed. Sequence numbers are assigned in the order of sending, from 0.
 *
 * A record of a transaction stays here until its transaction has ended, also after its response.
 *
 * Owner and thread: one producer thread. Fails: never.
 */
#ifndef LOAD_INFLIGHT_H
#define LOAD_INFLIGHT_H

#include "base/base.h"

struct sent_record {
	int64_t due_ns;
	int64_t sent_ns;
	int32_t partition; /* -1: by key */
	bool warm;
};

struct inflight_slot {
	struct sent_record sent;
	bool is_open;
	bool is_answered; /* it has a response, but its transaction has not ended */
};

struct inflight {
	struct inflight_slot *slots;
	size_t cap;                 /* a power of two, or 0 */
	uint32_t oldest;            /* in the buffer; == next if there is none */
	uint32_t oldest_unanswered; /* likewise */
	uint32_t next;              /* sequence number of the next record */
	int64_t n_open;
};

void inflight_release(struct inflight *f);

/* Adds a record that was just sent, as number f->next. */
void inflight_add(struct inflight *f, const struct sent_record *s);

/* Removes record `seq`; false if it is not in the buffer. */
bool inflight_take(struct inflight *f, uint32_t seq, struct sent_record *out);

/* A record that is in the buffer, or NULL. */
const struct sent_record *inflight_find(const struct inflight *f, uint32_t seq);

/* Record `seq` has its response, and stays; false if it is not in the buffer, or had one. */
bool inflight_answer(struct inflight *f, uint32_t seq);

/* Removes the oldest record; false if there is none. */
bool inflight_take_oldest(struct inflight *f, uint32_t *out_seq, struct sent_record *out);

/* Due time of the oldest record without a response; NEVER: there is none. */
int64_t inflight_oldest_due(const struct inflight *f);

#endif
