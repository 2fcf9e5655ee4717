/*
 * decoder_frames.c - frames and headers of a connection; pairs responses with their requests.
 *
 * Where it is not known at which byte a frame begins, the start of each arrival is tried. The value
 * of a record may look like a request, so no text of such a one is used until the broker answers it.
 */
#include "application/capture/decoder_parts.h"
#include "base/mem.h"

#include <assert.h>

enum {
	/* size, key, version, correlation id, and the length of the client id */
	REQUEST_HEAD = 14,
	/* size and correlation id */
	RESPONSE_HEAD = 8,
	/* Kafka has fewer kinds of requests, and fewer versions of each. */
	REQUEST_KEYS = 200,
	REQUEST_VERSIONS = 64,
	/* what is copied at once of a response to Fetch, and the most that one of its parts may have */
	FETCH_PIECE = 1024,
	FETCH_PART_MAX = 1 << 20,
	BUFFER_KEPT = 4096,
	/* among how many requests that of a response is looked for */
	WAITING_SEARCHED = 256,
	/* what a waiting request counts as, with its texts */
	EXCHANGE_BYTES = 1024,
};

/* The bytes of a call that are not read yet. */
struct arrival {
	const uint8_t *bytes;
	size_t n;
};

/* ---- requests that wait ---- */

static struct exchange *exchange_begin(struct followed_connection *c)
{
	struct exchange *x = xcalloc(1, sizeof(*x));

	x->sent_ns = c->now_ns;
	c->decoder->held += EXCHANGE_BYTES;
	return x;
}

static void exchange_end(struct followed_connection *c, struct exchange *x)
{
	if (!x)
		return;
	produce_end(c, x);
	c->decoder->held -= EXCHANGE_BYTES;
	free(x->group);
	free(x->client_id);
	free(x);
}

static void exchange_await_response(struct followed_connection *c, struct exchange *x)
{
	*(c->waiting ? &c->last_waiting->next : &c->waiting) = x;
	c->last_waiting = x;
}

/* `has_failed`: the broker has closed the connection instead of responding. */
static void oldest_exchange_end(struct followed_connection *c, bool has_failed)
{
	struct exchange *x = c->waiting;

	if (has_failed || c->now_ns - x->sent_ns > x->wait_ns + LATE_RESPONSE_NS)
		connection_note_span(c, (struct capture_note){.kind = NOTED_WAITING,
							      .at_ns = x->sent_ns,
							      .until_ns = c->now_ns});
	c->waiting = x->next;
	exchange_end(c, x);
}

static bool exchange_is_waiting(const struct followed_connection *c, int32_t correlation)
{
	const struct exchange *x = c->waiting;

	for (int i = 0; x && i < WAITING_SEARCHED; i++, x = x->next)
		if (x->correlation == correlation)
			return true;
	return false;
}

/* ---- frames ---- */

/* Takes bytes until the reader has `wanted`. False: it has fewer. */
static bool frame_fill(struct decoder *d, struct frame_reader *f, struct arrival *in,
		       size_t wanted)
{
	size_t n = wanted > f->bytes.len ? wanted - f->bytes.len : 0;

	n = n < in->n ? n : in->n;
	d->held -= f->bytes.cap;
	strbuf_add(&f->bytes, in->bytes, n);
	d->held += f->bytes.cap;
	in->bytes += n;
	in->n -= n;
	return f->bytes.len >= wanted;
}

/* The next frame begins after `skip` more bytes. */
static void frame_end(struct decoder *d, struct frame_reader *f, size_t skip)
{
	strbuf_clear(&f->bytes);
	if (f->bytes.cap > BUFFER_KEPT) {
		d->held -= f->bytes.cap;
		strbuf_release(&f->bytes);
	}
	f->step = FRAME_HEAD;
	f->left = 0;
	f->skip += skip;
}

void frame_lose(struct followed_connection *c, struct frame_reader *f)
{
	frame_end(c->decoder, f, 0);
	f->skip = 0;
	f->is_lost = true;
	c->is_ignored = c->is_ignored || f->tokens;
	if (f == &c->from_client) {
		exchange_end(c, c->arriving);
		c->arriving = NULL;
		c->lost_ns = c->now_ns;
	}
}

/* After its head: the body is collected if it is wanted, or else skipped. False: it is skipped. */
static bool frame_begin_body(struct followed_connection *c, struct frame_reader *f,
			     size_t bytes, bool is_wanted)
{
	if (is_wanted && bytes > DECODER_FRAME_MAX) {
		connection_note_unread(c, UNREAD_LIMIT, NULL);
		is_wanted = false;
	}
	frame_end(c->decoder, f, is_wanted ? 0 : bytes);
	f->is_lost = false;
	if (is_wanted) {
		f->step = FRAME_WHOLE;
		f->left = bytes;
	}
	return is_wanted;
}

static struct wire_reader frame_body(const struct frame_reader *f,
				     const struct exchange *x)
{
	struct wire_reader r = wire_reader_of(strbuf_text(&f->bytes), f->bytes.len);

	r.version = x->version;
	r.is_flexible = x->version >= x->type->first_flexible;
	return r;
}

