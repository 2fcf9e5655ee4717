/* decoder_notes.c - where the decoder puts what it has learned. */
#include "base/mem.h"
#include "capture/decoder_parts.h"

enum { LIVE_CLIENTS_MAX = 1024 };

/* Notes are joined over gaps that are well below a pause, and written after a few seconds. */
#define NOTE_GAP_NS    (500 * NS_PER_MS)
#define NOTE_LENGTH_NS (5 * NS_PER_S)

static bool optional_texts_equal(const char *a, const char *b)
{
	return a && b ? strcmp(a, b) == 0 : a == b;
}

/* ---- during the run ---- */

static struct live_broker *live_broker_of(struct live_traffic *t, int32_t node)
{
	for (size_t i = 0; i < t->n_brokers; i++)
		if (t->brokers[i].node == node)
			return &t->brokers[i];
	*GROW(t->brokers, t->n_brokers) = (struct live_broker){node, 0, NEVER};
	return &t->brokers[t->n_brokers - 1];
}

/* NULL: there are too many. */
static struct live_client *live_client_of(struct live_traffic *t,
					  struct followed_connection *c)
{
	for (size_t i = 0; !c->live_number && i < t->n_clients; i++)
		if (optional_texts_equal(t->clients[i].service, c->service) &&
		    optional_texts_equal(t->clients[i].client_id, c->client_id))
			c->live_number = i + 1;
	if (!c->live_number && t->n_clients < LIVE_CLIENTS_MAX) {
		*GROW(t->clients, t->n_clients) = (struct live_client){
			.service = xstrdup_or_null(c->service),
			.client_id = xstrdup(c->client_id),
			.acknowledged_ns = NEVER,
			.fetched_ns = NEVER};
		c->live_number = t->n_clients;
	}
	return c->live_number ? &t->clients[c->live_number - 1] : NULL;
}

static void live_note_served(struct followed_connection *c, bool is_write,
			     uint64_t records)
{
	struct decoder *d = c->decoder;
	struct live_client *client;

	(void)pthread_mutex_lock(&d->live_lock);
	client = live_client_of(&d->live, c);
	if (client) {
		int64_t *last_ns = is_write ? &client->acknowledged_ns
					    : &client->fetched_ns;

		*last_ns = c->now_ns > *last_ns ? c->now_ns : *last_ns;
	}
	if (is_write)
		live_broker_of(&d->live, c->node)->acknowledged_records += records;
	(void)pthread_mutex_unlock(&d->live_lock);
}

void connection_note_coordinated(struct followed_connection *c)
{
	(void)pthread_mutex_lock(&c->decoder->live_lock);
	live_broker_of(&c->decoder->live, c->node)->coordinated_ns = c->now_ns;
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

struct live_traffic decoder_live(struct decoder *d)
{
	struct live_traffic copy = {0};

	(void)pthread_mutex_lock(&d->live_lock);
	copy.unread_connections = d->live.unread_connections;
	for (size_t i = 0; i < d->live.n_brokers; i++)
		*GROW(copy.brokers, copy.n_brokers) = d->live.brokers[i];
	for (size_t i = 0; i < d->live.n_clients; i++) {
		struct live_client *client = GROW(copy.clients, copy.n_clients);

		*client = d->live.clients[i];
		client->service = xstrdup_or_null(client->service);
		client->client_id = xstrdup(client->client_id);
	}
	(void)pthread_mutex_unlock(&d->live_lock);
	return copy;
}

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
		    open->value != note.value ||
		    !optional_texts_equal(open->name, note.name))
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
	if (!c->is_own)
		live_note_served(c, x->type->key == CAPTURED_PRODUCE, records);
}

void connection_note_unread(struct followed_connection *c, enum unread_reason why,
			    const char *what)
{
	struct capture_note note = {
		.kind = NOTED_UNREAD, .at_ns = c->now_ns, .value = why};

	if (c->noted_reasons & 1U << why)
		return;
	(void)pthread_mutex_lock(&c->decoder->live_lock);
	c->decoder->live.unread_connections += !c->noted_reasons;
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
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
