/* translate_settings.c - the variables and the mounted settings of a node, for the image of another maker. */
#include "base/mem.h"
#include "base/pattern.h"
#include "base/properties.h"
#include "base/str.h"
#include "compose/nodes/image_variables.h"
#include "compose/nodes/kafka_node.h"
#include "compose/nodes/settings.h"
#include "compose/nodes/settings_file.h"
#include "compose/nodes/translation.h"
#include "compose/service_files.h"

/* ---- variables that are no settings, as patterns ---- */

/* Kafka's own scripts read them, in every image. */
static const char *const script_variables[] = {"KAFKA_OPTS", "KAFKA_*_OPTS",
					       "KAFKA_DEBUG", "KAFKA_VERSION", NULL};

/* Only the images of Apache and Confluent read them. They do not change what Kafka does. */
static const char *const logging_variables[] = {"KAFKA_LOG4J_*", "KAFKA_TOOLS_LOG4J_*",
						"KAFKA_JMX_*", NULL};

/* Bitnami's, which mean nothing to a KRaft node without TLS and logins. */
static const char *const bitnami_idle_variables[] = {
	"KAFKA_ENABLE_KRAFT",          "KAFKA_TLS_*",
	"KAFKA_CERTIFICATE_PASSWORD*", "KAFKA_CLIENT_*",
	"KAFKA_*BROKER_USER*",         "KAFKA_*BROKER_PASSWORD*",
	"KAFKA_CONTROLLER_USER*",      "KAFKA_CONTROLLER_PASSWORD*",
	"KAFKA_ZOOKEEPER_PROTOCOL",    NULL};

/* Bitnami's start script acts on them, and no other. */
static const char *const bitnami_only_variables[] = {"KAFKA_*_COMMAND",
						     "KAFKA_*_FILE",
						     "KAFKA_INITIAL_CONTROLLERS",
						     "KAFKA_MOUNTED_CONF_DIR",
						     "KAFKA_SKIP_KRAFT_STORAGE_INIT",
						     NULL};

/* That of apache/kafka. Confluent's image has none, and Bitnami's takes another one on each node. */
static const char default_cluster_id[] = "5L6g3nShT-eMCtK--X86sw";

/* ---- the environment ---- */

void service_put_variable(struct service *s, const char *name, const char *value,
			  const struct ynode *at)
{
	char *copy = xstrdup(value);

	for (size_t i = 0; i < s->n_env; i++)
		if (strcmp(s->env[i].key, name) == 0) {
			free(s->env[i].value);
			s->env[i].value = copy;
			return;
		}
	*GROW(s->env, s->n_env) = (struct env_var){xstrdup(name), copy, at};
}

/* NULL: unset or empty. */
static const char *translation_get(const struct translation *t, const char *key)
{
	SCOPED(text_free) char *name = setting_variable(t->to->prefix, key);
	const char *value = service_env(t->service, name, NULL);

	return value && *value ? value : NULL;
}

/* Bitnami's image makes a dot of every underscore. No image can write a capital letter. */
static void translation_set_at(struct translation *t, const char *key, const char *value,
			       const struct ynode *at)
{
	char *name = setting_variable(t->to->prefix, key), *back = setting_key(name);

	if (strcmp(back, key) != 0 || (t->to == &maker_bitnami && strpbrk(key, "_-")))
		translation_refuse(
			t, "that image has no variable for '%.80s'; remove the setting",
			key);
	service_put_variable(t->service, name, value, at);
	FREE_TEXTS(name, back);
}

void translation_set(struct translation *t, const char *key, const char *value)
{
	translation_set_at(t, key, value, t->service->at);
}

static void translation_set_default(struct translation *t, const char *key,
				    const char *value, const char *what)
{
	if (translation_get(t, key))
		return;
	translation_set(t, key, value);
	translation_note(t, "%s", what);
}

static void translate_cluster_id(struct translation *t)
{
	const char *const *lists[] = {t->from->cluster_id, t->to->cluster_id};
	const struct ynode *at = t->service->at;
	const char *found = NULL;
	SCOPED(text_free) char *id = nullptr;

	for (size_t i = 0; i < ARRAY_LEN(lists); i++)
		for (const char *const *name = lists[i]; *name && !(found && *found);
		     name++)
			found = service_env(t->service, *name, &at);
	id = xstrdup(found && *found ? found : default_cluster_id);
	for (const char *const *name = t->to->cluster_id; *name; name++) {
		if (!service_env(t->service, *name, NULL))
			translation_note(t, "cluster id");
		service_put_variable(t->service, *name, id, at);
	}
}

/* ---- from one prefix to the other ---- */

/* Of two variables for one setting, the one of higher rank counts. */
enum variable_rank { RANK_IGNORED, RANK_USUAL, RANK_ALIAS, RANK_COUNT };

static enum variable_rank variable_rank(const struct translation *t, const char *name)
{
	if (t->from == &maker_bitnami && bitnami_has_alias(name))
		return RANK_ALIAS;
	return maker_reads_variable(t->from, name) ||
			       (t->from != &maker_bitnami && !str_starts(name, "KAFKA_"))
		       ? RANK_USUAL
		       : RANK_IGNORED;
}

