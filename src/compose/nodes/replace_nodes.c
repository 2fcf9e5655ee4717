/* replace_nodes.c - the services of the new nodes: their settings, listeners and networks. */
#include <arpa/inet.h>

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/image_variables.h"
#include "compose/nodes/replacing.h"
#include "compose/port_reservation.h"
#include "model/kafka/image_maker.h"

/* Apart from those of the shipped clusters. */
enum { FIRST_HOST_PORT = 29401 };

static void put_setting(struct replacing *x, struct ynode *env, const char *key,
			const char *value)
{
	char *name = setting_variable(maker_apache.prefix, key);

	replacing_put_text(x, env, name, "%s", value);
	free(name);
}

static bool starts_with_one_of(const char *key, const char *const *prefixes)
{
	while (*prefixes && !str_starts(key, *prefixes))
		prefixes++;
	return *prefixes != NULL;
}

/* ---- settings ---- */

/* A list of what is known to be wanted: others name classes, paths and versions of the old image. */
static bool matters_to_applications(const char *key)
{
	static const char *const prefixes[] = {
		"auto.create.topics.",  "auto.leader.",
		"broker.heartbeat.",    "broker.session.",
		"compression.",         "connections.max.",
		"controlled.shutdown.", "delete.topic.",
		"fetch.max.",           "group.consumer.",
		"group.coordinator.",   "group.initial.",
		"group.max.",           "group.min.",
		"group.share.",         "leader.imbalance.",
		"log.cleaner.",         "log.cleanup.",
		"log.flush.",           "log.message.timestamp.",
		"log.retention.",       "log.roll.",
		"log.segment.",         "max.connections",
		"message.max.",         "num.partitions",
		"offset.metadata.",     "offsets.",
		"producer.id.",         "replica.fetch.",
		"replica.lag.",         "socket.request.",
		"transaction.",         "transactional.",
		"unclean.leader.",      NULL};

	return starts_with_one_of(key, prefixes);
}

/* NULL also for a variable that the old image does not read. */
static const char *old_value(const struct replacing *x, const char *key)
{
	const struct old_broker *b = &x->brokers[0];
	const struct kafka_setting *s = settings_find(&b->settings, key);
	const struct image_maker *maker = image_maker_of(b->service->spec.image);
	SCOPED(text_free)
	char *name = setting_variable(s && s->form == SETTING_CFG_VARIABLE
					      ? maker_bitnami.prefix
					      : maker_apache.prefix,
				      key);

	if (s && s->at && maker && s->form != SETTING_PROPERTY &&
	    !maker_reads_variable(maker, name))
		return NULL;
	return settings_get(&b->settings, key, NULL);
}

static void note_setting(struct replacing *x, enum replacement_kind kind, const char *key,
			 const char *from, const char *to)
{
	char *shown = secret_shown_setting(key, to);

	if (kind == REPLACED_SETTING_GIVEN || !params_get(&x->plan->settings, key))
		replacement_add(x->done, kind, key, from, shown);
	free(shown);
}

/* Those that say how many brokers there are. */
static const struct {
	const char *key;
	int unset; /* Kafka's default */
	bool is_minimum;
} counts[] = {
	{"default.replication.factor", 1, false},
	{"min.insync.replicas", 1, true},
	{"offsets.topic.replication.factor", 3, false},
	{"transaction.state.log.replication.factor", 3, false},
	{"transaction.state.log.min.isr", 2, true},
	{"share.coordinator.state.topic.replication.factor", 3, false},
	{"share.coordinator.state.topic.min.isr", 2, true},
};

static void raise_count(struct replacing *x, struct ynode *env, size_t row)
{
	const char *key = counts[row].key, *old = old_value(x, key);
	int replicas = replace_plan_replicas(x->plan);
	int64_t was = counts[row].unset, now = replicas;
	char from[24], to[24];

	if (old && (!str_to_int(old, &was) || was < 1))
		was = counts[row].unset;
	if (counts[row].is_minimum)
		now = replicas >= REPLACE_USUAL_NODES ? 2 : 1;
	now = was > now ? was : now;
	now = now > x->plan->nodes ? x->plan->nodes : now;
	(void)snprintf(from, sizeof(from), "%lld", (long long)was);
	(void)snprintf(to, sizeof(to), "%lld", (long long)now);
	put_setting(x, env, key, to);
	if (now > was)
		note_setting(x, REPLACED_SETTING_RAISED, key, from, to);
	else if (old && now == was)
		note_setting(x, REPLACED_SETTING_KEPT, key, NULL, to);
}

