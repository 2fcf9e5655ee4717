/*
 * services.h - the services beside the nodes, until the load begins: those that workloads send requests to must
 * start and keep running. Private to run/. Owner: the caller; service_watch_release(). Threads: one.
 */
#ifndef RUN_SERVICES_H
#define RUN_SERVICES_H

#include "model/plan/plan.h"
#include "runner/cluster/cluster.h"

struct service_watch {
	struct cluster *cluster;
	const struct plan *plan;
	struct ids warned; /* services that no workload names, and that have failed */
	/* Those that cold_start.c may start again: their failure does not count yet. */
	struct ids spared;
};
void service_watch_release(struct service_watch *w);

/* Before the cluster starts. Fails if one of them was left out when the Compose file was read. */
int service_watch_require(const struct service_watch *w, struct err *e);

/* Fails if one of them has ended; the failure of another service is a warning. A service that Docker restarts may be
 * waiting for Kafka, so it counts only with `is_final`. */
int service_watch_check(struct service_watch *w, bool is_final, struct err *e);

/* The last lines of its log, not masked. Caller frees. */
char *service_log_end(const struct service_watch *w, const struct node *n);
/* The one of them that most likely says why it ended, masked. Caller frees. */
char *service_end_line(const char *log_end, bool *out_misses_server);

/* Fails if a node has ended, and Docker does not restart it. */
int service_watch_check_nodes(const struct service_watch *w, struct err *e);

/* Adds to the error of a warm-up the first node or needed service that Docker has restarted. */
void service_watch_add_restarts(const struct service_watch *w, struct err *e);

#endif
