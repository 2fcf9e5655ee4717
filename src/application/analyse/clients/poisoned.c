#include "application/analyse/clients/poisoned.h"

#include "model/run/client_habits.h"

/* The most uncommitted records of a reader that keeps up. */
enum { RECORDS_IN_HAND = 10 };

/* Its lag right after its last commits before an instant. */
static int64_t group_backlog_at(const struct watch_finding *g, int64_t at_ns)
{
	int64_t least = 0;

	for (size_t i = 0; i < g->n_lags && g->lags[i].at_ns <= at_ns; i++)
		if (g->lags[i].at_ns <= at_ns - AUTO_COMMIT_NS - LAG_SAMPLE_NS ||
		    g->lags[i].records < least)
			least = g->lags[i].records;
	return least;
}

/* One that kept up until its last commit may have fetched the record together with earlier ones. */
static bool group_may_have_met_poison(const struct watch_finding *g)
{
	return g->has_reached_poison ||
	       group_backlog_at(g, g->moved_ns) < RECORDS_IN_HAND;
}

bool group_stops_at_poison(const struct findings *f, const struct watch_finding *g)
{
	int64_t poison_ns = findings_poison_ns(f);

	return poison_ns != NEVER && g->is_group && g->end_lag > 0 &&
	       group_may_have_met_poison(g) &&
	       (!g->unended ||
		g->unended->from_latest_ns > poison_ns - stall_threshold_ns(g));
}

int64_t poison_horizon_ns(const struct findings *f, int64_t request_every_ns,
			  int64_t saved_ns)
{
	int64_t poison_ns = findings_poison_ns(f), backlog = 0;
	const struct span *paused = findings_pause_at(f, poison_ns);
	bool is_reader_gone = saved_ns != INT64_MAX;

	if (poison_ns == NEVER)
		return INT64_MAX;
	for (size_t i = 0; i < f->n_exits; i++)
		is_reader_gone |= f->exits[i].at_ns >= poison_ns;
	for (size_t i = 0; i < f->n_watches; i++)
		if (group_stops_at_poison(f, &f->watches[i])) {
			is_reader_gone = true;
			backlog = ns_max(backlog,
					 group_backlog_at(&f->watches[i], poison_ns));
		}
	backlog = ns_min(backlog, (f->end_ns - f->begin_ns) / request_every_ns);
	if (!is_reader_gone)
		return INT64_MAX;
	if (paused && !backlog)
		return paused->from_ns;
	return ns_min(paused ? paused->from_ns : poison_ns, saved_ns) - ID_IN_HAND_NS -
	       backlog * request_every_ns;
}
