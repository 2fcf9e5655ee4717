#include "docker/streams.h"

#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/str.h"
#include "docker/call.h"

enum {
	PENDING_MAX = 8 * 1024 * 1024, /* bytes of one stream between two looks */
	SEEN = 512,                    /* twice what the engine can replay */
	STREAM_ANSWER_MS = 30 * 1000,  /* the engine sends a stream's headers at once */
};

struct engine_stream {
	int number;
	struct streams *owner;
	CURL *curl;
	bool is_open; /* headers of a 200 arrived, and were reported */
	bool has_headers;
	bool is_done;    /* curl is through with it */
	bool is_stopped; /* to be taken away */
	CURLcode code;   /* when done */
	long status;
	struct strbuf pending; /* came in, not yet looked at */
	char detail[CURL_ERROR_SIZE];
	struct clock since;
	const char *broken; /* why we gave up reading it, or NULL */
	void *arg;
	events_fn *on_events; /* one of the two */
	logs_fn *on_logs;
	struct json_split split;
	struct log_lines lines;
	int64_t tag;
};

struct streams {
	struct engine *en; /* for its address and its API version */
	CURLM *multi;
	struct tunnels *tunnels;
	struct engine_stream **items;
	size_t len;
	int last_number;
	int64_t answer_ms;
	/* Hashes of the last reported events: a reconnected stream repeats some. */
	uint64_t seen[SEEN];
	size_t seen_at;
};

struct streams *streams_new(const struct engine_where *where, struct err *e)
{
	struct engine *en = engine_open(where, e);
	struct streams *s;

	if (!en)
		return NULL;
	s = xcalloc(1, sizeof(*s));
	s->en = en;
	s->answer_ms = STREAM_ANSWER_MS;
	s->tunnels = tunnels_new(engine_where(en));
	s->multi = curl_multi_init();
	if (!s->multi)
		abort(); /* out of memory, like xcalloc() */
	return s;
}

static void engine_stream_free(struct engine_stream *st)
{
	(void)curl_multi_remove_handle(st->owner->multi, st->curl);
	curl_easy_cleanup(st->curl);
	strbuf_release(&st->pending);
	json_split_release(&st->split);
	log_lines_release(&st->lines);
	free(st);
}

void streams_set_timeout(struct streams *s, int64_t answer_ms)
{
	s->answer_ms = answer_ms;
}

void streams_free(struct streams *s)
{
	if (!s)
		return;
	for (size_t i = 0; i < s->len; i++)
		engine_stream_free(s->items[i]);
	(void)curl_multi_cleanup(s->multi);
	tunnels_free(s->tunnels);
	free(s->items);
	engine_close(s->en);
	free(s);
}

/* Only keeps the bytes: callbacks that may open and stop streams must not run inside curl. */
static size_t engine_stream_on_bytes(char *bytes, size_t size, size_t n, void *arg)
{
	struct engine_stream *st = arg;

	(void)size; /* always 1 */
	strbuf_add(&st->pending, bytes, n);
	if (st->pending.overflow)
		st->broken = "it sends faster than it can be read";
	return st->pending.overflow ? 0 : n;
}

// NOLINTNEXTLINE(readability-non-const-parameter): curl's signature
static size_t engine_stream_on_header(char *line, size_t size, size_t n, void *arg)
{
	struct engine_stream *st = arg;

	(void)size; /* always 1 */
	if (n <= 2 && line[0] == '\r') {
		(void)curl_easy_getinfo(st->curl, CURLINFO_RESPONSE_CODE, &st->status);
		st->has_headers = true;
	}
	return n;
}

/* Takes the call's path and query; the stream then runs by itself. */
static struct engine_stream *engine_stream_start(struct streams *s, struct call *c,
						 void *arg)
{
	// NOLINTNEXTLINE(bugprone-sizeof-expression): an array of pointers is meant
	struct engine_stream **slot = GROW(s->items, s->len);
	struct engine_stream *st = xcalloc(1, sizeof(*st));
	const struct engine_where *w = engine_where(s->en);
	SCOPED(text_free)
	char *url = xasprintf("%s/v%s%s%s", w->base, engine_api_version(s->en),
			      strbuf_text(&c->path), strbuf_text(&c->query));

	*slot = st;
	st->number = ++s->last_number;
	st->owner = s;
	st->arg = arg;
	clock_start(&st->since);
	strbuf_limit(&st->pending, PENDING_MAX);
	st->curl = curl_easy_init();
	if (!st->curl)
		abort(); /* out of memory, like xcalloc() */
	http_prepare(st->curl, w, s->tunnels);
	(void)curl_easy_setopt(st->curl, CURLOPT_URL, url);
	(void)curl_easy_setopt(st->curl, CURLOPT_ERRORBUFFER, st->detail);
	(void)curl_easy_setopt(st->curl, CURLOPT_WRITEFUNCTION, engine_stream_on_bytes);
	(void)curl_easy_setopt(st->curl, CURLOPT_WRITEDATA, st);
	(void)curl_easy_setopt(st->curl, CURLOPT_HEADERFUNCTION, engine_stream_on_header);
	(void)curl_easy_setopt(st->curl, CURLOPT_HEADERDATA, st);
	(void)curl_easy_setopt(st->curl, CURLOPT_PRIVATE, st);
	(void)curl_multi_add_handle(s->multi, st->curl);
	call_release(c);
	return st;
}

