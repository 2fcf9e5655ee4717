#include "runner/analyse/common/series.h"

#include "base/mem.h"
#include "base/sort.h"
#include "base/spill.h"
#include "model/plan/client_kind.h"
#include "model/run/record_key.h"
#include "runner/analyse/findings/span.h"

bool item_served(const struct scheduled_record *it, int64_t late_after_ns)
{
	return it->outcome == OUTCOME_ACKED && it->done_ns - it->due_ns <= late_after_ns;
}

static int instant_compare(const void *a, const void *b)
{
	const struct instant *x = a, *y = b;

	return (x->at_ns > y->at_ns) - (x->at_ns < y->at_ns);
}

/* Counts become the places where each partition's items begin. */
static void series_counts_to_starts(size_t *first, size_t n_partitions)
{
	for (size_t p = 0; p < n_partitions; p++)
		first[p + 1] += first[p];
}

/* After filling, first[p] has moved to the end of p: back to its beginning. */
static void series_restore_starts(size_t *first, size_t n_partitions)
{
	memmove(first + 1, first, n_partitions * sizeof(*first));
	first[0] = 0;
}

static void sort_goods(struct workload_series *s)
{
	for (size_t p = 0; p < s->n_partitions; p++)
		sort_nearly(s->goods + s->first_good[p],
			    s->first_good[p + 1] - s->first_good[p], sizeof(*s->goods),
			    instant_compare);
}

/*
 * An unknown outcome that came only because the run ended, before the record could be called late,
 * is no claim. `last_look_ns`: until when an answer could have been seen.
 */
static bool too_young(const struct scheduled_record *it, int64_t end_ns,
		      int64_t last_look_ns, int64_t late_after_ns)
{
	int64_t known = it->done_ns == NEVER ? last_look_ns : it->done_ns;

	if (it->outcome != OUTCOME_UNKNOWN || known - it->due_ns > late_after_ns)
		return false;
	return it->done_ns == NEVER || it->done_ns >= end_ns;
}

static void mark_demand(struct workload_series *s, const struct measurement *m,
			int64_t last_look_ns, int64_t late_after_ns)
{
	size_t n = s->first[s->n_partitions + 1];

	for (size_t i = 0; i < n; i++, spill_step()) {
		struct scheduled_record *it = &s->items[i];

		if (!(it->flags & (RECORD_WARM | RECORD_DUPLICATE)) &&
		    it->due_ns >= m->begin_ns && it->due_ns < m->end_ns &&
		    !too_young(it, m->end_ns, last_look_ns, late_after_ns))
			it->flags |= RECORD_SCHEDULED;
	}
}

static bool acked(const struct scheduled_record *it)
{
	return it->outcome == OUTCOME_ACKED && !(it->flags & RECORD_DUPLICATE);
}

static void series_fill_from_acks(struct workload_series *s, int64_t late_after_ns)
{
	for (size_t p = 0; p < s->n_partitions; p++) {
		size_t at = s->first_good[p];

		for (size_t i = s->first[p]; i < s->first[p + 1]; i++, spill_step())
			if (acked(&s->items[i]))
				s->goods[at++] = (struct instant){
					s->items[i].done_ns,
					item_served(&s->items[i], late_after_ns),
					s->items[i].offset};
		s->first_good[p + 1] = at;
	}
}

void series_of_producer(struct workload_series *s, struct records *r,
			const struct measurement *m, int64_t late_after_ns)
{
	*s = (struct workload_series){
		.items = r->items, .first = r->first, .n_partitions = r->n_partitions};
	s->goods = spill_new(r->len + 1, sizeof(*s->goods));
	s->first_good = xcalloc(r->n_partitions + 1, sizeof(*s->first_good));
	mark_demand(s, m, m->end_ns, late_after_ns);
	series_fill_from_acks(s, late_after_ns);
	sort_goods(s);
}

int64_t workload_started_ns(const struct run *run, size_t workload)
{
	const struct workload_plan *w = &run->header.plan.workloads[workload];

	if (!w->starts_late)
		return INT64_MIN;
	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_WORKLOAD && fact_starts_client(&ev->fact) &&
		    strcmp(ev->name, w->name) == 0)
			return ev->at_ns;
	}
	return INT64_MAX;
}

/* Building a consumer's series. */
struct consumer_series_builder {
	struct workload_series *s;
	const struct run *run;
	const struct records *records;
	size_t workload;
	int64_t **received; /* [producer][seq]: first receipt; NULL: does not feed */
	int64_t last_ns;    /* last receipt */
	bool starts_at_end;
	int64_t started_ns;
};

static bool workload_feeds_consumer(const struct consumer_series_builder *c,
				    size_t workload)
{
	const struct workload_plan *all = c->run->header.plan.workloads;

	return all[workload].kind == WORKLOAD_PRODUCE &&
	       workload_measurable(&all[workload]) &&
	       strcmp(all[workload].topic, all[c->workload].topic) == 0;
}

