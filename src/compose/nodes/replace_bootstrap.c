/*
 * replace_bootstrap.c - what an old broker becomes: a bootstrap address under its names and ports.
 *
 * Like a load balancer, it passes each connection to a node that answers. An alias on all nodes would not do: it leads
 * to paused ones, too, and a port of the host belongs to one container. Clients learn the nodes' own addresses from the
 * first response, so their records do not pass through it.
 */
#include "../../../compose/image/helper_recipe.h"
#include "base/ids.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/replacing.h"
#include "compose/port_variables.h"

enum { FIRST_OUTSIDE_PORT = 21001 };

/* The request is ApiVersions; a broker answers it once it is registered. */
static const char forwarding[] =
	"answers() {\n"
	"  timeout 2 bash -c 'exec 3<>/dev/tcp/$0/19092 &&\n"
	"    printf \"\\0\\0\\0\\12\\0\\22\\0\\0\\0\\0\\0\\1\\0\\0\" >&3 && read -rd \"\" -u3' $1 2>/dev/null\n"
	"}\n"
	"pass() { # to the node that answers first\n"
	"  read -r node < <(for n in $nodes; do answers $n && echo $n & done) &&\n"
	"    exec socat - TCP:$node:$port,nodelay\n"
	"}\n"
	"listen() { # PORT, PORT OF THE NODES, [NODE]\n"
	"  port=$2 nodes=${3:-$nodes} socat TCP-LISTEN:$1,fork,reuseaddr,nodelay,backlog=128 EXEC:'bash -c pass',nofork &\n"
	"}\n"
	"export -f answers pass\n"
	"trap exit TERM\n"
	"rm -f /tmp/ready\n"
	"for n in $nodes; do # a node that has ended has no name\n"
	"  until answers $n; do\n"
	"    getent hosts $n >/dev/null && ((SECONDS < 120)) || { missing=$n; break; }\n"
	"    sleep 0.3\n"
	"  done\n"
	"done\n";
static_assert(REPLICATION_PORT == 19092, "as in the scripts");

/* Kafka's own tool would take a second or more for each topic. */
static const char creating[] =
	"int() { for ((s = 8 * $1 - 8; s >= 0; s -= 8)); do printf '\\\\x%02x' $(($2 >> s & 255)); done; }\n"
	"text() { int 2 ${#1}; printf %s \"$1\"; }\n"
	"create() { # TOPIC, PARTITIONS, REPLICAS, [SETTING, VALUE]...: a CreateTopics request, version 2\n"
	"  [ -z \"$missing\" ] || return\n"
	"  request=$(int 2 19; int 2 2; int 4 1; int 2 0; int 4 1; text $1; int 4 $2; int 2 $3; int 4 0\n"
	"    int 4 $((($# - 3) / 2)); for word in \"${@:4}\"; do text $word; done; int 4 30000; int 1 0)\n"
	"  exec 3<>/dev/tcp/${nodes%% *}/19092\n"
	"  printf \"$(int 4 $(printf \"$request\" | wc -c))$request\" >&3\n"
	"  error=$(head -c $((20 + ${#1})) <&3 | tail -c 1 | od -An -td1 | tr -d ' ')\n"
	"  exec 3<&-\n"
	"  [[ $error == 0 || $error == 36 ]] || { echo \"cannot create topic $1: Kafka's error $error\"; exit 1; }\n"
	"}\n";

struct bootstrap {
	struct replacing *x;
	const struct old_broker *broker;
	struct ynode *service;
	struct strbuf script;
	struct ids ports; /* at which it listens */
};

static void note_address(struct replacing *x, enum replacement_kind kind,
			 const char *host, int port)
{
	char *address = xasprintf("%s:%d", host, port);

	replacement_add(x->done, kind, address, NULL, NULL);
	free(address);
}

static void bootstrap_listen(struct bootstrap *f, int port, int to, const char *node)
{
	if (ids_has(&f->ports, port))
		return;
	ids_add(&f->ports, port);
	strbuf_addf(&f->script, "listen %d %d%s%s\n", port, to, *node ? " " : "", node);
}

