#include "runner/analyse/cluster/node_uptime.h"

#include "base/mem.h"
#include "model/plan/action.h"
#include "runner/analyse/cluster/replay.h"

void node_uptime_init(struct node_uptime *a, const struct view *v)
{
	*a = (struct node_uptime){.nodes = xcalloc(v->len + 1, sizeof(*a->nodes)),
				  .n_nodes = v->len};
	for (size_t i = 0; i < v->len; i++)
		a->nodes[i].node = v->nodes[i].id;
}

void node_uptime_release(struct node_uptime *a)
{
	free(a->nodes);
	free(a->downtimes);
	*a = (struct node_uptime){0};
}

/* A combined node serves clients as a broker; a dedicated controller has but one side. */
static bool answers(const struct node_view *n)
{
	return n->answers[n->roles & ROLE_BROKER ? SIDE_BROKER : SIDE_CONTROLLER];
}

/* A node that is cut off from clients does not respond to the observer either, because that is a client. */
static bool looks_up(const struct liveness *l, const struct node_view *n)
{
	return (l->cut_off || answers(n)) && n->process != PROCESS_EXITED &&
	       n->process != PROCESS_PAUSED;
}

/* An action on the whole cluster ("heal") names its nodes at its end. */
static bool ends_a_hit(const struct event *ev)
{
	return ev->step == STEP_FAILED || ev->step == STEP_UNDONE ||
	       (ev->step == STEP_EFFECTIVE && ev->node == NO_NODE);
}

static bool action_cuts_off_clients(const struct action_plan *a)
{
	return action_traits(a->kind) & ACTION_CUTS_LINKS &&
	       strcmp(params_text(&a->params, "from", ""), "clients") == 0;
}

/* The plan has the nodes of a partition. Inner actions of a repetition or a storm have only their kind. */
static bool cuts_off_clients(const struct plan *plan, const struct event *ev)
{
	unsigned traits = action_traits(ev->name);
	const struct phase_plan *p;

	if (traits & ACTION_LOSES_RESPONSES)
		return true;
	if (!(traits & ACTION_CUTS_LINKS) || ev->phase < 0 ||
	    ev->phase >= (int)plan->n_phases || ev->action < 0)
		return false;
	p = &plan->phases[ev->phase];
	if (ev->action < (int)p->n_actions)
		return action_cuts_off_clients(&p->actions[ev->action]);
	for (size_t i = 0; i < p->n_actions; i++)
		for (size_t k = 0; k < p->actions[i].n_inner; k++)
			if (action_cuts_off_clients(&p->actions[i].inner[k]))
				return true;
	return false;
}

static struct downtime *current_downtime(const struct node_uptime *a,
					 const struct liveness *l)
{
	return l->downtime ? &a->downtimes[l->downtime - 1] : NULL;
}

static void begin_absence(struct node_uptime *a, struct liveness *l, int64_t at_ns,
			  const char *by)
{
	bool is_sudden = action_traits(by) & ACTION_IS_SUDDEN;

	if (l->downtime)
		current_downtime(a, l)->to_ns = at_ns;
	*GROW(a->downtimes,
	      a->len) = (struct downtime){.node = l->node,
					  .from_ns = at_ns,
					  .to_ns = NEVER,
					  .by = by,
					  .seen_ns = is_sudden ? at_ns : NEVER,
					  .is_sudden = is_sudden};
	l->downtime = a->len;
}

/* A node that was seen down stays so because of what took it down, unless it is starting and is taken down again. */
static void hit_node(struct node_uptime *a, struct liveness *l, const struct node_view *n,
		     const struct event *ev)
{
	const struct downtime *x = current_downtime(a, l);
	enum action_effect effect = action_effect(ev->name);
	bool is_over = ends_a_hit(ev);

	if ((ev->step != STEP_REQUESTED && !is_over) ||
	    (ev->name && effect == ACTION_LEAVES_UP))
		return;
	l->hit = !is_over && effect == ACTION_TAKES_DOWN &&
		 (!x || x->seen_ns == NEVER ||
		  (n->process == PROCESS_RUNNING &&
		   (action_traits(ev->name) & ACTION_IS_SUDDEN)));
	l->seen_down = false;
	if (l->hit)
		begin_absence(a, l, ev->at_ns, ev->name);
}

static void cut_off_node(struct liveness *l, const struct event *ev)
{
	if (ev->step == STEP_REQUESTED)
		l->cut_off = true;
	l->healed = ends_a_hit(ev);
}

