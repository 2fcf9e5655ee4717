/*
 * received_records.h - accounts for what a consuming client receives, whichever driver reads it.
 *
 * Each received record of this run is a row, also if it is received again. Other records are only
 * counted, and reported at the end. In a group, each change of the partitions is an event
 * ("assigned payments/0,1", "revoked payments/0,1").
 *
 * Thread: the client's. Fails: never.
 */
#ifndef LOAD_RECEIVED_RECORDS_H
#define LOAD_RECEIVED_RECORDS_H

#include "kafka/client/consumer.h"
#include "runner/load/client.h"

/* Writes the row of a record. False: it is not of this run. */
bool received_write_row(const struct control *control, struct stream *rows,
			const struct kmessage *m, int64_t at_ns);

/* Writes the row, and counts the record. */
void received_note_record(struct client *c, const struct kmessage *m, int64_t at_ns);

/* A rebalance_fn; `client` is the struct client. */
void received_note_rebalance(void *client, bool assigned, int n, const char *text);

/* The workload's properties for this member. A group removes a member if another one has the same
 * group.instance.id, so each gets its own: "ID-0", "ID-1", ... Caller releases. */
struct params group_member_config(const struct client *c);

#endif
