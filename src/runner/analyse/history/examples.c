#include "runner/analyse/history/examples.h"

#include "base/spill.h"
#include "runner/analyse/subjects/application.h"
#include "runner/analyse/subjects/captured_clients.h"

static void examples_add_captured(struct findings *f, const struct captured_client *c)
{
	for (size_t i = 0; !c->is_unjudged && i < c->n_damages; i++) {
		const struct client_damage *d = &c->damages[i];
		enum damage_kind kind = client_damage_is(c, d, DAMAGE_LOST)
						? DAMAGE_LOST
						: d->damage.kind;

		if (kind != DAMAGE_ABANDONED)
			damaged_add(&f->damaged, f,
				    (struct damaged_records){
					    damage_anomaly(kind),
					    OF_CAPTURE,
					    d->damage.records,
					    {d->damage.from_ns, d->damage.to_ns},
					    d->example});
	}
}

static void examples_add_skipped(struct findings *f, const struct skipped_records *k)
{
	struct record_query place = {.partition = k->partition, .offset = k->offset};
	struct record_refs all;

	(void)snprintf(place.topic, sizeof(place.topic), "%s",
		       f->run->header.plan.workloads[k->workload].topic);
	all = records_at_place(f->run, &place);
	if (all.len)
		damaged_add(&f->damaged, f,
			    (struct damaged_records){ANOMALY_SKIPPED,
						     k->workload,
						     k->records,
						     {k->at_ns, k->at_ns},
						     all.at[0]});
	free(all.at);
}

static void examples_add_range(struct findings *f, enum anomaly kind,
			       struct record_ref first, uint64_t count)
{
	damaged_add(&f->damaged, f,
		    (struct damaged_records){
			    kind, first.workload, count, {NEVER, NEVER}, first});
}

static void examples_add_rejected(struct findings *f, size_t workload,
				  const struct records *all)
{
	struct ledger_cursor at = {0};
	struct perf_outcome row;

	for (size_t i = 0; i < all->len; i++, spill_step())
		if (all->items[i].outcome == OUTCOME_REJECTED &&
		    all->items[i].flags & RECORD_SCHEDULED)
			findings_add_damaged(f, ANOMALY_REJECTED,
					     record_ref_of(workload, all->items[i].seq),
					     all->items[i].due_ns);
	for (const uint8_t *p;
	     (p = ledger_next_row(f->run, LEDGER_OUTCOMES, workload, &at));) {
		perf_outcome_unpack(&row, p);
		if (row.outcome == OUTCOME_REJECTED)
			examples_add_range(f, ANOMALY_REJECTED,
					   record_ref_of(workload, row.from), row.count);
	}
}

static void examples_add_perf(struct findings *f, const struct reconciliation *r)
{
	struct ledger_cursor at = {0};
	struct perf_copies row;

	if (r->n_first_lost && r->first_lost[0].done_ns == NEVER)
		examples_add_range(f, ANOMALY_LOST,
				   record_ref_of(r->workload, r->first_lost[0].seq),
				   r->tally.lost);
	for (const uint8_t *p;
	     (p = ledger_next_row(f->run, LEDGER_COPIES, ANY_WORKLOAD, &at));) {
		perf_copies_unpack(&row, p);
		if (row.again && row.producer == r->workload)
			examples_add_range(f, ANOMALY_DUPLICATED,
					   record_ref_of(r->workload, row.from),
					   row.count);
	}
}

void find_examples(struct findings *f, const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++)
		examples_add_captured(f, &f->capture->clients[i]);
	for (size_t i = 0; i < f->n_skips; i++)
		examples_add_skipped(f, &f->skips[i]);
	for (size_t i = 0; i < f->n_reconciliations; i++)
		examples_add_perf(f, &f->reconciliations[i]);
	for (size_t i = 0; i < plan->n_workloads; i++)
		examples_add_rejected(f, i, &records[i]);
}

static bool damaged_is_counted_by(const struct findings *f,
				  const struct damaged_records *d,
				  const struct expect_plan *x)
{
	const char *name = params_text(&x->params, "workload", NULL);

	if (d->kind != expect_counts(x) ||
	    (x->phase >= 0 && (d->when.to_ns < f->phases[x->phase].begin_ns ||
			       d->when.from_ns >= f->phases[x->phase].end_ns)))
		return false;
	if (d->workload == OF_CAPTURE)
		return !name;
	if (name)
		return strcmp(name, f->run->header.plan.workloads[d->workload].name) == 0;
	return expect_counts(x) != ANOMALY_REJECTED ||
	       strcmp(params_text(&x->params, "operation", "produce"),
		      operation_name(f->workloads[d->workload].operation)) == 0;
}

/* Of the largest entry. Those of the capture are the last ones, and count only without others: a later stage may undo them. */
struct record_ref expectation_example(const struct findings *f,
				      const struct expect_plan *x)
{
	const struct damaged_records *best = NULL;

	for (size_t i = 0; i < f->damaged.len; i++) {
		const struct damaged_records *d = &f->damaged.at[i];

		if (damaged_is_counted_by(f, d, x) &&
		    (!best || (d->count > best->count && (d->workload != OF_CAPTURE ||
							  best->workload == OF_CAPTURE))))
			best = d;
	}
	return best ? best->example : (struct record_ref){0};
}

struct record_ref unexplained_example(const struct findings *f,
				      const struct expect_plan *x)
{
	const struct application *a = f->application;
	bool is_loss = expect_counts(x) == ANOMALY_LOST;

	for (size_t i = 0; i < f->damaged.len; i++) {
		const struct damaged_records *d = &f->damaged.at[i];

		if (damaged_is_counted_by(f, d, x) && d->workload != OF_CAPTURE &&
		    f->run->header.plan.workloads[d->workload].kind == WORKLOAD_PRODUCE)
			return d->example;
	}
	if (a && application_untraced(a, is_loss ? DAMAGE_LOST : DAMAGE_DUPLICATED))
		return is_loss ? a->untraced_loss : a->untraced_duplicate;
	return expectation_example(f, x);
}
