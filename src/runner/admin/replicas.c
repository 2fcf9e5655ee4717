#include "runner/admin/replicas.h"

#include "base/mem.h"
#include "kafka/protocol/api_partitions.h"
#include "runner/admin/cluster_description.h"
#include "runner/admin/node_query.h"
#include "runner/admin/replica_log.h"

#define TABLES_NS (10 * NS_PER_S)
#define ASK_NS    (15 * NS_PER_S)

/* A broker's report about its own replicas. */
struct broker_replica_info {
	int32_t node;
	struct log_dir_view dirs;
	struct offset_view begins, ends;
	struct offset_view marks; /* of the partitions it leads: high watermarks */
	char why[160];            /* why there is no report; "" */
};

struct replica_comparison {
	struct cluster *cluster;
	const struct replicas_job *job;
	struct clock clock;
	struct description tables;
	struct broker_replica_info *brokers; /* in the order of the queried nodes */
	size_t n_brokers;
	struct batch_index *batch_index;
};

/* One partition's replicas, the leader first. */
struct compared_partition {
	const struct described_topic *topic;
	const struct described_partition *p;
	struct log_span span;
	int32_t against; /* node whose log was read; -1: none yet */
	/* the events REPLICA */
	struct timeline results;
};

static bool replica_comparison_is_over(void *arg)
{
	const struct replica_comparison *k = arg;

	return clock_now(&k->clock) >= k->job->timeout_ns ||
	       (k->job->stop && k->job->stop(k->job->arg));
}

static bool replicas_topic_is_selected(const struct replica_comparison *k,
				       const char *topic)
{
	for (size_t i = 0; i < k->job->n_topics; i++)
		if (strcmp(k->job->topics[i], topic) == 0)
			return true;
	return false;
}

static bool replicas_topic_has_long_history(const struct replicas_job *job,
					    const char *topic)
{
	for (size_t i = 0; job->has_long_history && i < job->n_topics; i++)
		if (strcmp(job->topics[i], topic) == 0)
			return job->has_long_history[i];
	return false;
}

/* ---- reports of the brokers about their replicas ---- */

/* Which partitions a question to one node is about. */
enum about { ABOUT_COPIES, ABOUT_LED };

static void broker_query_offsets(const struct replica_comparison *k, struct node_query *a,
				 struct queried_node *n, enum about about,
				 int64_t timestamp, struct offset_view *out)
{
	struct offset_query *q = NULL;
	struct strbuf body = STRBUF_INIT;
	size_t len = 0;

	for (size_t i = 0; i < k->tables.n_topics; i++) {
		const struct described_topic *t = &k->tables.topics[i];

		for (size_t p = 0;
		     replicas_topic_is_selected(k, t->name) && p < t->n_partitions; p++)
			if (about == ABOUT_LED
				    ? t->partitions[p].leader == n->node->id
				    : ids_has(&t->partitions[p].replicas, n->node->id))
				*GROW(q, len) = (struct offset_query){
					t->name, t->partitions[p].partition, timestamp};
	}
	if (len > 0 && n->conn.state == KCONN_READY) {
		list_offsets_request(&body,
				     about == ABOUT_LED ? OFFSETS_AS_CONSUMER
							: OFFSETS_AS_DEBUGGER,
				     q, len);
		(void)node_query_read(a, n, &list_offsets_response, &body, out);
	}
	free(q);
}

static void replicas_forget_brokers(struct replica_comparison *k)
{
	for (size_t i = 0; i < k->n_brokers; i++) {
		response_release(&describe_log_dirs_response, &k->brokers[i].dirs);
		response_release(&list_offsets_response, &k->brokers[i].begins);
		response_release(&list_offsets_response, &k->brokers[i].ends);
		response_release(&list_offsets_response, &k->brokers[i].marks);
	}
	free(k->brokers);
}

