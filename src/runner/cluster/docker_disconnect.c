/* docker_disconnect.c - disconnects the container of a node from its networks, and connects it
 * again. */
#include "base/mem.h"
#include "runner/cluster/docker_cluster.h"

/* "host" and "none" are in the list, but nothing that could be unplugged. */
static bool is_plug(const struct endpoint *p)
{
	return strcmp(p->network, "host") != 0 && strcmp(p->network, "none") != 0;
}

/* The one that is reserved for it, or that it is to have again, counts too: it comes back with it. */
static const char *address_of(const struct endpoint *p, const struct adopted_state *f)
{
	if (p->ipv4 && *p->ipv4)
		return p->ipv4;
	return p->fixed_ipv4 || !f ? p->fixed_ipv4 : adopted_state_address(f, p->network);
}

static void add_addresses(const struct container_state *s, const struct adopted_state *f,
			  struct strbuf *out)
{
	const char *blank = "";

	for (size_t i = 0; i < s->n_networks; i++) {
		const char *address = address_of(&s->networks[i], f);

		if (!address)
			continue;
		strbuf_addf(out, "%s%s", blank, address);
		blank = " ";
	}
}

int docker_addresses(struct cluster *c, const struct node *n, struct strbuf *out,
		     struct err *e)
{
	struct container_state s = {0};
	int rc = docker_read_state(c, n, "find the addresses of", &s, e);

	if (rc == 0)
		add_addresses(&s, docker_adopted_state(docker_cluster_of(c), n->id), out);
	container_state_release(&s);
	return rc;
}

bool docker_shares_network(struct cluster *c, const struct node *n)
{
	struct err ignored = {
		0}; /* the next call for the node fails, too, and reports it */
	struct container_state s = {0};
	bool shares = false;

	(void)docker_read_state(c, n, "inspect", &s, &ignored);
	for (size_t i = 0; i < s.n_networks; i++)
		shares = shares || strcmp(s.networks[i].network, "host") == 0;
	container_state_release(&s);
	return shares;
}

int docker_network_count(struct cluster *c, const struct node *n, size_t *out,
			 struct err *e)
{
	struct container_state s = {0};
	size_t network_count = 0;
	int rc = docker_read_state(c, n, "find the networks of", &s, e);

	for (size_t i = 0; i < s.n_networks; i++)
		network_count += is_plug(&s.networks[i]);
	if (rc == 0)
		*out = network_count;
	container_state_release(&s);
	return rc;
}

/* Without the alias that the engine adds by itself, the start of the id: it would be there twice. */
static void endpoint_list_append(const struct container_state *s,
				 const struct endpoint *from, struct endpoint_list *to)
{
	struct endpoint *p = GROW(to->items, to->len);
	struct text_list all;

	endpoint_copy(p, from);
	all = p->aliases;
	p->aliases = (struct text_list){0};
	for (size_t i = 0; i < all.len; i++)
		if (strncmp(s->id, all.items[i], 12) != 0 || strlen(all.items[i]) != 12)
			text_list_add(&p->aliases, all.items[i]);
	text_list_release(&all);
}

/* The main network first: published ports go with the first one that is plugged in. */
void docker_copy_endpoints(const struct container_state *s, struct endpoint_list *to)
{
	const struct endpoint *main = container_state_network(s, s->network_mode);

	if (main && is_plug(main))
		endpoint_list_append(s, main, to);
	for (size_t i = 0; i < s->n_networks; i++)
		if (&s->networks[i] != main && is_plug(&s->networks[i]))
			endpoint_list_append(s, &s->networks[i], to);
}

int docker_saved_endpoints(struct cluster *c, const struct node *n, char **out_saved,
			   struct err *e)
{
	struct container_state s = {0};
	struct endpoint_list all = {0};
	int rc = docker_read_state(c, n, "find the networks of", &s, e);

	if (rc == 0) {
		docker_copy_endpoints(&s, &all);
		*out_saved = endpoint_list_save(&all);
	}
	endpoint_list_release(&all);
	container_state_release(&s);
	return rc;
}

/* Unplugs it from as many as can be; the error is that of the first that cannot. */
static int unplug_all(struct engine *en, const struct node *n, struct err *e)
{
	struct container_state s = {0};
	int rc = docker_inspect_container(en, n, &s, e);

	for (size_t i = 0; i < s.n_networks; i++) {
		const struct endpoint *p = &s.networks[i];
		struct err failed = {0};

		if (!is_plug(p) ||
		    docker_result_to_rc(
			    network_disconnect(en, p->network, n->container, &failed), n,
			    &failed) == 0)
			continue;
		if (rc == 0)
			*e = failed;
		rc = -1;
	}
	container_state_release(&s);
	return rc;
}

int docker_disconnect(struct cluster *c, const struct node *n, struct err *e)
{
	struct engine *en = docker_take(c, n, e);

	return docker_put(c, n, en, "unplug", en ? unplug_all(en, n, e) : -1, e);
}

static bool endpoint_text_is_same(const char *a, const char *b)
{
	return strcmp(a ? a : "", b ? b : "") == 0;
}

/* Has it got there all that was asked for? */
static bool is_as_saved(const struct endpoint *is, const struct endpoint *saved)
{
	for (size_t i = 0; i < saved->aliases.len; i++)
		if (!text_list_has(&is->aliases, saved->aliases.items[i]))
			return false;
	return endpoint_text_is_same(is->fixed_ipv4, saved->fixed_ipv4) &&
	       endpoint_text_is_same(is->fixed_ipv6, saved->fixed_ipv6);
}

/* It is in that network, but perhaps the engine put it there itself, when it was started without
 * any: then without name and address. */
static int endpoint_reconnect(struct docker_cluster *d, struct engine *en,
			      const struct node *n, const struct endpoint *p,
			      struct err *e)
{
	struct container_state s = {0};
	const struct endpoint *is;
	bool is_right;

	if (docker_inspect_container(en, n, &s, e) < 0)
		return -1;
	is = container_state_network(&s, p->network);
	is_right = is && is_as_saved(is, p);
	container_state_release(&s);
	if (is_right)
		return 0;
	if (docker_result_to_rc(network_disconnect(en, p->network, n->container, e), n,
				e) < 0)
		return -1;
	return docker_result_to_rc(ip_reservation_connect(d, en, n, p, e), n, e);
}

static int plug_one(struct docker_cluster *d, struct engine *en, const struct node *n,
		    const struct endpoint *p, struct err *e)
{
	enum engine_result result = ip_reservation_connect(d, en, n, p, e);

	if (result == ENGINE_ALREADY)
		return endpoint_reconnect(d, en, n, p, e);
	return docker_result_to_rc(result, n, e);
}

static int plug_all(struct docker_cluster *d, struct engine *en, const struct node *n,
		    const char *saved, struct err *e)
{
	struct endpoint_list all;
	int rc = endpoint_list_load(saved, &all, e);

	for (size_t i = 0; i < all.len; i++) {
		struct err failed = {0};

		if (plug_one(d, en, n, &all.items[i], &failed) == 0)
			continue;
		if (rc == 0)
			*e = failed;
		rc = -1;
	}
	endpoint_list_release(&all);
	return rc;
}

int docker_reconnect(struct cluster *c, const struct node *n, const char *saved,
		     struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	int rc = en ? plug_all(docker_cluster_of(c), en, n, saved, e) : -1;

	return docker_put(c, n, en, "plug in", rc, e);
}