/* Of the data that identify an event, and of its receiver. */
static uint64_t fingerprint(const struct engine_stream *st, const struct engine_event *ev)
{
	const char *const texts[] = {ev->type, ev->action, ev->id, ev->container};
	uint64_t h = hash_number(HASH_START, (uint64_t)ev->time_ns ^ (uintptr_t)st->arg);

	for (size_t i = 0; i < ARRAY_LEN(texts); i++)
		h = hash_bytes(h, texts[i], strlen(texts[i]) + 1);
	return h;
}

static bool seen_before(struct streams *s, uint64_t print)
{
	for (size_t i = 0; i < SEEN; i++)
		if (s->seen[i] == print)
			return true;
	s->seen[s->seen_at] = print;
	s->seen_at = (s->seen_at + 1) % SEEN;
	return false;
}

/* 0: there is none, or it is out of range. */
static int64_t read_time(const json_t *o)
{
	int64_t ns = js_int(o, "timeNano");

	return ns > 0 && ns <= 2 * SPAN_MOST ? ns : 0;
}

void event_read(const json_t *o, struct engine_event *out)
{
	const json_t *actor = js_at(o, "Actor"), *with = js_at(actor, "Attributes");
	int64_t code;

	*out = (struct engine_event){.type = js_text(o, "Type"),
				     .action = js_text(o, "Action"),
				     .id = js_text(actor, "ID"),
				     .name = js_text(with, "name"),
				     .container = js_text(with, "container"),
				     .time_ns = read_time(o),
				     .exit_code = -1,
				     .signal = js_text(with, "signal")};
	if (strcmp(out->type, "container") == 0)
		out->container = out->id;
	if (strcmp(out->action, "die") == 0 &&
	    str_to_int(js_text(with, "exitCode"), &code))
		out->exit_code = (int)code;
}

static void on_event_text(void *arg, const char *text, size_t n)
{
	struct engine_stream *st = arg;
	json_t *o = json_loadb(text, n, 0, NULL);
	struct engine_event ev;

	if (st->is_stopped || !o) { /* an object that is no JSON: the next one may be */
		json_decref(o);
		return;
	}
	event_read(o, &ev);
	if (!seen_before(st->owner, fingerprint(st, &ev)))
		st->on_events(st->arg,
			      &(struct events_news){.news = STREAM_ITEM, .event = &ev});
	json_decref(o);
}

int streams_events(struct streams *s, const struct events_filter *f, events_fn *fn,
		   void *arg)
{
	struct call c = CALL("GET");
	json_t *filters = json_object();
	char since[INSTANT_MAX];
	struct engine_stream *st;

	call_path(&c, "/events", "", "");
	if (f) {
		js_put_texts(filters, "type", &f->types);
		if (f->since_wall_ns > 0)
			call_query(&c, "since", instant_query(since, f->since_wall_ns));
	}
	call_filters(&c, filters);
	st = engine_stream_start(s, &c, arg);
	st->on_events = fn;
	json_split_init(&st->split);
	return st->number;
}

static void on_log_line(void *arg, const struct container_log_line *line)
{
	struct engine_stream *st = arg;

	if (!st->is_stopped)
		st->on_logs(st->arg, &(struct logs_news){.news = STREAM_ITEM,
							 .tag = st->tag,
							 .line = line});
}

int streams_logs(struct streams *s, const char *container, int64_t tag,
		 int64_t since_wall_ns, logs_fn *fn, void *arg)
{
	struct call c = CALL("GET");
	struct engine_stream *st;

	call_logs(&c, container, 0, since_wall_ns);
	call_query(&c, "follow", "1");
	st = engine_stream_start(s, &c, arg);
	st->on_logs = fn;
	st->tag = tag;
	log_lines_init(&st->lines, since_wall_ns, on_log_line, st);
	return st->number;
}

