#include "runner/observe/offset_changes.h"

#include "base/mem.h"
#include "base/utf8.h"
#include "model/run/coordinator.h"
#include "model/run/watched.h"
#include "runner/observe/offset_shares.h"

/* More members of a group are counted, but not named. */
enum { MEMBERS_NAMED = 50, CLIENT_CHARS = 200 };

/* How long a partition, or the offsets of a group, are known. */
struct knowledge {
	/* NEVER: there was no answer yet */
	int64_t until_ns;
	/* Since the last answer, it was without a leader for some time. */
	bool was_closed;
};

struct observed_state {
	bool is;
	int64_t since_ns;
};

struct reported_partition {
	int64_t end, asked_ns;
	struct knowledge known;
};

struct reported_topic {
	char *name;
	struct reported_partition *partitions;
	size_t n_partitions;
	struct observed_state observed;
};

struct reported_share {
	struct share_progress progress;
	struct knowledge known;
	/* before the request */
	struct reported_partition log;
};

struct reported_commit {
	size_t topic;
	int32_t partition;
	int64_t offset;
	bool is_assigned;
	struct reported_share share;
};

struct reported_group {
	char *name;
	enum group_kind kind;
	/* coordinator, state and members, as one text */
	char *summary;
	struct reported_commit *commits;
	size_t n_commits;
	struct knowledge known;
	struct observed_state observed;
};

struct offset_changes {
	const struct plan *plan;
	probe_fn *publish;
	void *arg;
	struct reported_topic *topics;
	size_t n_topics, n_partitions;
	struct reported_group *groups;
	size_t n_groups;
	bool is_full;
};

struct offset_changes *offset_changes_new(const struct plan *plan, probe_fn *publish,
					  void *arg)
{
	struct offset_changes *c = xcalloc(1, sizeof(*c));

	*c = (struct offset_changes){.plan = plan, .publish = publish, .arg = arg};
	return c;
}

void offset_changes_free(struct offset_changes *c)
{
	for (size_t i = 0; i < c->n_topics; i++) {
		free(c->topics[i].name);
		free(c->topics[i].partitions);
	}
	for (size_t i = 0; i < c->n_groups; i++) {
		free(c->groups[i].name);
		free(c->groups[i].summary);
		free(c->groups[i].commits);
	}
	free(c->topics);
	free(c->groups);
	free(c);
}

/* ---- what is followed ---- */

static bool changes_have_room(struct offset_changes *c, size_t n, size_t most,
			      int64_t now_ns)
{
	struct event ev = EVENT(NOTE, now_ns);

	if (n < most)
		return true;
	event_set_fact(&ev, FACT_PLAIN(TOO_MANY_WATCHED));
	if (!c->is_full)
		c->publish(c->arg, &ev);
	event_release(&ev);
	c->is_full = true;
	return false;
}

static struct reported_topic *changes_topic(const struct offset_changes *c,
					    const char *name)
{
	for (size_t i = 0; i < c->n_topics; i++)
		if (strcmp(c->topics[i].name, name) == 0)
			return &c->topics[i];
	return NULL;
}

/* NULL: there are too many. */
static struct reported_topic *changes_enter_topic(struct offset_changes *c,
						  const char *name, int64_t now_ns)
{
	struct reported_topic *t = changes_topic(c, name);

	if (t || !changes_have_room(c, c->n_topics, WATCHED_PARTITIONS_MAX, now_ns))
		return t;
	t = GROW(c->topics, c->n_topics);
	t->name = xstrdup(name);
	return t;
}

static bool changes_enter_partition(struct offset_changes *c, struct reported_topic *t,
				    int32_t partition, int64_t now_ns)
{
	while (partition >= 0 && t->n_partitions <= (size_t)partition) {
		if (!changes_have_room(c, c->n_partitions, WATCHED_PARTITIONS_MAX,
				       now_ns))
			return false;
		*GROW(t->partitions, t->n_partitions) = (struct reported_partition){
			.end = -1, .known.until_ns = NEVER};
		c->n_partitions++;
	}
	return partition >= 0;
}

