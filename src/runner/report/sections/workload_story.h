/*
 * workload_story.h - what a workload went through (availability.h), in sentences.
 *
 * Pure. A message is none if there is nothing to say. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_WORKLOAD_STORY_H
#define REPORT_SECTIONS_WORKLOAD_STORY_H

#include "runner/report/outage_groups.h"
#include "runner/report/sections/sentences.h"

struct message sentence_reason(enum reason r);

/* "no answer from kafka3 for 43.53 s, while other brokers answered".
 * `total_ns`: the part of that time in which none answered the workload `whom`. */
struct message sentence_silence(struct message brokers, struct message length,
				int64_t total_ns, const char *whom);

/* The silence, or the time without anything to read, that `s` has. */
struct message sentence_lesser_setbacks(const struct findings *f,
					const struct setbacks *s);

/* "checkout (produce): 96.73 % of 12000 served in time; longest outage 3.80 s ± 200 ms (no
 * leader)". `phase` -1: in the whole run. */
struct message sentence_availability(const struct findings *f, size_t workload,
				     int phase);

/* "Reasons in this time: no leader 2.70 s, client artefact 1.10 s"; none if it had only one. */
struct message sentence_reason_shares(const struct window *w);

/* "payments/0, payments/3 and 12 more", with `most` names. */
struct message sentence_targets(const struct findings *f, const struct outage_sum *sum,
				size_t most);

/* "produce checkout (payments, acks=all, 200/s; late is more than 500 ms)" */
struct message sentence_workload(const struct findings *f, size_t workload);

/* Those of a phase or of the run. */
struct message sentence_stale_responses(const struct workload_plan *w,
					const struct scheduled_load *d);

/* Of the run: stale responses, the consumer group, clients that were ended or paused. */
struct sentences story_clients(const struct findings *f, size_t workload);

/* Of a consumer: the time from sending to receiving, in the run and in each phase. */
struct sentences story_end_to_end(const struct findings *f, size_t workload);

/* Rate and bottleneck of a workload without a schedule; `with_latency`: that as well. */
struct sentences story_throughput(const struct findings *f, size_t workload,
				  bool with_latency);

/* The same in short: "13614 records/s (12.98 MiB/s)"; none: it has a schedule, or nothing was
 * acknowledged. If it has a rate: "latency: median 2.10 s, 99 % within 6.00 s, at most 7.10 s". */
struct message sentence_load_rate(const struct findings *f, size_t workload);
struct message sentence_load_latency(const struct findings *f, size_t workload);

/* A phrase about `first`, which it takes: percentiles 50, 95, 99, 99.9 and 100, and the number of
 * responses, of which there are some. */
struct message sentence_latency(enum msg_id id, struct message first,
				const struct hist *h);

#endif
