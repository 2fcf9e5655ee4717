/* your_rows.c - the rows of the user's programs, groups and topics. */
#include "runner/report/timeline/your_rows.h"

#include "base/mem.h"
#include "model/run/watched.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/programs/programs.h"
#include "runner/analyse/subjects/application.h"
#include "runner/analyse/subjects/data_entries.h"
#include "runner/report/sections/watch_story.h"

/* Fills `s` up to the end of its last errors, and returns that. */
static int64_t row_add_errors(struct timeline_row *r, const struct findings *f,
			      struct span s, const struct spans *errors,
			      struct legend_key between)
{
	for (size_t i = 0; i < errors->len; i++) {
		struct span part = span_within(errors->at[i], s);

		if (!span_ns(part))
			continue;
		row_add_state(r, f, (struct span){s.from_ns, part.from_ns}, between, "",
			      MESSAGE_NONE);
		row_add_state(r, f, part,
			      (struct legend_key){LOOK_ERRORS, MSG_LANE_PROGRAM_ERRORS},
			      "", MESSAGE_NONE);
		s.from_ns = part.to_ns;
	}
	return s.from_ns;
}

static void row_of_program(struct timeline_row *r, const struct findings *f,
			   const struct program_finding *p)
{
	static const struct legend_key keys[] = {
		[PROGRAM_RUNS] = {LOOK_RUNNING, MSG_LANE_PROGRAM_RUNS},
		[PROGRAM_IS_PAUSED] = {LOOK_PAUSED, MSG_STATE_PAUSED},
		[PROGRAM_IS_STOPPED] = {LOOK_STOPPED, MSG_STATE_STOPPED},
		[PROGRAM_HAS_FINISHED] = {LOOK_IDLE, MSG_LANE_PROGRAM_FINISHED},
		[PROGRAM_HAS_EXITED] = {LOOK_HIT, MSG_LANE_PROGRAM_EXITED},
	};
	struct spans errors = program_output_errors(&p->output);

	r->what = program_is_service(p->plan) ? MESSAGE_PLAIN(LANE_SERVICE)
					      : MESSAGE_PLAIN(LANE_PROGRAM);
	r->name = xstrdup(p->plan->name);
	for (size_t i = 0; i < p->n_spans; i++) {
		struct span s = {p->spans[i].from_ns, p->spans[i].to_ns};

		if (p->spans[i].state == PROGRAM_RUNS)
			s.from_ns = row_add_errors(r, f, s, &errors, keys[PROGRAM_RUNS]);
		row_add_state(r, f, s, keys[p->spans[i].state], "", MESSAGE_NONE);
	}
	free(errors.at);
}

static void row_of_connector(struct timeline_row *r, const struct findings *f,
			     const struct connector_finding *c)
{
	static const struct legend_key keys[] = {
		[CONNECTOR_UNKNOWN] = {LOOK_UNKNOWN, MSG_STATE_NOT_OBSERVED},
		[CONNECTOR_RUNNING] = {LOOK_RUNNING, MSG_LANE_PROGRAM_RUNS},
		[CONNECTOR_IDLE] = {LOOK_IDLE, MSG_STATE_IDLE},
		[CONNECTOR_PAUSED] = {LOOK_PAUSED, MSG_STATE_PAUSED},
		[CONNECTOR_UNASSIGNED] = {LOOK_STOPPED, MSG_LANE_CONNECTOR_UNASSIGNED},
		[CONNECTOR_FAILED] = {LOOK_HIT, MSG_LANE_CONNECTOR_FAILED},
	};

	r->what = MESSAGE_PLAIN(LANE_CONNECTOR);
	r->name = watched_shown_name(c->name);
	row_add_state(r, f, (struct span){f->begin_ns, c->spans->when.from_ns},
		      keys[CONNECTOR_UNKNOWN], "", MESSAGE_NONE);
	for (size_t i = 0; i < c->n_spans; i++)
		row_add_state(r, f, c->spans[i].when, keys[c->spans[i].status.state], "",
			      MESSAGE_NONE);
}

static void row_add_progress(struct timeline_row *r, const struct findings *f,
			     const struct watch_finding *w, struct span s,
			     struct legend_key key, struct message detail)
{
	if (w->is_group)
		message_append(
			&detail, ", ",
			MESSAGE(WATCH_LAG_UP_TO, (uint64_t)watch_lag_within(w, s)));
	row_add_state(r, f, s, key, key.look == LOOK_FINE ? ", " : " ", detail);
}

/* A group without lag does not stall, but neither does it work while its topics get no records. */
static void row_add_working(struct timeline_row *r, const struct findings *f,
			    const struct watch_finding *w, struct span s)
{
	static const struct legend_key works = {LOOK_FINE, MSG_STATE_WORKING};
	struct legend_key waits = {LOOK_IDLE, w->is_group ? MSG_STATE_NOTHING_TO_READ
							  : MSG_STATE_IDLE};
	struct spans idle = watch_idle_spans(f, w);

	for (size_t i = 0; i < idle.len; i++) {
		struct span part = span_within(idle.at[i], s);

		if (!span_ns(part))
			continue;
		row_add_progress(r, f, w, (struct span){s.from_ns, part.from_ns}, works,
				 MESSAGE_NONE);
		row_add_state(r, f, part, waits, "", MESSAGE_NONE);
		s.from_ns = part.to_ns;
	}
	row_add_progress(r, f, w, s, works, MESSAGE_NONE);
	free(idle.at);
}