typedef void receipt_fn(struct consumer_series_builder *c, const struct consumed *row);

static void consumer_series_each_receipt(struct consumer_series_builder *c,
					 receipt_fn *fn)
{
	struct ledger_cursor at = {0};
	struct consumed row;

	for (const uint8_t *p;
	     (p = ledger_next_row(c->run, LEDGER_CONSUMED, c->workload, &at));) {
		consumed_unpack(&row, p);
		fn(c, &row);
	}
}

/* The item a receipt is of, if its producer is measurable; else NULL. */
static const struct scheduled_record *item_of(const struct consumer_series_builder *c,
					      const struct consumed *row)
{
	if (row->producer >= c->run->header.plan.n_workloads ||
	    !c->received[row->producer])
		return NULL;
	return records_find(&c->records[row->producer], row->seq);
}

static void note_receipt(struct consumer_series_builder *c, const struct consumed *row)
{
	int64_t *first;

	if (row->partition >= c->s->n_partitions)
		return; /* neither the plan nor a producer has this partition */
	c->s->first_good[row->partition + 1]++;
	if (row->received_ns > c->last_ns)
		c->last_ns = row->received_ns;
	if (!item_of(c, row))
		return;
	first = &c->received[row->producer][row->seq];
	if (*first == NEVER || row->received_ns < *first)
		*first = row->received_ns;
}

/* A receipt counts as prompt unless it is known to be late. */
static void place_receipt(struct consumer_series_builder *c, const struct consumed *row)
{
	int64_t late_after = c->run->header.plan.workloads[c->workload].late_after_ns;
	const struct scheduled_record *it = item_of(c, row);
	bool late = it && acked(it) &&
		    row->received_ns - ns_max(it->done_ns, c->started_ns) > late_after;

	if (row->partition < c->s->n_partitions)
		c->s->goods[c->s->first_good[row->partition]++] = (struct instant){
			row->received_ns, !late, row->offset};
}

typedef void feed_fn(struct consumer_series_builder *c, size_t producer,
		     const struct scheduled_record *it);

/* A group that begins at the end of the log skips the warm-up before it joined. */
static bool consumer_is_to_receive(const struct consumer_series_builder *c,
				   size_t producer, const struct scheduled_record *it)
{
	if (!acked(it) || it->flags & RECORD_ABORTED || c->started_ns == INT64_MAX)
		return false;
	/* Kafka's tool does not print the header with the stamp. */
	if (workload_is_java(&c->run->header.plan.workloads[c->workload]) &&
	    record_is_tombstone(&c->run->header.plan, (uint16_t)producer, it->seq))
		return false;
	return !(c->starts_at_end && it->flags & RECORD_WARM &&
		 c->received[producer][it->seq] == NEVER);
}

/* Every acknowledged record of the measurable producers of the topic. */
static void each_feed(struct consumer_series_builder *c, feed_fn *fn)
{
	for (size_t w = 0; w < c->run->header.plan.n_workloads; w++) {
		const struct records *r = &c->records[w];

		if (!workload_feeds_consumer(c, w))
			continue;
		for (size_t i = 0; i < r->first[r->n_partitions]; i++, spill_step())
			if (consumer_is_to_receive(c, w, &r->items[i]))
				fn(c, w, &r->items[i]);
	}
}

static void count_feed(struct consumer_series_builder *c, UNUSED size_t producer,
		       const struct scheduled_record *it)
{
	c->s->own_first[it->partition + 1]++;
}

static void place_feed(struct consumer_series_builder *c, size_t producer,
		       const struct scheduled_record *it)
{
	int64_t received = c->received[producer][it->seq];
	int64_t due_ns = ns_max(it->done_ns, c->started_ns);

	if (received != NEVER && !(it->flags & RECORD_WARM) &&
	    it->due_ns >= c->started_ns)
		c->s->transits[c->s->n_transits++] = (struct transit){it->due_ns,
								      received};
	c->s->own_items[c->s->own_first[it->partition]++] = (struct scheduled_record){
		.due_ns = due_ns,
		.sent_ns = due_ns,
		.done_ns = received,
		.seq = it->seq,
		.partition = it->partition,
		.outcome = received == NEVER ? OUTCOME_UNKNOWN : OUTCOME_ACKED,
		.offset = it->offset,
		.flags = it->flags &
			 (RECORD_WARM | RECORD_LOST | RECORD_REMOVED | RECORD_DOUBTFUL)};
	c->s->never_received += received == NEVER;
}

