#include "runner/record/readback_rows.h"

#include "base/mem.h"

/* Numbers of a topic's records, with duplicates. Those of workloads without a schedule are in two files. */
struct readback_counts {
	uint64_t in_events, in_found, in_copies, in_order;
};

/* n_topics: none. */
static size_t readback_topic_index(const struct plan *plan, const char *topic)
{
	return topic ? plan_topic_index(plan, topic) : plan->n_topics;
}

static size_t readback_producer_topic(const struct plan *plan, size_t producer)
{
	return producer < plan->n_workloads
		       ? readback_topic_index(plan, plan->workloads[producer].topic)
		       : plan->n_topics;
}

static void readback_count_found(struct readback_counts *topics, const struct plan *plan,
				 const struct ledger *l)
{
	for (size_t i = 0; i < l->len; i++) {
		struct readback_record row;

		readback_record_unpack(&row, ledger_row(l, i));
		if (row.topic < plan->n_topics)
			topics[row.topic].in_found++;
	}
}

static void readback_count_copies(struct readback_counts *topics, const struct plan *plan,
				  const struct ledger *l)
{
	for (size_t i = 0; i < l->len; i++) {
		struct perf_copies row;

		perf_copies_unpack(&row, ledger_row(l, i));
		if (!row.again)
			topics[readback_producer_topic(plan, row.producer)].in_copies +=
				row.count;
	}
}

static void readback_count_order(struct readback_counts *topics, const struct plan *plan,
				 const struct ledger *l)
{
	for (size_t i = 0; i < l->len; i++) {
		struct readback_counts *c;
		struct perf_order row;

		perf_order_unpack(&row, ledger_row(l, i));
		c = &topics[readback_producer_topic(plan, row.producer)];
		c->in_order += row.read;
		/* A range does not say how often its records were repeated. */
		c->in_copies += row.duplicated;
	}
}

/* One element for each topic, and one for the rest. */
static struct readback_counts *readback_count_topics(const struct run *run)
{
	const struct plan *plan = &run->header.plan;
	struct readback_counts *topics = xcalloc(plan->n_topics + 1, sizeof(*topics));

	for (size_t i = 0; i < run->n_ledgers; i++) {
		const struct ledger *l = &run->ledgers[i];

		if (l->kind == LEDGER_READBACK)
			readback_count_found(topics, plan, l);
		else if (l->kind == LEDGER_COPIES)
			readback_count_copies(topics, plan, l);
		else if (l->kind == LEDGER_ORDER)
			readback_count_order(topics, plan, l);
	}
	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_SETTLED && ev->foreign >= 0 &&
		    ev->read > ev->foreign)
			topics[readback_topic_index(plan, ev->topic)].in_events +=
				(uint64_t)(ev->read - ev->foreign);
	}
	return topics;
}

static bool readback_lacks_rows(const struct readback_counts *c)
{
	return c->in_found + c->in_copies < c->in_events ||
	       c->in_found + c->in_order < c->in_events;
}

static bool run_has_torn_arrivals(const struct run *run)
{
	for (size_t i = 0; i < run->n_ledgers; i++)
		if (run->ledgers[i].kind == LEDGER_ARRIVED && run->ledgers[i].torn_bytes)
			return true;
	return false;
}

void run_check_readback_rows(struct run *run)
{
	const struct plan *plan = &run->header.plan;
	struct readback_counts *topics = readback_count_topics(run);

	for (size_t i = 0; i < run->timeline.len; i++) {
		struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_SETTLED &&
		    readback_lacks_rows(&topics[readback_topic_index(plan, ev->topic)]))
			ev->complete = ev->up = false;
		if (ev->kind == EVENT_ARRIVAL && run_has_torn_arrivals(run))
			ev->up = false;
	}
	free(topics);
}
