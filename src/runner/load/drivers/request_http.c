/* request_http.c - an HTTP request to an application, such as a service of the Compose file. */
#include "base/http_target.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "docker/web_client.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/request.h"
#include "runner/load/drivers/request_service.h"

#include <arpa/inet.h>
#include <ctype.h>

struct request_http {
	struct web_client *web;
	struct request_service *service; /* NULL: the URL is used as typed */
	struct http_statuses served;
};

void request_http_open(struct request_client *a)
{
	int port = 0;
	const struct node *n = url_service(a->control->topology, a->plan->target, &port);

	a->http = xcalloc(1, sizeof(*a->http));
	a->http->web = web_client_new();
	(void)http_statuses_parse(a->plan->status, &a->http->served);
	if (n)
		a->http->service = request_service_new(a->control->topology, n, port,
						       &a->control->quit);
}

void request_http_close(struct request_client *a)
{
	if (!a->http)
		return;
	request_service_free(a->http->service);
	web_client_free(a->http->web);
	free(a->http);
}

/* ---- requests ---- */

static bool request_http_must_end(const void *arg)
{
	return request_must_end(arg);
}

static int http_error_of(enum web_outcome outcome)
{
	switch (outcome) {
	case WEB_TIMED_OUT: return CLIENT_ERR_TIMED_OUT;
	case WEB_UNRESOLVED: return CLIENT_ERR_RESOLVE;
	case WEB_TLS_FAILED: return CLIENT_ERR_SSL;
	case WEB_GARBLED: return CLIENT_ERR_BAD_MSG;
	case WEB_ANSWERED:
	case WEB_ENDED: return 0;
	case WEB_NOT_CONNECTED:
	case WEB_LOST: break;
	}
	return CLIENT_ERR_TRANSPORT;
}

bool request_has_text(const struct strbuf *content, const char *text)
{
	return !text || memmem(strbuf_text(content), content->len, text, strlen(text));
}

/* Masked before it is cut, because an application may echo a header. */
static void http_keep_refusal(struct request_client *a, const struct strbuf *content)
{
	enum { SHOWN_CHARS = 160 };
	SCOPED(text_free) char *text = secret_mask_output(strbuf_text(content));
	size_t len = 0;

	for (const char *c = text; *c; c++)
		if (!isspace((unsigned char)*c))
			text[len++] = *c;
		else if (len && c[1] && !isspace((unsigned char)c[1]))
			text[len++] = ' ';
	text[len] = '\0';
	strbuf_clear(&a->refusal);
	utf8_add_escaped(&a->refusal, text, SHOWN_CHARS);
}

/* The offset is the status. If the response is not the expected one, the status is the error, too. */
static void http_answer(const struct request_client *a, const struct web_response *r,
			struct request_result *out)
{
	const struct http_statuses *served = &a->http->served;
	bool ok = r->status >= served->first && r->status <= served->last &&
		  request_has_text(r->content, a->plan->contains);

	out->outcome = ok ? OUTCOME_ACKED : OUTCOME_REJECTED;
	out->error = ok ? 0 : r->status;
	out->offset = r->status;
}

/* Sends the request with its id. */
static struct web_response http_send(const struct request_client *a, struct web_request q)
{
	struct pair_list filled = request_headers(a);
	SCOPED(text_free) char *url = request_fill(a, a->plan->target);
	SCOPED(text_free) char *body = request_fill(a, a->plan->body);
	SCOPED(text_list_release) struct text_list headers = {0};

	for (size_t i = 0; i < filled.len; i++) {
		SCOPED(text_free)
		char *line = xasprintf("%s: %s", filled.items[i].key,
				       filled.items[i].value);

		text_list_add(&headers, line);
	}
	pair_list_release(&filled);
	q.url = url;
	q.body = body;
	q.headers = &headers;
	return web_client_request(a->http->web, &q);
}

static struct web_response http_try_port(struct request_client *a, struct web_request q)
{
	SCOPED(text_free) char *url = request_fill(a, a->plan->target);

	q.url = url;
	a->awaits_port = web_port_is_closed(&q);
	return (struct web_response){.outcome = WEB_NOT_CONNECTED};
}

void request_http(struct request_client *a, int64_t until_ns, struct request_result *out)
{
	struct request_http *h = a->http;
	struct web_request q = {.method = a->plan->method,
				.is_sent_once = a->ids.form != ID_NONE,
				.must_end = request_http_must_end,
				.arg = a};
	struct web_response r;

	if (h->service) {
		q.via = request_service_find(h->service,
					     until_ns - control_now(a->control));
		if (!q.via) {
			out->error = CLIENT_ERR_TRANSPORT;
			return;
		}
	}
	q.timeout_ns = until_ns - control_now(a->control);
	r = a->awaits_port ? http_try_port(a, q) : http_send(a, q);
	if (r.outcome == WEB_ANSWERED) {
		http_answer(a, &r, out);
		if (out->error || !a->plan->id_from ||
		    !assigned_id_take(strbuf_text(r.content), r.content->len,
				      a->plan->id_from, a->assigned_id))
			a->assigned_id[0] = '\0';
		if (out->error && !control_warmup_is_over(a->control))
			http_keep_refusal(a, r.content);
		return;
	}
	out->error = http_error_of(r.outcome);
	if (h->service)
		request_service_doubt(h->service);
}

/* ---- before the load starts ---- */

int request_http_check(const struct topology *t, const struct workload_plan *w,
		       struct err *e)
{
	struct http_target to = {{0}, 0};
	const struct node *n;

	if (http_target_parse(w->target, &to))
		return 0;
	n = topology_any_by_name(t, to.host);
	if (n && n->left_out)
		return err_set(e, CODE_NODE_UNKNOWN, "service '%s' is left out: %s",
			       n->name, n->left_out);
	if (!n && !http_host_is_known(to.host))
		return err_set(
			e, CODE_NODE_UNKNOWN,
			"'%s': no service of the Compose file is called '%s', and this machine does not know the name either",
			w->target, to.host);
	return n ? request_service_check(t, n, to.port, e) : 0;
}
