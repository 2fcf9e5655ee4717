/* replace_clients.c - the other services of a file whose Kafka is replaced. Most need no change. */
#include <ctype.h>
#include <limits.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/replacing.h"
#include "model/kafka/image_maker.h"

struct old_client {
	struct replacing *x;
	const struct service *old;
	struct ynode *service;
	char *bootstrap; /* "kafka:9092" */
	bool is_adapted;
};

/* ---- what it waits for ---- */

static void set_dependency(struct old_client *c, struct ynode *depends, const char *name,
			   const char *key, const char *value)
{
	struct ynode *how = replacing_copy(c->x, ynode_get(depends, name), YNODE_MAP);

	if (!ynode_get(how, "condition"))
		replacing_put_text(c->x, how, "condition", "service_started");
	replacing_put_text(c->x, how, key, "%s", value);
	replacing_put(c->x, depends, name, how);
}

/* Several nodes take longer to start than one, so what waited for the broker's start now waits until they serve.
 * Most services wait for ZooKeeper only because Kafka did, so they also start if its image cannot be had. */
static void mend_dependencies(struct old_client *c)
{
	struct replacing *x = c->x;
	const struct ynode *old = ynode_get(c->service, "depends_on");
	struct ynode *depends = replacing_copy(x, old, YNODE_MAP);
	bool is_changed = false;

	yaml_foreach (e, ynode_is_list(old) ? old : NULL) {
		struct ynode *how = replacing_copy(x, NULL, YNODE_MAP);

		replacing_put_text(x, how, "condition", "service_started");
		ynode_put(depends, e->value, how); /* messages point to the name */
	}
	for (size_t i = 0; i < c->old->n_depends; i++) {
		const char *name = c->old->depends[i].service;

		if (replacing_broker(x, name))
			set_dependency(c, depends, name, "condition", "service_healthy");
		else if (text_list_has(&x->removed, name))
			ynode_drop(depends, name);
		else if (replacement_has(x->done, REPLACED_ZOOKEEPER_KEPT, name))
			set_dependency(c, depends, name, "required", "false");
		else
			continue;
		is_changed = true;
	}
	if (is_changed && depends->len)
		replacing_put(x, c->service, "depends_on", depends);
	else if (is_changed)
		ynode_drop(c->service, "depends_on");
}

/* `links` or `volumes_from`: "service:more" */
static void drop_removed_from(struct old_client *c, const char *key)
{
	const struct ynode *old = ynode_get(c->service, key);
	struct ynode *kept = replacing_copy(c->x, NULL, YNODE_LIST);

	if (!ynode_is_list(old))
		return;
	yaml_foreach (e, old) {
		char *name = xstrndup(e->value->text, strcspn(e->value->text, ":"));

		if (!text_list_has(&c->x->removed, name))
			ynode_put(kept, NULL, e->value);
		free(name);
	}
	replacing_put(c->x, c->service, key, kept);
}

/* ---- addresses in its variables and its command ---- */

/* Appends the text as it shall be. */
typedef void rewrite_fn(const struct old_client *c, const char *text, struct strbuf *out);

/* Returns the node itself if nothing changes. */
static struct ynode *rewrite_text(struct old_client *c, struct ynode *n, rewrite_fn *fn)
{
	struct strbuf text = STRBUF_INIT, written = STRBUF_INIT;

	fn(c, n->text, &text);
	if (strcmp(strbuf_text(&text), n->text) != 0) {
		fn(c, ynode_written(n), &written);
		n = ynode_new_text(&c->x->reader->compose->doc, strbuf_text(&text), n);
		ynode_set_written(n, strbuf_text(&written));
		c->is_adapted = true;
	}
	strbuf_release(&text);
	strbuf_release(&written);
	return n;
}

static void rewrite_key(struct old_client *c, const char *key, rewrite_fn *fn)
{
	struct ynode *old = ynode_get(c->service, key), *now;

	if (ynode_is_null(old))
		return;
	now = ynode_is_scalar(old) ? rewrite_text(c, old, fn)
				   : replacing_copy(c->x, old, old->kind);
	for (size_t i = 0; i < now->len; i++)
		now->items[i].value = rewrite_text(c, now->items[i].value, fn);
	ynode_put(c->service, ynode_key(c->service, key), now);
}

