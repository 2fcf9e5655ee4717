/* docker_join.c - connects the container of kchaos to the networks of the nodes. */
#include "base/mem.h"
#include "base/str.h"
#include "docker/own_container.h"
#include "runner/cluster/docker_cluster.h"

/* An alias, by which a container that was left behind is recognised. The engine's default network has no aliases. */
#define GUEST "kchaos-guest"

static bool is_default_bridge(const char *network)
{
	return strcmp(network, "bridge") == 0;
}

/* ---- planning ---- */

/* The container of this process. */
struct guest {
	struct docker_cluster *d;
	struct engine *en;
	struct container_state self;
	struct endpoint_list wants; /* the networks to join */
};

/* It shares the network of its machine or of another container, or has none: then it can be in no other one. */
static bool has_shared_network(const struct container_state *self)
{
	const char *mode = self->network_mode ? self->network_mode : "";

	return strcmp(mode, "host") == 0 || strcmp(mode, "none") == 0 ||
	       str_starts(mode, "container:");
}

/* 1: it may join others; 0: kchaos runs in no container here, or in one that reaches what it reaches. */
static int find_own_container(struct guest *g, struct err *e)
{
	const char *given = g->d->opts.self;
	char *id = given ? xstrdup(given) : own_container_find(g->en);
	enum engine_result got = id ? container_inspect(g->en, id, &g->self, e)
				    : ENGINE_GONE;

	free(id);
	if (got == ENGINE_FAILED)
		return -1;
	return got == ENGINE_DONE && !has_shared_network(&g->self);
}

static bool joins_network(const struct guest *g, const char *network)
{
	for (size_t i = 0; i < g->wants.len; i++)
		if (strcmp(g->wants.items[i].network, network) == 0)
			return true;
	return false;
}

static void plan_network(struct guest *g, const char *network)
{
	struct endpoint *p = GROW(g->wants.items, g->wants.len);

	*p = (struct endpoint){.network = xstrdup(network),
			       .gateway_priority = -1}; /* its other ways stay */
	if (!is_default_bridge(network))
		text_list_add(&p->aliases, GUEST);
}

/* The network in which the container meets the node, now or soon; NULL: none. */
static const struct endpoint *shared_endpoint(const struct guest *g,
					      const struct container_state *node)
{
	for (size_t i = 0; i < node->n_networks; i++) {
		const char *name = node->networks[i].network;

		if (joins_network(g, name) || container_state_network(&g->self, name))
			return &node->networks[i];
	}
	return NULL;
}

static int plan_for_node(struct guest *g, const struct node *n, struct err *e)
{
	struct container_state s = {0};
	int rc = docker_inspect_container(g->en, n, &s, e);
	const struct endpoint *there = rc == 0 ? shared_endpoint(g, &s) : NULL;

	if (rc == 0 && !there && s.n_networks > 0) {
		if (strcmp(s.networks[0].network, "host") == 0)
			rc = err_set(e, CODE_NOT_JOINED,
				     "%s is in its machine's own network, which the "
				     "container of kchaos is not in: start that with "
				     "'--network host'",
				     node_title(n).text);
		else
			plan_network(g, s.networks[0].network);
	}
	container_state_release(&s);
	return rc;
}

/* Networks that an earlier process in this container joined are left, too. */
static void plan_earlier_joins(struct guest *g)
{
	for (size_t i = 0; i < g->self.n_networks; i++)
		if (text_list_has(&g->self.networks[i].aliases, GUEST))
			plan_network(g, g->self.networks[i].network);
}

static void guest_release(struct guest *g)
{
	container_state_release(&g->self);
	endpoint_list_release(&g->wants);
	pool_put(&g->d->engines.pools[0], g->en);
}

static int plan_all(struct guest *g, bool takes_over, char **out_line, struct err *e)
{
	const struct topology *t = &g->d->base.topology;
	int rc = find_own_container(g, e);
	char *list;

	if (rc <= 0)
		return rc;
	rc = 0;
	for (size_t i = 0; rc == 0 && i < t->len; i++)
		rc = plan_for_node(g, &t->nodes[i], e);
	if (rc < 0)
		return -1;
	if (takes_over)
		plan_earlier_joins(g);
	list = endpoint_list_save(&g->wants);
	*out_line = xasprintf("%s %s", g->self.id, list);
	free(list);
	return 0;
}

