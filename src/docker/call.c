#include "docker/call.h"

#include <inttypes.h>

#include "base/mem.h"

enum { ID_DIGITS = 64, ID_SHOWN = 12 };

void call_release(struct call *c)
{
	strbuf_release(&c->path);
	strbuf_release(&c->query);
	http_reply_release(&c->reply);
	strbuf_release(&c->target);
	json_decref(c->body);
	free(c->json);
	free(c->what);
	c->body = NULL;
	c->json = c->what = NULL;
}

void call_path(struct call *c, const char *before, const char *escaped, const char *after)
{
	strbuf_addstr(&c->path, before);
	http_escape(&c->path, escaped);
	strbuf_addstr(&c->path, after);
}

void call_query(struct call *c, const char *key, const char *value)
{
	strbuf_addf(&c->query, "%c%s=", c->query.len ? '&' : '?', key);
	http_escape(&c->query, value);
}

void call_query_int(struct call *c, const char *key, int64_t value)
{
	strbuf_addf(&c->query, "%c%s=%" PRId64, c->query.len ? '&' : '?', key, value);
}

void call_filters(struct call *c, json_t *take)
{
	char *text = json_object_size(take) ? json_dumps(take, JSON_COMPACT) : NULL;

	if (text)
		call_query(c, "filters", text);
	free(text);
	json_decref(take);
}

void call_filter_labels(struct call *c, const struct text_list *labels)
{
	json_t *o = json_object();

	if (labels)
		js_put_texts(o, "label", labels);
	call_filters(c, o);
}

bool call_ok(const struct call *c)
{
	return c->reply.status >= 200 && c->reply.status < 300;
}

static bool is_hex(char c)
{
	return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
}

/* An id has 64 digits; `docker ps` shows the first 12. */
static void shorten_ids(char *text)
{
	char *to = text;

	while (*text) {
		size_t digits = 0;

		while (is_hex(text[digits]))
			digits++;
		size_t take = digits ? digits : 1;

		memmove(to, text, digits == ID_DIGITS ? ID_SHOWN : take);
		to += digits == ID_DIGITS ? ID_SHOWN : take;
		text += take;
	}
	*to = '\0';
}

/* The engine passes on what other programs wrote, line ends and all. */
static void join_lines(char *text)
{
	char *to = text;

	for (; *text; text++) {
		if (*text != '\n' && *text != '\r')
			*to++ = *text;
		else if (text[1] != ':' && text[1] != '\n')
			*to++ = ' ';
	}
	*to = '\0';
}

char *call_message(const struct strbuf *body)
{
	json_t *o = json_loadb(strbuf_text(body), body->len, 0, NULL);
	const char *message = js_text(o, "message");
	char *text = xstrdup(*message ? message : strbuf_text(body));
	size_t n = strlen(text);

	while (n > 0 && (text[n - 1] == '\n' || text[n - 1] == ' '))
		text[--n] = '\0';
	json_decref(o);
	join_lines(text);
	shorten_ids(text);
	return text;
}

char *call_what(const struct call *c)
{
	char *text = xasprintf("%s %s", c->method, strbuf_text(&c->path));

	shorten_ids(text);
	return text;
}

/* Compared by its address, because an engine could send any text that stood here. */
const char call_never_gone[] = "";

bool call_gone(const struct call *c, const char *words)
{
	char *text;
	bool is_gone;

	if (c->reply.status != 404 || words == NEVER_GONE)
		return false;
	text = call_message(&c->reply.body);
	is_gone = words ? strcasestr(text, words) != NULL
			: strcasestr(text, "page not found") == NULL;
	free(text);
	return is_gone;
}

int call_refused(const struct call *c, struct err *e)
{
	char *text = call_message(&c->reply.body), *what = call_what(c);

	(void)err_set(e, CODE_ENGINE_REFUSED, "Docker daemon: %s: %ld %s", what,
		      c->reply.status, text);
	free(text);
	free(what);
	return -1;
}

