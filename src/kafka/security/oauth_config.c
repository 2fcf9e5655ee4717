#include "kafka/security/oauth_config.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "kafka/security/client_property.h"
#include "kafka/security/jaas.h"
#include "kafka/security/keystore.h"

#include <ctype.h>
#include <strings.h>

struct oauth_reader {
	struct client_config client;
	struct property_reader properties;
	struct jaas_login module;
};

/* A value has up to two names as a property, and two as an option of the login module. */
struct oauth_names {
	const char *properties[3];
	const char *options[3];
};

static const struct oauth_names
	url_names = {{OAUTH_URL_KEY}, {"oauth.token.endpoint.uri"}},
	id_names = {{"sasl.oauthbearer.client.credentials.client.id",
		     "sasl.oauthbearer.client.id"},
		    {"clientId", "oauth.client.id"}},
	secret_names = {{"sasl.oauthbearer.client.credentials.client.secret",
			 "sasl.oauthbearer.client.secret"},
			{"clientSecret", "oauth.client.secret"}},
	scope_names = {{"sasl.oauthbearer.scope"}, {"scope", "oauth.scope"}},
	audience_names = {{NULL}, {"oauth.audience"}},
	store_names = {{"https.ca.location"},
		       {"ssl.truststore.location", "oauth.ssl.truststore.location"}},
	store_password_names = {
		{NULL}, {"ssl.truststore.password", "oauth.ssl.truststore.password"}};

/* NULL: not set, or empty. */
static const char *oauth_value(const struct oauth_reader *r,
			       const struct oauth_names *names)
{
	const char *value = property_first(&r->properties, names->properties);

	for (const char *const *o = names->options; *o && !value; o++)
		value = pair_list_get(&r->module.options, *o);
	return value && *value ? value : NULL;
}

/* ---- extensions ---- */

/* Kafka allows letters in the name. The separator of RFC 7628 is a control character. */
static int oauth_add_extension(struct oauth_config *c, const char *name,
			       const char *value, struct err *e)
{
	bool is_valid = *name && *value && strcmp(name, "auth") != 0;

	for (const char *p = name; *p; p++)
		is_valid &= isalpha((unsigned char)*p) != 0;
	for (const char *p = value; *p; p++)
		is_valid &= isprint((unsigned char)*p) != 0;
	if (!is_valid)
		return err_set(
			e, CODE_CLIENT_SECURITY,
			"an extension of OAUTHBEARER is invalid: write NAME=VALUE, "
			"with only letters in the name, which is not 'auth'");
	pair_list_set(&c->extensions, name, value);
	return 0;
}

/* "logicalCluster=lkc-1,identityPoolId=pool-2" */
static int oauth_read_extension_list(const char *list, struct oauth_config *c,
				     struct err *e)
{
	char *copy = xstrdup(list), *rest = NULL;
	int rc = 0;

	for (char *item = strtok_r(copy, ",", &rest); item && rc == 0;
	     item = strtok_r(NULL, ",", &rest)) {
		char *equals = strchr(item, '=');

		if (equals)
			*equals = '\0';
		rc = oauth_add_extension(c, item + strspn(item, " "),
					 equals ? equals + 1 : "", e);
	}
	free(copy);
	return rc;
}

static int oauth_read_extensions(const struct oauth_reader *r, struct oauth_config *c,
				 struct err *e)
{
	static const char *const prefixes[] = {"extension_", "oauth.sasl.extension."};
	const char *list = property_value(&r->properties, "sasl.oauthbearer.extensions");

	for (size_t i = 0; i < r->module.options.len; i++) {
		const struct text_pair *o = &r->module.options.items[i];

		for (size_t p = 0; p < ARRAY_LEN(prefixes); p++)
			if (str_starts(o->key, prefixes[p]) &&
			    oauth_add_extension(c, o->key + strlen(prefixes[p]), o->value,
						e) < 0)
				return -1;
	}
	return list ? oauth_read_extension_list(list, c, e) : 0;
}

/* ---- the endpoint ---- */

static int oauth_read_trust(struct oauth_reader *r, struct oauth_config *c, struct err *e)
{
	const char *path = oauth_value(r, &store_names);
	struct keystore_source source = {
		.name = path, .password = oauth_value(r, &store_password_names)};
	struct strbuf bytes = STRBUF_INIT;
	struct keystore store = {0};
	int rc;

	if (!path || strcmp(path, "probe") == 0)
		return 0;
	rc = client_read_user_file(&r->client, path, &bytes, e);
	source.bytes = strbuf_text(&bytes);
	source.len = bytes.len;
	if (rc == 0)
		rc = keystore_read(&source, &store, e);
	c->ca_pem = xstrdup_or_null(store.certificates_pem);
	keystore_release(&store);
	strbuf_release(&bytes);
	return rc;
}

