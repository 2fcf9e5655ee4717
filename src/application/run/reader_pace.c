#include "application/run/reader_pace.h"

#include "base/clock.h"
#include "base/mem.h"
#include "model/run/client_habits.h"

/* A group may never commit. */
#define FIRST_COMMIT_NS (45 * NS_PER_S)

/* Fewer are no backlog, and prove no speed. */
enum { PACE_RECORDS = 10 };

/* Java's consumer, known by its default id, fetches only when it is polled. Other libraries fetch in the background. */
int64_t reader_pace_polled_ns(const struct live_traffic *t, const char *group,
			      size_t members)
{
	char *java_id = xasprintf("consumer-%s-", group);
	int64_t polled_ns = INT64_MAX;
	size_t readers = 0;

	for (size_t i = 0; i < t->n_clients; i++) {
		const struct live_client *c = &t->clients[i];

		if (!text_list_has(&c->groups, group))
			continue;
		readers++;
		if (c->fetched_ns == NEVER || !c->client_id ||
		    !str_starts(c->client_id, java_id))
			polled_ns = 0;
		else if (c->fetched_ns < polled_ns)
			polled_ns = c->fetched_ns;
	}
	free(java_id);
	return readers && readers >= members ? polled_ns : 0;
}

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

static void reader_pace_add_times(struct reader_pace *p, const struct pace_sample *s)
{
	if (!s->polled_ns || s->at_ns - s->polled_ns > PACE_SAMPLES * PACE_SAMPLE_NS)
		p->away_ns = s->at_ns;
	if (s->at_ns - p->committed_ns > p->silence_ns)
		p->silence_ns = s->at_ns - p->committed_ns;
	if (s->commits != p->last.commits || !s->lag)
		p->committed_ns = s->at_ns;
}

void reader_pace_add(struct reader_pace *p, struct pace_sample s)
{
	int64_t *earlier;
	bool is_level;

	if (!p->n_samples || (s.partitions != p->last.partitions && !p->paused.at_ns))
		*p = (struct reader_pace){.first = s,
					  .last = s,
					  .level_ns = s.at_ns,
					  .away_ns = s.at_ns,
					  .committed_ns = s.at_ns};
	reader_pace_add_times(p, &s);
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
	if (p->paused.at_ns && !p->lately[0].at_ns)
		p->lately[0] = p->lately[1] = p->paused;
	if (p->paused.at_ns && s.at_ns - p->lately[1].at_ns > AUTO_COMMIT_NS) {
		p->lately[0] = p->lately[1];
		p->lately[1] = s;
	}
	p->last = s;
}

static double pace_inflow(const struct pace_sample *from, const struct pace_sample *to)
{
	return to->at_ns > from->at_ns ? (double)(to->written - from->written) /
						 ns_to_s(to->at_ns - from->at_ns)
				       : 0;
}

/* A slow reader may poll for one record at a time, or for another thread. So a commit that is due is awaited, and decides. */
static bool reader_pace_only_commits_rarely(const struct reader_pace *p)
{
	return !p->paused.at_ns && !p->busy_from.at_ns &&
	       p->last.at_ns - p->committed_ns > AUTO_COMMIT_NS + NS_PER_S &&
	       p->last.at_ns - p->away_ns > AUTO_COMMIT_NS;
}

enum pace_state reader_pace_state(const struct reader_pace *p)
{
	/* The first commit of a process that is still cold may leave a backlog. */
	int64_t patience_ns = (p->busy_from.at_ns ? 2 : 1) * AUTO_COMMIT_NS + NS_PER_S;

	if (p->keeps_up || p->last.lag < PACE_RECORDS ||
	    reader_pace_only_commits_rarely(p))
		return PACE_FINE;
	if (!p->paused.at_ns && reader_pace_is_measured(p))
		return pace_inflow(&p->busy_from, &p->busy_to) >
				       PACE_LEAST_OVERLOAD * reader_pace_per_s(p)
			       ? PACE_BEHIND
			       : PACE_FINE;
	return p->last.at_ns - p->level_ns > patience_ns ? PACE_BEHIND : PACE_UNKNOWN;
}

/* The records a second that it gets without the requests. Those that were under way at the pause soon do not count any more. */
static double reader_pace_other_per_s(const struct reader_pace *p)
{
	return p->lately[0].at_ns ? pace_inflow(&p->lately[0], &p->last) : 0;
}

/* It does not catch up even without the requests. While its pace is unknown, that is assumed if they have made no difference. */
static bool reader_pace_is_swamped(const struct reader_pace *p)
{
	const double per_s = reader_pace_per_s(p);
	const double most = per_s > 0 ? per_s : pace_inflow(&p->first, &p->paused);

	return p->last.at_ns - p->paused.at_ns > AUTO_COMMIT_NS &&
	       PACE_LEAST_OVERLOAD * reader_pace_other_per_s(p) > most;
}

bool reader_pace_is_draining(const struct reader_pace *p)
{
	return p->paused.at_ns && p->level_ns <= p->paused.at_ns &&
	       !reader_pace_is_swamped(p) &&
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
	const double per_s = reader_pace_per_s(p), other = reader_pace_other_per_s(p);
	const double inflow = pace_inflow(&p->first, &p->paused);
	const double least_spare = per_s - per_s / PACE_LEAST_OVERLOAD;

	if (!p->paused.at_ns || per_s <= 0 ||
	    (reader_pace_is_swamped(p) && other > 0.8 * inflow))
		return 0;
	return (inflow - other) /
	       (per_s - other > least_spare ? per_s - other : least_spare);
}