int docker_plan_join(struct cluster *c, bool takes_over, char **out_line, struct err *e)
{
	struct guest g = {.d = docker_cluster_of(c)};
	int rc;

	*out_line = NULL;
	if (g.d->engines.hosts
		    .len) /* each has networks of its own, or ports that all reach */
		return 0;
	g.en = pool_take(&g.d->engines.pools[0], c->cancel, e);
	rc = g.en ? plan_all(&g, takes_over, out_line, e) : -1;
	guest_release(&g);
	return rc;
}

/* "ID [what plugging in needs]" */
static int read_plan(const char *line, char **out_id, struct endpoint_list *out,
		     struct err *e)
{
	size_t len = strcspn(line, " ");

	if (endpoint_list_load(line + len, out, e) < 0)
		return -1;
	*out_id = xstrndup(line, len);
	return 0;
}

/* ---- joining ---- */

static struct address *published_slot(struct node *n, size_t i)
{
	return i % 2 ? &n->controller : &n->broker;
}

static void set_node_address(struct address *a, const char *host, int port)
{
	if (!a->host || !port)
		return;
	free(a->host);
	a->host = xstrdup(host);
	a->port = port;
}

static void save_published_addresses(struct docker_cluster *d)
{
	struct topology *t = &d->base.topology;

	if (d->published)
		return;
	d->published = xcalloc(2 * t->len, sizeof(*d->published));
	for (size_t i = 0; i < 2 * t->len; i++) {
		const struct address *a = published_slot(&t->nodes[i / 2], i);

		d->published[i] = (struct published_address){xstrdup_or_null(a->host),
							     a->port};
	}
}

void docker_restore_addresses(struct docker_cluster *d)
{
	struct topology *t = &d->base.topology;

	for (size_t i = 0; d->published && i < 2 * t->len; i++) {
		struct address *a = published_slot(&t->nodes[i / 2], i);

		free(a->host);
		a->host = d->published[i].host;
		a->port = d->published[i].port;
	}
	free(d->published);
	d->published = NULL;
}

static bool has_fixed_addresses(const struct container_state *s)
{
	for (size_t i = 0; i < s->n_networks; i++)
		if (!s->networks[i].fixed_ipv4)
			return false;
	return true;
}

/* The address of a node that was not adopted is kept from now on. */
static int use_container_address(struct guest *g, struct node *n, struct err *e)
{
	struct container_state s = {0};
	int rc = docker_inspect_container(g->en, n, &s, e);
	const struct endpoint *at = rc == 0 ? shared_endpoint(g, &s) : NULL;
	const char *ip = at && at->ipv4 && *at->ipv4 ? at->ipv4
			 : at                        ? at->fixed_ipv4
						     : NULL;

	if (ip) {
		set_node_address(&n->broker, ip, n->listens.clients);
		set_node_address(&n->controller, ip, n->listens.controller);
	}
	if (rc == 0 && s.running && !docker_adopted_state(g->d, n->id) &&
	    !has_fixed_addresses(&s))
		docker_keep_address(g->d, n, &s);
	container_state_release(&s);
	return rc;
}

static int join_one_network(const struct guest *g, const char *id,
			    const struct endpoint *p, struct err *e)
{
	enum engine_result got = network_connect(g->en, id, p, e);

	if (got == ENGINE_GONE)
		return err_set(e, CODE_NOT_JOINED,
			       "container '%.12s', which kchaos runs in, is not there",
			       id);
	if (got != ENGINE_FAILED)
		return 0;
	e->code = CODE_NOT_JOINED;
	return err_wrap(
		e,
		"the container that kchaos runs in cannot join the nodes' network "
		"'%s'; start it with '--network host', or in a network of its own",
		p->network);
}

static int join_all_networks(struct guest *g, const char *id,
			     const struct endpoint_list *to, struct err *e)
{
	struct topology *t = &g->d->base.topology;
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < to->len; i++)
		rc = join_one_network(g, id, &to->items[i], e);
	if (rc == 0 && container_inspect(g->en, id, &g->self, e) == ENGINE_FAILED)
		rc = -1;
	if (rc == 0)
		save_published_addresses(g->d);
	for (size_t i = 0; rc == 0 && i < t->len; i++)
		rc = use_container_address(g, &t->nodes[i], e);
	return rc;
}

