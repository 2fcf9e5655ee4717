/*
 * sent_records.h - accounts for the records of a producing client, whichever driver sends them.
 *
 * A record is added when it is sent, and gets the next sequence number. When its outcome is known,
 * it gets its row and is counted. The first acknowledged warm-up record of a partition warms it.
 *
 * Owner: the driver. Thread: the client's. Fails: never.
 */
#ifndef LOAD_SENT_RECORDS_H
#define LOAD_SENT_RECORDS_H

#include "runner/load/client.h"
#include "runner/load/inflight.h"

enum warmth { WARM, COLD, TRYING };

struct sent_records {
	struct client *client;
	struct inflight inflight;
	/* of the topic */
	struct marks *acked;
	int partitions;
	/* An action adds some. */
	bool gets_partitions;
	/* for each partition; one that gets no records counts as warm */
	enum warmth *warmth;
	/* the earliest time of the next attempt, after a warm-up record has failed */
	int64_t warm_again_ns;
};

void sent_records_init(struct sent_records *s, struct client *c);
void sent_records_release(struct sent_records *s);

/* The warm-up lasts until this partition has acknowledged a record. */
void sent_records_set_cold(struct sent_records *s, int partition);

/* Adds record s->inflight.next. */
void sent_records_add(struct sent_records *s, const struct sent_record *sent);

/* Completes `row` with the times of record row->seq, and writes it. Does nothing if the record has
 * its row already. */
void sent_records_answer(struct sent_records *s, struct produced *row);

/* The row of a record without a response, as of now. */
struct produced sent_records_unanswered(const struct sent_records *s, uint32_t seq,
					enum outcome outcome, int error);

/* All records without a row get the outcome unknown. Returns their number. */
int64_t sent_records_abandon(struct sent_records *s, int error);

/* The application that sent them has ended: records without a row do not count as load, but for those that
 * were late by then and had no response. */
void sent_records_disown(struct sent_records *s, int64_t ended_ns);

/* Appends "3 records in flight", and why they have not failed if they are late. */
void sent_records_describe(const struct sent_records *s, int64_t ended_ns,
			   struct strbuf *out);

#endif
