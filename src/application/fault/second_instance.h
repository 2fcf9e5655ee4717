/*
 * second_instance.h - a second container of a service, as during a rolling deployment.
 *
 * It has the service's image, command and networks, but none of its names, addresses, ports and labels, so no request
 * reaches it. Threads: any. Fails: as cluster.h.
 */
#ifndef APPLICATION_FAULT_SECOND_INSTANCE_H
#define APPLICATION_FAULT_SECOND_INSTANCE_H

#include "runner/cluster/cluster.h"

/* Why the service cannot run twice; NULL: it can. Only then may the instance be started. */
const char *second_instance_obstacle(struct cluster *c, const struct node *service);

int second_instance_start(struct cluster *c, const struct node *service, struct err *e);
/* False also if Docker does not answer. */
bool second_instance_has_ended(struct cluster *c, const struct node *service);

/* What is seen while the groups of the service have no more members than before. */
struct instance_wait {
	bool has_second_ended, has_first_ended;
	/* The service has one more group, and the old ones do not rebalance. */
	bool has_own_group;
	bool is_overdue;
};

/* Why there will not be two instances in the groups; nullptr: there still may be. */
[[nodiscard]] const char *second_instance_failure(struct instance_wait w);

struct instance_output {
	void (*line)(void *arg, int64_t wall_ns, bool is_stderr, const char *text);
	void *arg;
};

/* Stops it, with the service's grace period, and passes on its log. */
int second_instance_stop(struct cluster *c, const struct node *service,
			 struct instance_output output, struct err *e);

/* Returns 1 if there was one. */
int second_instance_remove(struct cluster *c, const struct node *service, struct err *e);

#endif
