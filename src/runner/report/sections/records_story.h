/*
 * records_story.h - what became of the records, in sentences: the comparison of sent and stored
 * ones, transactions, replicas, disks.
 *
 * Pure. Owner: the caller releases what is returned. Threads: any. Fails: never.
 */
#ifndef REPORT_SECTIONS_RECORDS_STORY_H
#define REPORT_SECTIONS_RECORDS_STORY_H

#include "runner/report/sections/sentences.h"

/* A count that only the verification finds. It is "?" instead of 0 if the run ended before that. */
struct message story_verified_count(const struct findings *f, uint64_t n);

/* The counts of all producers, as a table with its titles. */
struct table records_table(const struct findings *f, enum lang lang);

/* The counts of one producer, as sentences. */
struct sentences story_record_counts(const struct findings *f, const struct subject *s);

/* "hasty (acks=1) lost 400 records of payments/0, acknowledged between +6.01 s and +10.00 s" */
struct message sentence_loss(const struct findings *f, const struct loss *l);
/* "unclean election: ..."; "cause not found", with the faults of that time. */
struct message sentence_loss_cause(const struct findings *f, const struct loss *l);

/* Details: its losses with their causes, its first lost records, and rejected ones that were stored. */
struct sentences story_wrong_records(const struct findings *f, const struct subject *s);

/* "copier: 27 transactions committed, 1 aborted, 0 torn; no commit for 3.00 s from +12.00 s" */
struct message sentence_transactions(const struct findings *f,
				     const struct transactions_finding *x);

/* All transactions, and records that are not of this run. */
struct sentences story_other_records(const struct findings *f);

/* Whether they are identical, and which are not. */
struct sentences story_replicas(const struct findings *f);

/* "On disk after the last phase: kafka1 966 MiB, ..."; none: unknown. */
struct message sentence_disks(const struct findings *f);
/* "kafka1 966 MiB" */
struct message sentence_disk(const struct findings *f, int32_t node, int64_t bytes);

/* "ingest never received 610 records", and why. */
struct message sentence_skip(const struct findings *f, const struct skipped_records *k);
struct message sentence_skip_cause(const struct skipped_records *k);

#endif
