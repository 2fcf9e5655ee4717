#include "runner/admin/group_commit.h"

int node_query_coordinator(struct node_query *a, struct queried_node *n,
			   const char *group, struct coordinator_view *out)
{
	struct strbuf body = STRBUF_INIT;

	find_coordinator_request(&body, group);
	return node_query_read(a, n, &find_coordinator_response, &body, out);
}

int node_query_commit(struct node_query *a, struct queried_node *n,
		      const struct commit *c, int16_t *out_error)
{
	struct strbuf body = STRBUF_INIT;

	offset_commit_request(&body, c);
	return node_query_read(a, n, &offset_commit_response, &body, out_error);
}
