#include "kafka/security/tls.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "base/system_ca.h"
#include "kafka/security/certificates.h"

#include <arpa/inet.h>
#include <errno.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <pthread.h>
#include <sys/socket.h>

struct tls_settings {
	const struct client_security *security;
	SSL_CTX *ctx;
	size_t users;
	struct tls_settings *next;
};

struct tls_socket {
	SSL *ssl;
	int fd;
	const struct client_security *security;
	char *server_name;
	bool is_open;
	bool wants_write;
	bool was_answered;
	bool was_lost; /* by the socket, not by TLS: `cause` */
	int cause;     /* errno; 0: closed by the node */
	char why[160];
};

/* ---- the socket below TLS: without signals, and what became of it is kept ------------------ */

static int write_below(BIO *bio, const char *bytes, int n)
{
	struct tls_socket *t = BIO_get_data(bio);
	ssize_t sent = send(t->fd, bytes, (size_t)n, MSG_NOSIGNAL);

	BIO_clear_retry_flags(bio);
	if (sent >= 0)
		return (int)sent;
	if (errno == EAGAIN || errno == EINTR) {
		BIO_set_retry_write(bio);
	} else {
		t->was_lost = true;
		t->cause = errno;
	}
	return -1;
}

static int read_below(BIO *bio, char *buf, int n)
{
	struct tls_socket *t = BIO_get_data(bio);
	ssize_t got = recv(t->fd, buf, (size_t)n, 0);

	BIO_clear_retry_flags(bio);
	if (got > 0) {
		t->was_answered = true;
		return (int)got;
	}
	if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
		BIO_set_retry_read(bio);
		return -1;
	}
	t->was_lost = true;
	t->cause = got < 0 ? errno : 0;
	return -1;
}

static long control_below(UNUSED BIO *bio, int command, UNUSED long number,
			  UNUSED void *arg)
{
	return command == BIO_CTRL_FLUSH; /* nothing is held back */
}

static BIO_METHOD *method;

static void make_method(void)
{
	method = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "kconn");
	if (!method || BIO_meth_set_write(method, write_below) != 1 ||
	    BIO_meth_set_read(method, read_below) != 1 ||
	    BIO_meth_set_ctrl(method, control_below) != 1)
		abort(); /* out of memory */
}

static BIO *new_bio(struct tls_socket *t)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	BIO *bio;

	(void)pthread_once(&once, make_method);
	bio = BIO_new(method);
	if (!bio)
		abort(); /* out of memory */
	BIO_set_data(bio, t);
	BIO_set_init(bio, 1);
	return bio;
}

/* ---- the owner of a certificate --------------------------------------------------------------- */

static void tls_append_common_name(const X509 *x, struct strbuf *out)
{
	const X509_NAME *subject = X509_get_subject_name(x);
	int at = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
	const X509_NAME_ENTRY *entry = at < 0 ? NULL : X509_NAME_get_entry(subject, at);
	unsigned char *text = NULL;

	if (entry && ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(entry)) > 0)
		strbuf_addf(out, "%.63s", (const char *)text);
	else
		strbuf_addstr(out, "nobody");
	OPENSSL_free(text);
}

/* "kafka1, localhost": the first names that a certificate is for. */
static void tls_append_certificate_names(const X509 *x, struct strbuf *out)
{
	enum { MOST = 3 };
	GENERAL_NAMES *names = X509_get_ext_d2i(x, NID_subject_alt_name, NULL, NULL);
	int n = 0;

	for (int i = 0; i < sk_GENERAL_NAME_num(names) && n < MOST; i++) {
		const GENERAL_NAME *g = sk_GENERAL_NAME_value(names, i);

		if (g->type == GEN_DNS)
			strbuf_addf(out, "%s%.40s", n++ ? ", " : "",
				    (const char *)ASN1_STRING_get0_data(g->d.dNSName));
	}
	GENERAL_NAMES_free(names);
	if (n == 0)
		tls_append_common_name(x, out);
}

