#include "model/cluster/topology.h"

#include "base/crc32c.h"
#include "base/ids.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "model/cluster/address_book.h"

#include <strings.h>

static void address_release(struct address *a)
{
	free(a->host);
	free(a->advertised_host);
}

static void nodes_free(struct node *nodes, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		free(nodes[i].name);
		free(nodes[i].container);
		address_release(&nodes[i].broker);
		address_release(&nodes[i].controller);
		free(nodes[i].left_out);
		free(nodes[i].missing_service);
		free(nodes[i].missing_image);
		free(nodes[i].rack);
		params_release(&nodes[i].setup.settings);
	}
	free(nodes);
}

void topology_release(struct topology *t)
{
	nodes_free(t->nodes, t->len);
	nodes_free(t->aux_services, t->n_aux_services);
	free(t->project);
	free(t->image);
	free(t->image_id);
	free(t->client_listener);
	free(t->servers);
	address_book_free(t->addresses);
	text_list_release(&t->observed_topics);
	replacement_release(&t->replacement);
	hosts_release(&t->hosts);
	client_security_release(&t->security);
	client_security_release(&t->controller_security);
	*t = (struct topology){0};
}

struct node *topology_add(struct topology *t)
{
	return GROW(t->nodes, t->len);
}

bool is_aux_service(int32_t id)
{
	return id <= AUX_SERVICE_IDS;
}

static int32_t aux_service_id(const char *name)
{
	return AUX_SERVICE_IDS - (int32_t)(crc32c(0, name, strlen(name)) & 0x3fffffffU);
}

struct node *topology_add_aux_service(struct topology *t, const char *name)
{
	int32_t id = aux_service_id(name);
	struct node *n;

	if (topology_any_by_id(t, id))
		return NULL;
	n = GROW(t->aux_services, t->n_aux_services);
	n->id = id;
	n->name = xstrdup(name);
	return n;
}

const struct host *topology_host(const struct topology *t, const struct node *n)
{
	size_t i = (size_t)n->host;

	return n->host >= 0 && i < t->hosts.len ? &t->hosts.at[i] : NULL;
}

static int by_id(const void *a, const void *b)
{
	int32_t x = ((const struct node *)a)->id, y = ((const struct node *)b)->id;

	return (x > y) - (x < y);
}

void topology_sort(struct topology *t)
{
	if (t->len)
		qsort(t->nodes, t->len, sizeof(*t->nodes), by_id);
}

size_t topology_index(const struct topology *t, int32_t id)
{
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].id == id)
			return i;
	return t->len;
}

const struct node *topology_by_id(const struct topology *t, int32_t id)
{
	size_t i = topology_index(t, id);

	return i < t->len ? &t->nodes[i] : NULL;
}

const struct node *topology_by_name(const struct topology *t, const char *name)
{
	for (size_t i = 0; i < t->len; i++)
		if (strcmp(t->nodes[i].name, name) == 0)
			return &t->nodes[i];
	return NULL;
}

const struct node *topology_each(const struct topology *t, size_t i)
{
	if (i < t->len)
		return &t->nodes[i];
	return i - t->len < t->n_aux_services ? &t->aux_services[i - t->len] : NULL;
}

const struct node *topology_any_by_id(const struct topology *t, int32_t id)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(t, i)); i++)
		if (n->id == id)
			return n;
	return NULL;
}

const char *topology_name(const struct topology *t, int32_t id)
{
	const struct node *n = topology_any_by_id(t, id);

	return n ? n->name : NULL;
}

const struct node *topology_any_by_name(const struct topology *t, const char *name)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(t, i)); i++)
		if (strcmp(n->name, name) == 0)
			return n;
	return NULL;
}

struct node_text node_short_name(const struct node *n)
{
	struct node_text t;

	if (is_aux_service(n->id))
		(void)snprintf(t.text, sizeof(t.text), "service %.140s", n->name);
	else
		(void)snprintf(t.text, sizeof(t.text), "node %d", (int)n->id);
	return t;
}

struct node_text node_title(const struct node *n)
{
	struct node_text t;

	if (is_aux_service(n->id))
		return node_short_name(n);
	(void)snprintf(t.text, sizeof(t.text), "node %d (%.130s)", (int)n->id, n->name);
	return t;
}

static size_t with_role(const struct topology *t, unsigned role)
{
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += (t->nodes[i].roles & role) != 0;
	return n;
}

