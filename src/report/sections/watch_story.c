#include "report/sections/watch_story.h"

#include "analyse/application/programs.h"
#include "model/run/watched.h"

enum { STALLS_LISTED = 10, TROUBLES_LISTED = 3, MEMBERS_LISTED = 5 };

static bool watch_is_shown(const struct findings *f, const struct watch_finding *w)
{
	return w->is_active ||
	       plan_names_watched(&f->run->header.plan, w->name, w->is_group);
}

size_t watch_rows_count(const struct findings *f)
{
	size_t n = f->programs ? f->run->header.plan.n_programs : 0;

	for (size_t i = 0; i < f->n_watches; i++)
		n += watch_is_shown(f, &f->watches[i]);
	return n;
}

const struct watch_finding *watch_of_row(const struct findings *f, size_t index)
{
	size_t row = f->run->header.plan.n_programs;

	for (size_t i = 0; i < f->n_watches; i++)
		if (watch_is_shown(f, &f->watches[i]) && row++ == index)
			return &f->watches[i];
	return NULL;
}

/* ---- groups and topics ---- */

static int64_t watch_longest_wait_ns(const struct watch_finding *w)
{
	int64_t most_ns = WAIT_KEPT_NS;

	for (size_t i = 0; i < w->n_waits; i++)
		if (span_ns(outage_possible(&w->waits[i])) > most_ns)
			most_ns = span_ns(outage_possible(&w->waits[i]));
	return most_ns;
}

static struct message watch_progress(const struct findings *f,
				     const struct watch_finding *w)
{
	const struct outage *told = w->unended ? w->unended : w->longest;

	if (!w->is_measured)
		return MESSAGE(WATCH_NO_COMMITS, watch_subject(w->name, w->is_group));
	if (!w->records && !w->is_group)
		return MESSAGE(WATCH_NO_RECORDS, watch_subject(w->name, false));
	if (!w->records && !w->n_waits)
		return MESSAGE(WATCH_NOTHING_TO_READ, watch_subject(w->name, true));
	if (told)
		return watch_ending_message(w,
					    watch_stall_message(f, w, outage_sure(told)));
	return watch_steady_message(w, watch_longest_wait_ns(w));
}

struct message sentence_watch(const struct findings *f, const struct watch_finding *w)
{
	struct message m = watch_progress(f, w);
	int64_t unseen_ns = 0;

	if (w->drained == WATCH_YES && w->records)
		m = MESSAGE(WATCH_DRAINED, m);
	if (w->drained == WATCH_NO || w->stopped_program)
		m = MESSAGE(WATCH_BEHIND, m, message_number((uint64_t)w->end_lag));
	if (w->stopped_program)
		message_append(
			&m, "; ",
			MESSAGE(WATCH_STOPPED_EARLY, message_text(w->stopped_program)));
	for (size_t i = 0; i < w->unseen.len; i++)
		unseen_ns += span_ns(w->unseen.at[i]);
	return unseen_ns ? MESSAGE(WATCH_UNSEEN, m, message_duration(unseen_ns)) : m;
}

static bool watch_is_troubled(const struct watch_finding *w)
{
	return w->comeback != COMEBACK_YES || w->drained == WATCH_NO ||
	       w->stopped_program;
}

static void story_add_watch_details(struct sentences *all, const struct findings *f,
				    const struct watch_finding *w)
{
	struct message members = MESSAGE_NONE;

	for (size_t i = 0; i < w->n_stalls && i < STALLS_LISTED; i++) {
		const struct outage *s = &w->stalls[i];
		struct message m = MESSAGE(WATCH_STALL_FROM,
					   message_duration(span_ns(outage_sure(s))),
					   message_at(s->from_latest_ns - f->begin_ns));

		if (s->action >= 0)
			m = MESSAGE(NEAREST_FAULT, m,
				    sentence_action_at(f, &f->actions[s->action]));
		sentences_add(all, SENTENCE_DETAIL, m);
	}
	if (w->usual_ns >= WAIT_KEPT_NS && f->n_actions)
		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE(WATCH_USUAL, message_duration(w->usual_ns)));
	for (size_t i = 0; i < w->clients.len && i < MEMBERS_LISTED; i++)
		message_append(&members, ", ", message_text(w->clients.items[i]));
	if (w->clients.len > MEMBERS_LISTED)
		members = MESSAGE(STORY_MORE, members,
				  message_number(w->clients.len - MEMBERS_LISTED));
	if (members.en)
		sentences_add(all, SENTENCE_DETAIL, MESSAGE(WATCH_MEMBERS, members));
}

