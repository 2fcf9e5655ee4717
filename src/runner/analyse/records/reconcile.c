/*
 * reconcile.c - compares the records sent with those read back: which were lost, duplicated or reordered.
 *
 * An acknowledged record is lost if it was not found although its partition was read completely:
 * reconcile_record(). A record is identified by its producer and sequence number. Its order is checked
 * against the highest sequence number found so far in the producer's partition.
 */
#include "base/mem.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/records/retention.h"
#include "runner/analyse/records/steps.h"

enum { UNSEEN = -1 };

struct reconciler {
	struct findings *f;
	struct records *records;
	struct reconciliation *of; /* [workload]; those of consumers are not used */
	int64_t **highest;         /* [workload][partition]: highest seq read so far */
	bool **verified;           /* [topic][partition]: everything was read */
	/* [topic][partition]: its event SETTLED, if all that its log still had was read */
	const struct event ***read_to_end;
	bool any_row_read_back; /* the read-back reported this partition */
};

static const struct plan *reconcile_get_plan(const struct reconciler *s)
{
	return &s->f->run->header.plan;
}

static size_t reconcile_count_partitions(const struct reconciler *s, size_t topic)
{
	return (size_t)s->f->topics[topic].n_partitions;
}

/* ---- was everything read? ---- */

static void note_settled(struct reconciler *s, const struct event *ev)
{
	size_t topic = ev->topic ? plan_topic_index(reconcile_get_plan(s), ev->topic)
				 : reconcile_get_plan(s)->n_topics;

	if (ev->foreign > 0)
		s->f->foreign += (uint64_t)ev->foreign;
	if (topic == reconcile_get_plan(s)->n_topics || ev->partition < 0 ||
	    (size_t)ev->partition >= reconcile_count_partitions(s, topic))
		return;
	s->verified[topic][ev->partition] = topic_was_read_back(
		&reconcile_get_plan(s)->topics[topic], ev);
	s->read_to_end[topic][ev->partition] = partition_was_read_to_end(s->f->run, ev)
						       ? ev
						       : NULL;
	s->any_row_read_back = true;
}

static void find_verified(struct reconciler *s)
{
	const struct plan *plan = reconcile_get_plan(s);
	const struct timeline *t = &s->f->run->timeline;

	s->verified = xcalloc(plan->n_topics + 1, sizeof(*s->verified));
	s->read_to_end = xcalloc(plan->n_topics + 1, sizeof(*s->read_to_end));
	for (size_t i = 0; i < plan->n_topics; i++) {
		size_t n = reconcile_count_partitions(s, i) + 1;

		s->verified[i] = xcalloc(n, sizeof(**s->verified));
		s->read_to_end[i] = xcalloc(n, sizeof(struct event *));
	}
	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_SETTLED)
			note_settled(s, &t->at[i]);
	s->f->settled = s->any_row_read_back;
	for (size_t i = 0; i < plan->n_topics; i++)
		for (size_t p = 0; p < reconcile_count_partitions(s, i); p++)
			s->f->settled = s->f->settled && s->read_to_end[i][p];
}

static bool partition_is_verified(const struct reconciler *s, size_t workload,
				  int32_t partition)
{
	size_t topic = s->f->workloads[workload].topic;

	return topic < reconcile_get_plan(s)->n_topics && partition >= 0 &&
	       (size_t)partition < reconcile_count_partitions(s, topic) &&
	       s->read_to_end[topic][partition];
}

/* ---- what was found ---- */

static bool readback_record_is_ours(const struct reconciler *s,
				    const struct readback_record *row)
{
	const struct plan *plan = reconcile_get_plan(s);

	return row->producer < plan->n_workloads &&
	       plan->workloads[row->producer].kind == WORKLOAD_PRODUCE &&
	       row->topic == s->f->workloads[row->producer].topic;
}

