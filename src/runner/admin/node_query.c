#include "runner/admin/node_query.h"

#include "base/format.h"
#include "base/mem.h"
#include "runner/cluster/cluster_ops.h"

#include <poll.h>

enum {
	OPEN_MS = 1000,  /* a node that is up answers in 15 ms */
	TRY_MS = 4000,   /* one question to one node */
	PAUSE_MS = 100,  /* before the next round */
	CANCEL_MS = 100, /* how soon a cancelled wait ends */
};

/* ---- life cycle ---- */

static void node_query_add_joined(struct node_query *a, const struct topology *t,
				  const struct ids *only)
{
	topology_add_brokers(&a->book, t->addresses, topology_protocol(t));
	for (size_t i = 0; i < a->book.len; i++) {
		const struct node *n = &a->book.nodes[i],
				  *known = topology_by_id(t, n->id);

		if (!(known && known->broker.host) && (!only || ids_has(only, n->id)))
			node_query_add(a, n);
	}
}

void node_query_init(struct node_query *a, struct cluster *c, enum side side,
		     const struct ids *only, int64_t timeout_ns)
{
	const struct topology *t = cluster_topology(c);
	unsigned role = side == SIDE_BROKER ? ROLE_BROKER : ROLE_CONTROLLER;

	*a = (struct node_query){
		.cluster = c,
		.timeout_ns = timeout_ns,
		.open_ns = topology_allow_distance(t, OPEN_MS * NS_PER_MS),
		.try_ns = topology_allow_distance(t, TRY_MS * NS_PER_MS),
		.side = side};
	clock_start(&a->clock);
	for (size_t i = 0; i < t->len; i++) {
		const struct node *n = &t->nodes[i];
		const struct address *at = side == SIDE_BROKER ? &n->broker
							       : &n->controller;

		if ((n->roles & role) && at->host && (!only || ids_has(only, n->id)))
			node_query_add(a, n);
	}
	if (side == SIDE_BROKER && t->addresses)
		node_query_add_joined(a, t, only);
}

void node_query_add(struct node_query *a, const struct node *n)
{
	struct queried_node *asked = GROW(a->nodes, a->len);

	asked->node = n;
	node_conn_init(&asked->conn, cluster_topology(a->cluster), n,
		       a->side == SIDE_BROKER ? ROLE_BROKER : ROLE_CONTROLLER,
		       "kchaos-admin");
}

void node_query_init_addresses(struct node_query *a, int64_t step_ns)
{
	enum { STEPS = 4 };

	*a = (struct node_query){
		.timeout_ns = STEPS * step_ns, .open_ns = step_ns, .try_ns = step_ns};
	clock_start(&a->clock);
}

struct kconn *node_query_add_address(struct node_query *a, const struct node *n,
				     const char *host, int port)
{
	struct queried_node *asked = GROW(a->nodes, a->len);

	asked->node = n;
	kconn_init(&asked->conn, host, (uint16_t)port, "kchaos");
	return &asked->conn;
}

void node_query_release(struct node_query *a)
{
	for (size_t i = 0; i < a->len; i++)
		kconn_release(&a->nodes[i].conn);
	free(a->nodes);
	topology_release(&a->book);
	*a = (struct node_query){0};
}

/* ---- waiting ---- */

static int64_t node_query_min_time(int64_t x, int64_t y)
{
	return x < y ? x : y;
}

static int64_t time_left(const struct node_query *a)
{
	return a->timeout_ns - clock_now(&a->clock);
}

static bool is_busy(const struct kconn *c)
{
	return c->state == KCONN_CONNECTING || c->state == KCONN_NEGOTIATING ||
	       c->state == KCONN_WAITING;
}

static void node_query_note_failure(struct queried_node *n, enum kconn_event got)
{
	if (got == KCONN_FAILED)
		(void)snprintf(n->why, sizeof(n->why), "%s", n->conn.why);
}

/* Until the next deadline, and briefly, so that it can be cancelled. */
static int poll_ms(const struct node_query *a)
{
	int64_t until = clock_now(&a->clock) + CANCEL_MS * NS_PER_MS;

	for (size_t i = 0; i < a->len; i++)
		until = node_query_min_time(until, kconn_deadline(&a->nodes[i].conn));
	until -= clock_now(&a->clock);
	return until > 0 ? (int)((until + NS_PER_MS - 1) / NS_PER_MS) : 0;
}

/* One turn of the loop; false: no request is open. */
static bool node_query_poll(struct node_query *a, struct pollfd *polled)
{
	bool any = false;

	for (size_t i = 0; i < a->len; i++) {
		const struct kconn *c = &a->nodes[i].conn;

		polled[i] = (struct pollfd){.fd = -1};
		if (is_busy(c)) {
			polled[i].fd = kconn_want(c, &polled[i].events);
			any = true;
		}
	}
	if (!any)
		return false;
	if (poll(polled, (nfds_t)a->len, poll_ms(a)) < 0)
		return true; /* a signal */
	for (size_t i = 0; i < a->len; i++)
		if (is_busy(&a->nodes[i].conn))
			node_query_note_failure(&a->nodes[i],
						kconn_ready(&a->nodes[i].conn,
							    polled[i].revents,
							    clock_now(&a->clock)));
	return true;
}

