#include "compose/nodes/kafka_node.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/old_kafka.h"
#include "compose/nodes/settings_file.h"

const char *kafka_node_setting(const struct kafka_node *n, const char *key,
			       const struct ynode **out_at)
{
	return settings_get(&n->settings, key, out_at);
}

void kafka_node_release(struct kafka_node *n)
{
	listeners_release(&n->listeners);
	listeners_release(&n->advertised);
	settings_release(&n->settings);
}

const struct listener *kafka_node_controller_at(const struct kafka_node *n, int port)
{
	for (size_t i = 0; i < n->listeners.len; i++)
		if (n->listeners.items[i].port == port &&
		    names_has(n->controller_names, n->listeners.items[i].name))
			return &n->listeners.items[i];
	return NULL;
}

/* The first one that a list of voters or servers names by its port. A voter with another id is
 * another node. */
static const struct listener *controller_among(const struct kafka_node *n,
					       const char *key,
					       bool parse(const char *text,
							  struct voters *out))
{
	const char *text = kafka_node_setting(n, key, NULL);
	const struct listener *found = NULL;
	struct voters voters = {0};

	if (text && parse(text, &voters))
		for (size_t i = 0; i < voters.len && !found; i++)
			if (voters.items[i].id == n->id || voters.items[i].id < 0)
				found = kafka_node_controller_at(n, voters.items[i].port);
	voters_release(&voters);
	return found;
}

/* In the order of controller.listener.names, as Kafka takes them. */
static const struct listener *first_controller(const struct kafka_node *n)
{
	const char *list = n->controller_names;
	const struct listener *found = NULL;
	char *name;

	while (!found && (name = names_next(&list))) {
		/* Kafka compares the names in capitals. */
		for (size_t i = 0; i < n->listeners.len && !found; i++)
			if (strcasecmp(n->listeners.items[i].name, name) == 0)
				found = &n->listeners.items[i];
		free(name);
	}
	return found;
}

const struct listener *kafka_node_controller(const struct kafka_node *n)
{
	const struct listener *l;

	l = controller_among(n, "controller.quorum.voters", voters_parse);
	if (!l)
		l = controller_among(n, "controller.quorum.bootstrap.servers",
				     servers_parse);
	return l ? l : first_controller(n);
}

/* Of "NAME:PROTOCOL,NAME:PROTOCOL". */
static bool protocol_in_map(const char *map, const char *listener,
			    enum security_protocol *out)
{
	bool found = false, is_known = false;
	char *item;

	while (!found && (item = names_next(&map))) {
		size_t n = strcspn(item, ": \t");

		found = strlen(listener) == n && strncasecmp(listener, item, n) == 0;
		n += strspn(item + n, ": \t");
		is_known = found && security_protocol_from(item + n, out);
		free(item);
	}
	return is_known;
}

static bool uses_tls_or_sasl(const struct kafka_node *n)
{
	static const char *const secured[] = {"SSL", "SASL_PLAINTEXT", "SASL_SSL"};
	bool found = false;

	for (size_t i = 0; i < ARRAY_LEN(secured); i++)
		found |= names_has(n->controller_names, secured[i]) ||
			 listeners_find(&n->listeners, secured[i]);
	return found;
}

bool kafka_node_protocol(const struct kafka_node *n, const char *listener,
			 enum security_protocol *out)
{
	const char *map = kafka_node_setting(n, "listener.security.protocol.map", NULL);

	if (map && protocol_in_map(map, listener, out))
		return true;
	if (map && settings_are_whole(n->service, &n->settings))
		return false;
	if (security_protocol_from(listener, out))
		return true;
	/* Kafka's default for controllers, as long as nothing is secured. */
	*out = SECURITY_PLAINTEXT;
	return names_has(n->controller_names, listener) && !uses_tls_or_sasl(n);
}

/* Unless it is named, the one with the name of the protocol among brokers, PLAINTEXT. */
static const struct listener *among_brokers(const struct kafka_node *n)
{
	const char *name = kafka_node_setting(n, "inter.broker.listener.name", NULL);

	if (!name)
		name = kafka_node_setting(n, "security.inter.broker.protocol", NULL);
	return listeners_find(&n->listeners, name ? name : "PLAINTEXT");
}

const char *kafka_node_replication(const struct kafka_node *n)
{
	const struct listener *l = among_brokers(n);

	return l ? l->name : "";
}

