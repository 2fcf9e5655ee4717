/* ports.c - the keys `ports` and `expose` of a service. */
#include <ctype.h>

#include "base/mem.h"
#include "base/str.h"
#include "compose/port_reservation.h"
#include "compose/readers.h"

enum { RANGE_MAX = 100 }; /* ports in one range */

/* A published port or range as written: texts, not yet numbers. */
struct port_text {
	char *ip;   /* NULL: none given */
	char *host; /* NULL: the engine chooses */
	char *container;
	char *protocol; /* NULL: tcp */
};

struct port_range {
	int64_t first, last;
};

static void port_text_release(struct port_text *t)
{
	FREE_TEXTS(t->ip, t->host, t->container, t->protocol);
}

/* Digits only: a port is never octal, and has no sign. */
static bool port_parse_digits(const char *text, size_t len, int64_t *out)
{
	*out = 0;
	for (size_t i = 0; i < len; i++) {
		if (!isdigit((unsigned char)text[i]) || *out > UINT16_MAX)
			return false;
		*out = *out * 10 + (text[i] - '0');
	}
	return len > 0 && *out <= UINT16_MAX;
}

static bool parse_range(const char *text, struct port_range *out)
{
	const char *dash = strchr(text, '-');
	struct port_range r;

	if (!port_parse_digits(text, dash ? (size_t)(dash - text) : strlen(text),
			       &r.first))
		return false;
	r.last = r.first;
	if (dash && !port_parse_digits(dash + 1, strlen(dash + 1), &r.last))
		return false;
	*out = r;
	return r.last >= r.first;
}

/* Where a port is bound: this machine's loopback only, also if the file has another address. */
static const char *bound_ip(struct compose_reader *r, const struct ynode *at,
			    const char *ip, const char *container)
{
	if (ip && (str_starts(ip, "127.") || strcmp(ip, "::1") == 0))
		return ip;
	if (!ip || strcmp(ip, "0.0.0.0") == 0 || strcmp(ip, "::") == 0)
		diags_report(r->diags, CODE_COMPOSE_PUBLISHED, at,
			     "port %s is bound to 127.0.0.1 instead of all addresses",
			     container);
	else
		diags_report(r->diags, CODE_COMPOSE_PUBLISHED, at,
			     "port %s is bound to 127.0.0.1 instead of %s", container,
			     ip);
	return "127.0.0.1";
}

static bool is_same_port(const struct port_map *a, const struct port_map *b)
{
	return a->container_port == b->container_port && a->host_port == b->host_port &&
	       a->is_published == b->is_published &&
	       strcmp(a->protocol, b->protocol) == 0 &&
	       strcmp(a->host_ip ? a->host_ip : "", b->host_ip ? b->host_ip : "") == 0;
}

/* Written twice it is one port. */
static void service_add_port_once(struct service *s, const struct ynode *at,
				  const struct port_map *port)
{
	for (size_t i = 0; i < s->spec.n_ports; i++)
		if (is_same_port(&s->spec.ports[i], port))
			return;
	service_add_port(s, *port, port->host_ip, at);
}

/* "TCP" is tcp; false: it is none of the three. */
static bool port_read_protocol(const char *text, char out[8])
{
	static const char *const known[] = {"tcp", "udp", "sctp"};

	for (size_t i = 0; i < ARRAY_LEN(known); i++)
		if (strcasecmp(text && *text ? text : "tcp", known[i]) == 0) {
			(void)snprintf(out, 8, "%s", known[i]);
			return true;
		}
	return false;
}

/* One port of the range for one port of the container: the first that is free, as the engine takes it. It is
 * chosen here, so that it is known, and kept. */
static uint16_t choose_from_range(const struct compose_reader *r, const char *ip,
				  const struct port_range *range)
{
	struct port_reservations *claims = r->compose->claims;

	for (int64_t port = range->first; claims && port <= range->last; port++)
		if (port_reservations_take(claims, ip, (uint16_t)port))
			return (uint16_t)port;
	return claims ? 0 : (uint16_t)range->first;
}

static bool check_ranges(struct compose_reader *r, const struct ynode *at,
			 const struct port_text *t, struct port_range *inside,
			 struct port_range *outside)
{
	int64_t more;

	if (!parse_range(t->container, inside) || inside->first == 0 ||
	    (t->host && !parse_range(t->host, outside))) {
		diags_report(
			r->diags, CODE_COMPOSE_PORTS, at,
			"'%s' is no port: write \"127.0.0.1:29092:9092\" (host:container)",
			at->text[0] ? at->text : t->container);
		return false;
	}
	more = inside->last - inside->first;
	if (more >= RANGE_MAX) {
		diags_report(
			r->diags, CODE_COMPOSE_PORTS, at,
			"a range of %d ports: kchaos publishes %d at most; name those "
			"that are used",
			(int)more + 1, RANGE_MAX);
		return false;
	}
	if (t->host && more > 0 && outside->last - outside->first != more) {
		diags_report(r->diags, CODE_COMPOSE_PORTS, at,
			     "the two port ranges are of different length");
		return false;
	}
	return true;
}

