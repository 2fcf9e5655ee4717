/* kafka_config.c - the topology of a Compose file: which services are Kafka nodes, and whether
 * their settings match. */
#include "base/mem.h"
#include "compose/kafka_topo.h"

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

static void listener_report_no_protocol(struct topo *t, const struct kafka_node *n,
					const struct text_list *names, const char *name)
{
	const char *written = kafka_node_setting(n, map_key, NULL);
	char *mapped = written ? names_value(written, name) : NULL;
	char *variable = settings_name(&n->settings, map_key);
	char *map = whole_map(n, names);
	const struct ynode *at = topo_place(n, written ? map_key : "listeners");

	if (mapped)
		diags_report(
			t->diags, CODE_KAFKA_PROTOCOL, at,
			"listener '%s' of service '%s' speaks '%s', which is none of "
			"PLAINTEXT, SSL, SASL_PLAINTEXT and SASL_SSL: the node would "
			"end at its start",
			name, n->service->name, mapped);
	else
		diags_report(t->diags, CODE_KAFKA_PROTOCOL, at,
			     "listener '%s' of service '%s' has no security protocol, so "
			     "the node would end at its start: set %s to '%s'",
			     name, n->service->name, variable, map);
	FREE_TEXTS(map, variable, mapped);
}

static void topo_check_protocols(struct topo *t, const struct kafka_node *n)
{
	struct text_list names = {0};
	enum security_protocol ignored;

	if (!settings_are_whole(n->service, &n->settings))
		return;
	listener_names(n, &names);
	for (size_t i = 0; i < names.len; i++)
		if (!kafka_node_protocol(n, names.items[i], &ignored)) {
			listener_report_no_protocol(t, n, &names, names.items[i]);
			break; /* the message is about all of them */
		}
	text_list_release(&names);
}

/* ---- services that share the settings of a node, but are none ---- */

/* Does another service wait until this one has ended? A server does not end. */
static bool topo_is_awaited(const struct compose *c, const struct service *s)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].n_depends; k++) {
			const struct dependency *d = &c->services[i].depends[k];

			if (d->kind == DEPENDS_COMPLETED &&
			    strcmp(d->service, s->name) == 0)
				return true;
		}
	return false;
}

static bool is_voter(const struct kafka_node *n)
{
	const char *text = kafka_node_setting(n, "controller.quorum.voters", NULL);
	struct voters voters = {0};
	bool found = false;

	if (text && voters_parse(text, &voters))
		for (size_t i = 0; i < voters.len; i++)
			found |= voters.items[i].id == n->id &&
				 service_has_name(n->service, voters.items[i].host);
	voters_release(&voters);
	return found;
}

static bool publishes_listener(const struct kafka_node *n)
{
	const struct container_spec *spec = &n->service->spec;

	for (size_t i = 0; i < spec->n_ports; i++)
		for (size_t k = 0; spec->ports[i].is_published && k < n->listeners.len;
		     k++)
			if (n->listeners.items[k].port == spec->ports[i].container_port)
				return true;
	return false;
}

static bool depends_on(const struct service *s, const struct service *on)
{
	for (size_t i = 0; i < s->n_depends; i++)
		if (strcmp(s->depends[i].service, on->name) == 0)
			return true;
	return false;
}

/* Does it start something else than the node: another image, another command, or once only? */
static bool runs_otherwise(const struct service *s, const struct service *node)
{
	const struct container_spec *a = &s->spec, *b = &node->spec;

	return strcmp(a->image ? a->image : "", b->image ? b->image : "") != 0 ||
	       !text_lists_same(&a->cmd, &b->cmd) ||
	       !text_lists_same(&a->entrypoint, &b->entrypoint) ||
	       (a->restart_policy && strcmp(a->restart_policy, "no") == 0);
}

/* Of two that have one node id: is `n` no node, but a service that shares the variables of `other`? */
static bool is_helper_of(const struct kafka_node *n, const struct kafka_node *other)
{
	const struct service *s = n->service;

	if (s->has_ended != other->service->has_ended)
		return s->has_ended;
	return runs_otherwise(s, other->service) && !is_voter(n) &&
	       !publishes_listener(n) &&
	       (is_voter(other) || depends_on(s, other->service));
}

static bool is_helper(const struct topo *t, const struct kafka_node *n)
{
	for (size_t i = 0; i < t->len; i++)
		if (&t->nodes[i] != n && t->nodes[i].id == n->id &&
		    is_helper_of(n, &t->nodes[i]))
			return true;
	return false;
}

static void topo_drop_helpers(struct topo *t)
{
	for (size_t i = 0; i < t->len;) {
		struct kafka_node *n = &t->nodes[i];

		if (!is_helper(t, n)) {
			i++;
			continue;
		}
		kafka_node_release(n);
		t->len--;
		memmove(n, n + 1, (t->len - i) * sizeof(*n));
	}
}

/* ---- the topology ---- */

const struct kafka_node *topo_node(const struct topo *t, int32_t id)
{
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].id == id)
			return &t->nodes[i];
	return NULL;
}

const struct ynode *topo_place(const struct kafka_node *n, const char *key)
{
	const struct ynode *at = n->service->at;

	(void)kafka_node_setting(n, key, &at); /* keeps the service's place when unset */
	return at;
}

