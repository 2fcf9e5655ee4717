/* story_signals.c - the lines of the story about what clients have reported, also if it made no outage. */
#include "runner/report/sections/story_lines.h"

#include "model/kafka/kafka_error.h"
#include "model/kafka/quota.h"
#include "runner/analyse/common/observations.h"
#include "runner/analyse/workloads/commits.h"

static void story_add_throttling(struct story *s, const struct findings *f,
				 const struct observations *seen, size_t workload)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	struct spans times = observations_spans(seen, SEEN_THROTTLING, workload);
	int64_t ns = spans_covered(times.at, times.len,
				   (struct span){f->begin_ns, f->end_ns});
	struct ids nodes = {0};

	FOR_EACH_OBSERVATION (x, seen, SEEN_THROTTLING)
		if (x->workload == workload)
			ids_add_once(&nodes, x->node);
	if (times.len && ns >= SIGNAL_BAR_NS)
		(void)story_add(s, ns_max(times.at[0].from_ns, f->begin_ns),
				MESSAGE(THROTTLED_IN_ALL, w->name, story_nodes(f, &nodes),
					message_duration(ns), workload_quota(w)));
	ids_release(&nodes);
	free(times.at);
}

/* Unless it is the reason of an outage, which has its own line. */
static void story_add_full_queue(struct story *s, const struct findings *f,
				 const struct observations *seen, size_t workload)
{
	const struct workload_finding *w = &f->workloads[workload];
	struct spans times = observations_spans(seen, SEEN_QUEUE_FULL, workload);
	int64_t ns = spans_covered(times.at, times.len,
				   (struct span){f->begin_ns, f->end_ns});
	bool is_told = false;

	for (size_t i = 0; i < w->n_windows; i++)
		is_told |= w->windows[i].why.reason == REASON_QUEUE_FULL;
	if (times.len && ns >= SIGNAL_BAR_NS && !is_told)
		(void)story_add(s, ns_max(times.at[0].from_ns, f->begin_ns),
				MESSAGE(QUEUE_FULL_IN_ALL,
					f->run->header.plan.workloads[workload].name,
					message_duration(ns)));
	free(times.at);
}

static void story_add_overdue_polls(struct story *s, const struct findings *f,
				    const struct observations *seen, size_t workload)
{
	const struct observation *last = NULL;
	size_t n = 0;

	FOR_EACH_OBSERVATION (x, seen, SEEN_POLL_OVERDUE)
		if (x->workload == workload) {
			last = x;
			n++;
		}
	if (last)
		(void)story_add(s, last->from_ns,
				MESSAGE(POLL_WAS_OVERDUE,
					f->run->header.plan.workloads[workload].name, n));
}

/* An automatic commit that fails is repeated, so it is told only if it did harm, or the scenario asks. */
static void story_add_failed_commits(struct story *s, const struct findings *f,
				     size_t workload)
{
	const struct plan *plan = &f->run->header.plan;
	const struct workload_plan *w = &plan->workloads[workload];
	struct failed_commits c = failed_commits_find(
		f, workload, (struct span){f->begin_ns, f->end_ns});
	struct message what;

	if (!c.count || !(c.has_redelivered || workload_commits_by_hand(w) ||
			  plan_expectation(plan, EXPECT_OF_COMMITS)))
		return;
	what = MESSAGE(COMMITS_FAILED, w->name, c.error.count,
		       kafka_error_name(c.error.code), error_meaning(w, c.error.code));
	if (c.count > c.error.count)
		what = MESSAGE(COMMITS_FAILED_OTHERWISE, what, c.count - c.error.count);
	story_add(s, c.first_ns,
		  c.has_redelivered ? MESSAGE(COMMITS_FAILED_SO_AGAIN, what) : what)
		->is_detail = true;
}

void story_add_signals(struct story *s, const struct findings *f)
{
	struct observations seen = {0};

	observations_find_signals(&seen, f->run);
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++) {
		story_add_throttling(s, f, &seen, i);
		story_add_full_queue(s, f, &seen, i);
		story_add_overdue_polls(s, f, &seen, i);
		story_add_failed_commits(s, f, i);
	}
	observations_release(&seen);
}
