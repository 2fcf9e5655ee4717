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

#include "cluster/docker_cluster.h"

#define METADATA_LOG "__cluster_metadata-0"

/* Paths are absolute, without a slash at the end. */
struct log_dirs {
	struct text_list logs; /* log.dirs; empty: unknown */
	char *metadata;        /* metadata.log.dir; NULL: the first of `logs` */
};
void log_dirs_release(struct log_dirs *l);

/* Replaces what Kafka's `settings` say: log.dirs, log.dir, metadata.log.dir. */
void log_dirs_apply(struct log_dirs *l, const struct pair_list *settings);

const char *log_dirs_metadata(const struct log_dirs *l);            /* NULL: unknown */
void log_dirs_all(const struct log_dirs *l, struct text_list *out); /* each once */

/* Where a service may keep its data, before it exists: by its settings, else the defaults of all images. */
void log_dirs_expected(const struct service *s, struct text_list *out);

/* Adds the settings that the service needs to use these directories with any image.
 * Returns whether the service had left them to its image. */
bool log_dirs_pin(const struct log_dirs *l, const struct service *s,
		  struct pair_list *settings);

/* Fails if they are unknown. `out` is to be released in any case. */
int log_dirs_find(struct docker_cluster *d, struct engine *en, const struct node *n,
		  const struct container_state *state, struct log_dirs *out,
		  struct err *e);

void log_dirs_remember(struct docker_cluster *d, const struct node *n,
		       const struct log_dirs *l);
void log_dirs_forget(struct docker_cluster *d);

#endif
