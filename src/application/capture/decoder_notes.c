/* decoder_notes.c - where the decoder puts what it has learned. */
#include "application/capture/decoder_parts.h"
#include "base/mem.h"
#include "base/str.h"

/* Notes are joined over gaps that are well below a pause, and written after a few seconds. */
#define NOTE_GAP_NS    (500 * NS_PER_MS)
#define NOTE_LENGTH_NS (5 * NS_PER_S)

/* ---- notes ---- */

static void connection_announce(struct followed_connection *c)
{
	c->number = ++c->decoder->n_connections;
	stream_capture_note(c->decoder->notes,
			    &(struct capture_note){.kind = NOTED_CONNECTION,
						   .at_ns = c->opened_ns,
						   .connection = c->number,
						   .node = c->node,
						   .service = c->service,
						   .address = c->address,
						   .name = c->client_id,
						   .value = c->is_start_seen});
}

void connection_note(struct followed_connection *c, struct capture_note note)
{
	if (!c->number)
		connection_announce(c);
	note.connection = c->number;
	stream_capture_note(c->decoder->notes, &note);
}

static void connection_close_note(struct followed_connection *c, size_t i)
{
	connection_note(c, c->open[i]);
	free(c->open[i].name);
	c->open[i] = c->open[--c->n_open];
}

void connection_flush_notes(struct followed_connection *c)
{
	while (c->n_open)
		connection_close_note(c, 0);
}

void connection_note_span(struct followed_connection *c, struct capture_note note)
{
	for (size_t i = 0; i < c->n_open; i++) {
		struct capture_note *open = &c->open[i];

		if (open->kind != note.kind || open->request != note.request ||
		    open->value != note.value || !str_equal(open->name, note.name))
			continue;
		if (note.at_ns - open->until_ns > NOTE_GAP_NS ||
		    open->until_ns - open->at_ns > NOTE_LENGTH_NS) {
			connection_close_note(c, i);
			break;
		}
		open->until_ns = note.until_ns;
		open->count += note.count;
		return;
	}
	if (c->n_open == OPEN_NOTES)
		connection_flush_notes(c);
	note.name = xstrdup_or_null(note.name);
	c->open[c->n_open++] = note;
}

void connection_note_error(struct followed_connection *c, const struct exchange *x,
			   int code)
{
	if (code)
		connection_note_span(c, (struct capture_note){.kind = NOTED_ERROR,
							      .at_ns = c->now_ns,
							      .until_ns = c->now_ns,
							      .request = x->type->key,
							      .value = code,
							      .count = 1});
}

/* The time for which a fetch lets the broker wait for records is no pause. */
void connection_note_served(struct followed_connection *c, const struct exchange *x,
			    uint64_t records)
{
	int64_t from_ns = c->now_ns - x->wait_ns;

	connection_note_span(c, (struct capture_note){.kind = NOTED_SERVED,
						      .at_ns = from_ns > x->sent_ns
								       ? from_ns
								       : x->sent_ns,
						      .until_ns = c->now_ns,
						      .request = x->type->key,
						      .count = (int64_t)records});
}

void connection_note_unread(struct followed_connection *c, enum unread_reason why,
			    const char *what)
{
	struct capture_note note = {
		.kind = NOTED_UNREAD, .at_ns = c->now_ns, .value = why};

	if (c->noted_reasons & 1U << why)
		return;
	c->noted_reasons |= 1U << why;
	note.text = xstrdup_or_null(what);
	connection_note(c, note);
	free(note.text);
}

void connection_leave_out(struct followed_connection *c)
{
	if (c->number)
		connection_note(c, (struct capture_note){.kind = NOTED_LEFT_OUT,
							 .at_ns = c->now_ns});
	c->is_ignored = true;
}

/* ---- topics ---- */

struct seen_topic *decoder_topic(struct decoder *d, const void *name_or_id, size_t n,
				 bool is_id)
{
	uint64_t key = keyed_hash(d->secret, name_or_id, n) ^ is_id;
	size_t at = key % ARRAY_LEN(d->topics);

	while (d->topics[at] && d->topics[at]->key != key)
		at = (at + 1) % ARRAY_LEN(d->topics);
	if (!d->topics[at] && d->n_topics < CAPTURED_TOPICS_MAX) {
		d->topics[at] = xcalloc(1, sizeof(struct seen_topic));
		d->topics[at]->key = key;
		d->n_topics++;
	}
	return d->topics[at];
}

static void decoder_note_topic(struct decoder *d, const struct seen_topic *t)
{
	stream_capture_note(d->notes, &(struct capture_note){.kind = NOTED_TOPIC,
							     .topic = t->number,
							     .name = t->name});
}

void decoder_name_topic(struct decoder *d, struct seen_topic *t, char *name)
{
	t->name = name;
	if (t->number)
		decoder_note_topic(d, t);
}

uint32_t decoder_topic_number(struct decoder *d, struct seen_topic *t)
{
	if (!t->number) {
		t->number = ++d->n_numbered_topics;
		decoder_note_topic(d, t);
	}
	return t->number;
}
