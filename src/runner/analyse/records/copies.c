/*
 * copies.c - whether a workload that copies another topic has copied each record exactly once.
 *
 * Its ledger of receipts has a row for each record read; the n-th is that of its n-th record after the warm-up. A
 * record is copied if one of those was read back. Behind the last record that was copied of a partition nothing is
 * missing yet.
 */
#include "runner/analyse/records/copies.h"

#include "base/mem.h"
#include "base/spill.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/records/steps.h"

struct copies {
	struct findings *f;
	const struct records *records; /* per workload */
	struct transactions_finding *to;
	/* [producer][seq]: copies that were read back; NULL: does not write to the source */
	uint32_t **n;
	int64_t *end; /* per partition of the source: behind the last one copied */
	size_t partitions;
};

static const struct plan *copies_plan(const struct copies *c)
{
	return &c->f->run->header.plan;
}

static bool writes_source(const struct copies *c, size_t workload)
{
	const struct workload_plan *all = copies_plan(c)->workloads;

	return all[workload].kind == WORKLOAD_PRODUCE &&
	       workload_has_due_times(&all[workload]) &&
	       strcmp(all[workload].topic, all[c->to->workload].source) == 0;
}

/* The mark `warm` alone does not tell the warm-up: copies that were in flight when their client was killed have it, too. */
uint32_t copier_first_copy(const struct run *run, size_t copier)
{
	struct ledger_cursor at = {0};
	const uint8_t *p = ledger_next_row(run, LEDGER_CONSUMED, copier,
					   &(struct ledger_cursor){0});
	struct consumed first = {.received_ns = INT64_MAX};
	struct produced row;
	uint32_t n = 0;

	if (p)
		consumed_unpack(&first, p);
	while ((p = ledger_next_row(run, LEDGER_PRODUCED, copier, &at))) {
		produced_unpack(&row, p);
		n += row.warm && row.due_ns < first.received_ns;
	}
	return n;
}

static void note_copy(struct copies *c, const struct consumed *row)
{
	if (row->producer >= copies_plan(c)->n_workloads || !c->n[row->producer] ||
	    row->seq >= c->records[row->producer].n_seqs ||
	    row->partition >= c->partitions)
		return;
	c->n[row->producer][row->seq]++;
	if (row->offset >= c->end[row->partition])
		c->end[row->partition] = row->offset + 1;
}

static void read_copies(struct copies *c)
{
	const struct records *own = &c->records[c->to->workload];
	uint32_t seq = copier_first_copy(c->f->run, c->to->workload);
	struct ledger_cursor at = {0};
	struct consumed row;

	for (const uint8_t *p;
	     (p = ledger_next_row(c->f->run, LEDGER_CONSUMED, c->to->workload, &at));
	     seq++) {
		const struct scheduled_record *copy = records_find(own, seq);

		if (!copy || !(copy->flags &
			       (RECORD_READ_BACK | RECORD_REMOVED | RECORD_DOUBTFUL)))
			continue;
		consumed_unpack(&row, p);
		note_copy(c, &row);
	}
}

static void check_copies(struct copies *c, const struct produced *row, size_t producer)
{
	uint32_t n = c->n[producer][row->seq];

	if (row->outcome != OUTCOME_ACKED || row->partition < 0 ||
	    (size_t)row->partition >= c->partitions || row->offset < 0 ||
	    row->offset >= c->end[row->partition])
		return;
	c->to->copied += n > 0;
	c->to->not_copied += n == 0;
	c->to->copied_again += n > 1 ? n - 1 : 0;
	if (n != 1)
		damaged_add(&c->f->damaged, c->f,
			    (struct damaged_records){ANOMALY_NOT_EXACTLY_ONCE,
						     c->to->workload,
						     n ? n - 1 : 1,
						     {row->sent_ns, row->sent_ns},
						     record_ref_of(producer, row->seq)});
}

static void check_source(struct copies *c)
{
	struct produced row;

	for (size_t w = 0; w < copies_plan(c)->n_workloads; w++) {
		struct ledger_cursor at = {0};

		for (const uint8_t *p;
		     c->n[w] &&
		     (p = ledger_next_row(c->f->run, LEDGER_PRODUCED, w, &at));) {
			produced_unpack(&row, p);
			check_copies(c, &row, w);
		}
	}
}

void find_copies(struct findings *f, const struct records *records,
		 struct transactions_finding *to)
{
	struct copies c = {.f = f, .records = records, .to = to};
	const struct plan *plan = copies_plan(&c);
	const struct topic_plan *source = plan_topic(
		plan, plan->workloads[to->workload].source);

	to->is_copying = true;
	c.partitions = source ? (size_t)source->partitions : 0;
	c.end = xcalloc(c.partitions + 1, sizeof(*c.end));
	c.n = xcalloc(plan->n_workloads + 1, sizeof(*c.n));
	for (size_t w = 0; w < plan->n_workloads; w++)
		if (writes_source(&c, w))
			c.n[w] = spill_new(records[w].n_seqs + 1, sizeof(**c.n));
	read_copies(&c);
	check_source(&c);
	for (size_t w = 0; w < plan->n_workloads; w++)
		spill_free(c.n[w]);
	free(c.n);
	free(c.end);
}
