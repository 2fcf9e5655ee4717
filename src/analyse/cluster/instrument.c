/* instrument.c - how reliable the measurement was: delays of kchaos, gaps of the observer, CPU time. */
#include "analyse/cluster/steps.h"
#include "base/mem.h"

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

/* The first and the last line of the instrument within [from, to]; NULL: none. */
struct instrument_interval {
	const struct event *first, *last;
};

static struct instrument_interval instrument_interval_find(const struct timeline *t,
							   int64_t from_ns, int64_t to_ns)
{
	struct instrument_interval s = {0};

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind != EVENT_INSTRUMENT || ev->at_ns < from_ns ||
		    ev->at_ns > to_ns)
			continue;
		s.first = s.first ? s.first : ev;
		s.last = ev;
	}
	return s;
}

static bool is_empty(struct instrument_interval s)
{
	return !s.first || s.last->at_ns <= s.first->at_ns;
}

static double cpu_share(struct instrument_interval s)
{
	return is_empty(s) ? 0
			   : (double)(s.last->cpu_ns - s.first->cpu_ns) /
				     (double)(s.last->at_ns - s.first->at_ns);
}

static double cpu_pressure_share(struct instrument_interval s)
{
	return is_empty(s) || !s.last->contended_ns
		       ? -1
		       : (double)(s.last->contended_ns - s.first->contended_ns) /
				 (double)(s.last->at_ns - s.first->at_ns);
}

static void find_shares(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	struct instrument_interval whole = instrument_interval_find(t, f->begin_ns,
								    f->end_ns);

	f->instrument.cpu_share = cpu_share(whole);
	f->instrument.contended = cpu_pressure_share(whole);
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++) {
		struct phase_finding *p = &f->phases[i];

		p->contended = p->begun ? cpu_pressure_share(instrument_interval_find(
						  t, p->begin_ns, p->end_ns))
					: -1;
	}
}

void find_instrument(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_GAP)
			observer_gap_append(f, ev);
		if (ev->kind == EVENT_REACH || ev->kind == EVENT_CLAIM)
			f->observed = true;
		if (ev->kind == EVENT_INSTRUMENT)
			note_second(f, ev);
		if (ev->kind == EVENT_CPU)
			*GROW(f->instrument.cpu, f->instrument.n_cpu) = ev;
	}
	find_shares(f);
}