/* ---- from containers ---- */

static void lead_listener(struct bootstrap *f, const struct old_listener *l)
{
	const struct entrance *en = replacing_entrance(f->x, l);
	bool is_foreign = old_listener_is_foreign(f->broker, l);
	bool is_name = *l->host && !is_foreign && !host_is_loopback(l->host);
	const char *host = is_name ? l->host : f->broker->service->name;

	if (en)
		bootstrap_listen(f, l->port, en->port, "");
	if (en && is_name)
		bootstrap_listen(f, l->advertised_port, en->port, "");
	if (!host_is_loopback(l->host) || f->broker->n_listeners == 1 || !en)
		note_address(f->x, en ? REPLACED_ADDRESS : REPLACED_ADDRESS_LOST, host,
			     is_name ? l->advertised_port : l->port);
	if (is_foreign)
		note_address(f->x, REPLACED_ADDRESS_LOST, l->host, l->advertised_port);
}

static void relay_to_each_node(struct bootstrap *f)
{
	const struct replacing *x = f->x;

	for (const struct entrance *en = x->entrances; en < x->entrances + x->n_entrances;
	     en++)
		for (size_t i = 0; en->relay_port && i < x->node_names.len; i++)
			bootstrap_listen(f, en->relay_port + (int)i, en->port,
					 x->node_names.items[i]);
}

static void bootstrap_names(const struct bootstrap *f, struct text_list *out)
{
	const struct old_broker *b = f->broker;

	text_list_add_once(out, b->service->spec.hostname);
	for (const struct old_listener *l = b->listeners;
	     l < b->listeners + b->n_listeners; l++)
		if (*l->host && !strpbrk(l->host, ".:{$") && !host_is_loopback(l->host))
			text_list_add_once(out, l->host);
	for (size_t i = 0; b == f->x->brokers && i < f->x->zookeeper_names.len; i++)
		text_list_add_once(out, f->x->zookeeper_names.items[i]);
}

static void keep_network(struct bootstrap *f, struct ynode *networks,
			 const struct service_network *old /* NULL: the default */)
{
	struct replacing *x = f->x;
	struct ynode *network = replacing_put_new(x, networks, old ? old->key : "default",
						  YNODE_MAP);
	struct ynode *aliases = replacing_copy(x, NULL, YNODE_LIST);
	struct text_list names = {0};

	if (old)
		text_list_copy(&names, &old->aliases);
	bootstrap_names(f, &names);
	for (size_t i = 0; i < names.len; i++)
		if (strcmp(names.items[i], f->broker->service->name) != 0)
			replacing_put_text(x, aliases, NULL, "%s", names.items[i]);
	if (aliases->len)
		replacing_put(x, network, "aliases", aliases);
	if (old && old->ipv4)
		replacing_put_text(x, network, "ipv4_address", "%s", old->ipv4);
	text_list_release(&names);
}

static void keep_names(struct bootstrap *f)
{
	const struct service *old = f->broker->service;
	struct ynode *networks;

	if (old->own_name)
		replacing_put(f->x, f->service, "container_name",
			      ynode_get(old->map, "container_name"));
	networks = replacing_put_new(f->x, f->service, "networks", YNODE_MAP);
	for (size_t i = 0; i < old->n_networks; i++)
		keep_network(f, networks, &old->networks[i]);
	if (old->n_networks == 0)
		keep_network(f, networks, NULL);
}

/* ---- from the host ---- */

static void keep_port_variable(struct ynode *row, const struct ynode *old, int port)
{
	size_t len = 0;
	const char *text = old ? ynode_written(old) : "";
	const char *part = strchr(old ? old->text : "", ':') ? port_host_part(text, &len)
							     : text;
	char *written = xasprintf("127.0.0.1:%.*s:%d", (int)(len ? len : strlen(text)),
				  part ? part : text, port);

	ynode_set_written(row, written);
	free(written);
}

