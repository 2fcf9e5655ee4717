/*
 * local_network.h - whether this process reaches containers at their own addresses.
 *
 * A local socket does not show that: Docker Desktop has its networks in a virtual machine, and a rootless engine in
 * a namespace. The evidence is the network's bridge among the interfaces of this machine. No packet is sent, so the
 * result is the same while a fault cuts the container off. Threads: any. Fails: never; unknown is false.
 */
#ifndef DOCKER_LOCAL_NETWORK_H
#define DOCKER_LOCAL_NETWORK_H

#include "docker/state.h"

/* Is the interface with this name and IPv4 address the bridge of the endpoint's network? */
bool local_network_is_bridge(const struct endpoint *p, const char *name,
			     const char *address);

/* The container's address in a network whose bridge is here; NULL: it has none. Borrowed. */
const char *local_network_address(const struct container_state *s);

#endif