static bool is_count(const char *key)
{
	for (size_t i = 0; i < ARRAY_LEN(counts); i++)
		if (strcmp(counts[i].key, key) == 0)
			return true;
	return false;
}

bool replace_carries_setting(const char *key)
{
	return is_count(key) || matters_to_applications(key);
}

static void carry_settings(struct replacing *x, struct ynode *env)
{
	const struct settings *old = &x->brokers[0].settings;

	for (size_t i = 0; i < ARRAY_LEN(counts); i++)
		raise_count(x, env, i);
	for (size_t i = 0; i < old->len; i++) {
		const char *key = old->items[i].key, *value = old_value(x, key);

		if (!value || is_count(key) || !matters_to_applications(key))
			continue;
		replacing_carry(x, env, key, &old->items[i]);
		note_setting(x, REPLACED_SETTING_KEPT, key, NULL, value);
	}
}

static void put_given_settings(struct replacing *x, struct ynode *env)
{
	static const char *const fixed[] = {"advertised.",
					    "broker.id",
					    "controller.listener.",
					    "controller.quorum.bootstrap.",
					    "controller.quorum.voters",
					    "inter.broker.listener.",
					    "listener.security.",
					    "listeners",
					    "log.dir",
					    "node.id",
					    "process.roles",
					    NULL};
	const struct params *given = &x->plan->settings;

	for (const struct param *p = given->item; p && p < given->item + given->len;
	     p++) {
		if (starts_with_one_of(p->name, fixed) ||
		    p->name[strspn(p->name, "abcdefghijklmnopqrstuvwxyz0123456789._-")])
			diags_report(
				x->reader->diags, CODE_NOT_REPLACEABLE, NULL,
				"'settings' cannot have '%s': it takes Kafka's names, such as min.insync.replicas, but none that makes the nodes a cluster",
				p->name);
		else
			put_setting(x, env, p->name, p->text);
		note_setting(x, REPLACED_SETTING_GIVEN, p->name, NULL, p->text);
	}
}

/* As in compose/combined-3.yaml, which says why. */
static void put_fixed_settings(struct replacing *x, struct ynode *env)
{
	static const char *const rows[][2] = {
		{"CLUSTER_ID", "kchaosAAAAAAAAAAAAAARA"},
		{"KAFKA_PROCESS_ROLES", "broker,controller"},
		{"KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"},
		{"KAFKA_INTER_BROKER_LISTENER_NAME", "REPLICATION"},
		{"KAFKA_LOG_DIRS", "/var/lib/kafka/data"},
		{"KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS", "10"},
		{"KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS", "10"},
		{"KAFKA_HEAP_OPTS", "-Xms256m -Xmx512m -Xmn20m"},
		{"KAFKA_JVM_PERFORMANCE_OPTS",
		 "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"},
		{"KAFKA_LOG4J_LOGGERS", "state.change.logger=INFO"},
		{"TZ", "UTC"},
	};
	struct strbuf voters = STRBUF_INIT;

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		replacing_put_text(x, env, rows[i][0], "%s", rows[i][1]);
	for (size_t i = 0; i < x->node_names.len; i++)
		strbuf_addf(&voters, "%s%zu@%s:%d", i ? "," : "", i + 1,
			    x->node_names.items[i], CONTROLLER_PORT);
	put_setting(x, env, "controller.quorum.voters", strbuf_text(&voters));
	strbuf_release(&voters);
}

/* ---- listeners and ports ---- */

/* A text with ports of this machine: with their numbers, and with variables, as a file has it. */
struct host_port_text {
	struct strbuf numbers, variables;
};