/* ---- programs ---- */

static bool program_finished_early(const struct findings *f,
				   const struct program_finding *p)
{
	return p->finished_ns != NEVER && f->n_actions &&
	       p->finished_ns < f->actions[0].requested_ns;
}

static struct message sentence_program(const struct findings *f,
				       const struct program_finding *p)
{
	struct message name = message_text(p->plan->name), m;

	if (p->exits)
		m = MESSAGE(PROGRAM_ENDED, name);
	else if (program_finished_early(f, p))
		m = MESSAGE(PROGRAM_FINISHED_EARLY, name,
			    message_at(p->finished_ns - f->begin_ns));
	else if (p->finished_ns != NEVER)
		m = MESSAGE(PROGRAM_FINISHED, name,
			    message_at(p->finished_ns - f->begin_ns));
	else
		m = MESSAGE(PROGRAM_RAN, name);
	return p->ignored_stop ? MESSAGE(PROGRAM_NOT_STOPPED, m) : m;
}

/* ---- all of them ---- */

static void story_add_watch_limits(struct sentences *all, const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	bool is_written = false;

	for (size_t i = 0; i < f->n_watches; i++)
		is_written |= f->watches[i].records > 0;
	if (plan->watch.all_topics && !is_written && f->end_ns > f->begin_ns)
		sentences_add(all, SENTENCE_BAD, MESSAGE_PLAIN(WATCH_NO_TOPIC));
	if (findings_watch_is_partial(f))
		sentences_add(all, SENTENCE_BAD, MESSAGE_PLAIN(WATCH_TOO_MANY));
	if (plan->n_programs && !plan->capture && !f->n_arrivals)
		sentences_add(all, SENTENCE_BAD, MESSAGE_PLAIN(PROGRAM_NOT_CHECKED));
}

void story_add_watches(struct sentences *all, const struct findings *f, bool details)
{
	for (size_t i = 0, n = watch_rows_count(f); i < n; i++) {
		const struct watch_finding *w = watch_of_row(f, i);

		if (!w && f->end_ns <= f->begin_ns && !f->programs[i].exits)
			continue;
		if (!w) {
			sentences_add(all, f->programs[i].exits ? SENTENCE_BAD : 0,
				      sentence_program(f, &f->programs[i]));
			continue;
		}
		sentences_add(all, watch_is_troubled(w) ? SENTENCE_BAD : 0,
			      sentence_watch(f, w));
		if (details)
			story_add_watch_details(all, f, w);
	}
	story_add_watch_limits(all, f);
}

struct sentences story_watches(const struct findings *f, bool details)
{
	struct sentences all = {0};

	story_add_watches(&all, f, details);
	return all;
}

struct sentences story_watches_within(const struct findings *f, struct span s)
{
	struct sentences all = {0};

	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *w = &f->watches[i];
		struct span stall = watch_stall_within(w, s);

		if (!watch_is_shown(f, w))
			continue;
		if (span_ns(stall))
			sentences_add(&all, SENTENCE_BAD,
				      watch_stall_message(f, w, stall));
		else if (!w->is_measured || watch_is_unseen_within(w, s))
			sentences_add(&all, 0,
				      MESSAGE(WATCH_PARTLY_SEEN,
					      watch_subject(w->name, w->is_group)));
		else
			sentences_add(&all, 0,
				      MESSAGE(WATCH_NO_STALL,
					      watch_subject(w->name, w->is_group)));
	}
	return all;
}

struct sentences story_watch_troubles(const struct findings *f)
{
	struct sentences all = {0};
	size_t troubled = 0;

	for (size_t i = 0, n = watch_rows_count(f); i < n; i++) {
		const struct watch_finding *w = watch_of_row(f, i);

		if (w && watch_is_troubled(w) && troubled++ < TROUBLES_LISTED)
			sentences_add(&all, SENTENCE_BAD, sentence_watch(f, w));
		if (!w && (f->programs[i].ignored_stop ||
			   program_finished_early(f, &f->programs[i])))
			sentences_add(&all, SENTENCE_BAD,
				      sentence_program(f, &f->programs[i]));
	}
	if (troubled > TROUBLES_LISTED)
		sentences_add(
			&all, SENTENCE_BAD,
			MESSAGE(WATCH_MORE, message_number(troubled - TROUBLES_LISTED)));
	story_add_watch_limits(&all, f);
	return all;
}
