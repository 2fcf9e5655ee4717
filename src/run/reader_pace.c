#include "run/reader_pace.h"

#include "base/clock.h"
#include "model/run/client_habits.h"

/* A group may never commit. */
#define FIRST_COMMIT_NS (45 * NS_PER_S)

/* Fewer are no backlog, and prove no speed. */
enum { PACE_RECORDS = 10 };

static int64_t pace_done(const struct pace_sample *s)
{
	return s->written - s->lag;
}

static bool reader_pace_is_measured(const struct reader_pace *p)
{
	return p->busy_from.at_ns &&
	       p->busy_to.at_ns - p->busy_from.at_ns >= AUTO_COMMIT_NS - NS_PER_S;
}

/* Before the commit that ends a backlog, the group may have been idle. So it counts only for want of another. */
static void reader_pace_add_commit(struct reader_pace *p, const struct pace_sample *s,
				   bool is_level)
{
	p->keeps_up = is_level && pace_done(s) - pace_done(&p->first) >= PACE_RECORDS;
	if (!is_level && !p->busy_from.at_ns)
		p->busy_from = *s;
	if (!is_level || (p->level_ns <= p->paused.at_ns && !reader_pace_is_measured(p)))
		p->busy_to = *s;
}

void reader_pace_add(struct reader_pace *p, struct pace_sample s)
{
	int64_t *earlier;
	bool is_level;

	if (!p->n_samples || (s.partitions != p->last.partitions && !p->paused.at_ns))
		*p = (struct reader_pace){.first = s, .last = s, .level_ns = s.at_ns};
	earlier = &p->written[p->n_samples % PACE_SAMPLES];
	is_level = pace_done(&s) >=
		   (p->n_samples < PACE_SAMPLES ? p->first.written : *earlier);
	*earlier = s.written;
	p->n_samples++;
	if (s.commits != p->last.commits)
		reader_pace_add_commit(p, &s, is_level);
	if (is_level)
		p->level_ns = s.at_ns;
	if (is_level && !p->paused.at_ns)
		p->busy_from.at_ns = 0;
	p->last = s;
}

static double pace_inflow(const struct pace_sample *from, const struct pace_sample *to)
{
	return to->at_ns > from->at_ns ? (double)(to->written - from->written) /
						 ns_to_s(to->at_ns - from->at_ns)
				       : 0;
}

enum pace_state reader_pace_state(const struct reader_pace *p)
{
	/* The first commit of a process that is still cold may leave a backlog. */
	int64_t patience_ns = (p->busy_from.at_ns ? 2 : 1) * AUTO_COMMIT_NS + NS_PER_S;

	if (p->keeps_up || p->last.lag < PACE_RECORDS)
		return PACE_FINE;
	if (!p->paused.at_ns && reader_pace_is_measured(p))
		return pace_inflow(&p->busy_from, &p->busy_to) >
				       PACE_LEAST_OVERLOAD * reader_pace_per_s(p)
			       ? PACE_BEHIND
			       : PACE_FINE;
	return p->last.at_ns - p->level_ns > patience_ns ? PACE_BEHIND : PACE_UNKNOWN;
}

static bool reader_pace_has_other_source(const struct reader_pace *p)
{
	return p->last.at_ns - p->paused.at_ns > AUTO_COMMIT_NS &&
	       pace_inflow(&p->paused, &p->last) >
		       0.8 * pace_inflow(&p->first, &p->paused);
}

bool reader_pace_is_draining(const struct reader_pace *p)
{
	return p->paused.at_ns && p->level_ns <= p->paused.at_ns &&
	       !reader_pace_has_other_source(p) &&
	       (p->last.commits || p->last.at_ns - p->paused.at_ns < FIRST_COMMIT_NS);
}

double reader_pace_per_s(const struct reader_pace *p)
{
	if (!p->busy_from.at_ns || p->busy_to.at_ns <= p->busy_from.at_ns)
		return 0;
	return (double)(pace_done(&p->busy_to) - pace_done(&p->busy_from)) /
	       ns_to_s(p->busy_to.at_ns - p->busy_from.at_ns);
}

double reader_pace_overload(const struct reader_pace *p)
{
	double per_s = reader_pace_per_s(p);

	if (!p->paused.at_ns || per_s <= 0 || reader_pace_has_other_source(p))
		return 0;
	return pace_inflow(&p->first, &p->paused) / per_s;
}
