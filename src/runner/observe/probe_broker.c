/* probe_broker.c - the requests to a broker: leaders, in-sync replicas, registered brokers. */
#include "runner/observe/probe.h"

#include "base/mem.h"
#include "kafka/protocol/api_cluster.h"
#include "kafka/protocol/api_topics.h"
#include "model/cluster/address_book.h"
#include "runner/observe/partition_changes.h"
#include "runner/observe/topic_reports.h"

/*
 * The last reported state of one broker. Its partitions are requested only when the offset of its metadata
 * image (`image`) has changed, because the broker answers from this image. Even in an idle cluster this
 * happens a few times a second, because the controller writes a no-op record every 500 ms.
 */
struct broker_probe {
	int64_t image; /* last received offset; -1: this broker does not report it */
	int64_t image_reported; /* last reported offset; -1: none yet */
	int64_t image_reported_ns;
	bool has_offset; /* by its last response, also of an earlier connection */
	bool wants_partitions;
	int doubted_rounds;      /* in a row, see broker_probe_doubts() */
	struct topic_list pages; /* pages received so far */
	struct topic_cursor next;
	struct partitions partitions;
	/* last response with partitions, if it was a single page; else empty */
	struct strbuf page;
	bool reports_all; /* report also partitions that have not changed */
	int64_t registered_due_ns;
	bool knows_registered;
	struct ids unfenced, fenced;
	struct log_start_probe log_starts;
};

static void *broker_probe_new(void)
{
	struct broker_probe *t = xcalloc(1, sizeof(*t));

	t->image = t->image_reported = -1;
	t->registered_due_ns = INT64_MIN;
	return t;
}

static void drop_pages(struct broker_probe *t)
{
	topic_list_release(&t->pages);
	t->pages = (struct topic_list){0};
	free(t->next.topic);
	t->next = (struct topic_cursor){0};
}

/* The partitions are kept, to detect which of them disappear. */
static void broker_probe_reset(void *arg)
{
	struct broker_probe *t = arg;

	drop_pages(t);
	t->image = t->image_reported = -1;
	t->reports_all = true;
	t->registered_due_ns = INT64_MIN;
	t->knows_registered = false;
}

static void broker_probe_free(void *arg)
{
	struct broker_probe *t = arg;

	drop_pages(t);
	partitions_release(&t->partitions);
	strbuf_release(&t->page);
	log_start_probe_release(&t->log_starts);
	ids_release(&t->unfenced);
	ids_release(&t->fenced);
	free(t);
}

static void broker_probe_report_image(const struct probe *p, struct broker_probe *t,
				      int64_t now_ns)
{
	struct event ev = EVENT(METADATA, now_ns);

	if (t->image == t->image_reported)
		return;
	ev.node = p->node;
	ev.offset = t->image;
	p->publish(p->arg, &ev);
	t->image_reported = t->image;
	t->image_reported_ns = now_ns;
}

static void broker_probe_report_image_if_due(const struct probe *p,
					     struct broker_probe *t, int64_t now_ns)
{
	if (t->image_reported < 0 || now_ns - t->image_reported_ns >= OFFSET_REPORT_NS)
		broker_probe_report_image(p, t, now_ns);
}

static void versions_request(UNUSED const struct probe *p, int version,
			     struct strbuf *body)
{
	api_versions_request(body, version);
}