static void port_text_add(struct host_port_text *t, const char *text)
{
	strbuf_addstr(&t->numbers, text);
	strbuf_addstr(&t->variables, text);
}

static void port_text_put(struct replacing *x, struct ynode *to, const char *key,
			  struct host_port_text *t)
{
	ynode_set_written(replacing_put_text(x, to, key, "%s", strbuf_text(&t->numbers)),
			  strbuf_text(&t->variables));
	strbuf_release(&t->numbers);
	strbuf_release(&t->variables);
}

static bool file_has_host_port(const struct replacing *x, int port)
{
	for (size_t i = 0; i < x->survey->len; i++)
		for (size_t k = 0; k < x->survey->services[i].spec.n_ports; k++)
			if (x->survey->services[i].spec.ports[k].host_port == port)
				return true;
	return false;
}

struct new_node {
	size_t index;
	struct ynode *ports;
	int *next_port; /* the default of the next port of this machine */
};

/* `also`: gets the port of this machine, too; or NULL. */
static void publish_port(struct replacing *x, const struct new_node *n,
			 const char *listener, int port, struct host_port_text *also)
{
	struct port_reservations *claims = x->reader->compose->claims;
	char *name = xasprintf("NODE%zu_%s_PORT", n->index + 1, listener);
	char *inside = xasprintf(":%d", port);
	struct host_port_text row = {0}, *texts[] = {&row, also};
	int wanted, chosen;

	do
		wanted = (*n->next_port)++;
	while (file_has_host_port(x, wanted));
	chosen = claims ? port_reservations_choose(claims, name, (uint16_t)wanted)
			: wanted;
	if (chosen == 0)
		diags_report(x->reader->diags, CODE_NO_FREE_PORT, x->place,
			     "no port of this machine is free for node %zu",
			     n->index + 1);
	port_text_add(&row, "127.0.0.1:");
	for (size_t i = 0; i < ARRAY_LEN(texts) && texts[i]; i++) {
		strbuf_addf(&texts[i]->numbers, "%d", chosen);
		strbuf_addf(&texts[i]->variables, "${%s:-%d}", name, wanted);
	}
	port_text_add(&row, inside);
	port_text_put(x, n->ports, NULL, &row);
	FREE_TEXTS(name, inside);
}

static void advertise_entrance(struct replacing *x, const struct new_node *n,
			       const struct entrance *en, struct host_port_text *out)
{
	const struct old_broker *b = &x->brokers[0];
	const char *host = x->node_names.items[n->index];
	char *text;

	if (en->relay_port)
		host = service_has_name(b->service, en->old->host) ? en->old->host
								   : b->service->name;
	text = xasprintf(",%s://%s:%d,%s://%s:", en->name, host,
			 en->relay_port ? en->relay_port + (int)n->index : en->port,
			 en->host_name, en->relay_port ? "localhost" : "127.0.0.1");
	port_text_add(out, text);
	publish_port(x, n, en->host_name, en->host_port, out);
	free(text);
}

static void put_advertised(struct replacing *x, const struct new_node *n,
			   struct ynode *env)
{
	char *own = xasprintf("REPLICATION://%s:%d", x->node_names.items[n->index],
			      REPLICATION_PORT);
	struct host_port_text advertised = {0};

	port_text_add(&advertised, own);
	for (size_t i = 0; i < x->n_entrances; i++)
		advertise_entrance(x, n, &x->entrances[i], &advertised);
	port_text_put(x, env, "KAFKA_ADVERTISED_LISTENERS", &advertised);
	publish_port(x, n, "CONTROLLER", CONTROLLER_PORT, NULL);
	free(own);
}

