#include "compose/nodes/topology.h"

#include <ctype.h>

#include "base/mem.h"
#include "compose/nodes/addresses.h"
#include "compose/nodes/log_dir_settings.h"
#include "compose/nodes/old_kafka.h"
#include "compose/nodes/quorum.h"
#include "compose/nodes/security.h"
#include "compose/nodes/service_kind.h"
#include "model/cluster/kafka_setting.h"

/* ---- protocols of listeners ---- */

static const char map_key[] = "listener.security.protocol.map";

/* The node's listeners, and those of the controllers that a broker looks for. Names are the node's. */
static void listener_names(const struct kafka_node *n, struct text_list *out)
{
	const char *list = n->controller_names;
	char *name;

	for (size_t i = 0; i < n->listeners.len; i++)
		text_list_add(out, n->listeners.items[i].name);
	while ((name = names_next(&list))) {
		if (!text_list_has(out, name))
			text_list_add(out, name);
		free(name);
	}
}

/* A map as the node needs it: what it has already, and PLAINTEXT for what it lacks. */
static char *whole_map(const struct kafka_node *n, const struct text_list *names)
{
	const char *written = kafka_node_setting(n, map_key, NULL);
	struct strbuf map = STRBUF_INIT;

	strbuf_addstr(&map, written ? written : "");
	for (size_t i = 0; i < names->len; i++) {
		enum security_protocol p = SECURITY_PLAINTEXT;
		bool known = kafka_node_protocol(n, names->items[i], &p);

		if (!written || !known)
			strbuf_addf(
				&map, "%s%s:%s", map.len ? "," : "", names->items[i],
				security_protocol_name(known ? p : SECURITY_PLAINTEXT));
	}
	return strbuf_detach(&map);
}

static void listener_report_no_protocol(struct node_set *set, const struct kafka_node *n,
					const struct text_list *names, const char *name)
{
	const char *written = kafka_node_setting(n, map_key, NULL);
	char *mapped = written ? names_value(written, name) : NULL;
	char *variable = settings_name(&n->settings, map_key);
	char *map = whole_map(n, names);
	const struct ynode *at = kafka_node_place(n, written ? map_key : "listeners");

	if (mapped)
		diags_report(
			set->diags, CODE_KAFKA_PROTOCOL, at,
			"listener '%s' of service '%s' speaks '%s', which is none of "
			"PLAINTEXT, SSL, SASL_PLAINTEXT and SASL_SSL: the node would "
			"end at its start",
			name, n->service->name, mapped);
	else
		diags_report(set->diags, CODE_KAFKA_PROTOCOL, at,
			     "listener '%s' of service '%s' has no security protocol, so "
			     "the node would end at its start: set %s to '%s'",
			     name, n->service->name, variable, map);
	FREE_TEXTS(map, variable, mapped);
}

static void node_set_check_protocols(struct node_set *set, const struct kafka_node *n)
{
	SCOPED(text_list_release) struct text_list names = {0};
	enum security_protocol ignored;

	if (!settings_are_whole(n->service, &n->settings))
		return;
	listener_names(n, &names);
	for (size_t i = 0; i < names.len; i++)
		if (!kafka_node_protocol(n, names.items[i], &ignored)) {
			listener_report_no_protocol(set, n, &names, names.items[i]);
			break; /* the message is about all of them */
		}
}

/* ---- the topology ---- */

static void check_duplicate(struct node_set *set, const struct kafka_node *n)
{
	for (const struct kafka_node *other = set->nodes; other < n; other++) {
		if (other->id != n->id)
			continue;
		diags_report(set->diags, CODE_KAFKA_NODE_ID,
			     kafka_node_place(n, "node.id"),
			     "node id %d of service '%s' is already that of service '%s'",
			     (int)n->id, n->service->name, other->service->name);
		diags_note(set->diags, kafka_node_place(other, "node.id"),
			   "given here first");
	}
}

static void check_same_voters(struct node_set *set, const struct kafka_node *n)
{
	static const char key[] = "controller.quorum.voters";
	const struct kafka_node *first = &set->nodes[0];
	const char *mine = kafka_node_setting(n, key, NULL);
	const char *its = kafka_node_setting(first, key, NULL);

	if (!mine || !its || voters_same(mine, its))
		return;
	diags_report(
		set->diags, CODE_KAFKA_DISAGREE, kafka_node_place(n, key),
		"service '%s' has '%s' here and service '%s' '%s': all nodes need the "
		"same voters",
		n->service->name, mine, first->service->name, its);
}