/* With these, the client that the file is for gets its token in another way, or as another user. */
static const struct {
	const char *name;
	const char *harmless[3]; /* ends of values that change nothing */
} other_grants[] = {
	{"oauth.password.grant.username", {NULL}},
	{"oauth.refresh.token", {NULL}},
	{"oauth.refresh.token.location", {NULL}},
	{"oauth.access.token", {NULL}},
	{"oauth.access.token.location", {NULL}},
	{"oauth.client.assertion", {NULL}},
	{"oauth.client.assertion.location", {NULL}},
	{"oauth.client.credentials.grant.type", {"client_credentials"}},
	{"sasl.oauthbearer.grant.type", {"client_credentials"}},
	{"sasl.oauthbearer.assertion.file", {NULL}},
	{"sasl.oauthbearer.assertion.private.key.file", {NULL}},
	{"sasl.oauthbearer.assertion.private.key.pem", {NULL}},
	{"sasl.oauthbearer.metadata.authentication.type", {"none"}},
	{"sasl.oauthbearer.jwt.retriever.class",
	 {".DefaultJwtRetriever", ".ClientCredentialsJwtRetriever"}},
};

static int oauth_check_grant(const struct oauth_reader *r, struct err *e)
{
	for (size_t i = 0; i < ARRAY_LEN(other_grants); i++) {
		const char *name = other_grants[i].name;
		const char *value = oauth_value(r, &(struct oauth_names){{name}, {name}});

		for (const char *const *end = other_grants[i].harmless; value && *end;
		     end++)
			if (str_ends(value, *end))
				value = NULL;
		if (value)
			return err_set(
				e, CODE_CLIENT_SECURITY,
				"%s is not supported: only the grant client_credentials with a "
				"secret is built in; get the token with " OAUTH_COMMAND_KEY,
				name);
	}
	return 0;
}

static int oauth_read_endpoint(struct oauth_reader *r, const char *url,
			       struct oauth_config *c, struct err *e)
{
	const char *encodes = property_value(&r->properties,
					     "sasl.oauthbearer.header.urlencode");

	if (!str_starts(url, "https://") && !str_starts(url, "http://"))
		return err_set(e, CODE_CLIENT_SECURITY,
			       OAUTH_URL_KEY
			       " must begin with https://, http:// or file:");
	if (oauth_check_grant(r, e) < 0)
		return -1;
	c->url = xstrdup(url);
	c->client_id = xstrdup_or_null(oauth_value(r, &id_names));
	c->client_secret = xstrdup_or_null(oauth_value(r, &secret_names));
	c->scope = xstrdup_or_null(oauth_value(r, &scope_names));
	c->audience = xstrdup_or_null(oauth_value(r, &audience_names));
	c->encodes_header = encodes && strcasecmp(encodes, "true") == 0;
	if (!c->client_id || !c->client_secret)
		return err_set(
			e, CODE_CLIENT_SECURITY,
			"the token endpoint requires a client's id and secret: set "
			"clientId and clientSecret in sasl.jaas.config, or get the "
			"token with " OAUTH_COMMAND_KEY);
	secret_add(c->client_secret, "client_secret");
	return oauth_read_trust(r, c, e);
}

/* ---- all of it ---- */

static int oauth_read_source(struct oauth_reader *r, struct oauth_config *c,
			     struct err *e)
{
	const char *url = oauth_value(r, &url_names);

	c->command = xstrdup_or_null(property_value(&r->properties, OAUTH_COMMAND_KEY));
	if (c->command)
		return 0;
	if (!url)
		return err_set(e, CODE_CLIENT_SECURITY,
			       "nothing says where the token for OAUTHBEARER comes from: "
			       "set " OAUTH_URL_KEY " or " OAUTH_COMMAND_KEY
			       ". " CLIENT_PIPE_ADVICE);
	if (!str_starts(url, "file:"))
		return oauth_read_endpoint(r, url, c, e);
	url += strlen(str_starts(url, "file://") ? "file://" : "file:");
	c->file = path_join(r->client.dir, url);
	return 0;
}

bool client_config_is_oauth(const struct client_config *client)
{
	struct property_reader r = {.properties = &client->properties};

	return security_has_sasl(client_config_protocol(client)) &&
	       client_login_is_oauth(&r);
}

int oauth_config_read(const struct client_config *client, struct oauth_config *out,
		      struct err *e)
{
	struct oauth_reader r = {.client = *client,
				 .properties = {.properties = &client->properties}};
	int rc = client_login_read_module(&r.properties, &r.module, e);

	*out = (struct oauth_config){0};
	if (rc == 0)
		rc = oauth_read_source(&r, out, e);
	if (rc == 0)
		rc = oauth_read_extensions(&r, out, e);
	jaas_login_release(&r.module);
	return rc;
}

void oauth_config_release(struct oauth_config *c)
{
	free(c->file);
	free(c->url);
	free(c->client_id);
	free(c->scope);
	free(c->audience);
	free(c->ca_pem);
	security_free_secret(c->command);
	security_free_secret(c->client_secret);
	pair_list_release(&c->extensions);
	*c = (struct oauth_config){0};
}
