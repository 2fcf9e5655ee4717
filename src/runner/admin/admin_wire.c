/* admin_wire.c - admin.h by Kafka's protocol: requests about topics, partitions and groups. */
#include "runner/admin/admin_wire.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "kafka/protocol/api_groups.h"
#include "kafka/protocol/api_partitions.h"
#include "kafka/protocol/api_topics.h"
#include "model/cluster/kafka_setting.h"
#include "runner/admin/node_query.h"
#include "runner/cluster/cluster_ops.h"

/* ---- queries ---- */

enum side admin_change_side(const struct cluster *c)
{
	const struct topology *t = cluster_topology(c);

	for (size_t i = 0; i < t->len; i++)
		if ((t->nodes[i].roles & ROLE_CONTROLLER) && !t->nodes[i].controller.host)
			return SIDE_BROKER;
	return topology_voters(t) ? SIDE_CONTROLLER : SIDE_BROKER;
}

int admin_query(struct cluster *c, enum side side, int64_t timeout_ns,
		node_query_fn *question, void *arg, struct err *e)
{
	struct node_query a;
	int rc;

	node_query_init(&a, c, side, NULL, timeout_ns);
	rc = node_query_in_turn(&a, question, arg, e);
	node_query_release(&a);
	return rc;
}

enum query_result admin_check_error(struct queried_node *n, int16_t error,
				    const char *message, struct err *e)
{
	if (error == KERR_NONE)
		return QUERY_ANSWERED;
	(void)snprintf(n->why, sizeof(n->why), "%s", KERR_TEXT(error));
	if (kafka_error_is_transient(error))
		return QUERY_TRY_NEXT;
	(void)err_set(e, CODE_KAFKA_REFUSED, "node %d says %s%s%s", n->node->id,
		      KERR_TEXT(error), message && *message ? ": " : "",
		      message ? message : "");
	return QUERY_REFUSED;
}

struct admin_exchange {
	const struct response *response;
	const struct strbuf *body;
	void *out;
};

static enum query_result admin_request_once(struct node_query *a, struct queried_node *n,
					    void *arg, struct err *e)
{
	const struct admin_exchange *x = arg;
	struct strbuf body = STRBUF_INIT;
	struct change_result begin;
	enum query_result got;

	strbuf_add(&body, x->body->buf, x->body->len);
	if (node_query_read(a, n, x->response, &body, x->out) < 0)
		return QUERY_TRY_NEXT;
	memcpy(&begin, x->out, sizeof(begin));
	got = admin_check_error(n, begin.error, begin.message, e);
	if (got != QUERY_ANSWERED)
		response_release(x->response, x->out);
	return got;
}

int admin_request(struct cluster *c, enum side side, const struct response *m,
		  struct strbuf *body, int64_t timeout_ns, void *out, struct err *e)
{
	struct admin_exchange x = {m, body, out};
	int rc = admin_query(c, side, timeout_ns, admin_request_once, &x, e);

	strbuf_release(body);
	return rc;
}

/* A former leader may still claim, so the highest epoch counts. NULL: none claims. */
static struct queried_node *admin_find_active(struct node_query *a)
{
	struct strbuf body = STRBUF_INIT;
	struct queried_node *active = NULL;
	int32_t epoch = -1;
	bool *responded;

	describe_quorum_request(&body);
	responded = node_query_all(a, KAPI_DESCRIBE_QUORUM, &body);
	for (size_t i = 0; i < a->len; i++) {
		struct queried_node *n = &a->nodes[i];
		struct quorum_view v = {0};

		if (!responded[i] ||
		    node_query_reply(n, &describe_quorum_response, &v) < 0)
			continue;
		if (v.error) {
			(void)snprintf(n->why, sizeof(n->why), "%s", KERR_TEXT(v.error));
		} else if (v.epoch > epoch) {
			epoch = v.epoch;
			active = n;
		}
		response_release(&describe_quorum_response, &v);
	}
	free(responded);
	return active;
}

static enum query_result admin_read_active_once(struct node_query *a,
						struct queried_node *n, void *arg,
						struct err *e)
{
	/* A broker forwards the request. */
	struct queried_node *asked = a->side == SIDE_BROKER ? n : admin_find_active(a);

	return asked ? admin_request_once(a, asked, arg, e) : QUERY_TRY_NEXT;
}

