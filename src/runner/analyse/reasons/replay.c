#include "runner/analyse/cluster/replay.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/common/partition_history.h"
#include "runner/analyse/reasons/steps.h"

/* Has the metadata in use changed since the last instant? With thirty brokers the metadata offset changes 60 times a second, so a thousand partitions must not be compared each time. */
static bool replay_partitions_changed(struct replay *r)
{
	struct shown was = r->shown;

	r->shown = (struct shown){.by = view_reference_broker(&r->view),
				  .stale = view_freshest(&r->view) < 0};
	if (r->shown.by)
		r->shown.changes = r->shown.by->partitions.changes;
	return was.by != r->shown.by || was.changes != r->shown.changes ||
	       was.stale != r->shown.stale;
}

/* Did anything happen in this instant that can change leader, ISR, registration or the state of a node? */
static bool cluster_changed(const struct replay *r)
{
	for (size_t i = 0; i < r->n_events; i++) {
		enum event_kind k = r->events[i].kind;

		if (k == EVENT_PARTITION || k == EVENT_REACH || k == EVENT_ENGINE ||
		    k == EVENT_HOST || k == EVENT_ACTION || k == EVENT_REGISTERED)
			return true;
	}
	return false;
}

/* The state of the cluster when a phase began or ended. */
static void note_boundaries(const struct replay *r)
{
	for (size_t i = 0; i < r->n_events; i++) {
		const struct event *ev = &r->events[i];
		struct phase_finding *p;

		if (ev->kind != EVENT_PHASE || ev->phase < 0 ||
		    ev->phase >= (int)r->f->run->header.plan.n_phases)
			continue;
		p = &r->f->phases[ev->phase];
		*(ev->up ? &p->isr_begin : &p->isr_end) = view_isr(&r->view, NULL);
	}
}

/* True if the partitions assigned to consumers may have changed. */
static bool replay_apply_events(struct replay *r)
{
	bool may_differ = false;

	for (size_t k = 0; k < r->n_events; k++) {
		view_apply(&r->view, &r->events[k]);
		assigned_apply(&r->assigned, &r->f->run->header.plan, &r->events[k]);
		may_differ |= r->events[k].kind == EVENT_WORKLOAD;
	}
	return may_differ;
}

static bool bootstrap_is_down(const struct replay *r, const struct workload_plan *w)
{
	for (size_t i = 0; i < w->bootstrap_nodes.len; i++)
		if (!node_uptime_seen_down(&r->node_uptime, w->bootstrap_nodes.id[i]))
			return false;
	return w->bootstrap_nodes.len > 0;
}

/* Does the workload have no client now but a new one? A running one knows all brokers. */
static bool client_is_new(const struct replay *r, const struct workload_plan *w)
{
	for (size_t k = 0; w->members <= 1 && k < r->n_events; k++) {
		const struct event *ev = &r->events[k];

		if (ev->kind == EVENT_WORKLOAD && ev->name && ev->text &&
		    strcmp(ev->name, w->name) == 0 &&
		    (fact_id(&ev->fact) == FACT_RESTARTED ||
		     (w->starts_late && fact_starts_client(&ev->fact))))
			return true;
	}
	return workload_operation(w) == OPERATION_NEW_CLIENT;
}

static void observe_bootstrap(struct replay *r, size_t workload)
{
	const struct workload_plan *w = &r->f->run->header.plan.workloads[workload];
	struct observation_list *seen = &r->seen.of[SEEN_BOOTSTRAP_DOWN];
	bool is_down = bootstrap_is_down(r, w);

	for (size_t i = 0; i < seen->len; i++) {
		if (seen->at[i].workload != workload || seen->at[i].to_ns != NOT_ENDED)
			continue;
		if (!is_down)
			seen->at[i].to_ns = r->now_ns;
		return;
	}
	if (is_down && client_is_new(r, w))
		observations_add(&r->seen, SEEN_BOOTSTRAP_DOWN, r->now_ns, NOT_ENDED)
			->workload = workload;
}

/* A phase that was cut off has the state after the last event as its end. */
static void note_cut_off(const struct replay *r)
{
	for (size_t i = 0; i < r->f->run->header.plan.n_phases; i++) {
		struct phase_finding *p = &r->f->phases[i];

		if (!p->begun || p->ended)
			continue;
		p->isr_end = view_isr(&r->view, NULL);
	}
}

void find_cluster(struct findings *f, const struct records *records)
{
	struct event_cursor at = {.run = f->run};
	struct replay r = {.f = f, .records = records, .now_ns = NEVER, .last_ns = NEVER};
	struct controllers *c = controllers_new();
	struct outage_watch *partitions = outage_watch_new(&r);
	struct change_watch *changes;
	struct stales *stale;
	struct leaders *leaders;
	struct node_states *states;
	struct attributions *s;
	struct outage_reasons *why;
	bool moved, news, changed;

	view_init(&r.view, &f->run->header.topology);
	node_uptime_init(&r.node_uptime, &r.view);
	topics_init(f);
	changes = change_watch_new(&r);
	observations_find(&r.seen, f, records);
	s = attributions_new(&r);
	why = outage_reasons_new(&r);
	stale = stales_new(&r);
	leaders = leaders_new(&r);
	states = node_states_new(&r);
	while (event_cursor_next_instant(&at)) {
		r.events = at.instant.at;
		r.n_events = at.instant.len;
		r.last_ns = r.now_ns;
		r.now_ns = r.events->at_ns;
		controllers_before(c, &r);
		outage_reasons_before(why, &r);
		moved = replay_apply_events(&r);
		stales_after(stale, &r);
		change_watch_after(changes, &r);
		note_boundaries(&r);
		news = replay_partitions_changed(&r);
		changed = news || cluster_changed(&r) || moved;
		if (changed)
			node_uptime_update(&r.node_uptime, &r);
		observe_quorum(&r);
		controllers_after(c, &r);
		outage_watch_after(partitions, &r, changed, news);
		if (!changed)
			continue;
		for (size_t w = 0; w < f->run->header.plan.n_workloads; w++)
			observe_bootstrap(&r, w);
		node_states_after(states, &r);
		if (news) {
			topics_after(&r);
			leaders_after(leaders, &r);
			partition_histories_update(f, &r.view, r.now_ns);
		}
		attributions_after(s, &r);
		outage_reasons_after(why, &r);
	}
	r.n_events = 0;
	note_cut_off(&r);
	change_watch_finish(changes);
	controllers_finish(c, &r);
	stales_finish(stale, &r);
	attributions_free(s);
	leaders_finish(leaders);
	node_states_finish(states);
	outage_watch_finish(partitions);
	outage_reasons_finish(why, &r);
	node_uptime_release(&r.node_uptime);
	observations_release(&r.seen);
	assigned_release(&r.assigned);
	view_release(&r.view);
}