enum engine_result call_result(struct engine *en, struct call *c, const char *gone_words,
			       struct err *e)
{
	if (call_run(en, c, e) < 0)
		return ENGINE_FAILED;
	if (call_ok(c))
		return ENGINE_DONE;
	if (c->reply.status == 304 && strcmp(c->method, "GET") != 0)
		return ENGINE_ALREADY;
	if (call_gone(c, gone_words))
		return ENGINE_GONE;
	(void)call_refused(c, e);
	return ENGINE_FAILED;
}

enum engine_result call_act(struct engine *en, struct call *c, const char *gone_words,
			    struct err *e)
{
	enum engine_result result = call_result(en, c, gone_words, e);

	call_release(c);
	return result;
}

enum engine_result call_json(struct engine *en, struct call *c, const char *gone_words,
			     json_t **out, struct err *e)
{
	enum engine_result result = call_result(en, c, gone_words, e);
	const struct strbuf *body = &c->reply.body;

	*out = result == ENGINE_DONE ? js_parse(strbuf_text(body), body->len, e) : NULL;
	if (result == ENGINE_DONE && !*out) {
		char *what = call_what(c);

		(void)err_wrap(e, "%s", what);
		free(what);
		result = ENGINE_FAILED;
	}
	call_release(c);
	return result;
}

enum engine_result call_get(struct engine *en, const char *before, const char *name,
			    const char *after, const char *gone_words, json_t **out,
			    struct err *e)
{
	struct call c = CALL("GET");

	call_path(&c, before, name, after);
	return call_json(en, &c, gone_words, out, e);
}

int call_list(struct engine *en, const char *path, const char *label, json_t **out,
	      struct err *e)
{
	struct call c = CALL("GET");
	struct text_list labels = {0};

	call_path(&c, path, "", "");
	if (label)
		text_list_add(&labels, label);
	call_filter_labels(&c, &labels);
	text_list_release(&labels);
	return call_json(en, &c, NEVER_GONE, out, e) == ENGINE_DONE ? 0 : -1;
}

/* ---- a transfer that the caller drives ---- */

void transfer_begin(struct transfer *t, struct engine *en, struct call *c)
{
	*t = (struct transfer){.http = http_new(engine_where(en)),
			       .multi = curl_multi_init()};
	if (!t->multi)
		abort(); /* out of memory, like xcalloc() */
	call_prepare(en, c);
	t->curl = http_begin(t->http, &c->req, &c->reply);
	/* The caller limits the time: only it can distinguish a slow reader from a silent engine. */
	(void)curl_easy_setopt(t->curl, CURLOPT_TIMEOUT_MS, 0L);
	(void)curl_multi_add_handle(t->multi, t->curl);
}

bool transfer_run(struct transfer *t)
{
	const CURLMsg *m;
	int left;

	(void)curl_multi_perform(t->multi, &left);
	while ((m = curl_multi_info_read(t->multi, &left)))
		if (m->msg == CURLMSG_DONE) {
			t->is_over = true;
			t->code = m->data.result;
		}
	return !t->is_over;
}

void transfer_wait(struct transfer *t, int timeout_ms)
{
	(void)curl_multi_poll(t->multi, NULL, 0, timeout_ms, NULL);
}

void transfer_end(struct transfer *t)
{
	(void)curl_multi_remove_handle(t->multi, t->curl);
	(void)curl_multi_cleanup(
		t->multi); /* has the connection, which http's tunnel is */
	http_free(t->http);
}

void call_logs(struct call *c, const char *container, int64_t tail, int64_t since_wall_ns)
{
	char since[INSTANT_MAX];

	call_path(c, "/containers/", container, "/logs");
	call_query(c, "stdout", "1");
	call_query(c, "stderr", "1");
	call_query(c, "timestamps", "1");
	if (tail > 0)
		call_query_int(c, "tail", tail);
	if (since_wall_ns > 0)
		call_query(c, "since", instant_query(since, since_wall_ns));
}
