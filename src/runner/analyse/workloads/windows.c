#include "runner/analyse/workloads/windows.h"

#include "base/mem.h"
#include "base/sort.h"
#include "base/spill.h"
#include "runner/analyse/common/errors.h"
#include "runner/analyse/workloads/steps.h"

static int64_t clamp(int64_t v, int64_t low, int64_t high)
{
	return v < low ? low : v > high ? high : v;
}

struct finder {
	const struct windows_input *in;
	struct windows *out;
	size_t before; /* windows of other partitions */
	size_t next;   /* index of the first good instant after the due time at hand */
	size_t last;   /* the good instant that ended the newest window */
};

static bool is_late(const struct finder *f, const struct scheduled_record *it)
{
	return (it->flags & RECORD_SCHEDULED) && !item_served(it, f->in->late_after_ns);
}

/* Between the newest window and the gap at hand: nothing served in time, and not for long. */
static bool same_outage(const struct finder *f, int64_t from_ns)
{
	const struct window *w = &f->out->at[f->out->len - 1];

	if (f->next == 0 || from_ns - w->outage.to_ns > f->in->late_after_ns)
		return false;
	for (size_t i = f->last; i < f->next; i++)
		if (f->in->goods[i].prompt)
			return false;
	return true;
}

static void end_at(struct finder *f, struct window *w, int64_t to_ns)
{
	w->outage.to_ns = to_ns;
	w->outage.open = f->next == f->in->n_goods;
	f->last = f->next;
}

static void start_at(struct finder *f, int64_t from_ns, int64_t to_ns,
		     const struct scheduled_record *it)
{
	struct window *w = GROW(f->out->at, f->out->len);

	w->outage.from_ns = from_ns;
	w->outage.from_latest_ns = clamp(record_offered_ns(it) + f->in->linger_ns,
					 from_ns, to_ns);
	w->unstarted = f->next == 0;
	end_at(f, w, to_ns);
}

/* The part of a gap that no pause separates from this instant. Without a later success, the gap lasts to the end. */
static struct span gap_between_pauses(const struct finder *f, struct span gap,
				      int64_t at_ns)
{
	for (size_t i = 0; i < f->in->pauses.len; i++) {
		const struct span pause = f->in->pauses.at[i];

		if (pause.to_ns <= at_ns)
			gap.from_ns = ns_max(gap.from_ns, pause.to_ns);
		else if (pause.from_ns <= at_ns)
			return (struct span){};
		else if (f->next < f->in->n_goods)
			gap.to_ns = ns_min(gap.to_ns, pause.from_ns);
	}
	return gap;
}

/* One late record: is the gap between good instants around its due time a window? */
static void windows_add_late_record(struct finder *f, const struct scheduled_record *it)
{
	const struct windows_input *in = f->in;
	struct span gap;

	for (; f->next < in->n_goods && in->goods[f->next].at_ns <= it->due_ns; f->next++)
		spill_step();
	gap.from_ns = f->next ? ns_max(in->goods[f->next - 1].at_ns, in->begin_ns)
			      : in->begin_ns;
	gap.to_ns = f->next < in->n_goods ? in->goods[f->next].at_ns : in->end_ns;
	gap = gap_between_pauses(f, gap, it->due_ns);
	if (span_ns(gap) <= in->late_after_ns)
		return; /* a slow record among promptly served ones */
	if (f->out->len > f->before) {
		struct window *w = &f->out->at[f->out->len - 1];

		if (gap.from_ns < w->outage.to_ns)
			return; /* the same gap */
		if (same_outage(f, gap.from_ns)) {
			end_at(f, w, gap.to_ns);
			return;
		}
	}
	start_at(f, gap.from_ns, gap.to_ns, it);
}

static bool answered_promptly(const struct windows_input *in,
			      const struct scheduled_record *it)
{
	return it->outcome == OUTCOME_ACKED &&
	       it->done_ns - record_offered_ns(it) <= in->prompt_ns;
}

/* The last moment known to be bad: when the last record not answered promptly was sent. */
static int64_t last_bad(const struct windows_input *in, const struct window *w,
			size_t first, size_t end)
{
	for (size_t i = end; i-- > first;) {
		const struct scheduled_record *it = &in->items[i];

		if ((it->flags & RECORD_SCHEDULED) && !answered_promptly(in, it))
			return clamp(it->sent_ns, w->outage.from_latest_ns,
				     w->outage.to_ns);
	}
	return w->outage.from_latest_ns;
}

