#include "secure_node.h"

#include "base/clock.h"
#include "base/mem.h"
#include "kafka/protocol/wire.h"
#include "security_kit.h"
#include "unit.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

/* One at a time: behave_fn has no argument for it. */
static struct secure_node *current;

struct peer {
	int fd;
	SSL *ssl; /* NULL: plain */
	const struct secure_node *node;
	struct clock session;
	struct strbuf
		first; /* SCRAM: "n=user,r=nonce", then what the server said behind it */
};

/* ---- bytes -------------------------------------------------------------------------------- */

static bool read_all(const struct peer *p, void *buf, size_t n)
{
	char *at = buf;

	while (n > 0) {
		int got = p->ssl ? SSL_read(p->ssl, at, (int)n)
				 : (int)recv(p->fd, at, n, 0);

		if (got <= 0)
			return false;
		at += got;
		n -= (size_t)got;
	}
	return true;
}

static void write_all(const struct peer *p, const struct strbuf *b)
{
	/* The client may be gone, and that is meant. */
	if (p->ssl)
		(void)SSL_write(p->ssl, b->buf, (int)b->len);
	else
		(void)send(p->fd, b->buf, b->len, MSG_NOSIGNAL);
}

/* Reads a request; `body` is what stands behind its header. */
static bool read_request(const struct peer *p, struct wire_request *q,
			 struct strbuf *body)
{
	uint8_t head[4] = {0};
	struct wire_reader r = wire_reader_of(head, sizeof(head));
	size_t size, id;
	char *bytes;
	bool ok;

	if (!read_all(p, head, sizeof(head)))
		return false;
	size = (size_t)wire_get_i32(&r);
	bytes = xcalloc(1, size);
	ok = read_all(p, bytes, size);
	r = wire_reader_of(bytes, size);
	q->api = (enum kapi)wire_get_i16(&r);
	q->version = wire_get_i16(&r);
	q->correlation = wire_get_i32(&r);
	id = wire_get_u16(&r);
	r.at += id + (q->version >= kapi_row(q->api)->first_flexible);
	strbuf_clear(body);
	strbuf_add(body, bytes + r.at, size - r.at);
	free(bytes);
	return ok;
}

/* Releases `body`. */
static void answer(const struct peer *p, const struct wire_request *q,
		   struct strbuf *body)
{
	bool has_tags = q->api != KAPI_API_VERSIONS &&
			q->version >= kapi_row(q->api)->first_flexible;
	struct strbuf f = STRBUF_INIT;

	wire_put_i32(&f, (int32_t)(4 + has_tags + body->len));
	wire_put_i32(&f, q->correlation);
	if (has_tags)
		wire_put_no_tags(&f);
	strbuf_add(&f, body->buf, body->len);
	write_all(p, &f);
	strbuf_release(&f);
	strbuf_release(body);
}

/* ---- the login ---------------------------------------------------------------------------- */

static bool answer_handshake(const struct peer *p, const struct wire_request *q,
			     const struct strbuf *asked)
{
	const char *mechanism = p->node->mechanism;
	struct strbuf body = STRBUF_INIT, wanted = STRBUF_INIT;
	bool fits;

	wire_put_str16(&wanted, mechanism ? mechanism : "");
	fits = mechanism && wanted.len == asked->len &&
	       memcmp(wanted.buf, asked->buf, wanted.len) == 0;
	strbuf_release(&wanted);
	if (!mechanism)
		wire_put_i16(&body, KERR_ILLEGAL_SASL_STATE);
	else
		wire_put_i16(&body, fits ? 0 : KERR_UNSUPPORTED_SASL_MECHANISM);
	wire_put_i32(&body, mechanism ? 2 : 0);
	if (mechanism) {
		wire_put_str16(&body, "GSSAPI");
		wire_put_str16(&body, mechanism);
	}
	answer(p, q, &body);
	return fits;
}

static void answer_login(const struct peer *p, const struct wire_request *q, int error,
			 const char *text)
{
	struct strbuf body = STRBUF_INIT;

	wire_put_i16(&body, (int16_t)error);
	wire_put_str16(&body, error ? "Authentication failed: a secret" : NULL);
	wire_put_i32(&body, (int32_t)strlen(text));
	strbuf_addstr(&body, text);
	wire_put_i64(&body, p->node->session_ms);
	answer(p, q, &body);
}

