#include "runner/admin/group_eviction.h"

#include "kafka/protocol/api_group_state.h"
#include "kafka/protocol/api_groups.h"
#include "runner/admin/admin_wire.h"
#include "runner/cluster/cluster_ops.h"

struct eviction_list {
	struct group_eviction *groups;
	size_t len;
};

/* false: no answer, or the node is not the coordinator. */
static bool eviction_describe(struct node_query *a, struct queried_node *n, enum kapi api,
			      const char *group, struct group_description *out)
{
	struct strbuf body = STRBUF_INIT;
	struct err ignored = {0};
	struct wire_reader r;

	describe_group_request(&body, group);
	if (node_query_exchange(a, n, api, &body) < 0)
		return false;
	r = kconn_reply(&n->conn);
	return group_description_read(api, &r, out, &ignored) == 0 &&
	       out->error == KERR_NONE;
}

/* The member id is enough, also for static members and for the newer protocol. */
static bool eviction_remove(struct node_query *a, struct queried_node *n,
			    const char *group, const char *member)
{
	struct strbuf body = STRBUF_INIT;
	int16_t error = 0;

	leave_group_request(&body, group, member);
	return node_query_read(a, n, &leave_group_response, &body, &error) == 0 &&
	       error == KERR_NONE;
}

static void eviction_try_group(struct node_query *a, struct queried_node *n,
			       struct group_eviction *g)
{
	struct group_description d = {0};

	g->is_done = eviction_describe(a, n, KAPI_DESCRIBE_GROUPS, g->group, &d);
	if (g->is_done && strcmp(d.state, "Dead") == 0) {
		group_description_release(&d);
		/* An error means that there is no such group of the newer protocol either. */
		(void)eviction_describe(a, n, KAPI_CONSUMER_GROUP_DESCRIBE, g->group, &d);
		g->is_done = n->conn.state == KCONN_READY;
	}
	g->has_static_member = d.has_static_member;
	for (size_t i = 0; g->is_done && i < d.client_ids.len; i++) {
		if (!text_list_has(&g->client_ids, d.client_ids.items[i].value))
			continue;
		g->is_done = eviction_remove(a, n, g->group, d.client_ids.items[i].key);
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
