/* change_watch.c - finds the changes of voters, topics, replicas and log starts while the timeline is replayed. */
#include "runner/analyse/cluster/replay.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/common/log_starts.h"

/* Every broker reports each change of a topic, some of them late. */
struct known_topic {
	/* borrowed from the run */
	const char *id;
	int32_t partitions;
	bool is_deleted;
};

struct change_watch {
	struct findings *f;
	struct known_topic *topics;
	size_t n_topics;
	/* the newest state of each; the broker that reported the last change, and the offset of its metadata */
	struct partition_views partitions;
	int32_t newest_node;
	int64_t newest_offset;
	/* reassignments that have not ended */
	size_t n_moving;
};

/* Adds those of `all` that `others` lacks. */
static void ids_add_difference(struct ids *to, const struct ids *all,
			       const struct ids *others)
{
	for (size_t i = 0; i < all->len; i++)
		if (!ids_has(others, all->id[i]))
			ids_add_once(to, all->id[i]);
}

static size_t ids_count_common(const struct ids *a, const struct ids *b)
{
	size_t n = 0;

	for (size_t i = 0; i < a->len; i++)
		n += ids_has(b, a->id[i]);
	return n;
}

static void change_set_members(struct cluster_change *c, const struct ids *before,
			       const struct ids *after)
{
	ids_add_difference(&c->added, after, before);
	ids_add_difference(&c->removed, before, after);
	c->before = (int64_t)before->len;
	c->after = (int64_t)after->len;
}

/* ---- voters ---- */

static void changes_add_voters_step(struct cluster_changes *all, const struct replay *r)
{
	struct voters_step *s = GROW(all->quorums, all->n_quorums);

	s->at_ns = r->now_ns;
	ids_copy(&s->voters, &r->view.voters);
	ids_copy(&s->lost, &r->view.lost_voters);
}

/* A voter that is no longer lost was removed and added between two queries. */
static void changes_add_voters(struct cluster_changes *all,
			       const struct voters_step *last, const struct replay *r)
{
	const struct view *v = &r->view;
	size_t still_lost = ids_count_common(&last->lost, &v->lost_voters);

	if (still_lost < v->lost_voters.len)
		ids_add_difference(
			&changes_add(all, CHANGE_VOTER_LOST, r->now_ns, NULL)->removed,
			&v->lost_voters, &last->lost);
	if (still_lost < last->lost.len || !ids_same(&last->voters, &v->voters))
		change_set_members(changes_add(all, CHANGE_VOTERS, r->now_ns, NULL),
				   &last->voters, &v->voters);
}

static void change_watch_voters(const struct replay *r)
{
	struct cluster_changes *all = &r->f->changes;
	const struct voters_step *last = changes_voters_at(all, INT64_MAX);

	if (ids_same(&last->voters, &r->view.voters) &&
	    ids_same(&last->lost, &r->view.lost_voters))
		return;
	if (r->now_ns >= r->f->begin_ns)
		changes_add_voters(all, last, r);
	changes_add_voters_step(all, r);
}

/* ---- topics ---- */

static struct known_topic *change_watch_find_topic(struct change_watch *w, const char *id)
{
	for (size_t i = w->n_topics; i-- > 0;)
		if (strcmp(w->topics[i].id, id) == 0)
			return &w->topics[i];
	*GROW(w->topics, w->n_topics) = (struct known_topic){.id = id};
	return &w->topics[w->n_topics - 1];
}

/* A deletion is a further record of the metadata log, and a broker responds only when it has caught up with that log. */
static bool node_has_lost_metadata(const struct node_view *n)
{
	return n && n->metadata_offset >= 0 &&
	       n->metadata_offset < n->highest_metadata_offset;
}

static void change_watch_topic(struct change_watch *w, const struct view *v,
			       const struct event *ev)
{
	struct known_topic *t = change_watch_find_topic(w, ev->name);
	enum change_kind kind = t->partitions ? CHANGE_PARTITIONS : CHANGE_TOPIC_CREATED;

	if (t->is_deleted || (ev->partition && ev->partition <= t->partitions))
		return;
	t->is_deleted = !ev->partition;
	if (ev->at_ns >= w->f->begin_ns) {
		struct cluster_change *c = changes_add(
			&w->f->changes, t->is_deleted ? CHANGE_TOPIC_DELETED : kind,
			ev->at_ns, ev->topic);

		c->before = t->partitions;
		c->after = ev->partition;
		if (t->is_deleted && node_has_lost_metadata(view_node(v, ev->node)))
			c->cause = CHANGE_BY_LOST_METADATA;
	}
	t->partitions = ev->partition;
}

static void change_watch_log_start(struct findings *f, const struct event *ev)
{
	if (ev->at_ns >= f->begin_ns)
		(void)changes_move_log_start(f, ev->topic, ev->partition, ev->offset,
					     ev->at_ns);
}