static void listens_add_client_ports(struct listens *to, const struct kafka_node *n)
{
	for (size_t i = 0; i < n->listeners.len; i++) {
		const struct listener *l = &n->listeners.items[i];
		struct client_port p = {.port = l->port};

		if (names_has(n->controller_names, l->name) ||
		    to->n_client_ports == CLIENT_PORTS_MAX)
			continue;
		(void)kafka_node_protocol(n, l->name,
					  &p.protocol); /* unknown: PLAINTEXT */
		to->client_ports[to->n_client_ports++] = p;
	}
}

struct listens kafka_node_listens(const struct kafka_node *n)
{
	const struct listener *broker = among_brokers(n), *c = kafka_node_controller(n);
	struct listens ports = {
		.replication = broker && (n->roles & ROLE_BROKER) ? broker->port : 0,
		.controller = c && (n->roles & ROLE_CONTROLLER) ? c->port : 0};

	if (n->roles & ROLE_BROKER)
		listens_add_client_ports(&ports, n);
	return ports;
}

/* The settings that define a node, each with the code of an error in it. */
static const struct {
	const char *key;
	enum code code;
} needed[] = {
	{"process.roles", CODE_KAFKA_NO_NODE},
	{"listeners", CODE_KAFKA_LISTENERS},
	{"advertised.listeners", CODE_KAFKA_LISTENERS},
	{"listener.security.protocol.map", CODE_KAFKA_LISTENERS},
	{"controller.listener.names", CODE_KAFKA_LISTENERS},
	{"controller.quorum.voters", CODE_KAFKA_VOTERS},
	{"controller.quorum.bootstrap.servers", CODE_KAFKA_VOTERS},
};

static void kafka_node_report_unset(const struct kafka_node *n,
				    const struct kafka_setting *s, enum code code,
				    struct diags *d)
{
	diags_report(
		d, code, s->at ? s->at : n->service->at,
		"'%s' of service '%s' is '%s', and the service has no variable '%s': "
		"set it under 'environment', or write the value here",
		s->key, n->service->name, s->value, s->missing);
}

/* A start script may replace placeholders that kchaos cannot. */
static int check_known(const struct kafka_node *n, struct diags *d)
{
	int rc = 0;

	for (size_t i = 0; i < ARRAY_LEN(needed); i++) {
		const struct kafka_setting *s = settings_find(&n->settings,
							      needed[i].key);

		if (!s || !s->missing)
			continue;
		kafka_node_report_unset(n, s, needed[i].code, d);
		rc = -1;
	}
	return rc;
}

/* The id of the voter that has the name of the service: custom images may find it like this. */
static bool id_among_voters(struct kafka_node *n)
{
	const char *text = kafka_node_setting(n, "controller.quorum.voters", NULL);
	struct voters voters = {0};
	bool found = false;

	if (text && !settings_image_is_known(n->service) && voters_parse(text, &voters))
		for (size_t i = 0; i < voters.len && !found; i++) {
			found = service_has_name(n->service, voters.items[i].host);
			if (found)
				n->id = voters.items[i].id;
		}
	voters_release(&voters);
	return found;
}

static int kafka_node_report_no_id(const struct kafka_node *n, struct diags *d)
{
	const struct kafka_setting *s = settings_find(&n->settings, "node.id");
	char *roles = settings_name(&n->settings, "process.roles");
	char *id = settings_name(&n->settings, "node.id");
	const struct ynode *at = n->service->at;

	/* In a properties file the place is where the roles are. */
	if (strcmp(id, "node.id") == 0)
		(void)kafka_node_setting(n, "process.roles", &at);
	if (s && s->missing)
		kafka_node_report_unset(n, s, CODE_KAFKA_NODE_ID, d);
	else
		diags_report(d, CODE_KAFKA_NODE_ID, at, "service '%s' has %s and no %s",
			     n->service->name, roles, id);
	free(roles);
	free(id);
	return -1;
}

static int read_id(struct kafka_node *n, struct diags *d)
{
	const struct ynode *at = n->service->at;
	const char *text = kafka_node_setting(n, "node.id", &at);
	int64_t id;

	if (!text)
		text = kafka_node_setting(n, "broker.id", &at);
	if (!text)
		return id_among_voters(n) ? 0 : kafka_node_report_no_id(n, d);
	if (!str_to_int(text, &id) || id < 0 || id > INT32_MAX) {
		diags_report(d, CODE_KAFKA_NODE_ID, at,
			     "a node id is a number from 0, not '%s'", text);
		return -1;
	}
	n->id = (int32_t)id;
	return 0;
}

