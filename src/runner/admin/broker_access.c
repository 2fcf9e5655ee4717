#include "runner/admin/broker_access.h"

#include "base/mem.h"
#include "base/server_list.h"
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

/* A TLS port closes the connection, or sends an alert. */
static bool broker_access_may_need_tls(const struct broker_access *at,
				       const struct kconn *c)
{
	return !security_has_tls(at->protocol) && c->state != KCONN_READY &&
	       c->failed_in == KCONN_NEGOTIATING &&
	       (c->reason == KCONN_NOT_SERVED || c->reason == KCONN_TLS_FAILED);
}

int broker_access_open(struct node_query *a, const struct broker_access *at,
		       struct err *e)
{
	node_query_init_addresses(a, at->timeout_ns);
	broker_access_add(a, at, NULL);
	node_query_open(a);
	if (broker_access_may_need_tls(at, &a->nodes->conn)) {
		struct err cause = {0};

		(void)broker_access_fail(a, &cause);
		return err_set(e, (int)cause.code,
			       "%s; for a port with TLS, give --client-config a file "
			       "with security.protocol=SSL or SASL_SSL",
			       cause.msg);
	}
	return a->nodes->conn.state == KCONN_READY ? 0 : broker_access_fail(a, e);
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
	struct server_list list;
	int rc = -1;

	if (server_list_parse(servers, &list, e) < 0)
		return -1;
	for (size_t i = 0; rc < 0 && i < list.len && last.code != CODE_CLUSTER_UNFIT;
	     i++) {
		last = (struct err){0};
		like.host = list.items[i].host;
		like.port = list.items[i].port;
		rc = fn(arg, &like, &last);
	}
	server_list_release(&list);
	if (rc < 0)
		*e = last;
	return rc;
}