int admin_read_active(struct cluster *c, const struct response *m, struct strbuf *body,
		      int64_t timeout_ns, void *out, struct err *e)
{
	struct admin_exchange x = {m, body, out};
	int rc = admin_query(c, admin_change_side(c), timeout_ns, admin_read_active_once,
			     &x, e);

	strbuf_release(body);
	return rc;
}

/* ---- a topic's configuration ---- */

/* The value, and where it is set. Caller frees *out; NULL: none. */
static int topic_config_read(struct cluster *c, const char *topic, const char *key,
			     int64_t timeout_ns, char **out, int8_t *out_source,
			     struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct config_view v = {0};
	const struct config_row *row;
	int rc;

	describe_configs_request(&body, topic, key);
	rc = admin_request(c, SIDE_BROKER, &describe_configs_response, &body, timeout_ns,
			   &v, e);
	row = config_view_find(&v, key);
	if (row) {
		*out = xstrdup_or_null(row->value);
		*out_source = row->source;
	} else if (rc == 0) {
		rc = err_set(e, CODE_KAFKA_GARBLED, "a topic has no such setting");
	}
	response_release(&describe_configs_response, &v);
	return rc < 0 ? err_wrap(e, "cannot read '%s' of topic '%s'", key, topic) : 0;
}

int admin_topic_config(struct cluster *c, const char *topic, const char *key,
		       int64_t timeout_ns, char **out, struct err *e)
{
	if (c->admin)
		return c->admin->topic_config(c, topic, key, timeout_ns, out, e);

	char *value = NULL;
	int8_t source = 0;

	if (topic_config_read(c, topic, key, timeout_ns, &value, &source, e) < 0)
		return -1;
	if (source != CONFIG_OF_TOPIC) {
		free(value);
		value = NULL;
	}
	*out = value;
	return 0;
}

int admin_topic_value(struct cluster *c, const char *topic, const char *key,
		      int64_t timeout_ns, char **out, struct err *e)
{
	int8_t source = 0;

	if (c->admin)
		return c->admin->topic_config(c, topic, key, timeout_ns, out, e);
	return topic_config_read(c, topic, key, timeout_ns, out, &source, e);
}

int admin_min_insync(struct cluster *c, const char *topic, int64_t timeout_ns, int *out,
		     struct err *e)
{
	if (c->admin)
		return c->admin->min_insync(c, topic, timeout_ns, out, e);

	const char *key = kafka_setting_rows[SETTING_MIN_ISR].key;
	char *value = NULL;
	int8_t source = 0;
	struct setting_value v;
	int rc = 0;

	if (topic_config_read(c, topic, key, timeout_ns, &value, &source, e) < 0)
		return -1;
	v = kafka_setting_parse(SETTING_MIN_ISR, value, SOURCE_CLUSTER);
	if (v.source)
		*out = (int)v.value;
	else
		rc = err_set(e, CODE_KAFKA_GARBLED,
			     "'%s' of topic '%s' is '%s', no number", key, topic,
			     value ? value : "");
	free(value);
	return rc;
}

int admin_set_topic_config(struct cluster *c, const char *topic, const char *key,
			   const char *value, int64_t timeout_ns, struct err *e)
{
	if (c->admin)
		return c->admin->set_topic_config(c, topic, key, value, timeout_ns, e);

	struct strbuf body = STRBUF_INIT;
	struct change_result result = {0};
	int rc;

	alter_configs_request(&body, topic, key, value);
	rc = admin_request(c, admin_change_side(c), &alter_configs_response, &body,
			   timeout_ns, &result, e);
	response_release(&alter_configs_response, &result);
	if (rc < 0 && value)
		return err_wrap(e, "cannot set '%s' of topic '%s' to '%s'", key, topic,
				value);
	return rc < 0 ? err_wrap(e, "cannot unset '%s' of topic '%s'", key, topic) : 0;
}

/* ---- where a group's coordinator is ---- */

int admin_coordinator(struct cluster *c, const char *group, int64_t timeout_ns,
		      int32_t *out_node, struct err *e)
{
	if (c->admin)
		return c->admin->coordinator(c, group, timeout_ns, out_node, e);

	struct strbuf body = STRBUF_INIT;
	struct coordinator_view v = {0};

	find_coordinator_request(&body, group);
	if (admin_request(c, SIDE_BROKER, &find_coordinator_response, &body, timeout_ns,
			  &v, e) < 0)
		return err_wrap(e, "cannot find the coordinator of group '%s'", group);
	*out_node = v.node;
	response_release(&find_coordinator_response, &v);
	return 0;
}

