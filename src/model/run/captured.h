/*
 * captured.h - what the decoder of a capture records, in capture/ of the run directory:
 *
 *   notes.jsonl   connections, and what happened on them (struct capture_note)
 *   writes        a row for each batch that was sent, written when its outcome is known
 *   records       a row for each record of these batches
 *   stored        a row for each record that was read back
 *
 * Rows are little-endian and have a fixed size. The hashes of one run can be compared with each
 * other and with nothing else, because their secret is not recorded.
 */
#ifndef MODEL_RUN_CAPTURED_H
#define MODEL_RUN_CAPTURED_H

#include "base/base.h"

/* Each names the members of struct capture_note that it uses, besides at_ns. */
enum capture_note_kind {
	/* connection, node, service or address (neither: this machine), name: client id or NULL;
	 * value 1: its start was seen */
	NOTED_CONNECTION,
	/* connection, name: its client id, if that was not known at first */
	NOTED_NAMED,
	/* connection: it is that of a node, or a consumer of kchaos */
	NOTED_LEFT_OUT,
	/* connection, name, text: its version */
	NOTED_LIBRARY,
	/* connection, request, value: the version of its first request of this kind */
	NOTED_VERSION,
	/* connection, request, until_ns, count: records. Successes without a pause between them. */
	NOTED_SERVED,
	/* connection, until_ns: a request got a late response, or none */
	NOTED_WAITING,
	/* connection, request, until_ns, value: Kafka's code, count */
	NOTED_ERROR,
	/* connection, topic */
	NOTED_READS,
	/* connection, request, name: group, value and other: session and rebalance timeout in ms */
	NOTED_JOIN,
	/* connection, name: group, until_ns, count; value 1: in a transaction; request: ShareAcknowledge for
	 * the acknowledgements of a share group, also for those in a fetch */
	NOTED_COMMIT,
	/* connection, name: transactional id, value: producer id, other: its epoch, count 1: committed, 0: aborted.
	 * at_ns is the time of the request, which has succeeded. */
	NOTED_TRANSACTION,
	/* connection, value: enum unread_reason, text: request and version */
	NOTED_UNREAD,
	/* connection, until_ns: its last request, value: enum connection_end */
	NOTED_CLOSED,
	/* topic, name; a later one replaces it */
	NOTED_TOPIC,
	/* node, until_ns, count: packets, value: dropped or -1, text: why it was not captured */
	NOTED_PERIOD,
	/* the decoder has seen all that was captured */
	NOTED_END,
	/* topic, partition, value: first offset of the log, other: first one that has a row, count:
	 * its end; text: why it was not read completely */
	NOTED_LOG,
	/* connection; at_ns is of struct fetch_progress: at_end_ns with value 1, else behind_ns */
	NOTED_PROGRESS,
	/* connection, name: the program that has its socket; NULL: another process does */
	NOTED_PROGRAM,
	/* connection, topic, partition: it has asked to delete records there */
	NOTED_DELETES,
	CAPTURE_NOTE_KINDS
};

enum unread_reason {
	UNREAD_TLS,
	UNREAD_GAP,
	UNREAD_VERSION,
	UNREAD_GARBLED,
	UNREAD_LIMIT,
	UNREAD_REASONS
};

enum connection_end { ENDED_UNSEEN, ENDED_BY_CLIENT, ENDED_BY_BROKER };

/* Kafka's numbers of the requests that are decoded. */
enum captured_request {
	CAPTURED_PRODUCE = 0,
	CAPTURED_FETCH = 1,
	CAPTURED_METADATA = 3,
	CAPTURED_OFFSET_COMMIT = 8,
	CAPTURED_JOIN_GROUP = 11,
	CAPTURED_HEARTBEAT = 12,
	CAPTURED_SYNC_GROUP = 14,
	CAPTURED_SASL_HANDSHAKE = 17,
	CAPTURED_API_VERSIONS = 18,
	CAPTURED_DELETE_RECORDS = 21,
	CAPTURED_INIT_PRODUCER_ID = 22,
	CAPTURED_END_TXN = 26,
	CAPTURED_TXN_OFFSET_COMMIT = 28,
	CAPTURED_GROUP_HEARTBEAT = 68,
	CAPTURED_SHARE_HEARTBEAT = 76,
	CAPTURED_SHARE_FETCH = 78,
	CAPTURED_SHARE_ACKNOWLEDGE = 79,
	CAPTURED_STREAMS_HEARTBEAT = 88,
};
/* "Produce" */
const char *captured_request_name(int64_t request);
bool captured_request_is_fetch(int64_t request);

/* Connections and topics are numbered from 1, in the order of their first note. */
enum { CAPTURED_TOPICS_MAX = 16384 };

struct capture_note {
	enum capture_note_kind kind;
	int64_t at_ns, until_ns;
	int64_t connection, node, request, topic, partition;
	int64_t value, other, count;
	char *service, *address, *name, *text;
};

/* Of a connection or a client. NEVER: there was no such fetch. */
struct fetch_progress {
	/* when the last fetch was sent whose response was empty or reached the end of its logs */
	int64_t at_end_ns;
	/* when the last other one ended: with records left, with an error, or without a response */
	int64_t behind_ns;
};
#define FETCH_PROGRESS_NONE ((struct fetch_progress){NEVER, NEVER})
/* Returns whether `all` has now read to the end. */
bool fetch_progress_add(struct fetch_progress *all, struct fetch_progress more);

enum write_outcome {
	WRITE_ACKNOWLEDGED,
	WRITE_REFUSED,
	/* no response reached the client: its connection ended first, or it has acks=0 */
	WRITE_UNANSWERED,
};

enum write_flag {
	WRITE_TRANSACTIONAL = 1,
	/* The response had an error for another partition. Some clients then repeat the request. */
	WRITE_BESIDE_ERROR = 2,
	/* It passes on a record of the action `poison`. */
	WRITE_OF_POISON = 4,
};

struct captured_write {
	int64_t sent_ns, done_ns;
	/* of its first record, and the broker's time for it; -1: the response has none */
	int64_t offset, append_ms;
	/* -1: not idempotent */
	int64_t producer_id;
	/* its first row in `records` */
	uint64_t first_record;
	uint32_t records, connection, topic;
	int32_t partition, sequence;
	int16_t epoch, error, acks;
	uint8_t outcome, flags;
};
enum { CAPTURED_WRITE_BYTES = 76 };
void captured_write_pack(uint8_t out[CAPTURED_WRITE_BYTES],
			 const struct captured_write *r);
void captured_write_unpack(struct captured_write *r,
			   const uint8_t in[CAPTURED_WRITE_BYTES]);

struct captured_record {
	/* of key and value */
	uint64_t hash;
	int64_t timestamp_ms;
};
enum { CAPTURED_RECORD_BYTES = 16 };
void captured_record_pack(uint8_t out[CAPTURED_RECORD_BYTES],
			  const struct captured_record *r);
void captured_record_unpack(struct captured_record *r,
			    const uint8_t in[CAPTURED_RECORD_BYTES]);

struct stored_record {
	int64_t offset;
	uint64_t hash;
	int64_t timestamp_ms;
	uint32_t topic;
	int32_t partition;
	/* the timestamp is the broker's */
	uint8_t is_append_time;
};
enum { STORED_RECORD_BYTES = 33 };
void stored_record_pack(uint8_t out[STORED_RECORD_BYTES], const struct stored_record *r);
void stored_record_unpack(struct stored_record *r, const uint8_t in[STORED_RECORD_BYTES]);

#endif