static struct reported_group *changes_group(const struct offset_changes *c,
					    const char *name)
{
	for (size_t i = 0; i < c->n_groups; i++)
		if (strcmp(c->groups[i].name, name) == 0)
			return &c->groups[i];
	return NULL;
}

void offset_changes_add_group(struct offset_changes *c, const char *name,
			      enum group_kind kind, int64_t now_ns)
{
	struct reported_group *g = changes_group(c, name);

	if (g) /* an empty group can be taken over */
		g->kind = kind;
	if (g || !plan_watches_group(c->plan, name) ||
	    !changes_have_room(c, c->n_groups, WATCHED_GROUPS_MAX, now_ns))
		return;
	*GROW(c->groups, c->n_groups) = (struct reported_group){
		.name = xstrdup(name), .kind = kind, .known.until_ns = NEVER};
}

enum group_kind offset_changes_group_kind(const struct offset_changes *c,
					  const char *name)
{
	const struct reported_group *g = changes_group(c, name);

	return g ? g->kind : GROUP_OF_CONSUMERS;
}

struct offset_query *offset_changes_partitions(struct offset_changes *c,
					       const struct view *view, int32_t broker,
					       int64_t now_ns, size_t *out_len)
{
	size_t len;
	const struct partition_view **all = view_partitions(view, &len);
	struct offset_query *queries = xcalloc(len + 1, sizeof(*queries));
	struct reported_topic *t = NULL;

	*out_len = 0;
	for (size_t i = 0; i < len; i++) {
		const struct partition_view *p = all[i];

		if (i == 0 || strcmp(p->topic, all[i - 1]->topic) != 0)
			t = plan_watches_topic(c->plan, p->topic)
				    ? changes_enter_topic(c, p->topic, now_ns)
				    : changes_topic(c, p->topic);
		if (t && changes_enter_partition(c, t, p->partition, now_ns) &&
		    p->leader == broker)
			queries[(*out_len)++] = (struct offset_query){
				p->topic, p->partition, OFFSET_LATEST};
	}
	free(all);
	return queries;
}

void offset_changes_groups(const struct offset_changes *c, const struct view *view,
			   int32_t broker, struct text_list *out)
{
	for (size_t i = 0; i < c->n_groups; i++) {
		const struct partition_view *p = coordinator_view(view,
								  c->groups[i].name);

		if (p && p->leader == broker)
			text_list_add(out, c->groups[i].name);
	}
}

/* ---- answers ---- */

/* `known`: until when the old value was true. */
static void offsets_event_add(struct event *ev, int32_t partition, int64_t offset,
			      const struct knowledge *known)
{
	*GROW(ev->offsets, ev->n_offsets) = (struct partition_offset){partition, offset};
	if (known->until_ns != NEVER && ev->at_ns - known->until_ns > ev->unsure_ns)
		ev->unsure_ns = ev->at_ns - known->until_ns;
	ev->up |= known->was_closed;
}

/* Its names are borrowed. */
static void offsets_event_publish(const struct offset_changes *c, struct event *ev)
{
	if (ev->n_offsets)
		c->publish(c->arg, ev);
	free(ev->offsets);
}

static void knowledge_renew(struct knowledge *k, int64_t asked_ns)
{
	if (k->until_ns == NEVER || asked_ns > k->until_ns)
		k->until_ns = asked_ns;
	k->was_closed = false;
}

static bool knowledge_is_recent(const struct knowledge *k, int64_t now_ns)
{
	return k->until_ns != NEVER && now_ns - k->until_ns <= OFFSETS_BLIND_NS;
}

