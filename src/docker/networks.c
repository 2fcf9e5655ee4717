#include "docker/networks.h"

#include "base/mem.h"
#include "base/str.h"
#include "docker/call.h"

/* ---- a container in a network ---- */

void endpoint_read(const char *network, const json_t *o, struct endpoint *out)
{
	const json_t *fixed = js_at(o, "IPAMConfig");

	*out = (struct endpoint){.network = xstrdup(network),
				 .has_config = json_is_object(fixed),
				 .fixed_ipv4 = js_dup_or_null(fixed, "IPv4Address"),
				 .fixed_ipv6 = js_dup_or_null(fixed, "IPv6Address"),
				 .gateway_priority = js_int(o, "GwPriority"),
				 .network_id = js_dup(o, "NetworkID"),
				 .ipv4 = js_dup(o, "IPAddress"),
				 .gateway = js_dup(o, "Gateway")};
	js_texts(o, "Aliases", &out->aliases);
	js_texts(o, "Links", &out->links);
	js_texts(fixed, "LinkLocalIPs", &out->link_local_ips);
	js_pairs(o, "DriverOpts", &out->driver_opts);
}

void endpoint_write(json_t *o, const struct endpoint *p, const struct engine *en)
{
	json_t *fixed;

	js_put_texts(o, "Aliases", &p->aliases);
	js_put_texts(o, "Links", &p->links);
	js_put_pairs(o, "DriverOpts", &p->driver_opts);
	if (!en || engine_has_api(en, 48))
		js_put_int(o, "GwPriority", p->gateway_priority);
	if (!en || engine_has_api(en, 44))
		js_put_text(o, "MacAddress", p->fixed_mac);
	if (p->has_config || p->fixed_ipv4 || p->fixed_ipv6 || p->link_local_ips.len) {
		fixed = js_put_object(o, "IPAMConfig");
		js_put_text(fixed, "IPv4Address", p->fixed_ipv4);
		js_put_text(fixed, "IPv6Address", p->fixed_ipv6);
		js_put_texts(fixed, "LinkLocalIPs", &p->link_local_ips);
	}
}

void endpoint_copy(struct endpoint *to, const struct endpoint *from)
{
	*to = (struct endpoint){.network = xstrdup_or_null(from->network),
				.has_config = from->has_config,
				.fixed_ipv4 = xstrdup_or_null(from->fixed_ipv4),
				.fixed_ipv6 = xstrdup_or_null(from->fixed_ipv6),
				.fixed_mac = xstrdup_or_null(from->fixed_mac),
				.gateway_priority = from->gateway_priority,
				.network_id = xstrdup_or_null(from->network_id),
				.ipv4 = xstrdup_or_null(from->ipv4),
				.gateway = xstrdup_or_null(from->gateway)};
	text_list_copy(&to->aliases, &from->aliases);
	text_list_copy(&to->links, &from->links);
	text_list_copy(&to->link_local_ips, &from->link_local_ips);
	pair_list_copy(&to->driver_opts, &from->driver_opts);
}

void endpoint_release(struct endpoint *p)
{
	FREE_TEXTS(p->network, p->fixed_ipv4, p->fixed_ipv6, p->fixed_mac, p->network_id,
		   p->ipv4, p->gateway);
	text_list_release(&p->aliases);
	text_list_release(&p->links);
	text_list_release(&p->link_local_ips);
	pair_list_release(&p->driver_opts);
	*p = (struct endpoint){0};
}

static int endpoint_load_json(const json_t *o, struct endpoint *out, struct err *e)
{
	if (!*js_text(o, "Network"))
		return err_set(e, CODE_JOURNAL_GARBLED,
			       "a saved network endpoint has no network");
	endpoint_read(js_text(o, "Network"), o, out);
	return 0;
}

void endpoint_list_release(struct endpoint_list *l)
{
	endpoints_free(l->items, l->len);
	*l = (struct endpoint_list){0};
}

char *endpoint_list_save(const struct endpoint_list *l)
{
	json_t *all = json_array();
	struct err ignored = {0};
	char *line;

	for (size_t i = 0; i < l->len; i++) {
		json_t *o = js_add_object(all);

		js_put_text(o, "Network", l->items[i].network);
		endpoint_write(o, &l->items[i], NULL);
	}
	/* Cannot fail: the texts came from JSON. */
	line = js_body(all, &ignored);
	return line ? line : xstrdup("[]");
}

