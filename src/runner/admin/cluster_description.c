#include "runner/admin/cluster_description.h"

#include "base/mem.h"
#include "runner/admin/hidden_topics.h"
#include "runner/admin/node_description.h"
#include "runner/admin/node_query.h"
#include "runner/cluster/parallel.h"

/* Brokers and controllers are queried by a thread each, which fill different members of the description. */
struct description_query {
	struct cluster *cluster;
	int64_t timeout_ns;
	struct description *out;
};

/* The description has the nodes in the order of the topology. NULL: a broker that has joined since. */
static struct described_node *description_node(struct description_query *l,
					       const struct queried_node *n)
{
	size_t i = topology_index(cluster_topology(l->cluster), n->node->id);

	return i < l->out->n_nodes ? &l->out->nodes[i] : NULL;
}

/* Limits the time for one question, so that some is left for the others. */
static void begin_step(const struct description_query *l, struct node_query *a, int part)
{
	int64_t until = clock_now(&a->clock) + l->timeout_ns / part;

	a->timeout_ns = until < l->timeout_ns ? until : l->timeout_ns;
}

/* ---- brokers, as one of them has them registered ---- */

static void put_registered(struct description *d, const struct cluster_view *v,
			   bool with_fenced)
{
	d->cluster_id = xstrdup_or_null(v->cluster_id);
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].is_broker && with_fenced)
			d->nodes[i].registered = xstrdup("no");
	for (size_t i = 0; i < v->nodes.len; i++) {
		const struct node_row *from = &v->nodes.rows[i];

		for (size_t k = 0; k < d->n_nodes; k++) {
			struct described_node *row = &d->nodes[k];

			if (row->id != from->id)
				continue;
			free(row->registered);
			free(row->rack);
			row->registered = xstrdup(from->is_fenced ? "fenced"
								  : "unfenced");
			row->rack = xstrdup_or_null(from->rack);
		}
	}
}

static bool description_query_brokers(struct description *d, struct node_query *a,
				      struct queried_node *n)
{
	int version = kconn_version(&n->conn, KAPI_DESCRIBE_CLUSTER, INT16_MAX);
	struct cluster_view v = {0};
	bool answered;

	answered = node_query_cluster(a, n, &v) == 0 && v.error == KERR_NONE &&
		   (v.nodes.len || api_versions_have_quorum(&n->conn.versions));
	if (answered)
		put_registered(d, &v, version >= 2);
	response_release(&describe_cluster_response, &v);
	return answered;
}

/* ---- disks ---- */

static void description_query_disks(struct description_query *l, struct node_query *a)
{
	if (cluster_topology(l->cluster)->observed_topics.len)
		l->out->topics_hidden = true;
	else
		description_query_log_dirs(l->out, a);
	for (size_t i = 0; i < a->len; i++) {
		struct described_node *row = description_node(l, &a->nodes[i]);

		if (row && *a->nodes[i].why)
			row->why = xstrdup(a->nodes[i].why);
	}
}

/* ---- settings of the nodes ---- */

/* A node with both roles is asked as a broker only, so that one thread writes its row. */
static void description_query_settings(struct description_query *l, struct node_query *a)
{
	for (size_t i = 0; i < a->len; i++) {
		struct queried_node *n = &a->nodes[i];
		struct described_node *row = description_node(l, n);

		if (n->conn.state != KCONN_READY || !row ||
		    row->is_broker != (a->side == SIDE_BROKER))
			continue;
		described_node_set_version(row, n);
		(void)described_node_query_configs(row, a, n); /* else they are unknown */
	}
}

/* ---- the quorum, as reported by its leader ---- */

static void quorum_query_controllers(struct description_query *l)
{
	struct strbuf body = STRBUF_INIT;
	struct node_query a;
	bool *asked;

	node_query_init(&a, l->cluster, SIDE_CONTROLLER, NULL, l->timeout_ns);
	node_query_open(&a);
	describe_quorum_request(&body);
	asked = node_query_all(&a, KAPI_DESCRIBE_QUORUM, &body);
	for (size_t i = 0; i < a.len; i++) {
		struct described_node *row = description_node(l, &a.nodes[i]);
		struct quorum_view v = {0};

		if (row)
			row->controller_answers = asked[i];
		if (asked[i] &&
		    node_query_reply(&a.nodes[i], &describe_quorum_response, &v) == 0)
			description_set_quorum(l->out, &v);
		response_release(&describe_quorum_response, &v);
	}
	free(asked);
	description_query_settings(l, &a);
	node_query_release(&a);
}