void streams_stop(struct streams *s, int stream)
{
	for (size_t i = 0; i < s->len; i++)
		if (s->items[i]->number == stream)
			s->items[i]->is_stopped = true;
}

static void engine_stream_notify(struct engine_stream *st, enum stream_news news,
				 const char *why)
{
	if (st->is_stopped)
		return;
	if (st->on_events)
		st->on_events(st->arg, &(struct events_news){.news = news, .why = why});
	else if (st->on_logs)
		st->on_logs(st->arg, &(struct logs_news){
					     .news = news, .tag = st->tag, .why = why});
}

/* Passes on what came in; the body of a refusal stays in `pending` for the error's text. */
static void engine_stream_dispatch(struct engine_stream *st)
{
	int rc;

	if (!st->has_headers && !st->is_done &&
	    clock_now(&st->since) > st->owner->answer_ms * NS_PER_MS)
		st->broken = "it does not answer; is it stuck, or its host?";
	if (!st->is_open && st->has_headers && st->status == 200) {
		st->is_open = true;
		engine_stream_notify(st, STREAM_OPENED, NULL);
	}
	if (!st->is_open || st->is_stopped || st->pending.len == 0)
		return;
	if (st->on_events)
		rc = json_split_feed(&st->split, st->pending.buf, st->pending.len,
				     on_event_text, st);
	else
		rc = log_lines_feed(&st->lines, st->pending.buf, st->pending.len);
	if (rc < 0)
		st->broken = "what it sends makes no sense";
	strbuf_clear(&st->pending);
}

static void engine_stream_notify_failure(struct engine_stream *st)
{
	const struct engine_where *w = engine_where(st->owner->en);
	const char *what = st->on_events ? "the stream of events" : "a stream of logs";
	struct err e = {0};
	SCOPED(text_free) char *text = NULL;

	if (st->broken)
		(void)err_set(&e, CODE_ENGINE_GARBLED,
			      "%s of the Docker daemon at %s: %s", what, w->url,
			      st->broken);
	else if (st->code != CURLE_OK)
		(void)http_failure(&(struct http_broken){.curl = st->curl,
							 .code = st->code,
							 .where = w,
							 .tunnels = st->owner->tunnels,
							 .what = what,
							 .detail = st->detail},
				   &e);
	else {
		text = call_message(&st->pending);
		(void)err_set(&e, CODE_ENGINE_REFUSED, "Docker daemon: %s: %ld %s", what,
			      st->status, text);
	}
	engine_stream_notify(st, STREAM_FAILED, e.msg);
}

static void engine_stream_finish(struct engine_stream *st)
{
	bool ended = st->is_done && st->code == CURLE_OK && st->is_open && !st->broken;

	if (!st->is_done && !st->broken)
		return;
	if (ended && st->on_logs)
		log_lines_end(&st->lines);
	if (ended)
		engine_stream_notify(st, STREAM_ENDED, NULL);
	else
		engine_stream_notify_failure(st);
	st->is_stopped = true;
}

static void collect_done(struct streams *s)
{
	const CURLMsg *m;
	int left;

	while ((m = curl_multi_info_read(s->multi, &left))) {
		struct engine_stream *st = NULL;

		if (m->msg != CURLMSG_DONE)
			continue;
		(void)curl_easy_getinfo(m->easy_handle, CURLINFO_PRIVATE, (void *)&st);
		st->is_done = true;
		st->code = m->data.result;
	}
}

static void reap(struct streams *s)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->len; i++) {
		if (s->items[i]->is_stopped)
			engine_stream_free(s->items[i]);
		else
			s->items[kept++] = s->items[i];
	}
	while (s->len > kept) /* GROW() requires the length that it made */
		s->items[--s->len] = NULL;
}

/* Lets curl work, then reports what arrived. Streams opened by a callback wait for the next time. */
static CURLMcode pump(struct streams *s)
{
	size_t now = s->len;
	CURLMcode code;
	int running;

	code = curl_multi_perform(s->multi, &running);
	collect_done(s);
	for (size_t i = 0; i < now; i++) {
		engine_stream_dispatch(s->items[i]);
		engine_stream_finish(s->items[i]);
	}
	reap(s);
	return code;
}

int streams_run_once(struct streams *s, int timeout_ms, struct err *e)
{
	CURLMcode code = curl_multi_poll(s->multi, NULL, 0, timeout_ms, NULL);

	if (code == CURLM_OK)
		code = pump(s);
	if (code != CURLM_OK)
		return err_set(e, CODE_ENGINE_GONE,
			       "cannot wait for the Docker daemon: %s",
			       curl_multi_strerror(code));
	return (int)s->len;
}
