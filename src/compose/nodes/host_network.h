/* host_network.h - nodes in the network of their machine (`network_mode: host`). */
#ifndef NODES_HOST_NETWORK_H
#define NODES_HOST_NETWORK_H

#include "compose/service.h"

/* A node there is reached at the ports it listens on, and called localhost. */
void service_join_host(struct service *s);

/* Checks that all nodes are there or none is, and lets those that are join it. */
void check_host_network(struct compose_reader *r);

#endif
