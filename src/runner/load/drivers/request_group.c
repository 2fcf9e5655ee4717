/*
 * request_group.c - requests to the coordinator of a group: find it, join, commit an offset and fetch it.
 *
 * The group has one member at a time. If one could not leave, the next join waits for it for REBALANCE_MS at
 * most, and the coordinator removes it after SESSION_MS. Where joining an empty group takes longer
 * than that (group.initial.rebalance.delay.ms), each member stays until the next one replaces it.
 */
#include "base/mem.h"
#include "base/str.h"
#include "kafka/protocol/api_groups.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/drivers/request.h"

enum { SESSION_MS = 6000, REBALANCE_MS = 500 }; /* the minimum that brokers allow */
enum { PARTITION = 0 };                         /* of the topic; any partition would do */

/* A request to the coordinator. */
struct group_member {
	struct request_client *ask;
	struct kconn *conn;
	int64_t until_ns;
	struct joined joined;
	struct request_result *out;
};

/* Finds the coordinator; -1: `out` has the error. */
static int32_t request_find_coordinator(struct request_client *a, int64_t until_ns,
					struct request_result *out)
{
	struct kconn *c = request_connect_any(a, until_ns, out);
	struct strbuf body = STRBUF_INIT;
	struct coordinator_view v = {0};
	struct wire_reader r;
	struct err e = {0};
	int32_t node;

	if (!c)
		return -1;
	find_coordinator_request(&body, a->own);
	if (!request_exchange(a, c, KAPI_FIND_COORDINATOR, &body, until_ns, &r, out)) {
		request_next_broker(a);
		return -1;
	}
	if (response_read(&find_coordinator_response, &r, &v, &e) < 0) {
		request_fail_unreadable(c, out);
		return -1;
	}
	if (v.error)
		request_set_answered(out, v.error, -1);
	node = v.node;
	response_release(&find_coordinator_response, &v);
	return node;
}

/* Sends a request to the coordinator; releases `body`. */
static bool group_member_request(struct group_member *m, enum kapi api,
				 struct strbuf *body, struct wire_reader *r)
{
	return request_exchange(m->ask, m->conn, api, body, m->until_ns, r, m->out);
}

/* The response was read and has this error: can the next request be sent? */
static bool group_member_may_continue(struct group_member *m, int rc, int16_t error)
{
	if (rc < 0)
		request_fail_unreadable(m->conn, m->out);
	else if (error)
		request_set_answered(m->out, error, -1);
	return rc == 0 && !error;
}

static bool group_member_join_as(struct group_member *m, const char *name)
{
	struct join j = {.group = m->ask->own,
			 .member = name,
			 .session_timeout_ms = SESSION_MS,
			 .rebalance_timeout_ms = REBALANCE_MS};
	struct strbuf body = STRBUF_INIT;
	struct joined got;
	struct wire_reader r;
	struct err e = {0};

	join_group_request(&body, &j);
	if (!group_member_request(m, KAPI_JOIN_GROUP, &body, &r))
		return false;
	if (response_read(&join_group_response, &r, &got, &e) < 0) {
		request_fail_unreadable(m->conn, m->out);
		return false;
	}
	response_release(&join_group_response, &m->joined); /* `name` was its own */
	m->joined = got;
	return true;
}

static bool group_member_join(struct group_member *m)
{
	if (!group_member_join_as(m, ""))
		return false;
	if (m->joined.error == KERR_MEMBER_ID_REQUIRED &&
	    !group_member_join_as(m, m->joined.member))
		return false;
	return group_member_may_continue(m, 0, m->joined.error);
}

static bool group_member_sync(struct group_member *m)
{
	struct strbuf body = STRBUF_INIT;
	struct wire_reader r;
	struct err e = {0};
	int16_t error = 0;
	int rc;

	sync_group_request(&body, m->ask->own, m->joined.generation, m->joined.member);
	if (!group_member_request(m, KAPI_SYNC_GROUP, &body, &r))
		return false;
	rc = response_read(&sync_group_response, &r, &error, &e);
	return group_member_may_continue(m, rc, error);
}

