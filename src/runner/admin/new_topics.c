#include "runner/admin/new_topics.h"

#include "base/log.h"
#include "base/mem.h"
#include "kafka/protocol/api_groups.h"
#include "kafka/protocol/api_topics.h"
#include "runner/admin/admin_wire.h"

/* No fault is under way, so a broker that is slow to connect is far away or has just started. */
static const int64_t CONNECT_NS = 5 * NS_PER_S;

static int ask_brokers(struct cluster *c, int64_t timeout_ns, node_query_fn *question,
		       void *arg, struct err *e)
{
	struct node_query a;
	struct err why = {0};
	int rc;

	node_query_init(&a, c, SIDE_BROKER, NULL, timeout_ns);
	a.open_ns = CONNECT_NS;
	rc = node_query_in_turn(&a, question, arg, &why);
	node_query_release(&a);
	if (rc == 0)
		return 0;
	return err_set(
		e, why.kind == ERR_INTERRUPTED ? CODE_INTERRUPTED : CODE_TOPIC_NOT_MADE,
		"%s", why.msg);
}

/* ---- what a broker knows ---- */

struct topic_lookup {
	const char *name;
	/* false: the answer may be that the topic is missing, or lacks leaders */
	bool needs_leaders;
	bool may_create;
	/* the answer */
	bool exists;
	size_t partitions;
};

static enum query_result lookup_read_topic(struct topic_lookup *q, struct queried_node *n,
					   const struct topic_row *t)
{
	size_t led = 0;

	/* Without the right to see it, a topic cannot be written to or deleted either. */
	q->exists = t && t->error != KERR_UNKNOWN_TOPIC_OR_PARTITION &&
		    t->error != KERR_TOPIC_AUTHORIZATION_FAILED;
	q->partitions = t ? t->n_partitions : 0;
	for (size_t i = 0; i < q->partitions; i++)
		led += t->partitions[i].leader >= 0;
	if (!q->needs_leaders || (led > 0 && led == q->partitions))
		return QUERY_ANSWERED;
	if (t && t->error)
		(void)snprintf(n->why, sizeof(n->why), "%s", KERR_TEXT(t->error));
	else
		(void)snprintf(n->why, sizeof(n->why),
			       "%zu of %zu partitions have a leader", led, q->partitions);
	return QUERY_TRY_NEXT;
}

static enum query_result lookup_topic(struct node_query *a, struct queried_node *n,
				      void *arg, UNUSED struct err *e)
{
	struct topic_lookup *q = arg;
	struct metadata_view v = {0};
	struct text_list one = {0};
	enum query_result got;
	int rc;

	text_list_add(&one, q->name);
	rc = node_query_metadata(a, n, &one, q->may_create ? METADATA_CREATES : 0, &v);
	text_list_release(&one);
	if (rc < 0)
		return QUERY_TRY_NEXT;
	got = lookup_read_topic(q, n, topic_list_find(&v.topics, q->name));
	response_release(&metadata_response, &v);
	return got;
}

int admin_has_topic(struct cluster *c, const char *name, int64_t timeout_ns, bool *out,
		    struct err *e)
{
	struct topic_lookup q = {.name = name};

	if (ask_brokers(c, timeout_ns, lookup_topic, &q, e) < 0)
		return err_wrap(e, "cannot find out whether there is a '%s'", name);
	*out = q.exists;
	return 0;
}

struct group_lookup {
	const char *name;
	bool exists;
};

static enum query_result lookup_group(struct node_query *a, struct queried_node *n,
				      void *arg, struct err *e)
{
	struct group_lookup *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct group_list l = {0};
	enum query_result got;

	list_groups_request(&body);
	if (node_query_read(a, n, &list_groups_response, &body, &l) < 0)
		return QUERY_TRY_NEXT;
	got = admin_check_error(n, l.error, NULL, e);
	for (size_t i = 0; i < l.len; i++)
		q->exists |= strcmp(l.rows[i].name, q->name) == 0;
	response_release(&list_groups_response, &l);
	return got;
}

/* A broker that is no node of the topology is asked at the address that it advertises. */
static int lookup_group_at(struct node_query *all, const struct queried_node *lister,
			   const struct node_row *b, struct group_lookup *q,
			   struct err *e)
{
	int64_t left_ns = all->timeout_ns - clock_now(&all->clock);
	struct node other = {.id = b->id,
			     .broker = {.host = b->host,
					.port = b->port,
					.advertised_host = b->host,
					.protocol = lister->node->broker.protocol}};
	struct ids one = {.id = &other.id, .len = 1};
	struct node_query a;
	int rc;

