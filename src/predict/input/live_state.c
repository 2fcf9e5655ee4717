#include "predict/input/live_state.h"

#include "base/mem.h"
#include "base/str.h"
#include "kafka/security/client_properties.h"
#include "model/failures/what_if_model.h"
#include "runner/admin/broker_access.h"
#include "runner/admin/hidden_topics.h"
#include "runner/admin/node_description.h"

enum { POLL_MS = 100 };

static void pause_query(const struct node_query *a)
{
	clock_sleep_until(&a->clock, clock_now(&a->clock) + POLL_MS * NS_PER_MS);
}

/* ---- evidence that all live sources share ---- */

static void live_state_check_topics(struct cluster_state *s)
{
	const struct description *d = &s->now;

	s->evidence.has_all_topics = !d->topics_hidden;
	if (d->topics_hidden)
		cluster_state_explain(
			s, MISSING_TOPICS,
			"the user may not describe every topic, or the log directories",
			"allow it Describe on the cluster and on all topics, and deny it "
			"none: kafka-acls --add --allow-principal User:NAME --operation "
			"Describe --operation DescribeConfigs --topic '*' --cluster");
	for (size_t i = 0; i < d->n_nodes && s->evidence.has_all_topics; i++) {
		const struct described_node *n = &d->nodes[i];
		char *cause;

		if (!n->is_broker || n->bytes >= 0 || described_node_is_down(n))
			continue;
		cause = xasprintf("node %d did not list its log directories%s%s", n->id,
				  n->why ? ": " : "", n->why ? n->why : "");
		cluster_state_explain(s, MISSING_TOPICS, cause,
				      "ask again, from where all brokers can be reached");
		s->evidence.has_all_topics = false;
		free(cause);
	}
}

/* `failure` NULL: the request was answered. */
static void live_state_check_configs(struct cluster_state *s, const char *failure)
{
	const struct description *d = &s->now;

	if (failure)
		cluster_state_explain(s, MISSING_MIN_ISR, failure, NULL);
	for (size_t i = 0; i < d->n_topics; i++) {
		char *cause;

		if (described_topic_setting(&d->topics[i], SETTING_MIN_ISR).source)
			continue;
		cause = xasprintf("the settings of topic '%.100s' could not be read",
				  d->topics[i].name);
		cluster_state_explain(s, MISSING_MIN_ISR, cause,
				      "allow the user DescribeConfigs on all topics: "
				      "kafka-acls --add --allow-principal User:NAME "
				      "--operation DescribeConfigs --topic '*'");
		cluster_state_assume(s, "min.insync.replicas is unknown for some topics");
		free(cause);
		return;
	}
}

static void live_state_check_nodes(struct cluster_state *s)
{
	const struct description *d = &s->now;

	s->evidence.lists_all_brokers = d->leader >= 0;
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].why && !d->nodes[i].broker_answers &&
		    !described_node_is_down(&d->nodes[i])) {
			char *cause = xasprintf("node %d: %s", d->nodes[i].id,
						d->nodes[i].why);

			cluster_state_explain(s, MISSING_NODE_STATES, cause, NULL);
			free(cause);
		}
}

void live_state_of_project(struct cluster_state *s, const struct topology *t)
{
	s->settings = failover_settings_described(&s->now, t);
	/* Of all brokers, the one with the most recent metadata has listed the topics. */
	s->evidence.is_current = true;
	live_state_check_topics(s);
	live_state_check_configs(s, NULL);
	live_state_check_nodes(s);
	if (s->now.leader < 0)
		cluster_state_explain(
			s, MISSING_QUORUM, "no node reports to be the active controller",
			"ask again when one is elected; 'kchaos status' shows the "
			"controllers. The user needs Describe on the cluster");
	if (!failover_timeouts_are_known(&s->settings))
		cluster_state_assume(s, "timeouts are Kafka's defaults");
}

/* ---- the quorum ---- */

