/*
 * group.c - records that a consuming workload received again, by the time of the receipt, and rebalances, by the
 * time of the assignment.
 */
#include "runner/analyse/workloads/group.h"

#include "base/mem.h"
#include "base/spill.h"
#include "base/str.h"
#include "runner/analyse/workloads/steps.h"

struct receipts {
	struct findings *f;
	const struct records *records;
	size_t workload;
	/* [producer][seq]: the earliest receipt; NEVER: none, or already counted */
	int64_t **first;
};

typedef void receipt_fn(struct receipts *r, int64_t *first, const struct consumed *row);

static void note_first(UNUSED struct receipts *r, int64_t *first,
		       const struct consumed *row)
{
	if (*first == NEVER || row->received_ns < *first)
		*first = row->received_ns;
}

static void redelivery_count_at(struct findings *f, size_t workload,
				const struct consumed *row)
{
	int64_t at_ns = row->received_ns;
	struct workload_finding *w = &f->workloads[workload];

	if (at_ns < f->begin_ns || at_ns >= f->end_ns)
		return;
	w->run.redelivered++;
	damaged_add(&f->damaged, f,
		    (struct damaged_records){ANOMALY_REDELIVERED,
					     workload,
					     1,
					     {at_ns, at_ns},
					     record_ref_of(row->producer, row->seq)});
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++) {
		const struct phase_finding *p = &f->phases[i];

		if (p->begun && at_ns >= p->begin_ns && at_ns < p->end_ns)
			w->phases[i].redelivered++;
	}
}

static void redelivery_count_receipt(struct receipts *r, int64_t *first,
				     const struct consumed *row)
{
	if (row->received_ns == *first)
		*first =
			NEVER; /* this is the first one; another at that instant is not */
	else
		redelivery_count_at(r->f, r->workload, row);
}

/* The entry of the received record; NULL: it was not recorded as sent. */
static int64_t *receipts_find_slot(const struct receipts *r, const struct consumed *row)
{
	if (row->producer >= r->f->run->header.plan.n_workloads ||
	    !r->first[row->producer] || row->seq >= r->records[row->producer].n_seqs)
		return NULL;
	return &r->first[row->producer][row->seq];
}

static void receipts_each(struct receipts *r, receipt_fn *fn)
{
	struct ledger_cursor at = {0};
	struct consumed row;

	for (const uint8_t *p;
	     (p = ledger_next_row(r->f->run, LEDGER_CONSUMED, r->workload, &at));) {
		int64_t *first;

		consumed_unpack(&row, p);
		first = receipts_find_slot(r, &row);
		if (first)
			fn(r, first, &row);
	}
}

static void find_redelivered(struct findings *f, const struct records *records,
			     size_t workload)
{
	const struct plan *plan = &f->run->header.plan;
	struct receipts r = {.f = f, .records = records, .workload = workload};

	r.first = xcalloc(plan->n_workloads + 1, sizeof(*r.first));
	for (size_t w = 0; w < plan->n_workloads; w++) {
		if (plan->workloads[w].kind != WORKLOAD_PRODUCE)
			continue;
		r.first[w] = spill_new(records[w].n_seqs + 1, sizeof(**r.first));
		for (size_t i = 0; i < records[w].n_seqs; i++, spill_step())
			r.first[w][i] = NEVER;
	}
	receipts_each(&r, note_first);
	receipts_each(&r, redelivery_count_receipt);
	for (size_t w = 0; w < plan->n_workloads; w++)
		spill_free(r.first[w]);
	free(r.first);
}

/* Kafka's default of session.timeout.ms. */
#define SESSION_NS (45 * NS_PER_S)

struct member_assignments {
	uint64_t count;
	/* it has had an assignment since its last start */
	bool has_joined;
	/* when it was killed or stopped; NEVER: it was not */
	int64_t left_ns;
};

/* A static member that returns within its session gets its partitions back, and the others keep theirs. */
static bool member_keeps_its_place(const struct workload_plan *w, int64_t away_ns)
{
	const char *session = params_text(&w->config, "session.timeout.ms", NULL);

	return params_get(&w->config, "group.instance.id") &&
	       (double)away_ns < (session ? strtod(session, NULL) * (double)NS_PER_MS
					  : (double)SESSION_NS);
}

