/* keys.h - the keys of a service and of the top level; private to compose/. */
#ifndef COMPOSE_KEYS_H
#define COMPOSE_KEYS_H

#include "compose/service.h"

/* Reads all keys of one service, by its table. */
void read_service(struct compose_reader *r, struct service *s, const struct ynode *map);

/* Reports keys of the file's top level that are unknown or ignored. */
void check_top_level(struct compose_reader *r, const struct ynode *root);

#endif
