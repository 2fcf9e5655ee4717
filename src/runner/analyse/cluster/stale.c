/*
 * stale.c - finds stale controllers: those that considered themselves active after another one had taken over.
 *
 * A controller claims to be active in an epoch. When another one claims a higher epoch, the first is stale
 * until it reports otherwise or its process ends. (A frozen controller cannot update its state, and one that
 * is cut off does not learn of the new one.) Only its own claim counts, not the leader that it names: a
 * controller that has resigned, as every former leader has after a restart, still names itself for its epoch.
 * A fault that cuts it off from clients also hides it from kchaos. From then on its state is unknown, unless it repeats its claim.
 */
#include "base/mem.h"
#include "model/plan/action.h"
#include "runner/analyse/cluster/replay.h"

/* After each election, one node is queried a moment before the other. */
#define ASKED_APART_NS (250 * NS_PER_MS)

struct holder {
	bool claims;
	int32_t epoch;      /* in which it does */
	int64_t claimed_ns; /* the last time */
	bool was_silent;    /* since then */
	bool is_stale;
	struct stale_controller now; /* while it is */
};

struct stales {
	struct holder *nodes;  /* as the view's */
	int32_t leader, epoch; /* of the highest claim; -1: none yet */
};

struct stales *stales_new(const struct replay *r)
{
	struct stales *s = xcalloc(1, sizeof(*s));

	s->nodes = xcalloc(r->view.len + 1, sizeof(*s->nodes));
	s->leader = s->epoch = -1;
	return s;
}

static void on_claim(struct stales *s, struct holder *h, const struct event *ev)
{
	h->claims = ev->up;
	if (!ev->up)
		return;
	h->epoch = ev->epoch;
	h->claimed_ns = ev->at_ns;
	h->was_silent = false;
	h->now.said_so = true;
	if (ev->epoch > s->epoch) {
		s->epoch = ev->epoch;
		s->leader = ev->node;
	}
}

/* A timeout may mean a frozen or disconnected node. A refused connection means that it is stopping or has
 * stopped. */
static bool event_ends_controller(const struct event *ev)
{
	if (ev->kind == EVENT_ENGINE)
		return ev->name &&
		       (strcmp(ev->name, "die") == 0 || strcmp(ev->name, "destroy") == 0);
	return ev->kind == EVENT_REACH && ev->side == SIDE_CONTROLLER && !ev->up &&
	       !event_is_timeout(ev);
}

static void stale_controllers_apply_event(struct stales *s, struct holder *h,
					  const struct event *ev)
{
	if (ev->kind == EVENT_CLAIM)
		on_claim(s, h, ev);
	else if (event_ends_controller(ev))
		h->claims = false;
	else if (ev->side == SIDE_CONTROLLER && event_is_timeout(ev))
		h->was_silent = true;
}

static bool fault_hides_node(const struct action_finding *a, int32_t node)
{
	return a->is_fault && ids_has(&a->nodes, node) &&
	       (a->traits & ACTION_LOSES_RESPONSES ||
		(a->traits & ACTION_CUTS_LINKS && a->effect.flags & EFFECT_ON_CLIENTS));
}

/* From when a fault kept kchaos from seeing that the claim has ended; at the latest `to_ns`. */
static int64_t holder_hidden_ns(const struct findings *f, const struct holder *h,
				int64_t to_ns)
{
	for (size_t i = 0; h->was_silent && i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (fault_hides_node(a, h->now.node) &&
		    a->in_effect.to_ns > h->claimed_ns)
			to_ns = ns_min(to_ns,
				       ns_max(a->in_effect.from_ns, h->claimed_ns));
	}
	return to_ns;
}

static void stale_controller_finish(struct findings *f, struct holder *h, int64_t now_ns)
{
	struct stale_controller span = h->now;
	int64_t hidden_ns;

	h->is_stale = false;
	span.to_ns = now_ns < f->end_ns ? now_ns : f->end_ns;
	if (span.from_ns < f->begin_ns)
		span.from_ns = f->begin_ns;
	hidden_ns = holder_hidden_ns(f, h, span.to_ns);
	if (hidden_ns < span.to_ns)
		*GROW(f->hidden_controllers, f->n_hidden_controllers) = span;
	span.to_ns = hidden_ns;
	if (span.to_ns - span.from_ns > ASKED_APART_NS)
		*GROW(f->stale_controllers, f->n_stale_controllers) = span;
}

static void stale_controllers_update(struct stales *s, const struct replay *r)
{
	for (size_t i = 0; i < r->view.len; i++) {
		struct holder *h = &s->nodes[i];
		bool is_stale = h->claims && h->epoch < s->epoch;

		if (h->is_stale && !is_stale)
			stale_controller_finish(r->f, h, r->now_ns);
		else if (!h->is_stale && is_stale)
			h->now = (struct stale_controller){.from_ns = r->now_ns,
							   .node = r->view.nodes[i].id,
							   .epoch = h->epoch,
							   .by = s->leader,
							   .by_epoch = s->epoch};
		h->is_stale = is_stale;
	}
}

void stales_after(struct stales *s, const struct replay *r)
{
	for (size_t k = 0; k < r->n_events; k++)
		for (size_t i = 0; i < r->view.len; i++)
			if (r->view.nodes[i].id == r->events[k].node)
				stale_controllers_apply_event(s, &s->nodes[i],
							      &r->events[k]);
	stale_controllers_update(s, r);
}

void stales_finish(struct stales *s, const struct replay *r)
{
	for (size_t i = 0; i < r->view.len; i++)
		if (s->nodes[i].is_stale)
			stale_controller_finish(r->f, &s->nodes[i], r->f->end_ns);
	free(s->nodes);
	free(s);
}

int64_t stale_longest_ns(const struct stale_controller *all, size_t n, int64_t from_ns,
			 int64_t to_ns, const struct stale_controller **out)
{
	int64_t longest = 0;

	*out = NULL;
	for (size_t i = 0; i < n; i++) {
		const struct stale_controller *s = &all[i];
		int64_t from = s->from_ns > from_ns ? s->from_ns : from_ns;
		int64_t to = s->to_ns < to_ns ? s->to_ns : to_ns;

		if (to - from <= longest)
			continue;
		longest = to - from;
		*out = s;
	}
	return longest;
}
