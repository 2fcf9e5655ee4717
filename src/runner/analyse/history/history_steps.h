/*
 * history_steps.h - a history while it is made, for this folder and for the steps that trace.
 */
#ifndef ANALYSE_HISTORY_HISTORY_STEPS_H
#define ANALYSE_HISTORY_HISTORY_STEPS_H

#include "runner/analyse/common/records.h"
#include "runner/analyse/history/history.h"

struct history_draft {
	const struct findings *f;
	const struct run *run;
	/* NULL: the record is a captured one */
	const struct workload_plan *plan;
	struct history out;
	/* Where it was written: NULL, -1 and -1 if that is not recorded. */
	const char *topic;
	int32_t partition;
	int64_t offset;
	/* Log lines with one of these words name it. */
	struct text_list words;
	/* Steps beyond the most of their kind. */
	size_t left_out;
};

/* Steps of the same time keep their order. NULL: there are too many of this kind. */
struct history_step *history_add(struct history_draft *d, int64_t at_ns,
				 enum history_kind kind, struct message text);
size_t history_count(const struct history_draft *d, enum history_kind kind);

/* "orders/1", or with an offset "orders/1@305". */
struct message history_place(const char *topic, int32_t partition, int64_t offset);
struct message history_node(const struct history_draft *d, int32_t id);
/* The response to a record or request; */
void history_add_outcome(struct history_draft *d, const struct produced *row,
			 struct message accepted);
/* False: the ledgers of that kind have no row of it. */
bool history_find_row(const struct history_draft *d, enum ledger_kind kind,
		      struct produced *out);

/* Each adds nothing if the run has no such thing. */
void history_of_record(struct history_draft *d);
void history_of_transaction(struct history_draft *d);
/* Log lines, commits, leaders, faults and exits. */
void history_add_context(struct history_draft *d);

#endif
