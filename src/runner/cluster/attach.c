/* attach.c - reads the topology from the containers of a running cluster. */
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/host_network.h"
#include "compose/nodes/topology.h"
#include "docker/local_network.h"
#include "docker/own_container.h"
#include "runner/cluster/container_service.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/labels.h"

/* The cluster that is being attached. */
struct attaching {
	struct engine *en; /* of the host below */
	int32_t host;
	struct compose *compose;
	bool adopts; /* nodes are known by the ids of their containers */
	bool has_looked_for_self;
};

/* A kchaos in a container of this engine joins the networks of the nodes. */
static bool attach_is_near(struct attaching *a, const struct container_state *s)
{
	char *self;
	bool is_guest;

	if (a->compose->topology.hosts.len > 0)
		return false;
	if (a->compose->is_near || local_network_address(s))
		return true;
	if (a->has_looked_for_self)
		return false;
	a->has_looked_for_self = true;
	self = own_container_find(a->en);
	is_guest = self != NULL;
	free(self);
	return is_guest;
}

static int add_container(struct attaching *a, const struct container_item *item,
			 struct err *e)
{
	const char *service = pair_list_get(&item->labels, LABEL_COMPOSE_SERVICE);
	const char *oneoff = pair_list_get(&item->labels, LABEL_COMPOSE_ONEOFF);
	struct compose *c = a->compose;
	struct container_state state = {0};
	enum engine_result result;
	int rc = 0;

	if (!service || (oneoff && strcmp(oneoff, "True") == 0) ||
	    str_ends(item->name, SUCCESSOR_SUFFIX))
		return 0;
	result = container_inspect(a->en, item->id, &state, e);
	if (result == ENGINE_DONE) {
		/* The name of its service; of several containers of one service, each has its own name. */
		const char *name = compose_service(c, service) ? state.name : service;

		c->is_near = attach_is_near(a, &state);
		rc = service_from_container(a->en, GROW(c->services, c->n_services), name,
					    &state, e);
		c->services[c->n_services - 1].host = a->host;
		if (strcmp(state.network_mode ? state.network_mode : "", "host") == 0 &&
		    !c->topology.hosts.len)
			service_join_host(&c->services[c->n_services - 1]);
		if (!c->topology.image_id)
			c->topology.image_id = xstrdup(state.image_id);
		if (a->adopts) {
			free(c->services[c->n_services - 1].container);
			c->services[c->n_services - 1].container = xstrdup(state.id);
		}
	}
	container_state_release(&state);
	return result == ENGINE_FAILED ? -1 : rc;
}

/* Fails if a run could not use the cluster. Other errors in the settings do not matter, as the nodes run. */
static int attach_check_topology(const struct topology *t, const struct diags *d,
				 struct err *e)
{
	size_t errors = diags_count_errors(d);
	const char *first = NULL;

	for (size_t i = 0; i < d->len && !first; i++)
		if (d->list[i].kind == DIAG_ERROR)
			first = d->list[i].message;
	if (!first)
		return 0;
	return err_set(e, CODE_NOT_ADOPTABLE, "project '%s' cannot be adopted: %s%s",
		       t->project, first, errors > 1 ? " (and more)" : "");
}

static void list_aux_services(const struct topology *t, struct strbuf *out)
{
	for (size_t i = 0; i < t->n_aux_services; i++)
		strbuf_addf(out, "%s%s", out->len ? ", " : "", t->aux_services[i].name);
}

static int read_containers(struct attaching *a, const char *project, struct err *e)
{
	struct container_list list = {0};
	int rc = containers_labelled(a->en, LABEL_COMPOSE_PROJECT, project, NULL, &list,
				     e);

	for (size_t i = 0; rc == 0 && i < list.len; i++)
		rc = add_container(a, &list.items[i], e);
	container_list_release(&list);
	return rc;
}

static int attach_read_host(struct attaching *a, struct engine_pool *pool,
			    const char *project, struct err *e)
{
	int rc = -1;

	a->en = pool_take(pool, NULL, e);
	if (a->en)
		rc = read_containers(a, project, e);
	pool_put(pool, a->en);
	return rc;
}

static int attach_read_hosts(struct attaching *a, struct engines *engines,
			     char *const *missing, const char *project, struct err *e)
{
	for (size_t i = 0; i < engines->len; i++) {
		a->host = (int32_t)i;
		if ((!missing || !missing[i]) &&
		    attach_read_host(a, &engines->pools[i], project, e) < 0)
			return engines_wrap_error(engines, i, e);
	}
	return 0;
}

