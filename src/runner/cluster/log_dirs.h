/*
 * log_dirs.h - the directories in which a node keeps its data; private to cluster/.
 *
 * The node is asked: DescribeLogDirs and DescribeConfigs. If it cannot answer (it is down, or a controller before Kafka
 * 3.7), its settings count, and then the default of an image that has a meta.properties. The result is remembered:
 * actions ask before the load starts, so it is known when the node is down.
 * Owner: the caller; log_dirs_release(). Threads: any.
 */
#ifndef CLUSTER_LOG_DIRS_H
#define CLUSTER_LOG_DIRS_H

#include "compose/nodes/log_dir_settings.h"
#include "runner/cluster/docker_cluster.h"

#define METADATA_LOG "__cluster_metadata-0"

/* Fails if they are unknown. `out` is to be released in any case. */
int log_dirs_find(struct docker_cluster *d, struct engine *en, const struct node *n,
		  const struct container_state *state, struct log_dirs *out,
		  struct err *e);

void log_dirs_remember(struct docker_cluster *d, const struct node *n,
		       const struct log_dirs *l);
void log_dirs_forget(struct docker_cluster *d);

#endif
