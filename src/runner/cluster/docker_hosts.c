/*
 * docker_hosts.c - the network between nodes on different hosts: an overlay network; without one, the hosts' own. There
 * each node needs its own ports, and finds the others by names that stand for the hosts' addresses.
 */
#include <arpa/inet.h>

#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/kafka_node.h"
#include "compose/nodes/settings.h"
#include "runner/cluster/docker_up.h"

/* Voters may be named by all of these. */
static void service_host_entries(const struct service *s, struct text_list *out)
{
	text_list_add_once(out, s->name);
	text_list_add_once(out, s->spec.hostname);
	text_list_add_once(out, s->container);
	text_list_add_once(out, s->own_name);
	for (size_t i = 0; i < s->n_networks; i++)
		for (size_t k = 0; k < s->networks[i].aliases.len; k++)
			text_list_add_once(out, s->networks[i].aliases.items[k]);
}

/* Each as "name:address", for /etc/hosts. */
static void add_names_at(const struct service *s, const char *address,
			 struct text_list *lines)
{
	struct text_list names = {0};

	service_host_entries(s, &names);
	for (size_t i = 0; i < names.len; i++) {
		char *line = xasprintf("%s:%s", names.items[i], address);

		text_list_add_once(lines, line);
		free(line);
	}
	text_list_release(&names);
}

/* Names in /etc/hosts stand for addresses, not for other names. */
static int check_addresses(const struct hosts *h, struct err *e)
{
	struct in6_addr a;

	for (size_t i = 0; i < h->len; i++)
		if (inet_pton(AF_INET, h->at[i].address, &a) != 1 &&
		    inet_pton(AF_INET6, h->at[i].address, &a) != 1)
			return err_set(
				e, CODE_HOST_NETWORK,
				"without an overlay network nodes find each other by their "
				"hosts' addresses, and that of host '%s' is the name '%s': "
				"write its IP address",
				h->at[i].name, h->at[i].address);
	return 0;
}

/* Where a node listens there, by its settings. */
static int service_read_listeners(const struct service *s, struct listeners *out,
				  struct err *e)
{
	struct kafka_node n = {0};
	int rc = kafka_node_read(s, true, &n, NULL);

	*out = n.listeners;
	n.listeners = (struct listeners){0};
	kafka_node_release(&n);
	return rc > 0 ? 0
		      : err_set(e, CODE_HOST_NETWORK,
				"the listeners of service '%s' cannot be read", s->name);
}

static int check_ports(const struct service *s, const struct listeners *mine,
		       const struct service *other, struct err *e)
{
	struct listeners its;
	int rc = service_read_listeners(other, &its, e);

	for (size_t i = 0; rc == 0 && i < mine->len; i++)
		for (size_t k = 0; rc == 0 && k < its.len; k++)
			if (mine->items[i].port == its.items[k].port)
				rc = err_set(
					e, CODE_HOST_NETWORK,
					"'%s' and '%s' are on one host and both listen on port "
					"%d: in the host's own network each needs ports of "
					"its own; give them other ports, or join the Docker daemons "
					"to a swarm (docs/guides/hosts.md)",
					s->name, other->name, mine->items[i].port);
	listeners_release(&its);
	return rc;
}

/* Does the port end here, instead of being part of a longer number? */
static bool ends_port(char c)
{
	return c < '0' || c > '9';
}

/* Does the name begin here, instead of being the end of a longer one? */
static bool address_begins_at(const char *list, const char *p)
{
	return p == list || strchr("@/, ", p[-1]);
}

/* Every "WHAT:from" in the variable's value becomes "WHAT:to". */
static void renumber(struct env_var *v, const char *what, unsigned from, unsigned to)
{
	char *old = xasprintf("%s:%u", what, from);
	struct strbuf out = STRBUF_INIT;
	size_t n = strlen(old);

	for (const char *p = v ? v->value : ""; *p;) {
		bool is_it = str_starts(p, old) && ends_port(p[n]) &&
			     (!*what || address_begins_at(v->value, p));

		if (is_it)
			strbuf_addf(&out, "%s:%u", what, to);
		else
			strbuf_addch(&out, *p);
		p += is_it ? n : 1;
	}
	if (v) {
		free(v->value);
		v->value = strbuf_detach(&out);
	}
	strbuf_release(&out);
	free(old);
}

