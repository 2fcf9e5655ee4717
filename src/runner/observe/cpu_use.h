/*
 * cpu_use.h - records how much CPU time the machine used, and how much of it was the run's own: kchaos, its
 * commands and the containers of the project. The rest is that of other programs (analyse/cluster/machine.h).
 *
 * Nothing is recorded if the system does not tell, or if the cluster is on other hosts.
 * Owner: the instrument; cpu_use_stop() frees. Topology, clock and stream are borrowed.
 * Threads: one of its own, because Docker may be slow to respond. Fails: never; a sample is left out.
 */
#ifndef OBSERVE_CPU_USE_H
#define OBSERVE_CPU_USE_H

#include "base/clock.h"
#include "model/cluster/topology.h"
#include "runner/record/writer.h"

#include <sys/resource.h>

struct cpu_use;

/* CPU time so far of RUSAGE_SELF or RUSAGE_CHILDREN. */
int64_t process_cpu_ns(int who);

/* NULL: nothing is recorded. */
struct cpu_use *cpu_use_start(const struct topology *t, const struct clock *c,
			      struct stream *s);
/* Takes NULL. */
void cpu_use_stop(struct cpu_use *u);

#endif