/* It has a port of its own in the container, so that the client gets the nodes' addresses on the host. */
static void lead_host_port(struct bootstrap *f, struct ynode *ports, int host_port,
			   const struct ynode *old /* or NULL */,
			   const struct old_listener *l)
{
	const struct entrance *en = replacing_entrance(f->x, l);
	int port = FIRST_OUTSIDE_PORT;

	if (host_port)
		note_address(f->x, en ? REPLACED_ADDRESS : REPLACED_ADDRESS_LOST,
			     "localhost", host_port);
	if (!en)
		return;
	if (!en->old && !f->x->plain_host_port)
		f->x->plain_host_port = host_port;
	while (ids_has(&f->ports, port))
		port++;
	bootstrap_listen(f, port, en->host_port, "");
	keep_port_variable(replacing_put_text(f->x, ports, NULL, "127.0.0.1:%.0d:%d",
					      host_port, port),
			   old, port);
}

/* Of two listeners with one port, the one for the host counts. */
static const struct old_listener *listener_at(const struct old_broker *b,
					      const struct port_map *p)
{
	const struct old_listener *found = NULL;

	for (const struct old_listener *l = b->listeners;
	     l < b->listeners + b->n_listeners; l++)
		if (l->port == p->container_port ||
		    (!found && l->advertised_port == p->host_port))
			found = l;
	return found;
}

/* A broker's own: of controllers, ZooKeeper and JMX, or one at which nothing listened. */
static bool is_port_of_broker(const struct old_broker *b, int port)
{
	return port == ZOOKEEPER_PORT || port % 10000 / 10 == 909 || port == b->jmx_port;
}

static void keep_ports(struct bootstrap *f)
{
	const struct old_broker *b = f->broker;
	const struct container_spec *old = &b->service->spec;
	struct ynode *ports = replacing_copy(f->x, NULL, YNODE_LIST);

	for (size_t i = 0; service_is_on_host(b->service) && i < b->n_listeners; i++)
		lead_host_port(f, ports, b->listeners[i].port, NULL, &b->listeners[i]);
	for (size_t i = 0; !service_is_on_host(b->service) && i < old->n_ports; i++) {
		const struct port_map *p = &old->ports[i];
		const struct old_listener *l = listener_at(b, p);

		if (l && p->is_published && strcmp(p->protocol, "udp") != 0)
			lead_host_port(f, ports, p->host_port,
				       i < b->service->n_port_origins
					       ? b->service->port_origins[i].at
					       : NULL,
				       l);
		else if (!l && !is_port_of_broker(b, p->container_port))
			note_address(f->x, REPLACED_PORT_LOST, b->service->name,
				     p->container_port);
	}
	if (ports->len)
		replacing_put(f->x, f->service, "ports", ports);
}

/* ---- the service ---- */

static void create_topic(struct bootstrap *f, const struct old_topic *t)
{
	struct replacing *x = f->x;
	int least = replace_plan_replicas(x->plan);
	int replicas = t->replicas > least ? t->replicas : least;
	char from[16], to[16];

	replicas = replicas > x->plan->nodes ? x->plan->nodes : replicas;
	strbuf_addf(&f->script, "create %s %d %d", t->name, t->partitions, replicas);
	for (size_t i = 0; i < t->config.len; i++)
		strbuf_addf(&f->script, " %s %s", t->config.items[i].key,
			    t->config.items[i].value);
	strbuf_addch(&f->script, '\n');
	(void)snprintf(from, sizeof(from), "%d", t->replicas);
	(void)snprintf(to, sizeof(to), "%d", replicas);
	replacement_add(x->done, REPLACED_TOPIC_CREATED, t->name, NULL, NULL);
	if (replicas > t->replicas)
		replacement_add(x->done, REPLACED_TOPIC_RAISED, t->name, from, to);
}

