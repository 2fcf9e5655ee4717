#include "runner/run/snapshots.h"

#include "base/mem.h"
#include "model/plan/probe_topic.h"
#include "runner/admin/cluster_description.h"

#include <pthread.h>

/* Healthy nodes respond in a tenth of this time. */
#define QUERY_NS (2 * NS_PER_S)

/* Snapshots at the same time: with nodes that do not respond, a snapshot may take longer than a phase. */
enum { SNAPSHOT_THREADS = 4 };

struct snapshot_request {
	int phase;     /* the phase that begins */
	int64_t at_ns; /* time of the request */
};

struct snapshots {
	struct cluster *cluster;
	struct observer *observer;
	const struct clock *clock;
	struct stream *stream;
	pthread_t threads[SNAPSHOT_THREADS];
	size_t n_threads;
	pthread_mutex_t lock; /* for all members below */
	pthread_cond_t changed;
	struct snapshot_request requested[SNAPSHOT_THREADS]; /* oldest first */
	size_t n_requested;
	bool is_ending;
	/* snapshots; they are written in the order of their start */
	size_t begun, written;
	/* as the snapshots so far report them */
	struct effective_settings settings;
};

/* The states of the processes, from Docker's events. */
static void add_processes(struct snapshots *s, struct description *d)
{
	struct view view;

	observer_view(s->observer, &view);
	for (size_t i = 0; i < d->n_nodes; i++) {
		const struct node_view *n = view_node(&view, d->nodes[i].id);

		if (n && n->host_is_unresponsive)
			d->nodes[i].process = xstrdup("unknown");
		else if (n && n->process != PROCESS_UNKNOWN)
			d->nodes[i].process = xstrdup(process_state_name(n->process));
	}
	view_release(&view);
}

static void snapshot_drop_probe_topics(struct description *d)
{
	struct description dropped = {0};
	size_t kept = 0;

	for (size_t i = 0; i < d->n_topics; i++)
		if (topic_name_is_probe(d->topics[i].name))
			*GROW(dropped.topics, dropped.n_topics) = d->topics[i];
		else
			d->topics[kept++] = d->topics[i];
	d->n_topics = kept;
	description_release(&dropped);
}

static struct snapshot_request snapshots_pop_oldest(struct snapshots *s)
{
	struct snapshot_request oldest = s->requested[0];

	s->n_requested--;
	memmove(s->requested, s->requested + 1, s->n_requested * sizeof(oldest));
	return oldest;
}

/* Takes the oldest requested snapshot. Called with the lock, which is released during the
 * requests. */
static void snapshots_take_oldest(struct snapshots *s)
{
	struct snapshot_request r = snapshots_pop_oldest(s);
	size_t number = s->begun++;
	struct description d = {0};

	(void)pthread_mutex_unlock(&s->lock);
	cluster_read_description(
		s->cluster,
		4 * topology_allow_distance(cluster_topology(s->cluster), QUERY_NS / 4),
		&d);
	snapshot_drop_probe_topics(&d);
	add_processes(s, &d);
	d.phase = r.phase;
	d.at_ns = r.at_ns;
	d.took_ns = clock_now(s->clock) - r.at_ns;
	(void)pthread_mutex_lock(&s->lock);
	while (s->written != number)
		(void)pthread_cond_wait(&s->changed, &s->lock);
	if (r.phase != NO_PHASE)
		stream_description(s->stream, &d);
	effective_settings_add_description(&s->settings, &d, false);
	s->written++;
	(void)pthread_cond_broadcast(&s->changed);
	description_release(&d);
}

static void *snapshots_thread(void *arg)
{
	struct snapshots *s = arg;

	(void)pthread_mutex_lock(&s->lock); /* these fail on misuse only */
	while (s->n_requested > 0 || !s->is_ending) {
		if (s->n_requested > 0)
			snapshots_take_oldest(s);
		else
			(void)pthread_cond_wait(&s->changed, &s->lock);
	}
	(void)pthread_mutex_unlock(&s->lock);
	return NULL;
}

static void snapshots_free(struct snapshots *s)
{
	(void)pthread_cond_destroy(&s->changed);
	(void)pthread_mutex_destroy(&s->lock);
	effective_settings_release(&s->settings);
	free(s);
}

struct snapshots *snapshots_begin(struct cluster *cluster, struct observer *observer,
				  const struct clock *clock, struct record *record,
				  struct err *e)
{
	struct snapshots *s = xcalloc(1, sizeof(*s));

	s->cluster = cluster;
	s->observer = observer;
	s->clock = clock;
	(void)pthread_mutex_init(&s->lock, NULL); /* neither fails on Linux */
	(void)pthread_cond_init(&s->changed, NULL);
	s->stream = record_stream(record, "snapshots.jsonl", e);
	while (s->stream && s->n_threads < SNAPSHOT_THREADS &&
	       pthread_create(&s->threads[s->n_threads], NULL, snapshots_thread, s) == 0)
		s->n_threads++;
	if (s->n_threads > 0) /* fewer threads are sufficient */
		return s;
	if (s->stream)
		(void)err_set(e, CODE_NO_RESOURCE,
			      "cannot start the thread that takes snapshots");
	snapshots_free(s);
	return NULL;
}

void snapshots_take(struct snapshots *s, int phase)
{
	if (!s)
		return;
	(void)pthread_mutex_lock(&s->lock);
	if (s->n_requested == SNAPSHOT_THREADS)
		(void)snapshots_pop_oldest(s);
	s->requested[s->n_requested++] = (struct snapshot_request){phase,
								   clock_now(s->clock)};
	/* to all threads, because some of them wait to write */
	(void)pthread_cond_broadcast(&s->changed);
	(void)pthread_mutex_unlock(&s->lock);
}

void snapshots_add_settings(struct snapshots *s, struct effective_settings *to)
{
	if (!s)
		return;
	(void)pthread_mutex_lock(&s->lock);
	for (size_t i = 0; i < s->settings.len; i++)
		effective_settings_add(to, s->settings.changes[i]);
	(void)pthread_mutex_unlock(&s->lock);
}

void snapshots_end(struct snapshots *s)
{
	if (!s)
		return;
	(void)pthread_mutex_lock(&s->lock);
	s->is_ending = true;
	(void)pthread_cond_broadcast(&s->changed);
	(void)pthread_mutex_unlock(&s->lock);
	for (size_t i = 0; i < s->n_threads; i++)
		(void)pthread_join(s->threads[i], NULL);
	snapshots_free(s);
}
