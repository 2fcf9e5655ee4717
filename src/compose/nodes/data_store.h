/*
 * data_store.h - where brokers, databases and other data stores keep their data in a container.
 *
 * Such data may start empty, and must not have two servers. What a run protects does not depend on it.
 * Owner: the caller. Threads: any. Fails: never.
 */
#ifndef NODES_DATA_STORE_H
#define NODES_DATA_STORE_H

#include "compose/service.h"

/*
 * Adds the folders with data that a mount of the service holds, as paths from its target: "" if all of it is data,
 * "/pgdata" for a part. `known`: further data folders of the service, such as Kafka's log directories.
 */
void data_store_folders(const struct service *s, const struct text_list *known,
			const struct mount_map *m, struct text_list *out);

/* Adds the folders that a variable such as PGDATA names. */
void data_store_variable(const char *key, const char *value, struct text_list *out);

#endif
