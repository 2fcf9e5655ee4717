/*
 * request_service.h - the address of a service of the Compose file for connections of kchaos.
 *
 * On the host, this is the published port, or else the address of the container. In a container
 * that shares a network with the service, it is the address there. Both may change when the service
 * is started again, so the address is looked up again after each request without a response.
 *
 * Owner: the caller; request_service_free(). Threads: one at a time. Fails: never; a service that
 * is down has no address.
 */
#ifndef LOAD_DRIVERS_REQUEST_SERVICE_H
#define LOAD_DRIVERS_REQUEST_SERVICE_H

#include "model/cluster/topology.h"

#include <stdatomic.h>

struct request_service;

/* `port`: the port in the container, as in the URL. All arguments are borrowed. */
struct request_service *request_service_new(const struct topology *t,
					    const struct node *n, int port,
					    const atomic_bool *cancel);
void request_service_free(struct request_service *s); /* NULL is fine */

/* "172.18.0.5:8080", valid until the next call; NULL: its container does not run. Asks Docker only if the
 * address is unknown, for at most `timeout_ns`. */
const char *request_service_find(struct request_service *s, int64_t timeout_ns);

/* The names and addresses by which other containers reach it, as of the last look-up; none if it did not run. */
[[nodiscard]] const struct text_list *request_service_hosts(
	const struct request_service *s);

/* To be called after a request without a response: the address may have changed. */
void request_service_doubt(struct request_service *s);

/* Before the load starts. Fails if the service runs, but there is no way to its port. */
int request_service_check(const struct topology *t, const struct node *n, int port,
			  struct err *e);

/* Adds KCHAOS_ADDRESS_API_8080=127.0.0.1:32768 for each port that it declares, and that can be reached. */
void request_service_variables(const struct topology *t, const struct node *n,
			       struct pair_list *out);

/* Scheme, host and port of the URL, as this machine reaches them. NULL: its service does not run. Caller frees. */
char *request_origin(const struct topology *t, const char *url);
/* Sends nothing, and takes up to a second. */
bool request_origin_listens(const char *origin);

struct container_state;

/* Computes the address from the state of the container. NULL: none. `self`: the container of
 * kchaos, or NULL. `host`: address of the service's host, where ports are published. Caller
 * frees. */
char *request_service_address(const struct container_state *s,
			      const struct container_state *self, const char *host,
			      int port);

/* The service that a URL names, and its port. NULL: none, or the URL is wrong. */
const struct node *url_service(const struct topology *t, const char *url, int *out_port);

#endif
