#include "predict/input/live_state.h"

#include "admin/node_description.h"
#include "base/mem.h"
#include "base/str.h"
#include "kafka/security/client_properties.h"

/* For people: what could not be read, and why. */
static void live_state_assume(struct live_state *s, const char *what,
			      const struct err *why)
{
	strbuf_addf(&s->assumed, "%s%s (%s)", s->assumed.len ? "; " : "", what, why->msg);
}

/* ---- requests to one broker ---- */

/* How to reach one broker. */
struct broker_access {
	const char *host;
	int port;
	const char *name; /* in its certificate; NULL: not checked */
	enum security_protocol protocol;
	const struct client_security *security;
};

static int broker_access_fail(const struct node_query *a, struct err *e)
{
	const struct kconn *c = &a->nodes->conn;

	return err_set(e,
		       c->state == KCONN_READY               ? CODE_KAFKA_GARBLED
		       : kconn_reason_is_security(c->reason) ? CODE_KAFKA_LOGIN
							     : CODE_KAFKA_UNREACHABLE,
		       "%s:%u: %s", c->host, (unsigned)c->port, a->nodes->why);
}

/* To be released in any case. */
static int broker_access_open(struct node_query *a, const struct broker_access *at,
			      int64_t timeout_ms, struct err *e)
{
	node_query_init_address(a, at->host, at->port, timeout_ms * NS_PER_MS);
	if (at->protocol != SECURITY_PLAINTEXT)
		kconn_secure(&a->nodes->conn, at->protocol, at->name, at->security);
	node_query_open(a);
	return a->nodes->conn.state == KCONN_READY ? 0 : broker_access_fail(a, e);
}

/* ---- nodes and quorum ---- */

static void live_state_add_nodes(struct live_state *s, const struct cluster_view *v)
{
	for (size_t i = 0; i < v->nodes.len; i++) {
		const struct node_row *n = &v->nodes.rows[i];

		*GROW(s->now.nodes, s->now.n_nodes) = (struct described_node){
			.id = n->id,
			.is_broker = true,
			.bytes = -1,
			.rack = n->rack ? xstrdup(n->rack) : NULL,
			.registered = xstrdup(n->is_fenced ? "fenced" : "unfenced")};
	}
}

/* On a connection of its own: without a controller, the broker keeps the request for a minute. */
static void live_state_read_quorum(struct live_state *s, const struct broker_access *at,
				   int64_t timeout_ms)
{
	struct strbuf body = STRBUF_INIT;
	struct quorum_view v = {0};
	struct err why = {0};
	struct node_query a;

	describe_quorum_request(&body);
	if (broker_access_open(&a, at, timeout_ms, &why) == 0 &&
	    node_query_read(&a, a.nodes, &describe_quorum_response, &body, &v) < 0)
		(void)broker_access_fail(&a, &why);
	if (v.error)
		(void)err_set(&why, CODE_KAFKA_REFUSED,
			      "the quorum may not be described: %s", KERR_TEXT(v.error));
	if (why.msg[0])
		live_state_assume(s, "the controllers are unknown", &why);
	else
		description_set_quorum(&s->now, &v);
	response_release(&describe_quorum_response, &v);
	strbuf_release(&body);
	node_query_release(&a);
}

/* ---- the whole ---- */

/* "host:9092" or "[::1]:9092", with spaces around it. Returns the host; caller frees. */
static char *server_parse(const char *text, size_t len, int *port, struct err *e)
{
	char *host, *colon;
	int64_t n = 0;

	for (; len && *text == ' '; len--)
		text++;
	while (len && text[len - 1] == ' ')
		len--;
	host = xstrndup(text, len);
	colon = strrchr(host, ':');
	if (!colon || colon == host || !str_to_int(colon + 1, &n) || n < 1 || n > 65535) {
		(void)err_set(e, CODE_OPTION_VALUE,
			      "'%.100s' is no bootstrap server; write HOST:PORT", host);
		free(host);
		return NULL;
	}
	*port = (int)n;
	*colon = '\0';
	if (*host == '[' && colon[-1] == ']') {
		colon[-1] = '\0';
		memmove(host, host + 1, strlen(host));
	}
	return host;
}

static void live_state_read_configs(struct live_state *s, struct node_query *a)
{
	const struct description *d = &s->now;
	struct err why = {0};

	if (!description_query_configs(&s->now, a, a->nodes))
		(void)broker_access_fail(a, &why);
	for (size_t i = 0; i < d->n_topics && !why.msg[0]; i++)
		if (!d->topics[i].configs_told)
			(void)err_set(&why, CODE_KAFKA_REFUSED,
				      "the settings of topic '%s' may not be read",
				      d->topics[i].name);
	if (why.msg[0])
		live_state_assume(s,
				  "min.insync.replicas is unknown for some topics and "
				  "taken as the cluster's",
				  &why);
}