/* A response, even a late one or an error, shows the state at its time. A timeout shows only that of the request's. */
static int64_t window_hidden_ns(const struct windows_input *in, const struct window *w,
				size_t first, size_t end)
{
	bool has_unsent = false;

	for (size_t i = end; !w->outage.open && i-- > first;) {
		const struct scheduled_record *it = &in->items[i];

		if (it->error == REQUEST_NEVER_SENT)
			has_unsent = true;
		else if (!answered_promptly(in, it))
			return has_unsent && it->outcome == OUTCOME_UNKNOWN
				       ? span_ns((struct span){it->sent_ns,
							       w->outage.to_earliest_ns})
				       : 0;
	}
	return 0;
}

/* What was due in the window. */
static void window_count_records(const struct windows_input *in, struct window *w)
{
	size_t first = items_from(in->items, in->n_items, w->outage.from_ns);
	size_t end = items_from(in->items, in->n_items, w->outage.to_ns);
	struct error_count errors = {0};

	for (size_t i = first; i < end; i++, spill_step()) {
		const struct scheduled_record *it = &in->items[i];

		if (!(it->flags & RECORD_SCHEDULED))
			continue;
		w->records++;
		w->unserved += it->outcome != OUTCOME_ACKED;
		errors_add(&errors, it->error, 1);
	}
	w->other_errors = errors_top(&errors, w->errors);
	w->outage.to_earliest_ns = w->unstarted && in->has_backlog
					   ? w->outage.to_ns
					   : last_bad(in, w, first, end);
	w->hidden_ns = window_hidden_ns(in, w, first, end);
}

void windows_find(const struct windows_input *in, struct windows *out)
{
	struct finder f = {.in = in, .out = out, .before = out->len};

	for (size_t i = 0; i < in->n_items; i++, spill_step())
		if (is_late(&f, &in->items[i]))
			windows_add_late_record(&f, &in->items[i]);
	for (size_t i = f.before; i < out->len; i++)
		window_count_records(in, &out->at[i]);
}

/* The worst stall that an instant falls into or next to; 0: none. */
static int64_t stalled_at(const struct stall *s, size_t n, int64_t at_ns)
{
	int64_t worst = 0;

	for (size_t i = 0; i < n; i++)
		if (at_ns >= s[i].from_ns - s[i].late_ns &&
		    at_ns <= s[i].to_ns + s[i].late_ns && s[i].late_ns > worst)
			worst = s[i].late_ns;
	return worst;
}

/*
 * An answer seen late by a stall came earlier than recorded, and a record was sent later than
 * recorded: both edges of the start's bar and the inner one of the end's move.
 */
static void window_widen_edges(struct window *w, int64_t floor_ns, int64_t start_late,
			       int64_t end_late)
{
	int64_t middle;

	w->widened = true;
	if (!w->unstarted && w->outage.from_ns > floor_ns)
		w->outage.from_ns = clamp(w->outage.from_ns - start_late, floor_ns,
					  w->outage.from_ns);
	w->outage.from_latest_ns = clamp(w->outage.from_latest_ns + start_late,
					 w->outage.from_ns, w->outage.to_ns);
	if (!w->outage.open)
		w->outage.to_earliest_ns = clamp(w->outage.to_earliest_ns - end_late,
						 w->outage.from_ns, w->outage.to_ns);
	if (w->outage.from_latest_ns <= w->outage.to_earliest_ns)
		return;
	middle = w->outage.to_earliest_ns +
		 (w->outage.from_latest_ns - w->outage.to_earliest_ns) / 2;
	w->outage.from_latest_ns = middle;
	w->outage.to_earliest_ns = middle;
}

void windows_widen(struct window *w, size_t n, const struct stall *stalls,
		   size_t n_stalls)
{
	for (size_t i = 0; i < n; i++) {
		int64_t floor = i ? w[i - 1].outage.to_ns : INT64_MIN;
		int64_t start = stalled_at(stalls, n_stalls, w[i].outage.from_ns);
		int64_t end = stalled_at(stalls, n_stalls, w[i].outage.to_ns);

		if (start || end)
			window_widen_edges(&w[i], floor, start,
					   w[i].outage.open ? 0 : end);
	}
}

static int by_start(const void *a, const void *b)
{
	const struct window *x = a, *y = b;

	if (x->outage.from_ns != y->outage.from_ns)
		return x->outage.from_ns < y->outage.from_ns ? -1 : 1;
	return (x->partition > y->partition) - (x->partition < y->partition);
}

void windows_sort(struct window *w, size_t n)
{
	sort_nearly(w, n, sizeof(*w), by_start);
}