static void service_add_port_range(struct compose_reader *r, struct service *s,
				   const struct ynode *at, const struct port_text *t)
{
	struct port_range inside, outside = {0, 0};
	struct port_map p = {.is_published = true};
	bool is_choice;
	char ip[64];

	if (!check_ranges(r, at, t, &inside, &outside))
		return;
	if (!port_read_protocol(t->protocol, p.protocol)) {
		diags_report(r->diags, CODE_COMPOSE_PORTS, at,
			     "a port's protocol is tcp, udp or sctp, not '%s'",
			     t->protocol);
		return;
	}
	(void)snprintf(ip, sizeof(ip), "%s", bound_ip(r, at, t->ip, t->container));
	p.host_ip = ip;
	is_choice = inside.first == inside.last && outside.first != outside.last;
	for (int64_t i = 0; i <= inside.last - inside.first; i++) {
		p.container_port = (uint16_t)(inside.first + i);
		p.host_port = is_choice ? choose_from_range(r, ip, &outside)
			      : t->host ? (uint16_t)(outside.first + i)
					: 0;
		if (is_choice && p.host_port == 0)
			diags_report(r->diags, CODE_NO_FREE_PORT, at,
				     "no port of '%s' is free on this machine", t->host);
		service_add_port_once(s, at, &p);
	}
}

/* What is left of the container's port: "host", "ip:host", "ip:" or "[::1]". */
static void split_outside(const char *text, struct port_text *out)
{
	const char *bracket = *text == '[' ? strchr(text, ']') : NULL;
	const char *colon = strrchr(bracket ? bracket : text, ':');
	const char *host = colon ? colon + 1 : bracket ? "" : text;

	if (bracket)
		out->ip = xstrndup(text + 1, (size_t)(bracket - text - 1));
	else if (colon)
		out->ip = xstrndup(text, (size_t)(colon - text));
	out->host = *host ? xstrdup(host) : NULL;
}

/* [[ip:][host]:]container[/protocol]; an IPv6 address stands in brackets. */
static void split_short(const char *text, struct port_text *out)
{
	char *rest = xstrdup(text), *slash = strrchr(rest, '/'), *colon;

	if (slash) {
		*slash = '\0';
		out->protocol = xstrdup(slash + 1);
	}
	colon = strrchr(rest, ':');
	out->container = xstrdup(colon ? colon + 1 : rest);
	if (colon) {
		*colon = '\0';
		split_outside(rest, out);
	}
	free(rest);
}

static char *long_text(struct compose_reader *r, const struct ynode *map, const char *key)
{
	const struct ynode *v = ynode_get(map, key);

	return v && compose_check_scalar(v, key, r->diags) && *v->text ? xstrdup(v->text)
								       : NULL;
}

static void port_read_long(struct compose_reader *r, struct service *s,
			   const struct ynode *map)
{
	static const char *const known[] = {"target",       "published", "host_ip",
					    "protocol",     "mode",      "name",
					    "app_protocol", NULL};
	struct port_text t = {.ip = long_text(r, map, "host_ip"),
			      .host = long_text(r, map, "published"),
			      .container = long_text(r, map, "target"),
			      .protocol = long_text(r, map, "protocol")};
	const struct ynode *at = ynode_get(map, t.host ? "published" : "target");
	char unused[8];

	compose_check_keys(r, map, known, "port");
	/* Docker takes "tcp/udp" for tcp. */
	if (t.protocol)
		t.protocol[strcspn(t.protocol, "/")] = '\0';
	if (!port_read_protocol(t.protocol, unused))
		at = ynode_get(map, "protocol");
	if (t.container)
		service_add_port_range(r, s, at, &t);
	else
		diags_report(r->diags, CODE_COMPOSE_PORTS, map,
			     "a port needs a 'target'");
	port_text_release(&t);
}

void read_ports(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (ynode_is_null(v) || !compose_check_list(v, "'ports'", r->diags))
		return;
	yaml_foreach (e, v) {
		struct port_text t = {0};

		if (ynode_is_map(e->value)) {
			port_read_long(r, s, e->value);
		} else if (compose_check_scalar(e->value, "ports", r->diags)) {
			split_short(e->value->text, &t);
			service_add_port_range(r, s, e->value, &t);
		}
		port_text_release(&t);
	}
}

/* "80", "80-85" or "53/udp" */
static void add_exposed(struct compose_reader *r, struct service *s,
			const struct ynode *at, const char *text)
{
	const char *slash = strchr(text, '/');
	char *ports = xstrndup(text, slash ? (size_t)(slash - text) : strlen(text));
	struct port_map p = {0};
	struct port_range range;
	bool ok = parse_range(ports, &range) && range.first > 0 &&
		  range.last - range.first < RANGE_MAX &&
		  port_read_protocol(slash ? slash + 1 : NULL, p.protocol);

	free(ports);
	if (!ok) {
		diags_report(r->diags, CODE_COMPOSE_PORTS, at, "'%s' is no port", text);
		return;
	}
	for (int64_t port = range.first; port <= range.last; port++) {
		p.container_port = (uint16_t)port;
		service_add_port_once(s, at, &p);
	}
}

/* Only for the engine: every port of a container can be reached in its network anyway. */
void read_expose(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	struct text_list ports = {0};

	if (compose_read_texts(v, "expose", &ports, r->diags))
		for (size_t i = 0; i < ports.len; i++)
			add_exposed(r, s, v, ports.items[i]);
	text_list_release(&ports);
}