/* The time of the report on the leader's clock. -1: unknown. */
static int64_t quorum_view_time_ms(const struct quorum_view *v)
{
	for (size_t i = 0; i < v->n_voters; i++)
		if (v->voters[i].id == v->leader)
			return v->voters[i].last_caught_up_wall_ms;
	return -1;
}

static bool replicas_are_undecided(const struct quorum_replica *r, size_t n,
				   int64_t since_ms, int64_t now_ms)
{
	for (size_t i = 0; i < n; i++)
		if (r[i].last_fetch_wall_ms >= 0 && r[i].last_fetch_wall_ms < since_ms &&
		    now_ms - r[i].last_fetch_wall_ms < NODE_SILENT_MS)
			return true;
	return false;
}

/* Is there a node that has not fetched since then, but does not count as down yet? */
static bool quorum_is_undecided(const struct quorum_view *v, int64_t since_ms)
{
	int64_t now_ms = quorum_view_time_ms(v);

	return replicas_are_undecided(v->voters, v->n_voters, since_ms, now_ms) ||
	       replicas_are_undecided(v->observers, v->n_observers, since_ms, now_ms);
}

/* A node that crashed a moment ago looks like one between two fetches. So this asks until each has
 * sent a fetch since the first report, which takes about a second, or has been silent for too long. */
static int query_settled_quorum(struct node_query *a, struct quorum_view *v,
				int64_t *high_watermark, struct err *e)
{
	int64_t since_ms, until_ns;

	if (query_quorum(a, v, e) < 0)
		return -1;
	since_ms = quorum_view_time_ms(v);
	if (since_ms >= 0 && since_ms < INT64_MAX - FETCH_HELD_MS)
		since_ms += FETCH_HELD_MS;
	until_ns = clock_now(&a->clock) + 2 * NS_PER_MS * NODE_SILENT_MS;
	*high_watermark = v->high_watermark;
	while (quorum_is_undecided(v, since_ms)) {
		if (clock_now(&a->clock) > until_ns)
			return err_set(e, CODE_KAFKA_GARBLED, "its times do not advance");
		pause_query(a);
		if (query_quorum(a, v, e) < 0)
			return -1;
	}
	return 0;
}

static const char *quorum_remedy(const struct quorum_view *v)
{
	if (v->error == KERR_CLUSTER_AUTHORIZATION_FAILED)
		return "allow the user Describe on the cluster: kafka-acls --add "
		       "--allow-principal User:NAME --operation Describe --cluster";
	return "a broker responds only while there is an active controller; see that a "
	       "majority of the controllers runs, and ask again";
}

static void live_state_leave_out_quorum(struct cluster_state *s,
					const struct api_versions *v)
{
	s->evidence.leaves_out_quorum = true;
	s->evidence.brokers_do_not_vote = api_versions_show_zookeeper(v);
	if (s->evidence.brokers_do_not_vote)
		cluster_state_assume(s, "ZooKeeper is available");
	else
		cluster_state_explain(
			s, MISSING_QUORUM, "the broker lacks the request DescribeQuorum",
			"state the voters for saved output: kafka-topics --describe ... | "
			"kchaos what-if - --voters IDS");
}

/* On a connection of its own: without a controller, the broker keeps the request for a minute.
 * `high_watermark`: of the first report; -1 without one. */
static int live_state_read_quorum(struct cluster_state *s, const struct broker_access *at,
				  int64_t *high_watermark, struct err *e)
{
	struct quorum_view v = {0};
	struct err why = {0};
	struct node_query a;
	int rc = broker_access_open(&a, at, e);

	*high_watermark = -1;
	if (rc == 0 && !api_versions_have_quorum(&a.nodes->conn.versions))
		live_state_leave_out_quorum(s, &a.nodes->conn.versions);
	else if (rc == 0 && query_settled_quorum(&a, &v, high_watermark, &why) == 0)
		description_set_quorum(&s->now, &v);
	else if (rc == 0)
		cluster_state_explain(s, MISSING_QUORUM, why.msg, quorum_remedy(&v));
	response_release(&describe_quorum_response, &v);
	node_query_release(&a);
	return rc;
}

