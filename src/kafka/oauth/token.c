#include "kafka/oauth/token.h"

#include "base/base64.h"
#include "base/child.h"
#include "base/file.h"
#include "base/http_target.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/strbuf.h"
#include "base/utf8.h"
#include "docker/json.h"
#include "docker/web_client.h"
#include "kafka/security/oauth_config.h"

#include <ctype.h>

#define ENDPOINT_TIMEOUT_NS (10 * NS_PER_S)
#define COMMAND_TIMEOUT_NS  (30 * NS_PER_S)
#define BLANKS              " \t\r\n"

enum { LIFETIME_MAX_S = 24 * 3600 };

/* NULL: it is no JSON. The parser's message would quote the text. */
static json_t *oauth_parse_json(const char *text, size_t len)
{
	struct err ignored = {0};

	return js_parse(text, len, &ignored);
}

/* ---- the token in an answer ---- */

/* The "b64token" of RFC 6750. */
static size_t oauth_token_length(const char *text)
{
	size_t n = 0;

	while (isalnum((unsigned char)text[n]) || (text[n] && strchr("-._~+/", text[n])))
		n++;
	return n ? n + strspn(text + n, "=") : 0;
}

/* Seconds until the "exp" of a JWT. 0: it is none, or has expired. */
static int64_t oauth_jwt_lifetime(const struct oauth_token *t)
{
	const char *dot = strchr(t->value, '.');
	int64_t now = t->age.wall_start_ns / NS_PER_S, expires;
	SCOPED(strbuf_wipe) struct strbuf claims = STRBUF_INIT;
	json_t *o;

	(void)base64_read(dot ? dot + 1 : "", &claims);
	o = oauth_parse_json(strbuf_text(&claims), claims.len);
	expires = js_int(o, "exp");
	json_decref(o);
	return expires > now ? expires - now : 0;
}

static bool oauth_token_keep(struct oauth_token *t, const char *text, int64_t seconds)
{
	size_t n;

	text += strspn(text, BLANKS);
	n = oauth_token_length(text);
	if (n == 0 || text[n + strspn(text + n, BLANKS)])
		return false;
	t->value = xstrndup(text, n);
	if (seconds <= 0)
		seconds = oauth_jwt_lifetime(t);
	t->lifetime_ns = (seconds < LIFETIME_MAX_S ? seconds : LIFETIME_MAX_S) * NS_PER_S;
	return true;
}

bool oauth_token_parse(struct oauth_token *token, const char *text, size_t len)
{
	size_t mark = utf8_mark_length(text, len);
	char *copy;
	json_t *o;
	bool is_token;

	if (len > OAUTH_ANSWER_MAX || memchr(text, '\0', len))
		return false;
	copy = xstrndup(text + mark, len - mark);
	o = oauth_parse_json(copy, len - mark);
	is_token = oauth_token_keep(token, o ? js_text(o, "access_token") : copy,
				    js_int(o, "expires_in"));
	json_decref(o);
	security_free_secret(copy);
	return is_token;
}

void oauth_token_release(struct oauth_token *token)
{
	security_free_secret(token->value);
	*token = (struct oauth_token){0};
}

/* ---- an endpoint ---- */

static void oauth_add_field(struct strbuf *form, const char *name, const char *value)
{
	if (!value)
		return;
	strbuf_addf(form, "%s%s=", form->len ? "&" : "", name);
	http_add_encoded(form, value);
}

static void oauth_add_authorization(struct strbuf *header, const struct oauth_config *c)
{
	void (*add)(struct strbuf *, const char *) = c->encodes_header ? http_add_encoded
								       : strbuf_addstr;
	SCOPED(strbuf_wipe) struct strbuf login = STRBUF_INIT;

	add(&login, c->client_id);
	strbuf_addch(&login, ':');
	add(&login, c->client_secret);
	strbuf_addstr(header, "Authorization: Basic ");
	base64_add(header, login.buf, login.len);
}

