#include "runner/observe/offset_watch.h"

#include "base/log.h"
#include "base/mem.h"
#include "kafka/client/call.h"
#include "kafka/protocol/api_groups.h"
#include "runner/observe/offset_changes.h"

#include <pthread.h>
#include <stdatomic.h>

/* Groups are listed and described in every second round. */
enum { OFFSETS_CALL_MS = 1000, MEMBERS_EVERY = 2 };

struct broker_watch {
	struct offset_watch *all;
	int32_t node;
	/* It asks for the offsets of share groups, and for nothing else. */
	bool is_of_shares;
	struct kconn conn;
	pthread_t thread;
	/* the last failure, for the log */
	struct err why;
};

struct offset_watch {
	const struct clock *clock;
	struct observer *observer;
	struct stream *stream;
	atomic_bool stop, has_shares;
	/* `changes` and `stream` */
	pthread_mutex_t lock;
	struct offset_changes *changes;
	struct broker_watch *brokers;
	size_t n_brokers;
};

static void offset_watch_publish(void *arg, const struct event *ev)
{
	struct offset_watch *w = arg;

	observer_apply(w->observer, ev);
	stream_event(w->stream, ev);
}

/* Returns the time, which is taken under the lock so that events are in order. */
static int64_t offset_watch_lock(struct offset_watch *w)
{
	(void)pthread_mutex_lock(&w->lock); /* fails on misuse only */
	return clock_now(w->clock);
}

static void offset_watch_unlock(struct offset_watch *w)
{
	(void)pthread_mutex_unlock(&w->lock);
}

/* Releases `body`. A connection that has failed is opened again in the next round. */
static bool broker_watch_call(struct broker_watch *b, enum kapi api, struct strbuf *body,
			      struct wire_reader *reply)
{
	int version = b->conn.state == KCONN_READY
			      ? kconn_version(&b->conn, api, kapi_row(api)->max_version)
			      : -1;
	bool is_answered;

	b->why = (struct err){0};
	is_answered = version >= 0 && !atomic_load(&b->all->stop) &&
		      kcall(&b->conn, api, version, body, OFFSETS_CALL_MS, reply,
			    &b->why) == 0;
	if (b->why.kind != ERR_NONE)
		log_debug("watch", "node %d: %s", b->node, b->why.msg);
	strbuf_release(body);
	return is_answered;
}

static bool broker_watch_ask(struct broker_watch *b, const struct response *m,
			     struct strbuf *body, void *out)
{
	struct wire_reader reply;

	return broker_watch_call(b, m->api, body, &reply) &&
	       response_read(m, &reply, out, &b->why) == 0;
}

static void broker_watch_ends(struct broker_watch *b, const struct view *view)
{
	struct query_time at = {.asked_ns = offset_watch_lock(b->all)};
	struct strbuf body = STRBUF_INIT;
	struct offset_view ends = {0};
	size_t n;
	struct offset_query *queries = offset_changes_partitions(
		b->all->changes, view, b->node, at.asked_ns, &n);

	offset_watch_unlock(b->all);
	if (n)
		list_offsets_request(&body, OFFSETS_AS_CONSUMER, queries, n);
	free(queries);
	if (!n || !broker_watch_ask(b, &list_offsets_response, &body, &ends))
		return;
	at.answered_ns = offset_watch_lock(b->all);
	offset_changes_ends(b->all->changes, &ends, at);
	offset_watch_unlock(b->all);
	response_release(&list_offsets_response, &ends);
}

/* Groups of Kafka Connect or of a schema registry have no offsets. */
static void offset_watch_add_group(struct offset_watch *w, const struct listed_group *g,
				   int64_t now_ns)
{
	static const struct {
		const char *protocol;
		enum group_kind kind;
	} kinds[] = {{"", GROUP_OF_CONSUMERS},
		     {"consumer", GROUP_OF_CONSUMERS},
		     {"streams", GROUP_OF_STREAMS},
		     {"share", GROUP_OF_SHARES}};

	for (size_t i = 0; i < ARRAY_LEN(kinds); i++)
		if (strcmp(g->protocol, kinds[i].protocol) == 0)
			offset_changes_add_group(w->changes, g->name, kinds[i].kind,
						 now_ns);
	if (offset_changes_group_kind(w->changes, g->name) == GROUP_OF_SHARES)
		atomic_store(&w->has_shares, true);
}

