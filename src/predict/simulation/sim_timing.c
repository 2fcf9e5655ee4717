/* sim_timing.c - when things happen in a simulation: random delays, intervals, and events to come. */
#include "base/mem.h"
#include "predict/simulation/simulation.h"

/* From 0 to 1. */
static double sim_random(struct simulation *s)
{
	return (double)(rng_next(&s->rng) >> 11) / (double)(UINT64_C(1) << 53);
}

int64_t sim_between(struct simulation *s, int64_t least_ns, int64_t most_ns)
{
	return most_ns <= least_ns ? least_ns
				   : least_ns + (int64_t)((double)(most_ns - least_ns) *
							  sim_random(s));
}

bool sim_chance(struct simulation *s, double probability)
{
	return sim_random(s) < probability;
}

int64_t sim_mostly_short(struct simulation *s, int64_t least_ns, int64_t most_ns)
{
	double u = sim_random(s);

	return least_ns + (int64_t)((double)(most_ns - least_ns) * u * u * u);
}

int64_t sim_delay(struct simulation *s, enum rule_id id)
{
	struct delay d = rule_delay(id, s->settings);

	return sim_between(s, d.least_ns, d.most_ns);
}

int64_t sim_short_delay(struct simulation *s, enum rule_id id)
{
	struct delay d = rule_delay(id, s->settings);

	return sim_mostly_short(s, d.least_ns, d.most_ns);
}

bool sim_ticked(const struct simulation *s, int64_t offset_ns, int64_t interval_ns)
{
	int64_t now = s->now_ns + offset_ns;

	return interval_ns <= 0 || now / interval_ns != (now - s->step_ns) / interval_ns;
}

struct sim_event *sim_at(struct simulation *s, int64_t at_ns, enum sim_event_kind kind,
			 int what)
{
	struct sim_event *e = GROW(s->events, s->n_events);

	*e = (struct sim_event){.at_ns = at_ns, .kind = kind, .what = what};
	return e;
}

void sim_cancel(struct simulation *s, enum sim_event_kind kind, int what)
{
	for (size_t i = s->n_events; i-- > 0;)
		if (s->events[i].kind == kind && s->events[i].what == what)
			s->events[i] = s->events[--s->n_events];
}
