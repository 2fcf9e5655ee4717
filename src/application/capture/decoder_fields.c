/* decoder_fields.c - fields that flexible versions (KIP-482) write in another way than older ones. */
#include "application/capture/decoder_parts.h"
#include "base/mem.h"
#include "base/utf8.h"

enum { TEXT_CHARS_MAX = 255 };

static size_t field_compact_length(struct wire_reader *r)
{
	uint32_t n = wire_get_uvarint(r);

	return n ? n - 1 : 0;
}

size_t field_length(struct wire_reader *r)
{
	int32_t n;

	if (r->is_flexible)
		return field_compact_length(r);
	n = wire_get_i32(r);
	return n > 0 ? (size_t)n : 0;
}

static size_t field_text_length(struct wire_reader *r)
{
	int16_t n;

	if (r->is_flexible)
		return field_compact_length(r);
	n = wire_get_i16(r);
	return n > 0 ? (size_t)n : 0;
}

static char *field_printable(const uint8_t *bytes, size_t n)
{
	char *raw = bytes ? xstrndup((const char *)bytes, n) : xstrdup("");
	struct strbuf text = STRBUF_INIT;

	utf8_add_escaped(&text, raw, TEXT_CHARS_MAX);
	free(raw);
	return strbuf_detach(&text);
}

char *field_text(struct wire_reader *r)
{
	size_t n = field_text_length(r);

	return field_printable(wire_get_bytes(r, n), n);
}

void field_skip(struct wire_reader *r, size_t bytes)
{
	(void)wire_get_bytes(r, bytes); /* a failure is remembered in r->bad */
}

void field_skip_text(struct wire_reader *r)
{
	field_skip(r, field_text_length(r));
}

void field_skip_array(struct wire_reader *r, size_t item_bytes)
{
	field_skip(r, field_length(r) * item_bytes);
}

void field_skip_tags(struct wire_reader *r)
{
	if (r->is_flexible)
		wire_skip_tags(r);
}

bool field_is_old_message(struct wire_reader r)
{
	field_skip(&r, FORMAT_HEAD - 1);
	return (uint8_t)wire_get_i8(&r) < BATCH_FORMAT;
}

struct seen_topic *field_topic(struct followed_connection *c, struct wire_reader *r,
			       bool is_id)
{
	size_t n = is_id ? sizeof(struct wire_uuid) : field_text_length(r);
	const uint8_t *bytes = wire_get_bytes(r, n);
	struct seen_topic *t = bytes ? decoder_topic(c->decoder, bytes, n, is_id) : NULL;

	if (bytes && !t)
		connection_note_unread(c, UNREAD_LIMIT, NULL);
	if (t && !is_id && !t->name)
		decoder_name_topic(c->decoder, t, field_printable(bytes, n));
	return t;
}