/* Only the codes of RFC 6749 are shown: other text may repeat the request. */
static const char *oauth_refusal_advice(const struct strbuf *content)
{
	static const struct {
		const char *code, *advice;
	} rows[] = {
		{"invalid_client", ", invalid_client: check the client's id and secret"},
		{"invalid_scope", ", invalid_scope: check the scope"},
		{"unauthorized_client",
		 ", unauthorized_client: check the client's secret, and allow it "
		 "the grant client_credentials"},
		{"unsupported_grant_type",
		 ", unsupported_grant_type: get the token with " OAUTH_COMMAND_KEY},
	};
	const char *advice = ": check the URL, and the client's id, secret and scope";
	json_t *o = oauth_parse_json(strbuf_text(content), content->len);

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (strcmp(js_text(o, "error"), rows[i].code) == 0)
			advice = rows[i].advice;
	json_decref(o);
	return advice;
}

static const char *oauth_outcome_text(enum web_outcome outcome)
{
	switch (outcome) {
	case WEB_TIMED_OUT: return "does not respond in time";
	case WEB_UNRESOLVED: return "has a host name that does not resolve";
	case WEB_NOT_CONNECTED: return "accepts no connection";
	case WEB_GARBLED: return "does not respond with HTTP";
	case WEB_ANSWERED:
	case WEB_ENDED:
	case WEB_TLS_FAILED:
	case WEB_LOST: break;
	}
	return "gave no complete response";
}

static int oauth_check_response(const struct web_response *r, struct err *e)
{
	if (r->outcome == WEB_TLS_FAILED)
		return err_set(
			e, CODE_TOKEN_REFUSED,
			"TLS with the token endpoint failed; if its certificate is "
			"from a private authority, name that by "
			"ssl.truststore.location in sasl.jaas.config, or by "
			"https.ca.location");
	if (r->outcome != WEB_ANSWERED)
		return err_set(e, CODE_TOKEN_UNAVAILABLE,
			       "the token endpoint %s; check " OAUTH_URL_KEY,
			       oauth_outcome_text(r->outcome));
	if (r->status == 429 || r->status >= 500)
		return err_set(
			e, CODE_TOKEN_UNAVAILABLE,
			"the token endpoint responds with HTTP status %d; try again later",
			r->status);
	if (r->status != 200)
		return err_set(e, CODE_TOKEN_REFUSED,
			       "the token endpoint responds with HTTP status %d%s",
			       r->status, oauth_refusal_advice(r->content));
	if (strbuf_text(r->content)[strspn(strbuf_text(r->content), BLANKS)] != '{')
		return err_set(
			e, CODE_TOKEN_REFUSED,
			"the token endpoint does not respond with JSON; check " OAUTH_URL_KEY);
	return 0;
}

static int oauth_ask_endpoint(const struct oauth_config *c, struct strbuf *answer,
			      struct err *e)
{
	struct strbuf form = STRBUF_INIT, header = STRBUF_INIT;
	struct web_client *web = web_client_new();
	struct web_request q = {.method = "POST",
				.url = c->url,
				.ca_pem = c->ca_pem,
				.timeout_ns = ENDPOINT_TIMEOUT_NS};
	struct web_response r;
	int rc;

	oauth_add_field(&form, "grant_type", "client_credentials");
	oauth_add_field(&form, "scope", c->scope);
	oauth_add_field(&form, "audience", c->audience);
	oauth_add_authorization(&header, c);
	q.body = form.buf;
	q.header = header.buf;
	r = web_client_request(web, &q);
	rc = oauth_check_response(&r, e);
	strbuf_add(answer, strbuf_text(r.content), r.content->len);
	strbuf_wipe(r.content);
	strbuf_wipe(&header);
	strbuf_release(&form);
	web_client_free(web);
	return rc;
}

/* ---- a command ---- */

