#include "runner/analyse/workloads/scheduled_load.h"

#include "base/mem.h"
#include "base/spill.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/common/errors.h"

enum {
	STEADY_SAMPLES = 100, /* a hundredth needs a hundred */
};

struct counter {
	struct workload_finding *w;
	const struct scheduled_load_input *in;
	/* one per phase, and one for between phases */
	struct scheduled_load *scheduled_loads;
	struct error_count *errors;
	struct hist steady;
	int64_t steady_until_ns;
	/* sequence numbers of the transaction that was open then; none: next is 0 */
	uint32_t open_first, open_next;
	size_t n_phases;
};

static struct share *scheduled_load_share_at(struct counter *c, size_t phase,
					     size_t partition)
{
	return &c->w->shares[phase * c->w->n_partitions + partition];
}

static void count_share(struct counter *c, size_t phase,
			const struct scheduled_record *it, bool served)
{
	size_t p = (size_t)it->partition;

	if (it->partition < 0 || p >= c->w->n_partitions)
		return;
	scheduled_load_share_at(c, c->n_phases, p)->due++;
	scheduled_load_share_at(c, c->n_phases, p)->served += served;
	if (phase == c->n_phases)
		return;
	scheduled_load_share_at(c, phase, p)->due++;
	scheduled_load_share_at(c, phase, p)->served += served;
}

static void count_outcome(struct counter *c, struct scheduled_load *d,
			  const struct scheduled_record *it, bool served)
{
	if (it->outcome == OUTCOME_ACKED) {
		int64_t took = it->done_ns - it->due_ns;

		took = took < 0
			       ? 0
			       : took; /* a consumer may receive a record before its producer receives the acknowledgement */
		d->served += served;
		d->late += !served;
		hist_add(d->latency, took);
		if (it->due_ns < c->steady_until_ns)
			hist_add(&c->steady, took);
	} else if (it->outcome == OUTCOME_REJECTED) {
		d->rejected++;
	} else {
		d->unknown++;
	}
}

static void find_open_transaction(struct counter *c)
{
	const struct run *run = c->in->f->run;
	size_t workload = (size_t)(c->in->plan - run->header.plan.workloads);
	struct ledger_cursor at = {0};
	struct produced row;

	for (const uint8_t *p;
	     workload_is_transactional(c->in->plan) &&
	     (p = ledger_next_row(run, LEDGER_REQUESTS, workload, &at));) {
		produced_unpack(&row, p);
		if (row.due_ns <= c->steady_until_ns &&
		    (row.done_ns == NEVER || row.done_ns > c->steady_until_ns)) {
			c->open_first = row.seq;
			c->open_next = (uint32_t)row.offset;
		}
	}
}

/* Of a record that was not served: when the first fault began, after its phase, it still could have been. */
static bool is_hit_by_action(const struct counter *c, size_t phase,
			     const struct scheduled_record *it)
{
	const struct findings *f = c->in->f;
	int64_t action_ns = c->steady_until_ns,
		late_ns = it->due_ns + c->in->plan->late_after_ns;

	if (phase == c->n_phases || f->phases[phase].end_ns > action_ns ||
	    action_ns >= f->end_ns)
		return false;
	if (it->done_ns == NEVER || it->done_ns > action_ns)
		return late_ns > action_ns;
	return it->done_ns <= late_ns && it->seq >= c->open_first &&
	       it->seq < c->open_next;
}

static void count_hit(struct counter *c, size_t phase, const struct scheduled_record *it)
{
	struct scheduled_load *d = &c->scheduled_loads[phase];

	if (d->hit_by_action++ == 0 || it->due_ns < d->first_hit_ns)
		d->first_hit_ns = it->due_ns;
	if (it->partition >= 0 && (size_t)it->partition < c->w->n_partitions)
		scheduled_load_share_at(c, phase, (size_t)it->partition)->hit_by_action++;
}

static void count_answered(struct counter *c, const struct scheduled_record *it)
{
	const struct findings *f = c->in->f;

	if (it->outcome == OUTCOME_ACKED && !(it->flags & RECORD_DUPLICATE) &&
	    it->done_ns >= f->begin_ns && it->done_ns < f->end_ns)
		c->scheduled_loads[findings_phase_at(f, it->done_ns)].answered++;
}

static void scheduled_load_add_record(struct counter *c, size_t phase,
				      const struct scheduled_record *it)
{
	struct scheduled_load *d = &c->scheduled_loads[phase];
	int64_t lag = it->sent_ns - it->due_ns;
	bool is_saturated = lag > c->in->plan->late_after_ns ||
			    it->error == CLIENT_ERR_QUEUE_FULL;
	bool served = item_served(it, c->in->plan->late_after_ns);

	d->due++;
	count_outcome(c, d, it, served);
	count_share(c, phase, it, served);
	if (!served && is_hit_by_action(c, phase, it))
		count_hit(c, phase, it);
	errors_add(&c->errors[phase], it->error, 1);
	if (lag > d->worst_lag_ns && !(it->flags & RECORD_NO_ROOM))
		d->worst_lag_ns = lag;
	d->stale += (it->flags & RECORD_STALE) != 0;
	d->saturated += is_saturated;
	d->held_by_queue += is_saturated && it->flags & RECORD_NO_ROOM;
}

