#include "runner/report/timeline/timeline_rows.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/messages/labels.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/workloads/availability.h"
#include "runner/report/sections/sentences.h"
#include "runner/report/sections/story.h"
#include "runner/report/sections/watch_story.h"
#include "runner/report/timeline/your_rows.h"

/* Only phases and actions can be moments. An ISR that looks as before stays
 * one bar. Returns the bar; NULL: it is outside. */
static struct row_bar *row_add(struct timeline_row *r, const struct findings *f,
			       struct span s, enum bar_look look, int32_t value,
			       struct message text)
{
	struct row_bar *b;

	s.from_ns = s.from_ns > f->begin_ns ? s.from_ns : f->begin_ns;
	s.to_ns = s.to_ns < f->end_ns ? s.to_ns : f->end_ns;
	if (s.to_ns < s.from_ns || (s.to_ns == s.from_ns && r->kind > ROW_ACTIONS))
		return NULL;
	b = r->len ? &r->bars[r->len - 1] : NULL;
	if (b && r->kind == ROW_ISR && b->look == look &&
	    strcmp(b->text.en, text.en) == 0) {
		b->to_ns = s.to_ns;
		return b;
	}
	b = GROW(r->bars, r->len);
	*b = (struct row_bar){s.from_ns, s.to_ns,   look, (int)look,
			      value,     MSG_COUNT, text};
	return b;
}

static void row_add_unobserved(struct timeline_row *r, const struct findings *f)
{
	(void)row_add(r, f, (struct span){f->begin_ns, f->end_ns}, LOOK_UNKNOWN, -1,
		      MESSAGE_PLAIN(STATE_NOT_OBSERVED));
}

/* ---- what was done ---- */

static void row_of_phases(struct timeline_row *r, const struct findings *f,
			  UNUSED size_t index)
{
	const struct plan *plan = &f->run->header.plan;

	r->what = MESSAGE_PLAIN(PAGE_PHASES);
	for (size_t i = 0; i < plan->n_phases; i++) {
		const struct phase_finding *p = &f->phases[i];

		if (p->begun)
			(void)row_add(r, f, (struct span){p->begin_ns, p->end_ns},
				      LOOK_NAMED, (int32_t)i + 1,
				      message_phase_name(&plan->phases[i]));
	}
}

bool timeline_shows_action(const struct findings *f, size_t action)
{
	const int64_t short_ns = 10 * NS_PER_S;
	const struct action_finding *all = f->actions;
	size_t first = action, last = action;

	if (all[action].traits & ACTION_WAITS || all[action].requested_ns == NEVER)
		return false;
	while (first > 0 && all[first].is_inner)
		first--;
	while (last + 1 < f->n_actions && all[last + 1].is_inner)
		last++;
	return first == action ||
	       all[last].requested_ns > all[first].requested_ns + short_ns;
}

static void row_of_actions(struct timeline_row *r, const struct findings *f,
			   UNUSED size_t index)
{
	r->what = MESSAGE_PLAIN(PAGE_ACTIONS);
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		int64_t at_ns = action_effect(a->kind) == ACTION_BRINGS_BACK &&
						action_is_late(a)
					? a->effective_ns
					: a->requested_ns;
		struct message text;

		if (!timeline_shows_action(f, i))
			continue;
		text = a->failed ? sentence_action(f, a) : sentence_action_done(f, a);
		if (a->failed)
			message_append(&text, " ", message_text("✗"));
		(void)row_add(r, f, (struct span){at_ns, at_ns},
			      a->failed ? LOOK_DOWN : LOOK_NAMED, (int32_t)a->nodes.len,
			      text);
	}
}

/* ---- nodes and workloads ---- */

void row_add_state(struct timeline_row *r, const struct findings *f, struct span s,
		   struct legend_key key, const char *between, struct message detail)
{
	struct message text = message_make(key.state, NULL);
	struct row_bar *b;

	if (detail.en)
		message_append(&text, between, detail);
	b = row_add(r, f, s, key.look, -1, text);
	if (b)
		b->state = key.state;
}

const char *node_roles_text(const struct node *n)
{
	if (n->roles == (ROLE_BROKER | ROLE_CONTROLLER))
		return "broker, controller";
	return n->roles == ROLE_BROKER ? "broker" : "controller";
}

