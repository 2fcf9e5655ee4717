#include "kafka/protocol/response.h"

#include "base/mem.h"

/* Texts and lists begin with their length. */
static const uint8_t least_bytes[] = {
	[FIELD_BOOL] = 1,        [FIELD_INT8] = 1,         [FIELD_INT16] = 2,
	[FIELD_INT32] = 4,       [FIELD_INT64] = 8,        [FIELD_UUID] = 16,
	[FIELD_TEXT] = 1,        [FIELD_TEXT_OR_NULL] = 1, [FIELD_TEXT_OR_EMPTY] = 1,
	[FIELD_IDS] = 1,         [FIELD_LIST_OF] = 1,      [FIELD_ONE_OF] = 1,
	[FIELD_ONE_OR_NONE] = 1, [FIELD_PART_OR_NULL] = 1, [FIELD_BYTES] = 1,
	[FIELD_SPAN] = 0,        [FIELD_TAG_OF] = 0};

/* NOLINTBEGIN(misc-no-recursion): as deep as the const tables */
static void response_read_struct(const struct response_field *f, struct wire_reader *r,
				 char *to);
static const struct response_field *response_read_members(const struct response_field *f,
							  struct wire_reader *r,
							  char *to);

static size_t response_read_count(const struct response_field *items,
				  struct wire_reader *r)
{
	size_t least = r->is_flexible; /* the number of tagged fields */

	for (; items->type != FIELD_NONE; items++)
		if (items->since <= r->version)
			least += least_bytes[items->type];
	return r->is_flexible ? wire_get_count(r, least) : wire_get_count32(r, least);
}

static void response_read_list(const struct response_field *f, struct wire_reader *r,
			       char *to)
{
	size_t n = response_read_count(f->items, r);
	char *items = NULL, **list = to ? (void *)(to + f->at) : NULL;

	if (list && *list) { /* a tagged field that occurs twice */
		r->bad = true;
		return;
	}
	if (list) {
		*list = items = xcalloc(n, f->item_bytes);
		memcpy(to + f->len_at, &n, sizeof(n));
	}
	for (size_t i = 0; i < n && !r->bad; i++)
		response_read_struct(f->items, r,
				     items ? items + i * f->item_bytes : NULL);
}

static void response_read_items(const struct response_field *f, struct wire_reader *r,
				char *to)
{
	size_t n;

	if (f->type == FIELD_LIST_OF) {
		response_read_list(f, r, to);
	} else if (f->type == FIELD_SPAN) {
		if ((size_t)r->version <= f->len_at)
			(void)response_read_members(f->items, r, to);
	} else if (f->type == FIELD_PART_OR_NULL) {
		if (wire_get_i8(r) >= 0)
			response_read_struct(f->items, r, to + f->at);
	} else {
		n = response_read_count(f->items, r);
		r->bad = r->bad || n > 1 || (n == 0 && f->type == FIELD_ONE_OF);
		if (n == 1 && !r->bad)
			response_read_struct(f->items, r, to);
	}
}

/* The length of a text or of bytes; negative: null. */
static int64_t response_read_length(enum response_field_type type, struct wire_reader *r)
{
	if (r->is_flexible)
		return (int64_t)wire_get_uvarint(r) - 1;
	return type == FIELD_BYTES ? wire_get_i32(r) : wire_get_i16(r);
}

static void response_read_ids(struct wire_reader *r, struct ids *to)
{
	size_t n = r->is_flexible ? wire_get_count(r, sizeof(int32_t))
				  : wire_get_count32(r, sizeof(int32_t));

	for (; n > 0; n--)
		ids_add(to, wire_get_i32(r));
}

static void response_read_text(enum response_field_type type, struct wire_reader *r,
			       char **to)
{
	int64_t len = response_read_length(type, r);
	const uint8_t *bytes = len < 0 ? NULL : wire_get_bytes(r, (size_t)len);
	char *text;

	if (!to)
		return;
	text = bytes ? xstrndup((const char *)bytes, (size_t)len) : NULL;
	r->bad = r->bad || (!text && type == FIELD_TEXT);
	if (!text && type == FIELD_TEXT_OR_EMPTY)
		text = xstrdup("");
	if (*to && **to) {
		free(text);
	} else {
		free(*to);
		*to = text;
	}
}

static void response_read_int16(struct wire_reader *r, int16_t *to)
{
	int16_t n = wire_get_i16(r);

	if (!*to)
		*to = n;
}

