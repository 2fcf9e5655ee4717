#include "base/mem.h"
#include "base/str.h"
#include "capture/decoder_parts.h"

#include <assert.h>
#include <sys/random.h>
#include <unistd.h>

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
	/* what a waiting request counts as, with the name of its group */
	EXCHANGE_BYTES = 512,
};

#define LATE_RESPONSE_NS (1 * NS_PER_S)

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

/* From now on a frame is looked for at the start of each arrival. */
static void frame_lose(struct followed_connection *c, struct frame_reader *f)
{
	frame_end(c->decoder, f, 0);
	f->skip = 0;
	f->is_lost = true;
	if (f == &c->from_client) {
		exchange_end(c, c->arriving);
		c->arriving = NULL;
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

static bool client_id_is_own(const char *id)
{
	static const char *const own[] = {"kchaos",       "kchaos-admin",
					  "kchaos-ask",   "kchaos-observer",
					  "kchaos-ready", "kchaos-watch"};

	for (size_t i = 0; i < ARRAY_LEN(own); i++)
		if (strcmp(id, own[i]) == 0)
			return true;
	return false;
}

/* "broker-2-fetcher-0", or one of the requests that only nodes send. */
static bool request_is_of_node(const char *id, int key)
{
	static const int keys[] = {4,  5,  6,  7,  27, 52, 53, 54,
				   56, 58, 59, 62, 63, 67, 70, 73};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (key == keys[i] && *id && !id[strspn(id, "0123456789")])
			return true;
	return str_starts(id, "broker-") && strstr(id, "-fetcher-");
}

static void connection_identify(struct followed_connection *c, struct wire_reader *id,
				int key)
{
	c->client_id = field_text(id);
	c->is_own = client_id_is_own(c->client_id);
	if (c->is_own ? !c->decoder->follows_own || strcmp(c->client_id, "kchaos") != 0
		      : request_is_of_node(c->client_id, key))
		connection_leave_out(c);
}

/* NULL: it is not decoded. */
static const struct request_type *request_choose_type(struct followed_connection *c,
						      int key, int version)
{
	const struct request_type *type = request_type_find(key);
	/* differs for all that are decoded */
	uint32_t bit = 1U << key % 32;
	char what[48];

	if (!type)
		return NULL;
	if (!(c->noted_versions & bit))
		connection_note(c, (struct capture_note){.kind = NOTED_VERSION,
							 .at_ns = c->now_ns,
							 .request = key,
							 .value = version});
	c->noted_versions |= bit;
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
	c->is_ignored = !c->client_id && !f->is_lost;
	frame_lose(c, f);
	in->n = 0;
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
	if (!c->client_id)
		connection_identify(c, &r, key);
	if (c->is_ignored)
		return;
	c->last_request_ns = c->now_ns;
	x = exchange_begin(c);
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
	type = c->waiting->type;
	if (type && type->key == CAPTURED_FETCH) {
		frame_end(c->decoder, f, 0);
		*f = (struct frame_reader){
			.step = FRAME_FETCH, .left = (size_t)size - 4, .bytes = f->bytes};
		c->fetch = (struct fetch_reader){0};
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

/* ---- the sink ---- */

static void *decoder_on_opened(void *arg, const struct traffic_connection *from,
			       int64_t at_ns)
{
	struct followed_connection *c = xcalloc(1, sizeof(*c));

	c->decoder = arg;
	c->node = from->node;
	c->service = xstrdup_or_null(from->service);
	c->address = from->origin == TRAFFIC_FROM_ELSEWHERE ? xstrdup(from->peer) : NULL;
	c->opened_ns = c->now_ns = c->last_request_ns = at_ns;
	c->is_start_seen = from->is_start_seen;
	c->from_client.is_lost = c->from_broker.is_lost = !from->is_start_seen;
	if (from->protocol == SECURITY_SSL || from->protocol == SECURITY_SASL_SSL) {
		connection_note_unread(c, UNREAD_TLS, NULL);
		c->is_ignored = true;
	}
	return c;
}

static void connection_read_some(struct followed_connection *c, struct frame_reader *f,
				 struct arrival *in)
{
	bool is_request = f == &c->from_client;

	if (f->step == FRAME_HEAD)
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

/* Nothing more is decoded, and what waits has no response. */
static void connection_stop(struct followed_connection *c)
{
	c->is_ignored = true;
	while (c->waiting)
		oldest_exchange_end(c, c->ended_by == ENDED_BY_BROKER);
	frame_lose(c, &c->from_client);
	frame_lose(c, &c->from_broker);
}

static void decoder_on_bytes(UNUSED void *arg, void *connection, enum traffic_side from,
			     const uint8_t *bytes, size_t n, int64_t at_ns)
{
	struct followed_connection *c = connection;
	struct frame_reader *f = from == TRAFFIC_CLIENT ? &c->from_client
							: &c->from_broker;
	struct arrival in = {bytes, n};

	if (c->is_ignored)
		return;
	c->now_ns = at_ns;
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

static void decoder_on_gap(UNUSED void *arg, void *connection, enum traffic_side from,
			   size_t n, int64_t at_ns)
{
	struct followed_connection *c = connection;
	struct frame_reader *f = from == TRAFFIC_CLIENT ? &c->from_client
							: &c->from_broker;

	if (c->is_ignored)
		return;
	c->now_ns = at_ns;
	if (n <= f->skip) {
		f->skip -= n;
		return;
	}
	connection_note_unread(c, UNREAD_GAP, NULL);
	frame_lose(c, f);
}

/* The broker still answers a client that has gone, but that is no acknowledgement. A client that
 * has not noticed the broker's end may go on sending; these writes are not stored. */
static void decoder_on_finished(UNUSED void *arg, void *connection,
				enum traffic_side from, UNUSED bool is_reset,
				int64_t at_ns)
{
	struct followed_connection *c = connection;

	c->now_ns = at_ns;
	if (c->ended_by == ENDED_UNSEEN)
		c->ended_by = from == TRAFFIC_CLIENT ? ENDED_BY_CLIENT : ENDED_BY_BROKER;
	connection_stop(c);
}

static void decoder_on_closed(UNUSED void *arg, void *connection,
			      UNUSED enum traffic_end how, int64_t at_ns)
{
	struct followed_connection *c = connection;

	if (c->ended_by == ENDED_UNSEEN)
		c->now_ns = at_ns;
	connection_stop(c);
	connection_flush_notes(c);
	if (c->number)
		connection_note(c, (struct capture_note){.kind = NOTED_CLOSED,
							 .at_ns = c->now_ns,
							 .until_ns = c->last_request_ns,
							 .value = c->ended_by});
	c->decoder->held -= c->from_client.bytes.cap + c->from_broker.bytes.cap;
	strbuf_release(&c->from_client.bytes);
	strbuf_release(&c->from_broker.bytes);
	free(c->service);
	free(c->address);
	free(c->client_id);
	free(c);
}

static void decoder_on_period(void *arg, const struct traffic_period *p)
{
	struct decoder *d = arg;
	struct capture_note note = {.kind = NOTED_PERIOD,
				    .at_ns = p->begin_ns,
				    .until_ns = p->end_ns,
				    .node = p->node,
				    .count = p->packets,
				    .value = p->dropped,
				    .text = xstrdup_or_null(p->why_not)};

	stream_capture_note(d->notes, &note);
	free(note.text);
}

struct traffic_sink decoder_sink(struct decoder *d)
{
	return (struct traffic_sink){.arg = d,
				     .opened = decoder_on_opened,
				     .bytes = decoder_on_bytes,
				     .gap = decoder_on_gap,
				     .finished = decoder_on_finished,
				     .closed = decoder_on_closed,
				     .period = decoder_on_period};
}

struct decoder *decoder_open(struct record *r, bool follows_own, struct err *e)
{
	struct decoder *d = xcalloc(1, sizeof(*d));

	d->record = r;
	d->follows_own = follows_own;
	strbuf_limit(&d->decompressed, DECODER_FRAME_MAX);
	(void)pthread_mutex_init(&d->live_lock, NULL);
	if (getentropy(&d->secret, sizeof(d->secret)) == 0)
		d->notes = record_stream(r, CAPTURE_NOTES_FILE, e);
	else
		err_set_errno(e, ERR_ENVIRONMENT,
			      "cannot get random bytes for the capture");
	d->writes = d->notes ? record_stream(r, CAPTURE_WRITES_FILE, e) : NULL;
	d->records = d->writes ? record_stream(r, CAPTURE_RECORDS_FILE, e) : NULL;
	if (d->records)
		return d;
	decoder_free(d);
	return NULL;
}

void decoder_finish(struct decoder *d, int64_t at_ns)
{
	d->finished_ns = at_ns;
	stream_capture_note(d->notes,
			    &(struct capture_note){.kind = NOTED_END, .at_ns = at_ns});
}

void decoder_free(struct decoder *d)
{
	if (!d)
		return;
	for (size_t i = 0; i < ARRAY_LEN(d->topics); i++) {
		if (!d->topics[i])
			continue;
		free(d->topics[i]->name);
		free(d->topics[i]->partitions);
		free(d->topics[i]);
	}
	strbuf_release(&d->decompressed);
	live_traffic_release(&d->live);
	(void)pthread_mutex_destroy(&d->live_lock);
	mem_wipe(&d->secret, sizeof(d->secret));
	free(d);
}
