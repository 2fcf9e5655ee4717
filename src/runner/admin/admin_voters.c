/*
 * admin_voters.c - admin.h by Kafka's protocol: the voters of a dynamic quorum.
 *
 * Each attempt begins with DescribeQuorum. It finds the leader, has the directory ids, and shows whether an
 * earlier attempt has had its effect.
 */
#include "base/mem.h"
#include "base/str.h"
#include "kafka/protocol/api_voters.h"
#include "runner/admin/admin_wire.h"
#include "runner/cluster/cluster_ops.h"

#include <strings.h>

struct voter_change {
	enum admin_voter_change how;
	const struct node *node;
	struct voter_listener listener;
	/* of the last request; NULL: none was sent */
	char *directory;
	/* The leader has responded that the change is committed. */
	bool is_acknowledged;
	/* the end of the log when the new voters were first seen; 0: not yet */
	int64_t changed_end;
	/* the leader's epoch, and its time when it was first asked */
	int32_t epoch;
	int64_t first_wall_ms;
	struct strbuf *proof;
};

static enum query_result voter_try_later(struct queried_node *n, const char *why)
{
	(void)snprintf(n->why, sizeof(n->why), "%s", why);
	return QUERY_TRY_NEXT;
}

/* ---- the listener of a new voter ---- */

static const char *voter_setting(const struct config_view *v, const char *key)
{
	const struct config_row *row = config_view_find(v, key);

	return row && row->value ? row->value : "";
}

/* "HOST:PORT" of the listener `name` in "A://HOST:PORT,B://...", or NULL. Caller frees. */
static char *voter_find_address(const char *list, const char *name)
{
	size_t len = strlen(name);

	for (const char *p = list; *p; p += strcspn(p, ", ")) {
		p += strspn(p, ", ");
		if (strncasecmp(p, name, len) == 0 && str_starts(p + len, "://"))
			return xstrndup(p + len + 3, strcspn(p + len + 3, ", "));
	}
	return NULL;
}

/* A listener on all interfaces is reached by the name of the service. Caller frees. */
static char *voter_host(const char *host, const struct node *node)
{
	if (!*host || strcmp(host, "0.0.0.0") == 0 || strcmp(host, "[::]") == 0)
		return xstrdup(node->name);
	return *host == '[' ? xstrndup(host + 1, strcspn(host + 1, "]")) : xstrdup(host);
}

static enum query_result voter_read_listener(struct voter_change *q,
					     const struct config_view *v, struct err *e)
{
	const char *names = voter_setting(v, "controller.listener.names");
	struct voter_listener *l = &q->listener;
	char *address, *colon;
	int64_t port = 0;

	l->name = xstrndup(names, strcspn(names, ", "));
	address = voter_find_address(voter_setting(v, "advertised.listeners"), l->name);
	if (!address)
		address = voter_find_address(voter_setting(v, "listeners"), l->name);
	colon = address ? strrchr(address, ':') : NULL;
	if (colon && str_to_int(colon + 1, &port) && port > 0 && port <= UINT16_MAX) {
		*colon = '\0';
		l->host = voter_host(address, q->node);
		l->port = (uint16_t)port;
	}
	free(address);
	if (l->host)
		return QUERY_ANSWERED;
	(void)err_set(e, CODE_KAFKA_GARBLED,
		      "it reports no address of its controller listener '%s'", l->name);
	return QUERY_REFUSED;
}

