#include "runner/analyse/programs/waits.h"

#include "base/mem.h"
#include "model/plan/program.h"
#include "runner/analyse/programs/group_waits.h"

/* A topic that changed less often was not being written. */
enum { ACTIVE_CHANGES = 3 };

/* ---- topics ---- */

/* A silence certainly lasted until the earliest time of any later write, and at most since the latest time at which
 * an earlier one can have begun. */
static void topic_finish(const struct wait_replay *r, struct subject_replay *s)
{
	struct watch_finding *w = &s->found;
	int64_t unseen_ns = ns_min(s->unseen_since_ns, r->f->end_ns);
	int64_t *earliest = xcalloc(s->n_writes + 1, sizeof(*earliest));
	struct span last = {INT64_MIN / 2, INT64_MIN / 2};

	earliest[s->n_writes] = s->unseen_since_ns;
	for (size_t i = s->n_writes; i-- > 0;)
		earliest[i] = ns_min(earliest[i + 1], s->writes[i].from_ns);
	for (size_t i = 0; i < s->n_writes && last.to_ns < r->f->end_ns; i++) {
		struct span next = s->writes[i];

		/* Until its first record, the application is starting. */
		if (i > 0 || next.to_ns >= r->f->first_fault_ns)
			subject_add_wait(r, w, last,
					 (struct span){earliest[i], next.to_ns}, false);
		if (i > 0 && next.to_ns >= r->f->begin_ns)
			subject_add_usual(r, w, (struct span){last.to_ns, next.to_ns});
		w->is_active |= s->n_writes >= ACTIVE_CHANGES &&
				next.to_ns >= r->f->begin_ns &&
				next.to_ns < r->f->first_fault_ns;
		last = (struct span){ns_max(last.from_ns, next.from_ns), next.to_ns};
	}
	if (last.to_ns < r->f->end_ns)
		subject_add_wait(r, w, last, (struct span){unseen_ns, r->f->end_ns},
				 true);
	w->is_measured = true;
	w->may_have_markers = r->now && r->now->has_transactions;
	free(earliest);
}

/* Before the event is applied. */
static void replay_first_ends(struct wait_replay *r, const struct event *ev)
{
	struct watch_finding *w = &replay_subject(r, ev->topic, false, ev->at_ns)->found;
	const struct watched_topic *t = watched_topic(r->now, ev->topic);

	for (size_t i = 0; i < ev->n_offsets; i++) {
		const struct partition_offset *o = &ev->offsets[i];

		if (watched_offset_is_valid(o) && o->offset > 0 &&
		    (!t || (size_t)o->partition >= t->n_partitions ||
		     t->partitions[o->partition].end < 0))
			w->records_before += o->offset;
	}
}

static void topic_add_growth(struct watch_finding *w, const struct watched_topic *t,
			     int64_t at_ns)
{
	int64_t records = -w->records_before;

	for (size_t i = 0; i < t->n_partitions; i++)
		records += t->partitions[i].end > 0 ? t->partitions[i].end : 0;
	records = records > 0 ? records : 0;
	while (w->n_growth && w->growth[w->n_growth - 1].records > records)
		at_ns = w->growth[--w->n_growth].at_ns;
	if (records > topic_growth(w))
		*GROW(w->growth, w->n_growth) = (struct lag_sample){at_ns, records};
}

static void replay_ends(struct wait_replay *r, const struct event *ev, struct span when)
{
	struct subject_replay *s = replay_subject(r, ev->topic, false, ev->at_ns);
	const struct watched_topic *t = watched_topic(r->now, ev->topic);
	int64_t records = t->written;

	first_records_add(&s->first_records, t, when.from_ns);
	if (records > s->found.records && !ev->up) {
		*GROW(s->writes, s->n_writes) = when;
		s->found.moved_ns = ev->at_ns;
	}
	s->found.records = records;
	topic_add_growth(&s->found, t, ev->at_ns);
}

/* ---- all events ---- */

