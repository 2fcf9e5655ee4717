/*
 * created_resources.h - the topics and consumer groups that a run creates, by name. In a cluster that kchaos
 * did not start, none of them may exist before, because the run writes to them and deletes them at its end.
 *
 * Owner: the caller; created_resources_release(). Threads: one. Fails: never.
 */
#ifndef LOAD_CREATED_RESOURCES_H
#define LOAD_CREATED_RESOURCES_H

#include "model/plan/plan.h"

struct created_resource {
	char *name;
	bool is_group; /* else a topic */
};
struct created_resources {
	struct created_resource *items;
	size_t len;
};
void created_resources_release(struct created_resources *l);

/* Groups are first in the list: they are deleted before the topics that they read. */
void created_resources_of_plan(const struct plan *plan, struct created_resources *out);

#endif