static void rename_setting(struct translation *t, const struct env_var *v)
{
	bool is_bitnami = t->from == &maker_bitnami;
	SCOPED(text_free)
	char *key = setting_key(is_bitnami ? bitnami_present_name(v->key) : v->key);

	if (is_bitnami && t->has_read_file) {
		text_list_add_once(&t->summary->unused,
				   "variables beside the mounted settings");
	} else if (!translation_get(t, key)) {
		if (variable_rank(t, v->key) == RANK_IGNORED)
			diags_report(
				t->reader->diags, CODE_COMPOSE_IGNORED,
				translation_place(t),
				"%s ignores %.80s, but %s obeys it: remove it to test the cluster as it was",
				t->from->images[0], v->key, t->to->images[0]);
		translation_set_at(t, key, v->value, v->at);
		translation_note(t, "%s* as %s*", t->from->prefix, t->to->prefix);
	}
}

static void rename_variable(struct translation *t, const struct env_var *v)
{
	bool is_bitnami = t->from == &maker_bitnami;
	bool is_special = !str_starts(v->key, maker_bitnami.prefix);

	if (name_matches_any(v->key, t->from->cluster_id))
		return;
	if (!str_starts(v->key, "KAFKA_") ||
	    name_matches_any(v->key, t->to->cluster_id) ||
	    name_matches_any(v->key, script_variables) ||
	    (is_bitnami && name_matches_any(v->key, logging_variables)))
		service_put_variable(t->service, v->key, v->value, v->at);
	else if (is_special &&
		 name_matches_any(v->key, is_bitnami ? bitnami_idle_variables
						     : logging_variables))
		text_list_add_once(&t->summary->unused, v->key);
	else if (is_special && is_bitnami &&
		 name_matches_any(v->key, bitnami_only_variables))
		translation_refuse(
			t,
			"that image has nothing like %.80s; use plain settings instead",
			v->key);
	else
		rename_setting(t, v);
}

static void rename_variables(struct translation *t)
{
	struct service *s = t->service;
	struct env_var *old = s->env;
	size_t n = s->n_env;

	s->env = NULL;
	s->n_env = 0;
	for (int rank = RANK_COUNT - 1; rank >= 0; rank--)
		for (size_t i = 0; i < n; i++)
			if ((int)variable_rank(t, old[i].key) == rank)
				rename_variable(t, &old[i]);
	for (size_t i = 0; i < n; i++)
		FREE_TEXTS(old[i].key, old[i].value);
	free(old);
}

/* ---- mounted settings ---- */

/* Is something put at this path whose text is not known before the node runs? */
static bool service_hides_file(const struct translation *t, const char *path)
{
	const struct service *s = t->service;
	const struct mount_map *m = mounts_find(s->spec.mounts, s->spec.n_mounts, path);

	for (size_t i = 0; i < s->n_copies; i++)
		if (strcmp(s->copies[i].path, path) == 0)
			return true;
	if (!m || path_below(t->from->home, m->target))
		return false;
	return m->kind == MOUNT_VOLUME || t->reader->compose->has_hosts ||
	       strcmp(m->target, path) == 0;
}

static void read_mounted_settings(struct translation *t, const char *path,
				  struct pair_list *out)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err e = {0};

	t->has_read_file = true;
	if (service_file_read(t->service, path, &text, &e) < 0)
		translation_refuse(t, "%s; write the settings as variables", e.msg);
	else if (!properties_parse(strbuf_text(&text), out))
		translation_refuse(t, "%s has too many settings; remove some", path);
}

/* A command of the service reads its file on any image. */
static void find_mounted_settings(struct translation *t, struct pair_list *out)
{
	const char *usual = t->from->config_file;
	SCOPED(settings_file_release) struct settings_file file = {0};

	settings_file_find(t->service, &file);
	if (usual &&
	    (service_has_file(t->service, usual) || service_hides_file(t, usual)))
		read_mounted_settings(t, usual, out);
	else if (file.path && !service_has_command(t->service) &&
		 !service_setting(t->service, "process.roles"))
		read_mounted_settings(t, file.path, out);
	else if (file.path && !service_has_command(t->service))
		translation_refuse(
			t,
			"whether %s or the variables count is up to the image; write all settings as variables",
			file.path);
}

/* The images write a variable into a file as it is. */
static void add_mounted_settings(struct translation *t, const struct pair_list *settings)
{
	for (size_t i = 0; i < settings->len; i++) {
		const struct text_pair *p = &settings->items[i];

		if (strpbrk(p->value, "\\\n") || strstr(p->value, "${"))
			translation_refuse(
				t,
				"the mounted setting '%.80s' has an escape or a placeholder; write it as a variable",
				p->key);
		translation_set_default(t, p->key, p->value,
					"mounted settings as variables");
	}
}

/* ---- what the images set by themselves ---- */

