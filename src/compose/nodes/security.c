/*
 * How kchaos logs in to a secured cluster: at brokers by the user's client configuration; without one, and at
 * controllers, as a node does. Nodes log in to each other, so their settings contain a user with all rights, and which certificates to
 * trust: sasl.jaas.config, a JAAS file that a Java option names, truststore and keystore, or the variables
 * of Bitnami's images.
 */
#include "compose/nodes/security.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "compose/service_files.h"
#include "kafka/security/client_properties.h"

enum { SECRET_FILE_MAX = 1024 * 1024 };

/* A node whose files are read. */
struct node_files {
	const struct compose *compose;
	const struct service *service;
	bool is_inside; /* one of them is only to be had from the running container */
};

static int read_node_file(void *arg, const char *path, struct strbuf *out, struct err *e)
{
	struct node_files *files = arg;
	const struct service *s = files->service;
	char *here;
	int rc;

	if (!s->map)
		return files->compose->read_inside(files->compose->read_arg, s, path,
						   SECRET_FILE_MAX, out, e);
	here = service_file_source(s, path);
	if (!here || !file_exists(here)) {
		files->is_inside = true;
		free(here);
		return err_set(e, CODE_CLIENT_SECURITY,
			       "'%s' of service '%s' is not on this machine", path,
			       s->name);
	}
	rc = file_read(here, SECRET_FILE_MAX, out, e);
	free(here);
	return rc;
}

/* ---- settings of one listener ---- */

/* What stands behind "listener.name.LISTENER." in `key`; NULL: it is no setting of this listener. */
static const char *key_of_listener(const char *key, const char *listener)
{
	static const char prefix[] = "listener.name.";
	size_t len = strlen(listener);

	if (!str_starts(key, prefix))
		return NULL;
	key += strlen(prefix);
	return strncasecmp(key, listener, len) == 0 && key[len] == '.' ? key + len + 1
								       : NULL;
}

/* "plain.sasl.jaas.config" is the sasl.jaas.config of that mechanism. */
static const char *without_mechanism(const char *key, const char *mechanism)
{
	size_t len = mechanism ? strlen(mechanism) : 0;

	return len && strncasecmp(key, mechanism, len) == 0 && key[len] == '.'
		       ? key + len + 1
		       : key;
}

/* The first of the broker's mechanisms that kchaos supports; caller frees; NULL: none is named. */
static char *choose_mechanism(const struct kafka_node *n, const char *listener)
{
	static const char *const spoken[] = {"PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256"};
	static const char *const keys[] = {"sasl.enabled.mechanisms"};
	bool is_controller = names_has(n->controller_names, listener);
	const char *own = kafka_node_setting(
		n,
		is_controller ? "sasl.mechanism.controller.protocol"
			      : "sasl.mechanism.inter.broker.protocol",
		NULL);
	const char *enabled = NULL;

	for (size_t i = 0; i < n->settings.len; i++) {
		const char *key = key_of_listener(n->settings.items[i].key, listener);

		if (key && strcmp(key, keys[0]) == 0)
			enabled = n->settings.items[i].value;
	}
	if (!enabled)
		enabled = kafka_node_setting(n, keys[0], NULL);
	if (own && (!enabled || names_has(enabled, own)))
		return xstrdup(own);
	for (size_t i = 0; enabled && i < ARRAY_LEN(spoken); i++)
		if (names_has(enabled, spoken[i]))
			return xstrdup(spoken[i]);
	return NULL;
}

/* The listener's own settings beat those for all. */
static void gather_settings(const struct kafka_node *n, const char *listener,
			    const char *mechanism, struct pair_list *out)
{
	for (size_t i = 0; i < n->settings.len; i++)
		if (!str_starts(n->settings.items[i].key, "listener.name."))
			pair_list_set(out, n->settings.items[i].key,
				      n->settings.items[i].value);
	for (size_t i = 0; i < n->settings.len; i++) {
		const char *key = key_of_listener(n->settings.items[i].key, listener);

		if (key)
			pair_list_set(out, without_mechanism(key, mechanism),
				      n->settings.items[i].value);
	}
	if (mechanism)
		pair_list_set(out, "sasl.mechanism", mechanism);
}

/* ---- what images make of variables of their own ---- */