static bool node_query_is_cancelled(const struct node_query *a)
{
	return a->cluster && cluster_is_cancelled(a->cluster);
}

void node_query_wait(struct node_query *a)
{
	struct pollfd *polled = xcalloc(a->len, sizeof(*polled));

	while (!node_query_is_cancelled(a) && node_query_poll(a, polled))
		;
	free(polled);
	for (size_t i = 0; i < a->len; i++)
		if (is_busy(&a->nodes[i].conn))
			kconn_close(&a->nodes[i].conn); /* cancelled */
}

/* ---- opening ---- */

/* On a broker, how far its image of the metadata has come (kafka/protocol/api_cluster.h). */
static int64_t freshness(const struct queried_node *n)
{
	return n->conn.state == KCONN_READY ? n->conn.versions.features_epoch : INT64_MIN;
}

static int fresher_first(const void *x, const void *y)
{
	const struct queried_node *a = x, *b = y;
	int64_t fa = freshness(a), fb = freshness(b);

	if (fa != fb)
		return fa > fb ? -1 : 1;
	return (a->node->id > b->node->id) - (a->node->id < b->node->id);
}

void node_query_open(struct node_query *a)
{
	int64_t now = clock_now(&a->clock);
	/* Nodes that do not respond must leave time for the others. */
	int64_t timeout = node_query_min_time(a->open_ns, time_left(a) / 2);

	for (size_t i = 0; i < a->len; i++) {
		struct kconn *c = &a->nodes[i].conn;

		/* Nodes hang up on idle connections: look before it is relied on. */
		if (c->state == KCONN_READY)
			(void)kconn_ready(c, POLLIN, now);
		if (c->state == KCONN_IDLE && timeout > 0)
			node_query_note_failure(&a->nodes[i],
						kconn_open(c, now, timeout));
	}
	node_query_wait(a);
	if (a->len)
		qsort(a->nodes, a->len, sizeof(*a->nodes), fresher_first);
}

/* ---- asking ---- */

int32_t node_query_node_timeout_ms(const struct node_query *a)
{
	int64_t ms = node_query_min_time(a->try_ns, time_left(a)) / NS_PER_MS;

	return ms > 10 ? (int32_t)(ms - ms / 10) : 10;
}

int node_query_send_as(struct node_query *a, struct queried_node *n, enum kapi api,
		       int version, struct strbuf *body)
{
	int64_t timeout = node_query_min_time(a->try_ns, time_left(a));

	n->lacks_request = version < 0;
	if (n->lacks_request)
		kapi_explain_missing(n->why, sizeof(n->why), api);
	else if (timeout > 0)
		node_query_note_failure(n, kconn_send(&n->conn, api, version, body,
						      clock_now(&a->clock), timeout));
	strbuf_release(body);
	return is_busy(&n->conn) ? 0 : -1;
}

/* With the newest version that both sides support. */
static int node_query_send(struct node_query *a, struct queried_node *n, enum kapi api,
			   struct strbuf *body)
{
	return node_query_send_as(a, n, api, kconn_version(&n->conn, api, INT16_MAX),
				  body);
}

bool *node_query_all(struct node_query *a, enum kapi api, struct strbuf *body)
{
	bool *responded = xcalloc(a->len + 1, sizeof(*responded));

	for (size_t i = 0; i < a->len; i++) {
		struct strbuf copy = STRBUF_INIT;

		if (a->nodes[i].conn.state != KCONN_READY)
			continue;
		strbuf_add(&copy, body->buf, body->len);
		responded[i] = node_query_send(a, &a->nodes[i], api, &copy) == 0;
	}
	strbuf_release(body);
	node_query_wait(a);
	for (size_t i = 0; i < a->len; i++)
		responded[i] = responded[i] && a->nodes[i].conn.state == KCONN_READY;
	return responded;
}

int node_query_reply(struct queried_node *n, const struct response *m, void *out)
{
	struct wire_reader r = kconn_reply(&n->conn);
	struct err e = {0};

	if (response_read(m, &r, out, &e) == 0)
		return 0;
	(void)snprintf(n->why, sizeof(n->why), "%.*s", (int)sizeof(n->why) - 1, e.msg);
	return -1;
}

int node_query_exchange(struct node_query *a, struct queried_node *n, enum kapi api,
			struct strbuf *body)
{
	if (node_query_send(a, n, api, body) < 0)
		return -1;
	node_query_wait(a);
	return n->conn.state == KCONN_READY ? 0 : -1;
}

int node_query_read(struct node_query *a, struct queried_node *n,
		    const struct response *m, struct strbuf *body, void *out)
{
	return node_query_exchange(a, n, m->api, body) < 0 ? -1
							   : node_query_reply(n, m, out);
}

int node_query_metadata(struct node_query *a, struct queried_node *n,
			const struct text_list *topics, unsigned flags,
			struct metadata_view *out)
{
	struct strbuf body = STRBUF_INIT;

