/*
 * steps.h - the steps of findings_make() in this folder. Each may use the results of those before it.
 */
#ifndef ANALYSE_WORKLOADS_STEPS_H
#define ANALYSE_WORKLOADS_STEPS_H

#include "runner/analyse/common/series.h"
#include "runner/analyse/findings/findings.h"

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

#endif
