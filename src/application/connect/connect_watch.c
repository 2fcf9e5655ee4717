#include "application/connect/connect_watch.h"

#include "application/connect/rest_answers.h"
#include "base/http_target.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "docker/web_client.h"
#include "model/kafka/log_cause.h"
#include "runner/load/drivers/request_service.h"

#include <errno.h>
#include <pthread.h>

/* A worker logs each request. */
#define CONNECT_EVERY_NS   NS_PER_S
#define CONNECT_TIMEOUT_NS (2 * NS_PER_S)
#define CONNECT_GLANCE_NS  (50 * NS_PER_MS)

enum {
	HTTP_IS_OK = 200,
	HTTP_WANTS_LOGIN = 401,
	HTTP_IS_FORBIDDEN = 403,
	CAUSE_CHARS = 300
};

struct connect_worker {
	const struct node *node;
	struct request_service *address;
	atomic_bool was_reached;
};

struct connect_watch {
	const struct clock *clock;
	struct stream *stream;
	struct web_client *client;
	struct connect_worker *workers;
	size_t n_workers;
	/* The service that last had each HOST:PORT, which is the id of a worker. It stays when the worker is down. */
	struct pair_list services;
	pthread_t thread;
	bool has_thread;
	atomic_bool stop;
	/* The thread changes `known` under the lock. */
	pthread_mutex_t lock;
	struct connector_statuses known;
};

/* ---- requests ---- */

static bool connect_must_end(const void *watch)
{
	return atomic_load(&((const struct connect_watch *)watch)->stop);
}

/* The content, until the next request; NULL: there was no such answer. */
static const struct strbuf *worker_get(struct connect_watch *w,
				       struct connect_worker *worker, const char *path)
{
	const char *address = request_service_find(worker->address, CONNECT_TIMEOUT_NS);
	struct web_response r;
	char *url;

	if (!address)
		return NULL;
	url = xasprintf("http://%s%s", address, path);
	r = web_client_request(w->client,
			       &(struct web_request){.method = "GET",
						     .url = url,
						     .timeout_ns = CONNECT_TIMEOUT_NS,
						     .must_end = connect_must_end,
						     .arg = w});
	free(url);
	if (r.outcome != WEB_ANSWERED) {
		request_service_doubt(worker->address);
		return NULL;
	}
	/* A worker that is still starting responds with 404. */
	if (r.status == HTTP_IS_OK || r.status == HTTP_WANTS_LOGIN ||
	    r.status == HTTP_IS_FORBIDDEN)
		atomic_store(&worker->was_reached, true);
	return r.status == HTTP_IS_OK ? r.content : NULL;
}

/* Of /COLLECTION/NAME/config; "" without an answer. Caller frees. */
static char *worker_get_config(struct connect_watch *w, struct connect_worker *worker,
			       const char *collection, const char *name)
{
	SCOPED(strbuf_release) struct strbuf path = STRBUF_INIT;
	const struct strbuf *content;

	strbuf_addf(&path, "/%s/", collection);
	http_add_encoded(&path, name);
	strbuf_addstr(&path, "/config");
	content = worker_get(w, worker, strbuf_text(&path));
	return xstrdup(content ? strbuf_text(content) : "");
}

static void worker_explain_failure(struct connect_watch *w, struct connect_worker *worker,
				   struct connector_status *s)
{
	SCOPED(text_free)
	char *config = worker_get_config(w, worker, "connectors", s->name);
	char *plugin = rest_read_class(config), *trace = secret_mask_output(s->trace);
	SCOPED(text_free)
	char *definition = plugin ? worker_get_config(w, worker, "connector-plugins",
						      plugin)
				  : xstrdup("");

	rest_read_retries(config, definition, s);
	free(s->trace);
	s->trace = trace;
	free(plugin);
}

/* ---- changes ---- */

static bool connect_is_news(const struct connect_watch *w,
			    const struct connector_status *s)
{
	const struct connector_status *old = connector_statuses_find(&w->known, s->name);

	if (!old || old->state != s->state || old->workers.len != s->workers.len)
		return true;
	for (size_t i = 0; i < s->workers.len; i++)
		if (!text_list_has(&old->workers, s->workers.items[i]))
			return true;
	return false;
}

/* Takes the status. */
static void connect_record(struct connect_watch *w, struct connector_status *s,
			   int64_t at_ns)
{
	struct connector_status *old = connector_statuses_find(&w->known, s->name);
	struct event ev = EVENT(NOTE, at_ns);

	if (!old && w->known.len == CONNECTORS_MAX)
		return;
	secret_exempt(s->name);
	event_set_fact(&ev, connector_status_to_fact(s));
	stream_event(w->stream, &ev);
	event_release(&ev);
	(void)pthread_mutex_lock(&w->lock); /* fails on misuse only */
	if (old)
		connector_status_release(old);
	else
		old = GROW(w->known.at, w->known.len);
	*old = *s;
	old->since_ns = at_ns;
	(void)pthread_mutex_unlock(&w->lock);
	*s = (struct connector_status){.name = xstrdup(old->name)};
}