static void replicas_query_brokers(struct replica_comparison *k)
{
	struct node_query a;

	node_query_init(&a, k->cluster, SIDE_BROKER, NULL, ASK_NS);
	node_query_open(&a);
	replicas_forget_brokers(k);
	k->brokers = xcalloc(a.len + 1, sizeof(*k->brokers));
	k->n_brokers = a.len;
	for (size_t i = 0; i < a.len; i++) {
		struct queried_node *n = &a.nodes[i];
		struct broker_replica_info *t = &k->brokers[i];
		struct strbuf body = STRBUF_INIT;

		t->node = n->node->id;
		describe_log_dirs_request(&body, NULL, 0);
		if (n->conn.state == KCONN_READY)
			(void)node_query_read(&a, n, &describe_log_dirs_response, &body,
					      &t->dirs);
		strbuf_release(&body);
		broker_query_offsets(k, &a, n, ABOUT_COPIES, OFFSET_EARLIEST, &t->begins);
		broker_query_offsets(k, &a, n, ABOUT_COPIES, OFFSET_LATEST, &t->ends);
		broker_query_offsets(k, &a, n, ABOUT_LED, OFFSET_LATEST, &t->marks);
		(void)snprintf(t->why, sizeof(t->why), "%s", n->why);
	}
	node_query_release(&a);
}

static const struct broker_replica_info *replicas_find_broker(
	const struct replica_comparison *k, int32_t node)
{
	for (size_t i = 0; i < k->n_brokers; i++)
		if (k->brokers[i].node == node)
			return &k->brokers[i];
	return NULL;
}

/* -1: unknown. */
static int64_t offset_in(const struct offset_view *v,
			 const struct compared_partition *part)
{
	const struct offset_row *row = offset_view_find(v, part->topic->name,
							part->p->partition);

	return row && row->error == KERR_NONE ? row->offset : -1;
}

/* "/data/t-0"; NULL: unknown. Caller frees. */
static char *dir_of(const struct broker_replica_info *broker,
		    const struct compared_partition *part)
{
	for (size_t i = 0; broker && i < broker->dirs.len; i++) {
		const struct log_dir *d = &broker->dirs.dirs[i];

		for (size_t t = 0; t < d->n_topics; t++)
			for (size_t n = 0;
			     strcmp(d->topics[t].name, part->topic->name) == 0 &&
			     n < d->topics[t].n_rows;
			     n++)
				if (d->topics[t].rows[n].partition ==
					    part->p->partition &&
				    !d->topics[t].rows[n].is_future)
					return xasprintf("%s/%s-%d", d->path,
							 part->topic->name,
							 part->p->partition);
	}
	return NULL;
}

/* ---- one replica ---- */

static void replica_report_result(struct replica_comparison *k,
				  struct compared_partition *part, int32_t node,
				  const struct replica_result *found)
{
	const struct broker_replica_info *broker = replicas_find_broker(k, node);
	struct event ev = EVENT(REPLICA, 0);

	ev.node = node;
	ev.topic = part->topic->name;
	ev.partition = part->p->partition;
	ev.leader = found->is_broken || part->against == node ? NO_NODE : part->against;
	ev.begin_offset = part->span.from;
	ev.end_offset = broker ? offset_in(&broker->ends, part) : -1;
	ev.high_watermark = part->span.to;
	ev.read = found->records;
	ev.complete = found->state != REPLICA_UNREAD;
	ev.up = found->state == REPLICA_SAME;
	ev.offset = found->at_offset;
	ev.text = found->what;
	event_copy(timeline_add(&part->results), &ev);
}

static void replica_report_unread(struct replica_comparison *k,
				  struct compared_partition *part, int32_t node,
				  const char *why)
{
	struct replica_result found = {.state = REPLICA_UNREAD, .at_offset = -1};

	found.what = xstrdup(why);
	replica_report_result(k, part, node, &found);
	free(found.what);
}

/* The first replica that is well becomes what the others are held against. */
static void compare_replica(struct replica_comparison *k, struct compared_partition *part,
			    int32_t id)
{
	const struct node *node = topology_by_id(cluster_topology(k->cluster), id);
	const struct broker_replica_info *broker = replicas_find_broker(k, id);
	char *dir = dir_of(broker, part);
	struct replica_result found;

	if (!node || !broker || !dir) {
		replica_report_unread(
			k, part, id,
			broker && *broker->why
				? broker->why
				: "its broker did not report its log directory");
	} else if (replica_comparison_is_over(k)) {
		replica_report_unread(k, part, id, "there was no time left for it");
	} else {
		part->span.begin = offset_in(&broker->begins, part);
		replica_log_read(k->cluster, node, dir, &part->span, k->batch_index,
				 part->against < 0, replica_comparison_is_over, k,
				 &found);
		if (found.state == REPLICA_SAME && part->against < 0)
			part->against = id;
		replica_report_result(k, part, id, &found);
		free(found.what);
	}
	free(dir);
}

