/* placing.h - adapts a Compose file for one machine to several hosts: addresses and racks. */
#ifndef NODES_PLACING_H
#define NODES_PLACING_H

#include "compose/service.h"

/* After the topology is made. Errors go to the diags. */
void compose_place(struct compose *c, const struct hosts *hosts, struct diags *d);

#endif