/* apache/kafka and Confluent: files in /etc/kafka/secrets, one of them holding a password. */
static void add_secret_files(struct node_files *files, struct pair_list *settings)
{
	static const char *const stores[] = {"ssl.truststore", "ssl.keystore"};
	static const char *const passwords[][2] = {
		{"ssl.truststore.credentials", "ssl.truststore.password"},
		{"ssl.keystore.credentials", "ssl.keystore.password"},
		{"ssl.key.credentials", "ssl.key.password"},
	};

	for (size_t i = 0; i < ARRAY_LEN(stores); i++) {
		char *name = xasprintf("%s.filename", stores[i]);
		char *location = xasprintf("%s.location", stores[i]);
		const char *file = pair_list_get(settings, name);
		char *path = file ? xasprintf("/etc/kafka/secrets/%s", file) : NULL;

		if (path && !pair_list_get(settings, location))
			pair_list_set(settings, location, path);
		FREE_TEXTS(path, location, name);
	}
	for (size_t i = 0; i < ARRAY_LEN(passwords); i++) {
		const char *file = pair_list_get(settings, passwords[i][0]);
		char *path = file ? xasprintf("/etc/kafka/secrets/%s", file) : NULL;
		struct strbuf text = STRBUF_INIT;
		struct err unread = {0}; /* reading the store then fails with the cause */

		if (path && !pair_list_get(settings, passwords[i][1]) &&
		    read_node_file(files, path, &text, &unread) == 0) {
			char *password = xstrndup(strbuf_text(&text),
						  strcspn(strbuf_text(&text), "\r\n"));

			pair_list_set(settings, passwords[i][1], password);
			secret_add_setting("password", password);
			free(password);
		}
		strbuf_release(&text);
		free(path);
	}
}

/* ---- user and password ---- */

/* A JAAS file, as -Djava.security.auth.login.config in any variable of Java options names it. */
static bool read_jaas_file(struct node_files *files, struct client_security *out)
{
	static const char option[] = "-Djava.security.auth.login.config=";
	const struct service *s = files->service;
	bool found = false;

	for (size_t i = 0; i < s->n_env && !found; i++) {
		const char *at = strstr(s->env[i].value, option);
		struct strbuf text = STRBUF_INIT;
		struct err unread = {0}; /* then there is no user, which is reported */
		char *path;

		if (!at)
			continue;
		at += strlen(option);
		path = xstrndup(at, strcspn(at, " \t\"'"));
		if (read_node_file(files, path, &text, &unread) == 0)
			found = client_jaas_read(strbuf_text(&text), "KafkaServer",
						 out) ||
				client_jaas_read(strbuf_text(&text), NULL, out);
		strbuf_release(&text);
		free(path);
	}
	return found;
}

/* Bitnami's variables: users and passwords as lists; the first one is taken. */
static bool read_bitnami_user(const struct service *s, bool is_controller,
			      struct client_security *out)
{
	static const char *const names[][2] = {
		{"KAFKA_CONTROLLER_USER", "KAFKA_CONTROLLER_PASSWORD"},
		{"KAFKA_INTER_BROKER_USER", "KAFKA_INTER_BROKER_PASSWORD"},
		{"KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS"},
	};

	for (size_t i = is_controller ? 0 : 1; i < ARRAY_LEN(names); i++) {
		const char *user = service_env(s, names[i][0], NULL);
		const char *password = service_env(s, names[i][1], NULL);

		if (!user || !password)
			continue;
		out->username = xstrndup(user, strcspn(user, ","));
		out->password = xstrndup(password, strcspn(password, ","));
		return true;
	}
	return false;
}

/* Adds a user to settings that name none in sasl.jaas.config. */
static int security_add_user(struct node_files *files, const struct kafka_node *n,
			     const char *listener, struct pair_list *settings,
			     struct err *e)
{
	const char *jaas = pair_list_get(settings, "sasl.jaas.config");
	struct client_security found = {0};
	int rc = 0;

	if (jaas && client_jaas_read(jaas, NULL, &found)) {
		client_security_release(&found);
		return 0;
	}
	if (read_jaas_file(files, &found) ||
	    read_bitnami_user(n->service, names_has(n->controller_names, listener),
			      &found)) {
		pair_list_set(settings, "sasl.jaas.config", "");
		pair_list_set(settings, "sasl.username", found.username);
		pair_list_set(settings, "sasl.password", found.password);
	} else {
		rc = err_set(
			e, CODE_CLIENT_SECURITY,
			"listener '%s' of service '%s' requires authentication, and the "
			"node's settings name no user: name a client configuration "
			"with --client-config FILE or 'cluster: client:'",
			listener, n->service->name);
	}
	client_security_release(&found);
	return rc;
}

/* The node's own login at this listener. */
static int read_own_login(const struct compose *c, const struct kafka_node *n,
			  const char *listener, enum security_protocol protocol,
			  struct client_security *out, bool *out_is_inside, struct err *e)
{
	struct node_files files = {.compose = c, .service = n->service};
	char *mechanism = security_has_sasl(protocol) ? choose_mechanism(n, listener)
						      : NULL;
	struct pair_list settings = {0};
	enum security_protocol same;
	int rc = 0;