int endpoint_list_load(const char *line, struct endpoint_list *out, struct err *e)
{
	json_t *all = js_parse(line, strlen(line), e);
	const json_t *o;
	size_t i;
	int rc = all ? 0 : -1;

	*out = (struct endpoint_list){0};
	if (all && !json_is_array(all))
		rc = err_set(e, CODE_JOURNAL_GARBLED,
			     "saved network endpoints are no list: '%.80s'", line);
	json_array_foreach (all, i, o) {
		if (rc == 0)
			rc = endpoint_load_json(o, GROW(out->items, out->len), e);
	}
	json_decref(all);
	if (rc < 0)
		endpoint_list_release(out);
	return rc;
}

/* ---- networks ---- */

void network_release(struct network *n)
{
	FREE_TEXTS(n->id, n->name, n->driver, n->scope, n->subnet, n->gateway);
	pair_list_release(&n->labels);
	pair_list_release(&n->options);
	text_list_release(&n->containers);
	text_list_release(&n->addresses);
	*n = (struct network){0};
}

void network_list_release(struct network_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		network_release(&l->items[i]);
	free(l->items);
	*l = (struct network_list){0};
}

static void put_pool(json_t *list, const struct address_pool *p)
{
	json_t *o = js_add_object(list);

	js_put_text(o, "Subnet", p->subnet);
	js_put_text(o, "Gateway", p->gateway);
	js_put_text(o, "IPRange", p->range);
	js_put_pairs(o, "AuxiliaryAddresses", &p->taken);
}

static void put_addresses(json_t *o, const struct network_spec *s)
{
	json_t *addresses, *pools;

	if (!s->subnet && !s->n_pools && !s->address_driver && !s->address_options.len)
		return;
	addresses = js_put_object(o, "IPAM");
	js_put_text(addresses, "Driver", s->address_driver);
	js_put_pairs(addresses, "Options", &s->address_options);
	pools = s->subnet || s->n_pools ? js_put_array(addresses, "Config") : NULL;
	if (s->subnet)
		js_put_text(js_add_object(pools), "Subnet", s->subnet);
	for (size_t i = 0; i < s->n_pools; i++)
		put_pool(pools, &s->pools[i]);
}

static json_t *create_body(const struct network_spec *s)
{
	json_t *o = json_object();

	js_put_text(o, "Name", s->name);
	js_put_text(o, "Driver", s->driver ? s->driver : "bridge");
	/* Engines below API 1.44 would make a second network of the same name. */
	js_put_true(o, "CheckDuplicate", true);
	js_put_true(o, "Internal", s->is_internal);
	js_put_true(o, "Attachable", s->is_attachable);
	js_put_pairs(o, "Labels", &s->labels);
	js_put_pairs(o, "Options", &s->options);
	js_put_true(o, "EnableIPv6", s->has_ipv6);
	put_addresses(o, s);
	return o;
}

/* The part that failed, for an error message: a swarm's engines have their own. */
static int network_refused(const struct engine *en, const char *name,
			   const struct call *c, struct err *e)
{
	char *text = call_message(&c->reply.body);
	bool not_here = strcasestr(text, "from a worker node") != NULL ||
			strcasestr(text, "not a swarm manager") != NULL;
	bool in_use = strcasestr(text, "in use by task") != NULL;

	free(text);
	(void)call_refused(c, e);
	if (not_here)
		return err_wrap(
			e,
			"network '%s' spans hosts, which is for the Docker daemon of a "
			"swarm manager to make and remove, and %s is none",
			name, engine_url(en));
	if (in_use)
		return err_wrap(e,
				"network '%s' is still used by containers of a host in "
				"the swarm: remove those first",
				name);
	return -1;
}

enum engine_result network_create(struct engine *en, const struct network_spec *spec,
				  char **out_id, struct err *e)
{
	struct call c = CALL("POST");
	enum engine_result result = ENGINE_FAILED;
	json_t *o = NULL;

	call_path(&c, "/networks/create", "", "");
	*out_id = NULL;
	c.body = create_body(spec);
	if (call_run(en, &c, e) < 0)
		goto out;
	if (c.reply.status == 409)
		result = ENGINE_ALREADY;
	else if (!call_ok(&c))
		(void)network_refused(en, spec->name, &c, e);
	else
		o = js_parse(strbuf_text(&c.reply.body), c.reply.body.len, e);
	if (o) {
		*out_id = js_dup(o, "Id");
		result = ENGINE_DONE;
	}
out:
	json_decref(o);
	call_release(&c);
	return result;
}

enum engine_result network_remove(struct engine *en, const char *name_or_id,
				  struct err *e)
{
	struct call c = CALL("DELETE");
	enum engine_result result = ENGINE_FAILED;