/* Whether the event is a rebalance that the member took part in. The very first assignment of a member is none: the
 * group forms, or the other members have this rebalance. */
static bool member_is_rebalanced(struct member_assignments *m,
				 const struct workload_plan *w, const struct event *ev)
{
	bool had_joined = m->has_joined;

	if (fact_ends_client(&ev->fact))
		m->left_ns = ev->at_ns;
	if (fact_starts_client(&ev->fact))
		m->has_joined = false;
	if (fact_id(&ev->fact) != FACT_ASSIGNED)
		return false;
	m->has_joined = true;
	return had_joined || (m->left_ns != NEVER &&
			      !member_keeps_its_place(w, ev->at_ns - m->left_ns));
}

/* `scale-group` adds members: at most one per partition. */
static size_t group_max_members(const struct plan *plan, const struct workload_plan *w)
{
	const struct topic_plan *topic = plan_topic(plan, w->topic);
	int partitions = topic ? topic->partitions : 0;

	return (size_t)(partitions > w->members ? partitions : w->members);
}

/* The most that a single member got within [from, to). */
static uint64_t most_assignments(const struct findings *f, size_t workload,
				 int64_t from_ns, int64_t to_ns)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	const struct timeline *t = &f->run->timeline;
	size_t members = group_max_members(&f->run->header.plan, w);
	struct member_assignments *of = xcalloc(members + 1, sizeof(*of));
	uint64_t most = 0;

	for (size_t m = 0; m < members; m++)
		/* joined, unless its start is recorded */
		of[m] = (struct member_assignments){.has_joined = true, .left_ns = NEVER};
	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind != EVENT_WORKLOAD || !ev->name ||
		    strcmp(ev->name, w->name) != 0 || ev->member < 0 ||
		    (size_t)ev->member >= members ||
		    !member_is_rebalanced(&of[ev->member], w, ev) ||
		    ev->at_ns < from_ns || ev->at_ns >= to_ns)
			continue;
		if (++of[ev->member].count > most)
			most = of[ev->member].count;
	}
	free(of);
	return most;
}

static void find_rebalances(struct findings *f, size_t workload)
{
	struct workload_finding *w = &f->workloads[workload];

	w->run.rebalances = most_assignments(f, workload, f->begin_ns, f->end_ns);
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++)
		if (f->phases[i].begun)
			w->phases[i].rebalances = most_assignments(
				f, workload, f->phases[i].begin_ns, f->phases[i].end_ns);
}

void find_groups(struct findings *f, const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		if (plan->workloads[i].kind != WORKLOAD_CONSUME)
			continue;
		find_redelivered(f, records, i);
		if (plan->workloads[i].group)
			find_rebalances(f, i);
	}
}

/* ---- clients that were ended or paused ---- */

/* "killed", "stopped" or "paused"; NULL if it is no such event. */
static const char *client_loss_word(const struct event *ev, const char *workload)
{
	if (ev->kind != EVENT_WORKLOAD || !ev->name || strcmp(ev->name, workload) != 0)
		return NULL;
	return fact_ends_client(&ev->fact) || fact_id(&ev->fact) == FACT_PAUSED
		       ? ev->fact.id
		       : NULL;
}

/* Of one partition: the last offset received before the loss, and the first receipt after it. */
struct partition_loss {
	int64_t last_offset, first_ns;
	uint64_t before, again;
};

typedef void loss_row_fn(struct partition_loss *p, const struct client_loss *l,
			 const struct consumed *row);

static void loss_note_before(struct partition_loss *p, const struct client_loss *l,
			     const struct consumed *row)
{
	p->before += row->received_ns <= l->at_ns;
	if (row->received_ns <= l->at_ns && row->offset > p->last_offset)
		p->last_offset = row->offset;
}

