/* decoder_live.c - the state of the clients during the run, for decoder_live(). */
#include "application/capture/decoder_parts.h"
#include "base/mem.h"
#include "base/str.h"

enum { LIVE_NAMES_MAX = 256 };

static struct live_broker *live_broker_of(struct live_traffic *t, int32_t node)
{
	for (size_t i = 0; i < t->n_brokers; i++)
		if (t->brokers[i].node == node)
			return &t->brokers[i];
	*GROW(t->brokers, t->n_brokers) = (struct live_broker){node, 0, NEVER};
	return &t->brokers[t->n_brokers - 1];
}

static void live_clear_work(struct decoder *d, size_t i)
{
	struct live_client *client = &d->live.clients[i];

	text_list_release(&client->topics_written);
	text_list_release(&client->groups);
	free(client->transactional_id);
	*client = (struct live_client){.service = client->service,
				       .program = client->program,
				       .client_id = client->client_id,
				       .acknowledged_ns = NEVER,
				       .fetched_ns = NEVER,
				       .received_ns = NEVER};
}

/* Returns its number; 0: there are too many. */
static size_t live_add_client(struct decoder *d, const struct followed_connection *c)
{
	if (d->live.n_clients == LIVE_CLIENTS_MAX)
		return 0;
	*GROW(d->live.clients, d->live.n_clients) = (struct live_client){
		.service = xstrdup_or_null(c->service),
		.program = xstrdup_or_null(c->program),
		.client_id = xstrdup(c->client_id)};
	live_clear_work(d, d->live.n_clients - 1);
	return d->live.n_clients;
}

/* A client id is one client until a second program turns out to use it. From then on, a connection
 * counts only when its program is known. Returns the number, or 0. */
static size_t live_find_client(struct decoder *d, const struct followed_connection *c)
{
	size_t n = 0, last = 0;

	for (size_t i = 0; i < d->live.n_clients; i++) {
		struct live_client *client = &d->live.clients[i];

		if (!str_equal(client->service, c->service) ||
		    !str_equal(client->client_id, c->client_id))
			continue;
		if (!client->program)
			client->program = xstrdup_or_null(c->program);
		if (str_equal(client->program, c->program))
			return i + 1;
		last = i;
		n++;
	}
	if (n && !c->program)
		return n == 1 ? last + 1 : 0;
	if (n == 1) /* it has the work of both */
		live_clear_work(d, last);
	return live_add_client(d, c);
}

/* Takes the lock, also if it returns NULL. */
static struct live_client *live_lock_client(struct followed_connection *c)
{
	struct decoder *d = c->decoder;

	(void)pthread_mutex_lock(&d->live_lock);
	c->has_worked = true;
	if ((!c->live_number || (!c->service && !c->program)) && c->client_id &&
	    !c->is_own)
		c->live_number = live_find_client(d, c);
	return c->live_number ? &d->live.clients[c->live_number - 1] : NULL;
}

static void live_add_name(struct text_list *names, const char *name)
{
	if (name && names->len < LIVE_NAMES_MAX && !text_list_has(names, name))
		text_list_add(names, name);
}

bool decoder_has_own_address(struct decoder *d, const char *address)
{
	bool has;

	(void)pthread_mutex_lock(&d->live_lock);
	has = text_list_has(&d->own_addresses, address);
	(void)pthread_mutex_unlock(&d->live_lock);
	return has;
}

void decoder_note_own_address(struct decoder *d, const char *address)
{
	(void)pthread_mutex_lock(&d->live_lock);
	live_add_name(&d->own_addresses, address);
	(void)pthread_mutex_unlock(&d->live_lock);
}

void live_note_client_id(struct followed_connection *c)
{
	if (c->is_own)
		return;
	(void)pthread_mutex_lock(&c->decoder->live_lock);
	live_add_name(&c->decoder->live_client_ids, c->client_id);
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

void live_note_write(struct followed_connection *c, const struct captured_write *w,
		     const char *topic)
{
	struct live_client *client = live_lock_client(c);

	if (client) {
		if (c->now_ns > client->acknowledged_ns)
			client->acknowledged_ns = c->now_ns;
		client->is_transactional |= (w->flags & WRITE_TRANSACTIONAL) != 0;
		client->has_weak_acks |= w->acks >= 0;
		live_add_name(&client->topics_written, topic);
	}
	if (!c->is_own)
		live_broker_of(&c->decoder->live, c->node)->acknowledged_records +=
			w->records;
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

void live_note_fetch(struct followed_connection *c, uint64_t records)
{
	struct live_client *client = live_lock_client(c);

	if (client && c->was_fetch_served && c->now_ns > client->fetched_ns)
		client->fetched_ns = c->now_ns;
	if (client && records && c->now_ns > client->received_ns)
		client->received_ns = c->now_ns;
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

void live_note_transaction(struct followed_connection *c, const char *id)
{
	struct live_client *client = live_lock_client(c);

	if (client && !str_equal(client->transactional_id, id)) {
		free(client->transactional_id);
		client->transactional_id = xstrdup_or_null(id);
	}
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

static void live_add_group(struct followed_connection *c)
{
	struct live_client *client = live_lock_client(c);

	if (client)
		live_add_name(&client->groups, c->group);
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

void live_note_group(struct followed_connection *c, const char *group)
{
	free(c->group);
	c->group = xstrdup_or_null(group);
	live_add_group(c);
}

void live_note_program(struct followed_connection *c)
{
	c->live_number = 0;
	if (c->has_worked)
		live_add_group(c);
}

void connection_note_coordinated(struct followed_connection *c)
{
	if (c->group)
		live_add_group(c);
	(void)pthread_mutex_lock(&c->decoder->live_lock);
	live_broker_of(&c->decoder->live, c->node)->coordinated_ns = c->now_ns;
	(void)pthread_mutex_unlock(&c->decoder->live_lock);
}

static struct live_client live_client_copy(const struct live_client *from)
{
	struct live_client copy = *from;

	copy.service = xstrdup_or_null(from->service);
	copy.program = xstrdup_or_null(from->program);
	copy.client_id = xstrdup(from->client_id);
	copy.transactional_id = xstrdup_or_null(from->transactional_id);
	copy.topics_written = copy.groups = (struct text_list){0};
	text_list_copy(&copy.topics_written, &from->topics_written);
	text_list_copy(&copy.groups, &from->groups);
	return copy;
}

struct live_traffic decoder_live(struct decoder *d)
{
	struct live_traffic copy = {0};

	(void)pthread_mutex_lock(&d->live_lock);
	copy.n_client_ids = d->live_client_ids.len;
	for (size_t i = 0; i < d->live.n_brokers; i++)
		*GROW(copy.brokers, copy.n_brokers) = d->live.brokers[i];
	for (size_t i = 0; i < d->live.n_clients; i++)
		*GROW(copy.clients,
		      copy.n_clients) = live_client_copy(&d->live.clients[i]);
	(void)pthread_mutex_unlock(&d->live_lock);
	return copy;
}
