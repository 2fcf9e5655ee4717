#include "runner/observe/host_watch.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "runner/observe/host_availability.h"
#include "runner/observe/host_nodes.h"

#include <errno.h>
#include <pthread.h>

#define RETRY_NS   (500 * NS_PER_MS) /* interval between attempts to reach the daemon */
#define OPENING_NS (5 * NS_PER_S)    /* time limit for opening the event stream */
#define REPLAY_NS  (200 * NS_PER_MS) /* after reopening a stream: wait for missed events */
#define START_NS   (30 * NS_PER_S)

enum {
	TURN_MS = 100, /* interval for the other work of the loop */
	/* Long, because Docker does not answer for a container while it starts it. */
	INSPECT_MS = 15000,
	LAST_CALL_MS = 3000, /* after the request to stop */
};

struct host_watch {
	struct watching *all;    /* borrowed */
	const struct host *host; /* NULL: it is the only engine */
	struct ids ids;          /* of its nodes */
	struct engine_where where;
	int64_t begun_ns, logs_since_ns;
	struct host_heartbeat *pulse; /* the thread makes it, and ends it when it ends */
	pthread_t thread;
	bool is_running; /* the thread is to be joined */
	atomic_bool stop;

	pthread_mutex_t start_lock; /* of the next three */
	pthread_cond_t start_changed;
	enum { WATCH_STARTING, WATCH_STARTED, WATCH_FAILED } start;
	struct err start_error; /* the last one */

	struct host_availability silence;
	atomic_int_fast64_t removed_since_ns; /* all its nodes; NEVER: they are there */

	/* The rest is the thread's own. */
	struct streams *streams;
	struct host_nodes nodes;
	int events;           /* the event stream; 0: not subscribed */
	bool events_are_lost; /* it broke and has not been opened again */
	bool was_opened;      /* once */
	int64_t last_event_ns; /* events from this time on are requested; in the daemon's time */
	int64_t events_asked_ns, events_retry_ns;
	bool must_inspect;
	int64_t inspect_due_ns;
	bool was_silent; /* as of the last turn */
};

/* Reports the state of the start to host_watch_wait(). */
static void host_watch_set_start(struct host_watch *w, unsigned state,
				 const char *error /* or NULL */)
{
	(void)pthread_mutex_lock(&w->start_lock); /* fails on misuse only */
	if (w->start == WATCH_STARTING)
		w->start = state;
	w->start_error = (struct err){0};
	if (error)
		err_set(&w->start_error, CODE_NOT_READY, "%s", error);
	(void)pthread_cond_broadcast(&w->start_changed);
	(void)pthread_mutex_unlock(&w->start_lock);
}

static const char *host_name(const struct host_watch *w)
{
	return w->host ? w->host->name : "";
}

static void host_watch_publish(struct host_watch *w, const struct event *ev)
{
	stream_event(w->all->stream, ev);
	if (w->all->observer)
		observer_apply(w->all->observer, ev);
}

/* ---- the clock ---- */

static void host_watch_on_clock(void *arg, int64_t offset_ns, int64_t unsure_ns)
{
	struct host_watch *w = arg;
	struct event ev = EVENT(CLOCK, clock_now(w->all->clock));

	ev.name = xstrdup(host_name(w));
	ev.offset = offset_ns;
	ev.unsure_ns = unsure_ns;
	host_watch_publish(w, &ev);
	event_release(&ev);
}

int64_t host_watch_place(void *arg, int64_t wall_ns)
{
	const struct host_watch *w = arg;

	return host_heartbeat_to_run_time(w->pulse, wall_ns, NULL);
}

/* ---- events ---- */

static void host_watch_publish_engine(void *arg, const struct node *n, const char *word,
				      int64_t wall_ns, int exit_code, const char *detail)
{
	struct host_watch *w = arg;
	int64_t unsure = 0;
	struct event ev = EVENT(ENGINE,
				host_heartbeat_to_run_time(w->pulse, wall_ns, &unsure));

	ev.node = n->id;
	ev.name = xstrdup(word);
	ev.text = detail[0] ? xstrdup(detail) : NULL;
	ev.exit_code = exit_code;
	ev.unsure_ns = unsure == NEVER ? 0
				       : unsure; /* analysis finds no clock measured */
	host_watch_publish(w, &ev);
	event_release(&ev);
}