/* Nothing can change at the moment. That does not mend a gap before it. */
static void knowledge_close(struct knowledge *k, int64_t now_ns)
{
	if (knowledge_is_recent(k, now_ns))
		*k = (struct knowledge){ns_max(k->until_ns, now_ns), true};
}

/* Partitions that were closed get an event of their own. */
static void changes_topic_ends(const struct offset_changes *c, struct reported_topic *t,
			       const struct offset_topic *ends, struct query_time at)
{
	struct event ev[2] = {EVENT(OFFSETS, at.answered_ns),
			      EVENT(OFFSETS, at.answered_ns)};

	for (size_t i = 0; i < ends->n_rows; i++) {
		const struct offset_row *row = &ends->rows[i];
		struct reported_partition *p;

		if ((size_t)row->partition >= t->n_partitions)
			continue;
		p = &t->partitions[row->partition];
		/* A new leader answers so until it has committed something. */
		if (row->error == KERR_OFFSET_NOT_AVAILABLE)
			knowledge_close(&p->known, at.asked_ns);
		if (row->error || row->offset < 0)
			continue;
		if (row->offset != p->end)
			offsets_event_add(&ev[p->known.was_closed], row->partition,
					  row->offset, &p->known);
		p->end = row->offset;
		p->asked_ns = at.asked_ns;
		knowledge_renew(&p->known, at.asked_ns);
	}
	for (size_t i = 0; i < ARRAY_LEN(ev); i++) {
		ev[i].topic = t->name;
		offsets_event_publish(c, &ev[i]);
	}
}

void offset_changes_ends(struct offset_changes *c, const struct offset_view *ends,
			 struct query_time at)
{
	for (size_t i = 0; i < ends->n_topics; i++) {
		struct reported_topic *t = changes_topic(c, ends->topics[i].name);

		if (t)
			changes_topic_ends(c, t, &ends->topics[i], at);
	}
}

/* NULL: there are too many. */
static struct reported_commit *changes_commit(struct offset_changes *c,
					      struct reported_group *g,
					      const struct reported_topic *t,
					      int32_t partition, int64_t now_ns)
{
	size_t topic = (size_t)(t - c->topics);
	struct reported_commit *added;

	for (size_t i = 0; i < g->n_commits; i++)
		if (g->commits[i].topic == topic && g->commits[i].partition == partition)
			return &g->commits[i];
	if (!changes_have_room(c, g->n_commits, WATCHED_PARTITIONS_MAX, now_ns))
		return NULL;
	added = GROW(g->commits, g->n_commits);
	*added = (struct reported_commit){
		.topic = topic,
		.partition = partition,
		.offset = -1,
		.share = {.known.until_ns = NEVER, .log.end = -1}};
	return added;
}

static void changes_topic_commits(struct offset_changes *c, struct reported_group *g,
				  const struct offset_topic *commits, int64_t at_ns)
{
	const struct reported_topic *t = changes_enter_topic(c, commits->name, at_ns);
	struct event ev = EVENT(OFFSETS, at_ns);

	for (size_t i = 0; t && i < commits->n_rows; i++) {
		const struct offset_row *row = &commits->rows[i];
		struct reported_commit *last =
			row->error || row->offset < 0
				? NULL
				: changes_commit(c, g, t, row->partition, at_ns);

		if (!last || last->offset == row->offset)
			continue;
		offsets_event_add(&ev, row->partition, row->offset, &g->known);
		last->offset = row->offset;
	}
	ev.name = g->name;
	ev.topic = commits->name;
	offsets_event_publish(c, &ev);
}

void offset_changes_commits(struct offset_changes *c, const char *group,
			    const struct group_offsets *commits, struct query_time at)
{
	struct reported_group *g = changes_group(c, group);

	if (!g || commits->error)
		return;
	for (size_t i = 0; i < commits->n_topics; i++)
		changes_topic_commits(c, g, &commits->topics[i], at.answered_ns);
	knowledge_renew(&g->known, at.asked_ns);
}

