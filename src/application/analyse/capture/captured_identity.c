/* captured_identity.c - which connections are one client, its library, and its name in reports. */
#include "application/analyse/capture/captured_run.h"
#include "base/mem.h"
#include "base/sort.h"
#include "base/str.h"
#include "model/run/client_habits.h"

#include <ctype.h>

static const struct family_row {
	const char *name;
	/* parts of the names that its libraries give in ApiVersions */
	const char *software[2];
	/* how its default client id begins */
	const char *default_id;
} family_rows[CLIENT_FAMILIES] = {
	[FAMILY_UNKNOWN] = {"unknown", {NULL}, NULL},
	[FAMILY_JAVA] = {"java", {"apache-kafka-java"}, NULL},
	[FAMILY_LIBRDKAFKA] = {"librdkafka", {"rdkafka", "confluent-kafka"}, "rdkafka"},
	[FAMILY_KAFKA_PYTHON] = {"kafka-python", {"kafka-python"}, "kafka-python-"},
	[FAMILY_AIOKAFKA] = {"aiokafka", {"aiokafka"}, "aiokafka-"},
	[FAMILY_KAFKAJS] = {"kafkajs", {"kafkajs"}, "kafkajs"},
	[FAMILY_SARAMA] = {"sarama", {"sarama"}, "sarama"},
	[FAMILY_FRANZ_GO] = {"franz-go", {"kgo", "franz-go"}, "kgo"},
	[FAMILY_KAFKA_GO] = {"kafka-go", {"kafka-go"}, NULL},
};

const char *client_family_name(enum client_family family)
{
	return family_rows[family].name;
}

/* In the order of the table: "confluent-kafka-python" is librdkafka. */
static enum client_family family_of_software(const char *name)
{
	for (size_t i = 0; i < CLIENT_FAMILIES; i++)
		for (size_t k = 0; k < ARRAY_LEN(family_rows[i].software); k++)
			if (family_rows[i].software[k] &&
			    strstr(name, family_rows[i].software[k]))
				return (enum client_family)i;
	return FAMILY_UNKNOWN;
}

static enum client_family family_of_default_id(const char *id)
{
	for (size_t i = 0; i < CLIENT_FAMILIES; i++)
		if (family_rows[i].default_id &&
		    str_starts(id, family_rows[i].default_id))
			return (enum client_family)i;
	return strstr(id, "segmentio/kafka-go") ? FAMILY_KAFKA_GO : FAMILY_UNKNOWN;
}

enum { ANY_VERSION = -2, NO_VERSION = -3 };

/* The versions that libraries without a name in ApiVersions use with Kafka 2.4 and later. Old versions
 * of Java's client ask with ApiVersions 2 as well, but none has Metadata 6 beside Produce 7 or Fetch 11.
 * aiokafka 0.12 has the same versions as kafka-python 2.0, so it has no row. */
static const struct dialect {
	enum client_family family;
	int api_versions, metadata, produce, fetch;
	bool has_no_id;
} dialects[] = {
	{FAMILY_KAFKAJS, 2, 6, 7, 11, false},
	{FAMILY_AIOKAFKA, 0, 5, 7, 11, false},
	/* its Writer */
	{FAMILY_KAFKA_GO, 0, 8, 8, NO_VERSION, false},
	{FAMILY_KAFKA_GO, 0, ANY_VERSION, 8, NO_VERSION, true},
};

static bool version_fits(int64_t seen, int wanted)
{
	return seen < 0 || wanted == ANY_VERSION || seen == wanted;
}

static bool connection_speaks(const struct seen_connection *s, const struct dialect *d)
{
	return version_fits(s->api_versions, d->api_versions) &&
	       version_fits(s->metadata, d->metadata) &&
	       version_fits(s->produce, d->produce) && version_fits(s->fetch, d->fetch);
}

/* A library may ask only its bootstrap server for versions and metadata, which may be a forwarder. */
static bool client_speaks(const struct captured_run *run, const struct captured_client *c,
			  const struct dialect *d)
{
	bool asks = false, has_metadata = d->metadata == ANY_VERSION;

	if (!c->client_id || (d->has_no_id && *c->client_id))
		return false;
	for (size_t i = 0; i < run->n_connections; i++) {
		const struct seen_connection *s = &run->connections[i];
		bool may_be_its = (s->is_forwarded || s->is_stray) &&
				  !optional_texts_compare(s->client_id, c->client_id);

		if (s->client != c && !may_be_its)
			continue;
		if (connection_speaks(s, d)) {
			asks |= s->api_versions >= 0;
			has_metadata |= s->metadata >= 0;
		} else if (s->client == c) {
			return false;
		}
	}
	return asks && has_metadata && (c->produces || c->fetches);
}

