#include "runner/analyse/programs/group_waits.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/programs/overtaken.h"

/* A group in one partition. Its spans are the times within which something happened. */
struct position_wait {
	bool is_waiting, has_committed;
	struct span begin;
	/* It has a commit that may be from before an outage, and so ends the wait only if no lag is left. */
	bool is_doubtful;
	struct span doubt;
	/* the wait that its last commit has ended */
	int64_t last_wait_ns;
	/* Its lag is known: the partition was assigned, or its commit has moved. */
	bool is_read;
	/* the time before that in which records may have waited for a member */
	struct span unread;
	/* Those records may be waiting still: it has not committed since. */
	bool owes_unread;
	bool is_assigned;
	struct overtaken overtaken;
};

static void position_end_wait(const struct wait_replay *r, struct subject_replay *s,
			      struct position_wait *p, struct span end)
{
	subject_add_wait(r, &s->found, p->begin, end, false);
	p->is_waiting = p->is_doubtful = false;
}

/* To be called when offsets have changed within `when`, and before they change. */
static void group_review_waits(const struct wait_replay *r, struct subject_replay *s,
			       const struct watched_group *g, struct span when)
{
	struct watch_finding *w = &s->found;
	int64_t lag = watched_lag(g, r->now);

	while (s->n_positions < g->n_positions)
		(void)GROW(s->positions, s->n_positions);
	for (size_t i = 0; i < g->n_positions; i++) {
		struct position_wait *p = &s->positions[i];
		bool has_lag = watched_position_lag(g, &g->positions[i], r->now) > 0;

		overtaken_add_offset(&p->overtaken, g->positions[i].offset, when.to_ns);
		if (has_lag && !p->is_waiting) {
			p->is_waiting = true;
			p->begin = when;
		} else if (!has_lag && p->is_waiting && !p->is_doubtful) {
			position_end_wait(r, s, p, when);
		} else if (!has_lag && p->is_doubtful &&
			   when.to_ns - p->doubt.to_ns > OFFSETS_AGREE_NS) {
			position_end_wait(r, s, p, p->doubt);
		}
	}
	if (!w->n_lags || w->lags[w->n_lags - 1].records != lag)
		*GROW(w->lags, w->n_lags) = (struct lag_sample){when.to_ns, lag};
}

void replay_review_groups(struct wait_replay *r, const struct event *ev, struct span when)
{
	const struct watched_group *own = ev->name ? watched_group(r->now, ev->name)
						   : NULL;
	const struct watched_topic *t = ev->name ? NULL
						 : watched_topic(r->now, ev->topic);

	for (size_t i = 0; i < (t ? t->n_readers : own != NULL); i++) {
		const struct watched_group *g = t ? &r->now->groups[t->readers[i]] : own;

		group_review_waits(r, replay_subject(r, g->name, true, when.to_ns), g,
				   when);
	}
}

/* No part of this wait is certain: the group may not have wanted the records from before its assignment. */
static void position_end_unread(const struct wait_replay *r, struct subject_replay *s,
				struct position_wait *p, struct span end)
{
	if (p->owes_unread)
		subject_add_wait(r, &s->found,
				 (struct span){p->unread.from_ns, end.to_ns}, end, false);
	p->owes_unread = false;
}

static void position_commit(const struct wait_replay *r, struct subject_replay *s,
			    struct position_wait *p, struct span when, bool is_doubtful)
{
	if (p->has_committed) {
		struct span wait = {p->is_waiting ? p->begin.to_ns : when.to_ns,
				    when.to_ns};

		if (s->found.moved_ns == NEVER)
			s->first_moved_ns = when.to_ns;
		s->found.moved_ns = when.to_ns;
		subject_add_usual(r, &s->found, wait);
		if (llabs(span_ns(wait) - p->last_wait_ns) <= WAIT_KEPT_NS &&
		    (s->found.repeated_ns < 0 || span_ns(wait) < s->found.repeated_ns))
			s->found.repeated_ns = span_ns(wait);
		p->last_wait_ns = span_ns(wait);
	}
	p->has_committed = true;
	position_end_unread(r, s, p, when);
	if (p->is_waiting && !is_doubtful) {
		position_end_wait(r, s, p, when);
	} else if (p->is_waiting) {
		p->is_doubtful = true;
		p->doubt = when;
	}
}

