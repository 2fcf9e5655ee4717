/* admin_partition.c - admin.h by Kafka's protocol: leaders and replicas of partitions. */
#include "base/clock.h"
#include "base/mem.h"
#include "kafka/protocol/api_partitions.h"
#include "kafka/protocol/api_topics.h"
#include "runner/admin/admin_wire.h"
#include "runner/cluster/cluster_ops.h"

enum { NODE_TIMEOUT_MS = 3000 };

/* ---- a topic's partitions ---- */

struct topic_question {
	const char *topic;
	int32_t partition;      /* -1: all */
	struct ids replicas;    /* out: of that partition */
	struct ids *partitions; /* out, or NULL: their numbers */
};

static enum query_result topic_fail_missing(const struct topic_question *q, struct err *e)
{
	if (q->partition < 0)
		(void)err_set(e, CODE_KAFKA_REFUSED, "there is no such topic");
	else
		(void)err_set(e, CODE_KAFKA_REFUSED, "there is no such partition");
	return QUERY_REFUSED;
}

static enum query_result topic_read_partitions(struct topic_question *q,
					       struct queried_node *n,
					       const struct topic_list *l, struct err *e)
{
	const struct topic_row *t = topic_list_find(l, q->topic);
	const struct partition_row *p;
	enum query_result got = t ? admin_check_error(n, t->error, NULL, e)
				  : topic_fail_missing(q, e);

	if (got != QUERY_ANSWERED)
		return got;
	for (size_t i = 0; q->partitions && i < t->n_partitions; i++)
		ids_add(q->partitions, t->partitions[i].index);
	if (q->partition < 0)
		return QUERY_ANSWERED;
	p = topic_row_partition(t, q->partition);
	if (!p)
		return topic_fail_missing(q, e);
	ids_copy(&q->replicas, &p->replicas);
	return QUERY_ANSWERED;
}

static enum query_result topic_query_partitions(struct node_query *a,
						struct queried_node *n, void *arg,
						struct err *e)
{
	struct topic_question *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct metadata_view v = {0};
	enum query_result got;