void offset_changes_ask_shares(struct offset_changes *c, const char *group)
{
	struct reported_group *g = changes_group(c, group);

	for (size_t i = 0; g && i < g->n_commits; i++) {
		struct reported_commit *last = &g->commits[i];
		const struct reported_topic *t = &c->topics[last->topic];

		if ((size_t)last->partition < t->n_partitions)
			last->share.log = t->partitions[last->partition];
	}
}

/* False: the row does not say how far the group is. */
static bool share_event_add(struct event *ev, struct reported_share *s,
			    const struct share_offset_row *row, int64_t asked_ns)
{
	struct share_answer a = {ev->at_ns, row->start, row->lag, s->log.end,
				 s->log.asked_ns};
	bool has_not_begun = row->start < 0 && !s->progress.n_answers;

	if (row->error || (!has_not_begun && (a.start < 0 || a.lag < 0 || a.end < 0)))
		return false;
	if (!has_not_begun && share_progress_add(&s->progress, a))
		offsets_event_add(ev, row->partition, s->progress.position, &s->known);
	knowledge_renew(&s->known, asked_ns);
	return true;
}

void offset_changes_shares(struct offset_changes *c, const char *group,
			   const struct share_offsets *shares, struct query_time at)
{
	struct reported_group *g = changes_group(c, group);
	bool is_known = true;

	if (!g || shares->error)
		return;
	for (size_t i = 0; i < shares->n_topics; i++) {
		const struct share_offset_topic *of = &shares->topics[i];
		struct event ev = EVENT(OFFSETS, at.answered_ns);
		const struct reported_topic *t = changes_enter_topic(c, of->name,
								     ev.at_ns);

		for (size_t k = 0; t && k < of->n_rows; k++) {
			struct reported_commit *last = changes_commit(
				c, g, t, of->rows[k].partition, ev.at_ns);

			is_known &= last && share_event_add(&ev, &last->share,
							    &of->rows[k], at.asked_ns);
		}
		ev.name = g->name;
		ev.topic = of->name;
		offsets_event_publish(c, &ev);
	}
	if (is_known)
		knowledge_renew(&g->known, at.asked_ns);
}

static void changes_assigned(struct offset_changes *c, struct reported_group *g,
			     const struct assigned_topic *a, int64_t now_ns)
{
	const struct reported_topic *t = changes_enter_topic(c, a->name, now_ns);
	struct event ev = EVENT(OFFSETS, now_ns);

	for (size_t i = 0; t && i < a->partitions.len; i++) {
		struct reported_commit *last = changes_commit(
			c, g, t, a->partitions.id[i], now_ns);

		if (!last || last->is_assigned)
			continue;
		last->is_assigned = true;
		*GROW(ev.offsets, ev.n_offsets) = (struct partition_offset){
			last->partition, OFFSET_ASSIGNED};
	}
	ev.name = g->name;
	ev.topic = a->name;
	offsets_event_publish(c, &ev);
}

static char *group_clients_text(const struct group_description *d)
{
	struct text_list sorted = {0};
	struct strbuf text = STRBUF_INIT;

	text_list_copy(&sorted, &d->members);
	text_list_sort(&sorted);
	for (size_t i = 0; i < sorted.len && i < MEMBERS_NAMED; i++) {
		strbuf_addstr(&text, i ? "\n" : "");
		utf8_add_escaped(&text, sorted.items[i], CLIENT_CHARS);
	}
	text_list_release(&sorted);
	return strbuf_detach(&text);
}