/* OpenSSL's callback for each certificate that it has checked. */
static int tls_note_certificate(int is_good, X509_STORE_CTX *checked)
{
	SSL *ssl = X509_STORE_CTX_get_ex_data(checked,
					      SSL_get_ex_data_X509_STORE_CTX_idx());
	struct tls_socket *t = SSL_get_app_data(ssl);
	const X509 *x = X509_STORE_CTX_get0_cert(checked);
	int error = X509_STORE_CTX_get_error(checked);
	struct strbuf names = STRBUF_INIT;

	if (is_good || t->why[0] || !x)
		return is_good;
	tls_append_certificate_names(x, &names);
	if (error == X509_V_ERR_HOSTNAME_MISMATCH ||
	    error == X509_V_ERR_IP_ADDRESS_MISMATCH)
		(void)snprintf(t->why, sizeof(t->why),
			       "certificate is for '%.80s', not for '%.40s'",
			       strbuf_text(&names), t->server_name);
	else
		(void)snprintf(t->why, sizeof(t->why),
			       "certificate of '%.60s' is not trusted: %s",
			       strbuf_text(&names), X509_verify_cert_error_string(error));
	strbuf_release(&names);
	return is_good;
}

/* ---- settings: one SSL_CTX for all connections with the same security ---- */

/* All that are in use. Their securities are borrowed by connections, so an address stands for one. */
static struct tls_settings *all;
static pthread_mutex_t all_lock = PTHREAD_MUTEX_INITIALIZER;

static BIO *open_text(const char *pem)
{
	BIO *bio = BIO_new_mem_buf(pem, -1);

	if (!bio)
		abort(); /* out of memory */
	return bio;
}

/* Any certificate of the list is enough, as in a Java truststore: it need not have signed itself. */
static bool trust(SSL_CTX *ctx, const char *pem)
{
	X509_STORE *store = SSL_CTX_get_cert_store(ctx);
	BIO *bio = open_text(pem);
	X509 *x;
	bool any = false;

	while ((x = PEM_read_bio_X509(bio, NULL, NULL, NULL)) != NULL) {
		any = X509_STORE_add_cert(store, x) == 1 || any;
		X509_free(x);
	}
	BIO_free(bio);
	return any && X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN) == 1;
}

static bool tls_trust_system(SSL_CTX *ctx)
{
	const char *file = system_ca_file_for_openssl();

	if (file)
		return SSL_CTX_load_verify_file(ctx, file) == 1;
	return SSL_CTX_set_default_verify_paths(ctx) == 1;
}

static bool use_chain(SSL *ssl, const char *pem)
{
	BIO *bio = open_text(pem);
	X509 *x = PEM_read_bio_X509(bio, NULL, NULL, NULL);
	bool ok = x && SSL_use_certificate(ssl, x) == 1;

	X509_free(x);
	while (ok && (x = PEM_read_bio_X509(bio, NULL, NULL, NULL)) != NULL) {
		ok = SSL_add1_chain_cert(ssl, x) == 1;
		X509_free(x);
	}
	BIO_free(bio);
	return ok;
}

static bool use_key(SSL *ssl, const char *pem)
{
	BIO *bio = open_text(pem);
	EVP_PKEY *key = PEM_read_bio_PrivateKey(bio, NULL, NULL, NULL);
	bool ok = key && SSL_use_PrivateKey(ssl, key) == 1 &&
		  SSL_check_private_key(ssl) == 1;

	EVP_PKEY_free(key);
	BIO_free(bio);
	return ok;
}

/* As Java does: the first key with an issuer that the node names. */
static const struct client_key *tls_choose_key(const SSL *ssl,
					       const struct client_keys *keys)
{
	for (size_t i = 0; keys->len > 1 && i < keys->len; i++) {
		struct client_key *key = &keys->items[i];

		if (key->chain_pem &&
		    certificates_have_issuer(key->chain_pem,
					     SSL_get_client_CA_list(ssl))) {
			atomic_store(&key->is_asked_for, true);
			return key;
		}
	}
	return keys->items;
}

/* OpenSSL's callback for a node that asks for a certificate. */
static int tls_present_key(SSL *ssl, UNUSED void *arg)
{
	struct tls_socket *t = SSL_get_app_data(ssl);
	const struct client_key *key = tls_choose_key(ssl, &t->security->keys);
	bool ok = !key || (use_chain(ssl, key->chain_pem) && use_key(ssl, key->key_pem));

	ERR_clear_error();
	if (!ok)
		(void)snprintf(
			t->why, sizeof(t->why),
			"OpenSSL refuses the certificate of kchaos or its private key (ssl.keystore.location)");
	return ok;
}