static void client_find_family(const struct captured_run *run, struct captured_client *c)
{
	if (c->library) {
		c->family = family_of_software(c->library);
		return;
	}
	c->family = c->client_id ? family_of_default_id(c->client_id) : FAMILY_UNKNOWN;
	for (size_t i = 0; c->family == FAMILY_UNKNOWN && i < ARRAY_LEN(dialects); i++)
		if (client_speaks(run, c, &dialects[i]))
			c->family = dialects[i].family;
	c->is_library_inferred = c->family != FAMILY_UNKNOWN;
	c->library = c->is_library_inferred ? xstrdup(client_family_name(c->family))
					    : NULL;
}

/* ---- connections to clients ---- */

static int connections_compare_origins(const struct seen_connection *a,
				       const struct seen_connection *b)
{
	int order = optional_texts_compare(a->opened->service, b->opened->service);

	order = order ? order
		      : optional_texts_compare(a->opened->address, b->opened->address);
	return order ? order : optional_texts_compare(a->program, b->program);
}

static int connections_compare_ids(const struct seen_connection *a,
				   const struct seen_connection *b)
{
	int order = connections_compare_origins(a, b);

	return order ? order : optional_texts_compare(a->client_id, b->client_id);
}

/* If the start of a connection was not seen, only a response confirms its client id, and acks=0 gets none. It belongs to
 * the only writer of its origin. NULL: there is no such one. */
static const char *connection_writer_id(const struct captured_run *run,
					const struct seen_connection *s)
{
	const char *id = NULL;

	for (size_t i = 0; i < run->n_connections; i++) {
		const struct seen_connection *other = &run->connections[i];

		if (other->is_left_out || !other->client_id || other->produce < 0 ||
		    connections_compare_origins(s, other))
			continue;
		if (id && strcmp(id, other->client_id) != 0)
			return NULL;
		id = other->client_id;
	}
	return id;
}

static const char *connection_library(const struct seen_connection *s)
{
	return s->library ? s->library->name : NULL;
}

/* Those that name no library are the last ones of their client id. */
static int connections_compare(const void *left, const void *right)
{
	const struct seen_connection *a = *(struct seen_connection *const *)left,
				     *b = *(struct seen_connection *const *)right;
	int order = connections_compare_ids(a, b);

	order = order ? order
		      : optional_texts_compare(connection_library(b),
					       connection_library(a));
	if (!order && a->opened->at_ns != b->opened->at_ns)
		order = a->opened->at_ns < b->opened->at_ns ? -1 : 1;
	return order ? order : (a > b) - (a < b);
}

/* A connection that names no library belongs to the client with its id that does. */
static bool connection_begins_client(const struct seen_connection *before,
				     const struct seen_connection *s)
{
	return !before || connections_compare_ids(before, s) != 0 ||
	       (s->library && optional_texts_compare(connection_library(before),
						     connection_library(s)) != 0);
}

static void client_begin(struct captured_client *c, const struct seen_connection *first)
{
	c->service = xstrdup_or_null(first->opened->service);
	c->program = xstrdup_or_null(first->program);
	c->address = xstrdup_or_null(first->opened->address);
	c->client_id = xstrdup_or_null(first->client_id);
	c->library = xstrdup_or_null(connection_library(first));
	c->library_version = first->library ? xstrdup_or_null(first->library->text)
					    : NULL;
	c->is_own = c->client_id && strcmp(c->client_id, "kchaos") == 0;
	c->first_success_ns = c->last_success_ns = c->last_request_ns = NEVER;
}

static void client_add_connection(struct captured_client *c, struct seen_connection *s)
{
	s->client = c;
	*GROW(c->connections, c->n_connections) = (struct client_connection){
		(int32_t)s->opened->node, s->opened->at_ns, s->closed_ns,
		s->opened->value != 0};
	c->produces = c->produces || s->produce >= 0;
	c->fetches = c->fetches || s->fetch >= 0;
	c->commits_in_transactions |= s->commits_in_transactions;
	if (s->last_request_ns > c->last_request_ns)
		c->last_request_ns = s->last_request_ns;
}

static int client_connections_compare(const void *left, const void *right)
{
	const struct client_connection *a = left, *b = right;

	return (a->opened_ns > b->opened_ns) - (a->opened_ns < b->opened_ns);
}

/* ---- names ---- */

bool clients_share_origin(const struct captured_client *a,
			  const struct captured_client *b)
{
	return !optional_texts_compare(a->service, b->service) &&
	       (!a->program || !b->program || strcmp(a->program, b->program) == 0) &&
	       !optional_texts_compare(a->address, b->address);
}

