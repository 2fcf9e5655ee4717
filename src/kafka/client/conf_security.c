/* TLS and logins for librdkafka's clients. */
#include "kafka/client/conf.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/system_ca.h"
#include "kafka/security/certificates.h"
#include "model/kafka/current_token.h"

#include <time.h>

/* The value may be a secret: it is in no message, and librdkafka puts none into `why`. */
static int set_property(rd_kafka_conf_t *conf, const char *name, const char *value,
			struct err *e)
{
	char why[256];

	if (!value ||
	    rd_kafka_conf_set(conf, name, value, why, sizeof(why)) == RD_KAFKA_CONF_OK)
		return 0;
	return err_set(e, CODE_CLIENT_SECURITY, "librdkafka %s refuses %s: %s",
		       rd_kafka_version_str(), name, why);
}

/*
 * An old librdkafka sends the first certificate of ssl.certificate.pem only. OpenSSL completes the chain
 * from the certificates it knows, so the others go there. That does not make them trusted: those
 * that did not sign themselves are only steps on the way to one that did.
 */
static char *known_certificates(const char *trusted, const struct client_key *key)
{
	char *steps = certificates_intermediate(key ? key->chain_pem : "");
	char *known = trusted ? xasprintf("%s%s", trusted, steps) : NULL;

	free(steps);
	return known;
}

static bool is_missing_root(int x509_error)
{
	return x509_error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT ||
	       x509_error == X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY ||
	       x509_error == X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE ||
	       x509_error == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN;
}

/*
 * Java trusts any certificate of a truststore; librdkafka only roots, and has no setting for that. OpenSSL
 * reports a missing root first. If that is put off, it checks name, dates and signatures, and calls this for each
 * certificate down to the node's own at depth 0. By then one of them must have been in the truststore.
 */
static int verify_partial_chain(UNUSED rd_kafka_t *rk, UNUSED const char *broker,
				UNUSED int32_t id, int *x509_error, int depth,
				const char *der, size_t len, char *why, size_t cap,
				void *handle)
{
	static thread_local int put_off; /* a chain is checked in one go */

	if (is_missing_root(*x509_error)) {
		put_off = *x509_error;
		*x509_error = X509_V_OK;
	}
	if (put_off && client_handle_trusts(handle, der, len))
		put_off = X509_V_OK;
	if (*x509_error == X509_V_OK && depth == 0)
		*x509_error = put_off;
	if (*x509_error == X509_V_OK)
		return 1;
	put_off = X509_V_OK;
	(void)snprintf(why, cap, "%s", X509_verify_cert_error_string(*x509_error));
	return 0;
}

static int set_tls(rd_kafka_conf_t *conf, const struct client_security *s, struct err *e)
{
	const struct client_key *key = client_keys_best(&s->keys);
	char *known = known_certificates(s->ca_pem, key);
	const char *checks_name = s->any_host_name ? "none" : "https";
	const char *ca_file = known ? NULL : system_ca_file_for_openssl();
	int rc = 0;

	if (set_property(conf, "ssl.ca.pem", known, e) < 0 ||
	    set_property(conf, "ssl.ca.location", ca_file, e) < 0 ||
	    set_property(conf, "ssl.certificate.pem", key ? key->chain_pem : NULL, e) <
		    0 ||
	    set_property(conf, "ssl.key.pem", key ? key->key_pem : NULL, e) < 0 ||
	    set_property(conf, "ssl.cipher.suites", s->tls12_ciphers, e) < 0 ||
	    set_property(conf, "ssl.endpoint.identification.algorithm", checks_name, e) <
		    0 ||
	    set_property(conf, "enable.ssl.certificate.verification",
			 s->any_certificate ? "false" : "true", e) < 0)
		rc = -1;
	if (s->ca_pem && !s->any_certificate) /* fails only without TLS, as those above */
		(void)rd_kafka_conf_set_ssl_cert_verify_cb(conf, verify_partial_chain);
	free(known);
	return rc;
}

