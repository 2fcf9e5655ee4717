/* container_service.h - a container that exists, as a service of a Compose file would be. */
#ifndef CLUSTER_CONTAINER_SERVICE_H
#define CLUSTER_CONTAINER_SERVICE_H

#include "compose/service.h"

/* Without places: environment, ports, mounts, command, and the files with its settings, read from
 * the container. service_release() also after an error. */
int service_from_container(struct engine *en, struct service *s, const char *name,
			   const struct container_state *state, struct err *e);

#endif