static void row_of_node(struct timeline_row *r, const struct findings *f, size_t index)
{
	struct legend_key keys[NODE_STATES] = {
		[NODE_UP] = {LOOK_FINE, MSG_STATE_UP},
		[NODE_UNRESPONSIVE] = {LOOK_SILENT, MSG_STATE_UNRESPONSIVE},
		[NODE_HIT] = {LOOK_HIT, MSG_STATE_HIT},
		[NODE_PAUSED] = {LOOK_PAUSED, MSG_STATE_PAUSED},
		[NODE_STOPPED] = {LOOK_STOPPED, MSG_STATE_STOPPED},
		[NODE_UNKNOWN] = {LOOK_HOST_SILENT, MSG_STATE_HOST_SILENT},
	};
	const struct node *n = &f->run->header.topology.nodes[index];
	const struct host *host = topology_host(&f->run->header.topology, n);

	if (topology_is_external(&f->run->header.topology))
		keys[NODE_UNKNOWN] = (struct legend_key){LOOK_UNKNOWN,
							 MSG_STATE_NOT_OBSERVED};
	/* Nobody has asked the node. */
	if (!f->observed)
		keys[NODE_UNRESPONSIVE] = (struct legend_key){LOOK_UNKNOWN,
							      MSG_STATE_NOT_OBSERVED};
	r->what = message_pair(node_roles_text(n), label_in(node_roles_text(n), LANG_RU));
	r->name = host ? xasprintf("%s (%s)", n->name, host->name) : xstrdup(n->name);
	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		/* Not "stopped: stop". */
		if (s->node == index)
			row_add_state(
				r, f, (struct span){s->from_ns, s->to_ns}, keys[s->state],
				": ",
				s->by && !str_starts(node_state_name(s->state), s->by)
					? message_text(s->by)
					: MESSAGE_NONE);
	}
}

/* Partitions go out and come back at different times, so a bar may be shorter or longer than any outage in it. It then
 * names the longest one, and gives no second figure for it. */
static struct message period_length(const struct findings *f, size_t workload,
				    const struct period *p)
{
	const struct workload_finding *w = &f->workloads[workload];
	const struct span s = {p->from_ns, p->to_ns};
	struct longest l;
	struct message length;

	if (!availability_is_reduced(p->state))
		return MESSAGE_NONE;
	if (!availability_is_out(p->state) ||
	    operation_targets(w->operation) == TARGETS_NODES)
		return message_outage(span_ns(s), 0, OUTAGE_IN_PROSE);
	l = findings_longest(w, ANY_PARTITION, s.from_ns, s.to_ns);
	if (!l.window)
		return MESSAGE_NONE;
	l = outage_whole(f, &l, s, ANY_PARTITION);
	length = message_outage(l.ns, l.bar_ns, OUTAGE_IN_PROSE);
	return l.ns == span_ns(s) ? length : MESSAGE(OUTAGE_LONGEST_IN, length);
}

static void row_of_workload(struct timeline_row *r, const struct findings *f,
			    size_t index)
{
	static const enum bar_look looks[AVAILABILITY_COUNT] = {
		[AVAILABILITY_IDLE] = LOOK_IDLE,
		[AVAILABILITY_NOTHING_TO_READ] = LOOK_IDLE,
		[AVAILABILITY_SERVED] = LOOK_FINE,
		[AVAILABILITY_UNSCHEDULED] = LOOK_NAMED,
		[AVAILABILITY_LATE] = LOOK_DEGRADED,
		[AVAILABILITY_BROKER_SILENT] = LOOK_SILENT,
		[AVAILABILITY_PARTLY] = LOOK_PARTLY,
		[AVAILABILITY_NONE] = LOOK_DOWN,
		[AVAILABILITY_NOT_MEASURED] = LOOK_UNKNOWN,
	};
	struct period *periods;
	size_t n = availability_periods(f, index, &periods);

	r->what = message_text(operation_name(f->workloads[index].operation));
	r->name = xstrdup(f->run->header.plan.workloads[index].name);
	for (size_t i = 0; i < n; i++) {
		const struct period *p = &periods[i];
		struct message length = period_length(f, index, p);

		row_add_state(
			r, f, (struct span){p->from_ns, p->to_ns},
			(struct legend_key){looks[p->state], availability_name(p->state)},
			length.id == MSG_OUTAGE_LONGEST_IN ? ", " : " ",
			p->is_open && length.en ? MESSAGE(STATE_TO_THE_END, length)
						: length);
	}
	free(periods);
}

/* ---- the cluster ---- */

static void row_add_count(struct timeline_row *r, const struct findings *f, struct span s,
			  size_t n, size_t of)
{
	struct row_bar *b = row_add(r, f, s, n == of ? LOOK_FINE : LOOK_DEGRADED,
				    (int32_t)n, message_number(n));

	if (b)
		b->rank = -b->value;
}

static void row_add_running(struct timeline_row *r, const struct findings *f,
			    struct span s, const struct view *view)
{
	size_t n = 0;

	for (size_t i = 0; i < view->len; i++)
		n += view->nodes[i].process == PROCESS_RUNNING;
	row_add_count(r, f, s, n, view->len);
}