static int live_state_read_cluster(struct live_state *s, struct node_query *a,
				   struct cluster_view *nodes, struct err *e)
{
	const struct kconn *c = &a->nodes->conn;
	struct strbuf body = STRBUF_INIT;

	describe_cluster_request(&body,
				 kconn_version(c, KAPI_DESCRIBE_CLUSTER, INT16_MAX),
				 ENDPOINT_BROKERS, true);
	if (node_query_read(a, a->nodes, &describe_cluster_response, &body, nodes) < 0)
		return broker_access_fail(a, e);
	if (nodes->error)
		return err_set(e, CODE_KAFKA_REFUSED, "%s:%u: %s", c->host,
			       (unsigned)c->port, KERR_TEXT(nodes->error));
	live_state_add_nodes(s, nodes);
	for (size_t i = 0; i < s->now.n_nodes; i++) /* they mostly have the same */
		described_node_set_version(&s->now.nodes[i], a->nodes);
	if (!description_query_topics(&s->now, a, a->nodes))
		return broker_access_fail(a, e);
	live_state_read_configs(s, a);
	return 0;
}

/* One broker is enough: they are mostly the same, and time is short. Its address is the one that it advertises. */
static void live_state_ask_settings(struct live_state *s,
				    const struct broker_access *used,
				    const struct cluster_view *nodes, int64_t timeout_ms)
{
	struct broker_access at = *used;
	struct err why = {0};
	size_t i = 0;

	while (i < nodes->nodes.len && nodes->nodes.rows[i].is_fenced)
		i++;
	if (i < nodes->nodes.len) {
		struct node_query a;

		at.host = at.name = nodes->nodes.rows[i].host;
		at.port = nodes->nodes.rows[i].port;
		if (broker_access_open(&a, &at, timeout_ms, &why) == 0 &&
		    !described_node_query_configs(&s->now.nodes[i], &a, a.nodes))
			(void)broker_access_fail(&a, &why);
		node_query_release(&a);
	} else {
		(void)err_set(&why, CODE_KAFKA_NO_ANSWER, "no broker is available");
	}
	if (!why.msg[0] && !s->now.nodes[i].configs_told)
		(void)err_set(&why, CODE_KAFKA_REFUSED,
			      "the settings of a broker may not be read");
	if (why.msg[0])
		live_state_assume(s, "timeouts are Kafka's defaults", &why);
	s->settings = failover_settings_described(&s->now, NULL);
}

static int live_state_read_server(struct live_state *s, const struct broker_access *at,
				  int64_t timeout_ms, struct err *e)
{
	struct cluster_view nodes = {0};
	struct node_query a;
	int rc = broker_access_open(&a, at, timeout_ms, e);

	*s = (struct live_state){.now = DESCRIPTION_EMPTY};
	if (rc == 0)
		rc = live_state_read_cluster(s, &a, &nodes, e);
	node_query_release(&a);
	if (rc == 0) {
		live_state_read_quorum(s, at, timeout_ms);
		live_state_ask_settings(s, at, &nodes, timeout_ms);
	} else {
		live_state_release(s);
	}
	response_release(&describe_cluster_response, &nodes);
	return rc;
}

int live_state_read(struct live_state *out, const char *servers,
		    const struct client_config *client, int64_t timeout_ms, struct err *e)
{
	enum security_protocol protocol = client_config_protocol(client);
	struct client_security security = {0};
	int rc = -1;

	*out = (struct live_state){0};
	if (client->dir && client_security_of_config(client, protocol, &security, e) < 0)
		return -1;
	for (const char *at = servers; rc < 0 && *at;) {
		size_t len = strcspn(at, ",");
		struct broker_access server = {.protocol = protocol,
					       .security = &security};
		struct err last = {0};
		char *host = server_parse(at, len, &server.port, &last);

		if (host) {
			server.host = server.name = host;
			rc = live_state_read_server(out, &server, timeout_ms, &last);
			free(host);
		}
		at += len + (at[len] == ',');
		if (rc < 0)
			*e = last; /* of the last server */
	}
	client_security_release(&security);
	return rc;
}

void live_state_release(struct live_state *s)
{
	description_release(&s->now);
	strbuf_release(&s->assumed);
	*s = (struct live_state){0};
}