/* Takes the message of RFC 7628 apart: a header, "auth=Bearer TOKEN" and extensions, with 0x01 between them. */
static void client_refresh_token(rd_kafka_t *rk, UNUSED const char *config,
				 UNUSED void *arg)
{
	int64_t expires_ms = 0;
	char *message = current_token_copy(&expires_ms), *rest = NULL,
	     why[256] = "there is no token";
	size_t len = message ? strlen(message) : 0, n = 0;
	const char **pairs = NULL;

	for (char *part = message ? strtok_r(message, "\001", &rest) : NULL; part;
	     part = strtok_r(NULL, "\001", &rest)) {
		char *value = strchr(part, '=');

		if (!value)
			continue;
		*value = '\0';
		*GROW(pairs, n) = part;
		*GROW(pairs, n) = value + 1;
	}
	/* It would ask again only just before it reauthenticates, and then do so twice, which brokers refuse. */
	expires_ms -= (expires_ms - (int64_t)time(NULL) * 1000) / 2;
	if (!n ||
	    rd_kafka_oauthbearer_set_token(rk, pairs[1] + strlen("Bearer "), expires_ms,
					   "kchaos", pairs + 2, n - 2, why, sizeof(why)))
		(void)rd_kafka_oauthbearer_set_token_failure(rk, why);
	if (message)
		mem_wipe(message, len);
	free(message);
	free(pairs);
}

static int set_sasl(rd_kafka_conf_t *conf, const struct client_security *s, struct err *e)
{
	if (s->oauth_message) {
		rd_kafka_conf_set_oauthbearer_token_refresh_cb(conf,
							       client_refresh_token);
		rd_kafka_conf_enable_sasl_queue(conf, 1);
	}
	if (set_property(conf, "sasl.mechanisms", s->mechanism, e) < 0 ||
	    set_property(conf, "sasl.username", s->username, e) < 0 ||
	    set_property(conf, "sasl.password", s->password, e) < 0)
		return -1;
	return 0;
}

int client_conf_secure(rd_kafka_conf_t *conf, enum security_protocol protocol,
		       const struct client_security *s, struct err *e)
{
	if (set_property(conf, "security.protocol", security_protocol_name(protocol), e) <
	    0)
		return -1;
	if (security_has_tls(protocol) && set_tls(conf, s, e) < 0)
		return -1;
	if (security_has_sasl(protocol) && set_sasl(conf, s, e) < 0)
		return -1;
	return 0;
}

/* Kafka 4 no longer answers the first versions of Fetch (KIP-896). */
static bool is_kafka_4(const struct api_versions *node)
{
	for (size_t i = 0; i < node->n_ranges; i++)
		if (node->ranges[i].api == KAPI_FETCH)
			return node->ranges[i].min >= 4;
	return false;
}

int client_login_check(enum security_protocol protocol, const struct client_security *s,
		       const struct api_versions *node, struct err *e)
{
	enum { SCRAM_MENDED = 0x020601ff }; /* 2.6.1 */

	if (security_has_sasl(protocol) && s->is_token)
		return err_set(
			e, CODE_CLIENT_SECURITY,
			"librdkafka, which carries the load, cannot authenticate with a delegation token (tokenauth in sasl.jaas.config): use a user's name and password");
	if (!security_has_sasl(protocol) || !s->mechanism ||
	    !str_starts(s->mechanism, "SCRAM") || rd_kafka_version() >= SCRAM_MENDED ||
	    !is_kafka_4(node))
		return 0;
	return err_set(
		e, CODE_CLIENT_SECURITY,
		"librdkafka %s cannot authenticate to Kafka 4 with %s (librdkafka#4895, "
		"fixed in 2.6.1): use that version, or a listener with SSL or PLAIN",
		client_version(), s->mechanism);
}