/* ---- nodes and topics ---- */

/* A broker tells how far it has applied the metadata when a connection begins. Waits until that is
 * what was committed when the reading began. */
static int live_state_open_current(struct cluster_state *s, struct node_query *a,
				   const struct broker_access *at, int64_t high_watermark,
				   struct err *e)
{
	struct clock clock;
	int64_t applied;
	char *cause;

	for (clock_start(&clock);; node_query_release(a)) {
		if (broker_access_open(a, at, e) < 0)
			return -1;
		applied = a->nodes->conn.versions.features_epoch;
		s->evidence.is_current = applied < 0 || applied >= high_watermark - 1;
		if (s->evidence.is_current)
			return 0;
		if (clock_now(&clock) > at->timeout_ns / 2)
			break;
		pause_query(a);
	}
	cause = xasprintf("%s:%d is %lld records behind the active controller", at->host,
			  at->port, (long long)(high_watermark - 1 - applied));
	cluster_state_explain(s, MISSING_CURRENT_METADATA, cause, NULL);
	free(cause);
	return 0;
}

static void live_state_add_nodes(struct cluster_state *s, const struct cluster_view *v)
{
	for (size_t i = 0; i < v->nodes.len; i++) {
		const struct node_row *n = &v->nodes.rows[i];

		*GROW(s->now.nodes, s->now.n_nodes) = (struct described_node){
			.id = n->id,
			.is_broker = true,
			.bytes = -1,
			.host = xstrdup(n->host),
			.rack = xstrdup_or_null(n->rack),
			.registered = xstrdup(n->is_fenced ? "fenced" : "unfenced")};
	}
}

static int live_state_read_nodes(struct cluster_state *s, struct node_query *a,
				 struct cluster_view *nodes, struct err *e)
{
	if (query_brokers(a, nodes, e) < 0)
		return -1;
	live_state_add_nodes(s, nodes);
	for (size_t i = 0; i < s->now.n_nodes; i++) /* they mostly have the same */
		described_node_set_version(&s->now.nodes[i], a->nodes);
	return 0;
}

static int live_state_read_topics(struct cluster_state *s, struct node_query *a,
				  struct err *e)
{
	struct err why = {0};

	if (!description_query_topics(&s->now, a, a->nodes))
		return broker_access_fail(a, e);
	s->evidence.has_all_topics = broker_has_no_authorizer(a, a->nodes);
	if (!s->evidence.has_all_topics &&
	    !description_query_access(&s->now, a, a->nodes))
		return broker_access_fail(a, e);
	if (!description_query_configs(&s->now, a, a->nodes))
		(void)broker_access_fail(a, &why);
	live_state_check_configs(s, why.msg[0] ? why.msg : NULL);
	return 0;
}

/* ---- each broker ---- */

static bool description_has_voter(const struct description *d, int32_t id)
{
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].is_voter && d->replicas[i].id == id)
			return true;
	return false;
}

/* The controllers apply the timeouts, so a broker that is also one comes first. NULL: none
 * responds. */
static struct queried_node *broker_for_settings(const struct description *d,
						const struct node_query *a)
{
	struct queried_node *found = NULL;

	for (size_t i = 0; i < a->len; i++) {
		if (a->nodes[i].conn.state != KCONN_READY)
			continue;
		if (description_has_voter(d, a->nodes[i].node->id))
			return &a->nodes[i];
		found = found ? found : &a->nodes[i];
	}
	return found;
}

