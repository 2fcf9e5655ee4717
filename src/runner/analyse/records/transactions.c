/* transactions.c - findings about transactions: incomplete ones, times without a commit,
 * latency. */
#include "runner/analyse/records/steps.h"

#include "base/mem.h"
#include "base/sort.h"
#include "base/spill.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/records/retention.h"

enum {
	INVALID_PRODUCER_EPOCH = 47,
	PRODUCER_FENCED = 90,
};

/* One workload's transactions. */
struct transaction_reader {
	struct findings *f;
	const struct records *records;
	struct transactions_finding *to;
	bool *verified;       /* per partition: read to its end */
	bool *seen;           /* per record: a consumer with read_committed received it */
	struct produced *row; /* by their first record */
	size_t n_rows;
};

static const struct workload_plan *transactions_plan(const struct transaction_reader *r)
{
	return &r->f->run->header.plan.workloads[r->to->workload];
}

/* ---- what was read ---- */

static void transactions_note_partition(struct transaction_reader *r,
					const struct event *ev)
{
	if (!ev->topic || strcmp(ev->topic, transactions_plan(r)->topic) != 0 ||
	    ev->partition < 0 || (size_t)ev->partition >= r->records->n_partitions)
		return;
	r->verified[ev->partition] =
		topic_was_read_back(plan_topic(&r->f->run->header.plan, ev->topic), ev) &&
		!topic_retention(r->f->run, ev->topic).is_compacted;
	if (ev->end_offset >= 0 && ev->high_watermark > ev->end_offset)
		r->to->held_back += (uint64_t)(ev->high_watermark - ev->end_offset);
}

static void transactions_read_partitions(struct transaction_reader *r)
{
	const struct timeline *t = &r->f->run->timeline;

	r->verified = xcalloc(r->records->n_partitions + 1, sizeof(*r->verified));
	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_SETTLED)
			transactions_note_partition(r, &t->at[i]);
}

static void transactions_read_receipts(struct transaction_reader *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	struct consumed row;

	r->seen = spill_new(r->records->n_seqs + 1, sizeof(*r->seen));
	for (size_t w = 0; w < plan->n_workloads; w++) {
		struct ledger_cursor at = {0};

		if (!workload_reads_committed(&plan->workloads[w]))
			continue;
		for (const uint8_t *p;
		     (p = ledger_next_row(r->f->run, LEDGER_CONSUMED, w, &at));) {
			consumed_unpack(&row, p);
			if (row.producer == r->to->workload &&
			    row.seq < r->records->n_seqs)
				r->seen[row.seq] = true;
		}
	}
}

static int transaction_compare(const void *a, const void *b)
{
	const struct produced *x = a, *y = b;

	return (x->seq > y->seq) - (x->seq < y->seq);
}

static void transactions_read_rows(struct transaction_reader *r)
{
	struct ledger_cursor at = {0};

	for (const uint8_t *p;
	     (p = ledger_next_row(r->f->run, LEDGER_REQUESTS, r->to->workload, &at));)
		produced_unpack(GROW(r->row, r->n_rows), p);
	if (r->n_rows)
		sort_nearly(r->row, r->n_rows, sizeof(*r->row), transaction_compare);
}

/* ---- is it as it should be? ---- */

struct transaction_content {
	uint64_t records; /* that were acknowledged, or may have been written */
	uint64_t found;   /* by the read-back */
	uint64_t seen;    /* by the read-back or a consumer */
	bool all_verified;
};

/* A record that its client gave up before it chose a partition may be in any. */
static bool transactions_is_verified(const struct transaction_reader *r,
				     int32_t partition)
{
	if (partition < 0)
		return r->f->settled;
	return (size_t)partition < r->records->n_partitions && r->verified[partition];
}

/* From `first` on: in a damaged file the one before may reach into it. */
static struct transaction_content transaction_count(const struct transaction_reader *r,
						    const struct produced *t,
						    int64_t first)
{
	struct transaction_content c = {.all_verified = true};

	for (int64_t seq = first; seq < t->offset && (size_t)seq < r->records->n_seqs;
	     seq++) {
		const struct scheduled_record *it = records_find(r->records,
								 (uint32_t)seq);
		bool found = it && it->flags & RECORD_READ_BACK;

		/* In a transaction that was not aborted, a rejected record never reached it. */
		if (!it ||
		    (it->outcome == OUTCOME_REJECTED && t->outcome != OUTCOME_REJECTED))
			continue;
		c.records++;
		c.found += found;
		c.seen += found || r->seen[seq];
		c.all_verified &= found || transactions_is_verified(r, it->partition);
	}
	return c;
}

static void note_broken(const struct transaction_reader *r, const struct produced *t,
			uint64_t records, uint64_t found)
{
	struct transactions_finding *to = r->to;
	bool is_aborted = t->outcome == OUTCOME_REJECTED;

	damaged_add(&r->f->damaged, r->f,
		    (struct damaged_records){is_aborted ? ANOMALY_ABORTED_READ
							: ANOMALY_TORN_TRANSACTION,
					     to->workload,
					     is_aborted ? found : 1,
					     {t->due_ns, ns_max(t->due_ns, t->done_ns)},
					     {REF_TRANSACTION, to->workload, t->seq}});
	if (to->n_first_broken < LOST_SHOWN)
		to->first_broken[to->n_first_broken++] = (struct broken_transaction){
			.first = t->seq,
			.next = (uint32_t)t->offset,
			.outcome = t->outcome,
			.records = records,
			.found = found,
			.begin_ns = t->due_ns,
			.done_ns = t->done_ns};
}