	metadata_request_of(&body, topics ? topics : &(struct text_list){0}, flags);
	if (node_query_read(a, n, &metadata_response, &body, out) < 0)
		return -1;
	if (n->conn.versions.features_epoch >= 0 || !metadata_is_blank(out))
		return 0;
	response_release(&metadata_response, out);
	(void)snprintf(n->why, sizeof(n->why), "has no metadata yet");
	return -1;
}

int node_query_cluster(struct node_query *a, struct queried_node *n,
		       struct cluster_view *out)
{
	int version = kconn_version(&n->conn, KAPI_DESCRIBE_CLUSTER, INT16_MAX);
	struct strbuf body = STRBUF_INIT;
	struct metadata_view v = {0};

	if (version >= 0) {
		describe_cluster_request(&body, version, ENDPOINT_BROKERS, true);
		return node_query_read(a, n, &describe_cluster_response, &body, out);
	}
	if (node_query_metadata(a, n, NULL, METADATA_ONLY_NAMED, &v) < 0)
		return -1;
	metadata_into_cluster(&v, out);
	return 0;
}

bool kafka_error_is_transient(int16_t error)
{
	switch (error) {
	case KERR_LEADER_NOT_AVAILABLE:
	case KERR_REQUEST_TIMED_OUT:
	case KERR_BROKER_NOT_AVAILABLE:
	case KERR_COORDINATOR_LOAD_IN_PROGRESS:
	case KERR_COORDINATOR_NOT_AVAILABLE:
	case KERR_THROTTLING_QUOTA_EXCEEDED:
	case KERR_NOT_CONTROLLER: return true;
	default: return false;
	}
}

static enum query_result node_query_try_each(struct node_query *a,
					     node_query_fn *question, void *arg,
					     struct err *e)
{
	enum query_result got = QUERY_TRY_NEXT;

	node_query_open(a);
	for (size_t i = 0; i < a->len && got == QUERY_TRY_NEXT; i++)
		if (a->nodes[i].conn.state == KCONN_READY && time_left(a) > 0 &&
		    !node_query_is_cancelled(a))
			got = question(a, &a->nodes[i], arg, e);
	return got;
}

void node_query_reasons(const struct node_query *a, const char *otherwise,
			struct strbuf *out)
{
	for (size_t i = 0; i < a->len; i++)
		strbuf_addf(out, "%snode %d: %s", i ? "; " : "", a->nodes[i].node->id,
			    *a->nodes[i].why ? a->nodes[i].why : otherwise);
}

static int node_query_fail_unanswered(const struct node_query *a, const char *reasons,
				      struct err *e)
{
	const char *who = a->side == SIDE_BROKER ? "broker" : "controller";

	if (!a->len)
		return err_set(e, CODE_KAFKA_UNREACHABLE,
			       "no %s's port can be reached from here; publish it in the "
			       "Compose file",
			       who);
	return err_set(e, CODE_KAFKA_NO_ANSWER, "no %s did it within %s (%s)",
		       a->side == SIDE_BROKER ? "broker" : "active controller",
		       DURATION_TEXT(a->timeout_ns), reasons);
}

/* One of the connected nodes, if all of them lack the request; else NULL. */
static const struct queried_node *node_query_find_unfit(const struct node_query *a)
{
	const struct queried_node *unfit = NULL;

	for (size_t i = 0; i < a->len; i++) {
		if (a->nodes[i].conn.state != KCONN_READY)
			continue;
		if (!a->nodes[i].lacks_request)
			return NULL;
		unfit = &a->nodes[i];
	}
	return unfit;
}

static int node_query_rounds(struct node_query *a, node_query_fn *question, void *arg,
			     struct strbuf *reasons, struct err *e)
{
	for (;;) {
		int64_t left = time_left(a);
		enum query_result got = node_query_try_each(a, question, arg, e);
		const struct queried_node *unfit = node_query_find_unfit(a);

		if (got != QUERY_TRY_NEXT)
			return got == QUERY_ANSWERED ? 0 : -1;
		if (node_query_is_cancelled(a))
			return err_set(e, CODE_INTERRUPTED, "interrupted");
		if (unfit)
			return err_set(e, CODE_KAFKA_GARBLED, "%s:%u: %s",
				       unfit->conn.host, (unsigned)unfit->conn.port,
				       unfit->why);
		/* A round that was short of time has "no reply within 9 ms" for the real reasons. */
		if (!reasons->len || time_left(a) > left / 2) {
			strbuf_clear(reasons);
			node_query_reasons(a, "not asked", reasons);
		}
		if (!a->len || time_left(a) <= PAUSE_MS * NS_PER_MS)
			return node_query_fail_unanswered(a, strbuf_text(reasons), e);
		clock_sleep_until(&a->clock, clock_now(&a->clock) + PAUSE_MS * NS_PER_MS);
	}
}

int node_query_in_turn(struct node_query *a, node_query_fn *question, void *arg,
		       struct err *e)
{
	struct strbuf reasons = STRBUF_INIT;
	int rc = node_query_rounds(a, question, arg, &reasons, e);

	strbuf_release(&reasons);
	return rc;
}
