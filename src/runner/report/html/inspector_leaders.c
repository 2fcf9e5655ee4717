/* inspector_leaders.c - leader and ISR of all partitions over time, and the times in which they are in doubt. */
#include "runner/report/html/inspector.h"

#include "runner/analyse/cluster/replay.h"

enum { LEADERS_KIB = 250, INTERNAL_LEADERS_KIB = 80 };

struct leader_list {
	struct strbuf steps;
	size_t room;
	/* From then on its changes had no room; NOT_ENDED: all had. */
	int64_t full_ns;
};

struct leader_replay {
	const struct page *p;
	struct view view;
	/* As last written, and whose they were. */
	struct partition_views told;
	const struct node_view *by;
	uint64_t changes;
	int64_t metadata_offset;
	/* Why they are only the last known ones; MSG_COUNT: they are current. */
	enum msg_id doubt;
	int64_t doubt_since_ns;
	struct leader_list own, internal;
	struct strbuf doubts;
};

static void leaders_add_doubt(struct leader_replay *r, struct span s, enum msg_id why)
{
	data_write(&r->doubts, ",[%lld,%lld,\"%s\"]", data_ms(r->p, s.from_ns),
		   data_ms(r->p, s.to_ns), page_phrase(r->p, why));
}

static void leaders_add_ids(struct strbuf *out, const struct ids *ids)
{
	strbuf_addstr(out, ",[");
	for (size_t i = 0; i < ids->len; i++)
		strbuf_addf(out, i ? ",%d" : "%d", (int)ids->id[i]);
	strbuf_addch(out, ']');
}

static void leaders_add_step(struct leader_replay *r, const struct partition_view *x,
			     int64_t at_ns)
{
	struct leader_list *l = changes_cover_topic(r->p->plan, x->topic) ? &r->own
									  : &r->internal;

	if (l->steps.len >= l->room) {
		l->full_ns = ns_min(l->full_ns, at_ns);
		return;
	}
	data_write(&l->steps, ",[%lld,\"%s/%d\",%d", data_ms(r->p, at_ns), x->topic,
		   (int)x->partition, (int)x->leader);
	leaders_add_ids(&l->steps, &x->isr);
	leaders_add_ids(&l->steps, &x->replicas);
	strbuf_addch(&l->steps, ']');
}

/* A partition that is gone has no replicas. */
static void leaders_add_changes(struct leader_replay *r,
				const struct partition_views *now, int64_t at_ns)
{
	for (size_t i = 0, near = 0; i < now->len; i++, near++) {
		const struct partition_view *x = now->at[i];
		const struct partition_view *was = partition_views_near(
			&r->told, &near, x->topic, x->partition);

		if (!was || was->leader != x->leader || !ids_same(&was->isr, &x->isr) ||
		    !ids_same(&was->replicas, &x->replicas))
			leaders_add_step(r, x, at_ns);
	}
	for (size_t i = 0, near = 0; i < r->told.len; i++, near++) {
		struct partition_view gone = {.topic = r->told.at[i]->topic,
					      .partition = r->told.at[i]->partition,
					      .leader = -1};

		if (!partition_views_near(now, &near, gone.topic, gone.partition))
			leaders_add_step(r, &gone, at_ns);
	}
	partition_views_release(&r->told);
	partition_views_copy(&r->told, now);
}

/* A broker that returns or is cut off may be the only one to respond, with a state that has passed. */
static bool leaders_are_outdated(const struct leader_replay *r,
				 const struct node_view *by)
{
	for (size_t i = 0, near = 0; by != r->by && i < by->partitions.len; i++, near++) {
		const struct partition_view *x = by->partitions.at[i];
		const struct partition_view *was = partition_views_near(
			&r->told, &near, x->topic, x->partition);

		if (was && x->since_ns < was->since_ns &&
		    (x->epoch < was->epoch || (by->metadata_offset < r->metadata_offset &&
					       !ids_same(&x->isr, &was->isr))))
			return true;
	}
	return false;
}

static void leaders_set_doubt(struct leader_replay *r, enum msg_id doubt, int64_t at_ns)
{
	if (doubt == r->doubt)
		return;
	if (r->doubt != MSG_COUNT)
		leaders_add_doubt(r, (struct span){r->doubt_since_ns, at_ns}, r->doubt);
	r->doubt = doubt;
	r->doubt_since_ns = at_ns;
}

static void leaders_look(struct leader_replay *r, int64_t at_ns)
{
	const struct node_view *by = view_reference_broker(&r->view);
	enum msg_id doubt;

	if (!by)
		return;
	doubt = leaders_are_outdated(r, by) ? MSG_STATE_OUTDATED : MSG_COUNT;
	leaders_set_doubt(r, view_freshest(&r->view) < 0 ? MSG_STATE_STALE : doubt,
			  at_ns);
	if (doubt != MSG_COUNT)
		return;
	if (by != r->by || by->partitions.changes != r->changes)
		leaders_add_changes(r, &by->partitions, at_ns);
	r->by = by;
	r->changes = by->partitions.changes;
	r->metadata_offset = by->metadata_offset;
}

static void leaders_replay(struct leader_replay *r)
{
	const struct findings *f = r->p->f;
	struct event_cursor c = {.run = f->run};
	int64_t now_ns = f->begin_ns;

	view_init(&r->view, &f->run->header.topology);
	while (event_cursor_next_instant(&c)) {
		if (c.instant.at->at_ns > f->end_ns)
			continue;
		if (c.instant.at->at_ns > now_ns) {
			leaders_look(r, now_ns);
			now_ns = c.instant.at->at_ns;
		}
		for (size_t i = 0; i < c.instant.len; i++)
			view_apply(&r->view, &c.instant.at[i]);
	}
	leaders_look(r, now_ns);
	leaders_set_doubt(r, MSG_COUNT, f->end_ns);
	partition_views_release(&r->told);
	view_release(&r->view);
}

static void leaders_write_list(const struct page *p, const char *name,
			       struct leader_list *l)
{
	data_write(p->out, "\"%s\":{", name);
	data_write_list(p, "steps", &l->steps);
	data_write(p->out, "\"until\":%lld},",
		   data_ms(p, ns_min(l->full_ns, p->f->end_ns)));
}

void inspector_write_leaders(const struct page *p)
{
	const struct findings *f = p->f;
	const struct topology *t = &f->run->header.topology;
	struct leader_replay r = {
		.p = p,
		.doubt = MSG_COUNT,
		.own = {.room = data_room(p, LEADERS_KIB), .full_ns = NOT_ENDED},
		.internal = {.room = data_room(p, INTERNAL_LEADERS_KIB),
			     .full_ns = NOT_ENDED}};
	struct strbuf nodes = STRBUF_INIT;

	leaders_replay(&r);
	for (size_t i = 0; i < f->n_gaps; i++)
		leaders_add_doubt(&r, f->gaps[i], MSG_STATE_NOT_OBSERVED);
	for (size_t i = 0; f->observed && i < f->n_controllers; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->node < 0 && !c->is_unknown)
			leaders_add_doubt(&r, (struct span){c->from_ns, c->to_ns},
					  MSG_STATE_FROZEN);
	}
	for (size_t i = 0; i < t->len; i++)
		data_write(&nodes, ",[%d,\"%s\"]", (int)t->nodes[i].id, t->nodes[i].name);
	data_write_list(p, "nodes", &nodes);
	data_write_list(p, "doubts", &r.doubts);
	leaders_write_list(p, "own", &r.own);
	leaders_write_list(p, "internal", &r.internal);
}
