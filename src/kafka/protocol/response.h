/*
 * response.h - reads the responses of Kafka nodes by tables. A table lists the fields of a message in the order of
 * Kafka's own definitions (clients/src/main/resources/common/message):
 *
 *     static const struct response_field node_fields[] = {
 *             FIELD(node_row, id),                  the type of the member is that of the field
 *             FIELD_SKIP(TEXT),                     not kept
 *             FIELD_OR_NULL(node_row, rack),        a text that may be null
 *             FIELD_SINCE(2, node_row, is_fenced),  older versions lack it: 0, or -1 if it has 64 bits
 *             FIELD_END};
 *
 * If several fields have the same member, the first value that is not 0 or empty counts, so that the error of a whole
 * request comes before that of an item. Unknown tagged fields are skipped. Limits: wire.h.
 *
 * Owner: the caller of response_read() calls response_release(), which leaves the struct empty. Threads: const tables.
 * Fails: response_read() returns -1 and leaves the output unchanged.
 */
#ifndef KAFKA_PROTOCOL_RESPONSE_H
#define KAFKA_PROTOCOL_RESPONSE_H

#include "kafka/protocol/wire.h"

enum response_field_type {
	FIELD_NONE, /* ends a table */
	FIELD_BOOL,
	FIELD_INT8,
	FIELD_INT16,
	FIELD_INT32,
	FIELD_INT64,
	FIELD_UUID,
	FIELD_BYTES, /* can only be skipped */
	FIELD_TEXT,
	FIELD_TEXT_OR_NULL,
	FIELD_TEXT_OR_EMPTY, /* null is stored as "" */
	FIELD_IDS,           /* a list of int32 */
	FIELD_LIST_OF,       /* a list of structs */
	/* The fields of these belong to the same C struct as the field itself. */
	FIELD_ONE_OF,      /* a list with exactly one item */
	FIELD_ONE_OR_NONE, /* a list with at most one */
	FIELD_PART_OR_NULL,
	FIELD_SPAN,   /* fields of the versions from `since` to `len_at` */
	FIELD_TAG_OF, /* a tagged field; `since` is its number. At the end of a table */
};

struct response_field {
	enum response_field_type type;
	uint8_t since; /* first version that has it */
	size_t at;     /* of the member; FIELD_SKIPPED */
	size_t len_at; /* of the length of a list */
	size_t item_bytes;
	const struct response_field *items;
};

#define FIELD_SKIPPED SIZE_MAX

/* clang-format off */
#define FIELD_TYPE_OF(type, member) \
	_Generic(((struct type *)0)->member, \
		 bool: FIELD_BOOL, int8_t: FIELD_INT8, int16_t: FIELD_INT16, int32_t: FIELD_INT32, int64_t: FIELD_INT64, \
		 struct wire_uuid: FIELD_UUID, char *: FIELD_TEXT, struct ids: FIELD_IDS)
#define FIELD_ROW(kind, version, at, len_at, item_bytes, items) {kind, version, at, len_at, item_bytes, items}
/* clang-format on */
#define FIELD_AS(kind, version, type, member) \
	FIELD_ROW(kind, version, offsetof(struct type, member), 0, 0, NULL)
#define FIELD(type, member) FIELD_AS(FIELD_TYPE_OF(type, member), 0, type, member)
#define FIELD_SINCE(version, type, member) \
	FIELD_AS(FIELD_TYPE_OF(type, member), version, type, member)
#define FIELD_OR_NULL(type, member) FIELD_AS(FIELD_TEXT_OR_NULL, 0, type, member)
#define FIELD_OR_NULL_SINCE(version, type, member) \
	FIELD_AS(FIELD_TEXT_OR_NULL, version, type, member)
#define FIELD_SKIP(kind) FIELD_SKIP_SINCE(0, kind)
#define FIELD_SKIP_SINCE(version, kind) \
	FIELD_ROW(FIELD_##kind, version, FIELD_SKIPPED, 0, 0, NULL)
#define FIELD_SKIP_LIST(version, fields) \
	FIELD_ROW(FIELD_LIST_OF, version, FIELD_SKIPPED, 0, 0, fields)
#define FIELD_LIST(type, member, len, fields) \
	FIELD_LIST_SINCE(0, type, member, len, fields)
#define FIELD_LIST_SINCE(version, type, member, len, fields)                       \
	FIELD_ROW(FIELD_LIST_OF, version, offsetof(struct type, member),           \
		  offsetof(struct type, len), sizeof(*((struct type *)0)->member), \
		  fields)
#define FIELD_ONE(fields)                FIELD_ROW(FIELD_ONE_OF, 0, 0, 0, 0, fields)
#define FIELD_AT_MOST_ONE(fields)        FIELD_ROW(FIELD_ONE_OR_NONE, 0, 0, 0, 0, fields)
#define FIELD_ONE_SINCE(version, fields) FIELD_ROW(FIELD_ONE_OF, version, 0, 0, 0, fields)
#define FIELD_AT_MOST_ONE_SINCE(version, fields) \
	FIELD_ROW(FIELD_ONE_OR_NONE, version, 0, 0, 0, fields)
#define FIELD_PART(type, member, fields) \
	FIELD_ROW(FIELD_PART_OR_NULL, 0, offsetof(struct type, member), 0, 0, fields)
#define FIELD_VERSIONS(first, last, fields) \
	FIELD_ROW(FIELD_SPAN, first, 0, last, 0, fields)
#define FIELD_TAG(number, fields) FIELD_ROW(FIELD_TAG_OF, number, 0, 0, 0, fields)
#define FIELD_END                 FIELD_ROW(FIELD_NONE, 0, 0, 0, 0, NULL)

struct response {
	enum kapi api;
	size_t bytes; /* of the struct that it is read into */
	const struct response_field *fields;
	const void *empty; /* the struct before reading and after release; NULL: zeros */
	void (*check)(void *read, struct wire_reader *r); /* or NULL; may set r->bad */
};

#define RESPONSE(api, type, fields)                                 \
	{                                                           \
		KAPI_##api, sizeof(struct type), fields, NULL, NULL \
	}

int response_read(const struct response *m, struct wire_reader *r, void *out,
		  struct err *e);
void response_release(const struct response *m, void *read);

#endif
