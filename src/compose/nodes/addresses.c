#include "compose/nodes/addresses.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/port_reservation.h"

/* The published row of a port inside the container, or NULL. */
static const struct port_map *published(const struct kafka_node *n, int port)
{
	const struct container_spec *spec = &n->service->spec;

	for (size_t i = 0; i < spec->n_ports; i++)
		if (spec->ports[i].is_published &&
		    spec->ports[i].container_port == port &&
		    strcmp(spec->ports[i].protocol, "tcp") == 0)
			return &spec->ports[i];
	return NULL;
}

/* Where a cluster that is there was placed; NULL: there are no hosts, or they are not chosen yet. */
static const struct host *node_set_node_host(const struct node_set *set,
					     const struct kafka_node *n)
{
	const struct hosts *hosts = &set->compose->topology.hosts;

	return hosts->len ? &hosts->at[n->service->host] : NULL;
}

/* Only a Compose file can still be changed; containers that are there are as they are. */
static bool is_from_file(const struct kafka_node *n)
{
	return n->service->map != NULL;
}

/* In its host's own network nothing is published: it listens there itself. */
static bool is_in_hosts_network(const struct kafka_node *n)
{
	for (size_t i = 0; i < n->service->n_networks; i++)
		if (strcmp(n->service->networks[i].key, "host") == 0)
			return true;
	return service_is_on_host(n->service);
}

/* Where the container itself is, for a cluster that others started; NULL: not to be reached. */
static const char *own_address(const struct node_set *set, const struct kafka_node *n)
{
	const struct service *s = n->service;

	for (size_t i = 0; set->compose->is_near && i < s->n_networks; i++)
		if (s->networks[i].ipv4)
			return s->networks[i].ipv4;
	return NULL;
}

/* ---- which listener clients use ---- */

/* The port that a listener has in the container. */
static int bound_port(const struct kafka_node *n, const struct listener *advertised)
{
	const struct listener *bound = listeners_find(&n->listeners, advertised->name);

	return bound ? bound->port : advertised->port;
}

static bool is_reachable(const struct node_set *set, const struct kafka_node *n,
			 const struct listener *l)
{
	const struct port_map *p = published(n, bound_port(n, l));

	return is_from_file(n) || (p && p->host_port) || own_address(set, n) ||
	       is_in_hosts_network(n);
}

/* A broker that advertises no host advertises its container's host name. */
static const char *listener_advertised_host(const struct kafka_node *n,
					    const struct listener *l)
{
	if (*l->host && strcmp(l->host, "0.0.0.0") != 0)
		return l->host;
	return n->service->spec.hostname ? n->service->spec.hostname : n->service->name;
}

/* Another broker that advertises the same address, so that clients cannot distinguish them; or NULL. */
static const struct kafka_node *find_same_address(const struct node_set *set,
						  const struct kafka_node *n,
						  const struct listener *l)
{
	for (const struct kafka_node *other = set->nodes; other < set->nodes + set->len;
	     other++) {
		const struct listener *its = listeners_find(&other->advertised, l->name);

		if (other != n && (other->roles & ROLE_BROKER) && its &&
		    its->port == l->port &&
		    strcmp(listener_advertised_host(other, its),
			   listener_advertised_host(n, l)) == 0)
			return other;
	}
	return NULL;
}

/*
 * How little a listener suits clients; less is better. The protocol that the user's client
 * configuration names comes first, else a plain one. Next to count is whether
 * the file itself made it for clients outside, so that replication keeps a listener of its own, which
 * faults can distinguish by its port.
 */
enum {
	COST_WEAKER_PROTOCOL = 200, /* is refused later, with its name */
	COST_OTHER_PROTOCOL = 100,
	COST_NOT_PUBLISHED = 10,
	COST_AMONG_BROKERS = 1,
	COST_UNUSABLE = 1000,
};

static int cost_at(const struct node_set *set, const struct kafka_node *n,
		   const char *name)
{
	const struct listener *l = listeners_find(&n->advertised, name);
	enum security_protocol protocol = SECURITY_PLAINTEXT;
	enum security_protocol wanted = client_config_protocol(set->compose->client);
	int cost = 0;

	if (!l || names_has(n->controller_names, name) || !is_reachable(set, n, l) ||
	    find_same_address(set, n, l))
		return COST_UNUSABLE;
	(void)kafka_node_protocol(n, name, &protocol); /* none: another mistake */
	if (security_is_weaker(protocol, wanted))
		cost += COST_WEAKER_PROTOCOL;
	if (protocol != wanted)
		cost += COST_OTHER_PROTOCOL;
	if (!published(n, bound_port(n, l)))
		cost += COST_NOT_PUBLISHED;
	if (kafka_node_listens(n).replication == bound_port(n, l))
		cost += COST_AMONG_BROKERS;
	return cost;
}

