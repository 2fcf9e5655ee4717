/*
 * cpu_priority.h - gives the containers of a project precedence over other programs when CPUs are scarce
 * (docs/reference/cpu-priority.md). Private to cluster/.
 *
 * Nothing here fails: a container without precedence is better than no run.
 * Owner: the cluster. Threads: startup_choose_cpu_priority() before any service starts, the others from any thread.
 */
#ifndef CLUSTER_CPU_PRIORITY_H
#define CLUSTER_CPU_PRIORITY_H

#include "runner/cluster/docker_up.h"

/* Decides for each engine. Images are chosen; a container may run for a moment. */
void startup_choose_cpu_priority(struct startup *u);

/* For a container on that host. false: there is nothing to give, and `spec` is unchanged. */
bool cpu_priority_apply(const struct docker_cluster *d, int32_t host,
			struct container_spec *spec);

/* The engine refused a container with the priority, and started it without. Later containers get none. */
void cpu_priority_note_refusal(struct docker_cluster *d, int32_t host,
			       const struct err *refusal);

/* Sets "PREFIXcpu priority" and "PREFIXcpu priority detail"; nothing before the decision. */
void cpu_priority_describe(const struct docker_cluster *d, int32_t host,
			   const char *prefix, struct params *out);

#endif