	call_path(&c, "/networks/", name_or_id, "");
	if (call_run(en, &c, e) == 0) {
		if (call_ok(&c))
			result = ENGINE_DONE;
		else if (call_gone(&c, NULL))
			result = ENGINE_GONE;
		else
			(void)network_refused(en, name_or_id, &c, e);
	}
	call_release(&c);
	return result;
}

static void network_read(json_t *o, struct network *out)
{
	const json_t *pool = json_array_get(js_at(js_at(o, "IPAM"), "Config"), 0);
	json_t *value;
	const char *id, *text;

	*out = (struct network){.id = js_dup(o, "Id"),
				.name = js_dup(o, "Name"),
				.driver = js_dup(o, "Driver"),
				.scope = js_dup(o, "Scope"),
				.is_attachable = js_bool(o, "Attachable"),
				.subnet = js_dup(pool, "Subnet"),
				.gateway = js_dup(pool, "Gateway")};
	js_pairs(o, "Labels", &out->labels);
	js_pairs(o, "Options", &out->options);
	json_object_foreach (js_at(o, "Containers"), id, value) {
		if (str_starts(id, "lb-")) /* an overlay's balancer: no container */
			continue;
		text_list_add(&out->containers, id);
		/* "172.18.0.3/16" */
		text = js_text(value, "IPv4Address");
		text_list_take(&out->addresses, xstrndup(text, strcspn(text, "/")));
	}
}

enum engine_result network_inspect(struct engine *en, const char *name_or_id,
				   struct network *out, struct err *e)
{
	json_t *o;
	enum engine_result result = call_get(en, "/networks/", name_or_id, "", NULL, &o,
					     e);

	if (result == ENGINE_DONE)
		network_read(o, out);
	json_decref(o);
	return result;
}

int network_list(struct engine *en, const char *label, struct network_list *out,
		 struct err *e)
{
	json_t *all, *o;
	int rc = call_list(en, "/networks", label, &all, e);
	size_t i;

	*out = (struct network_list){0};
	json_array_foreach (all, i, o) {
		struct network one;

		network_read(o, &one);
		if (pair_list_carries(&one.labels, label)) /* as containers.c */
			*GROW(out->items, out->len) = one;
		else
			network_release(&one);
	}
	json_decref(all);
	return rc;
}

/* Is the container in the network? DONE: yes, ALREADY: no; GONE: there is no such container. */
static enum engine_result network_find_container(struct engine *en, const char *container,
						 const char *network, struct err *e)
{
	const char *name;
	json_t *o, *end;
	enum engine_result result = call_get(en, "/containers/", container, "/json",
					     "no such container", &o, e);
	bool is_in = false;

	json_object_foreach (js_at(js_at(o, "NetworkSettings"), "Networks"), name, end) {
		if (strcmp(name, network) == 0 ||
		    strcmp(js_text(end, "NetworkID"), network) == 0)
			is_in = true;
	}
	json_decref(o);
	return result == ENGINE_DONE && !is_in ? ENGINE_ALREADY : result;
}

/*
 * Asks, and when refused looks whether it is already as wanted: the engine answers 403, 404, 409
 * or 500 to that, by version.
 */
static enum engine_result network_change_membership(struct engine *en, struct call *c,
						    const char *container,
						    const char *network, bool want_in,
						    struct err *e)
{
	enum engine_result result = ENGINE_FAILED, is;
	struct err ignored = {0};

	if (call_run(en, c, e) < 0)
		goto out;
	result = ENGINE_DONE;
	if (call_ok(c))
		goto out;
	is = network_find_container(en, container, network, &ignored);
	result = want_in == (is == ENGINE_DONE) ? ENGINE_ALREADY : ENGINE_FAILED;
	if (is == ENGINE_GONE || is == ENGINE_FAILED)
		result = is;
	if (result == ENGINE_FAILED)
		(void)call_refused(c, e);
out:
	call_release(c);
	return result;
}

enum engine_result network_connect(struct engine *en, const char *container,
				   const struct endpoint *p, struct err *e)
{
	struct call c = CALL("POST");

	call_path(&c, "/networks/", p->network, "/connect");
	c.body = json_object();
	js_put_text(c.body, "Container", container);
	endpoint_write(js_put_object(c.body, "EndpointConfig"), p, en);
	return network_change_membership(en, &c, container, p->network, true, e);
}

enum engine_result network_disconnect(struct engine *en, const char *network,
				      const char *container, struct err *e)
{
	struct call c = CALL("POST");

	call_path(&c, "/networks/", network, "/disconnect");
	c.body = json_object();
	js_put_text(c.body, "Container", container);
	return network_change_membership(en, &c, container, network, false, e);
}