static bool group_member_commit(struct group_member *m, int64_t offset)
{
	struct commit what = {.group = m->ask->own,
			      .generation = m->joined.generation,
			      .member = m->joined.member,
			      .topic = m->ask->plan->topic,
			      .partition = PARTITION,
			      .offset = offset};
	struct strbuf body = STRBUF_INIT;
	struct wire_reader r;
	struct err e = {0};
	int16_t error = 0;
	int rc;

	offset_commit_request(&body, &what);
	if (!group_member_request(m, KAPI_OFFSET_COMMIT, &body, &r))
		return false;
	rc = response_read(&offset_commit_response, &r, &error, &e);
	return group_member_may_continue(m, rc, error);
}

static void group_member_fetch(struct group_member *m, int64_t offset)
{
	struct strbuf body = STRBUF_INIT;
	struct committed got = {0};
	struct wire_reader r;
	struct err e = {0};
	int rc;

	offset_fetch_request(&body, m->ask->own, m->ask->plan->topic, PARTITION);
	if (!group_member_request(m, KAPI_OFFSET_FETCH, &body, &r))
		return;
	rc = response_read(&offset_fetch_response, &r, &got, &e);
	if (group_member_may_continue(m, rc, got.error))
		request_set_answered(m->out,
				     got.offset == offset ? 0 : CLIENT_ERR_OUTDATED,
				     got.offset);
}

/* ---- after the response; nothing of this is part of it ---- */

/* The coordinator's group.initial.rebalance.delay.ms; -1: unknown. */
static int64_t group_initial_delay_ms(struct request_client *a, struct kconn *c,
				      int32_t node)
{
	struct request_result none = {.offset = -1};
	struct strbuf body = STRBUF_INIT;
	const struct config_row *row;
	struct config_view v = {0};
	struct wire_reader r;
	struct err e = {0};
	int64_t ms;

	describe_node_configs_request(&body, node);
	if (!request_exchange(a, c, KAPI_DESCRIBE_CONFIGS, &body,
			      control_now(a->control) + REQUEST_CLEAN_UP_NS, &r, &none) ||
	    response_read(&describe_configs_response, &r, &v, &e) < 0)
		return -1;
	row = config_view_find(&v, "group.initial.rebalance.delay.ms");
	if (!row || !row->value || !str_to_int(row->value, &ms))
		ms = -1;
	response_release(&describe_configs_response, &v);
	return ms;
}

void request_group_leave(struct request_client *a)
{
	struct kconn *c = request_conn_to(a, a->coordinator);
	struct request_result none = {.offset = -1};
	struct strbuf body = STRBUF_INIT;
	struct wire_reader r;

	if (a->member && c && c->state == KCONN_READY) {
		leave_group_request(&body, a->own, a->member);
		(void)request_exchange(a, c, KAPI_LEAVE_GROUP, &body,
				       control_now(a->control) + REQUEST_CLEAN_UP_NS, &r,
				       &none);
	}
	free(a->member);
	a->member = NULL;
}

static void group_member_end(struct group_member *m, int32_t node, int64_t begin_ns)
{
	struct request_client *a = m->ask;

	m->out->done_ns = control_now(a->control);
	if (!m->joined.member || !m->joined.member[0])
		return;
	free(a->member);
	a->member = xstrdup(m->joined.member);
	a->coordinator = node;
	if (!a->member_stays && m->out->outcome == OUTCOME_ACKED &&
	    m->out->done_ns - begin_ns > 2 * (REBALANCE_MS * NS_PER_MS))
		a->member_stays = group_initial_delay_ms(a, m->conn, node) > REBALANCE_MS;
	if (!a->member_stays)
		request_group_leave(a);
}

void request_group(struct request_client *a, int64_t until_ns, struct request_result *out)
{
	int32_t node = request_find_coordinator(a, until_ns, out);
	struct group_member m = {.ask = a,
				 .conn = request_conn_to(a, node),
				 .until_ns = until_ns,
				 .out = out};
	int64_t offset = a->count++, begin_ns = control_now(a->control);

	if (node < 0)
		return;
	if (!m.conn) {
		request_set_answered(out, KERR_COORDINATOR_NOT_AVAILABLE, -1);
		return;
	}
	if (!request_connect(a, m.conn, until_ns, out))
		return;
	if (group_member_join(&m) && group_member_sync(&m) &&
	    group_member_commit(&m, offset))
		group_member_fetch(&m, offset);
	group_member_end(&m, node, begin_ns);
	response_release(&join_group_response, &m.joined);
}
