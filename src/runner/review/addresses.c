/* addresses.c - follows each advertised address as its clients would, from the network or from the host. */
#include "base/str.h"
#include "runner/review/reviewer.h"

/* One advertised listener of one broker. */
struct advertised {
	struct reviewer *review;
	const struct kafka_node *node;
	const struct listener *listener;
	/* in the container */
	int bound_port;
	/* Of all brokers: how many there are, have this listener, and advertise it by their own name or as loopback. */
	size_t brokers, having, by_name, as_loopback;
};

/* A row of `ports`. */
struct publication {
	const struct service *service;
	const struct port_map *port;
	const struct ynode *at;
};

/* A port of 0 matches any. Without a service: there is none. */
static struct publication service_find_publication(const struct service *s, int host_port,
						   int container_port)
{
	for (size_t i = 0; i < s->spec.n_ports; i++) {
		const struct port_map *p = &s->spec.ports[i];

		if (p->host_port && str_is(p->protocol, "tcp") &&
		    (!host_port || p->host_port == host_port) &&
		    (!container_port || p->container_port == container_port))
			return (struct publication){s, p, s->port_origins[i].at};
	}
	return (struct publication){};
}

static struct publication advertised_find_publication(const struct advertised *a)
{
	const struct compose *c = a->review->compose;
	struct publication p = service_find_publication(a->node->service,
							a->listener->port, 0);

	for (size_t i = 0; !p.service && i < c->n_services; i++)
		p = service_find_publication(&c->services[i], a->listener->port, 0);
	return p;
}

/* ---- findings ---- */

static bool advertised_is_for_replication(const struct advertised *a)
{
	return a->brokers > 1 &&
	       str_is(a->listener->name, kafka_node_replication(a->node));
}

/* The line of advertised.listeners with another address for this listener. Caller frees. */
static char *advertised_spell(const struct advertised *a, const char *host, int port)
{
	const struct listeners *all = &a->node->advertised;
	SCOPED(strbuf_release) struct strbuf list = STRBUF_INIT;

	for (const struct listener *l = all->items; l < all->items + all->len; l++) {
		strbuf_addf(&list, "%s%s://", list.len ? "," : "", l->name);
		if (l == a->listener)
			strbuf_addf(&list, "%s:%d", host, port);
		else
			strbuf_addf(&list, "%s:%d", l->host, l->port);
	}
	return node_spell_fix(a->node, "advertised.listeners", "%s", strbuf_text(&list));
}

static struct draft_finding advertised_draft(const struct advertised *a)
{
	return (struct draft_finding){
		.rule = REVIEW_ADVERTISED_ADDRESS,
		.level = advertised_is_for_replication(a) ? LEVEL_FATAL : LEVEL_BROKEN,
		.at = kafka_node_place(a->node, "advertised.listeners"),
	};
}

static struct draft_finding advertised_draft_inside(const struct advertised *a)
{
	struct draft_finding draft = advertised_draft(a);

	draft.fix = advertised_spell(a, a->node->service->name, a->bound_port);
	return draft;
}

static struct draft_finding advertised_draft_outside(const struct advertised *a,
						     const char *host)
{
	struct publication own = service_find_publication(a->node->service, 0,
							  a->bound_port);
	struct draft_finding draft = advertised_draft(a);

	if (own.service)
		draft.fix = advertised_spell(a, host, own.port->host_port);
	else if (advertised_find_publication(a).service)
		draft.fix = xasprintf(
			"publish port %d at a free port of the host, and advertise that one",
			a->bound_port);
	else
		draft.fix = xasprintf("add \"%d:%d\" to its ports", a->listener->port,
				      a->bound_port);
	return draft;
}

PRINTF_LIKE(3, 4)
static void advertised_report(const struct advertised *a, struct draft_finding draft,
			      const char *fmt, ...)
{
	SCOPED(strbuf_release) struct strbuf problem = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&problem, fmt, ap);
	va_end(ap);
	review_report(a->review, draft, "%s advertises %s as %s:%d, %s, so %s",
		      a->node->service->name, a->listener->name, a->listener->host,
		      a->listener->port, strbuf_text(&problem),
		      advertised_is_for_replication(a)
			      ? "no broker can replicate from it"
			      : "clients cannot reach its partitions");
}