void offset_changes_members(struct offset_changes *c, const char *group,
			    int32_t coordinator, const struct group_description *d,
			    int64_t now_ns)
{
	struct reported_group *g = changes_group(c, group);
	struct event ev = EVENT(GROUP, now_ns);
	char *summary;

	if (!g || d->error)
		return;
	ev.name = g->name;
	ev.node = coordinator;
	ev.text = xasprintf("%s%s", g->kind == GROUP_OF_SHARES ? SHARE_STATE_PREFIX : "",
			    d->state);
	ev.member = (int)d->members.len;
	ev.clients = group_clients_text(d);
	summary = xasprintf("%d %s %d %s", ev.node, ev.text, ev.member, ev.clients);
	if (!g->summary || strcmp(g->summary, summary) != 0)
		c->publish(c->arg, &ev);
	free(g->summary);
	g->summary = summary;
	free(ev.clients);
	free(ev.text);
	for (size_t i = 0; i < d->n_assigned; i++)
		changes_assigned(c, g, &d->assigned[i], now_ns);
}

/* ---- what is observed ---- */

/* Does the replica not run, or say itself that it is not the leader? */
static bool replica_takes_no_writes(const struct node_view *n,
				    const struct partition_view *p)
{
	const struct partition_view *own;

	if (!n || n->process == PROCESS_EXITED || n->process == PROCESS_PAUSED)
		return n != NULL;
	own = partition_views_find(&n->partitions, p->topic, p->partition);
	/* A broker that has just been started does not listen yet. */
	return !n->answers[SIDE_BROKER] ? n->refuses[SIDE_BROKER]
					: own && own->leader != n->id;
}

static bool partition_is_closed(const struct view *view, const struct partition_view *p)
{
	for (size_t i = 0; p && i < p->replicas.len; i++)
		if (!replica_takes_no_writes(view_node(view, p->replicas.id[i]), p))
			return false;
	return p != NULL;
}

static bool knowledge_is_fresh(struct knowledge *k, const struct view *view,
			       const struct partition_view *p, int64_t now_ns)
{
	if (!knowledge_is_recent(k, now_ns))
		return false;
	if (partition_is_closed(view, p))
		knowledge_close(k, now_ns);
	return true;
}

/* `ev` has the name, and the time of the last answer. */
static void changes_set_observed(const struct offset_changes *c, struct observed_state *o,
				 struct event *ev, int64_t now_ns)
{
	if (o->is == ev->up)
		return;
	if (ev->up)
		ev->at_ns = now_ns;
	else if (ev->at_ns < o->since_ns)
		ev->at_ns = o->since_ns;
	*o = (struct observed_state){ev->up, ev->at_ns};
	c->publish(c->arg, ev);
}

static void changes_review_topic(const struct offset_changes *c, struct reported_topic *t,
				 const struct view *view, int64_t now_ns)
{
	struct event ev = EVENT(WATCHED, now_ns);

	ev.topic = t->name;
	ev.up = t->n_partitions > 0;
	for (size_t i = 0; i < t->n_partitions; i++) {
		struct knowledge *k = &t->partitions[i].known;

		if (knowledge_is_fresh(k, view, view_partition(view, t->name, (int32_t)i),
				       now_ns))
			continue;
		ev.up = false;
		if (k->until_ns != NEVER && k->until_ns < ev.at_ns)
			ev.at_ns = k->until_ns;
	}
	changes_set_observed(c, &t->observed, &ev, now_ns);
}

void offset_changes_review(struct offset_changes *c, const struct view *view,
			   int64_t now_ns)
{
	for (size_t i = 0; i < c->n_topics; i++)
		changes_review_topic(c, &c->topics[i], view, now_ns);
	for (size_t i = 0; i < c->n_groups; i++) {
		struct reported_group *g = &c->groups[i];
		struct event ev = EVENT(WATCHED, g->known.until_ns);
		/* A share group goes on without its coordinator. */
		const struct partition_view *needed =
			g->kind == GROUP_OF_SHARES ? NULL
						   : coordinator_view(view, g->name);

		ev.name = g->name;
		ev.up = knowledge_is_fresh(&g->known, view, needed, now_ns);
		changes_set_observed(c, &g->observed, &ev, now_ns);
	}
}