/* The answers to a client name the other brokers by the same listener, so all must have it. */
static int cost_of(const struct node_set *set, const char *name)
{
	int worst = 0;

	for (const struct kafka_node *n = set->nodes; n < set->nodes + set->len; n++) {
		int cost = n->roles & ROLE_BROKER ? cost_at(set, n, name) : 0;

		worst = cost > worst ? cost : worst;
	}
	return worst;
}

void node_set_choose_listener(struct node_set *set)
{
	const struct kafka_node *first = set->nodes;
	int least = COST_UNUSABLE;

	while (first < set->nodes + set->len && !(first->roles & ROLE_BROKER))
		first++;
	set->client_listener = NULL;
	for (size_t i = 0; first < set->nodes + set->len && i < first->advertised.len;
	     i++) {
		int cost = cost_of(set, first->advertised.items[i].name);

		if (cost < least) {
			least = cost;
			set->client_listener = first->advertised.items[i].name;
		}
	}
}

/* ---- ports that the file leaves inside ---- */

/* A free port for a listener; 0: none is, or they are not to be chosen now. */
static uint16_t choose_port(const struct node_set *set, const struct kafka_node *n,
			    const char *listener)
{
	enum { TRIES = 10 };
	uint16_t port = 0;

	for (int i = 0; set->compose->claims && i < TRIES; i++) {
		/* No variable has a blank in its name. */
		char *name = xasprintf("%s of %s, try %d", listener, n->service->name, i);

		port = port_reservations_choose(set->compose->claims, name, 0);
		free(name);
		if (port == 0 || !compose_has_host_port(set->compose, port))
			break;
	}
	return port;
}

/* The row of a port of a service that kchaos starts; what the file does not publish is published on
 * 127.0.0.1 at a free port. */
static const struct port_map *node_set_publish_port(struct node_set *set,
						    const struct kafka_node *n,
						    const char *listener, int port)
{
	const struct port_map *p = published(n, port);
	struct service *s = compose_service(set->compose, n->service->name);
	uint16_t chosen;
	struct port_map *row;

	if ((p && p->host_port) || !is_from_file(n))
		return p;
	chosen = choose_port(set, n, listener);
	if (p) {
		row = &s->spec.ports[p - s->spec.ports];
	} else {
		struct port_map new = {.container_port = (uint16_t)port,
				       .protocol = "tcp"};

		service_add_port(s, new, "127.0.0.1", s->at);
		row = &s->spec.ports[s->spec.n_ports - 1];
		diags_report(set->diags, CODE_COMPOSE_PUBLISHED, s->at,
			     "port %d of service '%s' (listener %s) is published on "
			     "127.0.0.1, so that kchaos can reach it",
			     port, s->name, listener);
	}
	row->is_published = true;
	row->host_port = chosen;
	return row;
}

/* Where the port of a node is reached from here; `out` stays empty when it is not. */
static void reach_port(struct node_set *set, const struct kafka_node *n,
		       const char *listener, int port, struct address *out)
{
	const struct host *h = node_set_node_host(set, n);
	const struct port_map *p;

	if (is_in_hosts_network(n)) {
		out->host = xstrdup(h ? h->address : "127.0.0.1");
		out->port = port;
		return;
	}
	p = node_set_publish_port(set, n, listener, port);
	if (p) {
		/* A cluster that others started may be bound to every address. */
		bool is_any = !p->host_ip || !*p->host_ip ||
			      strcmp(p->host_ip, "0.0.0.0") == 0 ||
			      strcmp(p->host_ip, "::") == 0;

		out->host = xstrdup(h ? h->address : is_any ? "127.0.0.1" : p->host_ip);
		out->port = p->host_port;
	} else if (own_address(set, n)) {
		out->host = xstrdup(own_address(set, n));
		out->port = port;
	}
}

/* ---- brokers ---- */

static bool has_other_broker(const struct node_set *set, const struct kafka_node *n)
{
	for (size_t i = 0; i < set->len; i++)
		if (&set->nodes[i] != n && (set->nodes[i].roles & ROLE_BROKER))
			return true;
	return false;
}

