#include "cli/help/cluster_json.h"

#include "base/mem.h"
#include "runner/report/render/json_table.h"

struct listed_node {
	int32_t id; /* -1: another service */
	const char *name, *roles;
	char *address;
};

static const struct json_row listed_node_rows[] = {
	{"id", VALUE_KNOWN(struct listed_node, id),
	 "null: a service that is no Kafka node"},
	{"name", VALUE_AT(struct listed_node, name),
	 "name of the Compose service; also a selector"},
	{"roles", VALUE_OR_NULL(struct listed_node, roles), "as in process.roles"},
	{"address", VALUE_OR_NULL(struct listed_node, address),
	 "HOST:PORT for clients; null: it is no broker"},
	JSON_ROW_END,
};
static const struct json_table listed_node_table = {.name = "node",
						    .rows = listed_node_rows};
static const struct json_table *const listed_objects[] = {&listed_node_table, NULL};

struct cluster_result {
	const char *project, *bootstrap;
	struct done_action action;
	struct listed_node *nodes;
	size_t n_nodes;
};

#define RESULT(member) VALUE_AT(struct cluster_result, member)
#define RESULT_NODES   VALUE_LIST(struct cluster_result, nodes, n_nodes, &listed_node_table)
static const struct json_row started_cluster_rows[] = {
	{"project", RESULT(project), "for --project of other commands"},
	{"bootstrap_servers", RESULT(bootstrap),
	 "the addresses of all brokers, with commas"},
	{"nodes", RESULT_NODES, NULL},
	JSON_ROW_END,
};
const struct json_table started_cluster_table = {
	.name = "up", .rows = started_cluster_rows, .objects = listed_objects};

static const struct json_row done_action_rows[] = {
	{"project", RESULT(project), NULL},
	{"action", RESULT(action.name), NULL},
	{"nodes", RESULT_NODES, "the nodes and services that the action changed"},
	{"text", RESULT(action.text), "text for people: what was done"},
	{"proof", RESULT(action.proof), "text for people: how the effect was confirmed"},
	JSON_ROW_END,
};
const struct json_table done_action_table = {
	.name = "do", .rows = done_action_rows, .objects = listed_objects};

const char *node_roles(const struct node *n)
{
	if ((n->roles & ROLE_BROKER) && (n->roles & ROLE_CONTROLLER))
		return "broker,controller";
	return n->roles & ROLE_BROKER ? "broker" : "controller";
}

static void cluster_result_add(struct cluster_result *r, const struct node *n)
{
	bool is_kafka = !is_aux_service(n->id);

	*GROW(r->nodes, r->n_nodes) = (struct listed_node){
		.id = is_kafka ? n->id : -1,
		.name = n->name,
		.roles = is_kafka ? node_roles(n) : NULL,
		.address = n->broker.host
				   ? xasprintf("%s:%d", n->broker.host, n->broker.port)
				   : NULL};
}

/* Releases `r`. */
static void cluster_result_dump(struct cluster_result *r, const struct json_table *table,
				struct strbuf *out)
{
	json_t *object = json_table_object(table, r, NULL);
	char *line = json_dumps(object, JSON_COMPACT);

	strbuf_addf(out, "%s\n", line);
	free(line);
	json_decref(object);
	for (size_t i = 0; i < r->n_nodes; i++)
		free(r->nodes[i].address);
	free(r->nodes);
}

void started_cluster_json(const struct topology *t, struct strbuf *out)
{
	char *bootstrap = topology_bootstrap(t);
	struct cluster_result r = {.project = t->project, .bootstrap = bootstrap};

	for (size_t i = 0; i < t->len; i++)
		cluster_result_add(&r, &t->nodes[i]);
	cluster_result_dump(&r, &started_cluster_table, out);
	free(bootstrap);
}

void done_action_json(const struct done_action *a, struct strbuf *out)
{
	struct cluster_result r = {.project = a->topology->project, .action = *a};
	const struct node *n;

	for (size_t i = 0; (n = topology_each(a->topology, i)); i++)
		if (ids_has(a->nodes, n->id))
			cluster_result_add(&r, n);
	cluster_result_dump(&r, &done_action_table, out);
}
