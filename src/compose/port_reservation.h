/*
 * port_reservation.h - free ports of this machine, chosen for one cluster.
 *
 * A claim is two things: a socket bound to the port, so that no other program takes it before the container
 * does, and a name that only one process can have, so that no other kchaos takes it
 * while the container is down. port_reservations_hand_over() closes the first just before the container
 * starts; the second lasts until port_reservations_free().
 * Ports are looked for below the range from which the kernel gives ports to outgoing connections:
 * from inside it, some client's connection could sit on a node's port while the node is down.
 *
 * Owner: struct compose. Threads: one. Fails: when no port is free at all.
 */
#ifndef COMPOSE_PORT_RESERVATION_H
#define COMPOSE_PORT_RESERVATION_H

#include "base/base.h"

struct port_reservations;

/* `is_elsewhere`: the ports are another machine's. Whether the wanted one is free there is unknown, and other
 * clusters may use the same one, so another is chosen. */
struct port_reservations *port_reservations_new(bool is_elsewhere);
void port_reservations_free(struct port_reservations *c); /* NULL is fine */

/* `wanted` if it is free (0: any), else another free one; the same variable gets the same port.
 * 0: none is free. */
uint16_t port_reservations_choose(struct port_reservations *c, const char *variable,
				  uint16_t wanted);

/* What was chosen for a variable, or NULL. */
const char *port_reservations_get(const struct port_reservations *c,
				  const char *variable);

/* The wanted port that was in use when `chosen` was taken instead; 0: none. `c` may be NULL. */
uint16_t port_reservations_missed(const struct port_reservations *c, uint16_t chosen);

/* Does something listen at this port of 127.0.0.1? It gets no connection. */
bool port_has_listener(uint16_t port);

/* Lets go of the socket, if there is one, so that the engine can bind the port. */
void port_reservations_hand_over(struct port_reservations *c, uint16_t port);

/* Only the name, for the port of a container that runs already. Another kchaos may have the name, which does as well. */
void port_reservations_keep(struct port_reservations *c, uint16_t port);

/* Is it ours already? */
bool port_reservations_has(const struct port_reservations *c, uint16_t port);

/* Takes a port whose number is given; false: it is in use (or reserved). */
bool port_reservations_take(struct port_reservations *c, const char *ip, uint16_t port);

#endif
