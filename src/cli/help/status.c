#include "cli/help/status.h"

#include "base/mem.h"
#include "model/run/view_answers.h"
#include "runner/report/render/json_table.h"

struct status_node {
	int32_t id;
	const char *name, *host, *rack, *container;
	bool is_broker, is_controller, is_active;
	const bool *broker_responds, *controller_responds; /* NULL: no node was asked */
	int64_t lag;                                       /* -1: unknown */
	size_t leads;
	char *address;
};

static json_t *status_responds_json(UNUSED const void *context, const void *responds)
{
	const bool *b = *(const bool *const *)responds;

	return b ? json_boolean(*b) : json_null();
}

#define NODE(member)         VALUE_AT(struct status_node, member)
#define NODE_OR_NULL(member) VALUE_OR_NULL(struct status_node, member)
#define NODE_RESPONDS(member) \
	VALUE_BY(struct status_node, member, "b?", status_responds_json)
static const struct json_row status_node_rows[] = {
	{"id", NODE(id), NULL},
	{"name", NODE(name), NULL},
	{"host", NODE_OR_NULL(host), "null: the cluster runs on one Docker daemon"},
	{"rack", NODE_OR_NULL(rack), NULL},
	{"broker", NODE(is_broker), "the node has the broker role"},
	{"controller", NODE(is_controller), NULL},
	{"container", NODE(container), "running, paused, stopped, gone or unknown"},
	{"broker_answers", NODE_RESPONDS(broker_responds),
	 "null: the node does not have this role, or publishes no port for it"},
	{"controller_answers", NODE_RESPONDS(controller_responds), NULL},
	{"active", NODE(is_active), "the node is the active controller"},
	{"lag", VALUE_KNOWN(struct status_node, lag),
	 "lag of a controller behind the active one, in records; null: unknown"},
	{"leads", NODE(leads), "number of partitions that the node leads"},
	{"address", NODE_OR_NULL(address),
	 "address for clients; for a dedicated controller, the address that kchaos uses"},
	JSON_ROW_END,
};
static const struct json_table status_node_table = {.name = "node",
						    .rows = status_node_rows};

struct status_result {
	const char *project, *missing, *quorum;
	int32_t controller, epoch; /* -1: none */
	struct isr_count isr;
	struct status_node *nodes;
	size_t n_nodes;
};

#define STATUS(member)         VALUE_AT(struct status_result, member)
#define STATUS_OR_NULL(member) VALUE_OR_NULL(struct status_result, member)
#define STATUS_KNOWN(member)   VALUE_KNOWN(struct status_result, member)
static const struct json_row status_rows[] = {
	{"project", STATUS(project), NULL},
	{"missing", STATUS_OR_NULL(missing),
	 "text for people: hosts whose Docker daemon does not respond; their nodes are not listed. Null: all respond"},
	{"quorum", STATUS_OR_NULL(quorum), "static or dynamic; null: unknown"},
	{"controller", STATUS_KNOWN(controller),
	 "node id of the active controller; null: none, or not reachable"},
	{"epoch", STATUS_KNOWN(epoch), "epoch of the active controller"},
	{"in_sync", STATUS(isr.in_sync), "number of in-sync replicas of all partitions"},
	{"replicas", STATUS(isr.replicas), NULL},
	{"leaderless", STATUS(isr.leaderless), "number of partitions without a leader"},
	{"under_replicated", STATUS(isr.under_replicated),
	 "number of partitions with replicas that are not in sync"},
	{"nodes", VALUE_LIST(struct status_result, nodes, n_nodes, &status_node_table),
	 NULL},
	JSON_ROW_END,
};
static const struct json_table *const status_objects[] = {&status_node_table, NULL};
const struct json_table status_table = {
	.name = "status", .rows = status_rows, .objects = status_objects};

/* Where clients reach it; a node that is only a controller, where we do. Caller frees; NULL: nowhere. */
static char *status_address(const struct node *n)
{
	const struct address *at = n->roles & ROLE_BROKER ? &n->broker : &n->controller;

	return at->host ? xasprintf("%s:%d", at->host, at->port) : NULL;
}

static struct status_node status_node(const struct status *s, size_t i,
				      int32_t controller)
{
	const struct node *n = &s->topology->nodes[i];
	const struct host *host = topology_host(s->topology, n);
	const bool *responds = s->view->nodes[i].answers;
	bool broker = n->roles & ROLE_BROKER, votes = n->roles & ROLE_CONTROLLER;

	return (struct status_node){
		.id = n->id,
		.name = n->name,
		.host = host ? host->name : NULL,
		.rack = host ? host->rack : NULL,
		.container = s->process[i],
		.is_broker = broker,
		.is_controller = votes,
		.is_active = n->id == controller,
		.broker_responds = broker && n->broker.host ? &responds[SIDE_BROKER]
							    : NULL,
		.controller_responds =
			votes && n->controller.host ? &responds[SIDE_CONTROLLER] : NULL,
		.lag = votes ? view_voter_lag(s->view, controller, n->id) : -1,
		.leads = view_leads(s->view, n->id),
		.address = status_address(n),
	};
}

void status_json(const struct status *s, struct strbuf *out)
{
	int32_t epoch, controller = view_controller(s->view, s->now_ns, &epoch);
	enum quorum_kind quorum = s->topology->quorum;
	struct status_result r = {
		.project = s->topology->project,
		.missing = s->missing,
		.quorum = quorum == QUORUM_UNKNOWN ? NULL : quorum_kind_name(quorum),
		.controller = controller,
		.epoch = controller < 0 ? -1 : epoch,
		.isr = view_isr(s->view, NULL),
		.nodes = xcalloc(s->topology->len + 1, sizeof(*r.nodes)),
		.n_nodes = s->topology->len,
	};

	for (size_t i = 0; i < r.n_nodes; i++)
		r.nodes[i] = status_node(s, i, controller);
	value_dump(json_table_object(&status_table, &r, NULL), out);
	for (size_t i = 0; i < r.n_nodes; i++)
		free(r.nodes[i].address);
	free(r.nodes);
}
