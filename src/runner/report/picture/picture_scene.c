/* picture_scene.c - the state of the cast at one moment, from the findings, the view and the recorded descriptions. */
#include "runner/report/picture/picture_model.h"

#include "base/mem.h"
#include "model/run/view_answers.h"
#include "runner/report/sections/sentences.h"

bool node_look_is_down(enum node_look look)
{
	return look >= NODE_LOOKS_SILENT;
}

static void scene_begin(struct scene *s, const struct picture_cast *c, int64_t at_ns)
{
	*s = (struct scene){.at_ns = at_ns,
			    .nodes = xcalloc(c->n_nodes + 1, sizeof(*s->nodes)),
			    .controller = -1,
			    .epoch = -1,
			    .staleness = MSG_COUNT};
}

/* NULL: the cast has no such node. */
static struct scene_node *scene_node_by_id(const struct scene *s,
					   const struct picture_cast *c, int32_t id)
{
	for (size_t i = 0; i < c->n_nodes; i++)
		if (c->nodes[i].id == id)
			return &s->nodes[i];
	return NULL;
}

/* ---- partitions ---- */

static enum replica_mark replica_mark_of(const struct partition_view *p, int32_t id,
					 const struct scene_node *n)
{
	if (p->leader < 0)
		return REPLICA_OFFLINE;
	if (p->leader == id)
		return n->serves ? REPLICA_LEADS : REPLICA_LISTED_AS_LEADER;
	if (ids_has(&p->isr, id))
		return n->serves ? REPLICA_IN_SYNC : REPLICA_LISTED_IN_SYNC;
	return n->serves || n->look == NODE_LOOKS_UNKNOWN ? REPLICA_BEHIND
							  : REPLICA_OFFLINE;
}

/* n_shelves: the topic is not shown. */
static size_t cast_shelf_of(const struct picture_cast *c, const char *topic)
{
	size_t i = 0;

	if (!picture_shows_topic(topic))
		return c->n_shelves;
	while (i < c->n_shelves && c->shelves[i].topic &&
	       strcmp(c->shelves[i].topic, topic) != 0)
		i++;
	return i;
}

static void scene_add_replicas(struct scene *s, const struct picture_cast *c,
			       const struct partition_view *p)
{
	size_t shelf = cast_shelf_of(c, p->topic);

	for (size_t i = 0; i < p->replicas.len; i++) {
		struct scene_node *n = scene_node_by_id(s, c, p->replicas.id[i]);
		enum replica_mark mark;

		if (!n)
			continue;
		mark = replica_mark_of(p, p->replicas.id[i], n);
		if (s->staleness == MSG_COUNT &&
		    (mark == REPLICA_LISTED_AS_LEADER || mark == REPLICA_LISTED_IN_SYNC))
			s->staleness = MSG_PICTURE_STILL_LISTED;
		if (shelf == c->n_shelves)
			continue;
		n->holdings[shelf].count[mark]++;
		if (c->shelves[shelf].topic && (uint32_t)p->partition < PICTURE_CELLS)
			n->holdings[shelf].cells[p->partition] = (uint8_t)mark;
	}
}

static bool scene_has_down(const struct scene *s, const struct picture_cast *c,
			   int32_t id)
{
	const struct scene_node *n = scene_node_by_id(s, c, id);

	return n && node_look_is_down(n->look);
}

static void scene_count_partition(struct scene *s, const struct picture_cast *c,
				  const struct partition_view *p)
{
	size_t in_sync = 0;

	for (size_t i = 0; i < p->isr.len; i++)
		in_sync += !scene_has_down(s, c, p->isr.id[i]);
	s->isr.in_sync += in_sync;
	s->isr.replicas += p->replicas.len;
	s->isr.leaderless += p->leader < 0 || scene_has_down(s, c, p->leader);
	s->isr.under_replicated += in_sync < p->replicas.len;
}

/* After the nodes and the quorum. */
static void scene_add_partitions(struct scene *s, const struct picture_cast *c,
				 const struct partition_views *all)
{
	if (s->staleness == MSG_COUNT && s->has_controller == TRUTH_NO)
		s->staleness = MSG_STATE_FROZEN;
	if (!all->len)
		s->staleness = MSG_COUNT;
	s->partitions = all->len;
	for (size_t i = 0; i < all->len; i++) {
		scene_count_partition(s, c, all->at[i]);
		scene_add_replicas(s, c, all->at[i]);
	}
}

static void scene_add_voter(struct scene *s, struct scene_node *n /* or NULL */,
			    enum truth is_up)
{
	if (n)
		n->is_voter = true;
	s->voters++;
	s->voters_up += is_up == TRUTH_YES;
	s->voters_unknown += is_up == TRUTH_UNKNOWN;
}