/* ---- how far copies of a partition have come ---- */

/* The log end offset in the response, or -1. */
static int64_t read_log_end(struct queried_node *n, const char *topic, int32_t partition)
{
	const struct offset_row *row;
	struct offset_view v = {0};
	int64_t end = -1;

	if (node_query_reply(n, &list_offsets_response, &v) < 0)
		return -1;
	row = offset_view_find(&v, topic, partition);
	if (row && row->error)
		(void)snprintf(n->why, sizeof(n->why), "%s", KERR_TEXT(row->error));
	else if (row)
		end = row->offset;
	response_release(&list_offsets_response, &v);
	return end;
}

static int no_log_end(const struct node_query *a, const char *topic, int32_t partition,
		      struct err *e)
{
	struct strbuf failures = STRBUF_INIT;

	node_query_reasons(a, "no answer", &failures);
	(void)err_set(e, CODE_NOT_READ,
		      "no broker reports the log end offset of its replica of %s/%d (%s)",
		      topic, partition,
		      a->len ? strbuf_text(&failures) : "none can be reached");
	strbuf_release(&failures);
	return -1;
}

/* All brokers are asked at the same time, because the logs grow. */
int admin_replica_lags(struct cluster *c, const char *topic, int32_t partition,
		       const struct ids *of, int64_t timeout_ns, int64_t *out,
		       struct err *e)
{
	if (c->admin)
		return c->admin->replica_lags(c, topic, partition, of, timeout_ns, out,
					      e);

	const struct offset_query q = {topic, partition, OFFSET_LATEST};
	int64_t *ends = xcalloc(of->len, sizeof(*ends)), farthest = -1;
	struct strbuf body = STRBUF_INIT;
	struct node_query a;
	bool *responded;
	int rc = 0;

	node_query_init(&a, c, SIDE_BROKER, of, timeout_ns);
	node_query_open(&a);
	list_offsets_request(&body, OFFSETS_AS_DEBUGGER, &q, 1);
	responded = node_query_all(&a, KAPI_LIST_OFFSETS, &body);
	for (size_t i = 0; i < of->len; i++) {
		ends[i] = -1;
		for (size_t k = 0; k < a.len; k++)
			if (responded[k] && a.nodes[k].node->id == of->id[i])
				ends[i] = read_log_end(&a.nodes[k], topic, partition);
		farthest = ends[i] > farthest ? ends[i] : farthest;
	}
	if (farthest < 0)
		rc = no_log_end(&a, topic, partition, e);
	for (size_t i = 0; rc == 0 && i < of->len; i++)
		out[i] = ends[i] < 0 ? -1 : farthest - ends[i];
	node_query_release(&a);
	free(responded);
	free(ends);
	return rc;
}

/* ---- deletion of topics and groups ---- */

/* Time for one coordinator; another one may have taken over meanwhile. */
#define ROUND_NS (5 * NS_PER_S)
#define LEAST_NS (500 * NS_PER_MS) /* a shorter attempt would only time out */

struct admin_removal {
	const char *name;
	bool was_there; /* out */
};

static enum query_result topic_delete(struct node_query *a, struct queried_node *n,
				      void *arg, struct err *e)
{
	struct admin_removal *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct change_result result = {0};
	enum query_result got = QUERY_ANSWERED;

	delete_topics_request(&body, q->name, node_query_node_timeout_ms(a));
	if (node_query_read(a, n, &delete_topics_response, &body, &result) < 0)
		return QUERY_TRY_NEXT;
	q->was_there |= result.error == KERR_NONE;
	if (result.error != KERR_UNKNOWN_TOPIC_OR_PARTITION)
		got = admin_check_error(n, result.error, result.message, e);
	response_release(&delete_topics_response, &result);
	return got;
}

int admin_delete_topic(struct cluster *c, const char *topic, int64_t timeout_ns,
		       bool *out_was_there, struct err *e)
{
	if (c->admin)
		return c->admin->delete_topic(c, topic, timeout_ns, out_was_there, e);

	struct admin_removal q = {.name = topic};

	if (admin_query(c, admin_change_side(c), timeout_ns, topic_delete, &q, e) < 0)
		return err_wrap(e, "cannot delete topic '%s'", topic);
	*out_was_there = q.was_there;
	return 0;
}

