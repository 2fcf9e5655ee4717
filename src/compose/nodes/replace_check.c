/*
 * replace_check.c - the closing check, on the services as they will run: does each of them still find what it expects
 * at the addresses of the servers that were replaced or removed?
 */
#include <strings.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/replacing.h"
#include "compose/service_files.h"
#include "model/kafka/image_maker.h"

struct client_check {
	struct replacing *x;
	const struct service *service;
	char *text;             /* see mentions.h */
	struct text_list words; /* of its scripts */
	struct text_list dead;  /* addresses */
	bool is_moved;
	bool names_broker, logs_in;
};

/* ---- addresses ---- */

static void note_dead_address(struct client_check *c, const char *host, int port)
{
	char *address = xasprintf("%s:%d", host, port);

	text_list_add_once(&c->dead, address);
	free(address);
}

/* `b` NULL: the server is removed. A script that was moved only waits at ZooKeeper's port. */
static void check_host(struct client_check *c, const char *host,
		       const struct old_broker *b)
{
	struct ids ports = {0};

	(void)text_names_host(c->text, host, &ports);
	for (size_t i = 0; i < ports.len; i++)
		if (b && ids_has(&c->x->forwarded[b - c->x->brokers], ports.id[i]))
			c->names_broker = true;
		else if (!c->is_moved || !ids_has(&c->x->zookeeper_ports, ports.id[i]))
			note_dead_address(c, host, ports.id[i]);
	for (size_t i = 0; b && i < b->n_listeners; i++)
		c->logs_in |= b->listeners[i].protocol != SECURITY_PLAINTEXT &&
			      ids_has(&ports, b->listeners[i].port);
	ids_release(&ports);
}

static void check_names_of(struct client_check *c, const struct service *server,
			   const struct old_broker *b)
{
	struct text_list names = {0};
	const char *mode = c->service->spec.network_mode;

	service_names_for(c->service, server, &names);
	if (mode && str_starts(mode, "service:") &&
	    strcmp(mode + strlen("service:"), server->name) == 0) {
		text_list_add(&names, "localhost");
		text_list_add(&names, "127.0.0.1");
	}
	for (size_t i = 0; i < names.len; i++)
		check_host(c, names.items[i], b);
	text_list_release(&names);
}

/* The nodes have only the loopback address on this machine, and ports of other servers are not published. */
static void check_ways_by_machine(struct client_check *c, const struct old_broker *b)
{
	const struct container_spec *old = &b->service->spec;

	for (const struct old_listener *l = b->listeners;
	     l < b->listeners + b->n_listeners; l++)
		if (old_listener_is_foreign(b, l) &&
		    text_names_address(c->text, l->host, l->advertised_port))
			note_dead_address(c, l->host, l->advertised_port);
	for (size_t i = 0; i < old->n_ports; i++) {
		int port = old->ports[i].host_port;

		if (text_names_address(c->text, "host.docker.internal", port))
			note_dead_address(c, "host.docker.internal", port);
		if (service_is_on_host(c->service) &&
		    !ids_has(&c->x->forwarded[b - c->x->brokers],
			     old->ports[i].container_port) &&
		    (text_names_address(c->text, "localhost", port) ||
		     text_names_address(c->text, "127.0.0.1", port)))
			note_dead_address(c, "localhost", port);
	}
}

/* These commands of rpk ask Redpanda's other servers, whose ports they need not name. */
static void check_rpk_commands(struct client_check *c, const struct old_broker *b)
{
	static const struct {
		const char *first, *second;
		int port;
	} rows[] = {
		{"cluster", "health", 9644},  {"cluster", "config", 9644},
		{"user", "create", 9644},     {"transform", "deploy", 9644},
		{"registry", "schema", 8081},
	};

	if (b->kind != OLD_REDPANDA || service_is_excluded(c->service) ||
	    !(words_mention(&c->words, "rpk") ||
	      image_is(c->service->spec.image, "redpanda")))
		return;
	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (words_follow(&c->words, rows[i].first, rows[i].second))
			note_dead_address(c, b->service->name, rows[i].port);
}

