#include "runner/admin/group_eviction.h"

#include "base/truth.h"
#include "kafka/protocol/api_group_state.h"
#include "kafka/protocol/api_groups.h"
#include "runner/admin/admin_wire.h"
#include "runner/cluster/cluster_ops.h"

struct eviction_list {
	struct group_eviction *groups;
	size_t len;
};

/* A group has one of these protocols. Its member ids are enough to remove members, also static ones. */
static const struct group_protocol {
	enum kapi describe;
	void (*leave)(struct strbuf *body, const char *group, const char *member);
	const struct response *left;
} group_protocols[] = {
	{KAPI_DESCRIBE_GROUPS, leave_group_request, &leave_group_response},
	{KAPI_CONSUMER_GROUP_DESCRIBE, leave_group_request, &leave_group_response},
	{KAPI_STREAMS_GROUP_DESCRIBE, leave_streams_group_request,
	 &streams_heartbeat_response},
	{KAPI_SHARE_GROUP_DESCRIBE, leave_share_group_request, &share_heartbeat_response},
};

/* Has the group this protocol? Unknown: no answer, or the node is not the coordinator. */
[[nodiscard]] static enum truth eviction_describe(struct node_query *a,
						  struct queried_node *n,
						  const struct group_protocol *p,
						  const char *group,
						  struct group_description *out)
{
	struct strbuf body = STRBUF_INIT;
	struct err ignored = {0};
	struct wire_reader r;

	group_description_release(out);
	describe_group_request(&body, group);
	if (node_query_exchange(a, n, p->describe, &body) < 0)
		return n->lacks_request && p != group_protocols ? TRUTH_NO
								: TRUTH_UNKNOWN;
	r = kconn_reply(&n->conn);
	if (group_description_read(p->describe, &r, out, &ignored) < 0)
		return TRUTH_UNKNOWN;
	if (out->error == KERR_GROUP_ID_NOT_FOUND ||
	    out->error == KERR_UNSUPPORTED_VERSION || strcmp(out->state, "Dead") == 0)
		return TRUTH_NO;
	return out->error == KERR_NONE ? TRUTH_YES : TRUTH_UNKNOWN;
}

[[nodiscard]] static bool eviction_remove(struct node_query *a, struct queried_node *n,
					  const struct group_protocol *p,
					  const char *group, const char *member)
{
	struct strbuf body = STRBUF_INIT;
	int16_t error = 0;

	p->leave(&body, group, member);
	return node_query_read(a, n, p->left, &body, &error) == 0 && error == KERR_NONE;
}

static void eviction_try_group(struct node_query *a, struct queried_node *n,
			       struct group_eviction *g)
{
	const struct group_protocol *p = nullptr;
	struct group_description d = {0};
	enum truth has_it = TRUTH_NO;

	for (size_t i = 0; has_it == TRUTH_NO && i < ARRAY_LEN(group_protocols); i++) {
		p = &group_protocols[i];
		has_it = eviction_describe(a, n, p, g->group, &d);
	}
	g->is_done = has_it != TRUTH_UNKNOWN;
	g->has_static_member = d.has_static_member;
	for (size_t i = 0; g->is_done && i < d.client_ids.len; i++) {
		if (!text_list_has(&g->client_ids, d.client_ids.items[i].value))
			continue;
		g->is_done = eviction_remove(a, n, p, g->group,
					     d.client_ids.items[i].key);
		g->removed += g->is_done;
	}
	group_description_release(&d);
}

/* Each broker is asked for each group, so a group without a coordinator delays no other one. */
static enum query_result eviction_try_node(struct node_query *a, struct queried_node *n,
					   void *arg, UNUSED struct err *e)
{
	const struct eviction_list *l = arg;
	bool is_done = true;

	for (size_t i = 0; i < l->len; i++) {
		if (!l->groups[i].is_done && n->conn.state == KCONN_READY)
			eviction_try_group(a, n, &l->groups[i]);
		is_done = is_done && l->groups[i].is_done;
	}
	return is_done ? QUERY_ANSWERED : QUERY_TRY_NEXT;
}

void admin_evict_members(struct cluster *c, const struct ids *brokers,
			 struct group_eviction *groups, size_t n, int64_t timeout_ns)
{
	struct eviction_list l = {groups, n};
	struct err ignored = {0}; /* see is_done */
	struct node_query a;

	if (c->admin || n == 0)
		return;
	node_query_init(&a, c, SIDE_BROKER, brokers, timeout_ns);
	(void)node_query_in_turn(&a, eviction_try_node, &l, &ignored);
	node_query_release(&a);
}

bool admin_group_may_be_static(struct cluster *c, const struct ids *brokers,
			       const char *group)
{
	struct group_eviction dry_run = {.group = group};

	admin_evict_members(c, brokers, &dry_run, 1, 5 * NS_PER_S);
	return dry_run.has_static_member || !dry_run.is_done;
}
