#include "runner/report/sections/watch_story.h"

#include "model/run/watched.h"
#include "runner/analyse/programs/programs.h"
#include "runner/analyse/programs/stall_cause.h"
#include "runner/analyse/subjects/application.h"
#include "runner/report/sections/output_story.h"

enum { STALLS_LISTED = 10, TROUBLES_LISTED = 3, MEMBERS_LISTED = 5 };

static bool watch_next_shown(const struct findings *f, struct subject *s)
{
	while (subject_next_watched(f, s))
		if (s->is_active ||
		    plan_names_watched(&f->run->header.plan, s->watch->name,
				       s->watch->is_group))
			return true;
	return false;
}

static size_t programs_count(const struct findings *f)
{
	return f->programs ? f->run->header.plan.n_programs : 0;
}

/* They come first. */
static size_t process_rows_count(const struct findings *f)
{
	const struct application *a = subject_of_capture(f).application;

	return programs_count(f) + (a ? a->n_connectors : 0);
}

const struct connector_finding *connector_of_row(const struct findings *f, size_t index)
{
	return index >= programs_count(f) && index < process_rows_count(f)
		       ? &subject_of_capture(f)
				  .application->connectors[index - programs_count(f)]
		       : NULL;
}

size_t watch_rows_count(const struct findings *f)
{
	size_t n = process_rows_count(f) + (f->health != NULL);

	for (struct subject s = {0}; watch_next_shown(f, &s);)
		n++;
	return n;
}

bool watch_of_row(const struct findings *f, size_t index, struct subject *out)
{
	size_t row = process_rows_count(f);

	for (*out = (struct subject){0}; watch_next_shown(f, out);)
		if (row++ == index)
			return true;
	return false;
}

/* ---- groups and topics ---- */

static struct message watch_progress(const struct findings *f, const struct subject *s)
{
	const struct watch_finding *w = s->watch;
	struct subject_outage told = subject_unended_outage(f, s);

	if (!s->is_measured)
		return watch_unmeasured_message(w);
	if (!w->records && s->kind == SUBJECT_TOPIC)
		return MESSAGE(WATCH_NO_RECORDS, subject_name(f, s));
	if (watch_had_nothing_to_read(w))
		return MESSAGE(WATCH_NOTHING_TO_READ, subject_name(f, s));
	if (!told.is_open)
		told = subject_longest_outage(f, s);
	if (!told.ns)
		return watch_steady_message(w, told.possible_ns);
	return watch_ending_message(
		w, watch_stall_message(f, w, subject_outage_span(&told)));
}

struct message sentence_watch(const struct findings *f, const struct subject *s)
{
	const struct watch_finding *w = s->watch;
	const struct subject_outage longest = subject_longest_outage(f, s);
	struct message m = watch_progress(f, s);
	int64_t unseen_ns = 0;

	if (w->drained == WATCH_YES && w->records)
		m = MESSAGE(WATCH_DRAINED, m);
	if (w->drained == WATCH_NO || w->stopped_program)
		m = MESSAGE(WATCH_BEHIND, m, w->end_lag);
	if (w->stopped_program)
		message_append(&m, "; ",
			       MESSAGE(WATCH_STOPPED_EARLY, w->stopped_program));
	if (w->overtaken)
		m = MESSAGE_OF(w->is_share_group ? MSG_WATCH_SHARE_OVERTAKEN
						 : MSG_WATCH_OVERTAKEN,
			       m, w->overtaken);
	for (size_t i = 0; i < w->unseen.len; i++)
		unseen_ns += span_ns(w->unseen.at[i]);
	if (unseen_ns)
		m = MESSAGE(WATCH_UNSEEN, m, message_duration(unseen_ns));
	if (longest.ns && longest.is_partly_seen)
		m = MESSAGE(WATCH_MAYBE_LONGER, m, message_duration(longest.possible_ns));
	return watch_late_start_message(w, ALL_TIME,
					watch_unassigned_message(w, ALL_TIME, m));
}