/* In the lists of every node, for each name of this one. */
static void renumber_for_all(struct startup *u, const struct service *own, unsigned from,
			     unsigned to)
{
	static const char *const lists[] = {"controller.quorum.voters",
					    "controller.quorum.bootstrap.servers",
					    "advertised.listeners"};
	const struct topology *t = &u->cluster->base.topology;
	struct text_list names = {0};

	service_host_entries(own, &names);
	for (size_t i = 0; i < t->len; i++)
		for (size_t k = 0; k < ARRAY_LEN(lists); k++)
			for (size_t n = 0; n < names.len; n++)
				renumber(
					service_setting(compose_service(u->compose,
									t->nodes[i].name),
							lists[k]),
					names.items[n], from, to);
	text_list_release(&names);
}

static void renumber_listens(struct listens *l, int from, int to)
{
	l->clients = l->clients == from ? to : l->clients;
	l->replication = l->replication == from ? to : l->replication;
	l->controller = l->controller == from ? to : l->controller;
}

/* The node listens on its published port, and advertises it to the others. */
static void listen_as_published(struct startup *u, struct node *n, struct port_map *p)
{
	struct service *own = compose_service(u->compose, n->name);
	unsigned from = p->container_port, to = p->host_port;

	renumber(service_setting(own, "listeners"), "", from, to);
	renumber_for_all(u, own, from, to);
	renumber_listens(&n->listens, (int)from, (int)to);
	p->container_port = p->host_port;
}

static void node_listen_on_published(struct startup *u, struct node *n)
{
	struct service *s = compose_service(u->compose, n->name);

	for (size_t i = 0; i < s->spec.n_ports; i++)
		if (s->spec.ports[i].is_published &&
		    s->spec.ports[i].host_port != s->spec.ports[i].container_port)
			listen_as_published(u, n, &s->spec.ports[i]);
}

static int check_service(struct startup *u, struct service *s, struct err *e)
{
	const struct topology *t = &u->cluster->base.topology;
	struct listeners mine;
	int rc = service_read_listeners(s, &mine, e);

	for (size_t i = 0; rc == 0 && i < t->len; i++) {
		const struct service *other = compose_service(u->compose,
							      t->nodes[i].name);

		if (other > s && other->host == s->host)
			rc = check_ports(s, &mine, other, e);
	}
	listeners_release(&mine);
	return rc;
}

static void service_use_host_network(struct service *s, const struct text_list *names)
{
	free(s->spec.network_mode);
	s->spec.network_mode = xstrdup("host");
	service_leave_networks(s);
	container_spec_drop_ports(&s->spec);
	for (size_t i = 0; i < names->len; i++)
		text_list_add(&s->spec.extra_hosts, names->items[i]);
}

/* Other services, too: their network is not created, and they find nodes by the hosts' addresses. */
static void startup_move_to_host_network(struct startup *u)
{
	const struct topology *t = &u->cluster->base.topology;
	struct text_list names = {0};

	for (size_t i = 0; i < t->len; i++)
		add_names_at(compose_service(u->compose, t->nodes[i].name),
			     topology_host(t, &t->nodes[i])->address, &names);
	for (size_t i = 0; i < u->compose->n_services; i++) {
		struct service *s = &u->compose->services[i];

		if (s->n_networks || topology_by_name(t, s->name))
			service_use_host_network(s, &names);
	}
	text_list_release(&names);
	for (size_t i = 0; i < u->compose->n_networks; i++)
		u->compose->networks[i].is_used = false;
}

int startup_use_host_network(struct startup *u, struct err *e)
{
	struct topology *t = &u->cluster->base.topology;

	if (check_addresses(&t->hosts, e) < 0)
		return -1;
	for (size_t i = 0; i < t->len; i++)
		node_listen_on_published(u, &t->nodes[i]);
	for (size_t i = 0; i < t->len; i++)
		if (check_service(u, compose_service(u->compose, t->nodes[i].name), e) <
		    0)
			return -1;
	startup_move_to_host_network(u);
	return 0;
}

