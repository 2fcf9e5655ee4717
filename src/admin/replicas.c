#include "admin/replicas.h"

#include "admin/cluster_description.h"
#include "admin/node_query.h"
#include "admin/replica_log.h"
#include "base/mem.h"
#include "kafka/protocol/api_partitions.h"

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

struct comparing {
	struct cluster *cluster;
	const struct replicas_job *job;
	struct clock clock;
	struct description tables;
	struct broker_replica_info *told; /* as asking.nodes */
	size_t n_told;
	struct batch_index *batch_index;
};

/* One partition's replicas, the leader first. */
struct one {
	const struct described_topic *topic;
	const struct described_partition *p;
	struct log_span span;
	int32_t against; /* node whose log was read; -1: none yet */
};

static bool replica_comparison_is_over(void *arg)
{
	const struct comparing *k = arg;

	return clock_now(&k->clock) >= k->job->timeout_ns ||
	       (k->job->stop && k->job->stop(k->job->arg));
}

static bool replicas_topic_is_selected(const struct comparing *k, const char *topic)
{
	for (size_t i = 0; i < k->job->n_topics; i++)
		if (strcmp(k->job->topics[i], topic) == 0)
			return true;
	return false;
}

/* ---- reports of the brokers about their replicas ---- */

/* Which partitions a question to one node is about. */
enum about { ABOUT_COPIES, ABOUT_LED };