static void check_duplicate(struct topo *t, const struct kafka_node *n)
{
	for (const struct kafka_node *other = t->nodes; other < n; other++) {
		if (other->id != n->id)
			continue;
		diags_report(t->diags, CODE_KAFKA_NODE_ID, topo_place(n, "node.id"),
			     "node id %d of service '%s' is already that of service '%s'",
			     (int)n->id, n->service->name, other->service->name);
		diags_note(t->diags, topo_place(other, "node.id"), "given here first");
	}
}

static void check_same_voters(struct topo *t, const struct kafka_node *n)
{
	static const char key[] = "controller.quorum.voters";
	const struct kafka_node *first = &t->nodes[0];
	const char *mine = kafka_node_setting(n, key, NULL);
	const char *its = kafka_node_setting(first, key, NULL);

	if (!mine || !its || voters_same(mine, its))
		return;
	diags_report(
		t->diags, CODE_KAFKA_DISAGREE, topo_place(n, key),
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
static void check_cluster_id(struct topo *t, const struct kafka_node *n)
{
	const struct ynode *at = NULL;
	const char *mine = cluster_id(n->service, &at);
	const char *its = cluster_id(t->nodes[0].service, NULL);

	if (strcmp(mine ? mine : "", its ? its : "") != 0)
		diags_report(
			t->diags, CODE_KAFKA_DISAGREE, at ? at : n->service->at,
			"CLUSTER_ID of service '%s' is '%s', that of service '%s' is '%s': "
			"all nodes need the same",
			n->service->name, mine ? mine : "", t->nodes[0].service->name,
			its ? its : "");
}

static void topo_read_nodes(struct topo *t, bool alone)
{
	for (size_t i = 0; i < t->compose->n_services; i++) {
		const struct service *s = &t->compose->services[i];
		struct kafka_node n = {0};
		int rc;

		if (topo_is_awaited(t->compose, s))
			continue;
		rc = kafka_node_read(s, alone, &n, t->diags);
		if (rc > 0)
			*GROW(t->nodes, t->len) = n;
		else
			kafka_node_release(&n);
		t->is_partial |= rc < 0;
	}
}

static void topo_release(struct topo *t)
{
	for (size_t i = 0; i < t->len; i++)
		kafka_node_release(&t->nodes[i]);
	free(t->nodes);
}

void kafka_find_helpers(struct compose *c, struct text_list *out)
{
	struct diags ignored = DIAGS_INIT; /* reported when the topology is made */
	struct topo t = {.compose = c, .diags = &ignored};

	topo_read_nodes(&t, false);
	for (size_t i = 0; i < t.len; i++)
		if (is_helper(&t, &t.nodes[i]))
			text_list_add(out, t.nodes[i].service->name);
	for (size_t i = 0; i < c->n_services; i++)
		if (topo_is_awaited(c, &c->services[i]))
			text_list_add(out, c->services[i].name);
	topo_release(&t);
	diags_release(&ignored);
}

static void topo_add_nodes(struct topo *t, struct topology *out)
{
	topo_choose_listener(t);
	for (size_t i = 0; i < t->len; i++) {
		struct kafka_node *n = &t->nodes[i];
		struct node *node = topology_add(out);

		node->id = n->id;
		node->roles = n->roles;
		node->name = xstrdup(n->service->name);
		node->container = xstrdup(n->service->container);
		check_duplicate(t, n);
		check_cluster_id(t, n);
		check_same_voters(t, n);
		if (n->service->map) /* a cluster that is there has started */
			topo_check_protocols(t, n);
		node->listens = kafka_node_listens(n);
		if (n->roles & ROLE_BROKER)
			topo_find_broker(t, n, node);
		if (n->roles & ROLE_CONTROLLER)
			topo_find_controller(t, n, node);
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
		if (n)
			n->container = xstrdup(s->container);
	}
	for (size_t i = 0; i < c->left_out.len; i++) {
		const struct text_pair *left = &c->left_out.items[i];
		struct node *n = add_aux_service(out, left->key,
						 ynode_key(services, left->key), d);

		if (n)
			n->left_out = xstrdup(left->value);
	}
}

void kafka_topology(struct compose *c, struct topology *out, struct diags *d)
{
	struct topo t = {.compose = c, .diags = d};
	struct diags settled = DIAGS_INIT;

	topo_read_nodes(&t, false);
	/* A mistake above may well be the reason for there being none. */
	if (t.len == 0 && diags_count_errors(d) == c->errors_before)
		topo_read_nodes(&t, true);
	topo_drop_helpers(&t);
	if (t.len > 0) {
		topo_add_nodes(&t, out);
		topo_find_security(&t, out);
		add_aux_services(c, out, d);
		/* A running cluster has agreed on its voters, also if kchaos does not have their names. */
		t.diags = c->doc.root ? d : &settled;
		out->quorum = topo_check_quorum(&t);
		out->image = xstrdup(t.nodes[0].service->spec.image
					     ? t.nodes[0].service->spec.image
					     : "");
	} else if (diags_count_errors(d) == c->errors_before) {
		diags_report(d, CODE_KAFKA_NO_NODE, ynode_key(c->doc.root, "services"),
			     "no service is a Kafka node: %s",
			     c->n_services || !c->left_out.len
				     ? "KAFKA_PROCESS_ROLES is set in none"
				     : "each one is left out");
	}
	topo_release(&t);
	diags_release(&settled);
}
