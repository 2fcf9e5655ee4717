/*
 * docker_requirements.c - checks before the start that required images, external networks and volumes exist,
 * and that the ports are free.
 */
#include "base/mem.h"
#include "cluster/docker_up.h"
#include "compose/port_reservation.h"

/* ---- images that are built ---- */

/* Caller frees. */
static char *build_command(const struct compose *c, const struct service *s)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, "docker compose -f %s", c->path);
	for (size_t i = 0; i < c->merged.len; i++)
		strbuf_addf(&text, " -f %s", c->merged.items[i]);
	strbuf_addf(&text, " build %s", s->name);
	return strbuf_detach(&text);
}

static int service_check_built(const struct startup *u, const struct service *s,
			       struct err *e)
{
	int found = image_is_here(startup_engine(u, s), s->spec.image, e);
	char *command;

	if (found != 0)
		return found < 0 ? -1 : 0;
	command = build_command(u->compose, s);
	(void)err_set(e, CODE_IMAGE_MISSING,
		      "image '%s' of service '%s' is not built yet: '%s' does it; to use "
		      "another one, name it with 'image'",
		      s->spec.image, s->name, command);
	free(command);
	return -1;
}

int startup_check_built(const struct startup *u, struct err *e)
{
	for (size_t i = 0; i < u->compose->n_services; i++) {
		const struct service *s = &u->compose->services[i];

		if (s->has_build && !s->left_out && service_check_built(u, s, e) < 0)
			return -1;
	}
	return 0;
}

/* ---- external networks and volumes ---- */

/* One that ends at its machine would keep the nodes of other hosts out. */
static int check_reach(const struct startup *u, const struct resource *r,
		       const struct network *n, struct err *e)
{
	if (u->n_engines == 1 || strcmp(n->driver, "overlay") == 0)
		return 0;
	return err_set(
		e, CODE_HOST_NETWORK,
		"the external network '%s' has the driver '%s', which reaches no other "
		"host: it has to be an overlay network",
		r->name, n->driver);
}

static void add_missing(struct strbuf *missing, const char *what, const char *name)
{
	strbuf_addf(missing, "%s%s '%s' ('docker %s create %s' makes it)",
		    missing->len ? ", " : "", what, name, what, name);
}

static int find_network(const struct startup *u, const struct resource *r,
			struct strbuf *missing, struct err *e)
{
	struct network n = {0};
	enum engine_result found = network_inspect(u->engines[u->manager], r->name, &n,
						   e);
	int rc = found == ENGINE_DONE ? check_reach(u, r, &n, e) : 0;

	network_release(&n);
	if (found == ENGINE_GONE)
		add_missing(missing, "network", r->name);
	return found == ENGINE_FAILED ? -1 : rc;
}

static int find_volume(struct engine *en, const struct resource *r,
		       struct strbuf *missing, struct err *e)
{
	struct volume v = {0};
	enum engine_result found = volume_inspect(en, r->name, &v, e);

	volume_release(&v);
	if (found == ENGINE_GONE)
		add_missing(missing, "volume", r->name);
	return found == ENGINE_FAILED ? -1 : 0;
}

/* On the hosts of those that use it. */
static int find_volumes(const struct startup *u, const struct resource *r,
			struct strbuf *missing, struct err *e)
{
	for (size_t host = 0; host < u->n_engines; host++)
		if (volume_user(u->compose, r, host) &&
		    find_volume(u->engines[host], r, missing, e) < 0)
			return engines_wrap_error(&u->cluster->engines, host, e);
	return 0;
}

int startup_check_external(const struct startup *u, struct err *e)
{
	const struct compose *c = u->compose;
	struct strbuf missing = STRBUF_INIT;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < c->n_networks; i++)
		if (c->networks[i].is_external && c->networks[i].is_used)
			rc = find_network(u, &c->networks[i], &missing, e);
	for (size_t i = 0; rc == 0 && i < c->n_volumes; i++)
		if (c->volumes[i].is_external)
			rc = find_volumes(u, &c->volumes[i], &missing, e);
	if (rc == 0 && missing.len)
		rc = err_set(
			e, CODE_EXTERNAL_MISSING,
			"external networks or volumes of the Compose file do not exist: %s",
			strbuf_text(&missing));
	strbuf_release(&missing);
	return rc;
}

/* ---- ports that the file gives by number ---- */

static const struct container_item *port_find_container(const struct container_list *all,
							uint16_t port)
{
	for (size_t i = 0; all && i < all->len; i++)
		for (size_t k = 0; k < all->items[i].n_published; k++)
			if (all->items[i].published[k] == port)
				return &all->items[i];
	return NULL;
}