static void check_aborted(const struct transaction_reader *r, const struct produced *t,
			  const struct transaction_content *c)
{
	struct transactions_finding *to = r->to;

	to->aborted++;
	to->aborted_visible += c->seen;
	if (c->seen)
		note_broken(r, t, c->records, c->seen);
	else if (!c->all_verified)
		to->unverified++;
}

/* Committed, or in doubt: then none of it may be there, too. */
static void check_whole(const struct transaction_reader *r, const struct produced *t,
			const struct transaction_content *c)
{
	struct transactions_finding *to = r->to;
	bool is_committed = t->outcome == OUTCOME_ACKED;

	to->committed += is_committed;
	to->in_doubt += !is_committed;
	if (c->found == c->records || (!is_committed && c->found == 0 && c->all_verified))
		return;
	if (!c->all_verified) {
		to->unverified++;
		return;
	}
	to->torn++;
	note_broken(r, t, c->records, c->found);
}

/* ---- how long they took ---- */

/* When the next one could begin: a new client must first end what the old one left. */
static int64_t transaction_free_ns(const struct transaction_reader *r, size_t i)
{
	const struct produced *t = &r->row[i], *next = i + 1 < r->n_rows ? t + 1 : NULL;

	return next && next->partition != t->partition ? next->due_ns : t->done_ns;
}

/* A commit that hangs counts from its request. Transactions that fail count from the commit before them to the one
 * after them. */
static void find_blocked(struct transaction_reader *r)
{
	int64_t failing_since_ns = NEVER;

	for (size_t i = 0; i < r->n_rows; i++) {
		const struct produced *t = &r->row[i];
		bool has_failed = t->outcome != OUTCOME_ACKED &&
				  !(r->records->has_aborts &&
				    produced_is_aborted_on_purpose(t));
		int64_t from_ns, ns;

		if (has_failed && failing_since_ns == NEVER)
			failing_since_ns = i ? t[-1].done_ns : t->due_ns;
		from_ns = failing_since_ns == NEVER ? t->sent_ns : failing_since_ns;
		ns = transaction_free_ns(r, i) - from_ns;
		if (ns > transactions_plan(r)->late_after_ns && ns > r->to->blocked_ns) {
			r->to->blocked_ns = ns;
			r->to->blocked_at_ns = from_ns;
		}
		if (!has_failed)
			failing_since_ns = NEVER;
	}
}

static void find_commit_latency(struct transaction_reader *r)
{
	struct hist *h = xcalloc(1, sizeof(*h));

	for (size_t i = 0; i < r->n_rows; i++)
		if (r->row[i].outcome == OUTCOME_ACKED &&
		    r->row[i].done_ns >= r->row[i].sent_ns)
			hist_add(h, r->row[i].done_ns - r->row[i].sent_ns);
	r->to->commit_p50_ns = h->count ? hist_percentile(h, 5000) : -1;
	r->to->commit_max_ns = h->count ? hist_percentile(h, 10000) : -1;
	free(h);
}

/* ---- all ---- */

static bool is_fenced(const struct produced *t)
{
	return t->error == CLIENT_ERR_FENCED || t->error == PRODUCER_FENCED ||
	       t->error == INVALID_PRODUCER_EPOCH;
}

static void read_transactions(struct transaction_reader *r)
{
	int64_t end = 0; /* behind the records of the transactions so far */

	transactions_read_partitions(r);
	transactions_read_receipts(r);
	transactions_read_rows(r);
	for (size_t i = 0; i < r->n_rows; i++) {
		const struct produced *t = &r->row[i];
		struct transaction_content c = transaction_count(
			r, t, t->seq > end ? t->seq : end);

		end = t->offset > end ? t->offset : end;
		r->to->fenced += is_fenced(t);
		if (r->records->has_aborts && produced_is_aborted_on_purpose(t)) {
			r->to->aborted_on_purpose++;
			r->to->records_aborted_on_purpose += c.records;
		}
		if (t->outcome == OUTCOME_REJECTED)
			check_aborted(r, t, &c);
		else
			check_whole(r, t, &c);
	}
	find_blocked(r);
	find_commit_latency(r);
	free(r->verified);
	spill_free(r->seen);
	free(r->row);
}

void find_transactions(struct findings *f, const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t w = 0; w < plan->n_workloads; w++) {
		struct transaction_reader r = {.f = f, .records = &records[w]};

		if (!workload_is_transactional(&plan->workloads[w]))
			continue;
		r.to = GROW(f->transactions, f->n_transactions);
		*r.to = (struct transactions_finding){.workload = w,
						      .blocked_at_ns = NEVER};
		read_transactions(&r);
		if (plan->workloads[w].source)
			find_copies(f, records, r.to);
	}
}