/* A node may have stopped just after its last answer. Then the controller stays unknown. */
static void scene_set_controller(struct scene *s, const struct picture_cast *c,
				 int32_t id, int32_t epoch)
{
	const struct scene_node *n = scene_node_by_id(s, c, id);

	if (n && n->look >= NODE_LOOKS_PAUSED)
		return;
	s->has_controller = TRUTH_YES;
	s->controller = id;
	s->epoch = epoch;
}

/* ---- from a description ---- */

static enum node_look described_node_look(const struct described_node *n)
{
	if (n->process && strcmp(n->process, process_state_name(PROCESS_EXITED)) == 0)
		return NODE_LOOKS_STOPPED;
	if (n->process && strcmp(n->process, process_state_name(PROCESS_PAUSED)) == 0)
		return NODE_LOOKS_PAUSED;
	if (n->is_broker ? n->broker_answers : n->controller_answers)
		return NODE_LOOKS_UP;
	return !n->is_broker && n->controller_hidden ? NODE_LOOKS_UNKNOWN
						     : NODE_LOOKS_SILENT;
}

static bool described_is_voter(const struct description *d,
			       const struct described_node *n)
{
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].id == n->id)
			return d->replicas[i].is_voter;
	return !d->n_replicas && n->is_controller;
}

static enum truth scene_node_is_up(const struct scene_node *n /* or NULL */)
{
	if (!n || n->look == NODE_LOOKS_UNKNOWN)
		return TRUTH_UNKNOWN;
	return n->look == NODE_LOOKS_UP ? TRUTH_YES : TRUTH_NO;
}

static void scene_describe_nodes(struct scene *s, const struct picture_cast *c,
				 const struct description *d)
{
	bool is_hidden = false;

	for (const struct described_node *x = d->nodes; x < d->nodes + d->n_nodes; x++) {
		struct scene_node *n = scene_node_by_id(s, c, x->id);

		if (!n)
			continue;
		n->look = described_node_look(x);
		n->serves = n->look == NODE_LOOKS_UP;
		is_hidden |= x->controller_hidden && !node_look_is_down(n->look);
		if (described_is_voter(d, x))
			scene_add_voter(s, n,
					x->controller_answers ? TRUTH_YES
							      : scene_node_is_up(n));
	}
	/* Before Kafka 3.7, a leader without a majority goes on claiming. */
	if (s->voters && s->voters_up + s->voters_unknown < quorum_majority(s->voters))
		s->has_controller = TRUTH_NO;
	else if (d->leader >= 0)
		scene_set_controller(s, c, d->leader, d->epoch);
	else
		s->has_controller = is_hidden || !s->voters ? TRUTH_UNKNOWN : TRUTH_NO;
}

static void scene_describe_partitions(struct scene *s, const struct picture_cast *c,
				      const struct description *d)
{
	struct partition_views all = {0};

	picture_add_described(&all, d);
	scene_add_partitions(s, c, &all);
	partition_views_release(&all);
}

struct scene *scene_of_description(const struct picture_cast *c,
				   const struct description *d)
{
	struct scene *s = xcalloc(1, sizeof(*s));

	scene_begin(s, c, NEVER);
	scene_describe_nodes(s, c, d);
	scene_describe_partitions(s, c, d);
	return s;
}

/* ---- from a run ---- */

static bool node_was_killed(const struct findings *f, int32_t id, int64_t at_ns)
{
	bool was = false;

	for (const struct action_finding *a = f->actions; a < f->actions + f->n_actions;
	     a++)
		if (a->requested_ns != NEVER && a->requested_ns <= at_ns &&
		    a->traits & (ACTION_KILLS | ACTION_STOPS_GRACEFULLY) &&
		    ids_has(&a->nodes, id))
			was = a->traits & ACTION_KILLS || ids_has(&a->killed, id);
	return was;
}