static void begin_script(struct bootstrap *f)
{
	const struct text_list *nodes = &f->x->node_names;

	strbuf_addstr(&f->script, "export nodes='");
	for (size_t i = 0; i < nodes->len; i++)
		strbuf_addf(&f->script, "%s%s", i ? " " : "", nodes->items[i]);
	strbuf_addf(&f->script, "'\n%s%s", forwarding,
		    f->broker->n_topics ? creating : "");
	for (size_t i = 0; i < f->broker->n_topics; i++)
		create_topic(f, &f->broker->topics[i]);
}

static void end_script(struct bootstrap *f)
{
	struct ynode *entrypoint = replacing_put_new(f->x, f->service, "entrypoint",
						     YNODE_LIST);

	for (size_t i = 0; i < f->x->zookeeper_ports.len; i++)
		if (!ids_has(&f->ports, f->x->zookeeper_ports.id[i]))
			strbuf_addf(
				&f->script,
				"socat TCP-LISTEN:%d,fork,reuseaddr EXEC:true 2>/dev/null & # for scripts that wait for ZooKeeper\n",
				f->x->zookeeper_ports.id[i]);
	strbuf_addstr(&f->script, "touch /tmp/ready\nwait\n");
	replacing_put_text(f->x, entrypoint, NULL, "bash");
	replacing_put_text(f->x, entrypoint, NULL, "-c");
	replacing_put_text(f->x, entrypoint, NULL, "%s", strbuf_text(&f->script));
}

static bool is_depended_on(const struct replacing *x, const char *name)
{
	survey_foreach (it, x->survey)
		if (!replacing_broker(x, it->service->name) &&
		    service_depends_on(it->service, name))
			return true;
	return false;
}

static void put_start_order(struct bootstrap *f)
{
	struct replacing *x = f->x;
	struct ynode *nodes = replacing_put_new(x, f->service, "depends_on", YNODE_LIST);
	struct ynode *health;

	for (size_t i = 0; i < x->node_names.len; i++)
		replacing_put_text(x, nodes, NULL, "%s", x->node_names.items[i]);
	if (!is_depended_on(x, f->broker->service->name))
		return; /* each check costs a process */
	health = replacing_put_new(x, f->service, "healthcheck", YNODE_MAP);
	replacing_put_text(x, health, "test", "test -e /tmp/ready");
	replacing_put_text(x, health, "interval", "1s");
	replacing_put_text(x, health, "start_period", "5m");
}

/* kchaos provides that image itself; `build` is for Docker Compose. No registry has it. */
static void put_helper_image(struct bootstrap *f)
{
	struct ynode *build;

	replacing_put_text(f->x, f->service, "image", HELPER_TAG);
	replacing_put_text(f->x, f->service, "pull_policy", "never");
	build = replacing_put_new(f->x, f->service, "build", YNODE_MAP);
	replacing_put_text(f->x, build, "context", ".");
	replacing_put_text(f->x, build, "dockerfile_inline", "FROM %s\nRUN %s %s && %s\n",
			   HELPER_BASE, HELPER_INSTALL, HELPER_PACKAGES, HELPER_CLEAN);
}

void replace_add_bootstrap(struct replacing *x, const struct old_broker *b)
{
	const struct service *old = b->service;
	struct bootstrap f = {.x = x, .broker = b};

	f.service = replacing_copy(x, NULL, YNODE_MAP);
	ynode_put(x->tree, old->at, f.service);
	replacement_add(x->done, REPLACED_BROKER, old->name,
			ynode_get(old->map, "image") ? old->spec.image : NULL, NULL);
	if (b->has_own_script || ynode_get(old->map, "post_start"))
		replacement_add(x->done, REPLACED_COMMAND_LOST, old->name, NULL, NULL);
	put_helper_image(&f);
	keep_names(&f);
	put_start_order(&f);
	begin_script(&f);
	for (size_t i = 0; i < b->n_listeners; i++)
		lead_listener(&f, &b->listeners[i]);
	if (b == x->brokers)
		relay_to_each_node(&f);
	keep_ports(&f);
	end_script(&f);
	strbuf_release(&f.script);
	x->forwarded[b - x->brokers] = f.ports;
}
