/*
 * node_description.h - what one node reports about topics, settings and the quorum, as parts of a description of the
 * cluster (model/cluster/description.h).
 *
 * Owner: the caller. Threads: any. Fails: false or -1, and n->why.
 */
#ifndef ADMIN_NODE_DESCRIPTION_H
#define ADMIN_NODE_DESCRIPTION_H

#include "kafka/protocol/api_topics.h"
#include "model/cluster/description.h"
#include "runner/admin/node_query.h"

/* Nothing is known yet. */
#define DESCRIPTION_EMPTY      \
	((struct description){ \
		.leader = -1, .epoch = -1, .high_watermark = -1, .phase = -1})

bool description_query_topics(struct description *d, struct node_query *a,
			      struct queried_node *n);

/* Settings of the topics that have none yet, without Kafka's defaults. Topics that may not be described still have
 * `configs_told` false. */
bool description_query_configs(struct description *d, struct node_query *a,
			       struct queried_node *n);

/* The same with min.insync.replicas only, which is a small part of the bytes. */
bool description_query_min_isr(struct description *d, struct node_query *a,
			       struct queried_node *n);

/* The version of the node that `n` is connected to; this needs no request. */
void described_node_set_version(struct described_node *to, const struct queried_node *n);

/* Its settings. A node reports only its own. */
bool described_node_query_configs(struct described_node *to, struct node_query *a,
				  struct queried_node *n);

/* Two nodes may report to be the leader: the higher epoch counts. */
void description_set_quorum(struct description *d, const struct quorum_view *v);

struct config_owner {
	int16_t error;
	char *name; /* of the topic, or the id of the node */
	struct config_row *rows;
	size_t len;
};

struct config_owner_list {
	struct config_owner *owners;
	size_t len;
};

extern const struct response config_owners_response;
/* All settings of these topics, with the defaults. */
void topic_configs_request(struct strbuf *body, const char *const *topics, size_t n);

#endif
