/*
 * reuse.h - which runs may leave their cluster to the next one. Rules: docs/reference/series.md.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef RUN_REUSE_H
#define RUN_REUSE_H

#include "model/cluster/topology.h"
#include "model/plan/plan.h"

/* Runs with the same key get the same cluster from their files. 0: this one needs a cluster of its own. */
uint64_t reuse_key(const struct plan *p, const struct topology *t);

#endif