static void loss_note_after(struct partition_loss *p, const struct client_loss *l,
			    const struct consumed *row)
{
	if (row->received_ns <= l->at_ns)
		return;
	if (p->first_ns == NEVER || row->received_ns < p->first_ns)
		p->first_ns = row->received_ns;
	p->again += row->offset <= p->last_offset;
}

static void loss_each_row(const struct run *run, size_t workload,
			  const struct client_loss *l, struct partition_loss *of,
			  loss_row_fn *fn)
{
	struct ledger_cursor at = {0};
	struct consumed row;

	for (const uint8_t *bytes;
	     (bytes = ledger_next_row(run, LEDGER_CONSUMED, workload, &at));) {
		consumed_unpack(&row, bytes);
		for (size_t p = 0; p < l->partitions.len; p++)
			if (l->partitions.id[p] == row.partition)
				fn(&of[p], l, &row);
	}
}

static void client_loss_measure(const struct run *run, size_t workload,
				struct client_loss *l)
{
	struct partition_loss *of = xcalloc(l->partitions.len + 1, sizeof(*of));

	for (size_t p = 0; p < l->partitions.len; p++)
		of[p] = (struct partition_loss){.last_offset = -1, .first_ns = NEVER};
	loss_each_row(run, workload, l, of, loss_note_before);
	loss_each_row(run, workload, l, of, loss_note_after);
	for (size_t p = 0; p < l->partitions.len; p++) {
		int64_t ns = of[p].first_ns == NEVER ? NEVER : of[p].first_ns - l->at_ns;

		l->again += of[p].again;
		l->has_read_all_again |= of[p].before > 1 && of[p].again >= of[p].before;
		if (l->unread_ns != NEVER && (ns == NEVER || ns > l->unread_ns))
			l->unread_ns = ns;
	}
	free(of);
}

struct client_losses client_losses_find(const struct findings *f, size_t workload)
{
	const struct timeline *t = &f->run->timeline;
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	struct client_losses found = {0};

	for (size_t i = 0; i < t->len && w->kind == WORKLOAD_CONSUME; i++) {
		const struct event *ev = &t->at[i];
		const char *how = client_loss_word(ev, w->name);
		struct client_loss *l;

		if (!how || ev->at_ns < f->begin_ns || ev->at_ns >= f->end_ns)
			continue;
		l = GROW(found.at, found.len);
		*l = (struct client_loss){
			.member = ev->member, .how = how, .at_ns = ev->at_ns};
		fact_partitions(&ev->fact, &l->partitions);
		client_loss_measure(f->run, workload, l);
	}
	return found;
}

void client_losses_free(struct client_losses *l)
{
	for (size_t i = 0; i < l->len; i++)
		ids_release(&l->at[i].partitions);
	free(l->at);
	*l = (struct client_losses){0};
}

/* ---- a backlog ---- */

/* Its rows are in the order of time. */
static bool member_reads_within(const struct ledger *l, int32_t partition, struct span s)
{
	size_t at = 0;
	struct consumed row;

	for (size_t end = l->len; at < end;) {
		size_t middle = at + (end - at) / 2;

		consumed_unpack(&row, ledger_row(l, middle));
		if (row.received_ns < s.from_ns)
			at = middle + 1;
		else
			end = middle;
	}
	for (; at < l->len; at++) {
		consumed_unpack(&row, ledger_row(l, at));
		if (row.received_ns >= s.to_ns || row.partition == partition)
			return row.received_ns < s.to_ns;
	}
	return false;
}

bool consumer_reads_throughout(const struct run *run, const struct window *w,
			       struct span s)
{
	int64_t third_ns = span_ns(s) / 3;
	bool does = third_ns >= NS_PER_S;

	for (int k = 0; does && k < 3; k++) {
		struct span third = {s.from_ns + k * third_ns,
				     s.from_ns + (k + 1) * third_ns};

		does = false;
		for (size_t i = 0; !does && i < run->n_ledgers; i++)
			does = run->ledgers[i].kind == LEDGER_CONSUMED &&
			       run->ledgers[i].workload == w->workload &&
			       member_reads_within(&run->ledgers[i], w->partition, third);
	}
	return does;
}
