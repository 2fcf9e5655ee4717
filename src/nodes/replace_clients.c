/* replace_clients.c - the other services of a file whose Kafka is replaced. Most need no change. */
#include <ctype.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/readers.h"
#include "compose/service_files.h"
#include "nodes/replacing.h"

#define TOOLS_CONFIG "kafka-tool"

struct old_client {
	struct replacing *x;
	const struct service *old;
	struct ynode *service;
	struct text_list words; /* of its scripts */
	char *bootstrap;        /* "kafka:9092" */
	bool is_adapted;
};

/* ---- what it waits for ---- */

static void wait_for_broker(struct old_client *c, struct ynode *depends, const char *name)
{
	struct ynode *how = replacing_copy(c->x, ynode_get(depends, name), YNODE_MAP);

	replacing_put_text(c->x, how, "condition", "service_healthy");
	replacing_put(c->x, depends, name, how);
}

/* Several nodes take longer to start than one, so what waited for the broker's start now waits until they serve. */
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
			wait_for_broker(c, depends, name);
		else if (text_list_has(&x->removed, name))
			ynode_drop(depends, name);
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

static bool is_part_of_host(char c)
{
	return isalnum((unsigned char)c) || c == '.' || c == '-' || c == '_';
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
		size_t gap = strspn(value, " =");

		strbuf_add(out, text, (size_t)((gap ? at : value) - text));
		text = value + gap;
		if (gap == 0)
			continue;
		strbuf_addf(out, "--bootstrap-server%c%s", *value, c->bootstrap);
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

static bool uses_kafka_tools(const struct old_client *c)
{
	for (size_t i = 0; i < c->words.len; i++)
		if (kafka_tool_of(c->words.items[i]))
			return true;
	return text_list_has(&c->words, "kafka-ready");
}

static struct ynode *set_variable(struct old_client *c, const char *name,
				  const char *value)
{
	const struct ynode *old = ynode_get(c->service, "environment");
	struct ynode *env = replacing_copy(c->x, old,
					   ynode_is_list(old) ? YNODE_LIST : YNODE_MAP);

	replacing_put(c->x, c->service, "environment", env);
	return ynode_is_list(old)
		       ? replacing_put_text(c->x, env, NULL, "%s=%s", name, value)
		       : replacing_put_text(c->x, env, name, "%s", value);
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
		c->is_adapted = true;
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
		if (!uses_kafka_tools(c))
			continue;
		rewrite_key(c, commands[i], ask_broker_not_zookeeper);
		rewrite_zookeeper_items(c, ynode_get(c->service, commands[i]));
	}
}

/* ---- set-up services in the image of a broker ---- */

/* One script under all names by which other images have Kafka's tools. */
static const char tool_script[] =
	"#!/bin/bash\n"
	"tool=$(basename \"$0\" .sh) bootstrap=$TOOLS_BOOTSTRAP words=()\n"
	"if [[ $tool == ?ub ]]; then # Confluent's waiting\n"
	"  [[ $1 != kafka-ready ]] || until (: <>/dev/tcp/${bootstrap/://}) 2>/dev/null; do sleep 1; done\n"
	"  exit 0\n"
	"fi\n"
	"if [[ $tool == nc ]]; then # not every nc has -z\n"
	"  [[ \" $*\" =~ \\ -[a-z]*z ]] || exec /usr/bin/nc \"$@\"\n"
	"  while (($#)); do case $1 in -*w) shift ;; -*) ;; *) words+=(\"$1\") ;; esac; shift; done\n"
	"  (: <>\"/dev/tcp/${words[0]}/${words[1]}\") 2>/dev/null\n"
	"  exit\n"
	"fi\n"
	"while (($#)); do\n"
	"  case $1 in\n"
	"  --zookeeper) words+=(--bootstrap-server $bootstrap); shift ;;\n"
	"  --zookeeper=*) words+=(--bootstrap-server $bootstrap) ;;\n"
	"  --broker-list) words+=(--bootstrap-server) ;;\n"
	"  *) words+=(\"$1\") ;;\n"
	"  esac\n"
	"  shift\n"
	"done\n"
	"exec /opt/kafka/bin/$tool.sh \"${words[@]}\"\n";

static void define_tool_script(struct old_client *c)
{
	struct replacing *x = c->x;
	struct ynode *root = x->reader->compose->doc.root, *added, *all;

	if (ynode_get(ynode_get(root, "configs"), TOOLS_CONFIG))
		return;
	added = replacing_copy(x, NULL, YNODE_MAP);
	all = replacing_copy(x, ynode_get(root, "configs"), YNODE_MAP);
	replacing_put_text(x, replacing_put_new(x, all, TOOLS_CONFIG, YNODE_MAP),
			   "content", "%s", tool_script);
	replacing_put(x, root, "configs", all);
	replacing_put(x, replacing_put_new(x, added, "configs", YNODE_MAP), TOOLS_CONFIG,
		      ynode_get(all, TOOLS_CONFIG));
	read_file_objects(x->reader, added);
}

/* The nodes' image may lack what else the old one has. */
static bool needs_own_image(const struct old_client *c)
{
	static const char others[] =
		"apt apt-get confluent confluent-hub curl dnf dub jq kafkacat kcat keytool "
		"microdnf openssl pip python python3 yum";
	static const char other_tools[] =
		"kafka-dump-log kafka-features kafka-mirror-maker kafka-preferred-replica-election "
		"kafka-run-class kafka-storage kafka-streams-application-reset kafka-transactions";

	for (size_t i = 0; i < c->words.len; i++) {
		const char *name = path_last(c->words.items[i]);

		if (word_list_has(others, name) || strstr(name, "-console-") != NULL ||
		    str_starts(name, "connect-") || str_starts(name, "zookeeper-shell"))
			if (!kafka_tool_of(name))
				return true;
		if (word_list_has("cub ub", name) && i + 1 < c->words.len &&
		    !word_list_has("kafka-ready zk-ready", c->words.items[i + 1]))
			return true;
		if (word_list_has(other_tools, name) ||
		    (str_starts(name, "kafka-") && str_ends(name, ".sh") &&
		     !kafka_tool_of(name) && !strchr(c->words.items[i], '/')))
			return true;
	}
	return ynode_get(c->old->map, "build") || c->old->spec.read_only;
}

