/* workload.c - computes load, outages and their combinations for each workload. */
#include "base/mem.h"
#include "base/spill.h"
#include "model/plan/action.h"
#include "model/plan/client_kind.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/workloads/scheduled_load.h"
#include "runner/analyse/workloads/spans.h"
#include "runner/analyse/workloads/steps.h"
#include "runner/analyse/workloads/windows.h"

/* A ticker this late is a stall, not the scheduler's everyday. */
#define STALL_NS (20 * NS_PER_MS)

struct stalls {
	struct stall *at;
	size_t len;
};

/* An event has the longest delay of the second before it. */
static void find_stalls(const struct findings *f, struct stalls *out)
{
	struct event_cursor at = {.run = f->run};
	struct event ev;

	while (event_cursor_next_second(&at, &ev))
		if (ev.late_ns > STALL_NS)
			*GROW(out->at, out->len) = (struct stall){ev.at_ns - NS_PER_S,
								  ev.at_ns, ev.late_ns};
}

int64_t prompt_ns(const struct workload_finding *w, int64_t late_after_ns)
{
	return w->steady_p99_ns >= 0 && w->steady_p99_ns < late_after_ns
		       ? w->steady_p99_ns
		       : late_after_ns;
}

/* Runs of versions without a default of their own: as if every record had left at once. */
static int64_t linger_ns(const struct findings *f, size_t workload)
{
	const struct run_header *h = &f->run->header;
	const struct workload_plan *w = &h->plan.workloads[workload];

	return w->kind == WORKLOAD_PRODUCE
		       ? workload_linger_ns(
				 w, params_text(&h->client_defaults, "linger.ms", NULL))
		       : 0;
}

/* When kchaos paused the requests to an application, or paused their service to prepare its kill. The caller frees `at`. */
static struct spans workload_pauses(const struct findings *f,
				    const struct workload_plan *w)
{
	const struct node *service = application_service(f, w);
	struct spans all = {};
	bool is_restart = false;

	if (w->kind != WORKLOAD_REQUEST || !operation_is_of_application(w->ask))
		return all;
	for (size_t i = 0; i < f->pauses.len; i++)
		*GROW(all.at, all.len) = f->pauses.at[i];
	for (size_t i = 0; service && i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct span down = fault_downtime(f, a, service->id);

		if (!a->is_inner)
			is_restart = a->traits & ACTION_RESTARTS_APPLICATION;
		else if (is_restart && strcmp(a->kind, "pause") == 0 && span_ns(down))
			*GROW(all.at, all.len) = down;
	}
	spans_join(&all);
	return all;
}

/* Appends the windows of partition `p`. */
static void partition_find_windows(const struct findings *f, size_t workload, size_t p,
				   const struct workload_series *s,
				   const struct stalls *stalls, int64_t begin_ns,
				   struct windows *found)
{
	const struct workload_finding *w = &f->workloads[workload];
	int64_t late_after = f->run->header.plan.workloads[workload].late_after_ns;
	struct windows_input in = {.items = s->items + s->first[p],
				   .n_items = s->first[p + 1] - s->first[p],
				   .goods = s->goods + s->first_good[p],
				   .n_goods = s->first_good[p + 1] - s->first_good[p],
				   .begin_ns = begin_ns,
				   .end_ns = f->end_ns,
				   .late_after_ns = late_after,
				   .prompt_ns = prompt_ns(w, late_after),
				   .linger_ns = linger_ns(f, workload)};
	const struct plan *plan = &f->run->header.plan;
	const struct topic_plan *topic = plan_topic(plan,
						    plan->workloads[workload].topic);
	size_t before = found->len;

	/* A partition that was added was not out before it had a record. */
	if (topic && p >= (size_t)topic->partitions && in.n_items &&
	    operation_targets(w->operation) == TARGETS_PARTITIONS)
		in.begin_ns = ns_max(in.begin_ns, in.items[0].due_ns);
	in.has_backlog = plan->workloads[workload].starts_late &&
			 w->operation == OPERATION_CONSUME && in.n_items &&
			 in.items[0].due_ns == begin_ns;
	in.pauses = workload_pauses(f, &plan->workloads[workload]);
	windows_find(&in, found);
	free(in.pauses.at);
	if (found->len > before)
		windows_widen(found->at + before, found->len - before, stalls->at,
			      stalls->len);
	for (size_t i = before; i < found->len; i++) {
		found->at[i].operation = w->operation;
		found->at[i].workload = workload;
		found->at[i].partition = (int32_t)p;
	}
}