size_t topology_voters(const struct topology *t)
{
	return with_role(t, ROLE_CONTROLLER);
}

size_t topology_brokers(const struct topology *t)
{
	return with_role(t, ROLE_BROKER);
}

const char *quorum_kind_name(enum quorum_kind k)
{
	static const char *const names[] = {[QUORUM_UNKNOWN] = "unknown",
					    [QUORUM_STATIC] = "static",
					    [QUORUM_DYNAMIC] = "dynamic"};

	return names[k];
}

size_t quorum_majority(size_t voters)
{
	return voters / 2 + 1;
}

size_t quorum_minority(size_t voters)
{
	return voters ? (voters - 1) / 2 : 0;
}

static void add_server(struct strbuf *out, const char *host, int port)
{
	bool is_ipv6 = strchr(host, ':') != NULL;

	strbuf_addf(out, "%s%s%s%s:%d", out->len ? "," : "", is_ipv6 ? "[" : "", host,
		    is_ipv6 ? "]" : "", port);
}

char *topology_bootstrap(const struct topology *t)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++)
		if ((t->nodes[i].roles & ROLE_BROKER) && t->nodes[i].broker.host)
			add_server(&b, t->nodes[i].broker.host, t->nodes[i].broker.port);
	return strbuf_detach(&b);
}

static const char *address_advertised_host(const struct address *a)
{
	return a->advertised_host ? a->advertised_host : a->host;
}

static int address_advertised_port(const struct address *a)
{
	return a->advertised_host ? a->advertised_port : a->port;
}

/* Brokers that have joined an external cluster, or have moved. */
static void add_new_servers(struct strbuf *out, const struct topology *t,
			    const struct ids *only)
{
	SCOPED(ids_release) struct ids all = {0};

	address_book_ids(t->addresses, &all);
	for (size_t i = 0; i < all.len; i++) {
		int port = 0;
		SCOPED(text_free)
		char *host = address_book_get(t->addresses, all.id[i], &port);

		if (host && !topology_advertised_at(t, host, port) &&
		    (!only || !only->len || ids_has(only, all.id[i])))
			add_server(out, host, port);
	}
}

char *topology_advertised_bootstrap(const struct topology *t, const struct ids *only)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++) {
		const struct address *at = &t->nodes[i].broker;

		if (only && only->len && !ids_has(only, t->nodes[i].id))
			continue;
		if ((t->nodes[i].roles & ROLE_BROKER) && at->host)
			add_server(&b, address_advertised_host(at),
				   address_advertised_port(at));
	}
	if (t->addresses)
		add_new_servers(&b, t, only);
	/* All brokers may have moved. */
	if (t->servers && !(only && only->len))
		strbuf_addf(&b, ",%s", t->servers);
	return strbuf_detach(&b);
}

const struct address *topology_advertised_at(const struct topology *t, const char *host,
					     int port)
{
	for (size_t i = 0; i < t->len; i++) {
		const struct address *at = &t->nodes[i].broker;

		if (at->host && address_advertised_port(at) == port &&
		    strcasecmp(address_advertised_host(at), host) == 0)
			return at;
	}
	return NULL;
}

enum security_protocol topology_protocol(const struct topology *t)
{
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].broker.host)
			return t->nodes[i].broker.protocol;
	return SECURITY_PLAINTEXT;
}

char *external_node_name(int32_t id, unsigned roles)
{
	return xasprintf("%s%d", roles & ROLE_BROKER ? "kafka" : "controller", (int)id);
}

void topology_add_brokers(struct topology *t, struct address_book *book,
			  enum security_protocol protocol)
{
	struct ids all = {0};

	address_book_ids(book, &all);
	for (size_t i = 0; i < all.len; i++) {
		struct address at = {.protocol = protocol};

		if (topology_by_id(t, all.id[i]))
			continue;
		at.host = address_book_get(book, all.id[i], &at.port);
		at.advertised_host = xstrdup(at.host);
		at.advertised_port = at.port;
		*topology_add(t) = (struct node){
			.id = all.id[i],
			.name = external_node_name(all.id[i], ROLE_BROKER),
			.roles = ROLE_BROKER,
			.broker = at};
	}
	ids_release(&all);
	topology_sort(t);
}

bool project_is_external(const char *project)
{
	return project && str_starts(project, EXTERNAL_PREFIX);
}
