#include "model/kafka/security.h"

#include "base/mem.h"
#include "base/utf8.h"

#include <strings.h>

static const char *const protocol_names[] = {
#define SECURITY_PROTOCOL_NAME(id, name) [SECURITY_##id] = (name),
	SECURITY_PROTOCOLS(SECURITY_PROTOCOL_NAME)
#undef SECURITY_PROTOCOL_NAME
};

const char *security_protocol_name(enum security_protocol p)
{
	return protocol_names[p];
}

bool security_protocol_from(const char *name, enum security_protocol *out)
{
	for (size_t i = 0; i < ARRAY_LEN(protocol_names); i++)
		if (strcasecmp(protocol_names[i], name) == 0) {
			*out = (enum security_protocol)i;
			return true;
		}
	return false;
}

int security_protocol_read(const char *value, enum security_protocol *out, struct err *e)
{
	enum { SHOWN = 20 }; /* a line that lost its end goes on with the next property */
	struct strbuf shown = STRBUF_INIT;

	if (security_protocol_from(value, out))
		return 0;
	utf8_add_escaped(&shown, value, SHOWN);
	err_set(e, CODE_CLIENT_SECURITY,
		"security.protocol '%s' is none of PLAINTEXT, SSL, SASL_PLAINTEXT and SASL_SSL: write one of them, without quotes or a comment",
		strbuf_text(&shown));
	strbuf_release(&shown);
	return -1;
}

bool security_has_tls(enum security_protocol p)
{
	return p == SECURITY_SSL || p == SECURITY_SASL_SSL;
}

bool security_has_sasl(enum security_protocol p)
{
	return p == SECURITY_SASL_PLAINTEXT || p == SECURITY_SASL_SSL;
}

bool security_is_weaker(enum security_protocol p, enum security_protocol wanted)
{
	return (security_has_tls(wanted) && !security_has_tls(p)) ||
	       (security_has_sasl(wanted) && !security_has_sasl(p));
}

void security_free_secret(char *secret)
{
	if (secret)
		mem_wipe(secret, strlen(secret));
	free(secret);
}

const struct client_key *client_keys_best(const struct client_keys *keys)
{
	for (size_t i = 0; i < keys->len; i++)
		if (atomic_load(&keys->items[i].is_asked_for))
			return &keys->items[i];
	return keys->items;
}

void client_keys_release(struct client_keys *keys)
{
	for (size_t i = 0; i < keys->len; i++) {
		free(keys->items[i].chain_pem);
		security_free_secret(keys->items[i].key_pem);
	}
	free(keys->items);
	*keys = (struct client_keys){0};
}

static void client_keys_copy(struct client_keys *to, const struct client_keys *from)
{
	for (size_t i = 0; i < from->len; i++) {
		struct client_key *key = GROW(to->items, to->len);

		key->chain_pem = xstrdup_or_null(from->items[i].chain_pem);
		key->key_pem = xstrdup_or_null(from->items[i].key_pem);
		atomic_init(&key->is_asked_for,
			    atomic_load(&from->items[i].is_asked_for));
	}
}

void client_security_release(struct client_security *s)
{
	free(s->mechanism);
	free(s->username);
	security_free_secret(s->password);
	security_free_secret(s->oauth_message);
	free(s->ca_pem);
	client_keys_release(&s->keys);
	free(s->tls12_ciphers);
	free(s->tls13_ciphers);
	*s = (struct client_security){0};
}

void client_security_copy(struct client_security *to, const struct client_security *from)
{
	*to = (struct client_security){
		.mechanism = xstrdup_or_null(from->mechanism),
		.username = xstrdup_or_null(from->username),
		.password = xstrdup_or_null(from->password),
		.oauth_message = xstrdup_or_null(from->oauth_message),
		.ca_pem = xstrdup_or_null(from->ca_pem),
		.is_token = from->is_token,
		.tls12_ciphers = xstrdup_or_null(from->tls12_ciphers),
		.tls13_ciphers = xstrdup_or_null(from->tls13_ciphers),
		.needs_tls13 = from->needs_tls13,
		.any_host_name = from->any_host_name,
		.any_certificate = from->any_certificate};
	client_keys_copy(&to->keys, &from->keys);
}
