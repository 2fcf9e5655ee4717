/*
 * bootstrap_failure.h - whether a client has looked for Kafka at addresses that the cluster does not have.
 *
 * Owner: the caller. Threads: any. Fails: never.
 */
#ifndef MODEL_RUN_BOOTSTRAP_FAILURE_H
#define MODEL_RUN_BOOTSTRAP_FAILURE_H

#include "base/server_list.h"
#include "model/cluster/topology.h"

/* Is it a line in which a library of Kafka says that it has not reached a bootstrap server? */
bool line_is_bootstrap_failure(const char *line);

/* May it be the address of a broker? In doubt it is. */
bool topology_may_serve_at(const struct topology *t, const struct bootstrap_server *s);
/* Is it the port on this machine of a controller, which serves no client? */
bool topology_has_controller_at(const struct topology *t, int port);

/* The addresses of such a line, if it has some and none may be a broker's; else NULL. Caller frees. */
char *bootstrap_failure_addresses(const struct topology *t, const char *line);

#endif
