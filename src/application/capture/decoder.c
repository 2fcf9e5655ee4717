#include "application/capture/decoder_parts.h"
#include "base/mem.h"

#include <sys/random.h>
#include <unistd.h>

static void *decoder_on_opened(void *arg, const struct traffic_connection *from,
			       int64_t at_ns)
{
	struct followed_connection *c = xcalloc(1, sizeof(*c));
	bool is_of_machine = from->origin == TRAFFIC_FROM_MACHINE ||
			     (from->origin == TRAFFIC_FROM_ELSEWHERE &&
			      decoder_has_own_address(arg, from->peer));

	c->decoder = arg;
	c->node = from->node;
	c->service = xstrdup_or_null(from->service);
	c->address = is_of_machine || from->origin != TRAFFIC_FROM_ELSEWHERE
			     ? NULL
			     : xstrdup(from->peer);
	c->opened_ns = c->lost_ns = c->now_ns = c->last_request_ns = at_ns;
	c->progress = FETCH_PROGRESS_NONE;
	c->seeks_owner = is_of_machine && from->is_start_seen;
	c->is_start_seen = from->is_start_seen;
	c->from_client.is_lost = c->from_broker.is_lost = !from->is_start_seen;
	if (from->protocol == SECURITY_SSL || from->protocol == SECURITY_SASL_SSL) {
		connection_note_unread(c, UNREAD_TLS, NULL);
		c->is_ignored = true;
	}
	return c;
}

/* Counts the next `n` bytes, until the program of the connection is known. */
static void connection_seek_owner(struct followed_connection *c, enum traffic_side from,
				  size_t n, int64_t at_ns)
{
	const char *owner = c->seeks_owner ? socket_owners_find(&c->decoder->owners,
								&c->owner, at_ns)
					   : NULL;
	struct capture_note note;

	*(from == TRAFFIC_CLIENT ? &c->owner.sent : &c->owner.received) += n;
	if (!owner)
		return;
	c->seeks_owner = false;
	c->program = *owner ? owner : NULL;
	note = (struct capture_note){.kind = NOTED_PROGRAM,
				     .at_ns = at_ns,
				     .name = xstrdup_or_null(c->program)};
	connection_note(c, note);
	free(note.name);
	live_note_program(c);
}

void decoder_add_sockets(struct decoder *d, struct socket_sample sample)
{
	socket_owners_add(&d->owners, sample);
}

static void decoder_on_bytes(UNUSED void *arg, void *connection, enum traffic_side from,
			     const uint8_t *bytes, size_t n, int64_t at_ns)
{
	struct followed_connection *c = connection;

	if (c->is_ignored)
		return;
	c->now_ns = at_ns;
	connection_seek_owner(c, from, n, at_ns);
	connection_read(c, from == TRAFFIC_CLIENT ? &c->from_client : &c->from_broker,
			bytes, n);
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
	connection_seek_owner(c, from, n, at_ns);
	if (n <= f->skip) {
		f->skip -= n;
		return;
	}
	connection_note_unread(c, UNREAD_GAP, NULL);
	frame_lose(c, f);
	if (c->is_ignored)
		connection_stop(c);
}

/* The broker still answers a client that has gone, but that is no acknowledgement. A client that
 * has not noticed the broker's end may go on sending; these writes are not stored. */
static void decoder_on_finished(UNUSED void *arg, void *connection,
				enum traffic_side from, UNUSED bool is_reset,
				int64_t at_ns)
{
	struct followed_connection *c = connection;

	if (!c->is_ignored)
		connection_seek_owner(c, from, 0, at_ns);
	c->now_ns = at_ns;
	if (c->ended_by == ENDED_UNSEEN)
		c->ended_by = from == TRAFFIC_CLIENT ? ENDED_BY_CLIENT : ENDED_BY_BROKER;
	fetch_end_waiting(c);
	connection_stop(c);
}

static void decoder_on_closed(UNUSED void *arg, void *connection, enum traffic_end how,
			      int64_t at_ns)
{
	struct followed_connection *c = connection;

	if (c->ended_by == ENDED_UNSEEN)
		c->now_ns = at_ns;
	/* Nothing of it was stored or acknowledged. Only a write with acks=0 is lost there. */
	if (how == TRAFFIC_STALE && !c->has_worked)
		connection_leave_out(c);
	fetch_end_waiting(c);
	connection_stop(c);
	connection_flush_notes(c);
	fetch_note_progress(c);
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
	free(c->group);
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
	socket_owners_init(&d->owners);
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
	socket_owners_release(&d->owners);
	live_traffic_release(&d->live);
	text_list_release(&d->live_client_ids);
	text_list_release(&d->own_addresses);
	(void)pthread_mutex_destroy(&d->live_lock);
	mem_wipe(&d->secret, sizeof(d->secret));
	free(d);
}