static void find_windows(struct findings *f, size_t workload,
			 const struct workload_series *s, const struct stalls *stalls)
{
	int64_t begin_ns = ns_max(f->begin_ns, workload_started_ns(f->run, workload));
	struct windows found = {0};

	for (size_t p = 0; p < s->n_partitions; p++)
		partition_find_windows(f, workload, p, s, stalls, begin_ns, &found);
	windows_sort(found.at, found.len);
	f->workloads[workload].windows = found.at;
	f->workloads[workload].n_windows = found.len;
}

static int64_t time_overlap_ns(int64_t a_from, int64_t a_to, int64_t b_from, int64_t b_to)
{
	int64_t from = a_from > b_from ? a_from : b_from;
	int64_t to = a_to < b_to ? a_to : b_to;

	return to > from ? to - from : 0;
}

/* The part of a window within [from, to): its length and half the width of its uncertainty. A whole one keeps its own error bar. */
static struct longest clipped(const struct window *w, int64_t from, int64_t to)
{
	int64_t most = time_overlap_ns(w->outage.from_ns, w->outage.to_ns, from, to);
	int64_t least = time_overlap_ns(w->outage.from_latest_ns,
					w->outage.to_earliest_ns, from, to);
	int64_t ns = time_overlap_ns(outage_start_ns(&w->outage),
				     outage_end_ns(&w->outage), from, to);
	bool is_whole = ns == outage_length_ns(&w->outage);

	return (struct longest){.ns = ns,
				.bar_ns = is_whole ? outage_bar_ns(&w->outage)
						   : (most - least) / 2,
				.window = w};
}

struct longest findings_longest(const struct workload_finding *w, int32_t partition,
				int64_t from_ns, int64_t to_ns)
{
	struct longest best = {0};

	for (size_t i = 0; i < w->n_windows; i++) {
		struct longest part = clipped(&w->windows[i], from_ns, to_ns);

		if (partition != ANY_PARTITION && w->windows[i].partition != partition)
			continue;
		if (part.ns > best.ns)
			best = part;
	}
	return best;
}

static void sum_windows(struct scheduled_load *d, const struct workload_finding *w,
			int64_t from_ns, int64_t to_ns)
{
	struct longest l = findings_longest(w, ANY_PARTITION, from_ns, to_ns);

	d->longest_ns = l.ns;
	d->longest_bar_ns = l.bar_ns;
	d->longest_partition = l.window ? l.window->partition : ANY_PARTITION;
	d->any_ns = spans_covered(w->any, w->n_any, (struct span){from_ns, to_ns});
	d->all_ns = spans_covered(w->all, w->n_all, (struct span){from_ns, to_ns});
}

static size_t workload_scheduled_partitions(const struct findings *f,
					    const struct workload_finding *w)
{
	const struct share *run = w->shares +
				  f->run->header.plan.n_phases * w->n_partitions;
	size_t n = 0;

	for (size_t p = 0; p < w->n_partitions; p++)
		n += run[p].due > 0;
	return n;
}

static void find_spans(const struct findings *f, struct workload_finding *w)
{
	size_t partitions = workload_scheduled_partitions(f, w);
	struct spans any, all;

	spans_of_windows(&any, w->windows, w->n_windows, 1, f->begin_ns, f->end_ns);
	spans_of_windows(&all, w->windows, w->n_windows, partitions ? partitions : 1,
			 f->begin_ns, f->end_ns);
	w->any = any.at;
	w->n_any = any.len;
	w->all = all.at;
	w->n_all = all.len;
}