struct cluster_change *changes_move_log_start(struct findings *f, const char *topic,
					      int32_t partition, int64_t offset,
					      int64_t at_ns)
{
	struct cluster_change *c = changes_find(&f->changes, CHANGE_LOG_START, topic,
						partition);
	int64_t start = c ? c->after
			  : log_start_at(f->run, topic, partition, f->begin_ns - 1);

	if (offset <= start)
		return c;
	if (!c) {
		c = changes_add(&f->changes, CHANGE_LOG_START, at_ns, topic);
		c->partition = partition;
		c->before = start;
	}
	c->after = offset;
	c->end_ns = at_ns;
	return c;
}

/* ---- replicas ---- */

/* Kafka adds the new replicas at once, and removes the old ones when the new ones are in sync. */
static void change_watch_reassignment(struct change_watch *w,
				      const struct partition_view *old,
				      const struct event *ev)
{
	struct cluster_changes *all = &w->f->changes;
	struct cluster_change *c = w->n_moving ? changes_find(all, CHANGE_REASSIGNMENT,
							      ev->topic, ev->partition)
					       : NULL;
	size_t kept;

	if (!c || c->end_ns != NEVER) {
		if (ids_same(&old->replicas, &ev->replicas))
			return;
		c = changes_add(all, CHANGE_REASSIGNMENT, ev->at_ns, ev->topic);
		c->partition = ev->partition;
		w->n_moving++;
	}
	ids_add_difference(&c->added, &ev->replicas, &old->replicas);
	ids_add_difference(&c->removed, &old->replicas, &ev->replicas);
	kept = ids_count_common(&c->added, &ev->replicas);
	if (ids_count_common(&c->added, &ev->isr) < kept)
		return;
	if (c->added.len && !kept)
		c->cause = CHANGE_BY_CANCELLED;
	c->end_ns = ev->at_ns;
	w->n_moving--;
}

/* A broker that is behind reports changes that are known already. */
static bool change_watch_accepts(struct change_watch *w, const struct view *v,
				 int32_t node)
{
	const struct node_view *n = view_node(v, node);

	if (!n)
		return false;
	if (n->metadata_offset < 0)
		return node == view_freshest(v);
	if (n->metadata_offset < w->newest_offset + (node != w->newest_node))
		return false;
	w->newest_node = node;
	w->newest_offset = n->metadata_offset;
	return true;
}

static void change_watch_partition(struct change_watch *w, const struct view *v,
				   const struct event *ev)
{
	const struct partition_view *old = partition_views_find(&w->partitions, ev->topic,
								ev->partition);

	if (old &&
	    ((ids_same(&old->isr, &ev->isr) && ids_same(&old->replicas, &ev->replicas)) ||
	     !change_watch_accepts(w, v, ev->node)))
		return;
	if (old && ev->replicas.len && ev->at_ns >= w->f->begin_ns) {
		change_watch_reassignment(w, old, ev);
		if (!ids_same(&old->isr, &ev->isr)) {
			struct cluster_change *c = changes_add(&w->f->changes, CHANGE_ISR,
							       ev->at_ns, ev->topic);

			c->partition = ev->partition;
			change_set_members(c, &old->isr, &ev->isr);
		}
	}
	partition_views_apply(&w->partitions, ev);
}

/* ---- the replay ---- */

bool changes_cover_topic(const struct plan *plan, const char *topic)
{
	return plan_topic(plan, topic) ||
	       (!str_starts(topic, "__") && !plan_topic_is_probe(plan, topic));
}

struct change_watch *change_watch_new(const struct replay *r)
{
	struct change_watch *w = xcalloc(1, sizeof(*w));

	*w = (struct change_watch){
		.f = r->f, .newest_node = NO_NODE, .newest_offset = -1};
	changes_add_voters_step(&r->f->changes, r);
	return w;
}

void change_watch_after(struct change_watch *w, const struct replay *r)
{
	for (const struct event *ev = r->events; ev < r->events + r->n_events; ev++) {
		if (ev->kind == EVENT_CLAIM)
			change_watch_voters(r);
		if (!ev->topic ||
		    !changes_cover_topic(&r->f->run->header.plan, ev->topic) ||
		    r->f->end_ns <= r->f->begin_ns)
			continue;
		if (ev->kind == EVENT_TOPIC)
			change_watch_topic(w, &r->view, ev);
		else if (ev->kind == EVENT_PARTITION)
			change_watch_partition(w, &r->view, ev);
		else if (ev->kind == EVENT_LOG_START)
			change_watch_log_start(r->f, ev);
	}
}

void change_watch_finish(struct change_watch *w)
{
	find_logged_changes(w->f);
	changes_sort(&w->f->changes);
	partition_views_release(&w->partitions);
	free(w->topics);
	free(w);
}