/* A time without a stall. */
static void row_add_moving(struct timeline_row *r, const struct findings *f,
			   const struct watch_finding *w, struct span s)
{
	static const struct legend_key idle = {LOOK_IDLE, MSG_STATE_IDLE},
				       unseen = {LOOK_UNKNOWN, MSG_STATE_NOT_OBSERVED};
	struct span early = span_within(s, w->before_members);

	if (span_ns(early)) {
		row_add_state(r, f, (struct span){s.from_ns, early.to_ns}, idle, "",
			      MESSAGE_NONE);
		s.from_ns = early.to_ns;
	}
	for (size_t i = 0; i <= w->unseen.len && span_ns(s); i++) {
		struct span gap = i < w->unseen.len ? w->unseen.at[i]
						    : (struct span){s.to_ns, s.to_ns};

		if (gap.to_ns <= s.from_ns)
			continue;
		gap.from_ns = ns_min(ns_max(gap.from_ns, s.from_ns), s.to_ns);
		gap.to_ns = ns_min(gap.to_ns, s.to_ns);
		if (w->is_measured && w->records)
			row_add_working(r, f, w, (struct span){s.from_ns, gap.from_ns});
		else
			row_add_state(r, f, (struct span){s.from_ns, gap.from_ns},
				      w->is_measured ? idle : unseen, "", MESSAGE_NONE);
		row_add_state(r, f, gap, unseen, "", MESSAGE_NONE);
		s.from_ns = gap.to_ns;
	}
}

static void row_of_health(struct timeline_row *r, const struct findings *f)
{
	const struct legend_key fine = {LOOK_FINE, MSG_STATE_SERVED},
				out = {LOOK_PARTLY, MSG_STATE_PARTLY};
	struct spans all = health_outage_spans(f);
	int64_t from_ns = f->begin_ns;

	r->what = MESSAGE_PLAIN(LANE_WHOLE_CLUSTER);
	for (size_t i = 0; i < all.len; i++) {
		row_add_state(r, f, (struct span){from_ns, all.at[i].from_ns}, fine, "",
			      MESSAGE_NONE);
		row_add_state(r, f, all.at[i], out, " ",
			      message_outage(span_ns(all.at[i]), 0, OUTAGE_IN_PROSE));
		from_ns = all.at[i].to_ns;
	}
	row_add_state(r, f, (struct span){from_ns, f->end_ns}, fine, "", MESSAGE_NONE);
	free(all.at);
}

void row_of_yours(struct timeline_row *r, const struct findings *f, size_t index)
{
	const struct watch_finding *w;
	const struct outage *s;
	int64_t from_ns = f->begin_ns;
	struct subject of;

	if (f->health && index + 1 == watch_rows_count(f)) {
		row_of_health(r, f);
		return;
	}
	if (connector_of_row(f, index)) {
		row_of_connector(r, f, connector_of_row(f, index));
		return;
	}
	if (!watch_of_row(f, index, &of)) {
		row_of_program(r, f, &f->programs[index]);
		return;
	}
	w = of.watch;
	r->what = w->is_group ? MESSAGE_PLAIN(LANE_GROUP) : MESSAGE_PLAIN(LANE_TOPIC);
	r->name = watched_shown_name(w->name);
	for (size_t i = 0; (s = subject_outage_at(f, &of, i)); i++) {
		struct message length = message_duration(span_ns(outage_sure(s)));

		row_add_moving(r, f, w, (struct span){from_ns, s->from_latest_ns});
		row_add_progress(r, f, w, outage_sure(s),
				 (struct legend_key){LOOK_DOWN, MSG_LANE_WATCH_STALLED},
				 s->open ? MESSAGE(STATE_TO_THE_END, length) : length);
		from_ns = s->to_earliest_ns;
	}
	row_add_moving(r, f, w, (struct span){from_ns, f->end_ns});
}

/* ---- what was found damaged after the run ---- */

static bool entry_has_row(const struct findings *f, const struct data_entry *x)
{
	return (x->topic || x->group) && entry_weight_in(f, x->kind) == ENTRY_DAMAGE;
}

size_t damaged_rows_count(const struct findings *f)
{
	size_t n = 0;

	for (size_t i = 0; f->user_data && i < f->user_data->len; i++)
		n += entry_has_row(f, &f->user_data->entries[i]);
	return n;
}

void row_of_damaged(struct timeline_row *r, const struct findings *f, size_t index)
{
	const struct data_entry *x = f->user_data->entries;
	struct row_bar *b = GROW(r->bars, r->len);

	while (!entry_has_row(f, x) || index-- > 0)
		x++;
	r->what = x->group ? MESSAGE_PLAIN(LANE_GROUP) : MESSAGE_PLAIN(LANE_TOPIC);
	r->name = watched_shown_name(x->group ? x->group : x->topic);
	*b = (struct row_bar){.from_ns = f->begin_ns,
			      .to_ns = f->end_ns,
			      .look = LOOK_DOWN,
			      .rank = LOOK_DOWN,
			      .value = -1,
			      .state = MSG_STATE_AFFECTED,
			      .text = MESSAGE(STATE_UNTIMED, entry_sentence(x))};
	if (entry_kind_anomaly(x->kind) == ANOMALY_LOST)
		b->state = MSG_STATE_RECORDS_LOST;
	if (entry_kind_anomaly(x->kind) == ANOMALY_SKIPPED)
		b->state = MSG_STATE_RECORDS_SKIPPED;
}