/* The length of the foreign address that the text begins with, whose substitute is appended; 0: it has none. */
static size_t substitute_address(const struct replacing *x, const char *text,
				 struct strbuf *out)
{
	for (const struct old_broker *b = x->brokers; b < x->brokers + x->n_brokers; b++)
		for (const struct old_listener *l = b->listeners;
		     l < b->listeners + b->n_listeners; l++) {
			size_t n = strlen(l->host);
			char *end = NULL;

			if (n == 0 || strncmp(text, l->host, n) != 0 || text[n] != ':' ||
			    !old_listener_is_foreign(b, l) ||
			    strtol(text + n + 1, &end, 10) != l->advertised_port)
				continue;
			strbuf_addf(out, "%s:%d", b->service->name, l->port);
			return (size_t)(end - text);
		}
	return 0;
}

/* "host.docker.internal:9092", or the address of the author's machine, becomes the broker's name. */
static void lead_foreign_addresses(const struct old_client *c, const char *text,
				   struct strbuf *out)
{
	for (const char *p = text; *p;) {
		size_t n = p > text && is_part_of_host(p[-1])
				   ? 0
				   : substitute_address(c->x, p, out);

		if (n == 0)
			strbuf_addch(out, *p);
		p += n ? n : 1;
	}
}

/* An option that is an item of a list has its value in the next one: see rewrite_zookeeper_items(). */
static void ask_broker_not_zookeeper(const struct old_client *c, const char *text,
				     struct strbuf *out)
{
	static const char option[] = "--zookeeper";
	const char *at;

	while ((at = strstr(text, option))) {
		const char *value = at + strlen(option);
		size_t gap = strspn(value, " =\t\\\n");

		strbuf_add(out, text, (size_t)((gap ? at : value) - text));
		text = value + gap;
		if (gap == 0)
			continue;
		strbuf_addf(out, "--bootstrap-server%c%s", *value == '=' ? '=' : ' ',
			    c->bootstrap);
		if ((*text == '"' || *text == '\'') && strchr(text + 1, *text))
			text = strchr(text + 1, *text) + 1;
		else
			text += strcspn(text, " \t\n;|&)\"'");
	}
	strbuf_addstr(out, text);
}

static void rewrite_zookeeper_items(struct old_client *c, struct ynode *list)
{
	struct yaml_doc *doc = &c->x->reader->compose->doc;

	for (size_t i = 0; ynode_is_list(list) && i + 1 < list->len; i++) {
		if (strcmp(list->items[i].value->text, "--zookeeper") != 0)
			continue;
		list->items[i].value = ynode_new_text(doc, "--bootstrap-server", list);
		list->items[i + 1].value = ynode_new_text(doc, c->bootstrap, list);
		c->is_adapted = true;
	}
}

/* Kafka's version by a tag such as Confluent's 5.3.1 or wurstmeister's 2.12-2.3.0: 203. Any other counts as new. */
static int tools_version(const char *image)
{
	int version = INT_MAX;

	if (!image_is_of_kafka(image) && !image_is(image, "cp-kafka-rest"))
		return version;
	for (const char *tag = strchr(path_last(image), ':'); tag;
	     tag = strchr(tag + 1, '-'))
		if (isdigit((unsigned char)tag[1]) && tag[2] == '.' &&
		    isdigit((unsigned char)tag[3]))
			version = (tag[1] - '0') * 100 + tag[3] - '0';
	if (strstr(image, "cp-") && version < 600)
		return version - 300;
	return version;
}

/* Are its --zookeeper options certainly about the replaced brokers, and do its tools take --bootstrap-server? */
static bool may_ask_broker(const struct old_client *c)
{
	struct text_list words = {0};
	bool may = false;

	if (text_list_has(&c->x->movable, c->old->name))
		return true;
	service_script_words(c->old, &words);
	for (size_t i = 0; i < words.len; i++)
		may |= kafka_tool_of(words.items[i]) != NULL;
	may = may && !tool_needs_zookeeper(&words) &&
	      tools_version(c->old->spec.image) >=
		      (words_mention(&words, "--if-") ? 206 : 202);
	text_list_release(&words);
	return may && !replacement_has(c->x->done, REPLACED_OTHER_KAFKA, NULL);
}

static struct ynode *set_variable(struct old_client *c, const char *name,
				  const char *value)
{
	c->is_adapted = true;
	return replacing_set_pair(c->x, c->service, "environment", name, value);
}

