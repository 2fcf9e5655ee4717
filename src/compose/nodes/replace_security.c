/* replace_security.c - the listeners with TLS or SASL of a Kafka that is replaced. */
#include <ctype.h>

#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/listeners.h"
#include "compose/nodes/replacing.h"
#include "compose/service_files.h"
#include "model/kafka/image_maker.h"

enum {
	PLAIN_PORT = 9092,
	PLAIN_HOST_PORT = 29092,
	SECURE_PORT = 9100,
	SECURE_HOST_PORT = 29100,
	RELAY_PORT = 22000,
};

#define JAAS_OPTION "-Djava.security.auth.login.config="

/* "listener.name.client." Caller frees. */
static char *listener_prefix(const char *name)
{
	char *prefix = xasprintf("listener.name.%s.", name);

	for (char *p = prefix; *p; p++)
		*p = (char)tolower((unsigned char)*p);
	return prefix;
}

/* 0: the key is not the listener's. In a variable, the underscore of its name may have become a dot. */
static size_t listener_prefix_length(const char *key, const char *name)
{
	SCOPED(text_free) char *prefix = listener_prefix(name);
	size_t i = 0;
	bool is_below;

	while (prefix[i] && (key[i] == prefix[i] || (prefix[i] == '_' && key[i] == '.')))
		i++;
	is_below = prefix[i] == '\0';
	return is_below ? i : 0;
}

static const char *listener_setting(const struct old_broker *b,
				    const struct old_listener *l, const char *key)
{
	for (size_t i = 0; i < b->settings.len; i++) {
		size_t n = listener_prefix_length(b->settings.items[i].key, l->name);

		if (n && strcmp(b->settings.items[i].key + n, key) == 0)
			return b->settings.items[i].value;
	}
	return settings_get(&b->settings, key, NULL);
}

const char *lost_mechanism_in(const char *text)
{
	static const char *const others[] = {"SCRAM-SHA-256", "SCRAM-SHA-512",
					     "OAUTHBEARER", "GSSAPI"};

	for (size_t i = 0; i < ARRAY_LEN(others); i++)
		if (strstr(text, others[i]))
			return others[i];
	return NULL;
}

static bool is_of_lost_mechanism(const char *key)
{
	return strstr(key, "scram") || strstr(key, "oauthbearer.") ||
	       strstr(key, "gssapi.") || strstr(key, "kerberos.");
}

static bool has_foreign_class(const struct old_broker *b)
{
	for (size_t i = 0; i < b->settings.len; i++) {
		const struct kafka_setting *s = &b->settings.items[i];

		if (str_ends(s->key, "handler.class") &&
		    !strstr(s->key, "oauthbearer.") &&
		    !str_starts(s->value, "org.apache.kafka."))
			return true;
	}
	return false;
}

/* Why it cannot be carried over; NULL: it can. */
static const char *listener_obstacle(const struct old_broker *b,
				     const struct old_listener *l)
{
	const char *mechanisms = listener_setting(b, l, "sasl.enabled.mechanisms");

	if (b->kind == OLD_REDPANDA)
		return "Redpanda keeps its users itself";
	if (image_maker_of(b->service->spec.image) == &maker_bitnami)
		return "Bitnami's image sets up authentication and finds the certificates itself";
	if (l->protocol == SECURITY_SSL)
		return NULL;
	if (!mechanisms || !names_has(mechanisms, "PLAIN"))
		return mechanisms && strstr(mechanisms, "SCRAM")
			       ? "the users of SCRAM are in the old cluster's data"
			       : "of SASL's mechanisms only PLAIN is carried over";
	return has_foreign_class(b) ? "its callback handler is a class of the old image"
				    : NULL;
}

/* The nodes have a listener of their own for that. */
static bool is_among_brokers_only(const struct old_broker *b,
				  const struct old_listener *l)
{
	const char *name = settings_get(&b->settings, "inter.broker.listener.name", NULL);

	return name && strcmp(name, l->name) == 0 && b->n_listeners > 1;
}