/* Such a client puts that port behind the host of each broker. */
static void check_jmx_port(struct client_check *c, const struct old_broker *b)
{
	for (size_t i = 0; c->names_broker && b->jmx_port && i < c->service->n_env; i++) {
		const struct env_var *v = &c->service->env[i];
		int64_t port;

		if ((str_ends(v->key, "_METRICS_PORT") || str_ends(v->key, "_JMXPORT")) &&
		    str_to_int(v->value, &port) && port == b->jmx_port)
			note_dead_address(c, b->service->name, b->jmx_port);
	}
}

static void check_client_addresses(struct client_check *c)
{
	struct strbuf dead = STRBUF_INIT;

	survey_foreach (it, c->x->survey) {
		const struct old_broker *b = replacing_broker(c->x, it->service->name);

		if (b || text_list_has(&c->x->removed, it->service->name))
			check_names_of(c, it->service, b);
		if (b)
			check_ways_by_machine(c, b);
	}
	check_rpk_commands(c, c->x->brokers);
	check_jmx_port(c, c->x->brokers);
	for (size_t i = 0; i < c->dead.len; i++)
		strbuf_addf(&dead, "%s%s", i ? ", " : "", c->dead.items[i]);
	if (dead.len)
		replacement_add(c->x->done, REPLACED_DEAD_ADDRESS, c->service->name,
				strbuf_text(&dead), NULL);
	strbuf_release(&dead);
}

/* ---- what the old brokers had stored ---- */

/* A client of Kafka that names no broker can find one only in ZooKeeper. */
static bool seeks_kafka_in_zookeeper(const struct client_check *c)
{
	static const char *const images[] = {"burrow", "cmak", "efak", "kafka-eagle",
					     "kafka-manager"};
	const struct service *s = c->service;
	const char *image = s->spec.image && !s->has_build ? s->spec.image : "";
	bool does = text_list_has(&c->words, "--zookeeper") ||
		    text_list_has(&c->words, "--authorizer-properties") ||
		    words_follow(&c->words, "kafka-ready", "-z") ||
		    strstr(c->text, "/brokers/ids") ||
		    (!c->names_broker && strstr(image, "kaf") &&
		     !image_is_of_kafka(image));

	for (size_t i = 0; i < ARRAY_LEN(images); i++)
		does |= strstr(image, images[i]) != NULL;
	for (size_t i = 0; i < s->n_env; i++)
		does |= strstr(s->env[i].key, c->names_broker ? "KAFKASTORE" : "KAFKA") &&
			text_names_zookeeper(c->x, s->env[i].value);
	return does && !c->is_moved && !service_is_excluded(s) &&
	       text_names_zookeeper(c->x, c->text);
}

static bool service_creates_acls(const struct service *s)
{
	struct text_list words = {0};
	bool does;

	service_script_words(s, &words);
	does = words_mention(&words, "kafka-acls") && text_list_has(&words, "--add") &&
	       !text_list_has(&words, "--authorizer-properties");
	text_list_release(&words);
	return does;
}

/* Clients without a login are super users. */
static bool nodes_lack_acls(const struct replacing *x)
{
	const struct compose *c = x->reader->compose;
	const struct settings *old = &x->brokers[0].settings;
	const char *open = params_text(
		&x->plan->settings, "allow.everyone.if.no.acl.found",
		settings_get(old, "allow.everyone.if.no.acl.found", NULL));

	if (x->n_entrances == 1 || !settings_find(old, "authorizer.class.name") ||
	    (open && strcasecmp(open, "true") == 0))
		return false;
	for (size_t i = 0; i < c->n_services; i++)
		if (service_creates_acls(&c->services[i]))
			return false;
	return true;
}

/* As in "sasl.mechanism: SCRAM-SHA-256"; a program that only knows the name has not chosen it. */
static const char *chosen_lost_mechanism(const char *text)
{
	const char *found = NULL;

	for (; *text && !found; text++) {
		const char *value;
		char *word;

		if (strncasecmp(text, "mechanism", strlen("mechanism")) != 0)
			continue;
		value = text + strlen("mechanism");
		value += strspn(value, "sS");
		word = xstrndup(value + strspn(value, " \"':="), strlen("SCRAM-SHA-256"));
		found = lost_mechanism_in(word);
		free(word);
	}
	return found;
}