static void check_order(struct reconciler *s, const struct readback_record *row,
			int64_t sent_ns)
{
	int64_t *highest;

	if (row->partition >= s->records[row->producer].n_partitions)
		return;
	highest = &s->highest[row->producer][row->partition];
	if ((int64_t)row->seq >= *highest) {
		*highest = row->seq;
		return;
	}
	s->of[row->producer].tally.reordered++;
	findings_add_damaged(s->f, ANOMALY_REORDERED,
			     record_ref_of(row->producer, row->seq), sent_ns);
}

static void note_duplicate(const struct findings *f, const struct scheduled_record *it,
			   struct reconciliation *to)
{
	to->tally.duplicated++;
	for (const struct action_finding *a = f->actions;
	     a && a < f->actions + f->n_actions; a++) {
		if (a->first_effective_ns == NEVER ||
		    !(a->traits & ACTION_LOSES_RESPONSES) ||
		    (it->done_ns != NEVER && it->done_ns < a->first_effective_ns) ||
		    (a->undone_ns != NEVER && it->sent_ns > a->undone_ns))
			continue;
		if (!to->duplicated_unanswered++ ||
		    a->first_effective_ns < to->first_unanswered_ns)
			to->first_unanswered_ns = a->first_effective_ns;
		return;
	}
}

static void note_found(struct reconciler *s, const struct readback_record *row)
{
	struct reconciliation *to;
	struct scheduled_record *it;

	if (!readback_record_is_ours(s, row)) {
		s->f->foreign++;
		return;
	}
	to = &s->of[row->producer];
	it = records_find(&s->records[row->producer], row->seq);
	if (!it) {
		to->tally.unaccounted++; /* found, but there is no row that it was sent */
		findings_add_damaged(s->f, ANOMALY_UNACCOUNTED,
				     record_ref_of(row->producer, row->seq), NEVER);
	} else if (it->flags & RECORD_READ_BACK) {
		it->offset = row->offset;
		note_duplicate(s->f, it, to);
		findings_add_damaged(s->f, ANOMALY_DUPLICATED,
				     record_ref_of(row->producer, row->seq), it->sent_ns);
	} else {
		it->flags |= RECORD_READ_BACK;
		it->offset = row->offset;
		check_order(s, row, it->sent_ns);
	}
}

static void read_found(struct reconciler *s)
{
	struct ledger_cursor at = {0};
	struct readback_record row;

	for (const uint8_t *p;
	     (p = ledger_next_row(s->f->run, LEDGER_READBACK, ANY_WORKLOAD, &at));) {
		readback_record_unpack(&row, p);
		note_found(s, &row);
	}
}

/* ---- outcome x found ---- */

static void reconcile_add_lost(struct reconciliation *to, struct scheduled_record *it)
{
	it->flags |= RECORD_LOST;
	to->tally.lost++;
	if (to->n_first_lost < LOST_SHOWN)
		to->first_lost[to->n_first_lost++] = (struct lost_record){
			.seq = it->seq,
			.partition = it->partition,
			.offset = it->offset,
			.due_ns = it->due_ns,
			.done_ns = it->done_ns};
}

static void reconcile_record(struct reconciler *s, size_t workload,
			     struct scheduled_record *it)
{
	struct reconciliation *to = &s->of[workload];
	bool found = it->flags & RECORD_READ_BACK;

	if (it->flags & RECORD_ABORTED)
		return; /* transactions.c accounts for it */
	to->tally.sent++;
	switch (it->outcome) {
	case OUTCOME_ACKED:
		to->tally.acked++;
		if (found)
			to->tally.found++;
		else if (it->flags & RECORD_EXPIRED)
			to->tally.expired++;
		else if (it->flags & RECORD_REMOVED)
			to->tally.compacted++;
		else if (!(it->flags & RECORD_DOUBTFUL) &&
			 partition_is_verified(s, workload, it->partition))
			reconcile_add_lost(to, it);
		else
			to->tally.unverified++;
		break;
	case OUTCOME_REJECTED:
		to->tally.rejected++;
		to->tally.rejected_found += found;
		break;
	default: /* neither acked nor rejected: unknown */
		to->tally.unknown++;
		to->tally.unknown_found += found;
		break;
	}
}

