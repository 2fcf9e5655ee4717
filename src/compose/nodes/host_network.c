#include "compose/nodes/host_network.h"

#include <unistd.h>

#include "base/mem.h"
#include "compose/nodes/kafka_node.h"

/* By these the nodes find each other. */
static void add_host_names(struct service *s)
{
	struct service_network *n = GROW(s->networks, s->n_networks);
	char name[256] = "";

	n->key = xstrdup("host");
	n->at = s->at;
	text_list_add(&n->aliases, "localhost");
	text_list_add(&n->aliases, "127.0.0.1");
	if (gethostname(name, sizeof(name) - 1) == 0 && *name)
		text_list_add(&n->aliases, name);
}

/* A port that is listened on there is reached as if it were published under its own number. */
static void host_network_add_port(struct service *s, uint16_t port)
{
	struct port_map p = {.container_port = port,
			     .protocol = "tcp",
			     .is_published = true,
			     .host_port = port};

	service_add_port(s, p, "127.0.0.1", s->at);
}

void service_join_host(struct service *s)
{
	struct kafka_node n = {0};

	container_spec_drop_ports(&s->spec);
	free(s->port_origins);
	s->port_origins = NULL;
	s->n_port_origins = 0;
	if (kafka_node_read(s, true, &n, NULL) > 0)
		for (size_t i = 0; i < n.listeners.len; i++)
			host_network_add_port(s, (uint16_t)n.listeners.items[i].port);
	kafka_node_release(&n);
	service_leave_networks(s);
	add_host_names(s);
}

static const struct service *host_network_find_node(const struct compose *c,
						    bool is_on_host)
{
	for (size_t i = 0; i < c->n_services; i++)
		if (c->services[i].is_kafka &&
		    service_is_on_host(&c->services[i]) == is_on_host)
			return &c->services[i];
	return NULL;
}

void check_host_network(struct compose_reader *r)
{
	struct compose *c = r->compose;
	const struct service *on_host = host_network_find_node(c, true),
			     *other = host_network_find_node(c, false);

	if (!on_host)
		return;
	if (other)
		diags_report(
			r->diags, CODE_COMPOSE_UNSUPPORTED,
			ynode_get(on_host->map, "network_mode"),
			"service '%s' is in the machine's own network and '%s' is not: "
			"nodes find each other when all are or none is",
			on_host->name, other->name);
	if (c->has_hosts)
		diags_report(
			r->diags, CODE_COMPOSE_UNSUPPORTED,
			ynode_get(on_host->map, "network_mode"),
			"'network_mode: host' is for one machine: leave it out, and write "
			"'network: host' into the hosts file");
	for (size_t i = 0; i < c->n_services; i++)
		if (c->services[i].is_kafka && service_is_on_host(&c->services[i]))
			service_join_host(&c->services[i]);
}
