/*
 * From TCP to the first usual request: the TLS handshake, then SaslHandshake (which mechanism) and
 * SaslAuthenticate (its messages), as the protocol of the listener requires.
 */
#include "kafka/client/conn_parts.h"

#include "base/clock.h"
#include "base/mem.h"
#include "kafka/protocol/api_sasl.h"
#include "kafka/security/scram.h"
#include "model/cluster/topology.h"
#include "model/kafka/current_token.h"

#include <assert.h>
#include <errno.h>

/* Where the messages of a mechanism are; PLAIN and OAUTHBEARER have one, SCRAM two. */
struct kconn_login {
	int round; /* messages sent */
	struct scram scram;
	/* starts when a message is sent, so before the node's session */
	struct clock session;
	int64_t renew_at_ms; /* on that clock; 0: never */

	/* The request that waits for the login to be renewed. */
	bool is_renewing;
	enum kapi api;
	int version;
	struct strbuf body;
};

/* Reading certificates takes some ms: done before the connection is one of many in a loop. */
static void share_tls_settings(struct kconn *c, char *why, size_t cap)
{
	static const struct client_security nothing;

	if (!c->tls_settings && security_has_tls(c->protocol))
		c->tls_settings = tls_settings_get(c->security ? c->security : &nothing,
						   why, cap);
}

void kconn_secure(struct kconn *c, enum security_protocol protocol,
		  const char *server_name, const struct client_security *s)
{
	char why[96]; /* is found again, and reported, when the connection is opened */

	assert(c->state == KCONN_IDLE);
	kconn_secure_release(c);
	c->protocol = protocol;
	c->server_name = xstrdup_or_null(server_name);
	c->security = s;
	share_tls_settings(c, why, sizeof(why));
}

void node_conn_init(struct kconn *c, const struct topology *t, const struct node *n,
		    unsigned role, const char *client_id)
{
	bool is_broker = role == ROLE_BROKER;
	const struct address *at = is_broker ? &n->broker : &n->controller;

	kconn_init(c, at->host, (uint16_t)at->port, client_id);
	c->addresses = t->addresses;
	c->node = n->id;
	if (at->protocol != SECURITY_PLAINTEXT)
		kconn_secure(c, at->protocol, at->advertised_host,
			     is_broker ? &t->security : &t->controller_security);
}

void kconn_secure_close(struct kconn *c)
{
	tls_socket_free(c->tls);
	c->tls = NULL;
	if (c->login) {
		c->login->is_renewing = false;
		strbuf_release(&c->login->body);
	}
}

void kconn_secure_release(struct kconn *c)
{
	kconn_secure_close(c);
	tls_settings_put(c->tls_settings);
	c->tls_settings = NULL;
	if (c->login)
		scram_release(&c->login->scram);
	free(c->login);
	c->login = NULL;
	free(c->server_name);
	c->server_name = NULL;
}

/* ---- the login ---------------------------------------------------------------------------- */

/* 0: it is not SCRAM. */
static int scram_bits(const struct client_security *s)
{
	if (strcmp(s->mechanism, "SCRAM-SHA-256") == 0)
		return 256;
	return strcmp(s->mechanism, "SCRAM-SHA-512") == 0 ? 512 : 0;
}

/* Sends a message of the mechanism and wipes it. */
static enum kconn_event send_message(struct kconn *c, struct strbuf *message)
{
	struct strbuf body = STRBUF_INIT;
	enum kconn_event got;

	c->login->round++;
	clock_start(&c->login->session);
	sasl_authenticate_request(&body, message);
	got = kconn_start_request(c, KAPI_SASL_AUTHENTICATE, 1, &body);
	if (message->buf)
		mem_wipe(message->buf, message->cap);
	mem_wipe(body.buf, body.cap);
	strbuf_release(message);
	strbuf_release(&body);
	return got;
}

static enum kconn_event send_first_message(struct kconn *c)
{
	const struct client_security *s = c->security;
	struct strbuf message = STRBUF_INIT;

