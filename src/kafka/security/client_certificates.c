/* Reads the trusted certificates and that of the client from client properties and their files. */
#include "base/mem.h"
#include "kafka/security/client_property.h"

#include "kafka/security/keystore.h"

#include <strings.h>

static const char *const trust_texts[] = {"ssl.truststore.certificates", "ssl.ca.pem",
					  NULL};
static const char *const trust_files[] = {"ssl.truststore.location", "ssl.ca.location",
					  NULL};
static const char *const chain_texts[] = {"ssl.keystore.certificate.chain",
					  "ssl.certificate.pem", NULL};
static const char *const key_texts[] = {"ssl.keystore.key", "ssl.key.pem", NULL};

static int certificates_read_text(const char *name, const char *text,
				  const char *key_password, bool wants_key,
				  struct keystore *out, struct err *e)
{
	struct keystore_source s = {.bytes = text,
				    .len = strlen(text),
				    .name = name,
				    .key_password = key_password,
				    .wants_key = wants_key};

	return keystore_read(&s, out, e);
}

static int read_store(const struct property_reader *r, const char *path,
		      const char *password, bool wants_key, struct keystore *out,
		      struct err *e)
{
	struct strbuf bytes = STRBUF_INIT;
	struct keystore_source s = {.name = path,
				    .password = password,
				    .key_password = property_value(r, "ssl.key.password"),
				    .wants_key = wants_key};
	int rc = r->read_file(r->arg, path, &bytes, e);

	s.bytes = strbuf_text(&bytes);
	s.len = bytes.len;
	if (rc == 0)
		rc = keystore_read(&s, out, e);
	if (bytes.buf)
		mem_wipe(bytes.buf, bytes.cap);
	strbuf_release(&bytes);
	return rc;
}

static int read_trust(struct property_reader *r, struct err *e)
{
	const char *text = property_first(r, trust_texts),
		   *path = property_first(r, trust_files);
	struct keystore k = {0};
	int rc = 0;

	if (text)
		rc = certificates_read_text("ssl.truststore.certificates", text, NULL,
					    false, &k, e);
	else if (path && strcmp(path, "probe") != 0) /* those of this machine */
		rc = read_store(r, path, property_value(r, "ssl.truststore.password"),
				false, &k, e);
	r->out->ca_pem = k.certificates_pem;
	k.certificates_pem = NULL;
	keystore_release(&k);
	return rc;
}

/* Certificate and key apart from each other, as texts or as files. */
static int certificates_read_key_pair(const struct property_reader *r,
				      struct keystore *out, struct err *e)
{
	const char *chain = property_first(r, chain_texts),
		   *key = property_first(r, key_texts);
	const char *chain_path = property_value(r, "ssl.certificate.location");
	const char *key_path = property_value(r, "ssl.key.location");
	struct strbuf both = STRBUF_INIT;
	int rc = 0;

	if (chain)
		strbuf_addf(&both, "%s\n", chain);
	else if (chain_path)
		rc = r->read_file(r->arg, chain_path, &both, e);
	strbuf_addch(&both, '\n');
	if (key)
		strbuf_addf(&both, "%s\n", key);
	else if (key_path && rc == 0)
		rc = r->read_file(r->arg, key_path, &both, e);
	if (rc == 0 && both.len > 1)
		rc = certificates_read_text(
			key_path ? key_path : "ssl.keystore.key", strbuf_text(&both),
			property_value(r, "ssl.key.password"), true, out, e);
	if (both.buf)
		mem_wipe(both.buf, both.cap);
	strbuf_release(&both);
	return rc;
}

static int check_identity(const char *path, const struct keystore *k, struct err *e)
{
	if (k->keys.len == 0)
		return err_set(e, CODE_KEYSTORE, "%s: there is no private key in it",
			       path);
	if (!k->keys.items[0].chain_pem)
		return err_set(e, CODE_KEYSTORE,
			       "%s: there is no certificate for its private key", path);
	return 0;
}

/* A broker's own certificates are enough to trust it without a truststore. */
static void keep_identity(struct property_reader *r, struct keystore *k)
{
	if (!r->out->ca_pem && property_is_of_broker(r)) {
		r->out->ca_pem = k->certificates_pem;
		k->certificates_pem = NULL;
	}
	r->out->keys = k->keys;
	k->keys = (struct client_keys){0};
}

static int read_identity(struct property_reader *r, struct err *e)
{
	const char *path = property_value(r, "ssl.keystore.location");
	struct keystore k = {0};
	int rc = path ? read_store(r, path, property_value(r, "ssl.keystore.password"),
				   true, &k, e)
		      : certificates_read_key_pair(r, &k, e);

	if (rc == 0 && (path || k.keys.len || k.certificates_pem))
		rc = check_identity(path ? path : "ssl.keystore.key", &k, e);
	if (rc == 0)
		keep_identity(r, &k);
	keystore_release(&k);
	return rc;
}

int client_certificates_read(struct property_reader *r, struct err *e)
{
	const struct text_pair *names = property_find(
		r, "ssl.endpoint.identification.algorithm");
	const char *checks = property_value(r, "enable.ssl.certificate.verification");

	if (r->has_protocol && !security_has_tls(r->protocol))
		return 0;
	r->out->any_host_name = names && (!names->value[0] ||
					  strcasecmp(names->value, "none") == 0);
	r->out->any_certificate = checks && strcasecmp(checks, "false") == 0;
	if (client_ciphers_read(r, e) < 0 || read_trust(r, e) < 0)
		return -1;
	return read_identity(r, e);
}
