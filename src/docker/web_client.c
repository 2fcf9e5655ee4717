#include "docker/web_client.h"

#include <curl/curl.h>
#include <poll.h>
#include <sys/socket.h>

#include "base/mem.h"
#include "docker/http.h"

#include <strings.h>

struct web_client {
	CURLM *multi; /* has the connections; used with short waits */
	CURL *curl;
	struct strbuf content;
	/* the one that is under way */
	const struct web_request *request;
	bool is_cut; /* the response is longer than what is kept */
};

struct web_client *web_client_new(void)
{
	struct web_client *c = xcalloc(1, sizeof(*c));

	http_init_curl();
	c->multi = curl_multi_init();
	c->curl = curl_easy_init();
	if (!c->multi || !c->curl)
		abort(); /* out of memory, like xcalloc() */
	return c;
}

void web_client_free(struct web_client *c)
{
	if (!c)
		return;
	curl_easy_cleanup(c->curl);
	(void)curl_multi_cleanup(c->multi); /* nothing is under way */
	strbuf_release(&c->content);
	free(c);
}

static size_t web_client_on_content(char *bytes, size_t size, size_t n, void *arg)
{
	struct web_client *c = arg;
	size_t room = WEB_CONTENT_MAX - c->content.len;

	(void)size; /* always 1 */
	if (c->request->on_content) {
		c->request->on_content(c->request->content_arg, bytes, n);
		return n;
	}
	c->is_cut = n > room;
	strbuf_add(&c->content, bytes, c->is_cut ? room : n);
	return c->is_cut ? 0 : n;
}

/* JSON, or a form as `curl --data` sends it. */
static const char *web_content_type(const char *body)
{
	const char *text = body + strspn(body, " \t\r\n");

	return *text == '{' || *text == '['
		       ? "Content-Type: application/json"
		       : "Content-Type: application/x-www-form-urlencoded";
}

/* Methods that have content get a length, be it 0: servers may insist on one. */
static void web_client_set_method(CURL *curl, const struct web_request *q)
{
	bool has_content = q->body || strncmp(q->method, "P", 1) == 0;

	if (strcmp(q->method, "HEAD") == 0)
		(void)curl_easy_setopt(curl, CURLOPT_NOBODY, 1L);
	else
		(void)curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, q->method);
	if (!has_content || strcmp(q->method, "HEAD") == 0)
		return;
	(void)curl_easy_setopt(curl, CURLOPT_POSTFIELDS, q->body ? q->body : "");
	(void)curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE,
			       q->body ? (long)strlen(q->body) : 0L);
}

static struct curl_slist *web_client_set_headers(CURL *curl, const struct web_request *q)
{
	/* curl would wait a second for "100 Continue" before it sends larger contents. */
	struct curl_slist *headers = curl_slist_append(NULL, "Expect:");
	static const char no_type[] = "Content-Type:";
	bool has_type = false;

	for (size_t i = 0; q->headers && i < q->headers->len; i++) {
		has_type |= strncasecmp(q->headers->items[i], no_type, strlen(no_type)) ==
			    0;
		headers = curl_slist_append(headers, q->headers->items[i]);
	}
	if (!has_type)
		headers = curl_slist_append(headers, q->body ? web_content_type(q->body)
							     : no_type);
	if (q->header)
		headers = curl_slist_append(headers, q->header);
	(void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
	return headers;
}

/* The URL's name stays in the header Host, and in what TLS verifies. */
static struct curl_slist *web_client_set_route(CURL *curl, const struct web_request *q)
{
	char *to = q->via ? xasprintf("::%s", q->via) : NULL;
	struct curl_slist *routes = to ? curl_slist_append(NULL, to) : NULL;