/* Then a listener that cannot be carried over is left behind, and the closing check names its clients. */
static bool has_plain_client_listener(const struct old_broker *b)
{
	for (size_t i = 0; i < b->n_listeners; i++)
		if (b->listeners[i].protocol == SECURITY_PLAINTEXT &&
		    !is_among_brokers_only(b, &b->listeners[i]))
			return true;
	return false;
}

static void add_secure_entrance(struct replacing *x, const struct old_broker *b,
				const struct old_listener *l)
{
	int n = (int)x->n_entrances++;
	/* By this end of a name, the image knows that it shall look for the stores. */
	const char *end = security_has_tls(l->protocol) &&
					  settings_find(&b->settings,
							"ssl.keystore.filename")
				  ? "SSL"
				  : "";

	x->entrances[n] = (struct entrance){
		.old = l,
		.name = xasprintf("SECURE%d%s", n, end),
		.host_name = xasprintf("HOSTSECURE%d%s", n, end),
		.port = SECURE_PORT + n,
		.host_port = SECURE_HOST_PORT + n,
		.relay_port = security_has_tls(l->protocol) ? RELAY_PORT + 10 * n : 0};
}

static void find_secure_entrance(struct replacing *x, const struct old_broker *b,
				 const struct old_listener *l)
{
	const char *why =
		x->n_entrances == ENTRANCES_MAX
			? "at most two listeners with TLS or SASL are carried over"
			: listener_obstacle(b, l);

	if (!why)
		add_secure_entrance(x, b, l);
	else if (!is_among_brokers_only(b, l) && !has_plain_client_listener(b))
		diags_report(
			x->reader->diags, CODE_NOT_REPLACEABLE, b->service->at,
			"listener '%s' of service '%s' (%s) cannot be carried over to new nodes: %s; test with a PLAINTEXT listener instead",
			l->name, b->service->name, security_protocol_name(l->protocol),
			why);
}

void replace_find_entrances(struct replacing *x)
{
	x->entrances[x->n_entrances++] = (struct entrance){
		.name = xstrdup("PLAINTEXT"),
		.host_name = xstrdup("PLAINTEXT_HOST"),
		.port = PLAIN_PORT,
		.host_port = PLAIN_HOST_PORT};
	for (size_t i = 0; i < x->brokers[0].n_listeners; i++)
		if (!replacing_entrance(x, &x->brokers[0].listeners[i]))
			find_secure_entrance(x, x->brokers, &x->brokers[0].listeners[i]);
}

/* ---- what a node gets ---- */

static void put_secure_setting(struct replacing *x, struct ynode *env, const char *prefix,
			       const char *key, const struct kafka_setting *s)
{
	char *whole = xasprintf("%s%s", prefix, key);
	char *variable = setting_variable(maker_apache.prefix, whole);
	const char *lost = strcmp(key, "sasl.enabled.mechanisms") == 0
				   ? lost_mechanism_in(s->value)
				   : NULL;

	if (lost) {
		replacing_put_text(x, env, variable, "PLAIN");
		replacement_add(x->done, REPLACED_LOGIN_LOST, x->brokers[0].service->name,
				lost, NULL);
	} else if (!is_of_lost_mechanism(key)) {
		replacing_carry(x, env, whole, s);
	}
	FREE_TEXTS(whole, variable);
}

static void carry_secure_setting(struct replacing *x, struct ynode *env,
				 const struct kafka_setting *s)
{
	if ((str_starts(s->key, "ssl.") || str_starts(s->key, "sasl.")) &&
	    !str_starts(s->key, "sasl.mechanism."))
		put_secure_setting(x, env, "", s->key, s);
	for (size_t i = 1; i < x->n_entrances; i++) {
		const struct entrance *en = &x->entrances[i];
		size_t n = listener_prefix_length(s->key, en->old->name);
		char *inside = listener_prefix(en->name);
		char *outside = listener_prefix(en->host_name);

		if (n) {
			put_secure_setting(x, env, inside, s->key + n, s);
			put_secure_setting(x, env, outside, s->key + n, s);
		}
		FREE_TEXTS(inside, outside);
	}
}

