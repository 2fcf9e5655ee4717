/*
 * reconcile_perf.c - the same as reconcile.c for workloads without a schedule: compares ranges of equal
 * outcomes with ranges of records that were read back.
 *
 * Both are in order (the reader has checked this), so one pass over both is enough. Only missing records are
 * examined one by one, because their partition decides whether they are lost.
 */
#include "runner/analyse/records/steps.h"

/* First copies of one producer, in order. */
struct found_runs {
	const uint8_t *rows;
	size_t row_bytes, len;
	size_t at; /* first range that does not end before the last lookup */
};

struct perf_reconciler {
	const struct perf_reconcile_input *in;
	struct reconciliation *to;
	struct found_runs found;
	bool all_verified, none_verified;
};

static struct perf_copies run_at(const struct found_runs *f, size_t i)
{
	struct perf_copies r;

	perf_copies_unpack(&r, f->rows + i * f->row_bytes);
	return r;
}

static uint64_t perf_copies_end(const struct perf_copies *r)
{
	return (uint64_t)r->from + r->count;
}

/* The first copies of a producer lie together. */
static struct found_runs find_runs(const struct run *run, size_t producer)
{
	struct found_runs out = {0};

	for (size_t i = 0; i < run->n_ledgers; i++) {
		const struct ledger *l = &run->ledgers[i];
		struct found_runs all = {l->rows, l->row_bytes, l->len, 0};
		size_t first = 0, end;

		if (l->kind != LEDGER_COPIES || l->len == 0)
			continue;
		while (first < all.len && (run_at(&all, first).producer != producer ||
					   run_at(&all, first).again))
			first++;
		for (end = first; end < all.len &&
				  run_at(&all, end).producer == producer &&
				  !run_at(&all, end).again;)
			end++;
		out = (struct found_runs){l->rows + first * l->row_bytes, l->row_bytes,
					  end - first, 0};
	}
	return out;
}

/* ---- what is missing ---- */

static int32_t perf_record_partition(const struct perf_reconciler *b, uint32_t seq)
{
	const struct workload_plan *w = b->in->plan;

	return w->spread == SPREAD_PARTITION
		       ? w->partition
		       : perf_partition(seq, w->records_per_turn, b->in->partitions);
}

static void perf_reconcile_add_lost(struct reconciliation *to, uint32_t seq,
				    int32_t partition)
{
	to->tally.lost++;
	if (to->n_first_lost < LOST_SHOWN)
		to->first_lost[to->n_first_lost++] = (struct lost_record){
			.seq = seq,
			.partition = partition,
			.offset = -1,
			.due_ns = NEVER,
			.done_ns = NEVER};
}

/* Acknowledged records `from` to `end` are not there. */
static void perf_reconcile_missing(struct perf_reconciler *b, uint64_t from, uint64_t end)
{
	if (b->none_verified) {
		b->to->tally.unverified += end - from;
		return;
	}
	for (; from < end; from++) {
		int32_t p = perf_record_partition(b, (uint32_t)from);

		if (b->all_verified && b->to->n_first_lost == LOST_SHOWN) {
			b->to->tally.lost += end - from;
			return;
		}
		if (p >= 0 && p < b->in->partitions && b->in->verified[p])
			perf_reconcile_add_lost(b->to, (uint32_t)from, p);
		else
			b->to->tally.unverified++;
	}
}

/* The next run of found records that reaches beyond `from`; false: there is none before `end`. */
static bool next_run(struct found_runs *f, uint64_t from, uint64_t end,
		     struct perf_copies *out)
{
	for (; f->at < f->len; f->at++) {
		*out = run_at(f, f->at);
		if (perf_copies_end(out) > from)
			return out->from < end;
	}
	return false;
}

/* How many of the records from `from` to `end` were read back; the others are missed where `is_missed`. */
static uint64_t perf_count_found(struct perf_reconciler *b, uint64_t from, uint64_t end,
				 bool is_missed)
{
	struct perf_copies r;
	uint64_t n = 0;

	while (from < end && next_run(&b->found, from, end, &r)) {
		uint64_t begin = r.from > from ? r.from : from;
		uint64_t stop = perf_copies_end(&r) < end ? perf_copies_end(&r) : end;

		if (begin > from && is_missed)
			perf_reconcile_missing(b, from, begin);
		n += stop - begin;
		from = stop;
	}
	if (from < end && is_missed)
		perf_reconcile_missing(b, from, end);
	return n;
}

static void perf_reconcile_run(struct perf_reconciler *b, const struct perf_outcome *r)
{
	struct reconciliation *to = b->to;
	uint64_t end = (uint64_t)r->from + r->count;

	to->tally.sent += r->count;
	switch (r->outcome) {
	case OUTCOME_ACKED:
		to->tally.acked += r->count;
		to->tally.found += perf_count_found(b, r->from, end, true);
		return;
	case OUTCOME_REJECTED:
		to->tally.rejected += r->count;
		to->tally.rejected_found += perf_count_found(b, r->from, end, false);
		return;
	default: break; /* all others are unknown */
	}
	to->tally.unknown += r->count;
	to->tally.unknown_found += perf_count_found(b, r->from, end, false);
}

/* ---- the parts ---- */

/* Warm-up records were settled by their rows; all it takes are their flags. */
static void flag_warm(struct perf_reconciler *b)
{
	const struct records *warm = b->in->warm;

	for (size_t seq = 0; seq < warm->n_seqs; seq++) {
		struct scheduled_record *it = records_find(warm, (uint32_t)seq);

		if (perf_count_found(b, seq, (uint64_t)seq + 1, false) && it)
			it->flags |= RECORD_READ_BACK;
	}
}

/* Records without an outcome: in gaps between the ranges, and those found after the last range. */
static void perf_reconcile_producer(struct perf_reconciler *b, size_t producer)
{
	uint64_t next = b->in->warm->n_seqs;
	struct ledger_cursor at = {0};
	struct perf_outcome r;

	for (const uint8_t *p;
	     (p = ledger_next_row(b->in->run, LEDGER_OUTCOMES, producer, &at));) {
		perf_outcome_unpack(&r, p);
		if (r.from < next) /* a row of its own, too: not counted twice */
			continue;
		b->to->tally.unaccounted += r.from - next;
		perf_reconcile_run(b, &r);
		next = (uint64_t)r.from + r.count;
	}
	b->to->tally.unaccounted += perf_count_found(b, next, UINT64_C(1) << 32, false);
}

static void count_copies(struct perf_reconciler *b, size_t producer)
{
	struct ledger_cursor at = {0};
	struct perf_order r;

	for (const uint8_t *p;
	     (p = ledger_next_row(b->in->run, LEDGER_ORDER, ANY_WORKLOAD, &at));) {
		perf_order_unpack(&r, p);
		if (r.producer != producer)
			continue;
		b->to->tally.duplicated += r.duplicated;
		b->to->tally.reordered += r.reordered;
	}
}

void reconcile_perf(const struct perf_reconcile_input *in, struct reconciliation *to)
{
	struct perf_reconciler b = {.in = in,
				    .to = to,
				    .found = find_runs(in->run, to->workload),
				    .all_verified = true,
				    .none_verified = true};

	for (int p = 0; p < in->partitions; p++) {
		b.all_verified = b.all_verified && in->verified[p];
		b.none_verified = b.none_verified && !in->verified[p];
	}
	flag_warm(&b);
	perf_reconcile_producer(&b, to->workload);
	count_copies(&b, to->workload);
}
