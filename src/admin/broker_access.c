#include "admin/broker_access.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/kafka_error.h"

int broker_access_fail(const struct node_query *a, struct err *e)
{
	const struct kconn *c = &a->nodes->conn;

	return err_set(e,
		       c->state == KCONN_READY               ? CODE_KAFKA_GARBLED
		       : kconn_reason_is_security(c->reason) ? CODE_KAFKA_LOGIN
							     : CODE_KAFKA_UNREACHABLE,
		       "%s:%u: %s", c->host, (unsigned)c->port, a->nodes->why);
}

void broker_access_add(struct node_query *a, const struct broker_access *at,
		       const struct node *node)
{
	struct kconn *c = node_query_add_address(a, node, at->host, at->port);

	if (at->protocol != SECURITY_PLAINTEXT)
		kconn_secure(c, at->protocol, at->host, at->security);
}

int broker_access_open(struct node_query *a, const struct broker_access *at,
		       struct err *e)
{
	node_query_init_addresses(a, at->timeout_ns);
	broker_access_add(a, at, NULL);
	node_query_open(a);
	return a->nodes->conn.state == KCONN_READY ? 0 : broker_access_fail(a, e);
}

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

int query_quorum(struct node_query *a, struct quorum_view *v, struct err *e)
{
	struct strbuf body = STRBUF_INIT;

	response_release(&describe_quorum_response, v);
	describe_quorum_request(&body);
	if (node_query_read(a, a->nodes, &describe_quorum_response, &body, v) < 0)
		return broker_access_fail(a, e);
	return v->error ? err_set(e, CODE_KAFKA_REFUSED, "%s", KERR_TEXT(v->error)) : 0;
}

int query_brokers(struct node_query *a, struct cluster_view *nodes, struct err *e)
{
	const struct kconn *c = &a->nodes->conn;

	if (node_query_cluster(a, a->nodes, nodes) < 0)
		return broker_access_fail(a, e);
	if (nodes->error)
		return err_set(
			e, CODE_KAFKA_REFUSED, "%s:%u: %s%s", c->host, (unsigned)c->port,
			KERR_TEXT(nodes->error),
			nodes->error == KERR_MISMATCHED_ENDPOINT_TYPE
				? ": this is the listener of a controller, which does "
				  "not list topics; give the address of a broker"
				: "");
	return 0;
}

int servers_try_each(const char *servers, struct broker_access like, server_fn *fn,
		     void *arg, struct err *e)
{
	struct err last = {0};
	int rc;

	do {
		size_t len = strcspn(servers, ",");
		char *host;

		last = (struct err){0};
		like.host = host = server_parse(servers, len, &like.port, &last);
		rc = host ? fn(arg, &like, &last) : -1;
		free(host);
		servers += len + (servers[len] == ',');
	} while (rc < 0 && *servers && last.code != CODE_CLUSTER_UNFIT);
	if (rc < 0)
		*e = last;
	return rc;
}