	node_query_init(&a, all->cluster, SIDE_BROKER, &one,
			left_ns < 2 * CONNECT_NS ? left_ns : 2 * CONNECT_NS);
	a.open_ns = CONNECT_NS;
	if (!a.len)
		node_query_add(&a, &other);
	rc = node_query_in_turn(&a, lookup_group, q, e);
	node_query_release(&a);
	return rc;
}

/* If a broker does not answer, the list is read again: one that has just died leaves it. */
static enum query_result lookup_group_everywhere(struct node_query *a,
						 struct queried_node *n, void *arg,
						 struct err *e)
{
	struct group_lookup *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct metadata_view v = {0};
	struct err why = {0};
	int rc = 0;

	metadata_request(&body, GROUPS_TOPIC);
	if (node_query_read(a, n, &metadata_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	if (metadata_is_blank(&v))
		rc = err_set(&why, CODE_KAFKA_NO_ANSWER, "has no metadata yet");
	else if (v.brokers.len == 0)
		rc = err_set(&why, CODE_TOPIC_NOT_MADE, "the cluster reports no broker");
	for (size_t i = 0; rc == 0 && !q->exists && i < v.brokers.len; i++)
		rc = lookup_group_at(a, n, &v.brokers.rows[i], q, &why);
	response_release(&metadata_response, &v);
	if (rc == 0)
		return QUERY_ANSWERED;
	if (why.code != CODE_KAFKA_NO_ANSWER) {
		*e = why;
		return QUERY_REFUSED;
	}
	(void)snprintf(n->why, sizeof(n->why), "%.*s", (int)sizeof(n->why) - 1, why.msg);
	return QUERY_TRY_NEXT;
}

/* A query for the group's coordinator would make the cluster create the topic of offsets. */
int admin_has_group(struct cluster *c, const char *name, int64_t timeout_ns, bool *out,
		    struct err *e)
{
	struct group_lookup q = {.name = name};

	if (ask_brokers(c, timeout_ns, lookup_group_everywhere, &q, e) < 0)
		return err_wrap(e, "cannot find out whether there is a '%s'", name);
	*out = q.exists;
	return 0;
}

/* ---- creating ---- */

struct topic_creation {
	const struct topic_plan *topic;
	/* a request without a definite answer may have created it */
	bool may_be_ours;
	bool existed;
	int16_t error; /* of the last response */
};

static enum query_result create_topic_at(struct node_query *a, struct queried_node *n,
					 void *arg, struct err *e)
{
	struct topic_creation *q = arg;
	struct strbuf body = STRBUF_INIT;
	struct change_result r = {0};
	enum query_result got = QUERY_TRY_NEXT;

	create_topics_request(&body, q->topic, node_query_node_timeout_ms(a));
	if (node_query_read(a, n, &create_topics_response, &body, &r) < 0) {
		q->may_be_ours = true;
		return QUERY_TRY_NEXT;
	}
	/* In KRaft, a controller may resign after it has written the topic. With ZooKeeper, the other brokers do nothing. */
	q->may_be_ours |= r.error == KERR_REQUEST_TIMED_OUT ||
			  (r.error == KERR_NOT_CONTROLLER &&
			   !api_versions_show_zookeeper(&n->conn.versions));
	q->error = r.error;
	q->existed = r.error == KERR_TOPIC_ALREADY_EXISTS && !q->may_be_ours;
	if (r.error == KERR_TOPIC_ALREADY_EXISTS)
		got = QUERY_ANSWERED;
	else if (r.error == KERR_INVALID_REPLICATION_FACTOR) /* too few brokers, so far */
		(void)snprintf(n->why, sizeof(n->why), "%s",
			       r.message ? r.message : KERR_TEXT(r.error));
	else
		got = admin_check_error(n, r.error,
					r.error == KERR_TOPIC_AUTHORIZATION_FAILED
						? "the user needs the ACL Create on it"
						: r.message,
					e);
	response_release(&create_topics_response, &r);
	return got;
}

/* Leaves out the next thing that `error` may be about, and names it; NULL: there is none. */
static const char *canary_ask_for_less(struct topic_plan *t, int16_t error)
{
	static const char min_isr[] = "min.insync.replicas";
	bool may_be_config = error == KERR_POLICY_VIOLATION ||
			     error == KERR_INVALID_CONFIG ||
			     error == KERR_INVALID_REQUEST;

	if (may_be_config && params_get(&t->config, min_isr)) {
		params_remove(&t->config, min_isr);
		return min_isr;
	}
	if (may_be_config && t->config.len) {
		params_release(&t->config);
		return "any setting";
	}
	if (!t->placement || !(may_be_config || error == KERR_INVALID_REPLICA_ASSIGNMENT))
		return NULL;
	t->placement = NULL;
	return "a choice of brokers";
}

static int create_canary(struct cluster *c, struct topic_creation *q, int64_t timeout_ns,
			 struct err *e)
{
	const struct topic_plan *wanted = q->topic;
	struct topic_plan t = *wanted;
	struct strbuf without = STRBUF_INIT;
	struct err why = {0}, refusal = {0};
	const char *less;
	int rc;

	t.config = (struct params){0};
	for (size_t i = 0; i < wanted->config.len; i++)
		params_set(&t.config, wanted->config.item[i].name,
			   wanted->config.item[i].text, 0);
	q->topic = &t;
	while ((rc = ask_brokers(c, timeout_ns, create_topic_at, q, &why)) < 0 &&
	       (less = canary_ask_for_less(&t, q->error))) {
		strbuf_addf(&without, "%s%s", without.len ? " or " : "", less);
		refusal = why;
		why = (struct err){0};
		q->error = KERR_NONE;
	}
	q->topic = wanted;
	if (rc < 0)
		(void)err_set(e, (int)why.code, "%s%s", why.msg,
			      why.kind == ERR_INTERRUPTED
				      ? ""
				      : "; name an existing topic with --topic");
	else if (without.len)
		log_warning(CODE_CANARY_UNFIT, "load",
			    "topic '%s' was created without %s, because %s", t.name,
			    strbuf_text(&without), refusal.msg);
	params_release(&t.config);
	strbuf_release(&without);
	return rc;
}

static int await_leaders(struct cluster *c, const struct topic_plan *t,
			 int64_t timeout_ns, struct err *e)
{
	struct topic_lookup q = {.name = t->name, .needs_leaders = true};

	if (ask_brokers(c, timeout_ns, lookup_topic, &q, e) < 0)
		return err_wrap(e, "topic '%s' was created, but lacks leaders", t->name);
	if (q.partitions == (size_t)t->partitions)
		return 0;
	return err_set(e, CODE_TOPIC_DIFFERS,
		       "topic '%s' exists with %zu partitions, the scenario says %d",
		       t->name, q.partitions, t->partitions);
}

int admin_create_topics(struct cluster *c, const struct plan *plan, int64_t timeout_ns,
			const char **out_foreign, struct err *e)
{
	for (size_t i = 0; i < plan->n_topics; i++) {
		const struct topic_plan *t = &plan->topics[i];
		struct topic_creation q = {.topic = t};

		if (t->existing)
			continue;
		if ((t->is_canary
			     ? create_canary(c, &q, timeout_ns, e)
			     : ask_brokers(c, timeout_ns, create_topic_at, &q, e)) < 0)
			return err_wrap(e, "cannot create topic '%s'", t->name);
		if (q.existed && out_foreign) {
			*out_foreign = t->name;
			return err_set(e, CODE_TOPIC_DIFFERS,
				       "another program has just created topic '%s'",
				       t->name);
		}
		if (await_leaders(c, t, timeout_ns, e) < 0)
			return -1;
		/* It was on the disks of the nodes, if the cluster was just started. */
		if (q.existed)
			log_warning(
				CODE_TOPIC_LEFT, "load",
				"topic '%s' exists already and contains records of an earlier run: empty the data directories or volumes of the nodes, or give the topic another name",
				t->name);
	}
	return 0;
}

struct topic_plan admin_usual_topic(const struct cluster *c)
{
	size_t brokers = topology_brokers(cluster_topology(c));

	return (struct topic_plan){.partitions = 3,
				   .replication = brokers < 3 ? (int)brokers : 3};
}

int admin_ensure_topic(struct cluster *c, const char *name, struct topic_plan like,
		       struct err *e)
{
	const int64_t timeout_ns = 60 * NS_PER_S;
	bool exists = false;
	int rc = admin_has_topic(c, name, timeout_ns, &exists, e);

	if (rc < 0 || exists)
		return rc;
	like.name = xstrdup(name);
	rc = admin_create_topics(c, &(struct plan){.topics = &like, .n_topics = 1},
				 timeout_ns, NULL, e);
	free(like.name);
	return rc < 0 ? -1 : 1;
}

void admin_auto_create_topic(struct cluster *c, const char *name)
{
	struct topic_lookup q = {.name = name, .needs_leaders = true, .may_create = true};

	(void)ask_brokers(c, CONNECT_NS, lookup_topic, &q, &(struct err){0});
}