char *port_user_text(const struct container_list *all, uint16_t port)
{
	const struct container_item *user = port_find_container(all, port);
	const char *ours, *project;

	if (!user)
		return xasprintf(
			"perhaps by what 'ss -ltnp sport = :%u' shows: stop that",
			(unsigned)port);
	ours = pair_list_get(&user->labels, LABEL_PROJECT);
	project = pair_list_get(&user->labels, LABEL_COMPOSE_PROJECT);
	if (ours)
		return xasprintf(
			"by container '%s': 'kchaos down %s' removes that cluster",
			user->name, ours);
	if (project)
		return xasprintf(
			"by container '%s' of project '%s': if that is a Kafka cluster, "
			"'kchaos run SCENARIO --adopt %s' takes it as it runs; else "
			"'docker stop %s'",
			user->name, project, project, user->name);
	return xasprintf("by container '%s': 'docker stop %s' ends it", user->name,
			 user->name);
}

static char *port_describe_user(const struct startup *u, const struct service *s,
				uint16_t port)
{
	struct container_list all;
	struct err unasked = {0}; /* then it stays unknown */
	char *who;

	if (container_list(startup_engine(u, s), NULL, &all, &unasked) < 0)
		return port_user_text(NULL, port);
	who = port_user_text(&all, port);
	container_list_release(&all);
	return who;
}

static int port_fail_in_use(const struct startup *u, const struct service *s, size_t i,
			    struct err *e)
{
	unsigned port = s->spec.ports[i].host_port;
	const struct ypos *at = &s->port_origins[i].at->pos;
	char *who = port_describe_user(u, s, s->spec.ports[i].host_port);

	(void)err_set(
		e, CODE_PORT_IN_USE,
		"port %u of service '%s' (%s:%zu:%zu) is in use on this machine, %s; "
		"or write \"${NAME:-%u}\" so that a free one is chosen",
		port, s->name, at->source->path, at->line, at->col, who, port);
	free(who);
	return -1;
}

static int service_reserve_port(const struct startup *u, const struct service *s,
				size_t i, struct err *e)
{
	const struct port_map *p = &s->spec.ports[i];

	if (!p->is_published || p->host_port == 0 || strcmp(p->protocol, "tcp") != 0 ||
	    port_reservations_has(u->compose->claims, p->host_port) ||
	    port_reservations_take(u->compose->claims, p->host_ip, p->host_port))
		return 0;
	return port_fail_in_use(u, s, i, e);
}

int startup_reserve_ports(struct startup *u, const struct service *s, struct err *e)
{
	if (u->cluster->engines.hosts.len)
		return 0;
	if (!u->compose->claims)
		u->compose->claims = port_reservations_new(false);
	for (size_t i = 0; i < s->spec.n_ports; i++)
		if (service_reserve_port(u, s, i, e) < 0)
			return -1;
	return 0;
}

/* ---- services that workloads need ---- */

/* On a host, the address that the ports of its nodes are bound to. */
static const char *service_bind_address(const struct compose *c, const struct service *s)
{
	if (c->topology.hosts.len == 0)
		return "127.0.0.1";
	for (const struct service *n = c->services; n < c->services + c->n_services; n++)
		if (n->host == s->host && n->spec.n_ports > 0 &&
		    topology_by_name(&c->topology, n->name))
			return n->spec.ports[0].host_ip;
	return c->topology.hosts.at[s->host].address;
}

static struct port_map *service_tcp_port(struct service *s, int port)
{
	for (size_t i = 0; i < s->spec.n_ports; i++)
		if (s->spec.ports[i].container_port == port &&
		    strcmp(s->spec.ports[i].protocol, "tcp") == 0)
			return &s->spec.ports[i];
	service_add_port(
		s, (struct port_map){.container_port = (uint16_t)port, .protocol = "tcp"},
		NULL, s->at);
	return &s->spec.ports[s->spec.n_ports - 1];
}

/* The address of its container may be out of reach. */
static void service_publish_port(const struct compose *c, struct service *s, int port)
{
	char *address = xstrdup(service_bind_address(c, s));
	struct port_map *p = service_tcp_port(s, port);

	p->is_published = true;
	free(p->host_ip);
	p->host_ip = address;
}

/* NULL: it was left out when the file was read. */
static struct service *required_service(const struct startup *u, size_t i)
{
	const struct cluster *c = &u->cluster->base;
	const struct node *n = topology_any_by_id(&c->topology, c->required[i].service);

	return n ? compose_service(u->compose, n->name) : NULL;
}

static void startup_publish_required(struct startup *u)
{
	for (size_t i = 0; i < u->cluster->base.n_required; i++) {
		struct service *s = required_service(u, i);

		if (s && u->cluster->base.required[i].port && !service_is_on_host(s) &&
		    s->n_networks > 0)
			service_publish_port(u->compose, s,
					     u->cluster->base.required[i].port);
	}
}