/* Before the first fault, the application is starting. */
static void position_begin_reading(const struct wait_replay *r,
				   const struct subject_replay *s,
				   struct position_wait *p, const struct event *ev,
				   int32_t partition)
{
	const struct subject_replay *t = replay_find_subject(r, ev->topic, false);

	p->is_read = true;
	if (s->joined_ns != NEVER && ev->at_ns >= r->f->first_fault_ns)
		p->unread = unassigned_span(r->f, ev->topic, partition,
					    t ? &t->first_records : NULL,
					    (struct span){s->joined_ns, ev->at_ns});
}

static void group_add_unassigned(const struct wait_replay *r, struct watch_finding *w,
				 struct span s)
{
	subject_add_unseen(r, w, s);
	if (span_ns(s) >= WAIT_KEPT_NS && span_ns(s) > span_ns(w->unassigned))
		w->unassigned = s;
}

static void position_assign(const struct wait_replay *r, struct subject_replay *s,
			    struct position_wait *p, bool has_lag)
{
	p->is_assigned = true;
	p->owes_unread = span_ns(p->unread) >= WAIT_KEPT_NS &&
			 (!p->has_committed || has_lag);
	group_add_unassigned(r, &s->found, p->unread);
}

void replay_commits(struct wait_replay *r, const struct event *ev, struct span when)
{
	struct subject_replay *s = replay_subject(r, ev->name, true, ev->at_ns);
	const struct watched_group *g = watched_group(r->now, ev->name);
	size_t topic = (size_t)(watched_topic(r->now, ev->topic) - r->now->topics);

	while (s->n_positions < g->n_positions)
		(void)GROW(s->positions, s->n_positions);
	for (size_t i = 0; i < ev->n_offsets; i++) {
		const struct partition_offset *o = &ev->offsets[i];
		size_t k = watched_position_index(g, topic, o->partition);
		struct position_wait *p;

		if (k >= s->n_positions || !watched_offset_is_valid(o))
			continue;
		p = &s->positions[k];
		if (g->positions[k].is_read && !p->is_read)
			position_begin_reading(r, s, p, ev, o->partition);
		if (o->offset == OFFSET_ASSIGNED)
			position_assign(
				r, s, p,
				watched_position_lag(g, &g->positions[k], r->now) > 0);
		else
			position_commit(r, s, p, when, ev->up);
	}
}

void replay_log_start(const struct wait_replay *r, const struct event *ev)
{
	const struct watched_topic *t = watched_topic(r->now, ev->topic);

	for (size_t i = 0; t && i < t->n_readers; i++) {
		const struct watched_group *g = &r->now->groups[t->readers[i]];
		struct subject_replay *s = replay_find_subject(r, g->name, true);
		size_t k = watched_position_index(g, (size_t)(t - r->now->topics),
						  ev->partition);

		if (s && k < s->n_positions)
			overtaken_add_log_start(&s->positions[k].overtaken, r->f->run,
						ev);
	}
}

static void text_list_add_new(struct text_list *l, const char *text, size_t len)
{
	enum { NAMES_KEPT = 100 };
	char *name = xstrndup(text, len);

	if (l->len < NAMES_KEPT && !text_list_has(l, name))
		text_list_add(l, name);
	free(name);
}

/* As a client does that assigns partitions to itself. A member's first commit may be seen just before the member. */
static bool group_read_without_members(const struct subject_replay *s)
{
	return s->found.moved_ns != NEVER &&
	       s->joined_ns - s->first_moved_ns > OFFSETS_AGREE_NS;
}

void group_add_members(const struct wait_replay *r, struct subject_replay *s,
		       const struct event *ev)
{
	struct watch_finding *w = &s->found;

	if (ev->member > 0 && s->joined_ns == NEVER) {
		s->joined_ns = ev->at_ns;
		if (ev->at_ns >= r->f->first_fault_ns && !group_read_without_members(s))
			w->before_members = (struct span){r->f->begin_ns, ev->at_ns};
	}
	w->is_active |= ev->member > 0;
	w->is_share_group = ev->text && str_starts(ev->text, SHARE_STATE_PREFIX);
	for (const char *line = ev->clients ? ev->clients : ""; *line;) {
		size_t len = strcspn(line, "\n"), host = len;

		while (host > 0 && line[host - 1] != '@')
			host--;
		text_list_add_new(&w->clients, line, host ? host - 1 : len);
		if (host)
			text_list_add_new(&w->hosts, line + host, len - host);
		line += len + (line[len] == '\n');
	}
}