/* ---- an overlay network, or that of the hosts ---- */

/* An engine, and its part in a swarm, as far as it matters here. */
struct membership {
	bool is_member;
	bool is_manager;
	char *swarm;   /* its id; "" on workers, which do not have it */
	char *address; /* where the other members reach it; "" outside of a swarm */
	char *engine;  /* its id and the name of its machine; NULL: unknown */
};

static int membership_read(struct engine *en, struct membership *out, struct err *e)
{
	struct engine_info info = {0};
	const struct engine_swarm *s = &info.swarm;

	if (engine_info(en, &info, e) < 0)
		return -1;
	*out = (struct membership){.is_member = strcmp(s->state, "active") == 0,
				   .is_manager = s->is_manager,
				   .swarm = xstrdup(s->cluster_id),
				   .address = xstrdup(s->node_addr)};
	if (*info.id && *info.host_name)
		out->engine = xasprintf("%s, %s", info.id, info.host_name);
	engine_info_release(&info);
	return 0;
}

static void members_free(struct membership *m, size_t n)
{
	for (size_t i = 0; m && i < n; i++) {
		FREE_TEXTS(m[i].swarm, m[i].address, m[i].engine);
	}
	free(m);
}

static const struct host *host_at(const struct startup *u, size_t i)
{
	return &u->cluster->engines.hosts.at[i];
}

/* Two addresses may lead to one engine. The loss of its machine would then be the loss of two hosts, without any message. */
static int check_apart(const struct startup *u, const struct membership *m, struct err *e)
{
	for (size_t i = 0; i < u->n_engines; i++)
		for (size_t k = 0; k < i; k++)
			if (m[i].engine && m[k].engine &&
			    strcmp(m[i].engine, m[k].engine) == 0)
				return err_set(
					e, CODE_HOST_ENTRY,
					"hosts '%s' and '%s' have one and the same Docker daemon (%s): "
					"each needs one of its own; machines copied from one "
					"image need another id and name, see docs/guides/hosts.md",
					host_at(u, k)->name, host_at(u, i)->name,
					m[i].engine);
	return 0;
}

/* As the engines. Caller frees. NULL on failure. */
static struct membership *membership_read_all(const struct startup *u, struct err *e)
{
	struct membership *m = xcalloc(u->n_engines, sizeof(*m));

	for (size_t i = 0; i < u->n_engines; i++)
		if (membership_read(u->engines[i], &m[i], e) < 0) {
			(void)engines_wrap_error(&u->cluster->engines, i, e);
			members_free(m, u->n_engines);
			return NULL;
		}
	return m;
}

/* The search for a swarm that all engines are in. */
struct search {
	const char *swarm;  /* the id reported by the first manager; NULL: none yet */
	size_t manager;     /* the first one; as many as engines: none yet */
	struct strbuf *why; /* hosts that are not in it */
};

static void swarm_search_add_engine(struct search *s, const struct membership *m,
				    size_t i, const char *host)
{
	const char *semicolon = s->why->len ? "; " : "";

	if (!m->is_member)
		strbuf_addf(s->why, "%sthe Docker daemon of host '%s' is in no swarm",
			    semicolon, host);
	else if (s->swarm && *m->swarm && strcmp(s->swarm, m->swarm) != 0)
		strbuf_addf(s->why,
			    "%sthe Docker daemon of host '%s' is in another swarm",
			    semicolon, host);
	if (m->is_manager && i < s->manager)
		s->manager = i;
	if (!s->swarm && *m->swarm)
		s->swarm = m->swarm;
}

/* Are all in a swarm? Then `manager` makes its networks. If not, `why` names those that are not. */
static bool find_swarm(struct startup *u, const struct membership *m, struct strbuf *why)
{
	struct search s = {.manager = u->n_engines, .why = why};

	for (size_t i = 0; i < u->n_engines; i++)
		swarm_search_add_engine(&s, &m[i], i, host_at(u, i)->name);
	if (why->len == 0 && s.manager == u->n_engines)
		strbuf_addstr(
			why,
			"no host's Docker daemon is a manager of the swarm, and only a "
			"manager makes networks");
	u->manager = s.manager < u->n_engines ? s.manager : 0;
	return why->len == 0;
}

