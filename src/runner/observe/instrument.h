/*
 * instrument.h - measures delays of kchaos itself (instrument.jsonl). A ticker wakes every 10 ms. Each second
 * it writes its longest delay, CPU time and memory of kchaos, and how long programs of this machine waited
 * for a CPU. So a stall of this machine is not mistaken for one of the cluster.
 *
 * Owner: the run; instrument_stop() frees. Clock and record are borrowed.
 * Threads: one of its own. Fails: only to start.
 */
#ifndef OBSERVE_INSTRUMENT_H
#define OBSERVE_INSTRUMENT_H

#include "base/clock.h"
#include "base/err.h"
#include "runner/record/writer.h"

struct instrument;

struct instrument *instrument_start(const struct clock *c, struct record *r,
				    struct err *e);
/* Also records who uses the CPUs (cpu_use.h). The topology is borrowed. */
void instrument_follow_cpu_use(struct instrument *i, const struct topology *t);
/* takes NULL; writes the last, unfinished second */
void instrument_stop(struct instrument *i);

#endif