static struct message topic_got_message(const struct watch_finding *w, int64_t records,
					bool is_complete)
{
	struct message m = MESSAGE_OF(is_complete ? MSG_TOPIC_GOT : MSG_TOPIC_GOT_LEAST,
				      watch_name(w), records);

	return w->may_have_markers ? MESSAGE(TOPIC_WITH_MARKERS, m) : m;
}

struct message sentence_topic_total(const struct subject *s)
{
	const struct watch_finding *w = s->watch;
	struct message m = topic_got_message(w, topic_growth(w), w->is_seen_at_end);

	return w->records_before ? MESSAGE(TOPIC_HAD_BEFORE, m, w->records_before) : m;
}

static bool watch_is_troubled(const struct subject *s)
{
	return s->comeback != COMEBACK_YES || s->watch->drained == WATCH_NO ||
	       s->watch->stopped_program || s->watch->overtaken;
}

static void story_add_watch_details(struct sentences *all, const struct findings *f,
				    const struct subject *of)
{
	const struct watch_finding *w = of->watch;
	struct message members = MESSAGE_NONE;
	const struct outage *s;

	for (size_t i = 0; i < STALLS_LISTED && (s = subject_outage_at(f, of, i)); i++) {
		struct stall_cause cause = stall_cause_of(f, w, s);
		struct message m = MESSAGE(WATCH_STALL_FROM,
					   message_duration(span_ns(outage_sure(s))),
					   message_at(s->from_latest_ns - f->begin_ns));

		if (s->action >= 0)
			m = MESSAGE(NEAREST_FAULT, m,
				    sentence_action_at(f, &f->actions[s->action]));
		if (cause.longest || cause.absent)
			message_append(&m, "; ", stall_cause_message(f, &cause));
		sentences_add(all, SENTENCE_DETAIL, m);
	}
	if (w->usual_ns >= WAIT_KEPT_NS && findings_have_fault(f))
		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE(WATCH_USUAL, message_duration(w->usual_ns)));
	for (size_t i = 0; i < w->clients.len && i < MEMBERS_LISTED; i++)
		message_append(&members, ", ", message_text(w->clients.items[i]));
	if (w->clients.len > MEMBERS_LISTED)
		members = MESSAGE(STORY_MORE, members, w->clients.len - MEMBERS_LISTED);
	if (members.en)
		sentences_add(all, SENTENCE_DETAIL, MESSAGE(WATCH_MEMBERS, members));
}

/* ---- programs ---- */

static size_t program_starts(const struct program_finding *p)
{
	size_t n = 0;

	for (size_t i = 0; i < p->n_spans; i++)
		n += p->spans[i].state == PROGRAM_RUNS &&
		     (i == 0 || p->spans[i - 1].state != PROGRAM_IS_PAUSED);
	return n;
}

static bool program_finished_early(const struct findings *f,
				   const struct program_finding *p)
{
	return p->finished_ns != NEVER && findings_have_fault(f) &&
	       program_starts(p) == 1 && p->finished_ns < f->first_fault_ns;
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
	else if (p->finished_ns != NEVER && program_starts(p) > 1)
		m = MESSAGE(PROGRAM_RAN_OFTEN, name, program_starts(p));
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
	if (findings_lack_traffic(f))
		sentences_add(all, SENTENCE_BAD, MESSAGE_PLAIN(WATCH_NO_TOPIC));
	if (findings_watch_is_partial(f))
		sentences_add(all, SENTENCE_BAD, MESSAGE_PLAIN(WATCH_TOO_MANY));
}

struct sentences story_watches(const struct findings *f, bool details)
{
	struct sentences all = {0};

	for (size_t i = 0; i < programs_count(f); i++) {
		struct message m = sentence_program(f, &f->programs[i]);

		if (f->programs[i].exits ||
		    (f->end_ns > f->begin_ns && (details || m.id != MSG_PROGRAM_RAN)))
			sentences_add(&all, f->programs[i].exits ? SENTENCE_BAD : 0, m);
		story_add_output_errors(&all, f, &f->programs[i], details);
	}
	for (struct subject s = {0}; watch_next_shown(f, &s);) {
		sentences_add(&all, watch_is_troubled(&s) ? SENTENCE_BAD : 0,
			      sentence_watch(f, &s));
		if (details && programs_count(f) && topic_growth(s.watch))
			sentences_add(&all, SENTENCE_DETAIL, sentence_topic_total(&s));
		if (details)
			story_add_watch_details(&all, f, &s);
	}
	story_add_watch_limits(&all, f);
	return all;
}

