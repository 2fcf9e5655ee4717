/* crash_loop.h - a container that Docker keeps restarting while kchaos waits for it. Threads: one. Fails: never. */
#ifndef CLUSTER_CRASH_LOOP_H
#define CLUSTER_CRASH_LOOP_H

#include "runner/cluster/cluster.h"

enum crash_news { CRASHES_NO_NEWS, CRASHES_BEGAN, CRASHES_GO_ON };

/* *seen: the restarts at the last call. CRASHES_GO_ON: waiting is of no use any more. */
enum crash_news crash_loop_update(int *seen, int restarts, int64_t waited_ns);

/* Appends "; its log ends with: ...", if it has one. */
void crash_append_log(struct cluster *c, const struct node *n, struct strbuf *out);

#endif