static void host_watch_update_removed(struct host_watch *w)
{
	if (!host_nodes_are_removed(&w->nodes))
		atomic_store(&w->removed_since_ns, NEVER);
	else if (atomic_load(&w->removed_since_ns) == NEVER)
		atomic_store(&w->removed_since_ns, clock_now(w->all->clock));
}

static void host_watch_on_event(struct host_watch *w, const struct engine_event *ev)
{
	if (ev->time_ns > w->last_event_ns)
		w->last_event_ns = ev->time_ns;
	host_nodes_event(&w->nodes, ev);
	host_watch_update_removed(w);
}

/* From now on, no event is missed. */
static void host_watch_on_events_opened(struct host_watch *w)
{
	w->events_are_lost = false;
	host_availability_events_ok(&w->silence);
	w->must_inspect = true;
	w->inspect_due_ns = w->was_opened ? clock_now(w->all->clock) + REPLAY_NS
					  : INT64_MIN;
	w->was_opened = true;
}

static void host_watch_on_events_lost(struct host_watch *w, const char *why)
{
	w->events = 0;
	w->events_are_lost = true;
	w->events_retry_ns = clock_now(w->all->clock) + RETRY_NS;
	host_availability_events_lost(&w->silence, why);
	log_debug("engine", "events broke off (%s), opening them again", why);
}

static void host_watch_on_events(void *arg, const struct events_news *news)
{
	struct host_watch *w = arg;

	switch (news->news) {
	case STREAM_OPENED: host_watch_on_events_opened(w); break;
	case STREAM_ITEM: host_watch_on_event(w, news->event); break;
	case STREAM_ENDED: host_watch_on_events_lost(w, "ended"); break;
	case STREAM_FAILED: host_watch_on_events_lost(w, news->why); break;
	}
}

static void host_watch_stop_events(struct host_watch *w, const char *why)
{
	streams_stop(w->streams, w->events);
	host_watch_on_events_lost(w, why);
}

/* Opens the event stream if necessary, from the last event on: Docker repeats the events of that instant. */
static void host_watch_open_events(struct host_watch *w)
{
	struct events_filter filter = {.since_wall_ns = w->last_event_ns};
	int64_t now = clock_now(w->all->clock);

	/* A connection to a daemon that was cut off in between may hang forever. */
	if (w->events && w->events_are_lost && now >= w->events_asked_ns + OPENING_NS)
		host_watch_stop_events(w, "no answer when they were asked for again");
	if (w->events || now < w->events_retry_ns)
		return;
	w->events_asked_ns = now;
	text_list_add(&filter.types, "container");
	text_list_add(&filter.types, "network");
	w->events = streams_events(w->streams, &filter, host_watch_on_events, w);
	text_list_release(&filter.types);
}

static int inspect_all(struct host_watch *w, struct err *e)
{
	struct engine *en = engine_open_within(&w->where, INSPECT_MS, &w->stop, e);
	int64_t now = host_heartbeat_to_wall_time(w->pulse, clock_now(w->all->clock));
	int rc = en ? host_nodes_inspect(&w->nodes, en, now, e) : -1;

	engine_close(en);
	return rc;
}

/* Errors are ignored here, because inspect_if_due() meets and reports them again. */
static void learn_ids(struct host_watch *w)
{
	struct err ignored = {0};
	struct engine *en = engine_open_within(&w->where, INSPECT_MS, &w->stop, &ignored);

	if (en)
		(void)host_nodes_learn(&w->nodes, en, &ignored);
	engine_close(en);
}

/* ---- silence ---- */

static void host_watch_publish_host(void *arg, bool up, const char *why /* or NULL */)
{
	struct host_watch *w = arg;
	struct event ev = EVENT(HOST, clock_now(w->all->clock));

	ev.name = xstrdup(host_name(w));
	ev.up = up;
	ev.text = xstrdup_or_null(why);
	ids_copy(&ev.ids, &w->ids);
	host_watch_publish(w, &ev);
	event_release(&ev);
}

static void host_watch_on_beat(void *arg)
{
	struct host_watch *w = arg;

	host_availability_check(&w->silence);
}

bool host_watch_is_unresponsive(struct host_watch *w)
{
	return host_availability_is_down(&w->silence);
}

/* True as long as an unresponsive daemon still has a request without response. */
static bool is_still_silent(struct host_watch *w)
{
	return host_watch_is_unresponsive(w) &&
	       host_availability_waiting_since(&w->silence) != NEVER;
}