	if (s->oauth_message) {
		char *renewed = current_token_copy(NULL);

		strbuf_addstr(&message, renewed ? renewed : s->oauth_message);
		security_free_secret(renewed);
		return send_message(c, &message);
	}
	if (scram_bits(s)) {
		scram_begin(&c->login->scram, scram_bits(s), s->username, s->password,
			    NULL, &message);
		if (s->is_token)
			scram_add_extension(&c->login->scram, "tokenauth=true", &message);
		return send_message(c, &message);
	}
	strbuf_addch(&message, '\0');
	strbuf_addstr(&message, s->username);
	strbuf_addch(&message, '\0');
	strbuf_addstr(&message, s->password);
	return send_message(c, &message);
}

static bool has_credentials(const struct client_security *s)
{
	return s && s->mechanism && (s->oauth_message || (s->username && s->password));
}

static enum kconn_event start_login(struct kconn *c)
{
	struct strbuf body = STRBUF_INIT;
	enum kconn_event got;

	if (!security_has_sasl(c->protocol))
		return kconn_request_versions(c,
					      kapi_row(KAPI_API_VERSIONS)->max_version);
	if (!has_credentials(c->security))
		return kconn_fail(c, KCONN_LOGIN_REFUSED,
				  "the listener requires a user name, and none is set "
				  "(sasl.jaas.config)");
	if (!c->login)
		c->login = xcalloc(1, sizeof(*c->login));
	c->login->round = 0;
	sasl_handshake_request(&body, c->security->mechanism);
	got = kconn_start_request(c, KAPI_SASL_HANDSHAKE, 1, &body);
	strbuf_release(&body);
	return got;
}

static enum kconn_event after_handshake(struct kconn *c, struct wire_reader *r)
{
	struct sasl_handshake h;
	struct err e = {0};
	enum kconn_event got;

	if (sasl_handshake_decode(&h, r, &e) < 0)
		return kconn_fail(c, KCONN_GARBAGE, "%s", e.msg);
	if (h.error == KERR_NONE)
		got = send_first_message(c);
	else if (h.error == KERR_UNSUPPORTED_SASL_MECHANISM)
		got = kconn_fail(c, KCONN_LOGIN_REFUSED,
				 "the listener takes %.64s, and not %s", h.mechanisms,
				 c->security->mechanism);
	else if (h.error == KERR_ILLEGAL_SASL_STATE)
		got = kconn_fail(c, KCONN_LOGIN_REFUSED,
				 "the listener takes no user names: its protocol is %s",
				 c->tls ? "SSL" : "PLAINTEXT");
	else
		got = kconn_fail(c, KCONN_LOGIN_REFUSED, "authentication failed: %s",
				 KERR_TEXT(h.error));
	sasl_handshake_release(&h);
	return got;
}

bool kconn_login_is_due(const struct kconn *c)
{
	const struct kconn_login *l = c->login;

	return l && l->renew_at_ms > 0 &&
	       clock_now(&l->session) / NS_PER_MS >= l->renew_at_ms;
}

enum kconn_event kconn_renew_login(struct kconn *c, enum kapi api, int version,
				   const struct strbuf *body)
{
	struct kconn_login *l = c->login;

	l->is_renewing = true;
	l->api = api;
	l->version = version;
	strbuf_clear(&l->body);
	strbuf_add(&l->body, strbuf_text(body), body->len);
	return start_login(c);
}

bool kconn_is_renewing(const struct kconn *c)
{
	return c->login && c->login->is_renewing;
}

/* The last quarter is left for a request to reach the node. Kafka allows one renewal a second. */
static int64_t login_renewal_time(const struct kconn_login *l, int64_t session_ms)
{
	int64_t earliest = l->is_renewing ? clock_now(&l->session) / NS_PER_MS + 1001 : 0;
	int64_t at = session_ms - session_ms / 4;

	if (session_ms <= 0)
		return 0;
	return at > earliest ? at : earliest;
}

static enum kconn_event after_login(struct kconn *c, int64_t session_ms)
{
	struct kconn_login *l = c->login;

	l->renew_at_ms = login_renewal_time(l, session_ms);
	if (!l->is_renewing)
		return kconn_request_versions(c,
					      kapi_row(KAPI_API_VERSIONS)->max_version);
	l->is_renewing = false;
	return kconn_start_request(c, l->api, l->version, &l->body);
}

