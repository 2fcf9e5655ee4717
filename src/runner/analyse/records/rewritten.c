/*
 * rewritten.c - where the log that was read back contradicts what clients saw earlier: an acknowledged offset holds
 * another record, or a record that a consumer received is gone. Rules: docs/reference/verification.md.
 */
#include "base/mem.h"
#include "base/truth.h"
#include "runner/analyse/records/retention.h"
#include "runner/analyse/records/steps.h"

#include <stdlib.h>

/* ---- inconsistent offsets ---- */

/* Where a record was acknowledged. */
struct acked_place {
	size_t topic;
	int32_t partition;
	int64_t offset;
	size_t producer;
	const struct scheduled_record *record;
};

struct acked_places {
	struct acked_place *at;
	size_t len;
};

static int acked_place_compare(const void *left, const void *right)
{
	const struct acked_place *a = left, *b = right;

	if (a->topic != b->topic)
		return a->topic < b->topic ? -1 : 1;
	if (a->partition != b->partition)
		return a->partition < b->partition ? -1 : 1;
	return (a->offset > b->offset) - (a->offset < b->offset);
}

/* Only of the records that are lost, or were read back at another offset. */
static void acked_places_add(struct acked_places *all, const struct findings *f,
			     const struct records *records, size_t producer)
{
	struct ledger_cursor at = {0};
	struct produced row;

	for (const uint8_t *p;
	     (p = ledger_next_row(f->run, LEDGER_PRODUCED, producer, &at));) {
		const struct scheduled_record *it;

		produced_unpack(&row, p);
		it = records_find(&records[producer], row.seq);
		if (!it || it->outcome != OUTCOME_ACKED || it->flags & RECORD_ABORTED ||
		    row.offset < 0)
			continue;
		if (it->flags & RECORD_LOST ||
		    (it->flags & RECORD_READ_BACK && it->offset != row.offset))
			*GROW(all->at, all->len) = (struct acked_place){
				f->workloads[producer].topic, row.partition, row.offset,
				producer, it};
	}
}

/* Several records may have been acknowledged at one place. NULL: none was. */
static const struct acked_place *acked_places_first(const struct acked_places *all,
						    const struct acked_place *place)
{
	const struct acked_place *x = bsearch(place, all->at, all->len, sizeof(*all->at),
					      acked_place_compare);

	while (x && x > all->at && acked_place_compare(x - 1, place) == 0)
		x--;
	return x;
}

static void note_offset_holder(struct findings *f, const struct acked_places *all,
			       const struct readback_record *row,
			       struct reconciliation *of)
{
	const struct acked_place place = {
		.topic = row->topic, .partition = row->partition, .offset = row->offset};

	for (const struct acked_place *x = acked_places_first(all, &place);
	     x && x < all->at + all->len && acked_place_compare(x, &place) == 0; x++) {
		if (x->producer == row->producer && x->record->seq == row->seq)
			continue;
		of[x->producer].tally.overwritten++;
		findings_add_damaged(f, ANOMALY_INCONSISTENT_OFFSET,
				     record_ref_of(x->producer, x->record->seq),
				     x->record->done_ns);
	}
}

void find_inconsistent_offsets(struct findings *f, const struct records *records,
			       struct reconciliation *of)
{
	const struct plan *plan = &f->run->header.plan;
	struct acked_places all = {0};
	struct ledger_cursor at = {0};
	struct readback_record row;

	for (size_t w = 0; w < plan->n_workloads; w++)
		if (plan->workloads[w].kind == WORKLOAD_PRODUCE)
			acked_places_add(&all, f, records, w);
	if (!all.at)
		return;
	qsort(all.at, all.len, sizeof(*all.at), acked_place_compare);
	for (const uint8_t *p;
	     (p = ledger_next_row(f->run, LEDGER_READBACK, ANY_WORKLOAD, &at));) {
		readback_record_unpack(&row, p);
		note_offset_holder(f, &all, &row, of);
	}
	free(all.at);
}

/* ---- vanished records ---- */

/* Of a record that was received and not read back. `settled` NULL: its partition was not read to the end. */
static enum truth record_has_vanished(const struct findings *f,
				      const struct scheduled_record *it,
				      const struct consumed *row,
				      const struct event *settled)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[row->producer];

	if (it->flags & RECORD_REMOVED)
		return TRUTH_NO;
	if (it->outcome == OUTCOME_ACKED)
		return it->flags & RECORD_LOST ? TRUTH_YES : TRUTH_UNKNOWN;
	if (!settled || row->offset < settled->begin_offset ||
	    topic_retention(f->run, w->topic).is_compacted)
		return TRUTH_UNKNOWN;
	return TRUTH_YES;
}

static void note_first_receipt(struct findings *f, struct scheduled_record *it,
			       const struct consumed *row,
			       const struct event **const *read_to_end,
			       struct tally *tally)
{
	size_t topic = f->workloads[row->producer].topic;
	bool is_known = topic < f->run->header.plan.n_topics &&
			row->partition < f->topics[topic].n_partitions;
	enum truth has_vanished;

	it->flags |= RECORD_RECEIVED;
	tally->received++;
	if (it->flags & RECORD_READ_BACK)
		return;
	has_vanished = record_has_vanished(
		f, it, row, is_known ? read_to_end[topic][row->partition] : NULL);
	tally->maybe_vanished += has_vanished == TRUTH_UNKNOWN;
	if (has_vanished != TRUTH_YES)
		return;
	it->flags |= RECORD_VANISHED;
	tally->vanished++;
	findings_add_damaged(f, ANOMALY_VANISHED, record_ref_of(row->producer, row->seq),
			     row->received_ns);
}

/* The verification shows only committed records. The receipt of one in doubt proves its commit only with read_committed,
 * and `aborted_visible` judges that of an aborted one. */
static bool receipt_binds_log(const struct plan *plan, const struct scheduled_record *it,
			      size_t producer, size_t consumer)
{
	if (!workload_is_transactional(&plan->workloads[producer]))
		return true;
	if (it->outcome == OUTCOME_UNKNOWN)
		return workload_reads_committed(&plan->workloads[consumer]);
	return it->outcome == OUTCOME_ACKED && !(it->flags & RECORD_ABORTED);
}

void find_vanished(struct findings *f, const struct records *records,
		   const struct event **const *read_to_end, struct reconciliation *of)
{
	struct ledger_cursor at = {0};
	struct consumed row;

	for (const uint8_t *p;
	     (p = ledger_next_row(f->run, LEDGER_CONSUMED, ANY_WORKLOAD, &at));) {
		struct scheduled_record *it;

		consumed_unpack(&row, p);
		it = records_find_received(&f->run->header.plan, records, &row);
		if (it && !(it->flags & RECORD_RECEIVED) &&
		    receipt_binds_log(&f->run->header.plan, it, row.producer,
				      f->run->ledgers[at.ledger].workload))
			note_first_receipt(f, it, &row, read_to_end,
					   &of[row.producer].tally);
	}
}
