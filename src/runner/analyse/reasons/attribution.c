/*
 * attribution.c - finds the action that caused an outage, and when its partition had a leader and an ISR without dead
 * nodes again. The shares of cluster and client follow from the reasons (outage_reasons.c).
 *
 * What must be up to serve: prerequisites.h; which nodes were up:
 * node_uptime.h.
 */
#include "base/mem.h"
#include "runner/analyse/cluster/prerequisites.h"
#include "runner/analyse/cluster/replay.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/steps.h"
#include "runner/analyse/reasons/steps.h"
#include "runner/analyse/workloads/steps.h"

/* A record is not longer on its way than this when all is well. */
#define ON_ITS_WAY_NS (100 * NS_PER_MS)

/* One window being watched. */
struct watch {
	struct window *window;
	struct prerequisites prerequisites;
	int64_t since_ns; /* cause requested */
};

struct attributions {
	struct watch *at;
	size_t len;
};

/* The outage began at the latest when the response to the first failed record was due. */
int64_t begun_by_ns(const struct findings *f, const struct window *w)
{
	const struct workload_plan *p = &f->run->header.plan.workloads[w->workload];
	int64_t prompt = prompt_ns(&f->workloads[w->workload], p->late_after_ns);

	return w->outage.from_latest_ns +
	       (prompt < ON_ITS_WAY_NS ? prompt : ON_ITS_WAY_NS);
}

/* What was done to companions only is no cause: the cluster does without them. */
static bool hits_a_node(const struct action_finding *a)
{
	for (size_t i = 0; i < a->nodes.len; i++)
		if (!is_aux_service(a->nodes.id[i]))
			return true;
	return false;
}

/* A client that an action ended or paused affects the windows of its own workload. */
static bool hits_client_of(const struct findings *f, const struct action_finding *a,
			   const struct window *w)
{
	const struct plan *plan = &f->run->header.plan;
	const struct action_plan *planned = plan_action(plan, a->phase, a->action);

	return planned && a->traits & (ACTION_STOPS_CLIENTS | ACTION_STARTS_CLIENTS) &&
	       strcmp(params_text(&planned->params, "workload", ""),
		      plan->workloads[w->workload].name) == 0;
}

/* Also an action that brings a node back can move leaders. What stays down is a matter of the outage's reasons. */
static bool action_reaches_window(const struct findings *f,
				  const struct action_finding *a, const void *window,
				  struct span *out)
{
	int64_t over_ns = a->undone_ns != NEVER      ? a->undone_ns
			  : a->effective_ns != NEVER ? a->effective_ns
						     : a->done_ns;

	*out = (struct span){a->requested_ns,
			     over_ns == NEVER ? NOT_ENDED : over_ns + SHOWS_WITHIN_NS};
	return a->action >= 0 && a->requested_ns != NEVER &&
	       (hits_a_node(a) || hits_client_of(f, a, window));
}

static void watch_window(struct attributions *s, const struct findings *f,
			 struct window *w)
{
	struct watch watch = {.window = w,
			      .prerequisites = prerequisites_of_window(f, w)};
	struct symptom symptom = {.onset = {w->outage.from_ns, begun_by_ns(f, w)},
				  .reach = action_reaches_window,
				  .subject = w};
	int cause = fault_behind(f, symptom).action;

	w->why.first_action = cause;
	w->attribution = (struct attribution){.fault_ns = NEVER,
					      .fenced_ns = NEVER,
					      .leader_ns = NEVER,
					      .cluster_share_ns = NEVER,
					      .client_share_ns = NEVER};
	w->outage.action = cause;
	if (cause < 0 || prerequisites_are_empty(&watch.prerequisites))
		return;
	w->attribution.fault_ns = f->actions[cause].first_effective_ns;
	watch.since_ns = f->actions[cause].requested_ns;
	*GROW(s->at, s->len) = watch;
}

struct attributions *attributions_new(const struct replay *r)
{
	struct findings *f = r->f;
	struct attributions *s = xcalloc(1, sizeof(*s));

	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		for (size_t k = 0; k < f->workloads[i].n_windows; k++)
			watch_window(s, f, &f->workloads[i].windows[k]);
	return s;
}

/* A second fault within the window may undo what was reached: the last time counts. */
static void holds_since(int64_t *since_ns, bool holds, int64_t now_ns)
{
	if (!holds)
		*since_ns = NEVER;
	else if (*since_ns == NEVER)
		*since_ns = now_ns;
}

static void attribution_update(struct watch *w, const struct replay *r)
{
	struct attribution *attribution = &w->window->attribution;
	const struct partition_view *p = prerequisites_partition(&w->prerequisites,
								 &r->view);
	bool fenced, leader;

	if (!p)
		return;
	fenced = p->isr.len > 0;
	for (size_t i = 0; i < p->isr.len; i++)
		fenced &= node_uptime_is_up(&r->node_uptime, &r->view, p->isr.id[i]);
	leader = p->leader >= 0 &&
		 node_uptime_is_up(&r->node_uptime, &r->view, p->leader);
	holds_since(&attribution->fenced_ns, fenced, r->now_ns);
	holds_since(&attribution->leader_ns, leader, r->now_ns);
}

void attributions_after(struct attributions *s, const struct replay *r)
{
	for (size_t i = 0; i < s->len; i++) {
		struct watch *w = &s->at[i];

		if (r->now_ns >= w->since_ns && r->now_ns <= w->window->outage.to_ns)
			attribution_update(w, r);
	}
}

void attributions_free(struct attributions *s)
{
	free(s->at);
	free(s);
}