static void scene_observe_nodes(struct scene *s, const struct findings *f,
				const struct view *v)
{
	static const enum node_look looks[NODE_STATES] = {
		[NODE_UP] = NODE_LOOKS_UP,
		[NODE_UNRESPONSIVE] = NODE_LOOKS_SILENT,
		[NODE_HIT] = NODE_LOOKS_HIT,
		[NODE_PAUSED] = NODE_LOOKS_PAUSED,
		[NODE_STOPPED] = NODE_LOOKS_STOPPED,
		[NODE_UNKNOWN] = NODE_LOOKS_UNKNOWN,
	};

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *x = &f->node_spans[i];
		struct scene_node *n = &s->nodes[x->node];
		int32_t id = v->nodes[x->node].id;

		if (x->from_ns > s->at_ns || x->to_ns <= s->at_ns)
			continue;
		n->look = looks[x->state];
		if (x->state == NODE_STOPPED && x->by && node_was_killed(f, id, s->at_ns))
			n->look = NODE_LOOKS_KILLED;
		if (x->state == NODE_HIT && view_responds(v, id, SIDE_BROKER) == TRUTH_NO)
			n->look = NODE_LOOKS_SILENT;
		n->serves = x->state == NODE_UP ||
			    (x->state == NODE_HIT &&
			     view_responds(v, id, SIDE_BROKER) == TRUTH_YES);
	}
}

static enum truth scene_voter_is_up(const struct scene_node *n, const struct view *v,
				    int32_t id)
{
	if (ids_has(&v->lost_voters, id))
		return TRUTH_NO;
	/* The active controller misses a voter only after some seconds. */
	if (v->is_quorum_relayed && n && node_look_is_down(n->look) &&
	    view_responds(v, id, SIDE_CONTROLLER) == TRUTH_YES)
		return TRUTH_UNKNOWN;
	if (view_responds(v, id, SIDE_CONTROLLER) == TRUTH_YES || (n && n->serves))
		return TRUTH_YES;
	return scene_node_is_up(n);
}

static void scene_observe_quorum(struct scene *s, const struct picture_cast *c,
				 const struct findings *f, const struct view *v)
{
	const struct controller_span *active = controller_span_at(f, s->at_ns);

	for (size_t i = 0; i < v->voters.len; i++) {
		struct scene_node *n = scene_node_by_id(s, c, v->voters.id[i]);

		scene_add_voter(s, n, scene_voter_is_up(n, v, v->voters.id[i]));
	}
	if (!active || active->is_unknown)
		return;
	if (active->node < 0)
		s->has_controller = TRUTH_NO;
	else
		scene_set_controller(s, c, active->node, active->epoch);
}

static enum msg_id scene_doubt(const struct findings *f, const struct view *v,
			       int64_t at_ns)
{
	if (spans_covered(f->gaps, f->n_gaps, (struct span){at_ns, at_ns + 1}))
		return MSG_PICTURE_UNOBSERVED;
	if (view_freshest(v) < 0)
		return MSG_STATE_STALE;
	return view_knows_partitions(v) ? MSG_COUNT : MSG_STATE_OUTDATED;
}

/* A phase begins a moment before its description is requested. NULL: there is none yet. */
static const struct description *scene_last_description(const struct run *run,
							int64_t at_ns)
{
	const struct description *last = NULL;

	for (size_t i = 0; i < run->n_snapshots; i++)
		if (run->snapshots[i].at_ns <= at_ns + NS_PER_S / 10)
			last = &run->snapshots[i];
	return last;
}

static void scene_observe_cluster(struct scene *s, const struct picture_cast *c,
				  const struct findings *f, const struct view *v)
{
	const struct node_view *by = view_reference_broker(v);
	const struct description *d = scene_last_description(f->run, s->at_ns);

	if (f->observed) {
		scene_observe_nodes(s, f, v);
		scene_observe_quorum(s, c, f, v);
	} else if (d && s->at_ns - d->at_ns < NS_PER_S / 10) {
		scene_describe_nodes(s, c, d);
	}
	if (by) {
		s->staleness = scene_doubt(f, v, s->at_ns);
		scene_add_partitions(s, c, &by->partitions);
	} else if (d) {
		if (s->at_ns - d->at_ns >= NS_PER_S / 10)
			s->staleness = MSG_PICTURE_UNOBSERVED;
		scene_describe_partitions(s, c, d);
	}
}

/* ---- writing and reading ---- */

static bool fault_follows_within(const struct findings *f, struct span s)
{
	for (const struct action_finding *a = f->actions; a < f->actions + f->n_actions;
	     a++)
		if (a->is_fault && a->requested_ns >= s.from_ns &&
		    a->requested_ns < s.to_ns)
			return true;
	return false;
}

static bool look_counts_from_success(enum bar_look look)
{
	return look == LOOK_IDLE || (look > LOOK_NAMED && look < LOOK_LAST_KNOWN);
}

/* An outage, or a time without records, counts from the last success, so it begins before its fault. Until that fault, the
 * earlier state is shown. */