static bool oauth_answer_is_too_long(void *arg)
{
	const struct strbuf *answer = arg;

	return answer->len > OAUTH_ANSWER_MAX;
}

/* It runs in the folder of the configuration. Its standard error is ours, so that it can say what
 * is wrong. */
static int oauth_ask_command(char *command, char *dir, struct strbuf *answer,
			     struct err *e)
{
	char shell[] = "/bin/sh", option[] = "-c",
	     script[] = "CDPATH= cd -- \"$1\" && eval \"$2\"";
	char *argv[] = {shell, option, script, shell, dir, command, NULL};
	struct child_result r = child_run(
		&(struct child_job){.argv = argv,
				    .out = {.text = answer, .most = OAUTH_ANSWER_MAX + 1},
				    .err.is_shown = true,
				    .timeout_ns = COMMAND_TIMEOUT_NS,
				    .is_cancelled = oauth_answer_is_too_long,
				    .arg = answer});

	if (r.ending == CHILD_NOT_STARTED)
		return err_set(e, CODE_NO_RESOURCE, "cannot run /bin/sh: %s",
			       ERRNO_TEXT(r.error));
	if (oauth_answer_is_too_long(answer))
		return 0; /* it is refused as no token */
	if (r.ending == CHILD_TIMED_OUT)
		return err_set(e, CODE_TOKEN_REFUSED,
			       OAUTH_COMMAND_KEY
			       " did not end within %d s; it cannot ask for input",
			       (int)(COMMAND_TIMEOUT_NS / NS_PER_S));
	return r.exit_code == 0 ? 0
				: err_set(e, CODE_TOKEN_REFUSED,
					  OAUTH_COMMAND_KEY
					  " failed with exit code %d; try it in a shell",
					  r.exit_code);
}

/* ---- the login ---- */

static int oauth_fetch(const struct oauth_config *c, char *dir, struct oauth_token *token,
		       struct err *e)
{
	SCOPED(strbuf_wipe) struct strbuf answer = STRBUF_INIT;
	int rc;

	oauth_token_release(token);
	clock_start(&token->age);
	if (c->command)
		rc = oauth_ask_command(c->command, dir, &answer, e);
	else if (c->file)
		rc = file_read(c->file, OAUTH_ANSWER_MAX, &answer, e);
	else
		rc = oauth_ask_endpoint(c, &answer, e);
	if (rc == 0 && !oauth_token_parse(token, strbuf_text(&answer), answer.len))
		rc = err_set(e, CODE_TOKEN_REFUSED,
			     "%s gives no token: expected are the token alone, or JSON "
			     "with access_token",
			     c->command ? OAUTH_COMMAND_KEY : OAUTH_URL_KEY);
	if (rc == 0)
		secret_add(token->value, NULL);
	return rc;
}

/* The client's first message of RFC 7628. */
static char *oauth_message_of(const struct oauth_token *token,
			      const struct pair_list *extensions)
{
	struct strbuf m = STRBUF_INIT;

	strbuf_addf(&m, "n,,\001auth=Bearer %s\001", token->value);
	for (size_t i = 0; i < extensions->len; i++)
		strbuf_addf(&m, "%s=%s\001", extensions->items[i].key,
			    extensions->items[i].value);
	strbuf_addch(&m, '\001');
	return strbuf_detach(&m);
}

int oauth_log_in(struct client_config *client, struct oauth_token *token, struct err *e)
{
	struct oauth_config config;
	int rc;

	if (!client_config_is_oauth(client))
		return 0;
	rc = oauth_config_read(client, &config, e);
	if (rc == 0 &&
	    (!token->value || clock_now(&token->age) >= token->lifetime_ns / 2))
		rc = oauth_fetch(&config, client->dir, token, e);
	if (rc == 0) {
		security_free_secret(client->oauth_message);
		client->oauth_message = oauth_message_of(token, &config.extensions);
	}
	oauth_config_release(&config);
	return rc;
}
