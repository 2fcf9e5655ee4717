/* Mechanism, user name and password of a secured cluster, out of client properties and JAAS texts. */
#include "kafka/security/client_property.h"

#include "base/mem.h"
#include "kafka/security/jaas.h"
#include "kafka/security/oauth_config.h"

#include <strings.h>

#define MECHANISMS "PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512"

static const char *const mechanisms[] = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"};

static const char *find_mechanism(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(mechanisms); i++)
		if (strcasecmp(name, mechanisms[i]) == 0)
			return mechanisms[i];
	return NULL;
}

/* The mechanism of a login module, by the name of its class. */
static const char *mechanism_of(const char *module)
{
	static const struct {
		const char *part, *mechanism;
	} rows[] = {
		{"PlainLoginModule", "PLAIN"},
		{"ScramLoginModule", "SCRAM-SHA-512"},
		{"Krb5LoginModule", "GSSAPI"},
		{"OAuthBearerLoginModule", "OAUTHBEARER"},
		{"IAMLoginModule", "AWS_MSK_IAM"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (strstr(module, rows[i].part))
			return rows[i].mechanism;
	return module;
}

/* "listener.name.external.scram-sha-512.sasl.jaas.config" names its mechanism; NULL: none. */
static const char *mechanism_in_key(const char *key)
{
	for (size_t i = 0; i < ARRAY_LEN(mechanisms); i++) {
		char *tail = xasprintf(".%s.sasl.jaas.config", mechanisms[i]);
		size_t key_len = strlen(key), len = strlen(tail);
		bool is_it = key_len > len && strcasecmp(key + key_len - len, tail) == 0;

		free(tail);
		if (is_it)
			return mechanisms[i];
	}
	return NULL;
}

static int refuse_mechanism(const char *property, const char *name, struct err *e)
{
	if (strcasecmp(name, "AWS_MSK_IAM") == 0)
		return err_set(
			e, CODE_CLIENT_SECURITY,
			"%s: kchaos cannot authenticate with AWS_MSK_IAM, but MSK also takes IAM "
			"tokens: set sasl.mechanism=OAUTHBEARER, and call AWS's signer in " OAUTH_COMMAND_KEY
			"; see docs/guides/authentication.md",
			property);
	return err_set(
		e, CODE_CLIENT_SECURITY,
		"%s: kchaos cannot authenticate with %.64s, only with " MECHANISMS
		"; runs, what-if, status and describe also with OAUTHBEARER. " CLIENT_PIPE_ADVICE,
		property, name);
}

static const char *const mechanism_keys[] = {"sasl.mechanism", "sasl.mechanisms", NULL};

/* NULL in *out: not set. A broker's own mechanism is only a hint: it may have others as well. */
static int read_mechanism(const struct property_reader *r, const char **out,
			  struct err *e)
{
	const char *name = property_first(r, mechanism_keys);

	*out = name ? find_mechanism(name) : NULL;
	if (name && !*out)
		return refuse_mechanism("sasl.mechanism", name, e);
	name = property_value(r, "sasl.mechanism.inter.broker.protocol");
	if (!*out && name)
		*out = find_mechanism(name);
	return 0;
}

static int refuse_jaas(const struct text_pair *p, enum jaas_result result, struct err *e)
{
	const char *property = p->key;

	if (strstr(p->value, "\u00a0"))
		return err_set(
			e, CODE_CLIENT_SECURITY,
			"%s has a no-break space, as web pages do: type its spaces anew",
			property);
	if (result == JAAS_NO_SEMICOLON)
		return err_set(e, CODE_CLIENT_SECURITY,
			       "%s: a semicolon is missing at its end", property);
	return err_set(e, CODE_CLIENT_SECURITY,
		       "%s is not of the form: MODULE required username=\"...\" "
		       "password=\"...\";",
		       property);
}

static void take_login(struct client_security *out, const char *mechanism,
		       struct jaas_login *l)
{
	out->mechanism = xstrdup(mechanism);
	out->username = l->username;
	out->password = l->password;
	out->is_token = l->is_token && strcmp(mechanism, "PLAIN") != 0;
	l->username = l->password = NULL;
	jaas_login_release(l);
}

/* `mechanism` NULL: what the module is for. */
static int read_jaas_value(struct property_reader *r, const struct text_pair *p,
			   const char *mechanism, struct err *e)
{
	struct jaas_login l;
	enum jaas_result result = jaas_read(p->value, NULL, &l);
	int rc = 0;

	if (result != JAAS_READ && result != JAAS_NO_USER)
		return refuse_jaas(p, result, e);
	if (!mechanism)
		mechanism = mechanism_of(l.module);
	if (!find_mechanism(mechanism))
		rc = refuse_mechanism(p->key, mechanism, e);
	else if (result == JAAS_NO_USER)
		rc = err_set(e, CODE_CLIENT_SECURITY,
			     "%s names no user: username=\"...\" and password=\"...\" "
			     "are missing",
			     p->key);
	else
		take_login(r->out, mechanism, &l);
	jaas_login_release(&l);
	return rc;
}

/*
 * A broker has one value for each listener and mechanism, and not each names a user: SCRAM's users are in
 * the cluster's metadata. Takes the first that does; `mechanism` NULL: of any mechanism.
 */
static bool read_listeners_jaas(struct property_reader *r, const char *mechanism)
{
	const struct pair_list *l = r->properties;

	for (size_t i = 0; i < l->len; i++) {
		const char *in_key = mechanism_in_key(l->items[i].key);
		struct err ignored = {0};

		if (property_is_for_listener(l->items[i].key, "sasl.jaas.config") &&
		    (!mechanism || in_key == mechanism) &&
		    read_jaas_value(r, &l->items[i], in_key, &ignored) == 0)
			return true;
	}
	return false;
}

static int read_jaas(struct property_reader *r, const char *mechanism, struct err *e)
{
	const struct text_pair *p = property_find(r, "sasl.jaas.config");
	struct err ignored = {0};

	if (p && p->value[0] && strcmp(p->key, "sasl.jaas.config") == 0) {
		if (read_jaas_value(r, p, mechanism,
				    property_is_of_broker(r) ? &ignored : e) == 0)
			return 0;
		if (!property_is_of_broker(r))
			return -1;
	}
	if (!mechanism || !read_listeners_jaas(r, mechanism))
		(void)read_listeners_jaas(r, NULL);
	return 0;
}

static int check_login(const struct property_reader *r, struct err *e)
{
	if (r->out->username || !r->has_protocol)
		return 0;
	return err_set(e, CODE_CLIENT_SECURITY,
		       "security.protocol is %s, and nothing says as which user: set "
		       "sasl.jaas.config, or sasl.username and sasl.password",
		       security_protocol_name(r->protocol));
}

bool client_login_is_oauth(const struct property_reader *r)
{
	const char *name = property_first(r, mechanism_keys);
	const char *jaas = property_value(r, "sasl.jaas.config");

	if (!name && jaas)
		name = mechanism_of(jaas);
	return name && strcasecmp(name, "OAUTHBEARER") == 0;
}

int client_login_read_module(const struct property_reader *r, struct jaas_login *out,
			     struct err *e)
{
	const struct text_pair *p = property_find(r, "sasl.jaas.config");
	enum jaas_result result;

	*out = (struct jaas_login){0};
	if (!p || !p->value[0])
		return 0;
	result = jaas_read(p->value, NULL, out);
	return result == JAAS_READ || result == JAAS_NO_USER ? 0
							     : refuse_jaas(p, result, e);
}

int client_login_read(struct property_reader *r, struct err *e)
{
	const char *username = property_value(r, "sasl.username");
	const char *password = property_value(r, "sasl.password");
	const char *mechanism;

	if (r->has_protocol && !security_has_sasl(r->protocol))
		return 0;
	if (r->oauth_message) {
		r->out->mechanism = xstrdup("OAUTHBEARER");
		r->out->oauth_message = xstrdup(r->oauth_message);
		return 0;
	}
	if (read_mechanism(r, &mechanism, e) < 0)
		return -1;
	if (username && password) {
		r->out->mechanism = xstrdup(mechanism ? mechanism : "PLAIN");
		r->out->username = xstrdup(username);
		r->out->password = xstrdup(password);
		return 0;
	}
	return read_jaas(r, mechanism, e) < 0 ? -1 : check_login(r, e);
}

bool client_jaas_read(const char *text, const char *section, struct client_security *out)
{
	struct jaas_login l;
	const char *mechanism;

	if (jaas_read(text, section, &l) != JAAS_READ) {
		jaas_login_release(&l);
		return false;
	}
	mechanism = find_mechanism(mechanism_of(l.module));
	if (mechanism) {
		free(out->mechanism);
		free(out->username);
		free(out->password);
		take_login(out, mechanism, &l);
	}
	jaas_login_release(&l);
	return mechanism != NULL;
}
