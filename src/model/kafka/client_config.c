#include "model/kafka/client_config.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/properties.h"
#include "base/secret.h"
#include "base/str.h"
#include "model/kafka/config_providers.h"

static const char protocol_key[] = "security.protocol";

static bool client_config_has_any(const struct client_config *c, const char *prefix)
{
	for (size_t i = 0; i < c->properties.len; i++)
		if (str_starts(c->properties.items[i].key, prefix) &&
		    *c->properties.items[i].value)
			return true;
	return false;
}

enum security_protocol client_config_protocol(const struct client_config *c)
{
	const char *name = c ? pair_list_get(&c->properties, protocol_key) : NULL;
	enum security_protocol named;
	bool has_tls;

	if (!c)
		return SECURITY_PLAINTEXT;
	if (name && security_protocol_from(name, &named))
		return named;
	has_tls = client_config_has_any(c, "ssl.");
	if (client_config_has_any(c, "sasl."))
		return has_tls ? SECURITY_SASL_SSL : SECURITY_SASL_PLAINTEXT;
	return has_tls ? SECURITY_SSL : SECURITY_PLAINTEXT;
}

/* "spring.kafka.security.protocol=SSL", "KAFKA_SASL_MECHANISM=PLAIN", a line of JSON or YAML. */
static bool is_foreign_security(const struct text_pair *p)
{
	static const char *const words[] = {"security.protocol", "sasl", "ssl.", "ssl_"};
	enum security_protocol named;

	if (str_starts(p->key, "sasl.") || str_starts(p->key, "ssl.") ||
	    str_starts(p->key, "enable.ssl."))
		return false;
	if (security_protocol_from(p->value, &named))
		return named != SECURITY_PLAINTEXT;
	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (strcasestr(p->key, words[i]))
			return true;
	return strstr(p->value, "SSL") || strstr(p->value, "SASL") ||
	       strstr(p->value, protocol_key);
}

static int client_config_check_protocol(const struct pair_list *l, struct err *e)
{
	const char *name = pair_list_get(l, protocol_key);
	enum security_protocol named;

	if (name)
		return security_protocol_read(name, &named, e);
	for (size_t i = 0; i < l->len; i++)
		if (is_foreign_security(&l->items[i]))
			return err_set(
				e, CODE_CLIENT_SECURITY,
				"'%.60s' seems to ask for TLS or authentication, but security.protocol is not set: write it and the other properties under Kafka's own names, without a prefix",
				l->items[i].key);
	return 0;
}

/* Kafka ignores unknown names, and without one of these a weaker default counts. */
static int client_config_check_spelling(const struct pair_list *l, struct err *e)
{
	static const char *const names[] = {protocol_key,
					    "sasl.mechanism",
					    "ssl.truststore.location",
					    "ssl.truststore.certificates",
					    "ssl.keystore.location",
					    "ssl.enabled.protocols",
					    "ssl.cipher.suites"};
	enum { FAR = 3 };

	for (size_t n = 0; n < ARRAY_LEN(names); n++) {
		if (pair_list_get(l, names[n]))
			continue;
		for (size_t i = 0; i < l->len; i++) {
			const char *key = l->items[i].key;

			if (str_distance(key, names[n], FAR) < FAR &&
			    strcmp(key, "sasl.mechanisms") != 0)
				return err_set(
					e, CODE_CLIENT_SECURITY,
					"Kafka has no property '%s' (did you mean '%s'?)",
					key, names[n]);
		}
	}
	return 0;
}

int client_config_prepare(struct client_config *c, struct err *e)
{
	if (config_providers_resolve(&c->properties, c->dir, e) < 0 ||
	    client_config_check_spelling(&c->properties, e) < 0 ||
	    client_config_check_protocol(&c->properties, e) < 0)
		return -1;
	for (size_t i = 0; i < c->properties.len; i++)
		secret_add_setting(c->properties.items[i].key,
				   c->properties.items[i].value);
	return 0;
}

int client_config_check_java(const struct client_config *c, const char *protocol,
			     struct err *e)
{
	enum security_protocol wanted = client_config_protocol(c), own;

	if (security_protocol_read(protocol, &own, e) < 0)
		return -1;
	if (!security_is_weaker(own, wanted))
		return 0;
	return err_set(
		e, CODE_CLIENT_SECURITY,
		"the client configuration asks for %s, but 'client: java' does not use it and would connect with %s: remove 'client: java', or put credentials for the brokers' own listener into its 'config'",
		security_protocol_name(wanted), security_protocol_name(own));
}

int client_config_load(struct client_config *out, const char *path, struct err *e)
{
	int rc;

	*out = (struct client_config){.dir = path_dir(path)};
	rc = properties_load(path, &out->properties, e);
	if (rc == 0 && client_config_prepare(out, e) < 0)
		rc = err_wrap(e, "%s", path);
	if (rc < 0)
		client_config_release(out);
	return rc;
}

void client_config_copy(struct client_config *to, const struct client_config *from)
{
	*to = (struct client_config){
		.dir = xstrdup_or_null(from->dir),
		.oauth_message = xstrdup_or_null(from->oauth_message)};
	pair_list_copy(&to->properties, &from->properties);
}

void client_config_release(struct client_config *c)
{
	pair_list_release(&c->properties);
	free(c->dir);
	security_free_secret(c->oauth_message);
	*c = (struct client_config){0};
}

char *client_config_names(const struct client_config *c)
{
	struct strbuf out = STRBUF_INIT;

	if (!c->dir)
		return NULL;
	for (size_t i = 0; i < c->properties.len; i++)
		strbuf_addf(&out, "%s%s", i ? ", " : "", c->properties.items[i].key);
	return strbuf_detach(&out);
}