/* In the order they were sent, so that the first lost ones are the earliest. */
static void reconcile_workload(struct reconciler *s, size_t workload)
{
	const struct records *r = &s->records[workload];

	for (size_t seq = 0; seq < r->n_seqs; seq++) {
		struct scheduled_record *it = records_find(r, (uint32_t)seq);

		if (it)
			reconcile_record(s, workload, it);
		else
			s->of[workload].tally.unaccounted++;
		if (!it || it->flags & RECORD_LOST)
			findings_add_damaged(
				s->f, it ? ANOMALY_LOST : ANOMALY_UNACCOUNTED,
				record_ref_of(workload, seq), it ? it->done_ns : NEVER);
	}
}

/* A workload without a schedule, except its warm-up. */
static void reconcile_perf_workload(struct reconciler *s, size_t workload)
{
	size_t topic = s->f->workloads[workload].topic;
	struct perf_reconcile_input b = {
		.run = s->f->run,
		.plan = &reconcile_get_plan(s)->workloads[workload],
		.warm = &s->records[workload]};

	if (topic == reconcile_get_plan(s)->n_topics)
		return; /* a garbled plan */
	b.verified = s->verified[topic];
	b.partitions = reconcile_get_plan(s)->topics[topic].partitions;
	reconcile_perf(&b, &s->of[workload]);
}

static void reconcile_init(struct reconciler *s)
{
	const struct plan *plan = reconcile_get_plan(s);

	s->of = xcalloc(plan->n_workloads + 1, sizeof(*s->of));
	s->highest = xcalloc(plan->n_workloads + 1, sizeof(*s->highest));
	for (size_t w = 0; w < plan->n_workloads; w++) {
		size_t n = s->records[w].n_partitions;

		s->of[w].workload = w;
		s->highest[w] = xcalloc(n + 1, sizeof(**s->highest));
		for (size_t p = 0; p < n; p++)
			s->highest[w][p] = UNSEEN;
	}
}

static void reconcile_release(struct reconciler *s)
{
	for (size_t w = 0; w < reconcile_get_plan(s)->n_workloads; w++)
		free(s->highest[w]);
	for (size_t i = 0; i < reconcile_get_plan(s)->n_topics; i++) {
		free(s->verified[i]);
		free(s->read_to_end[i]);
	}
	free(s->highest);
	free(s->verified);
	free(s->read_to_end);
	free(s->of);
}

void find_reconciliations(struct findings *f, struct records *records)
{
	struct reconciler s = {.f = f, .records = records};
	const struct plan *plan = &f->run->header.plan;

	reconcile_init(&s);
	find_verified(&s);
	read_found(&s);
	for (size_t w = 0; w < plan->n_workloads; w++)
		if (!workload_has_due_times(&plan->workloads[w]))
			reconcile_perf_workload(&s, w);
	for (size_t t = 0; t < plan->n_topics; t++)
		for (size_t p = 0; p < reconcile_count_partitions(&s, t); p++)
			if (s.read_to_end[t][p])
				partition_mark_removed(f, records, s.read_to_end[t][p]);
	for (size_t w = 0; w < plan->n_workloads; w++)
		if (plan->workloads[w].kind == WORKLOAD_PRODUCE)
			reconcile_workload(&s, w);
	find_inconsistent_offsets(f, records, s.of);
	find_vanished(f, records, s.read_to_end, s.of);
	for (size_t w = 0; w < plan->n_workloads; w++)
		if (plan->workloads[w].kind == WORKLOAD_PRODUCE)
			*GROW(f->reconciliations, f->n_reconciliations) = s.of[w];
	reconcile_release(&s);
}
