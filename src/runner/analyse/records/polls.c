/*
 * polls.c - nonmonotonic polls: a member of a consuming workload receives an offset that is not behind its last one in
 * that partition. Rules: docs/reference/verification.md.
 */
#include "base/mem.h"
#include "base/spill.h"
#include "base/truth.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/records/losses.h"
#include "runner/analyse/records/steps.h"

/* Of a client in a container, records have its own times, and an assignment the time at which kchaos read its log. */
#define LOG_DELAY_NS (5 * NS_PER_S)

static bool event_assigns(const struct event *ev, int32_t partition)
{
	struct ids partitions = {0};
	bool does;

	if (fact_id(&ev->fact) != FACT_ASSIGNED)
		return false;
	fact_partitions(&ev->fact, &partitions);
	does = ids_has(&partitions, partition);
	ids_release(&partitions);
	return does;
}

/* A member that starts, or gets the partition anew, begins at the committed offset. */
static bool member_began_anew(const struct run *run, const struct ledger *l,
			      const struct consumed *last, const struct consumed *next)
{
	const struct workload_plan *w = &run->header.plan.workloads[l->workload];
	int64_t until_ns = next->received_ns +
			   (client_kind_of(w)->in_container ? LOG_DELAY_NS : 0);

	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->at_ns >= last->received_ns && ev->at_ns <= until_ns &&
		    ev->kind == EVENT_WORKLOAD && ev->member == l->member && ev->name &&
		    strcmp(ev->name, w->name) == 0 &&
		    (fact_starts_client(&ev->fact) || event_assigns(ev, next->partition)))
			return true;
	}
	return false;
}

/* A consumer has to go back if the log was cut off before its position, as after an unclean election. */
static enum truth log_lost_position(const struct findings *f,
				    const struct records *records,
				    const struct consumed *last)
{
	const struct plan *plan = &f->run->header.plan;
	const struct scheduled_record *it = records_find_received(plan, records, last);
	size_t topic;

	if (!it)
		return TRUTH_UNKNOWN;
	if (it->flags & RECORD_VANISHED)
		return TRUTH_YES;
	/* The position may be behind the last record, because of aborted transactions. */
	topic = f->workloads[last->producer].topic;
	if (topic >= plan->n_topics ||
	    (plan_topic_has_transactions(plan, plan->topics[topic].name) &&
	     partition_loss_risk(f, topic, last->partition).of_all_ns >
		     last->received_ns))
		return TRUTH_UNKNOWN;
	/* At another offset it may be a duplicate, or have been sent again after the cut. */
	return it->flags & RECORD_READ_BACK && it->offset == last->offset ? TRUTH_NO
									  : TRUTH_UNKNOWN;
}

static void note_step_back(struct findings *f, const struct records *records,
			   const struct ledger *l, const struct consumed *last,
			   const struct consumed *next)
{
	struct workload_finding *w = &f->workloads[l->workload];
	enum truth had_to = member_began_anew(f->run, l, last, next)
				    ? TRUTH_YES
				    : log_lost_position(f, records, last);

	w->maybe_nonmonotonic_polls += had_to == TRUTH_UNKNOWN;
	if (had_to != TRUTH_NO)
		return;
	w->nonmonotonic_polls++;
	damaged_add(&f->damaged, f,
		    (struct damaged_records){ANOMALY_NONMONOTONIC_POLL,
					     l->workload,
					     1,
					     {next->received_ns, next->received_ns},
					     record_ref_of(next->producer, next->seq)});
}

/* The rows of one member are in the order of its polls. */
static void member_check_polls(struct findings *f, const struct records *records,
			       const struct ledger *l)
{
	/* By partition: the index of its last row, plus 1. */
	size_t *last_of = xcalloc((size_t)UINT16_MAX + 1, sizeof(*last_of));
	struct consumed last, next;

	for (size_t i = 0; i < l->len; i++, spill_step()) {
		consumed_unpack(&next, ledger_row(l, i));
		if (last_of[next.partition]) {
			consumed_unpack(&last,
					ledger_row(l, last_of[next.partition] - 1));
			if (next.offset <= last.offset)
				note_step_back(f, records, l, &last, &next);
		}
		last_of[next.partition] = i + 1;
	}
	f->workloads[l->workload].has_received |= l->len > 0;
	free(last_of);
}

/* A workload with `from` is left out: it goes back whenever it aborts a transaction. */
void find_nonmonotonic_polls(struct findings *f, const struct records *records)
{
	const struct run *run = f->run;

	for (const struct ledger *l = run->ledgers;
	     l && l < run->ledgers + run->n_ledgers; l++)
		if (l->kind == LEDGER_CONSUMED &&
		    run->header.plan.workloads[l->workload].kind == WORKLOAD_CONSUME)
			member_check_polls(f, records, l);
}
