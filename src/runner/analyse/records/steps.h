/*
 * steps.h - the steps of findings_make() in this folder. Each may use the results of those before it.
 */
#ifndef ANALYSE_RECORDS_STEPS_H
#define ANALYSE_RECORDS_STEPS_H

#include "runner/analyse/common/records.h"
#include "runner/analyse/findings/findings.h"

/* Compares the records sent with those read back: lost, duplicated, reordered (reconcile.c). */
void find_reconciliations(struct findings *f, struct records *records);

/*
 * The same for one workload without a schedule (reconcile_perf.c). `warm`: its warm-up records, which have rows
 * as those of other workloads; the flag RECORD_READ_BACK is set in them. `verified`: per partition of its topic.
 */
struct perf_reconcile_input {
	const struct run *run;
	const struct workload_plan *plan;
	const struct records *warm;
	const bool *verified;
	int partitions;
};
void reconcile_perf(const struct perf_reconcile_input *in, struct reconciliation *to);

/* The last steps of find_reconciliations() (rewritten.c). `of` is indexed by workload. `read_to_end`, by topic and
 * partition, has the event SETTLED of each partition that was read to its end, else NULL. */
void find_inconsistent_offsets(struct findings *f, const struct records *records,
			       struct reconciliation *of);
void find_vanished(struct findings *f, const struct records *records,
		   const struct event **const *read_to_end, struct reconciliation *of);

/* Consumers that went back in a partition (polls.c), after find_reconciliations(). */
void find_nonmonotonic_polls(struct findings *f, const struct records *records);

/*
 * Transactions (transactions.c), after find_reconciliations(), which marks the records that were read back.
 * find_copies() checks a workload that copies (copies.c): was each record copied exactly once?
 */
void find_transactions(struct findings *f, const struct records *records);
void find_copies(struct findings *f, const struct records *records,
		 struct transactions_finding *to);

/* What consumers never received (skips.c), after find_reconciliations(). */
void find_skips(struct findings *f, const struct records *records);

#endif