static enum query_result voter_query_listener(struct node_query *a,
					      struct queried_node *n, void *arg,
					      struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct config_view v = {0};
	enum query_result got;

	describe_node_configs_request(&body, n->node->id);
	if (node_query_read(a, n, &describe_configs_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	got = admin_check_error(n, v.error, v.message, e);
	if (got == QUERY_ANSWERED)
		got = voter_read_listener(arg, &v, e);
	response_release(&describe_configs_response, &v);
	return got;
}

/* Waits for a node that is starting. */
static int voter_ask_listener(struct cluster *c, struct voter_change *q,
			      int64_t timeout_ns, struct err *e)
{
	bool by_broker = !q->node->controller.host && q->node->roles & ROLE_BROKER;
	int32_t id = q->node->id;
	struct node_query a;
	struct err why = {0};
	int rc;

	node_query_init(&a, c, by_broker ? SIDE_BROKER : SIDE_CONTROLLER,
			&(struct ids){&id, 1}, timeout_ns);
	rc = node_query_in_turn(&a, voter_query_listener, q, &why);
	if (rc < 0 && why.code == CODE_KAFKA_NO_ANSWER)
		(void)err_set(e, CODE_KAFKA_NO_ANSWER,
			      "it must be running, but does not respond (%s)",
			      a.nodes[0].why);
	else if (rc < 0)
		*e = why;
	node_query_release(&a);
	return rc;
}

/* ---- the change ---- */

static enum query_result voter_send(struct node_query *a, struct queried_node *n,
				    struct voter_change *q,
				    const struct quorum_replica *replica, struct err *e)
{
	bool adds = q->how == ADMIN_ADD_VOTER;
	const struct response *m = adds ? &add_voter_response : &remove_voter_response;
	struct strbuf body = STRBUF_INIT;
	struct change_result result = {0};
	enum query_result got = QUERY_TRY_NEXT;

	free(q->directory);
	q->directory = wire_uuid_text(replica->directory);
	q->changed_end = 0;
	if (adds)
		add_voter_request(&body, replica, &q->listener,
				  node_query_node_timeout_ms(a));
	else
		remove_voter_request(&body, replica);
	if (node_query_read(a, n, m, &body, &result) < 0)
		return QUERY_TRY_NEXT;
	q->is_acknowledged = result.error == KERR_NONE;
	if (result.error != KERR_NOT_LEADER_OR_FOLLOWER &&
	    admin_check_error(n, result.error, result.message, e) == QUERY_REFUSED)
		got = QUERY_REFUSED;
	else if (result.error && result.message)
		got = voter_try_later(n, result.message);
	response_release(m, &result);
	return got;
}

/* The leader reports new voters before a majority of them has the change. */
static enum query_result voter_confirm(struct queried_node *n, struct voter_change *q,
				       const struct quorum_view *v, int64_t log_end,
				       struct err *e)
{
	if (!q->directory) {
		(void)err_set(
			e, CODE_NO_EFFECT, "no effect: %s",
			q->how == ADMIN_ADD_VOTER
				? "it is a voter already; if it has a new disk, use remove-voter first"
				: "it is no voter");
		return QUERY_REFUSED;
	}
	if (!q->changed_end)
		q->changed_end = log_end;
	if (!q->is_acknowledged && v->high_watermark < q->changed_end)
		return voter_try_later(n, "no majority of the new voters has the change");
	strbuf_addf(q->proof, "directory %s; voters now ", q->directory);
	for (size_t i = 0; i < v->n_voters; i++)
		strbuf_addf(q->proof, "%s%d", i ? "," : "", v->voters[i].id);
	return QUERY_ANSWERED;
}

static enum query_result voter_next_step(struct node_query *a, struct queried_node *n,
					 struct voter_change *q,
					 const struct quorum_view *v, struct err *e)
{
	const struct quorum_replica *leader = quorum_replica_of_node(
		v->voters, v->n_voters, v->leader);
	const struct quorum_replica *voter = quorum_replica_of_node(
		v->voters, v->n_voters, q->node->id);
	const struct quorum_replica *observer = quorum_replica_of_node(
		v->observers, v->n_observers, q->node->id);

	if (!leader)
		return voter_try_later(n, "the leader is leaving the quorum");
	if (memcmp(&leader->directory, &(struct wire_uuid){{0}},
		   sizeof(leader->directory)) == 0) {
		(void)err_set(
			e, CODE_KAFKA_REFUSED,
			"the quorum is static: its voters have no directory ids; use a dynamic one, as in compose/dynamic-3.yaml");
		return QUERY_REFUSED;
	}
	if ((voter != NULL) == (q->how == ADMIN_ADD_VOTER))
		return voter_confirm(n, q, v, leader->log_end_offset, e);
	if (q->is_acknowledged)
		return voter_try_later(
			n, "the change was accepted, but the voters are as before");
	if (voter)
		return voter_send(a, n, q, voter, e);
	if (q->epoch != v->epoch) {
		q->epoch = v->epoch;
		q->first_wall_ms = leader->last_fetch_wall_ms;
	}
	/* The directory of a replaced disk stays an observer for minutes, and Kafka would accept it. */
	if (!observer || observer->last_fetch_wall_ms <= q->first_wall_ms)
		return voter_try_later(n,
				       "the new voter does not fetch the metadata log");
	return voter_send(a, n, q, observer, e);
}

static enum query_result voter_attempt(struct node_query *a, struct queried_node *n,
				       void *arg, struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct quorum_view v = {0};
	enum query_result got;

	describe_quorum_request(&body);
	if (node_query_read(a, n, &describe_quorum_response, &body, &v) < 0)
		return QUERY_TRY_NEXT;
	got = v.error == KERR_NOT_LEADER_OR_FOLLOWER
		      ? voter_try_later(n, "not the leader")
		      : admin_check_error(n, v.error, v.message, e);
	if (got == QUERY_ANSWERED)
		got = voter_next_step(a, n, arg, &v, e);
	response_release(&describe_quorum_response, &v);
	return got;
}

int admin_change_voter(struct cluster *c, enum admin_voter_change how,
		       const struct node *node, int64_t timeout_ns, struct strbuf *proof,
		       struct err *e)
{
	if (c->admin)
		return c->admin->change_voter(c, how, node, timeout_ns, proof, e);

	struct voter_change q = {.how = how, .node = node, .epoch = -1, .proof = proof};
	bool adds = how == ADMIN_ADD_VOTER;
	struct clock clock;
	int rc;

	clock_start(&clock);
	rc = adds ? voter_ask_listener(c, &q, timeout_ns, e) : 0;
	if (rc == 0)
		rc = admin_query(c, admin_change_side(c), timeout_ns - clock_now(&clock),
				 voter_attempt, &q, e);
	free(q.listener.name);
	free(q.listener.host);
	free(q.directory);
	return rc < 0 ? err_wrap(e, "cannot %s %s as a voter", adds ? "add" : "remove",
				 node_title(node).text)
		      : 0;
}