static void consumer_series_init(struct consumer_series_builder *c)
{
	const struct plan *plan = &c->run->header.plan;
	const struct topic_plan *t = plan_topic(plan, plan->workloads[c->workload].topic);
	size_t n = t ? (size_t)t->partitions : 0;

	c->received = xcalloc(plan->n_workloads + 1, sizeof(*c->received));
	for (size_t w = 0; w < plan->n_workloads; w++) {
		const struct records *r = &c->records[w];

		if (!workload_feeds_consumer(c, w))
			continue;
		if (r->n_partitions > n)
			n = r->n_partitions;
		c->received[w] = spill_new(r->n_seqs + 1, sizeof(**c->received));
		for (size_t i = 0; i < r->n_seqs; i++, spill_step())
			c->received[w][i] = NEVER;
	}
	c->s->n_partitions = n;
	c->s->first_good = xcalloc(n + 1, sizeof(*c->s->first_good));
	c->s->own_first = xcalloc(n + 2, sizeof(*c->s->own_first));
}

static void place_receipts(struct consumer_series_builder *c)
{
	struct workload_series *s = c->s;

	consumer_series_each_receipt(c, note_receipt);
	series_counts_to_starts(s->first_good, s->n_partitions);
	s->goods = spill_new(s->first_good[s->n_partitions] + 1, sizeof(*s->goods));
	consumer_series_each_receipt(c, place_receipt);
	series_restore_starts(s->first_good, s->n_partitions);
	sort_goods(s);
}

static void place_feeds(struct consumer_series_builder *c)
{
	struct workload_series *s = c->s;

	each_feed(c, count_feed);
	series_counts_to_starts(s->own_first, s->n_partitions);
	s->own_items = spill_new(s->own_first[s->n_partitions] + 1, sizeof(*s->items));
	s->transits = spill_new(s->own_first[s->n_partitions] + 1, sizeof(*s->transits));
	each_feed(c, place_feed);
	series_restore_starts(s->own_first, s->n_partitions);
	s->own_first[s->n_partitions + 1] = s->own_first[s->n_partitions];
	for (size_t p = 0; p < s->n_partitions; p++)
		items_sort(s->own_items + s->own_first[p],
			   s->own_first[p + 1] - s->own_first[p]);
	s->items = s->own_items;
	s->first = s->own_first;
}

static int64_t consumer_observed_until(const struct consumer_series_builder *c,
				       const struct measurement *m)
{
	int64_t at = m->cut_off ? m->end_ns - UNFLUSHED_NS : m->end_ns;

	return c->last_ns > at ? c->last_ns : at;
}

void series_of_consumer(struct workload_series *s, const struct run *run, size_t workload,
			const struct records *records, const struct measurement *m)
{
	const struct plan *plan = &run->header.plan;
	struct consumer_series_builder c = {
		.s = s,
		.run = run,
		.records = records,
		.workload = workload,
		.started_ns = workload_started_ns(run, workload),
		.last_ns = NEVER};

	*s = (struct workload_series){0};
	c.starts_at_end = workload_group_start(&plan->workloads[workload]) ==
			  GROUP_START_LATEST;
	consumer_series_init(&c);
	place_receipts(&c);
	place_feeds(&c);
	mark_demand(s, m, consumer_observed_until(&c, m),
		    plan->workloads[workload].late_after_ns);
	for (size_t w = 0; w < plan->n_workloads; w++)
		spill_free(c.received[w]);
	free(c.received);
}

static void partition_find_passed(const struct workload_series *s, size_t p, int64_t *out)
{
	const struct instant *goods = s->goods + s->first_good[p];
	size_t n = s->first_good[p + 1] - s->first_good[p], after = 0, at = 0;
	/* from each receipt on */
	int64_t *highest = spill_new(n + 1, sizeof(*highest));

	highest[n] = -1;
	for (size_t i = n; i-- > 0; spill_step())
		highest[i] = goods[i].offset > highest[i + 1] ? goods[i].offset
							      : highest[i + 1];
	for (size_t i = s->first[p]; i < s->first[p + 1]; i++, spill_step()) {
		const struct scheduled_record *it = &s->items[i];

		out[i] = it->done_ns;
		while (after < n && goods[after].at_ns < it->due_ns)
			after++;
		if (it->done_ns != NEVER || it->offset < 0 || highest[after] < it->offset)
			continue;
		if (at < after || highest[at] < it->offset)
			at = after;
		while (goods[at].offset < it->offset)
			at++;
		out[i] = goods[at].at_ns;
	}
	spill_free(highest);
}

int64_t *series_passed_ns(const struct workload_series *s)
{
	int64_t *all = spill_new(s->first[s->n_partitions] + 1, sizeof(*all));

	for (size_t p = 0; p < s->n_partitions; p++)
		partition_find_passed(s, p, all);
	return all;
}

void series_release(struct workload_series *s)
{
	spill_free(s->goods);
	free(s->first_good);
	spill_free(s->own_items);
	free(s->own_first);
	spill_free(s->transits);
	*s = (struct workload_series){0};
}