int docker_join_network(struct cluster *c, const char *line, struct err *e)
{
	struct guest g = {.d = docker_cluster_of(c)};
	struct endpoint_list to = {0};
	char *id = NULL;
	int rc = read_plan(line, &id, &to, e);

	if (rc == 0)
		g.en = pool_take(&g.d->engines.pools[0], c->cancel, e);
	rc = rc == 0 && g.en ? join_all_networks(&g, id, &to, e) : -1;
	endpoint_list_release(&to);
	free(id);
	guest_release(&g);
	return rc;
}

/* ---- leaving ---- */

static int leave_one_network(struct engine *en, const struct container_state *self,
			     const char *network, struct strbuf *did, struct err *e)
{
	const struct endpoint *p = container_state_network(self, network);

	if (!p || !(is_default_bridge(network) || text_list_has(&p->aliases, GUEST)))
		return 0;
	if (network_disconnect(en, network, self->id, e) == ENGINE_FAILED)
		return err_wrap(e, "container '%s' cannot leave network '%s'", self->name,
				network);
	strbuf_addf(did, "%scontainer '%s' has left network '%s'", did->len ? ", " : "",
		    self->name, network);
	return 0;
}

int docker_leave_network(struct cluster *c, const char *line, struct strbuf *did,
			 struct err *e)
{
	struct guest g = {.d = docker_cluster_of(c)};
	struct endpoint_list from = {0};
	struct strbuf left = STRBUF_INIT;
	bool was_inside = g.d->published != NULL; /* then it only ends what it began */
	char *id = NULL;
	int rc = read_plan(line, &id, &from, e);

	docker_restore_addresses(g.d);
	if (rc == 0)
		g.en = pool_take(&g.d->engines.pools[0], c->cancel, e);
	if (rc < 0 || !g.en || container_inspect(g.en, id, &g.self, e) == ENGINE_FAILED)
		rc = -1;
	for (size_t i = 0; rc == 0 && g.self.id && i < from.len; i++)
		rc = leave_one_network(g.en, &g.self, from.items[i].network, &left, e);
	if (!was_inside)
		strbuf_addstr(did, strbuf_text(&left));
	strbuf_release(&left);
	endpoint_list_release(&from);
	free(id);
	guest_release(&g);
	return rc;
}

/* ---- containers that must leave a network before it is removed ---- */

static bool may_disconnect(const struct container_state *s, const char *network,
			   const char *self)
{
	const struct endpoint *p = container_state_network(s, network);

	return (p && text_list_has(&p->aliases, GUEST)) ||
	       (self && strcmp(s->id, self) == 0);
}

void docker_disconnect_guests(struct engine *en, const char *network)
{
	struct err ignored = {0}; /* removing the network reports what is still in it */
	struct network n = {0};
	char *self = own_container_find(en);

	if (network_inspect(en, network, &n, &ignored) != ENGINE_DONE)
		n = (struct network){0};
	for (size_t i = 0; i < n.containers.len; i++) {
		struct container_state s = {0};

		if (container_inspect(en, n.containers.items[i], &s, &ignored) ==
			    ENGINE_DONE &&
		    may_disconnect(&s, network, self))
			(void)network_disconnect(en, network, s.id, &ignored);
		container_state_release(&s);
	}
	network_release(&n);
	free(self);
}

bool cluster_ports_on_other_machine(void)
{
	struct err ignored = {0}; /* without an engine nothing is published */
	struct container_state s = {0};
	struct text_list guesses = {0};
	struct engine *en;
	char *id;
	bool is;

	own_container_candidates(&guesses);
	en = guesses.len ? engine_open(NULL, &ignored) : NULL;
	id = en ? own_container_verify(en, &guesses) : NULL;
	is = id && container_inspect(en, id, &s, &ignored) == ENGINE_DONE &&
	     strcmp(s.network_mode ? s.network_mode : "", "host") != 0;
	container_state_release(&s);
	text_list_release(&guesses);
	free(id);
	engine_close(en);
	return is;
}