/* Items of a partition come by due time, so the phase is looked up only when it is left. */
static void count_partition(struct counter *c, size_t first, size_t end)
{
	const struct findings *f = c->in->f;
	size_t phase = c->n_phases;

	for (size_t i = first; i < end; i++, spill_step()) {
		const struct scheduled_record *it = &c->in->series->items[i];

		count_answered(c, it);
		if (!(it->flags & RECORD_SCHEDULED))
			continue;
		if (phase == c->n_phases || it->due_ns >= f->phases[phase].end_ns)
			phase = findings_phase_at(f, it->due_ns);
		if (phase < c->n_phases ||
		    !findings_user_wait_ns(f, (struct span){it->due_ns, it->due_ns + 1}))
			scheduled_load_add_record(c, phase, it);
	}
}

/* A sequence number without a row was scheduled, because a later one was, but its outcome is unknown. Its due time is between those of its neighbours. */
static void count_missing(struct counter *c, int64_t due_ns)
{
	struct scheduled_load *d =
		&c->scheduled_loads[findings_phase_at(c->in->f, due_ns)];

	if (due_ns < c->in->f->begin_ns || due_ns >= c->in->f->end_ns)
		return;
	/* While the run goes on, such a record may still be on its way, and in time. */
	if (!c->in->f->run->ended &&
	    c->in->f->end_ns - due_ns <= c->in->plan->late_after_ns)
		return;
	d->due++;
	d->unknown++;
	d->missing++;
}

static void count_gap(struct counter *c, const struct scheduled_record *before, size_t n,
		      const struct scheduled_record *after)
{
	int64_t from = before ? before->due_ns : after->due_ns;
	double step = (double)(after->due_ns - from) / (double)(n + 1);

	for (size_t i = 1; i <= n; i++)
		count_missing(c, from + (int64_t)(step * (double)i));
}

static void count_gaps(struct counter *c)
{
	const struct records *r = c->in->records;
	const struct scheduled_record *before = NULL;
	size_t missing = 0;

	for (size_t seq = 0; r && seq < r->n_seqs; seq++) {
		const struct scheduled_record *it = records_find(r, (uint32_t)seq);

		if (!it) {
			missing++;
			continue;
		}
		if (missing)
			count_gap(c, before, missing, it);
		missing = 0;
		before = it;
	}
}

static void scheduled_load_merge(struct scheduled_load *to,
				 const struct scheduled_load *from)
{
	to->due += from->due;
	to->served += from->served;
	to->late += from->late;
	to->answered += from->answered;
	to->rejected += from->rejected;
	to->unknown += from->unknown;
	to->missing += from->missing;
	to->saturated += from->saturated;
	to->held_by_queue += from->held_by_queue;
	to->stale += from->stale;
	if (from->worst_lag_ns > to->worst_lag_ns)
		to->worst_lag_ns = from->worst_lag_ns;
	hist_merge(to->latency, from->latency);
}

static void scheduled_load_finish(struct scheduled_load *d,
				  const struct error_count *errors,
				  const struct workload_plan *plan)
{
	(void)errors_top(errors, d->errors);
	d->bytes_served = (d->served + d->late) * (uint64_t)plan->value_bytes;
}

static void scheduled_load_sum_phases(struct counter *c)
{
	struct error_count all = {0};

	for (size_t i = 0; i <= c->n_phases; i++) {
		scheduled_load_merge(&c->w->run, &c->scheduled_loads[i]);
		errors_merge(&all, &c->errors[i]);
		scheduled_load_finish(&c->scheduled_loads[i], &c->errors[i], c->in->plan);
	}
	scheduled_load_finish(&c->w->run, &all, c->in->plan);
}

static struct scheduled_load scheduled_load_empty(void)
{
	return (struct scheduled_load){.longest_partition = ANY_PARTITION,
				       .latency = xcalloc(1, sizeof(struct hist))};
}

static void scheduled_load_init(struct counter *c)
{
	struct workload_finding *w = c->w;

	w->run = scheduled_load_empty();
	c->scheduled_loads = xcalloc(c->n_phases + 1, sizeof(*c->scheduled_loads));
	for (size_t i = 0; i <= c->n_phases; i++)
		c->scheduled_loads[i] = scheduled_load_empty();
	c->errors = xcalloc(c->n_phases + 1, sizeof(*c->errors));
	w->n_partitions = c->in->series->n_partitions;
	w->shares = xcalloc((c->n_phases + 1) * w->n_partitions + 1, sizeof(*w->shares));
}

void scheduled_load_count(struct workload_finding *w,
			  const struct scheduled_load_input *in)
{
	struct counter c = {
		.w = w,
		.in = in,
		.steady_until_ns = ns_min(in->f->first_fault_ns, in->f->end_ns),
		.n_phases = in->f->run->header.plan.n_phases};

	scheduled_load_init(&c);
	find_open_transaction(&c);
	for (size_t p = 0; p <= in->series->n_partitions; p++)
		count_partition(&c, in->series->first[p], in->series->first[p + 1]);
	count_gaps(&c);
	scheduled_load_sum_phases(&c);
	w->steady_p99_ns = c.steady.count >= STEADY_SAMPLES
				   ? hist_percentile(&c.steady, 9900)
				   : -1;
	free(c.scheduled_loads[c.n_phases].latency);
	w->phases =
		c.scheduled_loads; /* the last one, between phases, is not among them */
	free(c.errors);
}