static void put_listeners(struct replacing *x, struct ynode *env)
{
	struct strbuf bound = STRBUF_INIT, map = STRBUF_INIT;

	strbuf_addf(&bound, "REPLICATION://:%d,CONTROLLER://:%d", REPLICATION_PORT,
		    CONTROLLER_PORT);
	strbuf_addstr(&map, "REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT");
	for (size_t i = 0; i < x->n_entrances; i++) {
		const struct entrance *en = &x->entrances[i];
		const char *protocol = security_protocol_name(
			en->old ? en->old->protocol : SECURITY_PLAINTEXT);

		strbuf_addf(&bound, ",%s://:%d,%s://:%d", en->name, en->port,
			    en->host_name, en->host_port);
		strbuf_addf(&map, ",%s:%s,%s:%s", en->name, protocol, en->host_name,
			    protocol);
	}
	put_setting(x, env, "listeners", strbuf_text(&bound));
	put_setting(x, env, "listener.security.protocol.map", strbuf_text(&map));
	strbuf_release(&bound);
	strbuf_release(&map);
}

/* ---- networks ---- */

/* 0: no service has an address of its own in it. */
static uint32_t highest_address(const struct replacing *x, const char *network)
{
	uint32_t highest = 0;

	for (size_t i = 0; i < x->survey->len; i++)
		for (size_t k = 0; k < x->survey->services[i].n_networks; k++) {
			const struct service_network *n =
				&x->survey->services[i].networks[k];
			struct in_addr a;

			if (strcmp(n->key, network) == 0 && n->ipv4 &&
			    inet_pton(AF_INET, n->ipv4, &a) == 1 &&
			    ntohl(a.s_addr) > highest)
				highest = ntohl(a.s_addr);
		}
	return highest;
}

/* The nodes start first, and Docker would give them addresses that later services ask for. */
static void join_old_network(struct replacing *x, struct ynode *networks, const char *key,
			     size_t index)
{
	struct ynode *network = replacing_put_new(x, networks, key, YNODE_MAP);
	uint32_t highest = highest_address(x, key);
	struct in_addr a = {htonl(highest + 1 + (uint32_t)index)};
	char text[INET_ADDRSTRLEN];

	if (highest && (highest & 0xff) + REPLACE_NODES_MAX < 0xff)
		replacing_put_text(x, network, "ipv4_address", "%s",
				   inet_ntop(AF_INET, &a, text, sizeof(text)));
}

static void put_node_networks(struct replacing *x, struct ynode *node, size_t index)
{
	struct ynode *networks = replacing_put_new(x, node, "networks", YNODE_MAP);
	bool can_publish = false;

	for (size_t i = 0; i < x->n_brokers; i++) {
		const struct service *s = x->brokers[i].service;

		for (size_t k = 0; k < s->n_networks || k == 0; k++) {
			const char *key = s->n_networks ? s->networks[k].key : "default";
			const struct resource *net = compose_network(x->reader->compose,
								     key);

			join_old_network(x, networks, key, index);
			can_publish |= !net || !net->is_internal;
		}
	}
	if (!can_publish)
		join_old_network(x, networks, "default", index);
}

/* ---- the nodes ---- */

static void add_new_node(struct replacing *x, struct new_node *n)
{
	const char *name = x->node_names.items[n->index];
	struct ynode *node = replacing_put_new(x, x->tree, name, YNODE_MAP), *env;

	replacing_put_image(x, node);
	replacing_put_text(x, node, "hostname", "%s", name);
	replacing_put_text(x, node, "restart", "no");
	replacing_put_text(x, node, "stop_grace_period", "30s");
	put_node_networks(x, node, n->index);
	n->ports = replacing_put_new(x, node, "ports", YNODE_LIST);
	env = replacing_put_new(x, node, "environment", YNODE_MAP);
	replacing_put_text(x, env, "KAFKA_NODE_ID", "%zu", n->index + 1);
	put_advertised(x, n, env);
	put_listeners(x, env);
	put_fixed_settings(x, env);
	carry_settings(x, env);
	replace_carry_security(x, node, env);
	put_given_settings(x, env);
}

void replace_add_nodes(struct replacing *x)
{
	int next_port = FIRST_HOST_PORT;

	if (x->plan->replicas > x->plan->nodes)
		diags_report(x->reader->diags, CODE_NOT_REPLACEABLE, NULL,
			     "'replicas' is %d, and %d nodes cannot hold so many",
			     x->plan->replicas, x->plan->nodes);
	for (size_t i = 0; i < x->node_names.len; i++)
		add_new_node(x, &(struct new_node){.index = i, .next_port = &next_port});
}