struct subject_outage watch_stall_of_phases(const struct findings *f,
					    const struct subject *s, struct span phases)
{
	struct subject_outage o = subject_outage_within(f, s, phases);

	if (o.ns && o.from_ns > phases.from_ns && o.from_ns + o.ns >= phases.to_ns &&
	    phases.to_ns < f->end_ns && o.ns <= stall_threshold_ns(s->watch))
		return subject_outage_within(f, s,
					     (struct span){phases.from_ns, o.from_ns});
	return o;
}

/* The records that a program's topic got, with its longest stall `o`. None: it got none, or their number is unknown. */
static struct message topic_progress_within(const struct findings *f,
					    const struct watch_finding *w,
					    const struct subject_outage *o,
					    struct span within)
{
	int64_t records = topic_growth_within(f, w, within);
	struct span whole = watch_ended_stall(w, subject_outage_span(o), within.to_ns);
	struct message m;

	if (records <= 0 || !programs_count(f))
		return MESSAGE_NONE;
	m = topic_got_message(w, records, true);
	if (!o->ns)
		return o->is_partly_seen || span_ns(watch_stall_within(w, within))
			       ? m
			       : MESSAGE(TOPIC_GOT_STEADILY, m);
	if (span_ns(whole) && whole.from_ns < within.from_ns)
		return MESSAGE(TOPIC_GOT_AGAIN, m, message_duration(span_ns(whole)),
			       message_at(whole.to_ns - f->begin_ns));
	return MESSAGE(TOPIC_GOT_WITH_STALL, m, message_duration(o->ns),
		       message_at(o->from_ns - f->begin_ns));
}

struct sentences story_watches_within(const struct findings *f, struct span within)
{
	struct sentences all = {0};

	for (struct subject s = {0}; watch_next_shown(f, &s);) {
		struct subject_outage o = watch_stall_of_phases(f, &s, within);
		struct message got = topic_progress_within(f, s.watch, &o, within);
		bool is_told = got.en != NULL;

		if (is_told)
			sentences_add(&all, o.ns ? SENTENCE_BAD : 0, got);
		else if (o.ns)
			sentences_add(
				&all, SENTENCE_BAD,
				watch_stall_message(f, s.watch, subject_outage_span(&o)));
		if (o.is_partly_seen)
			sentences_add(&all, 0,
				      MESSAGE(WATCH_PARTLY_SEEN, subject_name(f, &s)));
		else if (!o.ns && !is_told)
			sentences_add(
				&all, 0,
				subject_outage_within(f, &s, within).ns
					? MESSAGE(WATCH_AS_USUAL, subject_name(f, &s))
					: MESSAGE(WATCH_NO_STALL, subject_name(f, &s)));
	}
	return all;
}

struct sentences story_watch_troubles(const struct findings *f, bool with_errors)
{
	struct sentences all = {0};
	size_t troubled = 0;

	for (size_t i = 0; i < programs_count(f); i++)
		if (f->programs[i].ignored_stop ||
		    program_finished_early(f, &f->programs[i]))
			sentences_add(&all, SENTENCE_BAD,
				      sentence_program(f, &f->programs[i]));
	for (size_t i = 0; with_errors && i < programs_count(f); i++)
		story_add_output_errors(&all, f, &f->programs[i], false);
	for (struct subject s = {0}; watch_next_shown(f, &s);)
		if (watch_is_troubled(&s) && troubled++ < TROUBLES_LISTED)
			sentences_add(&all, SENTENCE_BAD, sentence_watch(f, &s));
	if (troubled > TROUBLES_LISTED)
		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(WATCH_MORE, troubled - TROUBLES_LISTED));
	story_add_watch_limits(&all, f);
	return all;
}
