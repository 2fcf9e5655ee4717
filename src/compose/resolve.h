/* resolve.h - references among the services of a model that was read, and their order of starting. */
#ifndef COMPOSE_RESOLVE_H
#define COMPOSE_RESOLVE_H

#include "compose/service.h"

/* Leaves out services that need one that was left out, and reports references to what does not
 * exist. Sets default networks, the names of other containers, and waves. */
void compose_resolve(struct compose_reader *r);

#endif
