/*
 * decoder_parts.h - what the files of the decoder share. Each calls only those below it:
 *
 *   decoder.c           the sink, and the life of connections
 *   decoder_frames.c    frames and headers; pairs responses with their requests
 *   decoder_requests.c  which requests are decoded; identity, metadata, groups, transactions
 *   decoder_produce.c   writes, their records and their outcome
 *   decoder_fetch.c     fetches, whose responses are read in pieces
 *   decoder_share.c     acknowledgements of share groups
 *   decoder_fields.c    fields whose form depends on the version
 *   decoder_live.c      the state for decoder_live()
 *   decoder_notes.c     notes and topics
 */
#ifndef CAPTURE_DECODER_PARTS_H
#define CAPTURE_DECODER_PARTS_H

#include "application/capture/decoder.h"
#include "application/capture/record_hash.h"
#include "kafka/protocol/wire.h"
#include "runner/record/captured_files.h"

#include <pthread.h>

enum {
	/* of a frame that is decoded as a whole, and of the records of a compressed batch */
	DECODER_FRAME_MAX = 32 << 20,
	/* of all buffers, waiting requests and partitions together */
	DECODER_MEMORY_MAX = 256 << 20,
	DECODER_PARTITIONS_MAX = 65536,
	LIVE_CLIENTS_MAX = 1024,
	/* the "magic" byte of a record batch; the messages before Kafka 0.11 have 0 or 1 */
	BATCH_FORMAT = 2,
	/* the bytes of both up to and with that byte */
	FORMAT_HEAD = 17,
};

#define LATE_RESPONSE_NS (1 * NS_PER_S)

/* Where the records of the capture may begin in a partition. */
struct written_partition {
	bool is_written;
	/* INT64_MAX: none was acknowledged */
	int64_t lowest_offset;
	int64_t lowest_timestamp_ms;
	/* after the highest offset that was acknowledged with acks=1; 0: none was */
	int64_t unreplicated_end;
};

/* A topic by its name or by its id; one that is used in both ways is there twice. */
struct seen_topic {
	uint64_t key;
	/* NULL: no Metadata response had its id yet */
	char *name;
	/* in the files; 0: no client has used it yet */
	uint32_t number;
	bool has_transactions;
	struct written_partition *partitions;
	size_t n_partitions;
};

struct decoder {
	struct record *record;
	struct stream *notes, *writes, *records;
	struct hash_secret secret;
	bool follows_own;
	uint32_t n_connections, n_numbered_topics;
	uint64_t n_records;
	int64_t finished_ns;
	/* open addressing, at most half full */
	struct seen_topic *topics[2 * CAPTURED_TOPICS_MAX];
	size_t n_topics;
	/* bytes that count towards DECODER_MEMORY_MAX */
	size_t held;
	struct strbuf decompressed;
	struct socket_owners owners;
	pthread_mutex_t live_lock;
	struct live_traffic live;
	struct text_list live_client_ids, own_addresses;
};

/* A request that waits for its response. */
struct exchange {
	struct exchange *next;
	/* NULL: it is not decoded */
	const struct request_type *type;
	/* as long as its connection has no client id; else 0 and NULL */
	int key;
	char *client_id;
	int version;
	int32_t correlation;
	int64_t sent_ns;
	/* for how long it allows the broker to wait */
	int64_t wait_ns;
	/* acks=0 */
	bool has_no_response;
	struct captured_write *writes;
	size_t n_writes;
	/* of a commit, or of a request of a share group; of the end of a transaction, its transactional id */
	char *group;
	bool acknowledges;
	/* of SaslHandshake 0: how many follow its response */
	int tokens;
	/* of the end of a transaction */
	int64_t producer_id;
	int16_t epoch;
	bool commits;
};

enum frame_step { FRAME_HEAD, FRAME_WHOLE, FRAME_FETCH };

/* One direction of a connection. */
struct frame_reader {
	enum frame_step step;
	/* bytes of the frame that are neither in `bytes` nor in `skip` */
	size_t left;
	size_t skip;
	struct strbuf bytes;
	/* It is not known where a frame begins. */
	bool is_lost;
	/* how many of the next frames are tokens of SASL, which have no header */
	int tokens;
};

enum fetch_step {
	FETCH_HEAD,
	FETCH_TOPIC,
	FETCH_PARTITION,
	FETCH_BATCH,
	FETCH_ACQUIRED,
	FETCH_PARTITION_END,
	FETCH_TOPIC_END,
	FETCH_DONE
};

struct fetch_reader {
	enum fetch_step step;
	/* what is left of each */
	size_t topics, partitions, record_bytes;
	uint64_t records;
	/* the offset up to which the partition can be read; whether its records end before it */
	int64_t end;
	bool is_partition_behind;
	bool has_error, has_success, is_behind;
	/* ShareFetch; `records` before the partition; the error of an acknowledgement */
	bool is_share;
	uint64_t earlier_records;
	int refusal;
};

enum { OPEN_NOTES = 6 };