	free(to);
	(void)curl_easy_setopt(curl, CURLOPT_CONNECT_TO, routes);
	return routes;
}

/* A libcurl before 7.77 takes no certificates from memory, and trusts those of this machine. */
static void web_client_set_trust(UNUSED CURL *curl, UNUSED const char *ca_pem)
{
#if LIBCURL_VERSION_NUM >= 0x074d00
	char *copy = xstrdup(ca_pem);
	struct curl_blob blob = {
		.data = copy, .len = strlen(copy), .flags = CURL_BLOB_COPY};

	(void)curl_easy_setopt(curl, CURLOPT_CAINFO_BLOB, &blob);
	(void)curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
	free(copy);
#endif
}

static void web_client_set_options(struct web_client *c, const struct web_request *q)
{
	long ms = (long)(q->timeout_ns / NS_PER_MS);

	(void)curl_easy_setopt(c->curl, CURLOPT_NOSIGNAL, 1L);
	(void)curl_easy_setopt(c->curl, CURLOPT_URL, q->url);
	(void)curl_easy_setopt(c->curl, CURLOPT_NOPROXY, "*");
	(void)curl_easy_setopt(c->curl, CURLOPT_USERAGENT, "kchaos");
	(void)curl_easy_setopt(c->curl, CURLOPT_HTTP_VERSION,
			       (long)CURL_HTTP_VERSION_1_1);
	(void)curl_easy_setopt(c->curl, CURLOPT_TIMEOUT_MS, ms > 0 ? ms : 1L);
	(void)curl_easy_setopt(c->curl, CURLOPT_WRITEFUNCTION, web_client_on_content);
	(void)curl_easy_setopt(c->curl, CURLOPT_WRITEDATA, c);
	(void)curl_easy_setopt(c->curl, CURLOPT_FRESH_CONNECT, (long)q->is_sent_once);
	(void)curl_easy_setopt(c->curl, CURLOPT_FORBID_REUSE, (long)q->is_sent_once);
	if (q->ca_pem)
		web_client_set_trust(c->curl, q->ca_pem);
	else if (strncasecmp(q->url, "https:", strlen("https:")) == 0)
		http_trust_system(c->curl);
}

static enum web_outcome web_outcome_of(CURLcode code)
{
	if (code == CURLE_OK)
		return WEB_ANSWERED;
	if (code == CURLE_OPERATION_TIMEDOUT)
		return WEB_TIMED_OUT;
	if (code == CURLE_COULDNT_RESOLVE_HOST)
		return WEB_UNRESOLVED;
	if (code == CURLE_COULDNT_CONNECT)
		return WEB_NOT_CONNECTED;
	if (code == CURLE_SSL_CONNECT_ERROR || code == CURLE_PEER_FAILED_VERIFICATION)
		return WEB_TLS_FAILED;
	if (code == CURLE_UNSUPPORTED_PROTOCOL || code == CURLE_WEIRD_SERVER_REPLY ||
	    code == CURLE_BAD_CONTENT_ENCODING)
		return WEB_GARBLED;
	return WEB_LOST;
}

/* Waits for the end of the transfer. */
static enum web_outcome web_client_wait(struct web_client *c, const struct web_request *q)
{
	for (;;) {
		const CURLMsg *m;
		int running, left;

		(void)curl_multi_perform(c->multi, &running);
		while ((m = curl_multi_info_read(c->multi, &left)))
			if (m->msg == CURLMSG_DONE)
				return c->is_cut ? WEB_ANSWERED
						 : web_outcome_of(m->data.result);
		if (q->must_end && q->must_end(q->arg))
			return WEB_ENDED;
		(void)curl_multi_poll(c->multi, NULL, 0, WEB_GLANCE_MS, NULL);
	}
}

struct web_response web_client_request(struct web_client *c, const struct web_request *q)
{
	struct web_response r = {.content = &c->content};
	struct curl_slist *headers, *routes;
	long status = 0;

	strbuf_clear(&c->content);
	c->is_cut = false;
	c->request = q;
	curl_easy_reset(c->curl); /* options go, connections stay */
	web_client_set_options(c, q);
	web_client_set_method(c->curl, q);
	headers = web_client_set_headers(c->curl, q);
	routes = web_client_set_route(c->curl, q);
	(void)curl_multi_add_handle(c->multi, c->curl);
	r.outcome = web_client_wait(c, q);
	(void)curl_easy_getinfo(c->curl, CURLINFO_RESPONSE_CODE, &status);
	r.status = (int)status;
	(void)curl_multi_remove_handle(c->multi, c->curl);
	curl_easy_reset(c->curl); /* it no longer has the lists */
	curl_slist_free_all(headers);
	curl_slist_free_all(routes);
	return r;
}

static bool web_client_is_dropped(const struct web_client *c, int within_ms)
{
	struct pollfd p = {.fd = -1, .events = POLLIN};
	char byte;

	(void)curl_easy_getinfo(c->curl, CURLINFO_ACTIVESOCKET, &p.fd);
	return p.fd < 0 ||
	       (poll(&p, 1, within_ms) > 0 && recv(p.fd, &byte, 1, MSG_PEEK) <= 0);
}

static enum web_outcome web_port_try(const struct web_request *q, int hold_ms)
{
	struct web_client *c = web_client_new();
	struct curl_slist *routes = web_client_set_route(c->curl, q);
	enum web_outcome outcome;

	web_client_set_options(c, q);
	(void)curl_easy_setopt(c->curl, CURLOPT_CONNECT_ONLY, 1L);
	(void)curl_multi_add_handle(c->multi, c->curl);
	outcome = web_client_wait(c, q);
	if (hold_ms && web_client_is_dropped(c, hold_ms))
		outcome = WEB_NOT_CONNECTED;
	(void)curl_multi_remove_handle(c->multi, c->curl);
	web_client_free(c);
	curl_slist_free_all(routes);
	return outcome;
}

bool web_port_is_closed(const struct web_request *q)
{
	return web_port_try(q, 0) == WEB_NOT_CONNECTED;
}

bool web_port_stays_open(const struct web_request *q)
{
	enum { HOLD_MS = 300 };

	return web_port_try(q, HOLD_MS) == WEB_ANSWERED;
}