/* ---- from the host ---- */

static bool listener_is_published_anywhere(const struct advertised *a)
{
	FOR_EACH_NODE (n, a->review) {
		const struct listener *bound = listeners_find(&n->listeners,
							      a->listener->name);

		if (bound && service_find_publication(n->service, 0, bound->port).service)
			return true;
	}
	return false;
}

static void advertised_check_unpublished(const struct advertised *a)
{
	struct publication own = service_find_publication(a->node->service, 0,
							  a->bound_port);

	/* The tools in the container of a single broker can use it. */
	if (a->brokers == 1 && !own.service)
		return;

	struct draft_finding draft = advertised_draft_outside(a, a->listener->host);

	draft.other = own.at;
	if (!listener_is_published_anywhere(a))
		draft.level = LEVEL_RISK;
	advertised_report(a, draft, "where nothing is published");
}

/* `is_this_machine`: otherwise a router or a proxy may lie between the address and the published ports. */
static void advertised_check_from_host(const struct advertised *a, bool is_this_machine)
{
	struct publication found = advertised_find_publication(a);

	if (!found.service) {
		if (is_this_machine)
			advertised_check_unpublished(a);
		return;
	}
	if (!found.service->is_kafka || (found.service == a->node->service &&
					 found.port->container_port == a->bound_port))
		return;

	struct draft_finding draft = advertised_draft_outside(a, a->listener->host);

	if (found.service != a->node->service) {
		advertised_report(a, draft, "which leads to %s", found.service->name);
		return;
	}
	free(draft.fix);
	draft.fix = xasprintf("publish \"%d:%d\"", a->listener->port, a->bound_port);
	draft.other = node_written_at(a->node, "listeners");
	draft.at = found.at;
	advertised_report(a, draft, "which leads to its port %d and not to %d",
			  found.port->container_port, a->bound_port);
}

/* ---- from the network ---- */

static bool node_serves_clients_at(const struct kafka_node *n, int port)
{
	const struct listens ports = kafka_node_listens(n);

	for (size_t i = 0; i < ports.n_client_ports; i++)
		if (ports.client_ports[i].port == port)
			return true;
	return false;
}

/* An entry in the host's /etc/hosts makes a node's name work there. */
static bool advertised_is_published(const struct advertised *a)
{
	return !advertised_is_for_replication(a) &&
	       service_find_publication(a->node->service, a->listener->port,
					a->bound_port)
		       .service;
}

static void advertised_check_own_name(const struct advertised *a)
{
	if (2 * a->as_loopback > a->having) {
		advertised_report(a, advertised_draft_outside(a, "localhost"),
				  "a name that the host does not know");
		return;
	}
	if (node_serves_clients_at(a->node, a->listener->port) ||
	    advertised_is_published(a))
		return;

	struct draft_finding draft = advertised_draft_inside(a);

	draft.other = node_written_at(a->node, "listeners");
	advertised_report(a, draft, "but listens on port %d", a->bound_port);
}

/* The file does not show what else is in an external network. */
static bool service_may_know_name(const struct compose *c, const struct service *s,
				  const char *host)
{
	for (size_t i = 0; i < s->n_networks; i++) {
		const struct resource *network = compose_network(c, s->networks[i].key);

		if (network && network->is_external)
			return true;
	}
	return words_mention(&s->spec.extra_hosts, host) ||
	       words_mention(&s->links, host);
}

static void advertised_check_other_name(const struct advertised *a)
{
	const struct compose *c = a->review->compose;
	const char *host = a->listener->host;

	for (const struct service *s = c->services; s < c->services + c->n_services;
	     s++) {
		if (!service_is_found_as(s, host))
			continue;
		/* Another kind of service may be a proxy. */
		if (s->is_kafka)
			advertised_report(a, advertised_draft_inside(a),
					  "which leads to %s", s->name);
		return;
	}
	if (str_is(host, "host.docker.internal"))
		advertised_check_from_host(a, true);
	else if (strpbrk(host, ".:") ||
		 service_may_know_name(c, a->node->service, host) ||
		 service_is_on_host(a->node->service))
		advertised_check_from_host(a, false);
	else if (a->by_name || !service_find_publication(a->node->service,
							 a->listener->port, a->bound_port)
					.service)
		advertised_report(a, advertised_draft_inside(a),
				  "a name that no service has");
}