/* A query for the coordinator would make the cluster create the topic, so its existence is checked first. */
static enum query_result groups_topic_query(struct node_query *a, struct queried_node *n,
					    void *arg, struct err *e)
{
	bool *out = arg;
	struct strbuf body = STRBUF_INIT;
	struct metadata_view v = {0};
	const struct topic_row *row;
	enum query_result got = QUERY_ANSWERED;

	metadata_request(&body, GROUPS_TOPIC);
	if (node_query_read(a, n, &metadata_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	row = topic_list_find(&v.topics, GROUPS_TOPIC);
	*out = row && row->error != KERR_UNKNOWN_TOPIC_OR_PARTITION;
	/* Groups can be deleted without the right to see that topic. */
	if (metadata_is_blank(&v))
		got = admin_check_error(n, KERR_BROKER_NOT_AVAILABLE, NULL, e);
	else if (*out && row->error != KERR_TOPIC_AUTHORIZATION_FAILED)
		got = admin_check_error(n, row->error, NULL, e);
	response_release(&metadata_response, &v);
	return got;
}

static enum query_result group_delete(struct node_query *a, struct queried_node *n,
				      void *arg, struct err *e)
{
	struct admin_removal *q = arg;
	struct strbuf body = STRBUF_INIT;
	int16_t error = 0;

	if (kconn_version(&n->conn, KAPI_DELETE_GROUPS, INT16_MAX) < 0) {
		log_info(
			"cluster",
			"the broker cannot delete groups, so '%s' stays until its offsets expire",
			q->name);
		return QUERY_ANSWERED;
	}
	delete_groups_request(&body, q->name);
	if (node_query_read(a, n, &delete_groups_response, &body, &error) < 0)
		return QUERY_TRY_NEXT;
	if (error == KERR_GROUP_ID_NOT_FOUND)
		return QUERY_ANSWERED;
	if (error == KERR_NON_EMPTY_GROUP || error == KERR_NOT_COORDINATOR) {
		(void)snprintf(n->why, sizeof(n->why), "%s", KERR_TEXT(error));
		return QUERY_TRY_NEXT; /* dead members are removed when their sessions have expired */
	}
	q->was_there |= error == KERR_NONE;
	return admin_check_error(n, error, NULL, e);
}

static int group_delete_at_coordinator(struct cluster *c, struct admin_removal *q,
				       int64_t timeout_ns, struct err *e)
{
	struct ids only = {0};
	struct node_query a;
	int32_t node = -1;
	int rc;

	if (admin_coordinator(c, q->name, timeout_ns, &node, e) < 0)
		return -1;
	ids_add(&only, node);
	node_query_init(&a, c, SIDE_BROKER, &only, timeout_ns);
	rc = node_query_in_turn(&a, group_delete, q, e);
	node_query_release(&a);
	ids_release(&only);
	return rc;
}

static int group_delete_until(struct cluster *c, struct admin_removal *q,
			      int64_t timeout_ns, struct err *e)
{
	struct clock clock;

	clock_start(&clock);
	for (;;) {
		int64_t left = timeout_ns - clock_now(&clock);
		struct err why = {0};

		if (group_delete_at_coordinator(c, q, left < ROUND_NS ? left : ROUND_NS,
						&why) == 0)
			return 0;
		if (why.kind == ERR_INTERRUPTED || why.code == CODE_KAFKA_REFUSED ||
		    why.code == CODE_KAFKA_GARBLED ||
		    timeout_ns - clock_now(&clock) < LEAST_NS) {
			*e = why;
			return -1;
		}
	}
}

int admin_delete_group(struct cluster *c, const char *group, int64_t timeout_ns,
		       bool *out_was_there, struct err *e)
{
	if (c->admin)
		return c->admin->delete_group(c, group, timeout_ns, out_was_there, e);

	struct admin_removal q = {.name = group};
	bool has_groups = false;
	int rc = admin_query(c, SIDE_BROKER, timeout_ns, groups_topic_query, &has_groups,
			     e);

	if (rc == 0 && has_groups)
		rc = group_delete_until(c, &q, timeout_ns, e);
	if (rc < 0)
		return err_wrap(e, "cannot delete group '%s'", group);
	*out_was_there = q.was_there;
	return 0;
}
