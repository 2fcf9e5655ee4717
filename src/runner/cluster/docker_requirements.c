/*
 * docker_requirements.c - checks before the start that required images, external networks and volumes exist,
 * and that the ports are free.
 */
#include "base/mem.h"
#include "base/secret.h"
#include "compose/port_reservation.h"
#include "runner/cluster/docker_up.h"
#include "runner/cluster/helper_image.h"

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

/* The brokers as the services of the project reach them: by the listener that they use among themselves. */
static void service_give_bootstrap(struct service *s, const struct topology *t)
{
	struct strbuf text = STRBUF_INIT;

	if (service_env(s, "KCHAOS_BOOTSTRAP", NULL))
		return;
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].listens.replication)
			strbuf_addf(&text, "%s%s:%d", text.len ? "," : "",
				    t->nodes[i].name, t->nodes[i].listens.replication);
	*GROW(s->env, s->n_env) = (struct env_var){xstrdup("KCHAOS_BOOTSTRAP"),
						   service_is_on_host(s)
							   ? topology_bootstrap(t)
							   : xstrdup(strbuf_text(&text)),
						   s->at};
	strbuf_release(&text);
}

static void startup_publish_required(struct startup *u)
{
	for (size_t i = 0; i < u->cluster->base.n_required; i++) {
		struct service *s = required_service(u, i);

		if (s && !s->is_kafka && !u->cluster->base.required[i].is_optional)
			service_give_bootstrap(s, &u->cluster->base.topology);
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
		const struct service *s = u->cluster->base.required[i].is_optional
						  ? NULL
						  : required_service(u, i);

		for (size_t k = 0; s && k < c->n_services; k++)
			needed[k] |= &c->services[k] == s ||
				     (c->services[k].replica_of &&
				      strcmp(c->services[k].replica_of, s->name) == 0);
	}
	for (size_t i = 0; i < c->n_services; i++)
		needed[i] |= service_runs_helper(&c->services[i]);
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

/* Why a service is left out; see struct node. Zeroed: it is not. */
struct skip_cause {
	const char *why, *missing_service, *missing_image;
};

/* Noted with the companion, too: a scenario may name it. */
static void aux_service_set_skipped(struct startup *u, struct service *s,
				    struct skip_cause cause)
{
	struct topology *t = &u->cluster->base.topology;

	free(s->left_out);
	s->left_out = xstrdup_or_null(cause.why);
	for (size_t i = 0; i < t->n_aux_services; i++) {
		struct node *n = &t->aux_services[i];

		if (strcmp(n->name, s->name) != 0)
			continue;
		FREE_TEXTS(n->left_out, n->missing_service, n->missing_image);
		n->left_out = xstrdup_or_null(cause.why);
		n->missing_service = xstrdup_or_null(cause.missing_service);
		n->missing_image = xstrdup_or_null(cause.missing_image);
	}
}

static int aux_service_skip(struct startup *u, struct service *s, struct skip_cause cause,
			    struct err *e)
{
	char *masked = secret_mask_output(cause.why); /* it may have output of a build */
	char *line = xasprintf("leaving out %s: %s", s->name, masked);
	int rc = startup_report(u, line, e);

	cause.why = masked;
	aux_service_set_skipped(u, s, cause);
	FREE_TEXTS(line, masked);
	return rc;
}

/* Its name is made up, so a registry would have another image under it. */
static bool service_has_only_build(const struct service *s)
{
	return s->has_build && !ynode_get(s->map, "image");
}

/* Why there is no image for it; the caller frees it. NULL: there is one, or `e` is set. */
static char *aux_service_provide_image(struct startup *u, const struct service *s,
				       struct err *e)
{
	const struct image_request request = {.named = s->spec.image,
					      .platform = s->spec.platform,
					      .no_pull = u->cluster->opts.no_pull};
	struct err cause = {0};
	char *advice, *why;

	if (image_is_here(startup_engine(u, s), s->spec.image, e) != 0)
		return NULL;
	/* Other services may wait for a ZooKeeper that stays for them. */
	if ((u->cluster->base.wants_all_services ||
	     replacement_has(&u->compose->topology.replacement, REPLACED_ZOOKEEPER_KEPT,
			     s->name)) &&
	    !image_is_local_only(s->spec.image)) {
		if (image_fetch(startup_engine(u, s), &request, u->progress,
				&u->cluster->stop, &cause) == 0)
			return NULL;
		return xasprintf("its image '%s' is not here and cannot be pulled; %s",
				 s->spec.image, cause.msg);
	}
	advice = image_advice(s->spec.image);
	why = xasprintf("its image '%s' is not here; %s", s->spec.image, advice);
	free(advice);
	return why;
}

static int aux_service_check(struct startup *u, struct service *s, struct err *e)
{
	char *why = aux_service_provide_image(u, s, e);
	struct err taken = {0};
	int rc = e->kind == ERR_NONE ? 0 : -1;

	if (why)
		rc = aux_service_skip(
			u, s,
			(struct skip_cause){.why = why, .missing_image = s->spec.image},
			e);
	else if (rc == 0 && startup_reserve_ports(u, s, &taken) < 0)
		rc = aux_service_skip(u, s, (struct skip_cause){.why = taken.msg}, e);
	free(why);
	return rc;
}

/* An image of an earlier build does not count if today's has failed. */
static int service_check_built(struct startup *u, struct service *s, bool is_needed,
			       const struct pair_list *failed, struct err *e)
{
	const char *cause = pair_list_get(failed, s->spec.image);
	int found = !cause && service_has_only_build(s)
			    ? image_is_here(startup_engine(u, s), s->spec.image, e)
			    : 1;
	char *why;
	int rc;

	if (found < 0 || (found && !cause))
		return found < 0 ? -1 : 0;
	why = cause ? xasprintf("its build failed: %s", cause)
		    : xasprintf("its image '%s' is not built; unset KCHAOS_BUILD",
				s->spec.image);
	rc = is_needed ? err_set(e, CODE_BUILD_FAILED, "cannot start service '%s': %s",
				 s->name, why)
		       : aux_service_skip(u, s, (struct skip_cause){.why = why}, e);
	free(why);
	return rc;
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
			rc = aux_service_skip(
				u, s,
				(struct skip_cause){.why = why,
						    .missing_service = missing},
				e);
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
	struct pair_list failed = {0};
	int rc = startup_build_images(u, &failed, e);

	startup_publish_required(u);
	for (size_t i = 0; rc == 0 && i < c->n_services; i++) {
		struct service *s = &c->services[i];
		bool is_needed = needed[i] || is_node(u, s);

		aux_service_set_skipped(u, s, (struct skip_cause){0});
		rc = service_check_built(u, s, is_needed, &failed, e);
		if (rc == 0 && !is_needed && !s->left_out)
			rc = aux_service_check(u, s, e);
	}
	pair_list_release(&failed);
	free(needed);
	return rc < 0 ? -1 : aux_service_skip_dependents(u, e);
}
