/*
 * restart_order.h - the order of a rolling restart, in batches of nodes that can be down together.
 *
 * Nodes that are down come first, then the brokers rack by rack, then the separate controllers,
 * and the active controller last, so that there is one election. A batch has brokers of one rack,
 * as many as can be stopped together when all replicas are in sync; any other node is a batch of
 * its own. Each batch is then judged as things stand.
 * Owner: the caller; restart_order_release(). The input is borrowed until then. Threads: any.
 * Fails: never.
 */
#ifndef PREDICT_WHAT_IF_RESTART_ORDER_H
#define PREDICT_WHAT_IF_RESTART_ORDER_H

#include "model/failures/stop_check.h"

struct restart_order {
	struct node_loss *batches;
	size_t len;
};

void restart_order_make(struct restart_order *out, const struct what_if_input *in);
void restart_order_release(struct restart_order *o);

/* The rack of a node. NULL: it has none, or that is unknown. */
const char *described_rack(const struct description *d, int32_t id);

/* A broker, with or without replicas. */
bool model_node_is_broker(const struct cluster_model *m, const struct model_node *n);

#endif