/* Such brokers register, each connects to itself, and nothing is ever replicated. */
static bool check_replication(struct node_set *set, const struct kafka_node *n)
{
	const char *name = kafka_node_replication(n);
	const struct listener *l = listeners_find(&n->advertised, name);

	if (!l || !host_is_loopback(l->host) || is_in_hosts_network(n) ||
	    !has_other_broker(set, n))
		return true;
	diags_report(set->diags, CODE_KAFKA_LISTENERS,
		     kafka_node_place(n, "advertised.listeners"),
		     "brokers use listener '%s' among themselves, and service '%s' "
		     "advertises it as '%s:%d', where each container finds only itself: "
		     "nothing would be replicated. Advertise '%s:%d'",
		     name, n->service->name, l->host, l->port, n->service->name,
		     bound_port(n, l));
	return false;
}

static const struct kafka_node *find_broker_without(const struct node_set *set,
						    const char *listener)
{
	for (const struct kafka_node *n = set->nodes; n < set->nodes + set->len; n++)
		if ((n->roles & ROLE_BROKER) && !listeners_find(&n->advertised, listener))
			return n;
	return NULL;
}

static const struct listener *first_for_clients(const struct kafka_node *n)
{
	for (size_t i = 0; i < n->advertised.len; i++)
		if (!names_has(n->controller_names, n->advertised.items[i].name))
			return &n->advertised.items[i];
	return NULL;
}

/* Why no listener can be used, as far as this node is concerned. */
static void report_no_listener(struct node_set *set, const struct kafka_node *n)
{
	const struct ynode *at = kafka_node_place(n, "advertised.listeners");
	const struct listener *l = first_for_clients(n);
	const struct kafka_node *other;

	if (!l) {
		diags_report(
			set->diags, CODE_KAFKA_LISTENERS, at,
			"service '%s' advertises no listener for clients: add one to "
			"KAFKA_LISTENERS and KAFKA_ADVERTISED_LISTENERS",
			n->service->name);
		return;
	}
	other = find_broker_without(set, l->name);
	if (other) {
		diags_report(
			set->diags, CODE_KAFKA_LISTENERS, at,
			"service '%s' has listener '%s' and service '%s' has none of "
			"that name: clients follow one name from broker to broker, so "
			"give all brokers the same",
			n->service->name, l->name, other->service->name);
		return;
	}
	other = find_same_address(set, n, l);
	if (other)
		diags_report(set->diags, CODE_KAFKA_LISTENERS, at,
			     "services '%s' and '%s' both advertise '%s:%d', so clients "
			     "cannot tell them apart: advertise '%s:%d' here",
			     n->service->name, other->service->name, l->host, l->port,
			     n->service->name, bound_port(n, l));
	else if (!is_reachable(set, n, l))
		diags_report(set->diags, CODE_KAFKA_LISTENERS, at,
			     "no client listener of service '%s' is published, so no "
			     "client on this machine reaches it: add its port to 'ports'",
			     n->service->name);
}

void node_set_find_broker(struct node_set *set, struct kafka_node *n, struct node *out)
{
	const struct listener *l = set->client_listener
					   ? listeners_find(&n->advertised,
							    set->client_listener)
					   : NULL;

	if (!check_replication(set, n))
		return;
	if (!l) {
		report_no_listener(set, n);
		return;
	}
	reach_port(set, n, l->name, bound_port(n, l), &out->broker);
	if (!out->broker.host)
		return;
	out->broker.advertised_host = xstrdup(listener_advertised_host(n, l));
	out->broker.advertised_port = l->port;
	(void)kafka_node_protocol(n, l->name, &out->broker.protocol); /* asked before */
	out->listens.clients = bound_port(n, l);
}

/* ---- controllers ---- */

void node_set_find_controller(struct node_set *set, struct kafka_node *n,
			      struct node *out)
{
	const struct listener *l = kafka_node_controller(n);

	if (!l) {
		diags_report(set->diags, CODE_KAFKA_LISTENERS,
			     kafka_node_place(n, "controller.listener.names"),
			     "service '%s' is a controller, but none of its listeners is "
			     "among KAFKA_CONTROLLER_LISTENER_NAMES",
			     n->service->name);
		return;
	}
	reach_port(set, n, l->name, l->port, &out->controller);
	if (!out->controller.host)
		return;
	out->controller.advertised_host = xstrdup(n->service->name);
	out->controller.advertised_port = l->port;
	(void)kafka_node_protocol(n, l->name,
				  &out->controller.protocol); /* unknown: PLAINTEXT */
}