static void hit_nodes(struct node_uptime *a, const struct replay *r,
		      const struct event *ev)
{
	bool cut_off = cuts_off_clients(&r->f->run->header.plan, ev);

	for (size_t i = 0; i < r->view.len; i++) {
		if (!ids_has(&ev->ids, r->view.nodes[i].id))
			continue;
		if (cut_off)
			cut_off_node(&a->nodes[i], ev);
		else
			hit_node(a, &a->nodes[i], &r->view.nodes[i], ev);
		if (a->nodes[i].cut_off && action_traits(ev->name) & ACTION_REVERTS_ALL)
			a->nodes[i].healed = true;
	}
}

/* A timeout may be a matter of the network or of a busy machine. */
static bool refuses_connections(const struct replay *r, const struct node_view *n)
{
	for (size_t i = 0; i < r->n_events; i++) {
		const struct event *ev = &r->events[i];

		if (ev->kind == EVENT_REACH && ev->node == n->id && !ev->up &&
		    !n->answers[ev->side] && !event_is_timeout(ev))
			return !n->host_is_unresponsive;
	}
	return false;
}

static void note_seen_down(struct node_uptime *a, struct liveness *l,
			   const struct replay *r, const struct node_view *n)
{
	struct downtime *x = current_downtime(a, l);

	l->has_served |= answers(n);
	if (!x || x->seen_ns != NEVER || looks_up(l, n))
		return;
	if (n->process == PROCESS_EXITED || n->process == PROCESS_PAUSED ||
	    (l->has_served && refuses_connections(r, n)))
		x->seen_ns = r->now_ns;
}

static void follow_node(struct node_uptime *a, struct liveness *l,
			const struct node_view *n, int64_t now_ns)
{
	bool up = looks_up(l, n);

	if (l->healed && answers(n))
		l->cut_off = l->healed = false;
	if (l->hit && !up)
		l->seen_down = true;
	if (l->seen_down && up)
		l->hit = l->seen_down = false;
	if (up && !l->hit && l->downtime) {
		current_downtime(a, l)->to_ns = now_ns;
		l->downtime = 0;
	} else if (!up && !l->downtime) {
		begin_absence(a, l, now_ns, NULL);
	}
}

void node_uptime_update(struct node_uptime *a, const struct replay *r)
{
	for (size_t i = 0; i < r->n_events; i++)
		if (r->events[i].kind == EVENT_ACTION)
			hit_nodes(a, r, &r->events[i]);
	for (size_t i = 0; i < r->view.len; i++) {
		follow_node(a, &a->nodes[i], &r->view.nodes[i], r->now_ns);
		note_seen_down(a, &a->nodes[i], r, &r->view.nodes[i]);
	}
}

bool node_uptime_is_up(const struct node_uptime *a, const struct view *v, int32_t node)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].id == node)
			return !a->nodes[i].hit && looks_up(&a->nodes[i], &v->nodes[i]);
	return false;
}

bool node_uptime_is_cut_off(const struct node_uptime *a, const struct view *v,
			    int32_t node)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].id == node)
			return a->nodes[i].cut_off && !a->nodes[i].healed;
	return false;
}

const struct downtime *node_uptime_seen_down(const struct node_uptime *a, int32_t node)
{
	for (size_t i = 0; i < a->n_nodes; i++) {
		const struct downtime *x = current_downtime(a, &a->nodes[i]);

		if (a->nodes[i].node == node)
			return x && x->seen_ns != NEVER ? x : NULL;
	}
	return NULL;
}

bool node_uptime_is_silent(const struct node_uptime *a, const struct view *v,
			   int32_t node)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].id == node)
			return !looks_up(&a->nodes[i], &v->nodes[i]) &&
			       !node_uptime_seen_down(a, node);
	return true;
}

int64_t node_uptime_last_seen_down_ns(const struct node_uptime *a, int32_t node)
{
	for (size_t i = a->len; i-- > 0;)
		if (a->downtimes[i].node == node && a->downtimes[i].seen_ns != NEVER)
			return a->downtimes[i].seen_ns;
	return NEVER;
}

const struct downtime *node_uptime_find_downtime(const struct node_uptime *a,
						 int32_t node, int64_t at_ns)
{
	for (size_t i = a->len; i-- > 0;) {
		const struct downtime *x = &a->downtimes[i];

		if (x->node == node && x->from_ns <= at_ns &&
		    (x->to_ns == NEVER || x->to_ns > at_ns))
			return x;
	}
	return NULL;
}