/* One broker is enough: they are mostly the same. `row` is that of `n`. */
static void live_state_read_settings(struct cluster_state *s, struct node_query *a,
				     struct queried_node *n, struct described_node *row)
{
	if (!described_node_query_configs(row, a, n))
		cluster_state_assume(s, "timeouts are Kafka's defaults (node %d: %s)",
				     row->id, n->why);
	else if (!row->configs_told)
		cluster_state_assume(s, "timeouts are Kafka's defaults (the user needs "
					"DescribeConfigs on the cluster)");
	else if (!description_has_voter(&s->now, row->id))
		cluster_state_assume(s,
				     "timeouts are those of broker %d; separate "
				     "controllers cannot be asked through it",
				     row->id);
}

/* If none responds, their addresses are not meant for this machine, and that says nothing about
 * them. `nodes` are in the order of the description. */
static void live_state_ask_brokers(struct cluster_state *s, struct node_query *a,
				   const struct node *nodes)
{
	struct queried_node *first = broker_for_settings(&s->now, a);

	if (!first) {
		cluster_state_assume(s,
				     "no broker responds at its advertised address, so "
				     "timeouts are Kafka's defaults");
		return;
	}
	for (size_t i = 0; i < a->len; i++) {
		struct described_node *row = &s->now.nodes[a->nodes[i].node - nodes];

		row->broker_answers = a->nodes[i].conn.state == KCONN_READY;
		row->why = row->broker_answers ? NULL : xstrdup(a->nodes[i].why);
	}
	live_state_read_settings(s, a, first, &s->now.nodes[first->node - nodes]);
	if (!s->evidence.has_all_topics)
		description_query_log_dirs(&s->now, a);
}

static void live_state_read_brokers(struct cluster_state *s,
				    const struct broker_access *used,
				    const struct node_list *rows)
{
	struct node *nodes = xcalloc(rows->len + 1, sizeof(*nodes));
	struct broker_access at = *used;
	struct node_query a;

	node_query_init_addresses(&a, at.timeout_ns);
	for (size_t i = 0; i < rows->len; i++) {
		nodes[i].id = rows->rows[i].id;
		at.host = rows->rows[i].host;
		at.port = rows->rows[i].port;
		if (!rows->rows[i].is_fenced)
			broker_access_add(&a, &at, &nodes[i]);
	}
	node_query_open(&a);
	live_state_ask_brokers(s, &a, nodes);
	node_query_release(&a);
	free(nodes);
	if (!s->evidence.has_all_topics)
		live_state_check_topics(s);
	live_state_check_nodes(s);
	s->settings = failover_settings_described(&s->now, NULL);
}

/* ---- the whole ---- */

static int live_state_read_server(void *arg, const struct broker_access *at,
				  struct err *e)
{
	struct cluster_state *s = arg;
	struct cluster_view nodes = {0};
	struct node_query a = {0};
	int64_t high_watermark;
	int rc;

	cluster_state_init(s);
	rc = live_state_read_quorum(s, at, &high_watermark, e);
	if (rc == 0)
		rc = live_state_open_current(s, &a, at, high_watermark, e);
	if (rc == 0)
		rc = live_state_read_nodes(s, &a, &nodes, e);
	if (rc == 0)
		rc = live_state_read_topics(s, &a, e);
	node_query_release(&a);
	if (rc == 0)
		live_state_read_brokers(s, at, &nodes.nodes);
	else
		cluster_state_release(s);
	response_release(&describe_cluster_response, &nodes);
	return rc;
}

int live_state_read(struct cluster_state *out, const char *servers,
		    const struct client_config *client, int64_t timeout_ms, struct err *e)
{
	enum security_protocol protocol = client_config_protocol(client);
	struct client_security security = {0};
	int rc;

	*out = (struct cluster_state){0};
	if (client->dir && client_security_of_config(client, protocol, &security, e) < 0)
		return -1;
	rc = servers_try_each(
		servers,
		(struct broker_access){.protocol = protocol,
				       .security = &security,
				       .timeout_ns = timeout_ms * NS_PER_MS},
		live_state_read_server, out, e);
	client_security_release(&security);
	return rc;
}