static void broker_watch_find_groups(struct broker_watch *b)
{
	struct strbuf body = STRBUF_INIT;
	struct group_list list = {0};
	int64_t now_ns;

	list_groups_request(&body);
	if (!broker_watch_ask(b, &list_groups_response, &body, &list))
		return;
	now_ns = offset_watch_lock(b->all);
	for (size_t i = 0; i < list.len; i++)
		offset_watch_add_group(b->all, &list.rows[i], now_ns);
	offset_watch_unlock(b->all);
	response_release(&list_groups_response, &list);
}

static bool broker_watch_describe(struct broker_watch *b, enum kapi api,
				  const char *group, struct group_description *out)
{
	struct strbuf body = STRBUF_INIT;
	struct wire_reader reply;

	group_description_release(out);
	describe_group_request(&body, group);
	return broker_watch_call(b, api, &body, &reply) &&
	       group_description_read(api, &reply, out, &b->why) == 0;
}

static void broker_watch_members(struct broker_watch *b, const char *group,
				 enum group_kind kind)
{
	static const enum kapi apis[] = {[GROUP_OF_CONSUMERS] = KAPI_DESCRIBE_GROUPS,
					 [GROUP_OF_STREAMS] = KAPI_STREAMS_GROUP_DESCRIBE,
					 [GROUP_OF_SHARES] = KAPI_SHARE_GROUP_DESCRIBE};
	struct group_description d = {0};
	bool is_known = broker_watch_describe(b, apis[kind], group, &d);

	if (is_known && strcmp(d.state, "Dead") == 0)
		is_known = broker_watch_describe(b, KAPI_CONSUMER_GROUP_DESCRIBE, group,
						 &d);
	if (is_known) {
		int64_t now_ns = offset_watch_lock(b->all);

		offset_changes_members(b->all->changes, group, b->node, &d, now_ns);
		offset_watch_unlock(b->all);
	}
	group_description_release(&d);
}

static void broker_watch_commits(struct broker_watch *b, const char *group)
{
	struct query_time at = {.asked_ns = clock_now(b->all->clock)};
	struct strbuf body = STRBUF_INIT;
	struct group_offsets commits = {0};

	group_offsets_request(&body, group);
	if (!broker_watch_ask(b, &group_offsets_response, &body, &commits))
		return;
	at.answered_ns = offset_watch_lock(b->all);
	offset_changes_commits(b->all->changes, group, &commits, at);
	offset_watch_unlock(b->all);
	response_release(&group_offsets_response, &commits);
}

static void broker_watch_shares(struct broker_watch *b, const char *group)
{
	struct err unreached = {0}; /* the observer records it */
	struct strbuf body = STRBUF_INIT;
	struct share_offsets shares = {0};
	struct query_time at;

	if (atomic_load(&b->all->stop) ||
	    kcall_open(&b->conn, OFFSETS_CALL_MS, &unreached) < 0)
		return;
	at.asked_ns = offset_watch_lock(b->all);
	offset_changes_ask_shares(b->all->changes, group);
	offset_watch_unlock(b->all);
	share_offsets_request(&body, group);
	if (!broker_watch_ask(b, &share_offsets_response, &body, &shares))
		return;
	at.answered_ns = offset_watch_lock(b->all);
	offset_changes_shares(b->all->changes, group, &shares, at);
	offset_watch_unlock(b->all);
	response_release(&share_offsets_response, &shares);
}

static void broker_watch_group(struct broker_watch *b, const char *group,
			       bool with_members)
{
	enum group_kind kind;

	(void)offset_watch_lock(b->all);
	kind = offset_changes_group_kind(b->all->changes, group);
	offset_watch_unlock(b->all);
	if (b->is_of_shares == (kind == GROUP_OF_SHARES))
		(b->is_of_shares ? broker_watch_shares : broker_watch_commits)(b, group);
	if (with_members)
		broker_watch_members(b, group, kind);
}