static struct legend_key witness_state_at(const struct witness *w,
					  const struct findings *f, int64_t at_ns)
{
	const struct row_bar *b = w->row.bars, *end = b + w->row.len;

	while (b < end && b->to_ns <= at_ns)
		b++;
	if (b == end || b->from_ns > at_ns)
		return (struct legend_key){LOOK_UNKNOWN, MSG_STATE_NOT_OBSERVED};
	while (b > w->row.bars && look_counts_from_success(b->look) &&
	       fault_follows_within(
		       f, (struct span){at_ns,
					ns_min(b->to_ns, b->from_ns + w->patience_ns)}))
		b--;
	return (struct legend_key){b->look, b->state};
}

/* Of several witnesses, the one with the highest weight is shown. */
static int chip_weight(enum bar_look look)
{
	return look == LOOK_IDLE ? 0 : look >= LOOK_LAST_KNOWN ? 1 : (int)look + 1;
}

static struct legend_key chip_merge(struct legend_key a, struct legend_key b)
{
	if ((a.look == LOOK_DOWN && b.look == LOOK_FINE) ||
	    (a.look == LOOK_FINE && b.look == LOOK_DOWN))
		return (struct legend_key){LOOK_PARTLY, MSG_STATE_PARTLY};
	if (a.state == MSG_STATE_PARTLY && b.look == LOOK_DOWN)
		return a;
	if (b.state == MSG_STATE_PARTLY && a.look == LOOK_DOWN)
		return b;
	return chip_weight(b.look) > chip_weight(a.look) ? b : a;
}

static void scene_observe_duties(struct scene *s, const struct picture_cast *c,
				 const struct findings *f)
{
	for (size_t duty = 0; duty < DUTIES; duty++) {
		const struct witnesses *w = &c->duties[duty];
		struct legend_key *chips = s->chips[duty];
		size_t n = cast_chips(w);

		for (size_t i = 0; i < w->len; i++) {
			struct legend_key now = witness_state_at(&w->at[i], f, s->at_ns);

			if (i < n)
				chips[i] = now;
			else
				chips[n - 1] = chip_merge(chips[n - 1], now);
		}
	}
}

/* ---- many moments ---- */

static int scene_compare_times(const void *left, const void *right)
{
	const struct scene *a = *(struct scene *const *)left,
			   *b = *(struct scene *const *)right;

	return (a->at_ns > b->at_ns) - (a->at_ns < b->at_ns);
}

struct scene *scenes_of_run(const struct picture_cast *c, const struct findings *f,
			    const int64_t *times, size_t n)
{
	struct event_cursor next = {.run = f->run};
	bool has_next = event_cursor_next_instant(&next);
	struct scene *all = xcalloc(n + 1, sizeof(*all));
	struct scene **by_time = xcalloc(n + 1, sizeof(struct scene *));
	struct view view;

	for (size_t i = 0; i < n; i++) {
		scene_begin(&all[i], c,
			    ns_max(f->begin_ns, ns_min(times[i], f->end_ns - 1)));
		by_time[i] = &all[i];
	}
	qsort(by_time, n, sizeof(struct scene *), scene_compare_times);
	view_init(&view, &f->run->header.topology);
	for (size_t i = 0; i < n; i++) {
		for (; has_next && next.instant.at->at_ns <= by_time[i]->at_ns;
		     has_next = event_cursor_next_instant(&next))
			for (size_t k = 0; k < next.instant.len; k++)
				view_apply(&view, &next.instant.at[k]);
		scene_observe_cluster(by_time[i], c, f, &view);
		scene_observe_duties(by_time[i], c, f);
	}
	event_cursor_release(&next);
	view_release(&view);
	free(by_time);
	return all;
}

void scenes_free(struct scene *all, size_t n)
{
	for (size_t i = 0; i < n; i++)
		free(all[i].nodes);
	free(all);
}

bool scenes_look_alike(const struct picture_cast *c, const struct scene *a,
		       const struct scene *b)
{
	for (size_t i = 0; i < c->n_nodes; i++) {
		const struct scene_node *x = &a->nodes[i], *y = &b->nodes[i];

		if (x->look != y->look || x->is_voter != y->is_voter ||
		    memcmp(x->holdings, y->holdings, sizeof(x->holdings)) != 0)
			return false;
	}
	return a->has_controller == b->has_controller && a->controller == b->controller &&
	       a->epoch == b->epoch && a->voters == b->voters &&
	       a->voters_up == b->voters_up && a->voters_unknown == b->voters_unknown &&
	       a->partitions == b->partitions && a->staleness == b->staleness &&
	       memcmp(&a->isr, &b->isr, sizeof(a->isr)) == 0 &&
	       memcmp(a->chips, b->chips, sizeof(a->chips)) == 0;
}