/* By the variable of apache/kafka and Confluent, or of Bitnami, new and old; NULL: none. */
static const char *cluster_id(const struct service *s, const struct ynode **out_at)
{
	static const char *const names[] = {"CLUSTER_ID", "KAFKA_CLUSTER_ID",
					    "KAFKA_KRAFT_CLUSTER_ID"};
	const char *value = NULL;

	for (size_t i = 0; i < ARRAY_LEN(names) && !value; i++)
		value = service_env(s, names[i], out_at);
	return value;
}

/* Nodes with different ids format themselves for different clusters and refuse each other. */
static void check_cluster_id(struct node_set *set, const struct kafka_node *n)
{
	const struct ynode *at = NULL;
	const char *mine = cluster_id(n->service, &at);
	const char *its = cluster_id(set->nodes[0].service, NULL);

	if (strcmp(mine ? mine : "", its ? its : "") != 0)
		diags_report(
			set->diags, CODE_KAFKA_DISAGREE, at ? at : n->service->at,
			"CLUSTER_ID of service '%s' is '%s', that of service '%s' is '%s': "
			"all nodes need the same",
			n->service->name, mine ? mine : "", set->nodes[0].service->name,
			its ? its : "");
}

static void check_one_container(struct node_set *set, const struct kafka_node *n)
{
	const struct service *s = n->service;
	const struct ynode *scale = ynode_get(s->map, "scale");

	if (s->replicas > 1)
		diags_report(
			set->diags, CODE_COMPOSE_UNSUPPORTED,
			scale ? scale
			      : ynode_get(ynode_get(s->map, "deploy"), "replicas"),
			"Kafka node '%s' can have only 1 replica, since all would have one id: write a service for each node, or use --nodes %d",
			s->name, s->replicas);
}

/* Kafka reads no units: it would end at its start. */
static void check_numbers(struct node_set *set, const struct kafka_node *n)
{
	for (size_t id = 0; id < SETTINGS_WITH_KEY; id++) {
		const struct kafka_setting_row *row = &kafka_setting_rows[id];
		const struct ynode *at = NULL;
		const char *text = kafka_node_setting(n, row->key, &at);
		size_t digits = text ? strspn(text, "0123456789") : 0;

		if (row->unit && digits && isalpha((unsigned char)text[digits]))
			diags_report(
				set->diags, CODE_WRONG_VALUE, at,
				"%s of service '%s' must be a number without a unit, not '%s': the node would end at its start",
				row->key, n->service->name, text);
	}
}

/* A listener without a host is advertised by the container's host name. That is its id unless the file sets one, and
 * nobody knows the id beforehand. */
static void set_advertised_hostname(struct node_set *set, const struct kafka_node *n)
{
	struct service *s = compose_service(set->compose, n->service->name);
	const char *text = kafka_node_setting(n, "advertised.listeners", NULL);

	if (!text)
		text = kafka_node_setting(n, "listeners", NULL);
	if (!s->spec.hostname && !service_is_on_host(s) &&
	    (!text || strstr(text, "://:")))
		s->spec.hostname = xstrdup(s->name);
}

static bool node_is_initial_voter(const struct kafka_node *n)
{
	const char *text = kafka_node_setting(n, "initial.controllers", nullptr);
	SCOPED(voters_release) struct voters voters = {};

	if (!text || !initial_voters_parse(text, &voters))
		return false;
	for (size_t i = 0; i < voters.len; i++)
		if (voters.items[i].id == n->id)
			return true;
	return false;
}

static struct node_setup kafka_node_setup(const struct kafka_node *n)
{
	struct node_setup setup = {
		.is_known = true,
		.stop_grace_ns = spec_stop_timeout_s(&n->service->spec) * NS_PER_S,
		.is_initial_voter = node_is_initial_voter(n),
		.keeps_logs_in_tmpfs = service_keeps_logs_in_tmpfs(n->service),
	};
	const char *key;

	for (size_t i = 0; (key = node_setup_key(i)); i++) {
		const char *text = kafka_node_setting(n, key, nullptr);

		if (text)
			params_set(&setup.settings, key, text, 0);
	}
	return setup;
}