	metadata_request(&body, q->topic);
	if (node_query_read(a, n, &metadata_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	got = topic_read_partitions(q, n, &v.topics, e);
	response_release(&metadata_response, &v);
	return got;
}

int admin_replicas(struct cluster *c, const char *topic, int32_t partition,
		   int64_t timeout_ns, struct ids *out, struct err *e)
{
	if (c->admin)
		return c->admin->replicas(c, topic, partition, timeout_ns, out, e);

	struct topic_question q = {.topic = topic, .partition = partition};

	if (admin_query(c, SIDE_BROKER, timeout_ns, topic_query_partitions, &q, e) < 0)
		return err_wrap(e, "cannot read the replicas of %s/%d", topic, partition);
	*out = q.replicas;
	return 0;
}

int admin_count_partitions(struct cluster *c, const char *topic, int64_t timeout_ns,
			   int32_t *out, struct err *e)
{
	if (c->admin)
		return c->admin->count_partitions(c, topic, timeout_ns, out, e);

	struct ids all = {0};
	struct topic_question q = {.topic = topic, .partition = -1, .partitions = &all};

	if (admin_query(c, SIDE_BROKER, timeout_ns, topic_query_partitions, &q, e) < 0)
		return err_wrap(e, "cannot read the partitions of topic '%s'", topic);
	*out = (int32_t)all.len;
	ids_release(&all);
	return 0;
}

int admin_add_partitions(struct cluster *c, const char *topic, int32_t total,
			 int64_t timeout_ns, struct err *e)
{
	if (c->admin)
		return c->admin->add_partitions(c, topic, total, timeout_ns, e);

	struct strbuf body = STRBUF_INIT;
	struct change_result result = {0};

	create_partitions_request(&body, topic, total, NODE_TIMEOUT_MS);
	if (admin_request(c, admin_change_side(c), &create_partitions_response, &body,
			  timeout_ns, &result, e) < 0)
		return err_wrap(e, "cannot add partitions to topic '%s'", topic);
	response_release(&create_partitions_response, &result);
	return 0;
}

/* ---- elections ---- */

struct election_question {
	enum admin_election how;
	const char *topic;      /* NULL: all */
	struct ids partitions;  /* of it */
	size_t elected;         /* out */
	struct strbuf failures; /* out */
};

static enum query_result read_row(struct election_question *q, struct queried_node *n,
				  const char *topic, const struct election_row *row,
				  struct err *e)
{
	if (row->error == KERR_ELECTION_NOT_NEEDED)
		return QUERY_ANSWERED;
	if (kafka_error_is_transient(row->error) ||
	    row->error == KERR_UNKNOWN_TOPIC_OR_PARTITION)
		return admin_check_error(n, row->error, row->message, e);
	if (row->error == KERR_NONE)
		q->elected++;
	else
		strbuf_addf(&q->failures, "%s%s/%d: %s", q->failures.len ? "; " : "",
			    topic, row->partition, KERR_TEXT(row->error));
	return QUERY_ANSWERED;
}

static enum query_result read_election(struct election_question *q,
				       struct queried_node *n,
				       const struct election_view *v, struct err *e)
{
	enum query_result got = admin_check_error(n, v->error, NULL, e);

	q->elected = 0;
	strbuf_clear(&q->failures);
	for (size_t i = 0; i < v->n_topics; i++)
		for (size_t k = 0; k < v->topics[i].n_rows && got == QUERY_ANSWERED; k++)
			got = read_row(q, n, v->topics[i].topic, &v->topics[i].rows[k],
				       e);
	return got;
}

static enum query_result election_run(struct node_query *a, struct queried_node *n,
				      void *arg, struct err *e)
{
	struct election_question *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct election_view v = {0};
	enum query_result got;

	elect_leaders_request(&body,
			      q->how == ADMIN_ELECT_UNCLEAN ? ELECTION_UNCLEAN
							    : ELECTION_PREFERRED,
			      q->topic, &q->partitions, node_query_node_timeout_ms(a));
	if (node_query_read(a, n, &elect_leaders_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	got = read_election(q, n, &v, e);
	response_release(&elect_leaders_response, &v);
	return got;
}

static int fail_election(enum admin_election how, const char *topic, int32_t partition,
			 struct err *e)
{
	const char *kind = how == ADMIN_ELECT_UNCLEAN ? "unclean" : "preferred";

	if (!topic)
		return err_wrap(e, "cannot elect %s leaders", kind);
	if (partition < 0)
		return err_wrap(e, "cannot elect %s leaders of topic '%s'", kind, topic);
	return err_wrap(e, "cannot elect the %s leader of %s/%d", kind, topic, partition);
}

/* Which partitions, as the request wants them: all of a topic must be numbered. */
static int election_list_partitions(struct cluster *c, const char *topic,
				    int32_t partition, int64_t timeout_ns,
				    struct ids *out, struct err *e)
{
	struct topic_question q = {.topic = topic, .partition = -1, .partitions = out};

	if (!topic)
		return 0;
	if (partition < 0)
		return admin_query(c, SIDE_BROKER, timeout_ns, topic_query_partitions, &q,
				   e);
	ids_add(out, partition);
	return 0;
}

int admin_elect(struct cluster *c, enum admin_election how, const char *topic,
		int32_t partition, int64_t timeout_ns, size_t *out_elected,
		struct strbuf *failures, struct err *e)
{
	if (c->admin)
		return c->admin->elect(c, how, topic, partition, timeout_ns, out_elected,
				       failures, e);

	struct election_question q = {.how = how, .topic = topic};
	struct clock clock;
	int rc;

	clock_start(&clock);
	rc = election_list_partitions(c, topic, partition, timeout_ns, &q.partitions, e);
	if (rc == 0)
		rc = admin_query(c, admin_change_side(c), timeout_ns - clock_now(&clock),
				 election_run, &q, e);
	if (rc < 0) {
		fail_election(how, topic, partition, e);
	} else {
		*out_elected = q.elected;
		strbuf_addstr(failures, strbuf_text(&q.failures));
	}
	strbuf_release(&q.failures);
	ids_release(&q.partitions);
	return rc;
}

/* ---- moves ---- */

struct reassign_query {
	const char *topic;
	int32_t partition;
	const struct ids *to; /* NULL: cancel */
};

static enum query_result reassignment_alter_once(struct node_query *a,
						 struct queried_node *n,
						 struct reassign_query *q,
						 const struct ids *to, struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct reassign_result reply;
	enum query_result got = QUERY_ANSWERED;

	alter_reassignments_request(&body, q->topic, q->partition, to,
				    node_query_node_timeout_ms(a));
	if (node_query_read(a, n, &alter_reassignments_response, &body, &reply) < 0)
		return QUERY_TRY_NEXT;
	if (to || reply.result.error != KERR_NO_REASSIGNMENT_IN_PROGRESS)
		got = admin_check_error(n, reply.result.error, reply.result.message, e);
	response_release(&alter_reassignments_response, &reply);
	return got;
}

/*
 * Cancels a reassignment in progress first, if there is one. If Kafka 4.3 is asked to reverse it instead, one replica is
 * both added and removed, and the reassignment never ends.
 */
static enum query_result reassignment_alter(struct node_query *a, struct queried_node *n,
					    void *arg, struct err *e)
{
	struct reassign_query *q = arg;
	struct err ignored = {0};

	if (q->to && reassignment_alter_once(a, n, q, NULL, &ignored) == QUERY_TRY_NEXT)
		return QUERY_TRY_NEXT;
	return n->conn.state == KCONN_READY ? reassignment_alter_once(a, n, q, q->to, e)
					    : QUERY_TRY_NEXT;
}

int admin_reassign(struct cluster *c, const char *topic, int32_t partition,
		   const struct ids *to, int64_t timeout_ns, struct err *e)
{
	if (c->admin)
		return c->admin->move(c, topic, partition, to, timeout_ns, e);

	struct reassign_query q = {.topic = topic, .partition = partition, .to = to};
	struct strbuf where = STRBUF_INIT;
	int rc = admin_query(c, admin_change_side(c), timeout_ns, reassignment_alter, &q,
			     e);

	if (rc < 0 && to) {
		ids_text(to, &where);
		err_wrap(e, "cannot move %s/%d to the brokers %s", topic, partition,
			 strbuf_text(&where));
	} else if (rc < 0) {
		err_wrap(e, "cannot cancel the reassignment of %s/%d", topic, partition);
	}
	strbuf_release(&where);
	return rc;
}

int admin_is_reassigning(struct cluster *c, const char *topic, int32_t partition,
			 int64_t timeout_ns, bool *out, struct err *e)
{
	if (c->admin)
		return c->admin->is_reassigning(c, topic, partition, timeout_ns, out, e);

	struct strbuf body = STRBUF_INIT;
	struct reassignment_view v = {0};

	list_reassignments_request(&body, topic, partition, NODE_TIMEOUT_MS);
	if (admin_read_active(c, &list_reassignments_response, &body, timeout_ns, &v, e) <
	    0)
		return !topic ? err_wrap(e, "cannot list the reassignments")
			      : err_wrap(
					e,
					"cannot determine whether %s/%d is being reassigned",
					topic, partition);
	*out = topic ? reassignment_view_find(&v, topic, partition) != NULL
		     : v.n_topics > 0;
	response_release(&list_reassignments_response, &v);
	return 0;
}