static void find_tool_paths(const struct old_client *c, struct text_list *out)
{
	for (size_t i = 0; i < c->words.len; i++) {
		const char *word = c->words.items[i];
		char *path = *word == '/'
				     ? xstrdup(word)
				     : xasprintf("/usr/local/bin/%s", path_last(word));

		if ((kafka_tool_of(word) || word_list_has("cub ub", path_last(word)) ||
		     strcmp(word, "nc") == 0) &&
		    !str_starts(path, "/opt/kafka/bin/") &&
		    !service_mounts(c->old, path) && (*word == '/' || !strchr(word, '/')))
			text_list_add_once(out, path);
		free(path);
	}
}

static void add_tools(struct old_client *c)
{
	struct replacing *x = c->x;
	struct ynode *configs = replacing_copy(x, ynode_get(c->service, "configs"),
					       YNODE_LIST);
	struct text_list paths = {0};

	find_tool_paths(c, &paths);
	for (size_t i = 0; i < paths.len; i++) {
		struct ynode *use = replacing_put_new(x, configs, NULL, YNODE_MAP);

		replacing_put_text(x, use, "source", TOOLS_CONFIG);
		replacing_put_text(x, use, "target", "%s", paths.items[i]);
		replacing_put_text(x, use, "mode", "0555");
	}
	if (paths.len) {
		define_tool_script(c);
		replacing_put(x, c->service, "configs", configs);
	}
	text_list_release(&paths);
}

/* Images have Kafka in different folders, which scripts find by a variable or as their working directory. */
static void set_kafka_home(struct old_client *c)
{
	for (size_t i = 0; i < c->words.len; i++) {
		const char *word = c->words.items[i];

		if (kafka_tool_of(word) && !c->old->spec.working_dir &&
		    (str_starts(word, "bin/") || str_starts(word, "./bin/")))
			replacing_put_text(c->x, c->service, "working_dir", "/opt/kafka");
	}
	set_variable(c, "KAFKA_HOME", "/opt/kafka");
}

/* That image is there anyway, and its tools speak to the nodes; the old one is large, and may be gone from its registry. */
static bool move_to_image_of_nodes(struct old_client *c)
{
	const char *image = c->old->spec.image;

	if (!image_is_of_kafka(image) || strcmp(image, c->x->image) == 0 ||
	    !uses_kafka_tools(c) || needs_own_image(c))
		return false;
	replacing_put_image(c->x, c->service);
	ynode_drop(c->service, "platform");
	add_tools(c);
	set_kafka_home(c);
	set_variable(c, "TOOLS_BOOTSTRAP", c->bootstrap);
	c->is_adapted = true;
	return true;
}

/* ---- the service ---- */

static bool names_zookeeper(const struct old_client *c)
{
	for (size_t i = 0; i < c->old->n_env; i++)
		if (strstr(c->old->env[i].value, ":2181"))
			return true;
	for (size_t i = 0; i < c->words.len; i++)
		if (strstr(c->words.items[i], ":2181") &&
		    (i == 0 || strcmp(c->words.items[i - 1], "--zookeeper") != 0))
			return true;
	return false;
}

/* In a mounted script, only the tools that add_tools() puts in can take it. */
static bool passes_zookeeper_option(const struct old_client *c, bool has_moved)
{
	const struct text_list *parts[] = {&c->old->spec.entrypoint, &c->old->spec.cmd};
	bool is_direct = !has_moved;

	for (size_t i = 0; i < ARRAY_LEN(parts); i++)
		for (size_t k = 0; k < parts[i]->len; k++)
			if (strstr(parts[i]->items[k], "--zookeeper") &&
			    uses_kafka_tools(c))
				return false;
	for (size_t i = 0; i < c->words.len; i++)
		is_direct |=
			kafka_tool_of(c->words.items[i]) &&
			(strstr(c->words.items[i], "opt/kafka/bin/") ||
			 (c->words.items[i][0] != '/' && strchr(c->words.items[i], '/')));
	return is_direct && text_list_has(&c->words, "--zookeeper");
}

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
	bool has_moved;

	mend_dependencies(c);
	drop_removed_from(c, "links");
	drop_removed_from(c, "volumes_from");
	/* In Docker's own bridge, the nodes have no names. */
	if (mode && strcmp(mode->text, "bridge") == 0)
		ynode_drop(c->service, "network_mode");
	if (c->old->is_off)
		return;
	rewrite_addresses(c);
	has_moved = move_to_image_of_nodes(c);
	if (c->is_adapted)
		replacement_add(c->x->done, REPLACED_SERVICE_ADAPTED, c->old->name, NULL,
				NULL);
	if (c->x->has_lost_zookeeper &&
	    ((!has_moved && names_zookeeper(c)) || passes_zookeeper_option(c, has_moved)))
		replacement_add(c->x->done, REPLACED_NEEDS_ZOOKEEPER, c->old->name, NULL,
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
	service_script_words(s, &c.words);
	adapt_client(&c);
	text_list_release(&c.words);
	free(c.bootstrap);
}
