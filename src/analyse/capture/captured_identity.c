/* captured_identity.c - which connections are one client, its library, and its name in reports. */
#include "analyse/capture/captured_run.h"
#include "analyse/findings/sort.h"
#include "base/mem.h"
#include "base/str.h"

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

/* kafkajs 2 gives no name. Old versions of Java's client ask with ApiVersions 2 as well, but none
 * of them has Metadata 6 beside Produce 7 or Fetch 11. */
static bool client_speaks_like_kafkajs(const struct captured_run *run,
				       const struct captured_client *c)
{
	bool asks = false, has_metadata = false, has_records = false;

	for (const struct seen_connection *s = run->connections;
	     s < run->connections + run->n_connections; s++) {
		if (s->client != c)
			continue;
		if ((s->api_versions >= 0 && s->api_versions != 2) ||
		    (s->metadata >= 0 && s->metadata != 6) ||
		    (s->produce >= 0 && s->produce != 7) ||
		    (s->fetch >= 0 && s->fetch != 11))
			return false;
		asks = asks || s->api_versions >= 0;
		has_metadata = has_metadata || s->metadata >= 0;
		has_records = has_records || s->produce >= 0 || s->fetch >= 0;
	}
	return asks && has_metadata && has_records;
}

static void client_find_family(const struct captured_run *run, struct captured_client *c)
{
	if (c->library) {
		c->family = family_of_software(c->library);
		return;
	}
	c->family = c->client_id ? family_of_default_id(c->client_id) : FAMILY_UNKNOWN;
	if (c->family == FAMILY_UNKNOWN && client_speaks_like_kafkajs(run, c))
		c->family = FAMILY_KAFKAJS;
	c->is_library_inferred = c->family != FAMILY_UNKNOWN;
	c->library = c->is_library_inferred ? xstrdup(client_family_name(c->family))
					    : NULL;
}

/* ---- connections to clients ---- */

/* NULL comes first. */
static int optional_texts_compare(const char *a, const char *b)
{
	return a && b ? strcmp(a, b) : (a != NULL) - (b != NULL);
}

static int connections_compare_ids(const struct seen_connection *a,
				   const struct seen_connection *b)
{
	int order = optional_texts_compare(a->opened->service, b->opened->service);

	order = order ? order
		      : optional_texts_compare(a->opened->address, b->opened->address);
	return order ? order : optional_texts_compare(a->client_id, b->client_id);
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
	       !optional_texts_compare(a->address, b->address);
}

/* As short as it can be; clients of one origin are neighbours. */
static struct message client_name(const struct capture_findings *all,
				  const struct captured_client *c)
{
	const char *origin = c->service ? c->service : c->address;
	bool shares_origin = false, shares_id = false;
	struct message id = c->client_id && *c->client_id
				    ? message_text(c->client_id)
				    : MESSAGE_PLAIN(CAPTURED_NAMELESS);

	for (int side = -1; side <= 1; side += 2) {
		const struct captured_client *other = c == all->clients && side < 0
							      ? c
							      : c + side;

		if (other == c || other == all->clients + all->n_clients ||
		    !clients_share_origin(c, other))
			continue;
		shares_origin = true;
		shares_id = shares_id ||
			    !optional_texts_compare(c->client_id, other->client_id);
	}
	if (shares_id && c->library)
		message_append(&id, ", ", message_text(c->library));
	if (!origin)
		return MESSAGE(CAPTURED_ON_MACHINE, id);
	if (shares_origin || !c->service)
		return MESSAGE(CAPTURED_WITH, message_text(origin), id);
	message_release(&id);
	return message_text(origin);
}

void captured_find_clients(struct captured_run *run)
{
	struct seen_connection **sorted = xcalloc(run->n_connections + 1,
						  sizeof(struct seen_connection *));
	struct capture_findings *out = run->out;
	size_t n = 0, n_clients = 0;

	for (size_t i = 0; i < run->n_connections; i++)
		if (!run->connections[i].is_left_out)
			sorted[n++] = &run->connections[i];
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
		c->name = client_name(out, c);
	}
	free(sorted);
}