/* ---- all brokers together ---- */

static const struct kafka_node *advertised_find_twin(const struct advertised *a)
{
	for (const struct kafka_node *n = a->review->set.nodes; n < a->node; n++) {
		const struct listener *its = listeners_find(&n->advertised,
							    a->listener->name);

		if (n->roles & ROLE_BROKER && its && its->port == a->listener->port &&
		    str_is(its->host, a->listener->host) &&
		    (service_is_found_as(n->service, its->host) ||
		     !service_is_found_as(a->node->service, its->host)))
			return n;
	}
	return nullptr;
}

static void advertised_check(const struct advertised *a)
{
	const char *host = a->listener->host;
	const struct kafka_node *twin = advertised_find_twin(a);

	if (host_is_loopback(host) && 2 * a->by_name > a->having &&
	    !service_is_on_host(a->node->service))
		advertised_report(a, advertised_draft_inside(a),
				  "where a container finds only itself");
	else if (host_is_loopback(host))
		advertised_check_from_host(a, true);
	else if (twin && a->by_name)
		advertised_report(a, advertised_draft_inside(a), "as %s does",
				  twin->service->name);
	else if (twin)
		advertised_report(a, advertised_draft_outside(a, host), "as %s does",
				  twin->service->name);
	else if (service_is_found_as(a->node->service, host))
		advertised_check_own_name(a);
	else
		advertised_check_other_name(a);
}

static struct advertised advertised_of(struct reviewer *r, const struct kafka_node *node,
				       const struct listener *listener, int bound_port)
{
	struct advertised a = {.review = r,
			       .node = node,
			       .listener = listener,
			       .bound_port = bound_port};

	FOR_EACH_NODE (n, r) {
		const struct listener *its = listeners_find(&n->advertised,
							    listener->name);

		if (!(n->roles & ROLE_BROKER))
			continue;
		a.brokers++;
		if (!its)
			continue;
		a.having++;
		if (host_is_loopback(its->host))
			a.as_loopback++;
		else if (service_is_found_as(n->service, its->host))
			a.by_name++;
	}
	return a;
}

/* Clients follow one listener from broker to broker. One that only few brokers have is meant for something else. */
static void advertised_check_others_have(const struct advertised *a)
{
	FOR_EACH_NODE (n, a->review) {
		SCOPED(text_free) char *name = node_spell_name(n, "advertised.listeners");

		if (n->roles & ROLE_BROKER && 2 * a->having > a->brokers &&
		    node_shows_listeners(n) &&
		    !listeners_find(&n->advertised, a->listener->name))
			review_report(
				a->review,
				(struct draft_finding){
					.rule = REVIEW_ADVERTISED_ADDRESS,
					.level = LEVEL_BROKEN,
					.at = kafka_node_place(n, "advertised.listeners"),
					.fix = xasprintf("add it to %s", name)},
				"%s does not advertise %s as the other brokers do, so clients of that listener cannot reach its partitions",
				n->service->name, a->listener->name);
	}
}

void review_addresses(struct reviewer *r)
{
	FOR_EACH_NODE (n, r) {
		if (!(n->roles & ROLE_BROKER) || !node_shows_listeners(n) ||
		    review_has_finding_at(r, kafka_node_place(n, "advertised.listeners")))
			continue;
		for (const struct listener *l = n->advertised.items;
		     l < n->advertised.items + n->advertised.len; l++) {
			const struct listener *bound = listeners_find(&n->listeners,
								      l->name);

			if (!bound || names_has(n->controller_names, l->name))
				continue;

			const struct advertised a = advertised_of(r, n, l, bound->port);

			advertised_check(&a);
			advertised_check_others_have(&a);
		}
	}
}