/* Events are a trigger, inspect is the truth: the engine drops events for slow readers. */
static void inspect_if_due(struct host_watch *w)
{
	struct err e = {0};

	if (!w->must_inspect || clock_now(w->all->clock) < w->inspect_due_ns)
		return;
	if (is_still_silent(w)) {
		w->inspect_due_ns = clock_now(w->all->clock) + RETRY_NS;
		return;
	}
	if (inspect_all(w, &e) < 0) {
		w->inspect_due_ns = clock_now(w->all->clock) + RETRY_NS;
		host_watch_set_start(w, WATCH_STARTING, e.msg);
		log_debug("engine", "%s, trying again", e.msg);
		return;
	}
	w->must_inspect = false;
	host_watch_update_removed(w);
	host_availability_recovered(&w->silence);
	host_watch_set_start(w, WATCH_STARTED, NULL);
}

/* Requests that were sent before a daemon became unresponsive may never be answered. */
static void host_watch_reset_streams(struct host_watch *w)
{
	bool is_unresponsive = host_watch_is_unresponsive(w);

	if (is_unresponsive && !w->was_silent) {
		host_nodes_logs_break(&w->nodes, w->streams);
		if (w->events && !w->events_are_lost)
			host_watch_stop_events(w, "it does not answer");
	}
	w->was_silent = is_unresponsive;
}

/* Events and logs are requested from a time on, which is the daemon's time. */
static void set_begin(struct host_watch *w)
{
	w->last_event_ns = host_heartbeat_to_wall_time(w->pulse, w->begun_ns);
	host_nodes_logs_since(&w->nodes,
			      host_heartbeat_to_wall_time(w->pulse, w->logs_since_ns));
}

static void host_watch_note_missing_lines(struct host_watch *w)
{
	struct event ev = EVENT(NOTE, clock_now(w->all->clock));

	event_set_fact(&ev, FACT(NO_CONTROLLER_LOG, CONTROLLER_LOG_PATH,
				 "org.apache.kafka.controller", "KAFKA_LOG4J_LOGGERS"));
	host_watch_publish(w, &ev);
	event_release(&ev);
}

/* Only at the end: while Docker copies a file, it does nothing else with the container. */
static void host_watch_copy_controller_logs(struct host_watch *w)
{
	int64_t from = host_heartbeat_to_wall_time(w->pulse, w->logs_since_ns);
	int64_t to = host_heartbeat_to_wall_time(w->pulse, clock_now(w->all->clock));
	struct err e = {0};
	struct engine *en = engine_open_within(&w->where, LAST_CALL_MS, NULL, &e);
	bool missing = false;

	if (!en || host_nodes_copy_controller_logs(&w->nodes, en, w->all->record, from,
						   to, &missing, &e) < 0)
		log_info("engine", "the log lines of the controllers were not read: %s",
			 e.msg);
	if (missing)
		host_watch_note_missing_lines(w);
	engine_close(en);
}

static void host_watch_run_loop(struct host_watch *w)
{
	set_begin(w);
	learn_ids(w);
	while (!atomic_load(&w->stop)) {
		struct err e = {0};

		host_watch_open_events(w);
		inspect_if_due(w);
		host_availability_check(&w->silence);
		host_watch_reset_streams(w);
		host_nodes_logs_turn(&w->nodes, w->streams);
		if (streams_run_once(w->streams, TURN_MS, &e) < 0) {
			log_debug("engine", "%s", e.msg);
			clock_sleep_until(w->all->clock,
					  clock_now(w->all->clock) + TURN_MS * NS_PER_MS);
		}
	}
	if (w->was_opened && !w->events_are_lost && !host_watch_is_unresponsive(w))
		host_watch_copy_controller_logs(w);
}

static void *host_watch_run(void *arg)
{
	struct host_watch *w = arg;
	struct heartbeat_opts opts = {.clock = w->all->clock,
				      .where = &w->where,
				      .measures_at_end = w->host != NULL,
				      .is_ours = w->host == NULL,
				      .on_beat = host_watch_on_beat,
				      .on_clock = host_watch_on_clock,
				      .arg = w};
	struct err why = {0};

	w->pulse = w->silence.pulse = host_heartbeat_new(&opts);
	w->streams = streams_new(&w->where, &why);
	if (w->streams && host_heartbeat_start(w->pulse, &why) == 0)
		host_watch_run_loop(w);
	else
		host_watch_set_start(w, WATCH_FAILED, why.msg);
	host_heartbeat_free(w->pulse);
	streams_free(w->streams);
	return NULL;
}

/* ---- a host's watch ---- */