struct followed_connection {
	struct decoder *decoder;
	/* 0: it has no note yet */
	uint32_t number;
	int32_t node;
	char *service, *address, *client_id;
	int64_t opened_ns, now_ns, last_request_ns, lost_ns;
	bool is_start_seen, is_own, seeks_owner, has_worked, was_fetch_served;
	/* borrowed; NULL: none, or not known */
	const char *program;
	struct owner_search owner;
	/* the last one that it has joined or committed for; or NULL */
	char *group;
	/* The start of a request was guessed, after lost_ns, and the broker has answered none since. */
	bool is_unconfirmed;
	/* Nothing more of it is decoded. */
	bool is_ignored;
	enum connection_end ended_by;
	struct frame_reader from_client, from_broker;
	/* oldest first */
	struct exchange *waiting, *last_waiting;
	/* the request whose body is being collected, or NULL */
	struct exchange *arriving;
	struct fetch_reader fetch;
	struct fetch_progress progress;
	/* notes that may still be extended */
	struct capture_note open[OPEN_NOTES];
	size_t n_open;
	/* bits: what has its note */
	uint32_t noted_versions, noted_reasons;
	uint8_t noted_topics[CAPTURED_TOPICS_MAX / 8 + 1];
	/* in decoder.live.clients, from 1; 0: not there */
	size_t live_number;
};

/* Reads the body of a request or response. It sets r->bad if that is invalid. */
typedef void exchange_fn(struct followed_connection *c, struct exchange *x,
			 struct wire_reader *r);

struct request_type {
	enum captured_request key;
	int min_version, max_version, first_flexible;
	/* NULL: its bytes are skipped */
	exchange_fn *request, *response;
	/* Without it, the findings about the client are incomplete. */
	bool is_essential;
};

/* decoder_frames.c */
void connection_read(struct followed_connection *c, struct frame_reader *f,
		     const uint8_t *bytes, size_t n);
/* From now on a frame is looked for at the start of each arrival. */
void frame_lose(struct followed_connection *c, struct frame_reader *f);
/* Nothing more is decoded, and what waits has no response. */
void connection_stop(struct followed_connection *c);

/* decoder_requests.c */
bool client_id_is_own(const char *id);
/* Docker Desktop translates the address of this machine. kchaos' own connections show to what. */
void decoder_note_own_address(struct decoder *d, const char *address);
bool decoder_has_own_address(struct decoder *d, const char *address);
/* By the client id of a request. Leaves it out if it is that of a node or of kchaos. */
void connection_identify(struct followed_connection *c, const struct exchange *x);
/* NULL: requests of this kind are not decoded. */
const struct request_type *request_type_find(int key);
/* Each type has another one. */
uint32_t request_type_bit(const struct request_type *type);

/* decoder_produce.c */
exchange_fn produce_read_request, produce_read_response;
/* Records the writes of a request, whether it was answered or not. */
void produce_end(struct followed_connection *c, struct exchange *x);

/* decoder_fetch.c */
exchange_fn fetch_read_request;
/* Reads the next part of a response; returns how many bytes after it are to be skipped. If
 * r->bad is set, nothing has changed, and it may be called again with more bytes. */
size_t fetch_read_part(struct followed_connection *c, const struct exchange *x,
		       struct wire_reader *r);
/* When a connection ends, before connection_stop(): notes a fetch that still waits. */
void fetch_end_waiting(struct followed_connection *c);
/* Once, after its last fetch. */
void fetch_note_progress(struct followed_connection *c);

/* decoder_share.c */
exchange_fn share_read_request, share_acknowledge_read_response;
/* A code and its text. */
int share_read_error(struct wire_reader *r);
void share_skip_leader(struct wire_reader *r);
/* The acknowledgements of `x` have succeeded, if it has any. */
void share_note_acknowledged(struct followed_connection *c, const struct exchange *x);

/* decoder_fields.c */
/* Of bytes or records, and of an array. Null is like empty. */
size_t field_length(struct wire_reader *r);
/* Returns a copy that is safe to print, of at most 255 characters. Null is like empty. Caller frees. */
char *field_text(struct wire_reader *r);
void field_skip_text(struct wire_reader *r);
void field_skip(struct wire_reader *r, size_t bytes);
void field_skip_array(struct wire_reader *r, size_t item_bytes);
void field_skip_tags(struct wire_reader *r);
/* Whether a message of format 0 or 1 begins here. It is also true of fewer than FORMAT_HEAD bytes. */
bool field_is_old_message(struct wire_reader r);
/* NULL: r->bad, or there are too many topics. */
struct seen_topic *field_topic(struct followed_connection *c, struct wire_reader *r,
			       bool is_id);

/* decoder_live.c */
void live_note_client_id(struct followed_connection *c);
/* It was acknowledged, or has acks=0. `topic` NULL: only its id is known. */
void live_note_write(struct followed_connection *c, const struct captured_write *w,
		     const char *topic);
/* c->program has become known. */
void live_note_program(struct followed_connection *c);
void live_note_fetch(struct followed_connection *c, uint64_t records);
void live_note_transaction(struct followed_connection *c, const char *id);
void live_note_group(struct followed_connection *c, const char *group);
void connection_note_coordinated(struct followed_connection *c);

/* decoder_notes.c */
/* Sets its connection. */
void connection_note(struct followed_connection *c, struct capture_note note);
/* The same, but notes that differ in time and count only become one, if they are close. */
void connection_note_span(struct followed_connection *c, struct capture_note note);
void connection_flush_notes(struct followed_connection *c);
/* Code 0 is none. */
void connection_note_error(struct followed_connection *c, const struct exchange *x,
			   int code);
void connection_note_served(struct followed_connection *c, const struct exchange *x,
			    uint64_t records);
void connection_note_unread(struct followed_connection *c, enum unread_reason why,
			    const char *what);
void connection_leave_out(struct followed_connection *c);
/* Adds it if it is new. NULL: there are too many. */
struct seen_topic *decoder_topic(struct decoder *d, const void *name_or_id, size_t n,
				 bool is_id);
/* Takes the name. */
void decoder_name_topic(struct decoder *d, struct seen_topic *t, char *name);
uint32_t decoder_topic_number(struct decoder *d, struct seen_topic *t);

#endif