static void broker_query_offsets(const struct comparing *k, struct node_query *a,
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

static void replicas_query_brokers(struct comparing *k)
{
	struct node_query a;

	node_query_init(&a, k->cluster, SIDE_BROKER, NULL, ASK_NS);
	node_query_open(&a);
	k->told = xcalloc(a.len + 1, sizeof(*k->told));
	k->n_told = a.len;
	for (size_t i = 0; i < a.len; i++) {
		struct queried_node *n = &a.nodes[i];
		struct broker_replica_info *t = &k->told[i];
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

static const struct broker_replica_info *replicas_find_broker(const struct comparing *k,
							      int32_t node)
{
	for (size_t i = 0; i < k->n_told; i++)
		if (k->told[i].node == node)
			return &k->told[i];
	return NULL;
}

/* -1: unknown. */
static int64_t offset_in(const struct offset_view *v, const struct one *one)
{
	const struct offset_row *row = offset_view_find(v, one->topic->name,
							one->p->partition);

	return row && row->error == KERR_NONE ? row->offset : -1;
}

/* "/data/t-0"; NULL: unknown. Caller frees. */
static char *dir_of(const struct broker_replica_info *told, const struct one *one)
{
	for (size_t i = 0; told && i < told->dirs.len; i++) {
		const struct log_dir *d = &told->dirs.dirs[i];

		for (size_t t = 0; t < d->n_topics; t++)
			for (size_t n = 0;
			     strcmp(d->topics[t].name, one->topic->name) == 0 &&
			     n < d->topics[t].n_rows;
			     n++)
				if (d->topics[t].rows[n].partition == one->p->partition &&
				    !d->topics[t].rows[n].is_future)
					return xasprintf("%s/%s-%d", d->path,
							 one->topic->name,
							 one->p->partition);
	}
	return NULL;
}

/* ---- one replica ---- */

static void replica_report_result(struct comparing *k, const struct one *one,
				  int32_t node, const struct replica_result *found)
{
	const struct broker_replica_info *told = replicas_find_broker(k, node);
	struct event ev = EVENT(REPLICA, 0);

	ev.node = node;
	ev.topic = one->topic->name;
	ev.partition = one->p->partition;
	ev.leader = found->is_broken || one->against == node ? NO_NODE : one->against;
	ev.begin_offset = one->span.from;
	ev.end_offset = told ? offset_in(&told->ends, one) : -1;
	ev.high_watermark = one->span.to;
	ev.read = found->records;
	ev.complete = found->state != REPLICA_UNREAD;
	ev.up = found->state == REPLICA_SAME;
	ev.offset = found->at_offset;
	ev.text = found->what;
	k->job->publish(k->job->arg, &ev);
}

static void replica_report_unread(struct comparing *k, const struct one *one,
				  int32_t node, const char *why)
{
	struct replica_result found = {.state = REPLICA_UNREAD, .at_offset = -1};

	found.what = xstrdup(why);
	replica_report_result(k, one, node, &found);
	free(found.what);
}

/* The first replica that is well becomes what the others are held against. */
static void compare_one(struct comparing *k, struct one *one, int32_t id)
{
	const struct node *node = topology_by_id(cluster_topology(k->cluster), id);
	const struct broker_replica_info *told = replicas_find_broker(k, id);
	char *dir = dir_of(told, one);
	struct replica_result found;

	if (!node || !told || !dir) {
		replica_report_unread(
			k, one, id,
			told && *told->why
				? told->why
				: "its broker did not report its log directory");
	} else if (replica_comparison_is_over(k)) {
		replica_report_unread(k, one, id, "there was no time left for it");
	} else {
		one->span.begin = offset_in(&told->begins, one);
		replica_log_read(k->cluster, node, dir, &one->span, k->batch_index,
				 one->against < 0, replica_comparison_is_over, k, &found);
		if (found.state == REPLICA_SAME && one->against < 0)
			one->against = id;
		replica_report_result(k, one, id, &found);
		free(found.what);
	}
	free(dir);
}

/* ---- one partition ---- */

/* Why it is not to be compared at all, or NULL. */
static const char *partition_skip_reason(const struct comparing *k, struct one *one)
{
	const char *policy = described_config(one->topic, "cleanup.policy");
	const struct broker_replica_info *leader = replicas_find_broker(k,
									one->p->leader);

	if (!one->topic->configs_told)
		return "the configuration of the topic is unknown";
	if (policy && strstr(policy, "compact"))
		return "the topic is compacted, by each replica for itself";
	one->span.to = leader ? offset_in(&leader->marks, one) : -1;
	if (one->span.to < 0)
		return "no leader reported the high watermark";
	for (size_t i = 0; i < one->p->replicas.len; i++) {
		const struct broker_replica_info *told = replicas_find_broker(
			k, one->p->replicas.id[i]);
		int64_t begin = told ? offset_in(&told->begins, one) : -1;

		if (begin > one->span.from)
			one->span.from = begin;
	}
	return NULL;
}

static void compare_partition(struct comparing *k, const struct described_topic *t,
			      const struct described_partition *p)
{
	struct one one = {.topic = t, .p = p, .span = {.to = -1}, .against = NO_NODE};
	const char *why = partition_skip_reason(k, &one);

	if (!why && ids_has(&p->replicas, p->leader))
		compare_one(k, &one, p->leader);
	for (size_t i = 0; i < p->replicas.len; i++) {
		int32_t id = p->replicas.id[i];

		if (why)
			replica_report_unread(k, &one, id, why);
		else if (id != p->leader)
			compare_one(k, &one, id);
	}
}

/* ---- the whole ---- */

static void compare_all(struct comparing *k)
{
	replicas_query_brokers(k);
	for (size_t i = 0; i < k->tables.n_topics; i++) {
		const struct described_topic *t = &k->tables.topics[i];

		for (size_t n = 0;
		     replicas_topic_is_selected(k, t->name) && n < t->n_partitions; n++)
			compare_partition(k, t, &t->partitions[n]);
	}
}

static void replica_comparison_release(struct comparing *k)
{
	for (size_t i = 0; i < k->n_told; i++) {
		response_release(&describe_log_dirs_response, &k->told[i].dirs);
		response_release(&list_offsets_response, &k->told[i].begins);
		response_release(&list_offsets_response, &k->told[i].ends);
		response_release(&list_offsets_response, &k->told[i].marks);
	}
	free(k->told);
	batch_index_free(k->batch_index);
	description_release(&k->tables);
}

int replicas_compare(struct cluster *c, const struct replicas_job *job, struct err *e)
{
	struct comparing k = {.cluster = c, .job = job};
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
