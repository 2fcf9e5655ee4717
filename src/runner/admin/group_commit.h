/*
 * group_commit.h - asks one broker for the coordinator of a group, or commits an offset there.
 *
 * Owner and thread: the caller's. Fails: -1 and n->why if there is no response. Kafka's errors are results.
 */
#ifndef ADMIN_GROUP_COMMIT_H
#define ADMIN_GROUP_COMMIT_H

#include "kafka/protocol/api_groups.h"
#include "runner/admin/node_query.h"

/* The caller releases `out` as a find_coordinator_response. */
int node_query_coordinator(struct node_query *a, struct queried_node *n,
			   const char *group, struct coordinator_view *out);

int node_query_commit(struct node_query *a, struct queried_node *n,
		      const struct commit *c, int16_t *out_error);

#endif