static void put_on_hosts(const struct compose *c, struct node *nodes, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		const struct service *s = compose_service(c, nodes[i].name);

		nodes[i].host = s ? s->host : 0;
	}
}

static int make_topology(struct compose *c, const char *project, struct diags *d)
{
	struct topology *t = &c->topology;

	kafka_topology(c, t, d);
	t->project = xstrdup(project);
	put_on_hosts(c, t->nodes, t->len);
	put_on_hosts(c, t->aux_services, t->n_aux_services);
	return (int)t->len;
}

/* For files that the settings of a secured node name. */
static int read_inside(void *arg, const struct service *s, const char *path, size_t max,
		       struct strbuf *out, struct err *e)
{
	struct engines *engines = arg;
	struct engine_pool *pool = &engines->pools[s->host];
	struct engine *en = pool_take(pool, NULL, e);
	enum engine_result got = ENGINE_FAILED;

	if (en)
		got = container_read_file(en, s->container, path, max, out, e);
	pool_put(pool, en);
	if (got == ENGINE_GONE)
		return err_set(e, CODE_CLIENT_SECURITY,
			       "there is no '%s' in the container of service '%s'", path,
			       s->name);
	return got == ENGINE_FAILED ? -1 : 0;
}

/* Other gaps of a topology can be lived with, but a client configuration is obeyed or refused. */
static int attach_check_client(const struct diags *d, struct err *e)
{
	for (size_t i = 0; i < d->len; i++)
		if (d->list[i].code == CODE_CLIENT_SECURITY ||
		    d->list[i].code == CODE_KEYSTORE || d->list[i].code == CODE_FILE_READ)
			return err_set(e, (int)d->list[i].code, "%s", d->list[i].message);
	return 0;
}

/* `own`: the project's networks. */
static void model_add_network(struct compose *c, struct service *s, const char *name,
			      const struct network_list *own)
{
	for (size_t i = 0; i < own->len; i++)
		if (strcmp(own->items[i].name, name) == 0 &&
		    str_is(own->items[i].driver, "bridge"))
			return;
	if (strcmp(name, "host") == 0 && !s->spec.network_mode)
		s->spec.network_mode = xstrdup(name);
	else if (strcmp(name, "none") != 0 && !compose_network(c, name))
		*GROW(c->networks, c->n_networks) = (struct resource){
			.key = xstrdup(name), .name = xstrdup(name), .is_external = true};
}

struct compose *attach_model(struct engines *engines, const char *project,
			     const struct network_list *own, struct err *e)
{
	struct attaching a = {.compose = xcalloc(1, sizeof(*a.compose))};
	struct diags ignored = DIAGS_INIT;

	a.compose->read_inside = read_inside;
	a.compose->read_arg = engines;
	hosts_copy(&a.compose->topology.hosts, &engines->hosts);
	if (attach_read_hosts(&a, engines, NULL, project, e) < 0) {
		compose_free(a.compose);
		return NULL;
	}
	(void)make_topology(a.compose, project, &ignored);
	diags_release(&ignored);
	for (size_t i = 0; i < a.compose->n_services; i++) {
		struct service *s = &a.compose->services[i];

		for (size_t k = 0; k < s->n_networks; k++)
			model_add_network(a.compose, s, s->networks[k].key, own);
	}
	return a.compose;
}

int attach_topology(struct engines *engines, char *const *missing, const char *project,
		    const struct client_config *client, struct strbuf *aux_services,
		    struct topology *out, struct err *e)
{
	struct compose *c = xcalloc(1, sizeof(*c));
	struct attaching a = {.compose = c, .adopts = aux_services != NULL};
	struct diags d = DIAGS_INIT; /* an address that is not found stays NULL */
	int rc;

	c->client = client;
	c->read_inside = read_inside;
	c->read_arg = engines;
	hosts_copy(&c->topology.hosts, &engines->hosts);
	rc = attach_read_hosts(&a, engines, missing, project, e);
	if (rc == 0) {
		rc = make_topology(c, project, &d);
		if (aux_services && c->n_services > 0 &&
		    attach_check_topology(&c->topology, &d, e) < 0)
			rc = -1;
		if (rc >= 0 && client && attach_check_client(&d, e) < 0)
			rc = -1;
	}
	if (rc >= 0) {
		if (aux_services)
			list_aux_services(&c->topology, aux_services);
		topology_copy_into(out, &c->topology);
	}
	diags_release(&d);
	compose_free(c);
	return rc;
}