/* NULL, or what is wrong with it. */
static const char *tls_configure_context(SSL_CTX *ctx, const struct client_security *s)
{
	(void)SSL_CTX_set_min_proto_version(ctx, s->needs_tls13 ? TLS1_3_VERSION
								: TLS1_2_VERSION);
	(void)SSL_CTX_set_mode(ctx, SSL_MODE_ENABLE_PARTIAL_WRITE |
					    SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
					    SSL_MODE_RELEASE_BUFFERS);
	(void)SSL_CTX_set_options(ctx, SSL_OP_NO_RENEGOTIATION);
	(void)SSL_CTX_set_session_cache_mode(ctx, SSL_SESS_CACHE_OFF);
	SSL_CTX_set_verify(ctx, s->any_certificate ? SSL_VERIFY_NONE : SSL_VERIFY_PEER,
			   tls_note_certificate);
	if (s->ca_pem && !trust(ctx, s->ca_pem))
		return "the certificates to be trusted cannot be read";
	if (!s->ca_pem && !tls_trust_system(ctx))
		return "the authorities of this machine cannot be read";
	if ((s->tls12_ciphers && SSL_CTX_set_cipher_list(ctx, s->tls12_ciphers) != 1) ||
	    (s->tls13_ciphers && SSL_CTX_set_ciphersuites(ctx, s->tls13_ciphers) != 1))
		return "OpenSSL has none of the ciphers of ssl.cipher.suites";
	SSL_CTX_set_cert_cb(ctx, tls_present_key, NULL);
	return NULL;
}

static struct tls_settings *tls_settings_new(const struct client_security *s, char *why,
					     size_t cap)
{
	struct tls_settings *t = xcalloc(1, sizeof(*t));
	const char *wrong;

	t->security = s;
	t->ctx = SSL_CTX_new(TLS_client_method());
	if (!t->ctx)
		abort(); /* out of memory */
	wrong = tls_configure_context(t->ctx, s);
	ERR_clear_error();
	if (!wrong)
		return t;
	(void)snprintf(why, cap, "%s", wrong);
	SSL_CTX_free(t->ctx);
	free(t);
	return NULL;
}

struct tls_settings *tls_settings_get(const struct client_security *s, char *why,
				      size_t cap)
{
	struct tls_settings *t;

	(void)pthread_mutex_lock(&all_lock);
	for (t = all; t && t->security != s; t = t->next)
		;
	if (!t) {
		t = tls_settings_new(s, why, cap);
		if (t) {
			t->next = all;
			all = t;
		}
	}
	if (t)
		t->users++;
	(void)pthread_mutex_unlock(&all_lock);
	return t;
}

void tls_settings_put(struct tls_settings *t)
{
	struct tls_settings **at = &all;

	if (!t)
		return;
	(void)pthread_mutex_lock(&all_lock);
	if (--t->users == 0) {
		while (*at != t)
			at = &(*at)->next;
		*at = t->next;
		SSL_CTX_free(t->ctx);
		free(t);
	}
	(void)pthread_mutex_unlock(&all_lock);
}

/* ---- life cycle ---------------------------------------------------------------------------- */

static void set_name(struct tls_socket *t, const char *name)
{
	X509_VERIFY_PARAM *wanted = SSL_get0_param(t->ssl);
	struct in6_addr address;
	bool is_address = inet_pton(AF_INET, name, &address) == 1 ||
			  inet_pton(AF_INET6, name, &address) == 1;

	t->server_name = xstrdup(name);
	if (!is_address)
		(void)SSL_set_tlsext_host_name(t->ssl, t->server_name);
	if (t->security->any_host_name)
		return;
	if (is_address)
		(void)X509_VERIFY_PARAM_set1_ip_asc(wanted, name);
	else
		(void)X509_VERIFY_PARAM_set1_host(wanted, name, 0);
}

struct tls_socket *tls_socket_new(const struct tls_settings *settings, int fd,
				  const char *server_name)
{
	struct tls_socket *t = xcalloc(1, sizeof(*t));
	BIO *bio = new_bio(t);

	t->fd = fd;
	t->security = settings->security;
	t->ssl = SSL_new(settings->ctx);
	if (!t->ssl || SSL_set_app_data(t->ssl, t) != 1)
		abort(); /* out of memory */
	SSL_set_bio(t->ssl, bio, bio);
	SSL_set_connect_state(t->ssl);
	if (server_name)
		set_name(t, server_name);
	return t;
}

