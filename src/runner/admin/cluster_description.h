/*
 * cluster_description.h - queries all nodes once, at the same time, for the data that Kafka's own tools show:
 * topics and their settings, the quorum, brokers and their disks.
 *
 * Owner: the caller of what is filled. Threads: any; each call has its own connections.
 * Fails: never. Data that did not arrive in time is missing, and the node's entry says why (model/cluster/description.h).
 */
#ifndef ADMIN_CLUSTER_DESCRIPTION_H
#define ADMIN_CLUSTER_DESCRIPTION_H

#include "model/cluster/description.h"
#include "runner/cluster/cluster.h"

/* Takes `timeout_ns` at most. The caller sets `process`, because Docker is not queried. */
void cluster_read_description(struct cluster *c, int64_t timeout_ns,
			      struct description *out);

#endif