static bool answer_plain(const struct peer *p, const struct wire_request *q,
			 const struct strbuf *message)
{
	struct strbuf wanted = STRBUF_INIT;
	bool fits;

	strbuf_addf(&wanted, "%c%s%c%s", 0, p->node->username, 0, p->node->password);
	fits = message->len == wanted.len &&
	       memcmp(message->buf, wanted.buf, wanted.len) == 0;
	strbuf_release(&wanted);
	answer_login(p, q, fits ? 0 : KERR_SASL_AUTHENTICATION_FAILED, "");
	return fits;
}

/* As Kafka does it, a refusal is a challenge without an error code. */
static bool answer_oauth(const struct peer *p, const struct wire_request *q,
			 const struct strbuf *message)
{
	bool fits = strcmp(strbuf_text(message), p->node->password) == 0;

	answer_login(p, q, 0, fits ? "" : "{\"status\":\"invalid_token\"}");
	return fits;
}

static void sign(const EVP_MD *md, const char *password, const char *key_name,
		 bool hashes_key, const struct strbuf *text, unsigned char *out,
		 unsigned char *out_key)
{
	unsigned char salted[64], key[64], stored[64];
	int n = EVP_MD_get_size(md);

	(void)PKCS5_PBKDF2_HMAC(password, -1, (const unsigned char *)"salt", 4, 4096, md,
				n, salted);
	(void)HMAC(md, salted, n, (const unsigned char *)key_name, strlen(key_name), key,
		   NULL);
	(void)EVP_Digest(key, (size_t)n, stored, NULL, md, NULL);
	(void)HMAC(md, hashes_key ? stored : key, n, (const unsigned char *)text->buf,
		   text->len, out, NULL);
	memcpy(out_key, key, (size_t)n);
}

static const EVP_MD *hash_of(const struct peer *p)
{
	return strstr(p->node->mechanism, "512") ? EVP_sha512() : EVP_sha256();
}

/* First the nonce with ours behind it, the salt and the rounds. */
static void answer_scram_first(struct peer *p, const struct wire_request *q,
			       const struct strbuf *message)
{
	const char *bare = strbuf_text(message) + strlen("n,,");
	const char *nonce = strstr(bare, "r=");
	struct strbuf said = STRBUF_INIT;

	strbuf_addf(&said, "%.*sours,s=c2FsdA==,i=4096", (int)strcspn(nonce, ","), nonce);
	strbuf_clear(&p->first);
	answer_login(p, q, 0, strbuf_text(&said));
	strbuf_addf(&p->first, "%s,%s", bare, strbuf_text(&said));
	strbuf_release(&said);
}

static bool answer_scram_last(struct peer *p, const struct wire_request *q,
			      const struct strbuf *message)
{
	const char *text = strbuf_text(message), *proof = strstr(text, ",p=");
	unsigned char signature[64], key[64], text64[128] = "v=";
	const EVP_MD *md = hash_of(p);
	int n = EVP_MD_get_size(md);
	bool fits;

	strbuf_addch(&p->first, ',');
	strbuf_add(&p->first, text, (size_t)(proof - text));
	sign(md, p->node->password, "Client Key", true, &p->first, signature, key);
	for (int i = 0; i < n; i++)
		signature[i] ^= key[i];
	(void)EVP_EncodeBlock(text64, signature, n);
	fits = strcmp((const char *)text64, proof + 3) == 0 &&
	       strstr(strbuf_text(&p->first), p->node->username);
	sign(md, p->node->forgets_password ? "other" : p->node->password, "Server Key",
	     false, &p->first, signature, key);
	memcpy(text64, "v=", 3);
	(void)EVP_EncodeBlock(text64 + 2, signature, n);
	answer_login(p, q, fits ? 0 : KERR_SASL_AUTHENTICATION_FAILED,
		     fits ? (const char *)text64 : "");
	return fits;
}