/* ---- one partition ---- */

/* The first offset that all replicas have. */
static int64_t partition_common_start(const struct replica_comparison *k,
				      const struct compared_partition *part)
{
	int64_t start = 0;

	for (size_t i = 0; i < part->p->replicas.len; i++) {
		const struct broker_replica_info *broker = replicas_find_broker(
			k, part->p->replicas.id[i]);
		int64_t begin = broker ? offset_in(&broker->begins, part) : -1;

		if (begin > start)
			start = begin;
	}
	return start;
}

/* Why it is not to be compared at all, or NULL. */
static const char *partition_skip_reason(const struct replica_comparison *k,
					 struct compared_partition *part)
{
	const char *policy = described_config(part->topic, "cleanup.policy");
	const struct broker_replica_info *leader = replicas_find_broker(k,
									part->p->leader);

	if (replicas_topic_has_long_history(k->job, part->topic->name))
		return "the topic has many records from before the run";
	if (!part->topic->configs_told)
		return "the configuration of the topic is unknown";
	if (policy && strstr(policy, "compact"))
		return "the topic is compacted, by each replica for itself";
	part->span.to = leader ? offset_in(&leader->marks, part) : -1;
	if (part->span.to < 0)
		return "no leader reported the high watermark";
	part->span.from = partition_common_start(k, part);
	return NULL;
}

/* `why` not NULL: they are reported as not compared. */
static void compare_replicas(struct replica_comparison *k,
			     struct compared_partition *part, const char *why)
{
	const struct described_partition *p = part->p;

	timeline_release(&part->results);
	part->against = NO_NODE;
	if (!why && ids_has(&p->replicas, p->leader))
		compare_replica(k, part, p->leader);
	for (size_t i = 0; i < p->replicas.len; i++) {
		int32_t id = p->replicas.id[i];

		if (why)
			replica_report_unread(k, part, id, why);
		else if (id != p->leader)
			compare_replica(k, part, id);
	}
}

/* Each broker deletes old segments by itself, also while its log is being read. */
static bool retention_spoiled_comparison(struct replica_comparison *k,
					 const struct compared_partition *part)
{
	bool all_same = true;

	for (size_t i = 0; i < part->results.len; i++)
		all_same &= part->results.at[i].up || !part->results.at[i].complete;
	if (all_same)
		return false;
	replicas_query_brokers(k);
	return partition_common_start(k, part) > part->span.from;
}

static void compare_partition(struct replica_comparison *k,
			      const struct described_topic *t,
			      const struct described_partition *p)
{
	enum { MOST_STARTS = 4 };
	struct compared_partition part = {.topic = t, .p = p, .span = {.to = -1}};
	int starts = 0;

	do
		compare_replicas(
			k, &part,
			starts++ < MOST_STARTS
				? partition_skip_reason(k, &part)
				: "retention kept deleting what was being compared");
	while (retention_spoiled_comparison(k, &part));
	for (size_t i = 0; i < part.results.len; i++)
		k->job->publish(k->job->arg, &part.results.at[i]);
	timeline_release(&part.results);
}

/* ---- the whole ---- */

static void compare_all(struct replica_comparison *k)
{
	replicas_query_brokers(k);
	for (size_t i = 0; i < k->tables.n_topics; i++) {
		const struct described_topic *t = &k->tables.topics[i];

		for (size_t n = 0;
		     replicas_topic_is_selected(k, t->name) && n < t->n_partitions; n++)
			compare_partition(k, t, &t->partitions[n]);
	}
}

static void replica_comparison_release(struct replica_comparison *k)
{
	replicas_forget_brokers(k);
	batch_index_free(k->batch_index);
	description_release(&k->tables);
}

int replicas_compare(struct cluster *c, const struct replicas_job *job, struct err *e)
{
	struct replica_comparison k = {.cluster = c, .job = job};
	int rc = -1;

	clock_start(&k.clock);
	k.batch_index = batch_index_new(e);
	if (!k.batch_index)
		return -1;
	cluster_read_description(c, TABLES_NS, &k.tables);
	if (k.tables.topics_told) {
		compare_all(&k);
		rc = 0;
	} else {
		(void)err_set(e, CODE_NOT_READ, "no broker reported the replicas");
	}
	replica_comparison_release(&k);
	return rc;
}