/* With ZooKeeper's address, the start scripts of these images wait until a broker has registered there. */
static void lead_confluent_server(struct old_client *c)
{
	static const struct {
		const char *image, *zookeeper, *bootstrap;
	} rows[] = {
		{"cp-schema-registry", "SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL",
		 "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS"},
		{"cp-kafka-rest", "KAFKA_REST_ZOOKEEPER_CONNECT",
		 "KAFKA_REST_BOOTSTRAP_SERVERS"},
	};
	char *url = xasprintf("PLAINTEXT://%s", c->bootstrap);

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		const char *address = service_env(c->old, rows[i].zookeeper, NULL);
		const char *own = settings_get(&c->x->brokers[0].settings,
					       "zookeeper.connect", NULL);

		if (!address || !image_is(c->old->spec.image, rows[i].image) ||
		    (replacement_has(c->x->done, REPLACED_OTHER_KAFKA, NULL) &&
		     strcmp(address, own ? own : "") != 0))
			continue;
		set_variable(c, rows[i].zookeeper, "");
		/* Before Confluent 6, some endpoints of the REST Proxy ask ZooKeeper. */
		if (tools_version(c->old->spec.image) < 206)
			replacement_add(c->x->done, REPLACED_NEEDS_ZOOKEEPER,
					c->old->name, NULL, NULL);
		if (!service_env(c->old, rows[i].bootstrap, NULL))
			set_variable(c, rows[i].bootstrap, url);
	}
	free(url);
}

/* A variable of `env_file` is overridden in `environment`. */
static void lead_variable_of_file(struct old_client *c, const struct env_var *v)
{
	bool is_list = ynode_is_list(ynode_get(c->service, "environment"));
	struct strbuf text = STRBUF_INIT, written = STRBUF_INIT;

	lead_foreign_addresses(c, v->value, &text);
	if (strcmp(strbuf_text(&text), v->value) != 0 &&
	    !(v->at && str_ends(v->at->text, v->value))) {
		strbuf_addf(&written, "%s%s${%s}", is_list ? v->key : "",
			    is_list ? "=" : "", v->key);
		ynode_set_written(set_variable(c, v->key, strbuf_text(&text)),
				  strbuf_text(&written));
	}
	strbuf_release(&text);
	strbuf_release(&written);
}

static void rewrite_addresses(struct old_client *c)
{
	static const char *const commands[] = {"entrypoint", "command"};

	if (!c->old->spec.network_mode)
		rewrite_key(c, "environment", lead_foreign_addresses);
	for (size_t i = 0; !c->old->spec.network_mode && i < c->old->n_env; i++)
		lead_variable_of_file(c, &c->old->env[i]);
	for (size_t i = 0; i < ARRAY_LEN(commands); i++) {
		if (!c->old->spec.network_mode)
			rewrite_key(c, commands[i], lead_foreign_addresses);
		if (!may_ask_broker(c))
			continue;
		rewrite_key(c, commands[i], ask_broker_not_zookeeper);
		rewrite_zookeeper_items(c, ynode_get(c->service, commands[i]));
	}
}

/* ---- the service ---- */

static char *bootstrap_address(const struct replacing *x, const struct service *from)
{
	const struct old_broker *b = &x->brokers[0];
	size_t i = 0;

	if (service_is_on_host(from) && x->plain_host_port)
		return xasprintf("127.0.0.1:%d", x->plain_host_port);
	while (i + 1 < b->n_listeners && b->listeners[i].protocol != SECURITY_PLAINTEXT)
		i++;
	return xasprintf("%s:%d", b->service->name, b->listeners[i].port);
}

static void adapt_client(struct old_client *c)
{
	const struct ynode *mode = ynode_get(c->service, "network_mode");
	bool is_movable = text_list_has(&c->x->movable, c->old->name);

	mend_dependencies(c);
	drop_removed_from(c, "links");
	drop_removed_from(c, "volumes_from");
	/* In Docker's own bridge, the nodes have no names. */
	if (mode && strcmp(mode->text, "bridge") == 0)
		ynode_drop(c->service, "network_mode");
	if (c->old->is_off ||
	    replacement_has(c->x->done, REPLACED_OTHER_KAFKA, c->old->name))
		return;
	rewrite_addresses(c);
	lead_confluent_server(c);
	if (is_movable)
		replace_move_setup(c->x, c->old, c->service, c->bootstrap);
	if (c->is_adapted || is_movable)
		replacement_add(c->x->done, REPLACED_SERVICE_ADAPTED, c->old->name, NULL,
				NULL);
}

void replace_add_client(struct replacing *x, const struct service *s)
{
	const struct ynode *services = ynode_get(x->reader->compose->doc.root,
						 "services");
	struct old_client c = {.x = x, .old = s};

	if (!ynode_is_map(s->map)) { /* reported when it is read */
		ynode_put(x->tree, s->at, ynode_get(services, s->name));
		return;
	}
	c.service = replacing_copy(x, s->map, YNODE_MAP);
	c.bootstrap = bootstrap_address(x, s);
	ynode_put(x->tree, s->at, c.service);
	adapt_client(&c);
	free(c.bootstrap);
}
