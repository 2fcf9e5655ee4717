/*
 * steps.h - the steps of findings_make() in this folder. Each may use the results of those before it.
 */
#ifndef ANALYSE_CLUSTER_STEPS_H
#define ANALYSE_CLUSTER_STEPS_H

#include "runner/analyse/findings/findings.h"

/* Nodes and other services that ended by themselves (exits.c). */
void find_exits(struct findings *f);
void release_exits(struct findings *f);

/* Ticker, observer, CPU (instrument.c). */
void find_instrument(struct findings *f);

/* Duration of the read-back, and disk space on the nodes (disks.c). */
void find_read_back(struct findings *f);
void find_disks(struct findings *f);

/* Results of the comparison of replicas (disks.c). */
void find_replicas(struct findings *f);

/* Explains lines of the nodes' logs (log_patterns.c). */
void find_log_patterns(struct findings *f);

#endif