/* ---- services that can be left out ---- */

static bool is_node(const struct startup *u, const struct service *s)
{
	return topology_by_name(&u->cluster->base.topology, s->name) != NULL;
}

/* Marks what nodes and workloads cannot do without, over as many steps as it takes: depends_on has no circles. */
static bool *find_needed(const struct startup *u)
{
	const struct compose *c = u->compose;
	bool *needed = xcalloc(c->n_services, sizeof(*needed)), moved = true;

	for (size_t i = 0; i < u->cluster->base.n_required; i++) {
		const struct service *s = required_service(u, i);

		if (s)
			needed[s - c->services] = true;
	}
	while (moved) {
		moved = false;
		for (size_t i = 0; i < c->n_services; i++) {
			const struct service *s = &c->services[i];

			for (size_t k = 0; k < s->n_depends; k++) {
				const struct service *on = compose_service(
					c, s->depends[k].service);

				if (!on || s->depends[k].is_optional ||
				    !(needed[i] || is_node(u, s)) ||
				    needed[on - c->services])
					continue;
				needed[on - c->services] = true;
				moved = true;
			}
		}
	}
	return needed;
}

/* What it depends on, that was left out; or NULL. */
static const char *aux_service_missing_dependency(const struct compose *c,
						  const struct service *s)
{
	for (size_t i = 0; i < s->n_depends; i++) {
		const struct service *on = compose_service(c, s->depends[i].service);

		if (on && on->left_out && !s->depends[i].is_optional)
			return on->name;
	}
	return NULL;
}

/* Noted with the companion, too: a scenario may name it. `why` NULL: it is not left out. */
static void aux_service_set_skipped(struct startup *u, struct service *s, const char *why)
{
	struct topology *t = &u->cluster->base.topology;

	free(s->left_out);
	s->left_out = xstrdup_or_null(why);
	for (size_t i = 0; i < t->n_aux_services; i++) {
		if (strcmp(t->aux_services[i].name, s->name) != 0)
			continue;
		free(t->aux_services[i].left_out);
		t->aux_services[i].left_out = xstrdup_or_null(why);
	}
}

static int aux_service_skip(struct startup *u, struct service *s, const char *why,
			    struct err *e)
{
	char *line = xasprintf("leaving out %s: %s", s->name, why);
	int rc = startup_report(u, line, e);

	aux_service_set_skipped(u, s, why);
	free(line);
	return rc;
}

/* Caller frees. */
static char *service_image_advice(const struct compose *c, const struct service *s)
{
	char *command = build_command(c, s);
	char *advice = s->has_build ? xasprintf("'%s' builds it", command)
				    : image_advice(s->spec.image);

	free(command);
	return advice;
}

static int aux_service_check(struct startup *u, struct service *s, struct err *e)
{
	int found = image_is_here(startup_engine(u, s), s->spec.image, e);
	struct err taken = {0};
	char *why, *advice;

	if (found > 0 && startup_reserve_ports(u, s, &taken) < 0)
		return aux_service_skip(u, s, taken.msg, e);
	if (found != 0)
		return found < 0 ? -1 : 0;
	advice = service_image_advice(u->compose, s);
	why = xasprintf("its image '%s' is not here; %s", s->spec.image, advice);
	free(advice);
	found = aux_service_skip(u, s, why, e);
	free(why);
	return found;
}

static int aux_service_skip_dependents(struct startup *u, struct err *e)
{
	for (int wave = 1, last = startup_last_wave(u); wave <= last; wave++)
		for (size_t i = 0; i < u->compose->n_services; i++) {
			struct service *s = &u->compose->services[i];
			const char *missing = aux_service_missing_dependency(u->compose,
									     s);
			char *why;
			int rc;

			if (s->wave != wave || s->left_out || !missing)
				continue;
			why = xasprintf("it needs %s", missing);
			rc = aux_service_skip(u, s, why, e);
			free(why);
			if (rc < 0)
				return -1;
		}
	return 0;
}

int startup_skip_services(struct startup *u, struct err *e)
{
	struct compose *c = u->compose;
	bool *needed = find_needed(u);
	int rc = 0;

	startup_publish_required(u);
	for (size_t i = 0; rc == 0 && i < c->n_services; i++) {
		struct service *s = &c->services[i];

		aux_service_set_skipped(u, s, NULL);
		if (!needed[i] && !is_node(u, s))
			rc = aux_service_check(u, s, e);
	}
	free(needed);
	return rc < 0 ? -1 : aux_service_skip_dependents(u, e);
}