static void broker_watch_groups(struct broker_watch *b, const struct view *view,
				bool with_members)
{
	struct text_list groups = {0};

	if (with_members)
		broker_watch_find_groups(b);
	(void)offset_watch_lock(b->all);
	offset_changes_groups(b->all->changes, view, b->node, &groups);
	offset_watch_unlock(b->all);
	for (size_t i = 0; i < groups.len; i++)
		broker_watch_group(b, groups.items[i], with_members);
	text_list_release(&groups);
}

static void broker_watch_round(struct broker_watch *b, unsigned round)
{
	struct err unreached = {0}; /* the observer records it */
	struct view view;
	int64_t now_ns = offset_watch_lock(b->all);

	observer_view(b->all->observer, &view);
	offset_changes_review(b->all->changes, &view, now_ns);
	offset_watch_unlock(b->all);
	if (view_node(&view, b->node)->answers[SIDE_BROKER] &&
	    kcall_open(&b->conn, OFFSETS_CALL_MS, &unreached) == 0) {
		broker_watch_ends(b, &view);
		broker_watch_groups(b, &view, round % MEMBERS_EVERY == 0);
	}
	view_release(&view);
}

static void broker_watch_share_round(struct broker_watch *b)
{
	struct view view;

	observer_view(b->all->observer, &view);
	if (view_node(&view, b->node)->answers[SIDE_BROKER])
		broker_watch_groups(b, &view, false);
	view_release(&view);
}

static void *broker_watch_run(void *arg)
{
	struct broker_watch *b = arg;

	for (unsigned round = 0; !atomic_load(&b->all->stop); round++) {
		int64_t next_ns = clock_now(b->all->clock) + OFFSET_WATCH_EVERY_NS;

		if (!b->is_of_shares)
			broker_watch_round(b, round);
		else if (atomic_load(&b->all->has_shares))
			broker_watch_share_round(b);
		clock_sleep_until(b->all->clock, next_ns);
	}
	return NULL;
}

static int offset_watch_add_broker(struct offset_watch *w, const struct topology *t,
				   const struct node *n, bool is_of_shares, struct err *e)
{
	struct broker_watch *b = &w->brokers[w->n_brokers];

	*b = (struct broker_watch){.all = w, .node = n->id, .is_of_shares = is_of_shares};
	node_conn_init(&b->conn, t, n, ROLE_BROKER, "kchaos-watch");
	if (pthread_create(&b->thread, NULL, broker_watch_run, b) == 0) {
		w->n_brokers++;
		return 0;
	}
	kconn_release(&b->conn);
	return err_set(e, CODE_NO_RESOURCE, "cannot start a thread to watch the groups");
}

struct offset_watch *offset_watch_start(const struct plan *plan, const struct topology *t,
					const struct clock *clock, struct record *record,
					struct observer *observer, struct err *e)
{
	struct offset_watch *w = xcalloc(1, sizeof(*w));
	int rc;

	w->clock = clock;
	w->observer = observer;
	(void)pthread_mutex_init(&w->lock, NULL); /* cannot fail with these attributes */
	w->changes = offset_changes_new(plan, offset_watch_publish, w);
	w->brokers = xcalloc(2 * t->len, sizeof(*w->brokers));
	w->stream = record_stream(record, "watched.jsonl", e);
	rc = w->stream ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < t->len; i++) {
		const struct node *n = &t->nodes[i];

		if ((n->roles & ROLE_BROKER) && n->broker.host &&
		    (offset_watch_add_broker(w, t, n, false, e) < 0 ||
		     offset_watch_add_broker(w, t, n, true, e) < 0))
			rc = -1;
	}
	if (rc == 0)
		return w;
	offset_watch_stop(w);
	return NULL;
}

void offset_watch_stop(struct offset_watch *w)
{
	if (!w)
		return;
	atomic_store(&w->stop, true);
	for (size_t i = 0; i < w->n_brokers; i++) {
		(void)pthread_join(w->brokers[i].thread, NULL); /* it was started */
		kconn_release(&w->brokers[i].conn);
	}
	offset_changes_free(w->changes);
	(void)pthread_mutex_destroy(&w->lock);
	free(w->brokers);
	free(w);
}