/* The nodes and kchaos have no login, and need all rights. */
static void carry_authorizer(struct replacing *x, struct ynode *env,
			     const struct settings *old)
{
	const char *users = settings_get(old, "super.users", NULL);
	const char *open = settings_get(old, "allow.everyone.if.no.acl.found", NULL);

	if (!settings_find(old, "authorizer.class.name"))
		return;
	replacing_put_text(x, env, "KAFKA_AUTHORIZER_CLASS_NAME",
			   "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
	replacing_put_text(x, env, "KAFKA_SUPER_USERS", "%s%sUser:ANONYMOUS",
			   users ? users : "", users ? ";" : "");
	if (open)
		replacing_put_text(x, env, "KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND", "%s",
				   open);
}

/* Of the options of Java, agents and others need files of the old image. */
static void carry_jaas_file(struct replacing *x, struct ynode *env,
			    const struct service *old)
{
	const char *options = service_env(old, "KAFKA_OPTS", NULL);
	const char *at = options ? strstr(options, JAAS_OPTION) : NULL;

	if (at)
		replacing_put_text(x, env, "KAFKA_OPTS", "%.*s",
				   (int)strcspn(at, " \t\n\"'"), at);
}

static bool is_mount_needed(const struct mount_map *m, const struct ynode *env)
{
	if (!m->source)
		return false;
	yaml_foreach (e, env) {
		const char *path = e->value->text;

		path += str_starts(path, JAAS_OPTION) ? strlen(JAAS_OPTION) : 0;
		if (strcmp(e->key->text, "KAFKA_LOG_DIRS") != 0 && *path == '/' &&
		    path_below(path, m->target))
			return true;
	}
	return path_below(m->target, "/etc/kafka/secrets") != NULL;
}

static const char *mount_source(const struct compose *c, const struct mount_map *m)
{
	for (size_t i = 0; m->kind == MOUNT_VOLUME && i < c->n_volumes; i++)
		if (strcmp(c->volumes[i].name, m->source) == 0)
			return c->volumes[i].key;
	return m->source;
}

/* Such a service may make the certificates. */
static void await_maker_of_files(struct replacing *x, struct ynode *makers,
				 const struct service *old, const struct dependency *d)
{
	if (ynode_get(ynode_get(x->reader->compose->doc.root, "services"), d->service))
		replacing_put_text(x, replacing_put_new(x, makers, d->service, YNODE_MAP),
				   "condition", "service_completed_successfully");
	else if (!d->is_optional)
		diags_report(x->reader->diags, CODE_COMPOSE_DANGLING, d->at,
			     "service '%s' depends on '%s', which is not there",
			     old->name, d->service);
}

static void carry_files(struct replacing *x, struct ynode *node, const struct ynode *env,
			const struct service *old)
{
	struct ynode *volumes = replacing_copy(x, NULL, YNODE_LIST);
	struct ynode *makers = replacing_copy(x, NULL, YNODE_MAP);

	for (size_t i = 0; i < old->spec.n_mounts; i++)
		if (is_mount_needed(&old->spec.mounts[i], env))
			replacing_put_text(
				x, volumes, NULL, "%s:%s:ro",
				mount_source(x->reader->compose, &old->spec.mounts[i]),
				old->spec.mounts[i].target);
	if (volumes->len == 0)
		return;
	replacing_put(x, node, "volumes", volumes);
	for (size_t i = 0; i < old->n_depends; i++)
		if (old->depends[i].kind == DEPENDS_COMPLETED)
			await_maker_of_files(x, makers, old, &old->depends[i]);
	if (makers->len)
		replacing_put(x, node, "depends_on", makers);
}

void replace_carry_security(struct replacing *x, struct ynode *node, struct ynode *env)
{
	const struct old_broker *b = &x->brokers[0];

	carry_authorizer(x, env, &b->settings);
	if (x->n_entrances == 1)
		return;
	for (size_t i = 0; i < b->settings.len; i++)
		carry_secure_setting(x, env, &b->settings.items[i]);
	carry_jaas_file(x, env, b->service);
	carry_files(x, node, env, b->service);
}
