/*
 * container_habits.h - what the files show about a node's container: how it starts Kafka, and where its data lies.
 *
 * Nothing is run. What the files do not show counts as ordinary.
 * Threads: any. Fails: never.
 */
#ifndef NODES_CONTAINER_HABITS_H
#define NODES_CONTAINER_HABITS_H

#include "compose/service.h"

/* Does a shell stay between Docker and Kafka, without passing signals on? */
bool service_starts_without_exec(const struct service *s);

/* The volume that the vendors' images declare around a directory, which Compose hands on to a new container; or nullptr. */
[[nodiscard]] const char *image_volume_of(const char *dir);

/* Is a log directory neither on a mount of the Compose file nor on a volume of the vendors' images? */
bool service_lacks_data_volume(const struct service *s);

#endif