/* One network for all hosts instead of one on each. */
static int make_overlays(struct startup *u, struct err *e)
{
	struct compose *c = u->compose;

	for (size_t i = 0; i < c->n_networks; i++) {
		struct resource *r = &c->networks[i];

		if (r->driver && strcmp(r->driver, "bridge") != 0 &&
		    strcmp(r->driver, "overlay") != 0)
			return err_set(
				e, CODE_HOST_NETWORK,
				"network '%s' has the driver '%s', which reaches no other "
				"host: leave 'driver' out, or say overlay",
				r->key, r->driver);
		free(r->driver);
		r->driver = xstrdup("overlay");
		r->is_attachable = true;
	}
	return 0;
}

/* Adds the address of `s` to /etc/hosts of all nodes. */
static void service_add_host_entries(struct startup *u, const struct service *s)
{
	const struct topology *t = &u->cluster->base.topology;
	const struct service_network *in = s->n_networks ? &s->networks[0] : NULL;
	const struct resource *net = in ? compose_network(u->compose, in->key) : NULL;
	char *address = net ? fixed_address(u->compose, s, in, net) : NULL;

	for (size_t i = 0; address && i < t->len; i++)
		add_names_at(
			s, address,
			&compose_service(u->compose, t->nodes[i].name)->spec.extra_hosts);
	free(address);
}

/*
 * Names in an overlay network are those of the engines that run: with an engine its containers' names go, on
 * other hosts some seconds later, though the nodes go on. A machine's name does not depend on its Docker engine.
 */
void startup_add_host_names(struct startup *u)
{
	const struct topology *t = &u->cluster->base.topology;

	for (size_t i = 0; u->n_engines > 1 && i < t->len; i++)
		service_add_host_entries(u,
					 compose_service(u->compose, t->nodes[i].name));
}

static int host_network_choose(struct startup *u, const struct membership *m,
			       struct err *e)
{
	enum host_network wanted = u->cluster->engines.hosts.network;
	struct strbuf why = STRBUF_INIT;
	int rc;

	if (wanted == HOST_NETWORK_HOST)
		return startup_use_host_network(u, e);
	if (find_swarm(u, m, &why))
		rc = make_overlays(u, e);
	else if (wanted == HOST_NETWORK_OVERLAY)
		rc = err_set(
			e, CODE_NO_OVERLAY,
			"there is no overlay network for these hosts: %s; 'docker swarm init' "
			"and 'docker swarm join' make one, see docs/guides/hosts.md",
			strbuf_text(&why));
	else
		rc = startup_use_host_network(u, e);
	strbuf_release(&why);
	return rc;
}

int startup_choose_network(struct startup *u, struct err *e)
{
	struct membership *m;
	int rc;

	if (u->n_engines == 1 && u->cluster->engines.hosts.network != HOST_NETWORK_HOST)
		return 0;
	m = membership_read_all(u, e);
	rc = m ? check_apart(u, m, e) : -1;
	if (rc == 0)
		rc = host_network_choose(u, m, e);
	text_list_release(&u->members);
	for (size_t i = 0; rc == 0 && i < u->n_engines; i++)
		text_list_add(&u->members, m[i].address);
	members_free(m, u->n_engines);
	return rc;
}

/* Two machines cannot reach each other if the address of one is in the subnet of the overlay network. */
int startup_check_subnet(const struct startup *u, const struct resource *r, struct err *e)
{
	const char *subnet = r->pinned ? r->pinned : r->subnet;

	for (size_t i = 0; subnet && i < u->members.len; i++) {
		const char *address = host_at(u, i)->address;

		if (!address_is_in(subnet, address))
			address = u->members.items[i];
		if (address_is_in(subnet, address))
			return err_set(
				e, CODE_HOST_NETWORK,
				"network '%s' has the subnet %s, in which host '%s' itself "
				"is (%s), so that containers would not reach the hosts: give "
				"it another one in the Compose file, as in "
				"'ipam: {config: [{subnet: 10.77.0.0/24}]}'",
				r->name, subnet, host_at(u, i)->name, address);
	}
	return 0;
}
