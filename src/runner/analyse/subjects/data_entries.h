/*
 * data_entries.h - what the entries of model/run/user_data.h mean for a run, and their sentences. The verdict, the advice
 * and all reports use them. Rules: docs/reference/watch.md.
 *
 * Pure. Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_DATA_ENTRIES_H
#define ANALYSE_SUBJECTS_DATA_ENTRIES_H

#include "model/run/user_data.h"
#include "runner/analyse/findings/findings.h"

/* The entries of one kind. */
struct entry_sum {
	/* with the highest count; NULL: there is none */
	const struct data_entry *worst;
	size_t len;
	uint64_t count;
};
struct entry_sum entry_sum_of(const struct findings *f, enum entry_kind kind);
/* Of their topics, or groups. */
void entries_add_names(const struct findings *f, enum entry_kind kind, bool of_groups,
		       struct text_list *names);

/* Without `healthy`, an application may delete its topics and groups itself, so only a truncation is damage. */
enum entry_weight entry_weight_in(const struct findings *f, enum entry_kind kind);

/* The worst kind that it judges. */
struct entry_sum entries_judged_by(const struct findings *f, const struct expect_plan *x);
/* The records that count as this anomaly; and their sentences, or none. */
uint64_t entries_count(const struct findings *f, enum anomaly anomaly);
struct message entries_text(const struct findings *f, enum anomaly anomaly);

/* "at least 721 records of clicks lost when a leader came from outside the last ISR" */
struct message entry_sentence(const struct data_entry *x);
/* That of the worst, and how many more there are. None if there is no entry. */
struct message entry_sum_sentence(const struct entry_sum *sum);
/* "5 topics and 2 groups"; none if there are none. */
struct message entries_totals(const struct findings *f, enum entry_kind topics,
			      enum entry_kind groups);

#endif