static void find_end_to_end(const struct findings *f, struct workload_finding *w,
			    const struct workload_series *s)
{
	size_t n_phases = f->run->header.plan.n_phases;

	w->run.end_to_end = xcalloc(1, sizeof(struct hist));
	for (size_t i = 0; i < n_phases; i++)
		w->phases[i].end_to_end = xcalloc(1, sizeof(struct hist));
	for (size_t i = 0; i < s->n_transits; i++, spill_step()) {
		const struct transit *t = &s->transits[i];
		size_t phase = findings_phase_at(f, t->due_ns);
		/* The due times of Java's producer are estimates. */
		int64_t ns = t->received_ns > t->due_ns ? t->received_ns - t->due_ns : 0;

		if (t->due_ns >= f->begin_ns && t->due_ns < f->end_ns)
			hist_add(w->run.end_to_end, ns);
		if (phase < n_phases)
			hist_add(w->phases[phase].end_to_end, ns);
	}
}

/* When the first partition got its last row. A partition with only a warm-up has no load. */
static int64_t series_rows_end_ns(const struct workload_series *s)
{
	int64_t end_ns = INT64_MAX;

	for (size_t p = 0; p < s->n_partitions; p++) {
		const struct scheduled_record *last =
			s->first[p] < s->first[p + 1] ? &s->items[s->first[p + 1] - 1]
						      : NULL;

		if (last && !(last->flags & RECORD_WARM))
			end_ns = ns_min(end_ns, last->due_ns);
	}
	return end_ns == INT64_MAX ? INT64_MIN : end_ns;
}

/* After `drained`, each record has its row. */
static struct span workload_find_unrecorded(const struct findings *f, size_t workload,
					    const struct workload_series *s)
{
	const struct workload_plan *p = &f->run->header.plan.workloads[workload];
	int64_t from_ns;

	if (f->run->ended || run_mark_ns(f, "drained") != NEVER ||
	    (p->kind != WORKLOAD_CONSUME && p->records))
		return (struct span){0};
	from_ns = p->kind == WORKLOAD_CONSUME
			  ? run_last_event_ns(f->run) - UNFLUSHED_NS - p->late_after_ns
			  : series_rows_end_ns(s);
	from_ns = ns_max(from_ns,
			 ns_max(f->begin_ns, workload_started_ns(f->run, workload)));
	return from_ns < f->end_ns ? (struct span){from_ns, f->end_ns} : (struct span){0};
}

static void workload_analyse(struct findings *f, size_t workload, struct records *records,
			     const struct stalls *stalls)
{
	const struct plan *plan = &f->run->header.plan;
	const struct workload_plan *p = &plan->workloads[workload];
	struct measurement m = {f->begin_ns, f->end_ns, !f->run->ended};
	struct workload_finding *w = &f->workloads[workload];
	struct workload_series s;
	struct scheduled_load_input in = {.f = f, .plan = p, .series = &s};

	if (p->kind != WORKLOAD_CONSUME) {
		in.records = &records[workload];
		series_of_producer(&s, &records[workload], &m, p->late_after_ns);
	} else {
		series_of_consumer(&s, f->run, workload, records, &m);
	}
	scheduled_load_count(w, &in);
	if (p->kind == WORKLOAD_CONSUME)
		find_end_to_end(f, w, &s);
	w->never_received = s.never_received;
	w->unrecorded = workload_find_unrecorded(f, workload, &s);
	w->rates = workload_has_due_times(p) ? rates_of(f, &s, p->late_after_ns)
					     : rates_new(f);
	if (w->measurable)
		find_windows(f, workload, &s, stalls);
	find_spans(f, w);
	w->late_after_too_small = w->steady_p99_ns >= 0 &&
				  p->late_after_ns < 3 * w->steady_p99_ns;
	sum_windows(&w->run, w, f->begin_ns, f->end_ns);
	for (size_t i = 0; i < plan->n_phases; i++)
		if (f->phases[i].begun)
			sum_windows(&w->phases[i], w, f->phases[i].begin_ns,
				    f->phases[i].end_ns);
	series_release(&s);
}

void find_workloads(struct findings *f, struct records *records)
{
	const struct plan *plan = &f->run->header.plan;
	struct stalls stalls = {0};

	f->workloads = xcalloc(plan->n_workloads + 1, sizeof(*f->workloads));
	find_stalls(f, &stalls);
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *p = &plan->workloads[i];

		f->workloads[i].operation = workload_operation(p);
		f->workloads[i].topic = plan_topic_index(plan, p->topic);
		f->workloads[i].measurable = workload_measurable(p);
		workload_analyse(f, i, records, &stalls);
	}
	free(stalls.at);
}