/* Sets `key` from the listeners in `other`. Advertised ones keep their host, and are not for controllers. */
static void derive_listeners(struct translation *t, const char *key, const char *other,
			     bool is_advertised)
{
	const char *text = translation_get(t, other);
	const char *controllers = translation_get(t, "controller.listener.names");
	SCOPED(strbuf_release) struct strbuf out = STRBUF_INIT;
	SCOPED(listeners_release) struct listeners all = {0};
	bool is_list = text && listeners_parse(text, &all);

	for (size_t i = 0; is_list && i < all.len; i++)
		if (!is_advertised || !controllers ||
		    !names_has(controllers, all.items[i].name))
			strbuf_addf(&out, "%s%s://%s:%d", out.len ? "," : "",
				    all.items[i].name,
				    is_advertised ? all.items[i].host : "",
				    all.items[i].port);
	if (out.len)
		translation_set_default(t, key, strbuf_text(&out), key);
}

static void add_listener_defaults(struct translation *t)
{
	const char *roles = translation_get(t, "process.roles");
	bool is_broker = roles && names_has(roles, "broker");

	if (roles && t->from == &maker_bitnami)
		translation_set_default(t, "controller.listener.names", "CONTROLLER",
					"controller.listener.names");
	if (!is_broker)
		return;
	if (t->from == &maker_bitnami)
		translation_set_default(t, "listeners", "PLAINTEXT://:9092", "listeners");
	if (t->to == &maker_bitnami)
		derive_listeners(t, "listeners", "advertised.listeners", false);
	if (t->to == &maker_confluent)
		derive_listeners(t, "advertised.listeners", "listeners", true);
}

static void add_topic_defaults(struct translation *t)
{
	for (size_t i = 0; maker_defaults[i].key; i++)
		if (t->to == &maker_bitnami)
			translation_set_default(t, maker_defaults[i].key,
						maker_defaults[i].of_kafka,
						"Kafka's 3 replicas for internal topics");
		else if (t->from == &maker_bitnami && !t->has_read_file)
			translation_set_default(
				t, maker_defaults[i].key, maker_defaults[i].of_bitnami,
				"Bitnami's 1 replica for internal topics");
}

/* ---- what cannot be translated ---- */

/* `key` has listeners, or their names. */
static void refuse_secured_in(struct translation *t, const struct kafka_node *n,
			      const char *key)
{
	const char *list = kafka_node_setting(n, key, NULL);
	enum security_protocol protocol;
	char *name;

	while (list && (name = names_next(&list))) {
		name[strcspn(name, ":")] = '\0';
		if (kafka_node_protocol(n, name, &protocol) &&
		    protocol != SECURITY_PLAINTEXT)
			translation_refuse(
				t,
				"listener '%.40s' has TLS or authentication, which each image sets up in its own way; write the file for the new image",
				name);
		free(name);
	}
}

static void refuse_secured(struct translation *t)
{
	SCOPED(kafka_node_release) struct kafka_node n = {0};

	if (kafka_node_read(t->service, false, &n, NULL) > 0) {
		refuse_secured_in(t, &n, "listeners");
		refuse_secured_in(t, &n, "advertised.listeners");
		refuse_secured_in(t, &n, "controller.listener.names");
	}
}

static void refuse_quorum(struct translation *t)
{
	const char *roles = translation_get(t, "process.roles");

	if (!makers_share_variables(t->from, t->to) &&
	    translation_get(t, "controller.quorum.bootstrap.servers") &&
	    !translation_get(t, "controller.quorum.voters"))
		translation_refuse(
			t,
			"each image formats a dynamic quorum in its own way; set controller.quorum.voters");
	if (t->to != &maker_bitnami && roles && strcmp(roles, "controller") == 0 &&
	    translation_get(t, "advertised.listeners"))
		translation_refuse(
			t,
			"that image refuses advertised.listeners on a node that is only a controller; remove the setting");
}

static void check_confluent_settings(struct translation *t)
{
	for (size_t i = 0; i < t->service->n_env; i++) {
		const struct env_var *v = &t->service->env[i];
		SCOPED(text_free)
		char *key = name_matches_any(v->key, logging_variables)
				    ? NULL
				    : setting_key(v->key);

		if (key && str_starts(key, "confluent."))
			text_list_add_once(&t->summary->unused, "KAFKA_CONFLUENT_*");
		else if (key && strstr(v->value, "io.confluent."))
			translation_refuse(
				t,
				"'%.80s' names a class of Confluent; remove the setting",
				key);
	}
}

void translate_settings(struct translation *t)
{
	bool renames = !makers_share_variables(t->from, t->to);
	struct pair_list mounted = {0};

	if (makers_share_scripts(t->from, t->to))
		return;
	find_mounted_settings(t, &mounted);
	translate_cluster_id(t);
	if (renames)
		rename_variables(t);
	add_mounted_settings(t, &mounted);
	pair_list_release(&mounted);
	add_listener_defaults(t);
	add_topic_defaults(t);
	if (t->from == &maker_confluent)
		check_confluent_settings(t);
	if (renames || t->has_read_file) {
		refuse_secured(t);
		refuse_quorum(t);
	}
}