static int host_watch_add_node(struct host_watch *w, const struct node *node,
			       struct err *e)
{
	char *name = xasprintf("logs/%s.log", node->name);
	struct node_log log = {.container = node->container,
			       .clock = w->all->clock,
			       .place = host_watch_place,
			       .arg = w,
			       .to = record_stream(w->all->record, name, e),
			       .retry_ns = INT64_MIN};

	free(name);
	if (!log.to)
		return -1;
	if (is_aux_service(node->id))
		log.service = service_log_new(log.to);
	else
		ids_add(&w->ids, node->id);
	host_nodes_add(&w->nodes, node, &log);
	return 0;
}

static int host_watch_add_nodes(struct host_watch *w, int32_t host, struct err *e)
{
	const struct topology *t = w->all->topology;
	const struct node *node;
	int rc = 0;

	for (size_t i = 0; rc == 0 && (node = topology_each(t, i)); i++)
		if (!node->left_out && (!w->host || node->host == host))
			rc = host_watch_add_node(w, node, e);
	return rc;
}

void host_watch_free(struct host_watch *w)
{
	if (!w)
		return;
	host_watch_request_stop(w);
	if (w->is_running)
		(void)pthread_join(w->thread, NULL); /* it looks every TURN_MS */
	host_nodes_release(&w->nodes);
	ids_release(&w->ids);
	engine_where_release(&w->where);
	(void)pthread_cond_destroy(&w->start_changed);
	(void)pthread_mutex_destroy(&w->start_lock);
	host_availability_release(&w->silence);
	free(w);
}

static int find_where(struct host_watch *w, const char *engine, struct err *e)
{
	return w->host ? engine_where_of(w->host->engine, w->host->tls, NULL, &w->where,
					 e)
		       : engine_where_find(engine, &w->where, e);
}

struct host_watch *host_watch_new(struct watching *all, int32_t host, const char *engine,
				  int64_t logs_since_ns, struct err *e)
{
	const struct hosts *hosts = &all->topology->hosts;
	struct host_watch *w = xcalloc(1, sizeof(*w));

	w->all = all;
	w->nodes = (struct host_nodes){.publish = host_watch_publish_engine, .arg = w};
	w->silence = (struct host_availability){
		.clock = all->clock, .publish = host_watch_publish_host, .arg = w};
	host_availability_init(&w->silence);
	atomic_init(&w->removed_since_ns, NEVER);
	w->host = hosts->len ? &hosts->at[host] : NULL;
	w->begun_ns = clock_now(all->clock);
	w->logs_since_ns = logs_since_ns;
	(void)pthread_mutex_init(&w->start_lock, NULL); /* cannot fail on Linux */
	os_cond_init(&w->start_changed);
	if (find_where(w, engine, e) == 0 && host_watch_add_nodes(w, host, e) == 0) {
		errno = pthread_create(&w->thread, NULL, host_watch_run, w);
		w->is_running = errno == 0;
		if (w->is_running)
			return w;
		err_set_errno(e, CODE_NO_RESOURCE, "no thread");
	}
	host_watch_free(w);
	return NULL;
}

int host_watch_wait(struct host_watch *w, struct err *e)
{
	const struct clock *c = w->all->clock;
	struct timespec until = clock_abstime(c, clock_now(c) + START_NS);
	bool is_started;
	int rc = 0;

	(void)pthread_mutex_lock(&w->start_lock);
	while (w->start == WATCH_STARTING && rc == 0)
		rc = os_cond_wait(&w->start_changed, &w->start_lock, &until);
	is_started = w->start == WATCH_STARTED;
	if (!is_started)
		err_set(e, CODE_NOT_READY, "%s",
			w->start_error.kind == ERR_NONE ? "not ready in time"
							: w->start_error.msg);
	(void)pthread_mutex_unlock(&w->start_lock);
	if (is_started)
		return 0;
	return w->host ? err_wrap(e, "host '%s'", w->host->name) : -1;
}

void host_watch_request_stop(struct host_watch *w)
{
	if (w)
		atomic_store(&w->stop, true);
}

bool host_watch_has(const struct host_watch *w, int32_t node)
{
	return host_nodes_has(&w->nodes, node);
}

int64_t host_watch_lost_ns(const struct host_watch *w)
{
	int64_t since = host_availability_waiting_since(&w->silence);

	return since == NEVER ? 0 : clock_now(w->all->clock) - since;
}

int64_t host_watch_removed_since(const struct host_watch *w)
{
	return atomic_load(&w->removed_since_ns);
}