void tls_socket_free(struct tls_socket *t)
{
	if (!t)
		return;
	SSL_free(t->ssl); /* and the BIO */
	free(t->server_name);
	free(t);
}

bool tls_socket_is_open(const struct tls_socket *t)
{
	return t->is_open;
}

bool tls_socket_wants_write(const struct tls_socket *t)
{
	return t->wants_write;
}

bool tls_socket_was_answered(const struct tls_socket *t)
{
	return t->was_answered;
}

const char *tls_socket_error(const struct tls_socket *t)
{
	return t->why;
}

/* ---- what became of a call ----------------------------------------------------------------- */

/* What the node complained about: OpenSSL keeps its alerts as reasons from 1000 on. */
static const char *text_of_alert(const struct tls_socket *t, int reason)
{
	switch (reason) {
	case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
	case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
	case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
	case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
		return t->security->keys.len
			       ? "the node does not accept the certificate of kchaos"
			       : "the node requires a certificate, and none is set "
				 "(ssl.keystore.location)";
	case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
		return "the node has no version of TLS that is allowed (ssl.enabled.protocols)";
	case SSL_R_WRONG_VERSION_NUMBER: return "the node does not speak TLS there";
	default: return NULL;
	}
}

static enum tls_result note_refusal(struct tls_socket *t)
{
	unsigned long error = ERR_peek_error();
	const char *text = text_of_alert(t, ERR_GET_REASON(error));
	const char *reason = ERR_reason_error_string(error);

	if (!t->why[0] && text)
		(void)snprintf(t->why, sizeof(t->why), "%s", text);
	else if (!t->why[0])
		(void)snprintf(t->why, sizeof(t->why), "TLS failed: %s",
			       reason ? reason : "no reason given");
	return TLS_REFUSED;
}

/* `rc` is what an SSL function returned, and is no success. */
static enum tls_result result_of(struct tls_socket *t, int rc)
{
	int error = SSL_get_error(t->ssl, rc);

	t->wants_write = error == SSL_ERROR_WANT_WRITE;
	if (error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE)
		return TLS_AGAIN;
	if (error == SSL_ERROR_ZERO_RETURN) {
		t->cause = 0;
		return TLS_LOST;
	}
	return t->was_lost ? TLS_LOST : note_refusal(t);
}

enum tls_result tls_socket_shake(struct tls_socket *t)
{
	enum tls_result result = TLS_OPEN;
	int rc;

	ERR_clear_error();
	t->wants_write = false;
	rc = SSL_do_handshake(t->ssl);
	if (rc == 1)
		t->is_open = true;
	else
		result = result_of(t, rc);
	errno = t->cause;
	ERR_clear_error();
	return result;
}

/* As recv() and send() return it. */
static ssize_t returned(struct tls_socket *t, int rc)
{
	enum tls_result result = result_of(t, rc);

	ERR_clear_error();
	if (result == TLS_AGAIN)
		errno = EAGAIN;
	else
		errno = result == TLS_LOST ? t->cause : EPROTO;
	return result == TLS_LOST && t->cause == 0 ? 0 : -1;
}

ssize_t tls_socket_recv(struct tls_socket *t, void *buf, size_t n)
{
	size_t got = 0;
	int rc;

	ERR_clear_error();
	rc = SSL_read_ex(t->ssl, buf, n, &got);
	return rc == 1 ? (ssize_t)got : returned(t, rc);
}

/* A node that refuses the connection sends the reason before it closes: it can be read after writing has failed. */
static ssize_t find_alert(struct tls_socket *t)
{
	int cause = t->cause;
	char byte;

	t->was_lost = false;
	if (tls_socket_recv(t, &byte, 1) < 0 && errno == EPROTO)
		return -1;
	t->was_lost = true;
	t->cause = errno = cause;
	return -1;
}

ssize_t tls_socket_send(struct tls_socket *t, const void *bytes, size_t n)
{
	size_t sent = 0;
	int rc;

	ERR_clear_error();
	t->wants_write = false;
	rc = SSL_write_ex(t->ssl, bytes, n, &sent);
	if (rc == 1)
		return (ssize_t)sent;
	return t->was_lost ? find_alert(t) : returned(t, rc);
}