static enum kconn_event fail_oauth(struct kconn *c)
{
	return kconn_fail(
		c, KCONN_LOGIN_REFUSED,
		"the node refuses the token (OAUTHBEARER); its log says why: check "
		"issuer, audience, scope, expiry and extensions");
}

/* The mechanism's answer to message `round`. */
static enum kconn_event after_message(struct kconn *c, const struct sasl_answer *a)
{
	struct strbuf message = STRBUF_INIT;
	struct kconn_login *l = c->login;

	/* RFC 7628: a refusal comes as a challenge, without an error code. */
	if (c->security->oauth_message && a->len > 0)
		return fail_oauth(c);
	if (!scram_bits(c->security)) /* the others have one message only */
		return after_login(c, a->session_ms);
	if (l->round == 1) {
		if (scram_answer(&l->scram, a->bytes, a->len, &message))
			return send_message(c, &message);
		strbuf_release(&message);
		return kconn_fail(c, KCONN_GARBAGE,
				  "what the node says during authentication is not %s",
				  c->security->mechanism);
	}
	if (!scram_check(&l->scram, a->bytes, a->len))
		return kconn_fail(c, KCONN_LOGIN_REFUSED,
				  "the node does not know the password itself");
	return after_login(c, a->session_ms);
}

static enum kconn_event after_authenticate(struct kconn *c, struct wire_reader *r)
{
	struct sasl_answer a;
	struct err e = {0};
	enum kconn_event got;

	mem_wipe(c->out.buf, c->out.cap); /* the message may have been a password */
	if (sasl_authenticate_decode(&a, r, &e) < 0)
		return kconn_fail(c, KCONN_GARBAGE, "%s", e.msg);
	if (a.error == KERR_NONE)
		got = after_message(c, &a);
	else if (a.error == KERR_SASL_AUTHENTICATION_FAILED && c->security->oauth_message)
		got = fail_oauth(c);
	else if (a.error == KERR_SASL_AUTHENTICATION_FAILED && c->security->is_token)
		got = kconn_fail(c, KCONN_LOGIN_REFUSED,
				 "the delegation token is wrong or has expired (%s)",
				 c->security->mechanism);
	else if (a.error == KERR_SASL_AUTHENTICATION_FAILED)
		got = kconn_fail(c, KCONN_LOGIN_REFUSED,
				 "wrong user name or password (user '%.40s', %s)",
				 c->security->username, c->security->mechanism);
	else
		got = kconn_fail(c, KCONN_LOGIN_REFUSED, "authentication failed: %s",
				 KERR_TEXT(a.error));
	sasl_answer_release(&a);
	return got;
}

enum kconn_event kconn_log_in(struct kconn *c, struct wire_reader *r)
{
	return c->request.api == KAPI_SASL_HANDSHAKE ? after_handshake(c, r)
						     : after_authenticate(c, r);
}

/* ---- TLS ---------------------------------------------------------------------------------- */

bool kconn_is_shaking(const struct kconn *c)
{
	return c->tls && !tls_socket_is_open(c->tls);
}

enum kconn_event kconn_shake(struct kconn *c)
{
	switch (tls_socket_shake(c->tls)) {
	case TLS_OPEN: return start_login(c);
	case TLS_AGAIN: return KCONN_NOTHING;
	case TLS_REFUSED: return kconn_fail_ended(c, EPROTO);
	case TLS_LOST: return kconn_fail_ended(c, errno);
	}
	abort(); /* no such result */
}

enum kconn_event kconn_negotiate(struct kconn *c)
{
	char why[96];

	c->state = KCONN_NEGOTIATING;
	if (!security_has_tls(c->protocol))
		return start_login(c);
	share_tls_settings(c, why, sizeof(why));
	if (!c->tls_settings)
		return kconn_fail(c, KCONN_TLS_FAILED, "%s", why);
	c->tls = tls_socket_new(c->tls_settings, c->fd, c->server_name);
	return kconn_shake(c);
}
