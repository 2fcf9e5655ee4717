/*
 * busy.h - the rule for a busy machine: which missed limits prove nothing (docs/internals/verdict-rules.md).
 *
 * A miss is inconclusive if other programs delayed the run at that very time (analyse/cluster/machine.h), and if the
 * limit would hold without the time that slowness can explain. Each function is asked about a value that fails, and
 * returns the caveat, which the caller owns, or NULL: it fails. Threads: one. Fails: never.
 */
#ifndef EXPECT_BUSY_H
#define EXPECT_BUSY_H

#include "runner/expect/evaluation.h"

/* Slowness can explain all of what took too long in this time. */
struct caveat *busy_caveat(const struct evaluation *j, int64_t from_ns, int64_t to_ns);

struct caveat *busy_outage_caveat(const struct evaluation *j, const struct target *t,
				  int64_t limit_ns);
/* `allowed`: the number of records that may be unserved. */
struct caveat *busy_unserved_caveat(const struct evaluation *j, const struct target *t,
				    double allowed);
/* `permyriad` of the records must take at most `limit_ns`. */
struct caveat *busy_latency_caveat(const struct evaluation *j, const struct target *t,
				   unsigned permyriad, int64_t limit_ns);
/* Throughput and lag. `allowed_ns`: an outage of this length does not explain the miss. */
struct caveat *busy_backlog_caveat(const struct evaluation *j, const struct target *t,
				   int64_t allowed_ns);

/* A state of the cluster that was reached too late, at `since_ns`, or NEVER. */
struct caveat *busy_deadline_caveat(const struct evaluation *j, const struct deadline *d,
				    int64_t since_ns, const struct state_needs *needs);

/* Partitions were in `state` for longer than `within_ns`. */
struct caveat *busy_partitions_caveat(const struct evaluation *j,
				      enum partition_state state, int64_t within_ns);

/* `allowed`: the number of changes of the active controller. */
struct caveat *busy_elections_caveat(const struct evaluation *j, size_t allowed);

#endif
