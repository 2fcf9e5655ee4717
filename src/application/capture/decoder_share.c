/* decoder_share.c - the acknowledgements of share groups, in ShareFetch and ShareAcknowledge, versions 1 and 2. */
#include "application/capture/decoder_parts.h"

/* A renewal only extends the lock of a record. */
static bool share_read_acknowledgements(struct wire_reader *r)
{
	enum { RENEW = 4 };
	bool acknowledges = false;

	for (size_t batches = field_length(r); batches > 0 && !r->bad; batches--) {
		field_skip(r, 16); /* first and last offset */
		for (size_t n = field_length(r); n > 0 && !r->bad; n--)
			acknowledges |= wire_get_i8(r) != RENEW;
		field_skip_tags(r);
	}
	return acknowledges;
}

void share_read_request(UNUSED struct followed_connection *c, struct exchange *x,
			struct wire_reader *r)
{
	x->group = field_text(r);
	field_skip_text(r); /* member */
	field_skip(r, 4);   /* epoch of the session */
	if (x->type->key == CAPTURED_SHARE_FETCH) {
		int32_t wait_ms = wire_get_i32(r);

		x->wait_ns = wait_ms > 0 ? wait_ms * NS_PER_MS : 0;
		field_skip(r, r->version >= 2 ? 17 : 16); /* four limits, mode */
	}
	field_skip(r, r->version >= 2 ? 1 : 0); /* has renewals */
	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--) {
		field_skip(r, sizeof(struct wire_uuid));
		for (size_t n = field_length(r); n > 0 && !r->bad; n--) {
			field_skip(r, 4);
			x->acknowledges |= share_read_acknowledgements(r);
			field_skip_tags(r);
		}
		field_skip_tags(r);
	}
}

int share_read_error(struct wire_reader *r)
{
	int code = wire_get_i16(r);

	field_skip_text(r);
	return code;
}

void share_skip_leader(struct wire_reader *r)
{
	field_skip(r, 8);
	field_skip_tags(r);
}

void share_note_acknowledged(struct followed_connection *c, const struct exchange *x)
{
	if (!x->acknowledges)
		return;
	connection_note_span(c,
			     (struct capture_note){.kind = NOTED_COMMIT,
						   .at_ns = c->now_ns,
						   .until_ns = c->now_ns,
						   .request = CAPTURED_SHARE_ACKNOWLEDGE,
						   .name = x->group,
						   .count = 1});
	live_note_group(c, x->group);
}

void share_acknowledge_read_response(struct followed_connection *c, struct exchange *x,
				     struct wire_reader *r)
{
	int code;

	field_skip(r, 4); /* throttle time */
	code = share_read_error(r);
	field_skip(r, r->version >= 2 ? 4 : 0); /* duration of the locks */
	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--) {
		field_skip(r, sizeof(struct wire_uuid));
		for (size_t n = field_length(r); n > 0 && !r->bad; n--) {
			int of_partition;

			field_skip(r, 4);
			of_partition = share_read_error(r);
			code = code ? code : of_partition;
			share_skip_leader(r);
			field_skip_tags(r);
		}
		field_skip_tags(r);
	}
	connection_note_error(c, x, code);
	if (!code && !r->bad)
		share_note_acknowledged(c, x);
}
