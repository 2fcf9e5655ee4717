/* instrument.c - how reliable the measurement was: delays of kchaos, gaps of the observer, CPU time. */
#include "base/mem.h"
#include "runner/analyse/cluster/steps.h"

static bool measurement_overlaps(const struct findings *f, int64_t from_ns, int64_t to_ns)
{
	return to_ns >= f->begin_ns && from_ns <= f->end_ns;
}

static void observer_gap_append(struct findings *f, const struct event *ev)
{
	struct span gap = {ev->at_ns - ev->late_ns, ev->at_ns};

	if (!measurement_overlaps(f, gap.from_ns, gap.to_ns))
		return;
	*GROW(f->gaps, f->n_gaps) = gap;
	if (ev->late_ns > f->instrument.observer_gap_ns)
		f->instrument.observer_gap_ns = ev->late_ns;
}

static void note_second(struct findings *f, const struct event *ev)
{
	struct instrument_finding *m = &f->instrument;

	if (!measurement_overlaps(f, ev->at_ns, ev->at_ns))
		return;
	if (ev->late_ns > m->worst_late_ns) {
		m->worst_late_ns = ev->late_ns;
		m->worst_late_at_ns = ev->at_ns;
	}
	if (ev->rss_kib > m->peak_rss_kib)
		m->peak_rss_kib = ev->rss_kib;
}

/* Of the time between the first and the last line of the instrument within [from, to]. */
struct instrument_shares {
	double cpu;
	/* -1: unknown */
	double contended;
};

static struct instrument_shares instrument_shares_in(const struct run *run,
						     int64_t from_ns, int64_t to_ns)
{
	struct instrument_shares s = {.contended = -1};
	struct event_cursor at = {.run = run};
	struct event first = EVENT(INSTRUMENT, NEVER), ev;

	while (event_cursor_next_second(&at, &ev) && ev.at_ns <= to_ns) {
		double ns;

		if (first.at_ns == NEVER && ev.at_ns >= from_ns)
			first = ev;
		if (first.at_ns == NEVER || ev.at_ns == first.at_ns)
			continue;
		ns = (double)(ev.at_ns - first.at_ns);
		s.cpu = (double)(ev.cpu_ns - first.cpu_ns) / ns;
		s.contended = ev.contended_ns
				      ? (double)(ev.contended_ns - first.contended_ns) /
						ns
				      : -1;
	}
	return s;
}

static void find_shares(struct findings *f)
{
	struct instrument_shares whole = instrument_shares_in(f->run, f->begin_ns,
							      f->end_ns);

	f->instrument.cpu_share = whole.cpu;
	f->instrument.contended = whole.contended;
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++) {
		struct phase_finding *p = &f->phases[i];

		p->contended = p->begun ? instrument_shares_in(f->run, p->begin_ns,
							       p->end_ns)
						  .contended
					: -1;
	}
}

void find_instrument(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	struct event_cursor at = {.run = f->run};
	struct event second;

	f->observed = run_has_event(f->run, EVENT_REACH) ||
		      run_has_event(f->run, EVENT_CLAIM);
	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_GAP)
			observer_gap_append(f, ev);
		if (ev->kind == EVENT_CPU)
			*GROW(f->instrument.cpu, f->instrument.n_cpu) = ev;
	}
	while (event_cursor_next_second(&at, &second))
		note_second(f, &second);
	find_shares(f);
}