static void node_set_add_nodes(struct node_set *set, struct topology *out)
{
	node_set_choose_listener(set);
	out->client_listener = xstrdup_or_null(set->client_listener);
	for (size_t i = 0; i < set->len; i++) {
		struct kafka_node *n = &set->nodes[i];
		struct node *node = topology_add(out);

		node->id = n->id;
		node->roles = n->roles;
		node->name = xstrdup(n->service->name);
		node->container = xstrdup(n->service->container);
		node->rack = xstrdup_or_null(kafka_node_setting(n, "broker.rack", NULL));
		check_duplicate(set, n);
		check_cluster_id(set, n);
		check_same_voters(set, n);
		if (n->service->map) { /* a cluster that is there has started */
			node_set_check_protocols(set, n);
			check_one_container(set, n);
			check_numbers(set, n);
			set_advertised_hostname(set, n);
			node->setup = kafka_node_setup(n);
		}
		node->listens = kafka_node_listens(n);
		if (n->roles & ROLE_BROKER)
			node_set_find_broker(set, n, node);
		if (n->roles & ROLE_CONTROLLER)
			node_set_find_controller(set, n, node);
	}
	topology_sort(out);
}

static struct node *add_aux_service(struct topology *out, const char *name,
				    const struct ynode *at, struct diags *d)
{
	struct node *n = topology_add_aux_service(out, name);

	if (!n)
		diags_report(
			d, CODE_COMPOSE_SERVICES, at,
			"service '%s' and another one have names with the same checksum, "
			"so they cannot be told apart: rename one of them",
			name);
	return n;
}

/* Every other service, also those that reading the file left out: a scenario may name them. */
static void add_aux_services(const struct compose *c, struct topology *out,
			     struct diags *d)
{
	const struct ynode *services = ynode_get(c->doc.root, "services");

	for (size_t i = 0; i < c->n_services; i++) {
		const struct service *s = &c->services[i];
		struct node *n = NULL;

		if (!topology_by_name(out, s->name))
			n = add_aux_service(out, s->name, s->at, d);
		if (!n)
			continue;
		n->container = xstrdup(s->container);
		n->is_store = service_is_store(c, s);
		n->connect_port = service_connect_port(s);
	}
	for (size_t i = 0; i < c->left_out.len; i++) {
		const struct text_pair *left = &c->left_out.items[i];
		struct node *n = add_aux_service(out, left->key,
						 ynode_key(services, left->key), d);

		if (!n)
			continue;
		n->left_out = xstrdup(left->value);
		n->missing_service = xstrdup_or_null(
			pair_list_get(&c->missing_services, left->key));
	}
}

/* false: no service is a broker of another kind. */
static bool report_other_kafka(const struct compose *c, struct diags *d)
{
	for (const struct service *s = c->services; s && s < c->services + c->n_services;
	     s++) {
		enum old_kind kind = s->map && !service_is_excluded(s) ? old_kind_of(s)
								       : OLD_NONE;
		const char *what = kind == OLD_REDPANDA     ? "is Redpanda"
				   : kind == OLD_ALL_IN_ONE ? "has ZooKeeper inside"
				   : kind == OLD_WITH_ZOOKEEPER
					   ? "uses ZooKeeper"
					   : "is a broker without process.roles";

		if (kind == OLD_NONE || kind == OLD_ZOOKEEPER)
			continue;
		diags_report(
			d, CODE_KAFKA_NO_NODE, s->at,
			"service '%s' %s, and kchaos tests KRaft clusters" OLD_KAFKA_ADVICE,
			s->name, what);
		return true;
	}
	return false;
}

void kafka_topology(struct compose *c, struct topology *out, struct diags *d)
{
	SCOPED(node_set_release) struct node_set set = {.compose = c, .diags = d};
	SCOPED(diags_release) struct diags settled = DIAGS_INIT;

	node_set_read(&set, false);
	/* A mistake above may well be the reason for there being none. */
	if (set.len == 0 && diags_count_errors(d) == 0)
		node_set_read(&set, true);
	node_set_drop_helpers(&set);
	if (set.len > 0) {
		node_set_add_nodes(&set, out);
		node_set_find_security(&set, out);
		add_aux_services(c, out, d);
		/* A running cluster has agreed on its voters, also if kchaos does not have their names. */
		set.diags = c->doc.root ? d : &settled;
		out->quorum = node_set_check_quorum(&set);
		out->image = xstrdup(set.nodes[0].service->spec.image
					     ? set.nodes[0].service->spec.image
					     : "");
	} else if (diags_count_errors(d) == 0 && !report_other_kafka(c, d)) {
		diags_report(
			d, CODE_KAFKA_NO_NODE, ynode_key(c->doc.root, "services"),
			"no service is a Kafka node: %s",
			c->off.len
				? "KAFKA_PROCESS_ROLES is set in none that is started; if Kafka has a profile, add --profile"
			: c->n_services || !c->left_out.len
				? "KAFKA_PROCESS_ROLES is set in none"
				: "each one is left out");
	}
}