static int64_t group_overtaken(const struct subject_replay *s,
			       const struct watched_group *g)
{
	int64_t records = 0;

	for (size_t i = 0; i < s->n_positions && records < INT64_MAX / 2; i++)
		if (g->positions[i].is_read)
			records += s->positions[i].overtaken.records;
	return records;
}

static bool group_subscribes_to(const struct subject_replay *s,
				const struct watched_group *g, size_t topic)
{
	for (size_t i = 0; s->joined_ns != NEVER && i < s->n_positions; i++)
		if (s->positions[i].is_assigned && g->positions[i].topic == topic)
			return true;
	return false;
}

/* A group that subscribes to a topic is meant to get all its partitions, also those that are added later. */
static void group_add_never_assigned(const struct wait_replay *r,
				     struct subject_replay *s,
				     const struct watched_group *g, size_t topic)
{
	const struct watched_topic *t = &r->now->topics[topic];
	const struct subject_replay *ends = replay_find_subject(r, t->name, false);

	if (!ends || !group_subscribes_to(s, g, topic))
		return;
	for (int32_t i = 0; (size_t)i < t->n_partitions; i++) {
		size_t k = watched_position_index(g, topic, i);

		if (k < g->n_positions &&
		    (g->positions[k].is_read ||
		     g->positions[k].offset >= t->partitions[i].end))
			continue;
		if (!partition_got_records(r->f, t, i, &ends->first_records))
			continue;
		group_add_unassigned(
			r, &s->found,
			unassigned_span(r->f, t->name, i, &ends->first_records,
					(struct span){s->joined_ns, r->end_ns}));
		if (s->found.drained == WATCH_YES)
			s->found.drained = WATCH_UNKNOWN;
	}
}

static bool group_reached_poison(const struct wait_replay *r,
				 const struct watched_group *g)
{
	int64_t most = 0;
	bool has = false;

	for (size_t i = 0; r->unpoisoned && i < g->n_positions; i++) {
		int64_t lag = watched_position_lag(g, &g->positions[i], r->now);

		has = lag > most
			      ? !watched_position_lag(g, &g->positions[i], r->unpoisoned)
			      : has;
		most = ns_max(most, lag);
	}
	return has;
}

void group_finish(struct wait_replay *r, struct subject_replay *s,
		  const struct watched_group *g)
{
	struct watch_finding *w = &s->found;
	struct span end = {ns_min(s->unseen_since_ns, r->end_ns), r->end_ns};

	for (size_t i = 0; i < s->n_positions; i++) {
		const char *topic = r->now->topics[g->positions[i].topic].name;
		struct position_wait *p = &s->positions[i];

		if (p->is_doubtful && !watched_position_lag(g, &g->positions[i], r->now))
			position_end_wait(r, s, p, p->doubt);
		if (p->is_waiting) {
			subject_add_wait(r, w, p->begin, end, true);
			position_end_unread(r, s, p, end);
		}
		if (g->positions[i].is_read && !text_list_has(&w->topics, topic))
			text_list_add(&w->topics, topic);
		w->end_partition_lag = ns_max(
			w->end_partition_lag,
			watched_position_lag(g, &g->positions[i],
					     r->written ? r->written : r->now));
	}
	w->records = g->committed.total;
	w->has_reached_poison = group_reached_poison(r, g);
	w->commits_too_low = g->commits_too_low && !w->is_share_group;
	w->overtaken = group_overtaken(s, g);
	w->is_active |= w->records > 0;
	w->end_lag = watched_lag(g, r->written ? r->written : r->now);
	w->is_measured = watched_group_commits(g) ||
			 (w->topics.len && !watched_lag(g, r->now));
	if (r->written && w->is_measured)
		w->drained = w->end_lag ? WATCH_NO : WATCH_YES;
	for (size_t i = 0; i < r->now->n_topics; i++)
		group_add_never_assigned(r, s, g, i);
}

void group_add_unseen_topics(const struct wait_replay *r, struct watch_finding *w)
{
	for (size_t i = 0; i < w->topics.len; i++) {
		const struct subject_replay *t = replay_find_subject(
			r, w->topics.items[i], false);

		w->is_seen_at_end &= t && t->found.is_seen_at_end;
		if (!t) /* no broker has ever answered for it */
			subject_add_unseen(r, w,
					   (struct span){r->f->begin_ns, r->f->end_ns});
		for (size_t k = 0; t && k < t->found.unseen.len; k++)
			*GROW(w->unseen.at, w->unseen.len) = t->found.unseen.at[k];
	}
	if (!w->is_seen_at_end)
		w->drained = WATCH_UNKNOWN;
}
