/*
 * findings_steps.h - the steps of findings_make(). Each computes its part of the findings from the run.
 * They are called in this order; each may use the results of the ones before it.
 */
#ifndef ANALYSE_FINDINGS_STEPS_H
#define ANALYSE_FINDINGS_STEPS_H

#include "analyse/findings.h"
#include "analyse/series.h"

/* Phases, the measurement's begin and end, actions (phases.c). */
void find_phases(struct findings *f);
void find_actions(struct findings *f);

/* Nodes and other services that ended by themselves (exits.c). */
void find_exits(struct findings *f);
void release_exits(struct findings *f);

/* Ticker, observer, CPU (instrument.c). */
void find_instrument(struct findings *f);

/* Outdated responses to metadata requests (stale_answers.c). */
void find_stale_answers(const struct findings *f, struct records *records);

/* Scheduled load, outages and their spans (workload.c). `records`: one per workload, loaded. */
void find_workloads(struct findings *f, struct records *records);

/*
 * Workloads over time (rates.c). find_buckets() comes first. rates_of() counts a series, rates_new() returns
 * an empty row per bucket; the finding owns both. rates_at(): the bucket of an instant; NULL: outside.
 */
void find_buckets(struct findings *f);
struct rate *rates_new(const struct findings *f);
struct rate *rates_of(const struct findings *f, const struct workload_series *s,
		      int64_t late_after_ns);
struct rate *rates_at(const struct findings *f, struct rate *all, int64_t at_ns);
void rate_answered(struct rate *to, const struct hist *h);

/* Records that consumers received again, and rebalances (group.c). */
void find_groups(struct findings *f, const struct records *records);

/* Workloads without a schedule: their rates, latencies and load (perf_findings.c). */
void find_perf_workloads(struct findings *f);

/* Responses within this time count as prompt: the steady p99, at most `late_after` (workload.c). */
int64_t prompt_ns(const struct workload_finding *w, int64_t late_after_ns);

/* Effects show within this time after an action took effect. */
#define SHOWS_WITHIN_NS NS_PER_S

/* The latest instant at which the cause of the outage can have happened (attribution.c). */
int64_t begun_by_ns(const struct findings *f, const struct window *w);

/* All that follows from the state of the cluster (replay.c): controllers, ISR, states at phase boundaries; of
 * each outage, the shares of cluster and client and the reasons. */
void find_cluster(struct findings *f, const struct records *records);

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

/*
 * Transactions (transactions.c), after find_reconciliations(), which marks the records that were read back.
 * find_copies() checks a workload that copies (copies.c): was each record copied exactly once?
 */
void find_transactions(struct findings *f, const struct records *records);
void find_copies(const struct findings *f, const struct records *records,
		 struct transactions_finding *to);

/* Duration of the read-back, and disk space on the nodes (disks.c). */
void find_read_back(struct findings *f);
void find_disks(struct findings *f);

/* Results of the comparison of replicas (disks.c). */
void find_replicas(struct findings *f);

/* Explains lines of the nodes' logs (log_patterns.c). */
void find_log_patterns(struct findings *f);

/* Notes on what limits the meaning of the numbers (notes.c). */
void find_notes(struct findings *f, const struct records *records);

#endif
