#include "runner/analyse/common/records.h"

#include "base/mem.h"
#include "base/sort.h"
#include "base/spill.h"
#include "model/kafka/kafka_error.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/common/series.h"

#include <inttypes.h>

enum {
	MOST_PARTITIONS = 1 << 16, /* what a found row can name */
	/* More sequence numbers than this to a row: not gaps, but damage. */
	SEQS_PER_ROW = 64,
	SEQS_AT_LEAST = 1 << 20,
};

/* The kind of ledger that has the rows of this workload. */
static enum ledger_kind records_kind(const struct workload_plan *w)
{
	return w->kind == WORKLOAD_REQUEST ? LEDGER_REQUESTS : LEDGER_PRODUCED;
}

typedef void row_fn(struct records *r, const struct produced *row);

bool ledger_is_of(const struct run *run, const struct ledger *l, size_t workload)
{
	const struct workload_plan *all = run->header.plan.workloads;

	return workload == ANY_WORKLOAD || l->workload == workload ||
	       (l->kind == LEDGER_CONSUMED &&
		workloads_read_together(&all[workload], &all[l->workload]));
}

const uint8_t *ledger_next_row(const struct run *run, enum ledger_kind kind,
			       size_t workload, struct ledger_cursor *at)
{
	for (; at->ledger < run->n_ledgers; at->ledger++, at->row = 0) {
		const struct ledger *l = &run->ledgers[at->ledger];

		if (l->kind == kind && at->row < l->len && ledger_is_of(run, l, workload))
			return ledger_row(l, at->row++);
	}
	return NULL;
}

/* Those of a producer's last records. */
struct recent_partitions {
	int32_t at[64];
	size_t n;
};

/* A client that reaches no broker chooses no partition. Its records still make an outage: of the
 * partitions that it used last. */
static void row_assign_partition(struct produced *row, struct recent_partitions *recent)
{
	size_t n = recent->n < ARRAY_LEN(recent->at) ? recent->n : ARRAY_LEN(recent->at);

	if (row->partition >= 0 && !row->warm)
		recent->at[recent->n++ % ARRAY_LEN(recent->at)] = row->partition;
	else if (row->partition < 0 && row->error == CLIENT_ERR_MSG_TIMED_OUT && n > 0)
		row->partition = recent->at[row->seq % n];
}

/* One that starts late may never have used any: then it is an outage of all of them. */
static void row_assign_any_partition(struct produced *row,
				     const struct recent_partitions *recent,
				     const struct topic_plan *topic)
{
	if (row->partition < 0 && row->outcome != OUTCOME_ACKED && recent->n == 0 &&
	    topic_is_known(topic))
		row->partition = (int32_t)(row->seq % (uint32_t)topic->partitions);
}

static void each_row(struct records *r, const struct run *run, size_t workload,
		     row_fn *fn)
{
	const struct workload_plan *w = &run->header.plan.workloads[workload];
	enum ledger_kind kind = records_kind(w);
	struct ledger_cursor at = {0};
	struct produced row;
	struct recent_partitions recent = {0};

	for (const uint8_t *p; (p = ledger_next_row(run, kind, workload, &at));) {
		produced_unpack(&row, p);
		if (kind == LEDGER_PRODUCED)
			row_assign_partition(&row, &recent);
		if (w->starts_late)
			row_assign_any_partition(&row, &recent,
						 plan_topic(&run->header.plan, w->topic));
		fn(r, &row);
	}
}

static size_t bucket(const struct records *r, int32_t partition)
{
	return partition >= 0 && (size_t)partition < r->n_partitions ? (size_t)partition
								     : r->n_partitions;
}

/* Rows can have partitions that are not in the plan. */
static void records_grow_partitions(struct records *r, size_t n_partitions)
{
	size_t old = r->n_partitions;

	r->first = xrealloc(r->first, n_partitions + 2, sizeof(*r->first));
	memset(r->first + old + 2, 0, (n_partitions - old) * sizeof(*r->first));
	r->first[n_partitions + 1] =
		r->first[old + 1]; /* those never assigned stay last */
	r->first[old + 1] = 0;
	r->n_partitions = n_partitions;
}

/* first[b + 1] counts the rows of bucket b. */
static void count_row(struct records *r, const struct produced *row)
{
	r->len++;
	if (row->seq >= r->n_seqs)
		r->n_seqs = (size_t)row->seq + 1;
	if (row->partition < MOST_PARTITIONS &&
	    row->partition >= (int32_t)r->n_partitions)
		records_grow_partitions(r, (size_t)row->partition + 1);
	r->first[bucket(r, row->partition) + 1]++;
}

