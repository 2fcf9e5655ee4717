/*
 * wire.h - Kafka's binary protocol below the messages: numbers, texts, arrays, tagged fields,
 * frames and headers (kafka.apache.org/protocol; KIP-482 for the flexible versions).
 *
 * Writing appends to a strbuf and cannot fail. A reader that meets invalid data is marked as bad.
 * From then on every wire_get_...() returns 0, NULL or no items, so it is enough to call
 * wire_done() at the end.
 *
 * Limits for data from a node:
 *  - a response has at most KCONN_MAX_REPLY bytes (conn.h);
 *  - a text or array never extends beyond the response;
 *  - an array has at most as many items as the remaining bytes can hold, so memory grows with the
 *    response only;
 *  - tables of responses (response.h) limit the nesting, and bytes after the last field are an
 *    error.
 *
 * Owner: a reader borrows its bytes; texts that it returns are copies, and the caller frees them.
 * Threads: an object belongs to one thread at a time.
 */
#ifndef KAFKA_PROTOCOL_WIRE_H
#define KAFKA_PROTOCOL_WIRE_H

#include "base/err.h"
#include "base/strbuf.h"

#include "base/ids.h"

#include "kafka/protocol/api_key.h"

struct wire_uuid {
	uint8_t bytes[16];
};

/* As Kafka's own tools write it, in base64 as in URLs: "uqC0Q0bPQ2-3Y0a7kIbmqg". Caller frees. */
char *wire_uuid_text(struct wire_uuid u);

/* Writing. All integers are big-endian two's complement. */
void wire_put_bool(struct strbuf *b, bool v);
void wire_put_i8(struct strbuf *b, int8_t v);
void wire_put_i16(struct strbuf *b, int16_t v);
void wire_put_i32(struct strbuf *b, int32_t v);
void wire_put_i64(struct strbuf *b, int64_t v);
void wire_put_uuid(struct strbuf *b, struct wire_uuid v);
void wire_put_uvarint(struct strbuf *b, uint32_t v);

/* Writes a text, or null for NULL. _str: flexible versions; _str16: older ones, at most 32767
 * bytes. */
void wire_put_str(struct strbuf *b, const char *text);
void wire_put_str16(struct strbuf *b, const char *text);

/* Writes the number of items of an array, in a flexible version. A null array is not an empty
 * one. */
void wire_put_count(struct strbuf *b, size_t n);
void wire_put_null_array(struct strbuf *b);

/* Ends a struct of a flexible version, also each struct in an array: it has no tagged fields. */
void wire_put_no_tags(struct strbuf *b);

struct wire_reader {
	const uint8_t *bytes;
	size_t len;
	size_t at;        /* never more than len */
	bool bad;         /* some data was invalid; it stays true */
	bool is_flexible; /* this version of the message has tagged fields */
	int version;      /* of the response */
};

struct wire_reader wire_reader_of(const void *bytes, size_t len);

bool wire_get_bool(struct wire_reader *r);
int8_t wire_get_i8(struct wire_reader *r);
int16_t wire_get_i16(struct wire_reader *r);
uint16_t wire_get_u16(struct wire_reader *r);
int32_t wire_get_i32(struct wire_reader *r);
int64_t wire_get_i64(struct wire_reader *r);
struct wire_uuid wire_get_uuid(struct wire_reader *r);
uint32_t wire_get_uvarint(struct wire_reader *r);

/* Reads a text of a flexible version, up to the first NUL. Null is an error for _str, and gives
 * NULL for _nullable_str. Caller frees. */
char *wire_get_str(struct wire_reader *r);
char *wire_get_nullable_str(struct wire_reader *r);

/* The next `n` bytes, borrowed. NULL: there are fewer, which is an error. */
const uint8_t *wire_get_bytes(struct wire_reader *r, size_t n);

/* Skips a text or byte string of a flexible version. */
void wire_skip_bytes(struct wire_reader *r);

/* Reads the number of items of an array; 0 for null. `min_bytes` (at least 1) is the smallest
 * size of an item: a number of items that does not fit into the remaining bytes is an error.
 * _count32: versions that are not flexible. */
size_t wire_get_count(struct wire_reader *r, size_t min_bytes);
size_t wire_get_count32(struct wire_reader *r, size_t min_bytes);

/* Tagged fields: skips all of them, or reads their number, and then each with a separate reader. */
void wire_skip_tags(struct wire_reader *r);
size_t wire_get_tag_count(struct wire_reader *r);
struct wire_reader wire_get_tag(struct wire_reader *r, uint32_t *out_tag);

/* To be called at the end of a response. 0: all bytes were read and valid. */
int wire_done(const struct wire_reader *r, enum kapi api, struct err *e);

/* Reads a list of node ids into an empty `l`, which the caller releases. It may contain an id
 * several times. */
void wire_get_ids(struct ids *l, struct wire_reader *r);

/* A complete request: size, header (v2 if this version is flexible, else v1) and body. */
struct wire_request {
	enum kapi api;
	int version;
	int32_t correlation;
	const char *client_id;
};

void wire_put_request(struct strbuf *out, const struct wire_request *q,
		      const struct strbuf *body);

/* Reads the header of a response (without the size), sets the version and returns the
 * correlation id. */
int32_t wire_get_response_header(struct wire_reader *r, enum kapi api, int version);

#endif
