/* The versions of TLS and the ciphers that client properties allow. */
#include "kafka/security/client_property.h"

#include "base/mem.h"
#include "base/properties.h"
#include "base/str.h"

#include <openssl/ssl.h>

/* To ignore one of these would accept nodes that the user's own client refuses. */
static int ciphers_refuse_unsupported(const struct property_reader *r, struct err *e)
{
	static const char *const names[] = {"ssl.crl.location", "ssl.curves.list",
					    "ssl.sigalgs.list",
					    "ssl.engine.factory.class"};

	for (size_t i = 0; i < ARRAY_LEN(names) && !property_is_of_broker(r); i++)
		if (property_value(r, names[i]))
			return err_set(
				e, CODE_CLIENT_SECURITY,
				"kchaos cannot obey %s: remove it to connect without it",
				names[i]);
	return 0;
}

/* Java has the names of the standard, in which those of TLS 1.2 have a "_WITH_". */
static int ciphers_translate(const char *list, struct client_security *out, struct err *e)
{
	struct strbuf tls12 = STRBUF_INIT, tls13 = STRBUF_INIT;
	struct text_list names = {0};

	properties_split(list, &names);
	for (size_t i = 0; i < names.len; i++) {
		const char *name = OPENSSL_cipher_name(names.items[i]);
		struct strbuf *to = strstr(names.items[i], "_WITH_") ? &tls12 : &tls13;

		if (strcmp(name, "(NONE)") != 0 && !str_ends(name, "_SCSV"))
			strbuf_addf(to, "%s%s", to->len ? ":" : "", name);
	}
	text_list_release(&names);
	out->tls12_ciphers = tls12.len ? strbuf_detach(&tls12) : NULL;
	out->tls13_ciphers = tls13.len ? strbuf_detach(&tls13) : NULL;
	out->needs_tls13 |= !out->tls12_ciphers;
	if (out->tls12_ciphers || out->tls13_ciphers)
		return 0;
	return err_set(
		e, CODE_CLIENT_SECURITY,
		"OpenSSL has none of the ciphers of ssl.cipher.suites: add one of 'openssl ciphers -stdname'");
}

int client_ciphers_read(struct property_reader *r, struct err *e)
{
	const char *versions = property_value(r, "ssl.enabled.protocols");
	const char *ciphers = property_value(r, "ssl.cipher.suites");

	if (ciphers_refuse_unsupported(r, e) < 0)
		return -1;
	r->out->needs_tls13 = versions && strstr(versions, "TLSv1.3") &&
			      !strstr(versions, "TLSv1.2");
	if (ciphers && strstr(ciphers, "TLS_") && !strchr(ciphers, ':'))
		return ciphers_translate(ciphers, r->out, e);
	r->out->tls12_ciphers = xstrdup_or_null(ciphers); /* librdkafka's form */
	return 0;
}
