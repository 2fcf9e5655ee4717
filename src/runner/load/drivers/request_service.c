#include "runner/load/drivers/request_service.h"

#include "base/http_target.h"
#include "base/mem.h"
#include "docker/containers.h"
#include "docker/local_network.h"
#include "docker/own_container.h"
#include "docker/web_client.h"

#include <ctype.h>

#define THIS_MACHINE "127.0.0.1"
#define CHECK_NS     (5 * NS_PER_S)

struct request_service {
	const struct topology *topology;
	const struct node *node;
	int port;
	const atomic_bool *cancel;
	struct engine *engine; /* NULL: not connected */
	/* the container of kchaos; without id: it does not run in a container */
	struct container_state self;
	char *address; /* the last address; NULL: none */
	struct text_list hosts;
	bool is_sure;
	bool is_running; /* when it was last inspected */
};

struct request_service *request_service_new(const struct topology *t,
					    const struct node *n, int port,
					    const atomic_bool *cancel)
{
	struct request_service *s = xcalloc(1, sizeof(*s));

	*s = (struct request_service){
		.topology = t, .node = n, .port = port, .cancel = cancel};
	return s;
}

void request_service_free(struct request_service *s)
{
	if (!s)
		return;
	engine_close(s->engine);
	container_state_release(&s->self);
	text_list_release(&s->hosts);
	free(s->address);
	free(s);
}

static char *join_address(const char *host, int port)
{
	return xasprintf(strchr(host, ':') ? "[%s]:%d" : "%s:%d", host, port);
}

static bool is_in_host_network(const struct container_state *s)
{
	return strcmp(s->network_mode ? s->network_mode : "", "host") == 0;
}

/* The container's address in a network that it shares with `self`. */
static const char *container_address(const struct container_state *s,
				     const struct container_state *self)
{
	for (size_t i = 0; i < s->n_networks; i++) {
		const struct endpoint *p = &s->networks[i];

		if (p->ipv4 && *p->ipv4 && container_state_network(self, p->network))
			return p->ipv4;
	}
	return NULL;
}

/* A port that is published for one address can be reached only there. */
static char *published_address(const struct port_map *p, const char *host)
{
	bool is_any = !p->host_ip || !*p->host_ip || strcmp(p->host_ip, "0.0.0.0") == 0 ||
		      strcmp(p->host_ip, "::") == 0;

	return join_address(is_any ? host : p->host_ip, p->host_port);
}

char *request_service_address(const struct container_state *s,
			      const struct container_state *self, const char *host,
			      int port)
{
	const struct port_map *published = container_state_port(s, (uint16_t)port);
	const char *ip;

	if (!s->running)
		return NULL;
	if (self && !is_in_host_network(self)) {
		ip = container_address(s, self);
		return ip ? join_address(ip, port) : NULL;
	}
	if (is_in_host_network(s))
		return join_address(host, port);
	if (published && published->host_port)
		return published_address(published, host);
	ip = local_network_address(s);
	return ip ? join_address(ip, port) : NULL;
}

static int find_engine(const struct request_service *s, struct engine_where *out,
		       struct err *e)
{
	const struct host *h = topology_host(s->topology, s->node);

	return h ? engine_where_of(h->engine, h->tls, NULL, out, e)
		 : engine_where_find(NULL, out, e);
}

/* The container of kchaos joins the nodes' networks before the load starts, so its state stays the same. */
static void find_self(struct request_service *s)
{
	struct err ignored = {0};
	SCOPED(text_free) char *id = own_container_find(s->engine);

	if (id && container_inspect(s->engine, id, &s->self, &ignored) != ENGINE_DONE)
		s->self = (struct container_state){0};
}

static bool connect_engine(struct request_service *s, int64_t timeout_ms)
{
	struct engine_where where = {0};
	struct err ignored = {0}; /* the next request tries again */

	if (s->engine) {
		engine_set_timeout(s->engine, timeout_ms);
		return true;
	}
	if (find_engine(s, &where, &ignored) == 0)
		s->engine = engine_open_within(&where, timeout_ms, s->cancel, &ignored);
	engine_where_release(&where);
	if (s->engine)
		find_self(s);
	return s->engine != NULL;
}

static void note_hosts(struct request_service *s, const struct container_state *state)
{
	text_list_release(&s->hosts);
	if (!state->running)
		return;
	text_list_add(&s->hosts, s->node->name);
	text_list_add_once(&s->hosts, state->name);
	text_list_add_once(&s->hosts, state->hostname);
	for (size_t i = 0; i < state->n_networks; i++) {
		text_list_add_once(&s->hosts, state->networks[i].ipv4);
		text_list_copy(&s->hosts, &state->networks[i].aliases);
	}
}