/* first[b] is where the next row of bucket b goes; afterwards it is the bucket's end. */
static void place_row(struct records *r, const struct produced *row)
{
	bool is_aborted = r->has_aborts && produced_is_aborted_on_purpose(row);

	r->items[r->first[bucket(r, row->partition)]++] = (struct scheduled_record){
		.due_ns = row->due_ns,
		.sent_ns = row->sent_ns,
		.done_ns = row->done_ns,
		.offset = row->offset,
		.seq = row->seq,
		.partition = row->partition,
		.error = row->error,
		.outcome = is_aborted ? OUTCOME_ACKED : row->outcome,
		.flags = (uint16_t)((row->warm ? RECORD_WARM : 0) |
				    (is_aborted ? RECORD_ABORTED : 0))};
}

static int by_due(const void *a, const void *b)
{
	const struct scheduled_record *x = a, *y = b;

	if (x->due_ns != y->due_ns)
		return x->due_ns < y->due_ns ? -1 : 1;
	return (x->seq > y->seq) - (x->seq < y->seq);
}

void items_sort(struct scheduled_record *items, size_t n)
{
	sort_nearly(items, n, sizeof(*items), by_due);
}

size_t items_from(const struct scheduled_record *items, size_t n, int64_t at_ns)
{
	size_t low = 0, high = n;

	while (low < high) {
		size_t mid = low + (high - low) / 2;

		if (items[mid].due_ns < at_ns)
			low = mid + 1;
		else
			high = mid;
	}
	return low;
}

static void records_group_by_partition(struct records *r, const struct run *run,
				       size_t workload)
{
	size_t buckets = r->n_partitions + 1;

	r->items = spill_new(r->len + 1, sizeof(*r->items));
	for (size_t b = 0; b < buckets; b++)
		r->first[b + 1] += r->first[b];
	each_row(r, run, workload, place_row);
	memmove(r->first + 1, r->first, buckets * sizeof(*r->first));
	r->first[0] = 0;
	for (size_t b = 0; b < buckets; b++)
		items_sort(r->items + r->first[b], r->first[b + 1] - r->first[b]);
}

static void index_seqs(struct records *r)
{
	r->by_seq = spill_new(r->n_seqs + 1, sizeof(*r->by_seq));
	for (size_t i = 0; i < r->len; i++, spill_step()) {
		uint32_t *slot = &r->by_seq[r->items[i].seq];

		if (*slot) {
			r->items[i].flags |= RECORD_DUPLICATE;
			r->twice++;
		} else {
			*slot = (uint32_t)i + 1;
		}
	}
}

static int check_size(const struct records *r, struct err *e)
{
	if (r->len >= UINT32_MAX)
		return err_set(e, CODE_RUN_DAMAGED,
			       "%zu rows are more than can be analysed", r->len);
	if (r->n_seqs > SEQS_AT_LEAST && r->n_seqs / SEQS_PER_ROW > r->len)
		return err_set(
			e, CODE_RUN_DAMAGED,
			"sequence number %zu among %zu rows: the ledger is damaged",
			r->n_seqs - 1, r->len);
	return 0;
}

/* With acks=0 the client's word is not an acknowledgement. */
static void records_discard_acks(struct records *r)
{
	for (size_t i = 0; i < r->len; i++, spill_step())
		if (r->items[i].outcome == OUTCOME_ACKED)
			r->items[i].outcome = OUTCOME_UNKNOWN;
}

void records_release(struct records *r)
{
	spill_free(r->items);
	free(r->first);
	spill_free(r->by_seq);
	*r = (struct records){0};
}

static size_t workload_count_targets(const struct run_header *h,
				     const struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(&h->plan, w->topic);

	switch (operation_targets(workload_operation(w))) {
	case TARGETS_PARTITIONS: break;
	case TARGETS_NODES: return h->topology.len;
	case TARGETS_ONE: return 1;
	}
	return t ? (size_t)t->partitions : 0;
}

int records_load(struct records *r, const struct run *run, size_t workload, struct err *e)
{
	const struct plan *plan = &run->header.plan;
	const struct workload_plan *w = &plan->workloads[workload];

	*r = (struct records){.n_partitions = workload_count_targets(&run->header, w),
			      .has_aborts = workload_aborts_on_purpose(w)};
	r->first = xcalloc(r->n_partitions + 2, sizeof(*r->first));
	each_row(r, run, workload, count_row);
	if (check_size(r, e) < 0) {
		records_release(r);
		return err_wrap(e, "workload '%s'", w->name);
	}
	records_group_by_partition(r, run, workload);
	index_seqs(r);
	if (!workload_measurable(w))
		records_discard_acks(r);
	return 0;
}

struct scheduled_record *records_find(const struct records *r, uint32_t seq)
{
	uint32_t at = seq < r->n_seqs ? r->by_seq[seq] : 0;

	spill_step();
	return at ? &r->items[at - 1] : NULL;
}

struct scheduled_record *records_find_received(const struct plan *plan,
					       const struct records *all,
					       const struct consumed *row)
{
	if (row->producer >= plan->n_workloads ||
	    plan->workloads[row->producer].kind != WORKLOAD_PRODUCE)
		return NULL;
	return records_find(&all[row->producer], row->seq);
}