static void response_read_field(const struct response_field *f, struct wire_reader *r,
				char *to)
{
	union {
		int64_t number;
		struct wire_uuid uuid;
	} unused = {};
	void *member = !to || f->at == FIELD_SKIPPED ? NULL : to + f->at;
	void *at = member ? member : &unused;

	switch (f->type) {
	case FIELD_BOOL: *(bool *)at = wire_get_bool(r); break;
	case FIELD_INT8: *(int8_t *)at = wire_get_i8(r); break;
	case FIELD_INT16: response_read_int16(r, at); break;
	case FIELD_INT32: *(int32_t *)at = wire_get_i32(r); break;
	case FIELD_INT64: *(int64_t *)at = wire_get_i64(r); break;
	case FIELD_UUID: *(struct wire_uuid *)at = wire_get_uuid(r); break;
	case FIELD_BYTES:
	case FIELD_TEXT:
	case FIELD_TEXT_OR_NULL:
	case FIELD_TEXT_OR_EMPTY: response_read_text(f->type, r, member); break;
	case FIELD_IDS: response_read_ids(r, at); break;
	case FIELD_LIST_OF:
	case FIELD_SPAN:
	case FIELD_ONE_OF:
	case FIELD_ONE_OR_NONE:
	case FIELD_PART_OR_NULL: response_read_items(f, r, member ? to : NULL); break;
	case FIELD_NONE:
	case FIELD_TAG_OF: break;
	}
}

/* Returns the tagged fields of the table. */
static const struct response_field *response_read_members(const struct response_field *f,
							  struct wire_reader *r, char *to)
{
	for (; f->type != FIELD_NONE && f->type != FIELD_TAG_OF && !r->bad; f++) {
		if (f->since <= r->version)
			response_read_field(f, r, to);
		else if (f->type == FIELD_INT64 && to && f->at != FIELD_SKIPPED)
			*(int64_t *)(void *)(to + f->at) = -1;
	}
	return f;
}

static void response_read_struct(const struct response_field *f, struct wire_reader *r,
				 char *to)
{
	f = response_read_members(f, r, to);
	for (size_t n = r->is_flexible ? wire_get_tag_count(r) : 0; n > 0 && !r->bad;
	     n--) {
		uint32_t number;
		struct wire_reader value = wire_get_tag(r, &number);
		const struct response_field *tag = f;

		while (tag->type == FIELD_TAG_OF && tag->since != number)
			tag++;
		if (tag->type == FIELD_TAG_OF)
			(void)response_read_members(tag->items, &value, to);
		r->bad = r->bad || value.bad;
	}
}

static void response_release_fields(const struct response_field *f, char *from);

static void response_release_list(const struct response_field *f, char *from)
{
	char **list = (void *)(from + f->at);
	size_t n;

	memcpy(&n, from + f->len_at, sizeof(n));
	for (size_t i = 0; *list && i < n; i++)
		response_release_fields(f->items, *list + i * f->item_bytes);
	free(*list);
	*list = NULL;
}

static void response_release_fields(const struct response_field *f, char *from)
{
	for (; f->type != FIELD_NONE; f++) {
		void *at;

		if (f->at == FIELD_SKIPPED)
			continue;
		at = from + f->at;
		if (f->type == FIELD_IDS) {
			ids_release(at);
		} else if (f->type == FIELD_LIST_OF) {
			response_release_list(f, from);
		} else if (f->items) {
			response_release_fields(f->items, at);
		} else if (f->type >= FIELD_TEXT && f->type <= FIELD_TEXT_OR_EMPTY) {
			free(*(char **)at);
			*(char **)at = NULL; /* other fields may have the same member */
		}
	}
}
/* NOLINTEND(misc-no-recursion) */

static void response_clear(const struct response *m, void *read)
{
	if (m->empty)
		memcpy(read, m->empty, m->bytes);
	else
		memset(read, 0, m->bytes);
}

int response_read(const struct response *m, struct wire_reader *r, void *out,
		  struct err *e)
{
	void *read = xcalloc(1, m->bytes);
	int rc;

	response_clear(m, read);
	r->is_flexible = r->version >= kapi_row(m->api)->first_flexible;
	response_read_struct(m->fields, r, read);
	if (m->check && !r->bad)
		m->check(read, r);
	rc = wire_done(r, m->api, e);
	if (rc == 0)
		memcpy(out, read, m->bytes);
	else
		response_release(m, read);
	free(read);
	return rc;
}

void response_release(const struct response *m, void *read)
{
	response_release_fields(m->fields, read);
	response_clear(m, read);
}