/* A broker forwards the request to the active controller that it knows. */
static void quorum_query_via_broker(struct description_query *l, int64_t timeout_ns)
{
	struct node_query a;

	node_query_init(&a, l->cluster, SIDE_BROKER, NULL, timeout_ns);
	node_query_open(&a);
	for (size_t i = 0; i < a.len && l->out->leader < 0; i++) {
		struct strbuf body = STRBUF_INIT;
		struct quorum_view v = {0};

		if (a.nodes[i].conn.state != KCONN_READY)
			continue;
		describe_quorum_request(&body);
		if (node_query_read(&a, &a.nodes[i], &describe_quorum_response, &body,
				    &v) == 0)
			description_set_quorum(l->out, &v);
		response_release(&describe_quorum_response, &v);
	}
	node_query_release(&a);
}

static void description_query_quorum(struct description_query *l)
{
	const struct topology *t = cluster_topology(l->cluster);
	bool any_hidden = false;
	struct clock clock;

	clock_start(&clock);
	for (size_t i = 0; i < t->len; i++) {
		bool hidden = (t->nodes[i].roles & ROLE_CONTROLLER) &&
			      !t->nodes[i].controller.host;

		any_hidden |= hidden;
		l->out->nodes[i].controller_hidden = hidden;
	}
	quorum_query_controllers(l);
	/* Only then: without an active controller, a broker keeps the request for a minute. */
	if (l->out->leader < 0 && any_hidden)
		quorum_query_via_broker(l, l->timeout_ns - clock_now(&clock));
}

/* ---- the whole ---- */

/* The most recent broker that reports it. */
typedef bool description_read_fn(struct description *d, struct node_query *a,
				 struct queried_node *n);
static void description_query_first(struct description_query *l, struct node_query *a,
				    description_read_fn *read)
{
	begin_step(l, a, 4);
	for (size_t i = 0; i < a->len; i++)
		if (a->nodes[i].conn.state == KCONN_READY &&
		    read(l->out, a, &a->nodes[i]))
			return;
}

static void broker_side(struct description_query *l)
{
	struct node_query a;

	node_query_init(&a, l->cluster, SIDE_BROKER, NULL, l->timeout_ns);
	node_query_open(&a);
	for (size_t i = 0; i < a.len; i++) {
		struct described_node *row = description_node(l, &a.nodes[i]);

		if (row)
			row->broker_answers = a.nodes[i].conn.state == KCONN_READY;
	}
	description_query_first(l, &a, description_query_topics);
	description_query_first(l, &a, description_query_brokers);
	description_query_first(l, &a, description_query_configs);
	description_query_first(l, &a, description_query_access);
	begin_step(l, &a, 1); /* late: a disk that hangs holds up little else */
	description_query_disks(l, &a);
	description_query_settings(l, &a);
	node_query_release(&a);
}

static int description_query_side(void *arg, size_t i, UNUSED struct err *e)
{
	if (i == SIDE_BROKER)
		broker_side(arg);
	else
		description_query_quorum(arg);
	return 0;
}

static struct described_node described_node_init(const struct topology *t,
						 const struct node *n)
{
	const struct host *h = topology_host(t, n);

	return (struct described_node){.id = n->id,
				       .name = xstrdup_or_null(n->name),
				       .is_broker = (n->roles & ROLE_BROKER) != 0,
				       .is_controller = (n->roles & ROLE_CONTROLLER) != 0,
				       .host = h ? xstrdup(h->name) : NULL,
				       .bytes = -1};
}

void cluster_read_description(struct cluster *c, int64_t timeout_ns,
			      struct description *out)
{
	const struct topology *t = cluster_topology(c);
	struct description_query l = {c, timeout_ns, out};
	struct clock clock;
	struct err never = {0};

	*out = DESCRIPTION_EMPTY;
	clock_start(&clock);
	for (size_t i = 0; i < t->len; i++)
		*GROW(out->nodes, out->n_nodes) = described_node_init(t, &t->nodes[i]);
	(void)parallel(2, description_query_side, NULL, &l, &never);
	out->took_ns = clock_now(&clock);
}