static int read_roles(struct kafka_node *n, const char *text, const struct ynode *at,
		      struct diags *d)
{
	n->roles = (names_has(text, "broker") ? ROLE_BROKER : 0U) |
		   (names_has(text, "controller") ? ROLE_CONTROLLER : 0U);
	if (n->roles)
		return 0;
	diags_report(d, CODE_WRONG_VALUE, at,
		     "process roles are broker, controller or both, not '%s'", text);
	return -1;
}

static int kafka_node_read_listeners(struct kafka_node *n, const char *key,
				     struct listeners *out, struct diags *d)
{
	const struct ynode *at = n->service->at;
	const char *text = kafka_node_setting(n, key, &at);

	if (!text || listeners_parse(text, out))
		return 0;
	diags_report(d, CODE_KAFKA_LISTENERS, at,
		     "'%s' is no list of listeners such as PLAINTEXT://:9092", text);
	return -1;
}

static void copy_listeners(const struct listeners *from, struct listeners *to)
{
	for (size_t i = 0; i < from->len; i++) {
		const struct listener *l = &from->items[i];

		*GROW(to->items, to->len) = (struct listener){.name = xstrdup(l->name),
							      .host = xstrdup(l->host),
							      .port = l->port};
	}
}

/* The same defaults as those of Kafka and the images. */
static void default_listeners(struct kafka_node *n)
{
	const struct service *s = n->service;

	if (n->listeners.len == 0 && n->advertised.len == 0)
		(void)listeners_parse("PLAINTEXT://:9092", &n->listeners);
	if (n->listeners.len == 0)
		copy_listeners(&n->advertised, &n->listeners);
	else if (n->advertised.len == 0)
		copy_listeners(&n->listeners, &n->advertised);
	for (size_t i = 0; i < n->advertised.len; i++) {
		struct listener *l = &n->advertised.items[i];

		if (*l->host)
			continue;
		free(l->host);
		l->host = xstrdup(s->spec.hostname ? s->spec.hostname : s->name);
	}
}

/* They may have any setting of a broker, from an env file that all services share. */
static bool service_is_never_node(const struct service *s)
{
	return service_is_excluded(s) || start_command_is_client(s) ||
	       old_kind_of(s) == OLD_ZOOKEEPER;
}

bool kafka_node_is(const struct service *s)
{
	struct settings settings = {0};
	bool found;

	if (service_is_never_node(s))
		return false;
	settings_read(s, &settings, NULL);
	/* Applications and set-up services may share the last two. */
	found = settings_find(&settings, "process.roles") ||
		settings_find(&settings, "node.id") ||
		((settings_find(&settings, "broker.id") ||
		  settings_find(&settings, "zookeeper.connect")) &&
		 old_kind_of(s) != OLD_NONE);
	settings_release(&settings);
	return found;
}

/* Not KRaft is no node, but may well be meant as one. */
static int read_no_roles(const struct kafka_node *n, struct diags *d)
{
	const struct ynode *at = n->service->at;

	if (check_known(n, d) < 0)
		return -1;
	if (!kafka_node_setting(n, "zookeeper.connect", &at) ||
	    old_kind_of(n->service) == OLD_NONE)
		return 0;
	diags_report(d, CODE_KAFKA_NO_NODE, at,
		     "service '%s' uses ZooKeeper, and kchaos tests KRaft clusters%s",
		     n->service->name, n->service->map ? OLD_KAFKA_ADVICE : "");
	return -1;
}

int kafka_node_read(const struct service *s, bool alone, struct kafka_node *out,
		    struct diags *d)
{
	const struct ynode *at = s->at;
	const char *roles, *names;
	int rc = 0;

	*out = (struct kafka_node){.service = s, .controller_names = ""};
	if (service_is_never_node(s))
		return 0;
	settings_read(s, &out->settings, d);
	if (alone)
		(void)settings_of_image(s, &out->settings);
	roles = kafka_node_setting(out, "process.roles", &at);
	names = kafka_node_setting(out, "controller.listener.names", NULL);
	out->controller_names = names ? names : "";
	if (!roles)
		return read_no_roles(out, d);
	rc |= check_known(out, d);
	rc |= read_roles(out, roles, at, d);
	rc |= read_id(out, d);
	rc |= kafka_node_read_listeners(out, "listeners", &out->listeners, d);
	rc |= kafka_node_read_listeners(out, "advertised.listeners", &out->advertised, d);
	if (rc < 0)
		return -1;
	default_listeners(out);
	return 1;
}

const struct ynode *kafka_node_place(const struct kafka_node *n, const char *key)
{
	const struct ynode *at = n->service->at;

	(void)kafka_node_setting(n, key, &at); /* keeps the service's place when unset */
	return at;
}