static void frame_decode(struct followed_connection *c, struct frame_reader *f,
			 struct exchange *x, exchange_fn *read)
{
	struct wire_reader r = frame_body(f, x);

	field_skip_tags(&r); /* of the header */
	read(c, x, &r);
	if (r.bad && x->type->is_essential)
		connection_note_unread(c, UNREAD_GARBLED, NULL);
	frame_end(c->decoder, f, 0);
}

/* ---- from the client ---- */

/* NULL: it is not decoded. */
static const struct request_type *request_choose_type(struct followed_connection *c,
						      int key, int version)
{
	const struct request_type *type = request_type_find(key);
	char what[48];

	if (!type)
		return NULL;
	if (!(c->noted_versions & request_type_bit(type)))
		connection_note(c, (struct capture_note){.kind = NOTED_VERSION,
							 .at_ns = c->now_ns,
							 .request = key,
							 .value = version});
	c->noted_versions |= request_type_bit(type);
	if (version >= type->min_version && version <= type->max_version)
		return type;
	(void)snprintf(what, sizeof(what), "%s v%d", captured_request_name(key), version);
	if (type->is_essential)
		connection_note_unread(c, UNREAD_VERSION, what);
	return NULL;
}

static void request_not_found(struct followed_connection *c, struct arrival *in)
{
	enum { TLS_HANDSHAKE = 0x16, TLS_MAJOR = 3 };
	struct frame_reader *f = &c->from_client;
	bool is_tls = f->bytes.buf[0] == TLS_HANDSHAKE && f->bytes.buf[1] == TLS_MAJOR &&
		      !c->client_id;

	connection_note_unread(c,
			       is_tls       ? UNREAD_TLS
			       : f->is_lost ? UNREAD_GAP
					    : UNREAD_GARBLED,
			       NULL);
	/* What began as something else does not become Kafka's protocol. */
	c->is_ignored = !c->client_id && !f->is_lost && !c->is_unconfirmed;
	frame_lose(c, f);
	in->n = 0;
}

/* The ids of kchaos are no payload, so they count at once. */
static void request_read_client_id(struct followed_connection *c, struct exchange *x,
				   struct wire_reader *r, int key)
{
	c->is_unconfirmed = c->is_unconfirmed || c->from_client.is_lost;
	if (c->client_id)
		return;
	x->key = key;
	x->client_id = field_text(r);
	if (!c->is_unconfirmed || client_id_is_own(x->client_id))
		connection_identify(c, x);
}

static void request_read_head(struct followed_connection *c, struct arrival *in)
{
	struct frame_reader *f = &c->from_client;
	struct wire_reader r;
	struct exchange *x;
	int32_t size, correlation;
	int key, version, id_bytes;

	if (!frame_fill(c->decoder, f, in, REQUEST_HEAD))
		return;
	r = wire_reader_of(f->bytes.buf, f->bytes.len);
	size = wire_get_i32(&r);
	key = wire_get_u16(&r);
	version = wire_get_u16(&r);
	correlation = wire_get_i32(&r);
	id_bytes = wire_get_i16(&r);
	id_bytes = id_bytes == -1 ? 0 : id_bytes;
	if (key >= REQUEST_KEYS || version >= REQUEST_VERSIONS || id_bytes < 0 ||
	    size < REQUEST_HEAD - 4 + id_bytes || size > 4 * DECODER_FRAME_MAX) {
		request_not_found(c, in);
		return;
	}
	if (!frame_fill(c->decoder, f, in, REQUEST_HEAD + (size_t)id_bytes))
		return;
	r = wire_reader_of(f->bytes.buf + REQUEST_HEAD - 2, 2 + (size_t)id_bytes);
	x = exchange_begin(c);
	request_read_client_id(c, x, &r, key);
	if (c->is_ignored) {
		exchange_end(c, x);
		return;
	}
	c->last_request_ns = c->now_ns;
	x->correlation = correlation;
	x->version = version;
	x->type = request_choose_type(c, key, version);
	if (frame_begin_body(c, f, (size_t)size + 4 - f->bytes.len,
			     x->type && x->type->request)) {
		c->arriving = x;
		return;
	}
	if (x->type && x->type->request)
		x->type = NULL; /* too large */
	exchange_await_response(c, x);
}

static void request_read_body(struct followed_connection *c, struct arrival *in)
{
	struct frame_reader *f = &c->from_client;
	struct exchange *x = c->arriving;

	assert(x);
	if (!frame_fill(c->decoder, f, in, f->left))
		return;
	c->arriving = NULL;
	frame_decode(c, f, x, x->type->request);
	if (x->has_no_response)
		exchange_end(c, x);
	else
		exchange_await_response(c, x);
}

/* ---- from the broker ---- */