static enum probe_reply versions_reply(struct probe *p, struct wire_reader *r,
				       int64_t now_ns, struct err *e)
{
	struct broker_probe *t = p->reported;
	struct api_versions v;

	if (api_versions_read(&v, r, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	if (v.features_epoch < 0 || v.features_epoch != t->image) {
		drop_pages(t); /* of a round that was cut short */
		t->wants_partitions = true;
	}
	t->image = v.features_epoch;
	if (t->has_offset && t->image < 0)
		t->image_reported =
			0; /* back in ZooKeeper mode: its offset is withdrawn */
	t->has_offset = t->image >= 0;
	/* A new offset is reported together with the partitions. Otherwise the view would prefer this broker
	 * before its partitions are known. */
	if (!t->wants_partitions)
		broker_probe_report_image_if_due(p, t, now_ns);
	response_release(&api_versions_response, &v);
	return PROBE_REPLY_DONE;
}

struct partition_report {
	const struct probe *probe;
	int64_t now_ns;
};

/* A partition that is gone has no replicas. */
static void broker_probe_report_partition(void *arg, const char *topic, int32_t partition,
					  const struct partition_row *now)
{
	const struct partition_report *t = arg;
	struct event ev = EVENT(PARTITION, t->now_ns);
	char *name = xstrdup(topic);

	broker_probe_report_image(t->probe, t->probe->reported,
				  t->now_ns); /* of which image this is the news */
	ev.node = t->probe->node;
	ev.topic = name;
	ev.partition = partition;
	ev.leader = -1;
	ev.epoch = -1;
	if (now) {
		ev.leader = now->leader;
		ev.epoch = now->epoch;
		ev.replicas = now->replicas;
		ev.isr = now->isr;
		ev.elr = now->elr;
	}
	t->probe->publish(t->probe->arg, &ev);
	free(name);
}

static void broker_probe_update_partitions(struct probe *p, struct topic_list *list,
					   int64_t now_ns)
{
	struct partition_report report = {p, now_ns};
	struct broker_probe *t = p->reported;
	struct partitions now;

	topic_list_drop_probes(list);
	partitions_take(&now, list);
	partitions_compare(&t->partitions, &now, t->reports_all,
			   broker_probe_report_partition, &report);
	topics_report_changes(p, &t->partitions.list, &now.list, now_ns);
	partitions_release(&t->partitions);
	t->partitions = now;
	t->wants_partitions = t->reports_all = false;
	broker_probe_report_image_if_due(p, t, now_ns);
}

static bool wants_partitions(const struct probe *p, UNUSED int64_t now_ns)
{
	return ((const struct broker_probe *)p->reported)->wants_partitions;
}

static void page_request(const struct probe *p, UNUSED int version, struct strbuf *body)
{
	const struct broker_probe *t = p->reported;

	describe_topic_partitions_request(body, &p->topology->observed_topics, &t->next);
}

/*
 * An idle cluster's metadata moves twice a second and shows the same: then the reply is the same bytes, and a
 * thousand partitions need not be taken apart. The first four, how long the broker throttled, are not looked
 * at.
 */
static bool topic_page_is_unchanged(const struct broker_probe *t,
				    const struct wire_reader *r)
{
	size_t from = r->at + sizeof(int32_t);

	return !t->reports_all && !t->next.topic && t->page.len > 0 && from <= r->len &&
	       t->page.len == r->len - from &&
	       memcmp(t->page.buf, r->bytes + from, t->page.len) == 0;
}

/* Kept for topic_page_is_unchanged(), unless it is one page of several. */
static void keep_page(struct broker_probe *t, const struct wire_reader *whole,
		      bool is_one)
{
	size_t from = whole->at + sizeof(int32_t);

	strbuf_clear(&t->page);
	if (is_one)
		strbuf_add(&t->page, (const char *)whole->bytes + from,
			   whole->len - from);
}

static enum probe_reply page_reply(struct probe *p, struct wire_reader *r, int64_t now_ns,
				   struct err *e)
{
	struct wire_reader whole = *r;
	struct broker_probe *t = p->reported;
	bool is_first = !t->next.topic, more;
	struct topic_page page;

	if (topic_page_is_unchanged(t, r)) {
		t->wants_partitions = false;
		broker_probe_report_image_if_due(p, t, now_ns);
		return PROBE_REPLY_DONE;
	}
	if (response_read(&describe_topic_partitions_response, r, &page, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	topic_list_append(&t->pages, &page.topics);
	free(t->next.topic);
	t->next = page.next;
	page.next = (struct topic_cursor){0};
	response_release(&describe_topic_partitions_response, &page);
	more = t->next.topic != NULL;
	keep_page(t, &whole, is_first && !more);
	if (!more)
		broker_probe_update_partitions(p, &t->pages, now_ns);
	return more ? PROBE_REPLY_NEXT_PAGE : PROBE_REPLY_DONE;
}

/* For a broker before DescribeTopicPartitions (3.8): everything but the ELR. The flag is still set
 * only there, page_reply() has cleared it elsewhere. */
static void old_metadata_request(const struct probe *p, UNUSED int version,
				 struct strbuf *body)
{
	metadata_request_of(body, &p->topology->observed_topics, 0);
}

/* A new ZooKeeper controller tells the brokers first, and the partitions later. So a broker that comes back without any
 * must repeat that before it counts. */
static bool broker_probe_doubts(struct broker_probe *t, const struct metadata_view *m)
{
	enum { DOUBTED_ROUNDS_MOST = 40 };
	bool has_lost_all = t->reports_all && t->partitions.len &&
			    !topic_list_count_partitions(&m->topics);

	if (t->has_offset)
		return false;
	if (metadata_is_blank(m))
		return true;
	t->doubted_rounds = has_lost_all ? t->doubted_rounds + 1 : 0;
	return has_lost_all && t->doubted_rounds <= DOUBTED_ROUNDS_MOST;
}

static enum probe_reply old_metadata_reply(struct probe *p, struct wire_reader *r,
					   int64_t now_ns, struct err *e)
{
	struct metadata_view m;

	if (response_read(&metadata_response, r, &m, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	if (!broker_probe_doubts(p->reported, &m))
		broker_probe_update_partitions(p, &m.topics, now_ns);
	response_release(&metadata_response, &m);
	return PROBE_REPLY_DONE;
}

static bool wants_registered(const struct probe *p, int64_t now_ns)
{
	return now_ns >= ((const struct broker_probe *)p->reported)->registered_due_ns;
}

static void cluster_request(UNUSED const struct probe *p, int version,
			    struct strbuf *body)
{
	describe_cluster_request(body, version, ENDPOINT_BROKERS, version >= 2);
}

static void broker_probe_report_registered(const struct probe *p,
					   const struct broker_probe *t, int64_t now_ns)
{
	struct event ev = EVENT(REGISTERED, now_ns);

	ev.node = p->node;
	ev.ids = t->unfenced;
	ev.fenced = t->fenced;
	p->publish(p->arg, &ev);
}

/* Takes both lists. */
static void broker_probe_update_registered(struct probe *p, struct ids *unfenced,
					   struct ids *fenced, int64_t now_ns)
{
	struct broker_probe *t = p->reported;
	bool news = !t->knows_registered || !ids_same(unfenced, &t->unfenced) ||
		    !ids_same(fenced, &t->fenced);

	ids_release(&t->unfenced);
	ids_release(&t->fenced);
	t->unfenced = *unfenced;
	t->fenced = *fenced;
	t->knows_registered = true;
	if (news)
		broker_probe_report_registered(p, t, now_ns);
}

/* Releases `c`. Outside KRaft, a broker that lists none has only just started. */
static void broker_probe_take_cluster(struct probe *p, struct cluster_view *c,
				      int64_t now_ns)
{
	struct broker_probe *t = p->reported;
	struct ids unfenced = {0}, fenced = {0};

	t->registered_due_ns = now_ns + p->pace.registered_every_ns;
	if (c->error == KERR_NONE && (c->nodes.len || t->has_offset)) {
		for (size_t i = 0; i < c->nodes.len; i++) {
			const struct node_row *b = &c->nodes.rows[i];

			ids_add(b->is_fenced ? &fenced : &unfenced, b->id);
			if (p->topology->addresses && !b->is_fenced)
				address_book_set(p->topology->addresses, b->id, b->host,
						 b->port);
		}
		broker_probe_update_registered(p, &unfenced, &fenced, now_ns);
	}
	response_release(&describe_cluster_response, c);
}

static enum probe_reply cluster_reply(struct probe *p, struct wire_reader *r,
				      int64_t now_ns, struct err *e)
{
	struct cluster_view c;

	if (response_read(&describe_cluster_response, r, &c, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	broker_probe_take_cluster(p, &c, now_ns);
	return PROBE_REPLY_DONE;
}

/* For a broker without DescribeCluster; elsewhere cluster_reply() has set the next time. */
static void old_cluster_request(UNUSED const struct probe *p, UNUSED int version,
				struct strbuf *body)
{
	metadata_request_of(body, &(struct text_list){0}, METADATA_ONLY_NAMED);
}

static enum probe_reply old_cluster_reply(struct probe *p, struct wire_reader *r,
					  int64_t now_ns, struct err *e)
{
	struct metadata_view m;
	struct cluster_view c;

	if (response_read(&metadata_response, r, &m, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	metadata_into_cluster(&m, &c);
	broker_probe_take_cluster(p, &c, now_ns);
	return PROBE_REPLY_DONE;
}

static bool wants_log_starts(const struct probe *p, int64_t now_ns)
{
	const struct broker_probe *t = p->reported;

	return t->partitions.len && log_starts_are_due(&t->log_starts, now_ns);
}

static void earliest_request(const struct probe *p, UNUSED int version,
			     struct strbuf *body)
{
	const struct broker_probe *t = p->reported;

	log_starts_request(p->node, &t->partitions.list, body);
}

static enum probe_reply earliest_reply(struct probe *p, struct wire_reader *r,
				       int64_t now_ns, struct err *e)
{
	struct broker_probe *t = p->reported;

	return log_starts_reply(p, &t->log_starts, r, now_ns, e);
}

static const struct probe_request probe_requests[] = {
	{KAPI_API_VERSIONS, 0, 3, NULL, versions_request, versions_reply},
	{KAPI_DESCRIBE_TOPIC_PARTITIONS, 0, 0, wants_partitions, page_request,
	 page_reply},
	{KAPI_METADATA, 4, 12, wants_partitions, old_metadata_request,
	 old_metadata_reply},
	{KAPI_DESCRIBE_CLUSTER, 0, 2, wants_registered, cluster_request, cluster_reply},
	{KAPI_METADATA, 4, 12, wants_registered, old_cluster_request, old_cluster_reply},
	{KAPI_LIST_OFFSETS, 2, 7, wants_log_starts, earliest_request, earliest_reply},
};

const struct probe_ops broker_probe_ops = {
	.probe_requests = probe_requests,
	.n_probe_requests = ARRAY_LEN(probe_requests),
	.new_state = broker_probe_new,
	.free_state = broker_probe_free,
	.forget = broker_probe_reset,
};