/* Up to each change of a node's state. */
static void row_of_nodes_responding(struct timeline_row *r, const struct findings *f)
{
	r->what = MESSAGE_PLAIN(ROW_NODES_RESPONDING);
	for (struct span s = {f->begin_ns, f->end_ns}; span_ns(s);
	     s = (struct span){s.to_ns, f->end_ns}) {
		size_t up = 0, known = 0;

		for (size_t i = 0; i < f->n_node_spans; i++) {
			const struct node_span *x = &f->node_spans[i];

			if (x->from_ns > s.from_ns || x->to_ns <= s.from_ns)
				continue;
			up += x->state == NODE_UP;
			known += x->state != NODE_UNKNOWN;
			s.to_ns = ns_min(s.to_ns, x->to_ns);
		}
		row_add_count(r, f, s, up, known);
	}
}

/* By Docker's events alone: a node counts whether it responds or not. */
static void row_of_nodes_running(struct timeline_row *r, const struct findings *f,
				 UNUSED size_t index)
{
	const struct timeline *t = &f->run->timeline;
	int64_t from_ns = f->begin_ns;
	struct view view;

	if (topology_is_external(&f->run->header.topology)) {
		row_of_nodes_responding(r, f);
		return;
	}
	r->what = MESSAGE_PLAIN(ROW_NODES_RUNNING);
	view_init(&view, &f->run->header.topology);
	for (size_t i = 0; i < view.len; i++)
		view.nodes[i].process = PROCESS_RUNNING;
	for (size_t i = 0; i < t->len; i++) {
		if (t->at[i].kind != EVENT_ENGINE)
			continue;
		row_add_running(r, f, (struct span){from_ns, t->at[i].at_ns}, &view);
		view_apply(&view, &t->at[i]);
		from_ns = t->at[i].at_ns;
	}
	row_add_running(r, f, (struct span){from_ns, f->end_ns}, &view);
	view_release(&view);
}

static void row_of_controller(struct timeline_row *r, const struct findings *f,
			      UNUSED size_t index)
{
	r->what = MESSAGE_PLAIN(ROW_CONTROLLER);
	if (!f->observed)
		row_add_unobserved(r, f);
	for (size_t i = 0; f->observed && i < f->n_controllers; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->is_unknown)
			(void)row_add(r, f, (struct span){c->from_ns, c->to_ns},
				      LOOK_UNKNOWN, -1,
				      MESSAGE_PLAIN(STATE_NOT_OBSERVED));
		else
			(void)row_add(r, f, (struct span){c->from_ns, c->to_ns},
				      c->node < 0 ? LOOK_DOWN : LOOK_NAMED, c->node,
				      c->node < 0 ? MESSAGE_PLAIN(STATE_NO_CONTROLLER)
						  : sentence_controller(f, c));
	}
}

static void row_of_monitoring(struct timeline_row *r, const struct findings *f,
			      UNUSED size_t index)
{
	r->what = MESSAGE_PLAIN(ROW_MONITORING);
	for (size_t i = 0; i < f->n_gaps; i++)
		(void)row_add(r, f, f->gaps[i], LOOK_UNKNOWN, -1,
			      MESSAGE_PLAIN(STATE_GAP));
}

static enum bar_look isr_step_look(const struct isr_step *x, struct setting_value least,
				   bool is_frozen)
{
	if (x->stale)
		return LOOK_UNKNOWN;
	if (x->leaderless || (least.source && x->min_isr < least.value))
		return LOOK_DOWN;
	if (is_frozen)
		return LOOK_LAST_KNOWN;
	return x->in_sync < x->replicas ? LOOK_DEGRADED : LOOK_FINE;
}

/* Without an active controller no ISR can change: reports of that time show earlier decisions. */
static void row_add_isr(struct timeline_row *r, const struct findings *f, struct span s,
			const struct isr_step *x, struct setting_value least,
			bool is_frozen)
{
	struct message text = message_number(x->min_isr);
	enum bar_look look = isr_step_look(x, least, is_frozen);
	struct row_bar *b;

	if (x->leaderless)
		message_append(&text, ", ", MESSAGE(STATE_LEADERLESS, x->leaderless));
	if (x->stale || is_frozen)
		message_append(&text, "",
			       MESSAGE(ABOUT, message_make(x->stale ? MSG_STATE_STALE
								    : MSG_STATE_FROZEN,
							   NULL)));
	b = row_add(r, f, s, look, x->min_isr, text);
	if (b && !x->stale)
		b->rank = (int)look - LOOK_COUNT * b->value;
}

