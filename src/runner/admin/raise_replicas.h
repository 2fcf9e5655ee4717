/*
 * raise_replicas.h - gives more replicas to the topics that applications have created with too few.
 *
 * Owner: the caller. Threads: any. Fails: as admin.h says; topics that were raised until then are in `done`.
 */
#ifndef ADMIN_RAISE_REPLICAS_H
#define ADMIN_RAISE_REPLICAS_H

#include "model/plan/plan.h"
#include "runner/cluster/cluster.h"

/* Waits for the topics that `done` has as created, and for a while for the end of its set-up services. */
int admin_await_setup(struct cluster *c, const struct replacement *done, struct err *e);

/* Of all topics but those that the plan creates. Leaders stay. Returns when the new replicas are in sync. */
int admin_raise_replicas(struct cluster *c, const struct plan *plan,
			 struct replacement *done, struct err *e);

/* The replicas of a partition, and after them other brokers in turn, until there are `least`. Appends to `out`. */
void replicas_fill_up(const struct ids *now, const struct topology *t, size_t least,
		      struct ids *out);

#endif