static const char uuid_shape[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

static bool text_starts_with_uuid(const char *text)
{
	for (size_t i = 0; uuid_shape[i]; i++)
		if (uuid_shape[i] == '-' ? text[i] != '-'
					 : !isxdigit((unsigned char)text[i]))
			return false;
	return true;
}

/* Without UUIDs, and one separator of each; of Connect, the task. Caller frees. */
static char *client_short_id(const char *id)
{
	char *out = xcalloc(strlen(id) + 1, 1);
	size_t n = 0;

	id = client_id_task(id) ? client_id_task(id) : id;
	while (*id) {
		if (!text_starts_with_uuid(id)) {
			out[n++] = *id++;
			continue;
		}
		id += strlen(uuid_shape);
		if (n && strchr("-_.", out[n - 1]))
			out[--n] = '\0';
		else if (!n && *id && strchr("-_.", *id))
			id++;
	}
	return out;
}

static bool client_is_older(const struct captured_client *a,
			    const struct captured_client *b)
{
	int order = client_connections_compare(a->connections, b->connections);

	return order ? order < 0 : a < b;
}

/* As short as it can be. Clients that differ only in a UUID are numbered in the order of their start. */
static struct message client_name(const struct capture_findings *all,
				  const struct text_list *short_ids, size_t at)
{
	const struct captured_client *c = &all->clients[at];
	const char *known = client_origin(c);
	const char *origin = known ? known : c->address, *short_id = short_ids->items[at];
	struct message id = *short_id ? message_text(short_id)
				      : MESSAGE_PLAIN(CAPTURED_NAMELESS);
	bool shares_origin = false, shares_id = false;
	uint64_t number = 1;

	for (size_t i = 0; i < all->n_clients; i++) {
		const struct captured_client *other = &all->clients[i];

		if (i == at || !clients_share_origin(c, other) ||
		    !c->program != !other->program)
			continue;
		shares_origin = true;
		if (!optional_texts_compare(c->client_id, other->client_id))
			shares_id = true;
		else if (strcmp(short_id, short_ids->items[i]) == 0)
			number += client_is_older(other, c);
	}
	if (number > 1)
		message_append(&id, " #", message_number(number));
	if (shares_id && c->library)
		message_append(&id, ", ", message_text(c->library));
	if (!origin)
		return MESSAGE(CAPTURED_ON_MACHINE, id);
	if (shares_origin || !known)
		return MESSAGE(CAPTURED_WITH, origin, id);
	return message_text(origin);
}

static void clients_find_names(struct capture_findings *all)
{
	struct text_list short_ids = {0};

	for (size_t i = 0; i < all->n_clients; i++) {
		const char *id = all->clients[i].client_id;

		*GROW(short_ids.items, short_ids.len) = client_short_id(id ? id : "");
	}
	for (size_t i = 0; i < short_ids.len; i++)
		all->clients[i].name = client_name(all, &short_ids, i);
	text_list_release(&short_ids);
}

void captured_find_clients(struct captured_run *run)
{
	struct seen_connection **sorted = xcalloc(run->n_connections + 1,
						  sizeof(struct seen_connection *));
	struct capture_findings *out = run->out;
	size_t n = 0, n_clients = 0;

	for (size_t i = 0; i < run->n_connections; i++)
		if (!run->connections[i].is_left_out && !run->connections[i].is_stray)
			sorted[n++] = &run->connections[i];
	for (size_t i = 0; i < n; i++)
		if (!sorted[i]->client_id && sorted[i]->produce >= 0)
			sorted[i]->client_id = connection_writer_id(run, sorted[i]);
	qsort(sorted, n, sizeof(struct seen_connection *), connections_compare);
	for (size_t i = 0; i < n; i++)
		n_clients += connection_begins_client(i ? sorted[i - 1] : NULL,
						      sorted[i]);
	out->clients = xcalloc(n_clients + 1, sizeof(*out->clients));
	for (size_t i = 0; i < n; i++) {
		if (connection_begins_client(i ? sorted[i - 1] : NULL, sorted[i]))
			client_begin(&out->clients[out->n_clients++], sorted[i]);
		client_add_connection(&out->clients[out->n_clients - 1], sorted[i]);
	}
	for (struct captured_client *c = out->clients; c < out->clients + out->n_clients;
	     c++) {
		sort_nearly(c->connections, c->n_connections, sizeof(*c->connections),
			    client_connections_compare);
		client_find_family(run, c);
		c->is_unjudged = c->is_own ||
				 plan_ignores(&run->f->run->header.plan, c->service) ||
				 client_is_of_worker(&run->f->run->header.topology,
						     c->service, c->client_id);
	}
	clients_find_names(out);
	free(sorted);
}