/* Redpanda and unknown images may have logins that the file does not show. */
static bool may_lose_login(const struct client_check *c)
{
	enum old_kind kind = c->x->brokers[0].kind;

	return (c->logs_in && replacement_has(c->x->done, REPLACED_LOGIN_LOST, NULL)) ||
	       (c->names_broker && (kind == OLD_REDPANDA || kind == OLD_UNKNOWN));
}

/* ---- steps by hand ---- */

/* "docker exec broker kafka-topics"; the container may be in a variable, and the tool on a later line. */
static bool text_execs_tool(const char *text)
{
	static const char *const calls[] = {"docker exec ", "compose exec "};
	static const char *const tools[] = {"kafka-acls", "kafka-configs",
					    "kafka-console-producer", "--create",
					    "topic create"};
	bool execs = false, changes = false;

	for (size_t i = 0; i < ARRAY_LEN(calls); i++)
		execs |= strstr(text, calls[i]) != NULL;
	for (size_t i = 0; i < ARRAY_LEN(tools); i++)
		changes |= strstr(text, tools[i]) != NULL;
	return execs && changes;
}

/* Projects create topics and ACLs in this way, by a script or by their README. */
static void check_steps_by_hand(struct replacing *x)
{
	const char *dir = x->reader->compose->dir;
	struct text_list files = {0};

	folder_files_list(dir, &files);
	for (size_t i = 0; i < files.len; i++) {
		const char *name = files.items[i];
		char *path = path_join(dir, name);
		struct strbuf text = STRBUF_INIT;
		struct err ignored = {0};
		bool execs = (str_ends(name, ".sh") ||
			      word_list_has("Makefile README.md", path_last(name))) &&
			     file_read(path, SERVICE_FILE_MAX, &text, &ignored) == 0 &&
			     text_execs_tool(strbuf_text(&text));

		for (size_t k = 0; execs && k < x->n_brokers; k++)
			if (text_names_service(strbuf_text(&text), x->brokers[k].service,
					       NULL))
				replacement_add(x->done, REPLACED_EXEC_LOST, name, NULL,
						NULL);
		strbuf_release(&text);
		free(path);
	}
	text_list_release(&files);
}

/* ---- all services ---- */

static void check_client(struct replacing *x, const struct service *s, bool lacks_acls)
{
	struct client_check c = {
		.x = x,
		.service = s,
		.text = service_config_text(s),
		.is_moved = text_list_has(&x->movable,
					  s->replica_of ? s->replica_of : s->name)};

	service_script_words(s, &c.words);
	check_client_addresses(&c);
	for (size_t i = 0; !c.names_broker && i < x->n_brokers; i++)
		c.logs_in |= service_depends_on(s, x->brokers[i].service->name);
	if (seeks_kafka_in_zookeeper(&c))
		replacement_add(x->done, REPLACED_NEEDS_ZOOKEEPER, s->name, NULL, NULL);
	if (c.logs_in && lacks_acls)
		replacement_add(x->done, REPLACED_ACLS_LOST, s->name, NULL, NULL);
	if (may_lose_login(&c) && chosen_lost_mechanism(c.text))
		replacement_add(x->done, REPLACED_LOGIN_LOST, s->name,
				chosen_lost_mechanism(c.text), NULL);
	text_list_release(&c.dead);
	text_list_release(&c.words);
	free(c.text);
}

void replace_check_result(struct replacing *x)
{
	const struct compose *c = x->reader->compose;
	bool lacks_acls = nodes_lack_acls(x);

	for (size_t i = 0; i < c->n_services; i++) {
		const struct service *s = &c->services[i];

		if (!text_list_has(&x->node_names, s->name) &&
		    !replacing_broker(x, s->name) &&
		    !replacement_has(x->done, REPLACED_ZOOKEEPER_KEPT, s->name))
			check_client(x, s, lacks_acls);
	}
	check_steps_by_hand(x);
	/* Its clients are outside the file. */
	if (lacks_acls && !replacement_has(x->done, REPLACED_ACLS_LOST, NULL))
		replacement_add(x->done, REPLACED_ACLS_LOST, x->brokers[0].service->name,
				NULL, NULL);
}