static void worker_note_ids(struct connect_watch *w, const struct connect_worker *worker)
{
	const struct text_list *hosts = request_service_hosts(worker->address);

	for (size_t i = 0; i < hosts->len; i++) {
		SCOPED(text_free)
		char *id = xasprintf("%s:%d", hosts->items[i],
				     worker->node->connect_port);

		pair_list_set(&w->services, id, worker->node->name);
	}
}

/* All workers of a group report the same connectors, so the first one that has a connector counts. */
static void connect_ask_worker(struct connect_watch *w, struct connect_worker *worker,
			       struct connector_statuses *now)
{
	const struct strbuf *answer = worker_get(w, worker, "/connectors?expand=status");
	int64_t at_ns = clock_now(w->clock);
	size_t from = now->len;

	worker_note_ids(w, worker);
	if (answer)
		(void)rest_read_statuses(strbuf_text(answer), answer->len, &w->services,
					 now);
	for (size_t i = from; i < now->len; i++) {
		if (!connect_is_news(w, &now->at[i]))
			continue;
		if (now->at[i].state == CONNECTOR_FAILED)
			worker_explain_failure(w, worker, &now->at[i]);
		connect_record(w, &now->at[i], at_ns);
	}
}

static void connect_look(struct connect_watch *w)
{
	SCOPED(connector_statuses_release) struct connector_statuses now = {0};
	int64_t at_ns = clock_now(w->clock);

	for (size_t i = 0; i < w->n_workers; i++)
		connect_ask_worker(w, &w->workers[i], &now);
	for (size_t i = 0; i < w->known.len && !connect_must_end(w); i++) {
		const struct connector_status *old = &w->known.at[i];
		struct connector_status gone = {.is_sink = old->is_sink};

		if (old->state == CONNECTOR_UNKNOWN ||
		    connector_statuses_find(&now, old->name))
			continue;
		gone.name = xstrdup(old->name);
		connect_record(w, &gone, at_ns);
		connector_status_release(&gone);
	}
}

static void *connect_run(void *arg)
{
	struct connect_watch *w = arg;

	for (int64_t due_ns = 0; !connect_must_end(w);) {
		if (clock_now(w->clock) >= due_ns) {
			connect_look(w);
			due_ns = clock_now(w->clock) + CONNECT_EVERY_NS;
		}
		clock_sleep_until(w->clock, clock_now(w->clock) + CONNECT_GLANCE_NS);
	}
	return NULL;
}

/* ---- for the main thread ---- */

int connect_watch_start(const struct plan *plan, const struct topology *t,
			const struct clock *clock, struct record *record,
			struct connect_watch **out, struct err *e)
{
	struct connect_watch *w = xcalloc(1, sizeof(*w));

	(void)pthread_mutex_init(&w->lock, NULL); /* cannot fail with these attributes */
	for (const struct node *n = t->aux_services;
	     n && n < t->aux_services + t->n_aux_services; n++)
		if (connect_is_watched(plan, n))
			*GROW(w->workers, w->n_workers) = (struct connect_worker){
				.node = n,
				.address = request_service_new(t, n, n->connect_port,
							       &w->stop)};
	if (!w->n_workers) {
		connect_watch_stop(w);
		return 0;
	}
	*out = w;
	w->clock = clock;
	w->client = web_client_new();
	w->stream = record_stream(record, "connect.jsonl", e);
	if (!w->stream)
		return -1;
	errno = pthread_create(&w->thread, NULL, connect_run, w);
	w->has_thread = errno == 0;
	return w->has_thread
		       ? 0
		       : err_set_errno(e, CODE_NO_RESOURCE, "cannot watch Kafka Connect");
}

void connect_watch_stop(struct connect_watch *w)
{
	if (!w)
		return;
	atomic_store(&w->stop, true);
	if (w->has_thread)
		(void)pthread_join(w->thread,
				   NULL); /* each of its waits looks at `stop` */
	for (size_t i = 0; i < w->n_workers; i++)
		request_service_free(w->workers[i].address);
	web_client_free(w->client);
	connector_statuses_release(&w->known);
	pair_list_release(&w->services);
	(void)pthread_mutex_destroy(&w->lock);
	free(w->workers);
	free(w);
}

bool connect_watch_has_reached(struct connect_watch *w, const struct node *worker)
{
	for (size_t i = 0; w && i < w->n_workers; i++)
		if (w->workers[i].node == worker)
			return atomic_load(&w->workers[i].was_reached);
	return false;
}

static void connect_describe(const struct connector_status *s, struct strbuf *out)
{
	SCOPED(text_free)
	char *cause = s->trace ? log_last_error(s->trace, CAUSE_CHARS) : NULL;

	strbuf_addstr(out, "connector ");
	utf8_add_escaped(out, s->name, CONNECT_NAME_MAX);
	if (cause)
		strbuf_addf(out, " (%s)", cause);
}

bool connect_watch_find(struct connect_watch *w, connector_test *is, struct strbuf *out)
{
	bool is_found = false;

	if (!w)
		return false;
	(void)pthread_mutex_lock(&w->lock);
	for (size_t i = 0; i < w->known.len && !is_found; i++) {
		is_found = is(&w->known.at[i], clock_now(w->clock));
		if (is_found)
			connect_describe(&w->known.at[i], out);
	}
	(void)pthread_mutex_unlock(&w->lock);
	return is_found;
}