const struct text_list *request_service_hosts(const struct request_service *s)
{
	return &s->hosts;
}

const char *request_service_find(struct request_service *s, int64_t timeout_ns)
{
	const struct host *h = topology_host(s->topology, s->node);
	int64_t timeout_ms = timeout_ns / NS_PER_MS;
	SCOPED(container_state_release) struct container_state state = {0};
	struct err ignored = {0};
	enum engine_result got;

	if (s->is_sure || !connect_engine(s, timeout_ms > 0 ? timeout_ms : 1))
		return s->address;
	got = container_inspect(s->engine, s->node->container, &state, &ignored);
	/* after a failed request, the last address may still be valid */
	if (got != ENGINE_FAILED) {
		free(s->address);
		s->address = got != ENGINE_DONE
				     ? NULL
				     : request_service_address(
					       &state, s->self.id ? &s->self : NULL,
					       h && h->address ? h->address
							       : THIS_MACHINE,
					       s->port);
		s->is_sure = s->address != NULL;
		s->is_running = state.running && !state.restarting;
		note_hosts(s, &state);
	}
	return s->address;
}

int request_service_check(const struct topology *t, const struct node *n, int port,
			  struct err *e)
{
	struct request_service *s = request_service_new(t, n, port, NULL);
	bool is_out_of_reach = !request_service_find(s, CHECK_NS) && s->is_running;
	const char *advice = s->self.id ? "put it into a network of the nodes"
					: "publish the port with 'ports'";

	request_service_free(s);
	if (!is_out_of_reach)
		return 0;
	return err_set(
		e, CODE_NOT_WARM,
		"port %d of service '%s' cannot be reached, because kchaos is in none of its networks: %s",
		port, n->name, advice);
}

void request_service_doubt(struct request_service *s)
{
	s->is_sure = false;
}

/* ---- for the user's commands ---- */

static void service_export_port(struct request_service *s, int port,
				struct pair_list *out)
{
	SCOPED(text_free)
	char *name = xasprintf("KCHAOS_ADDRESS_%s_%d", s->node->name, port);

	for (char *c = name; *c; c++)
		if (*c >= 'a' && *c <= 'z')
			*c = (char)(*c - 'a' + 'A');
		else if (!isalnum((unsigned char)*c))
			*c = '_';
	free(s->address);
	s->address = NULL;
	s->is_sure = false;
	s->port = port;
	if (request_service_find(s, CHECK_NS))
		pair_list_set(out, name, s->address);
}

void request_service_variables(const struct topology *t, const struct node *n,
			       struct pair_list *out)
{
	struct request_service *s = request_service_new(t, n, 0, NULL);
	SCOPED(container_state_release) struct container_state state = {0};
	struct err ignored = {0}; /* then it has no address */

	if (connect_engine(s, CHECK_NS / NS_PER_MS) &&
	    container_inspect(s->engine, n->container, &state, &ignored) == ENGINE_DONE)
		for (size_t i = 0; i < state.n_ports; i++)
			service_export_port(s, state.ports[i].container_port, out);
	request_service_free(s);
}

char *request_origin(const struct topology *t, const char *url)
{
	struct http_target to = {{0}, 0};
	const struct node *n;
	char *address, *origin;

	if (http_target_parse(url, &to))
		return NULL;
	n = topology_any_by_name(t, to.host);
	if (n) {
		struct request_service *s = request_service_new(t, n, to.port, NULL);

		address = xstrdup_or_null(request_service_find(s, CHECK_NS));
		request_service_free(s);
	} else {
		address = join_address(to.host, to.port);
	}
	origin = address ? xasprintf("%.*s://%s", (int)strcspn(url, ":"), url, address)
			 : NULL;
	free(address);
	return origin;
}

/* Without TLS: the certificate is not for this address. */
bool request_origin_listens(const char *origin)
{
	SCOPED(text_free) char *url = xasprintf("http%s", origin + strcspn(origin, ":"));

	return web_port_stays_open(&(struct web_request){
		.method = "GET", .url = url, .timeout_ns = 700 * NS_PER_MS});
}

const struct node *url_service(const struct topology *t, const char *url, int *out_port)
{
	struct http_target to = {{0}, 0};

	if (http_target_parse(url, &to))
		return NULL;
	*out_port = to.port;
	return topology_any_by_name(t, to.host);
}