static void row_of_isr(struct timeline_row *r, const struct findings *f, size_t index)
{
	const struct topic_plan *plan = &f->run->header.plan.topics[index];
	const struct topic_finding *t = &f->topics[index];

	r->what = MESSAGE_PLAIN(ROW_ISR);
	r->name = xstrdup(plan->name);
	if (t->n_steps == 0)
		row_add_unobserved(r, f);
	for (size_t i = 0; i < t->n_steps; i++) {
		int64_t at_ns = t->steps[i].at_ns > f->begin_ns ? t->steps[i].at_ns
								: f->begin_ns;
		int64_t end_ns = i + 1 < t->n_steps ? t->steps[i + 1].at_ns : f->end_ns;

		while (at_ns < end_ns) {
			const struct controller_span *c =
				f->observed ? controller_span_at(f, at_ns) : NULL;
			struct span s = {at_ns,
					 c && c->to_ns < end_ns ? c->to_ns : end_ns};

			row_add_isr(r, f, s, &t->steps[i],
				    topic_min_isr_at(&f->run->settings, plan->name,
						     (size_t)plan->replication, at_ns),
				    c && c->node < 0 && !c->is_unknown);
			at_ns = s.to_ns;
		}
	}
}

/* ---- any row ---- */

size_t timeline_rows_count(const struct findings *f, enum row_kind kind)
{
	const struct run_header *h = &f->run->header;

	if (kind == ROW_NODE)
		return h->topology.len;
	if (kind == ROW_ISR)
		return h->plan.n_topics;
	if (kind == ROW_YOURS)
		return watch_rows_count(f);
	if (kind == ROW_DAMAGED)
		return damaged_rows_count(f);
	return kind == ROW_WORKLOAD ? h->plan.n_workloads : 1;
}

struct timeline_row timeline_row_make(const struct findings *f, enum row_kind kind,
				      size_t index)
{
	static void (*const fill[])(struct timeline_row *, const struct findings *,
				    size_t) = {
		[ROW_PHASES] = row_of_phases,
		[ROW_ACTIONS] = row_of_actions,
		[ROW_NODE] = row_of_node,
		[ROW_NODES_RUNNING] = row_of_nodes_running,
		[ROW_CONTROLLER] = row_of_controller,
		[ROW_MONITORING] = row_of_monitoring,
		[ROW_ISR] = row_of_isr,
		[ROW_WORKLOAD] = row_of_workload,
		[ROW_YOURS] = row_of_yours,
		[ROW_DAMAGED] = row_of_damaged,
	};
	struct timeline_row r = {.kind = kind};

	fill[kind](&r, f, index);
	return r;
}

void timeline_row_release(struct timeline_row *r)
{
	free(r->bars);
	free(r->name);
}

char *timeline_row_label(const struct timeline_row *r, enum lang lang)
{
	if (r->name && r->kind != ROW_NODE)
		return xasprintf("%s %s", message_in(&r->what, lang), r->name);
	return xstrdup(r->name ? r->name : message_in(&r->what, lang));
}

/* For different states that have one look. */
static enum msg_id legend_common_state(struct legend_key first)
{
	static const struct legend_key common[] = {
		{LOOK_IDLE, MSG_STATE_IDLE},
		{LOOK_FINE, MSG_STATE_WORKING},
		{LOOK_SILENT, MSG_STATE_UNRESPONSIVE},
		{LOOK_HIT, MSG_STATE_HIT_OR_EXITED},
		{LOOK_DOWN, MSG_STATE_OUT_OR_STALLED},
	};

	for (size_t i = 0; i < ARRAY_LEN(common); i++)
		if (common[i].look == first.look)
			return common[i].state;
	return first.state;
}

static void legend_insert(struct legend *l, const struct row_bar *b)
{
	size_t at;

	for (at = 0; at < l->len; at++)
		if (l->key[at].look == b->look) {
			if (l->key[at].state != b->state)
				l->key[at].state = legend_common_state(l->key[at]);
			return;
		}
	for (l->len++; at > 0 && l->key[at - 1].look > b->look; at--)
		l->key[at] = l->key[at - 1];
	l->key[at] = (struct legend_key){b->look, b->state};
}

void legend_add(struct legend *l, const struct findings *f, enum row_kind kind)
{
	for (size_t i = 0; i < timeline_rows_count(f, kind); i++) {
		struct timeline_row r = timeline_row_make(f, kind, i);

		/* The bars of a workload without a schedule explain themselves. */
		for (size_t k = 0;
		     k < r.len && !(kind == ROW_WORKLOAD && f->workloads[i].perf); k++)
			if (r.bars[k].state != MSG_COUNT)
				legend_insert(l, &r.bars[k]);
		timeline_row_release(&r);
	}
}