/* After the handshake. False: refused. */
static bool log_in(struct peer *p)
{
	struct wire_request q;
	struct strbuf body = STRBUF_INIT, message = STRBUF_INIT;
	bool is_plain = strcmp(p->node->mechanism, "PLAIN") == 0;
	bool is_oauth = strcmp(p->node->mechanism, "OAUTHBEARER") == 0;
	bool ok = true;

	for (int round = 0; ok && round < (is_plain || is_oauth ? 1 : 2); round++) {
		struct wire_reader r;
		size_t n;

		ok = read_request(p, &q, &body);
		r = wire_reader_of(body.buf, body.len);
		n = wire_get_count32(&r, 1);
		strbuf_clear(&message);
		strbuf_add(&message, r.bytes + r.at, n);
		if (ok && is_plain)
			ok = answer_plain(p, &q, &message);
		else if (ok && is_oauth)
			ok = answer_oauth(p, &q, &message);
		else if (ok && round == 0)
			answer_scram_first(p, &q, &message);
		else if (ok)
			ok = answer_scram_last(p, &q, &message);
	}
	strbuf_release(&body);
	strbuf_release(&message);
	clock_start(&p->session);
	current->n_logins += ok;
	return ok;
}

/* ---- a connection ------------------------------------------------------------------------- */

static void answer_usual(const struct peer *p, const struct wire_request *q, size_t size)
{
	struct strbuf body = STRBUF_INIT;

	if (q->api == KAPI_SASL_HANDSHAKE) {
		(void)answer_handshake(p, q, &body);
		return;
	}
	if (q->api == KAPI_API_VERSIONS) {
		wire_put_i16(&body, 0);
		wire_put_count(&body, 1);
		wire_put_i16(&body, KAPI_METADATA);
		wire_put_i16(&body, 0);
		wire_put_i16(&body, 13);
		wire_put_no_tags(&body);
		wire_put_i32(&body, 0);
		wire_put_no_tags(&body);
	} else {
		wire_put_i32(&body, (int32_t)size);
	}
	answer(p, q, &body);
}

static bool has_session(const struct peer *p)
{
	int ms = p->node->session_ms;

	return p->session.mono_start_ns &&
	       (!ms || clock_now(&p->session) < ms * NS_PER_MS);
}

static void serve(struct peer *p)
{
	struct strbuf body = STRBUF_INIT;
	struct wire_request q;
	bool ok = true;

	while (ok && read_request(p, &q, &body)) {
		if (p->node->mechanism && q.api == KAPI_SASL_HANDSHAKE)
			ok = answer_handshake(p, &q, &body) && log_in(p);
		else if (p->node->mechanism && !has_session(p))
			ok = false;
		else
			answer_usual(p, &q, body.len);
	}
	strbuf_release(&body);
}

static SSL_CTX *server_context(const struct secure_node *n)
{
	SSL_CTX *ctx = SSL_CTX_new(TLS_server_method());
	char *path = xasprintf(SECURITY_FOLDER "%s", n->certificate);

	ck_assert_int_eq(SSL_CTX_use_certificate_chain_file(ctx, path), 1);
	ck_assert_int_eq(SSL_CTX_use_PrivateKey_file(ctx, path, SSL_FILETYPE_PEM), 1);
	if (n->is_tls12)
		ck_assert_int_eq(SSL_CTX_set_max_proto_version(ctx, TLS1_2_VERSION), 1);
	if (n->wants_certificate) {
		SSL_CTX_set_client_CA_list(
			ctx, SSL_load_client_CA_file(SECURITY_FOLDER "ca.pem"));
		ck_assert_int_eq(SSL_CTX_load_verify_locations(
					 ctx, SECURITY_FOLDER "ca.pem", NULL),
				 1);
		SSL_CTX_set_verify(ctx, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
				   NULL);
	}
	free(path);
	return ctx;
}

static void behave(int fd)
{
	struct peer p = {.fd = fd, .node = current};
	SSL_CTX *ctx = current->certificate ? server_context(current) : NULL;
	char byte;

	if (current->ends_early) {
		(void)recv(fd, &byte, 1, 0);
		SSL_CTX_free(ctx);
		return;
	}
	if (ctx) {
		p.ssl = SSL_new(ctx);
		ck_assert_int_eq(SSL_set_fd(p.ssl, fd), 1);
	}
	if (!ctx || SSL_accept(p.ssl) == 1) {
		current->n_logins += !current->mechanism;
		serve(&p);
	}
	strbuf_release(&p.first);
	SSL_free(p.ssl);
	SSL_CTX_free(ctx);
}

void secure_node_start(struct secure_node *n)
{
	current = n;
	node_start(&n->node, behave);
}

void secure_node_stop(struct secure_node *n)
{
	node_stop(&n->node);
}