static void replay_observed(struct wait_replay *r, const struct event *ev)
{
	struct subject_replay *s = replay_subject(r, ev->name ? ev->name : ev->topic,
						  ev->name != NULL, ev->at_ns);

	/* A topic that has just been created has no leaders yet. */
	if (ev->up && s->unseen_since_ns != INT64_MAX &&
	    (s->was_observed || ev->at_ns >= r->f->first_fault_ns))
		subject_add_unseen(r, &s->found,
				   (struct span){s->unseen_since_ns, ev->at_ns});
	s->was_observed |= ev->up;
	s->unseen_since_ns = ev->up ? INT64_MAX : ev->at_ns;
}

static void replay_watch_event(struct wait_replay *r, const struct event *ev)
{
	struct span when = {ev->at_ns - ns_max(ev->unsure_ns, 0), ev->at_ns};

	if (ev->kind == EVENT_OFFSETS && r->now)
		replay_review_groups(r, ev, when);
	if (ev->kind == EVENT_OFFSETS && !ev->name)
		replay_first_ends(r, ev);
	watched_apply(&r->now, ev);
	if (ev->kind == EVENT_OFFSETS) {
		for (size_t i = 0; i < r->now->n_groups; i++)
			r->now->groups[i].commits_too_low =
				r->last->groups[i].commits_too_low;
		(ev->name ? replay_commits : replay_ends)(r, ev, when);
		replay_review_groups(r, ev, when);
	} else if (ev->kind == EVENT_GROUP) {
		group_add_members(r, replay_subject(r, ev->name, true, ev->at_ns), ev);
	} else if (ev->kind == EVENT_LOG_START && r->now) {
		replay_log_start(r, ev);
	} else if (ev->kind == EVENT_WATCHED) {
		replay_observed(r, ev);
	} else if (ev->kind == EVENT_RUN && r->now && !r->written && ev->text &&
		   strcmp(ev->text, MARK_WRITTEN) == 0) {
		r->written = watched_copy(r->now);
	}
}

static void subject_finish(struct wait_replay *r, struct subject_replay *s)
{
	struct watch_finding *w = &s->found;
	const struct watched_group *g = watched_group(r->now, w->name);

	w->is_seen_at_end = s->unseen_since_ns == INT64_MAX;
	if (!w->is_seen_at_end)
		subject_add_unseen(r, w, (struct span){s->unseen_since_ns, r->f->end_ns});
	if (!w->is_group)
		topic_finish(r, s);
	else if (g)
		group_finish(r, s, g);
}

static void subject_replay_release(struct subject_replay *s)
{
	free(s->positions);
	free(s->writes);
	free(s->first_records.at_ns);
}

/* Groups rest before a poison record, and at the end. */
static struct watched *replay_to_end(const struct timeline *t, int64_t poison_ns,
				     int64_t end_ns)
{
	struct watched *w = nullptr;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= end_ns; i++) {
		if (i > 0 && t->at[i - 1].at_ns < poison_ns &&
		    t->at[i].at_ns >= poison_ns)
			watched_find_low_commits(w, poison_ns);
		watched_apply(&w, &t->at[i]);
	}
	watched_find_low_commits(w, end_ns);
	return w;
}

void find_waits(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	int64_t read_ns = run_mark_ns(f, MARK_READ), poison_ns = findings_poison_ns(f);
	struct wait_replay r = {.f = f,
				.resumed_ns = run_mark_ns(f, MARK_RESUMED),
				.end_ns = read_ns == NEVER ? f->end_ns : read_ns};

	r.last = replay_to_end(t, poison_ns, r.end_ns);
	for (size_t i = 0; i < t->len && t->at[i].at_ns <= r.end_ns; i++) {
		if (poison_ns != NEVER && t->at[i].at_ns >= poison_ns && r.now &&
		    !r.unpoisoned)
			r.unpoisoned = watched_copy(r.now);
		replay_watch_event(&r, &t->at[i]);
	}
	for (size_t i = 0; i < r.len; i++)
		subject_finish(&r, &r.subjects[i]);
	for (size_t i = 0; i < r.len; i++) {
		if (r.subjects[i].found.is_group)
			group_add_unseen_topics(&r, &r.subjects[i].found);
		*GROW(f->watches, f->n_watches) = r.subjects[i].found;
		subject_replay_release(&r.subjects[i]);
	}
	free(r.subjects);
	watched_free(r.now);
	watched_free(r.last);
	watched_free(r.written);
	watched_free(r.unpoisoned);
}