	gather_settings(n, listener, mechanism, &settings);
	add_secret_files(&files, &settings);
	pair_list_set(&settings, "security.protocol", security_protocol_name(protocol));
	if (security_has_sasl(protocol))
		rc = security_add_user(&files, n, listener, &settings, e);
	if (rc == 0)
		rc = client_security_read(&settings, read_node_file, &files, out, &same,
					  e);
	/* A node without a truststore is trusted by the certificates that it has itself. */
	if (security_has_tls(protocol) && !out->ca_pem && out->keys.len)
		out->ca_pem = xstrdup(out->keys.items[0].chain_pem);
	/* The engine has the container of an address. */
	out->any_host_name = true;
	*out_is_inside = files.is_inside;
	pair_list_release(&settings);
	free(mechanism);
	return rc;
}

/* ---- which login for which listener ---- */

/* The listener may be safer than the configuration asks for, but never less safe. */
static int read_user_login(const struct client_config *client, const struct kafka_node *n,
			   const char *listener, enum security_protocol protocol,
			   struct client_security *out, struct err *e)
{
	enum security_protocol wanted = client_config_protocol(client);

	if (!security_is_weaker(protocol, wanted))
		return client_security_of_config(client, protocol, out, e);
	return err_set(
		e, CODE_CLIENT_SECURITY,
		"the client configuration asks for %s, but service '%s' has no such listener that kchaos can use ('%s' is %s): add one, or set security.protocol=%s",
		security_protocol_name(wanted), n->service->name, listener,
		security_protocol_name(protocol), security_protocol_name(protocol));
}

static int find_broker_login(const struct node_set *set, const struct kafka_node *n,
			     enum security_protocol protocol, struct topology *out,
			     struct err *e)
{
	const struct client_config *client = set->compose->client;
	bool is_inside = false;

	if (client)
		return read_user_login(client, n, set->client_listener, protocol,
				       &out->security, e);
	if (protocol == SECURITY_PLAINTEXT ||
	    read_own_login(set->compose, n, set->client_listener, protocol,
			   &out->security, &is_inside, e) == 0)
		return 0;
	out->has_login_inside |= is_inside;
	return is_inside ? 0 : -1;
}

/* A controller has users of its own. The client configuration serves only if the node's settings do not. */
static int find_controller_login(const struct node_set *set, const struct kafka_node *n,
				 enum security_protocol protocol, struct topology *out,
				 struct err *e)
{
	const struct client_config *client = set->compose->client;
	const char *listener = kafka_node_controller(n)->name;
	bool is_inside = false;

	if (read_own_login(set->compose, n, listener, protocol, &out->controller_security,
			   &is_inside, e) == 0)
		return 0;
	out->has_login_inside |= is_inside;
	if (is_inside || !client)
		return is_inside ? 0 : -1;
	*e = (struct err){0};
	/* Without SASL no password is sent, and the certificates are all that is needed. */
	if (protocol == SECURITY_SSL)
		return client_security_of_config(client, protocol,
						 &out->controller_security, e);
	if (read_user_login(client, n, listener, protocol, &out->controller_security, e) <
	    0)
		return err_wrap(
			e,
			"the controller's settings have no credentials that kchaos can read");
	return 0;
}

static void node_set_secure_brokers(struct node_set *set, struct topology *out)
{
	enum security_protocol wanted = client_config_protocol(set->compose->client);
	bool has_login = false;

	for (size_t i = 0; i < out->len; i++) {
		const struct address *at = &out->nodes[i].broker;
		const struct kafka_node *n = node_set_find(set, out->nodes[i].id);
		struct err e = {0};

		/* One login serves all brokers, but any of them may be the weaker one. */
		if (!n || !at->host ||
		    (has_login && !security_is_weaker(at->protocol, wanted)))
			continue;
		if (find_broker_login(set, n, at->protocol, out, &e) < 0) {
			diags_report(set->diags, e.code, kafka_node_place(n, "listeners"),
				     "%s", e.msg);
			return;
		}
		has_login = at->protocol != SECURITY_PLAINTEXT;
	}
}

static void node_set_secure_controllers(struct node_set *set, struct topology *out)
{
	for (size_t i = 0; i < out->len; i++) {
		enum security_protocol protocol = out->nodes[i].controller.protocol;
		const struct kafka_node *n = node_set_find(set, out->nodes[i].id);
		struct err e = {0};

		if (!n || protocol == SECURITY_PLAINTEXT)
			continue;
		if (find_controller_login(set, n, protocol, out, &e) < 0)
			diags_report(set->diags, e.code, kafka_node_place(n, "listeners"),
				     "%s", e.msg);
		return;
	}
}

void node_set_find_security(struct node_set *set, struct topology *out)
{
	node_set_secure_brokers(set, out);
	node_set_secure_controllers(set, out);
}