static void response_read_head(struct followed_connection *c, struct arrival *in)
{
	struct frame_reader *f = &c->from_broker;
	const struct request_type *type;
	struct wire_reader r;
	int32_t size, correlation;

	if (!frame_fill(c->decoder, f, in, RESPONSE_HEAD))
		return;
	r = wire_reader_of(f->bytes.buf, f->bytes.len);
	size = wire_get_i32(&r);
	correlation = wire_get_i32(&r);
	if (size < 4 || !exchange_is_waiting(c, correlation)) {
		if (!f->is_lost && !c->noted_reasons)
			connection_note_unread(c, UNREAD_GARBLED, NULL);
		frame_lose(c, f);
		in->n = 0;
		return;
	}
	while (c->waiting->correlation != correlation) {
		connection_note_unread(c, UNREAD_GAP, NULL);
		oldest_exchange_end(c, false);
	}
	c->is_unconfirmed = c->is_unconfirmed && c->waiting->sent_ns < c->lost_ns;
	if (!c->client_id && c->waiting->client_id)
		connection_identify(c, c->waiting);
	type = c->waiting->type;
	f->tokens = c->waiting->tokens;
	if (type && captured_request_is_fetch(type->key)) {
		frame_end(c->decoder, f, 0);
		*f = (struct frame_reader){
			.step = FRAME_FETCH, .left = (size_t)size - 4, .bytes = f->bytes};
		c->fetch = (struct fetch_reader){.is_share = type->key ==
							     CAPTURED_SHARE_FETCH};
	} else if (!frame_begin_body(c, f, (size_t)size - 4, type && type->response)) {
		oldest_exchange_end(c, false);
	}
}

static void response_read_body(struct followed_connection *c, struct arrival *in)
{
	struct frame_reader *f = &c->from_broker;

	if (!frame_fill(c->decoder, f, in, f->left))
		return;
	frame_decode(c, f, c->waiting, c->waiting->type->response);
	oldest_exchange_end(c, false);
}

/* Drops a part that was read, and `skip` bytes after it. False: the frame is shorter. */
static bool response_pass_part(struct frame_reader *f, size_t read, size_t skip)
{
	size_t here = f->bytes.len - read < skip ? f->bytes.len - read : skip;

	if (skip - here > f->left)
		return false;
	strbuf_drop_front(&f->bytes, read + here);
	f->left -= skip - here;
	f->skip += skip - here;
	return true;
}

static void response_read_fetch(struct followed_connection *c, struct arrival *in)
{
	struct frame_reader *f = &c->from_broker;
	size_t had = f->bytes.len, piece = had > FETCH_PIECE ? had : FETCH_PIECE;
	bool is_valid = true;

	(void)frame_fill(c->decoder, f, in, had + (f->left < piece ? f->left : piece));
	f->left -= f->bytes.len - had;
	while (is_valid && c->fetch.step != FETCH_DONE) {
		struct wire_reader r = frame_body(f, c->waiting);
		size_t skip = fetch_read_part(c, c->waiting, &r);

		if (r.bad && f->left && f->bytes.len < FETCH_PART_MAX)
			return;
		is_valid = !r.bad && response_pass_part(f, r.at, skip);
	}
	if (!is_valid)
		connection_note_unread(c, UNREAD_GARBLED, NULL);
	frame_end(c->decoder, f, f->left);
	oldest_exchange_end(c, false);
}

/* ---- both ---- */

static void token_skip(struct decoder *d, struct frame_reader *f, struct arrival *in)
{
	struct wire_reader r;

	if (!frame_fill(d, f, in, 4))
		return;
	r = wire_reader_of(f->bytes.buf, f->bytes.len);
	frame_end(d, f, (uint32_t)wire_get_i32(&r));
	f->tokens--;
}

static void connection_read_some(struct followed_connection *c, struct frame_reader *f,
				 struct arrival *in)
{
	bool is_request = f == &c->from_client;

	if (f->tokens)
		token_skip(c->decoder, f, in);
	else if (f->step == FRAME_HEAD)
		(is_request ? request_read_head : response_read_head)(c, in);
	/* at once, because a body may be empty */
	if (f->step == FRAME_WHOLE)
		(is_request ? request_read_body : response_read_body)(c, in);
	else if (f->step == FRAME_FETCH)
		response_read_fetch(c, in);
	if (c->decoder->held > DECODER_MEMORY_MAX) {
		connection_note_unread(c, UNREAD_LIMIT, NULL);
		c->is_ignored = true;
	}
}

void connection_stop(struct followed_connection *c)
{
	if (c->is_unconfirmed && !c->is_ignored)
		connection_note_unread(c, UNREAD_GAP, NULL);
	c->is_ignored = true;
	while (c->waiting)
		oldest_exchange_end(c, c->ended_by == ENDED_BY_BROKER);
	frame_lose(c, &c->from_client);
	frame_lose(c, &c->from_broker);
}

void connection_read(struct followed_connection *c, struct frame_reader *f,
		     const uint8_t *bytes, size_t n)
{
	struct arrival in = {bytes, n};

	while (in.n > 0 && !c->is_ignored) {
		size_t skipped = f->skip < in.n ? f->skip : in.n;

		f->skip -= skipped;
		in.bytes += skipped;
		in.n -= skipped;
		if (in.n > 0)
			connection_read_some(c, f, &in);
	}
	if (c->is_ignored)
		connection_stop(c);
}
