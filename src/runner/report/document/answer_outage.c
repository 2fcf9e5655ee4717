/* answer_outage.c - did the workloads go on? Those that went through the same share a sentence. */
#include "runner/report/document/answers.h"
#include "runner/report/sections/watch_story.h"
#include "runner/report/sections/whole_cluster.h"

#include "base/mem.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/workloads/spans.h"
#include "runner/report/sections/outage_story.h"

/* ---- the end of a span ---- */

/* The last period of `s`. */
static struct period period_at_end(const struct findings *f, size_t workload,
				   struct span s)
{
	struct period *all, last = {.state = AVAILABILITY_NOT_MEASURED};
	size_t len = availability_periods(f, workload, &all);

	for (size_t i = 0; i < len && all[i].from_ns < s.to_ns; i++)
		last = all[i];
	free(all);
	return last;
}

/* Has a consumer had nothing to read for no longer than a pause between two records? */
static bool period_is_pause_so_far(const struct findings *f, size_t workload,
				   struct period p, int64_t until_ns)
{
	struct setbacks seen = {0};

	if (p.state != AVAILABILITY_NOTHING_TO_READ)
		return false;
	setbacks_add(&seen, f, workload, (struct span){p.from_ns, until_ns});
	return !span_ns(seen.nothing_to_read);
}

/* `s` without the outage at its end that availability_within() counts to what follows. */
static struct span span_without_next_outage(const struct findings *f, size_t workload,
					    struct span s)
{
	struct period last = period_at_end(f, workload, s);
	struct availability_sum with, without;

	if (last.from_ns > s.from_ns &&
	    period_is_pause_so_far(f, workload, last, s.to_ns))
		return span_without_next_outage(f, workload,
						(struct span){s.from_ns, last.from_ns});
	if (!availability_is_out(last.state) || last.from_ns <= s.from_ns)
		return s;
	with = availability_within(f, workload, s);
	without = availability_within(f, workload,
				      (struct span){s.from_ns, last.from_ns});
	if (with.ns[last.state] > without.ns[last.state])
		return s;
	return span_without_next_outage(f, workload,
					(struct span){s.from_ns, last.from_ns});
}

enum availability availability_at_end(const struct findings *f, size_t workload,
				      struct span s)
{
	return period_at_end(f, workload, span_without_next_outage(f, workload, s)).state;
}

/* ---- what a workload went through ---- */

struct course {
	size_t workload;
	/* Its sentence; of an outage, what the workload could not do. MSG_COUNT: it has been told. */
	enum msg_id what;
	/* Of its longest outage; NULL: it had none. */
	const struct window *window;
	int64_t length_ns, bar_ns;
	/* Other partitions were served for a part of that outage; for most of it. */
	bool is_uneven, is_partial;
	/* It lasted to the end of the measurement. */
	bool is_open;
	/* Of that outage, or of the time without anything to read. */
	struct span extent;
	struct message why;
};

/* Of partitions that were out for about as long within `s`, the one that was out longest in all:
 * questions about different phases then give one length for one outage. */
static void course_take_longest(struct course *c, const struct findings *f, struct span s,
				int64_t within_ns)
{
	const struct workload_finding *load = &f->workloads[c->workload];

	for (size_t i = 0; operation_targets(load->operation) == TARGETS_PARTITIONS &&
			   i < load->n_windows;
	     i++) {
		const struct window *x = &load->windows[i];
		struct span whole = {outage_start_ns(&x->outage),
				     outage_end_ns(&x->outage)};

		if (window_length(f, x).ns > window_length(f, c->window).ns &&
		    2 * spans_covered(&whole, 1, (struct span){s.from_ns, s.to_ns}) >=
			    within_ns) {
			c->window = x;
			c->extent = whole;
		}
	}
}

/* Had a consumer nothing to read until its outage? Then nobody saw the start. */
static bool course_start_is_unseen(const struct findings *f, const struct course *c)
{
	struct span before = {f->begin_ns, c->extent.from_ns};

	return period_at_end(f, c->workload, before).state ==
	       AVAILABILITY_NOTHING_TO_READ;
}

static struct message course_length_text(struct writer *w, const struct course *c,
					 enum outage_form form)
{
	return sentence_with_user_wait(
		w->f, c->extent,
		w->is_verbose ? message_outage(c->length_ns, c->bar_ns, form)
			      : message_outage_briefly(c->length_ns, c->bar_ns, form));
}

static bool course_is_pause(const struct writer *w, const struct course *c)
{
	return !w->is_verbose && c->window && !c->is_open &&
	       outage_is_pause(c->length_ns);
}

static void course_set_outage(struct writer *w, struct course *c, struct span s,
			      const struct setbacks *worst)
{
	int64_t late_ns = w->plan->workloads[c->workload].late_after_ns;

	c->window = worst->outage.window;
	c->extent = worst->extent;
	course_take_longest(c, w->f, s, worst->outage.ns);
	c->bar_ns = window_length(w->f, c->window).bar_ns;
	c->why = outage_in_plain_words(w, c->window);
	c->is_uneven = window_total_ns(w->f, c->window, c->extent) <
		       (c->extent.to_ns - c->extent.from_ns) / 10 * 9;
	c->is_partial = c->is_uneven &&
			2 * window_total_ns(w->f, c->window, s) < worst->outage.ns;
	if (course_start_is_unseen(w->f, c))
		c->why = MESSAGE(R_START_UNSEEN, c->why);
	if (c->extent.from_ns + late_ns < s.from_ns && c->extent.to_ns <= s.to_ns &&
	    !c->window->outage.open)
		c->what = MSG_R_RESUMED;
	else
		c->what = outage_effect(c->window, c->is_partial);
	c->is_open = window_lasts_to_the_end(w->f, c->window) &&
		     c->extent.to_ns >=
			     ns_min(w->f->end_ns, outage_end_ns(&c->window->outage));
	c->extent = span_within(c->extent, (struct span){w->f->begin_ns, w->f->end_ns});
	c->length_ns = span_ns(c->extent);
	if (course_is_pause(w, c)) {
		c->why = MESSAGE_EMPTY;
		c->is_partial = false;
		c->what = c->what == MSG_R_RESUMED ? c->what
						   : outage_effect(c->window, false);
	}
}

static struct course course_of(struct writer *w, const struct answer_query *q, size_t i)
{
	struct span s = span_without_next_outage(w->f, i, q->s);
	struct availability_sum sum = availability_within(w->f, i, q->s);
	struct scheduled_load load = answer_load_sum(w, q, i);
	struct course c = {.workload = i, .why = MESSAGE_EMPTY};
	struct setbacks worst = {0};

	setbacks_add(&worst, w->f, i, s);
	if (availability_is_out(sum.state) && worst.outage.window) {
		course_set_outage(w, &c, s, &worst);
	} else if (availability_is_out(sum.state)) {
		c.what = MSG_R_STILL_OUT;
	} else if (worst.nothing_to_read.to_ns > worst.nothing_to_read.from_ns) {
		c.what = MSG_R_NOTHING_TO_READ;
		c.extent = worst.nothing_to_read;
		c.why = MESSAGE_PLAIN(R_NONE_ACKED);
	} else if (sum.state == AVAILABILITY_NOT_MEASURED &&
		   workload_lacks_outcomes(&w->f->workloads[i], q->s)) {
		c.what = MSG_R_UNRECORDED;
	} else if (load.due == 0) {
		c.what = MSG_R_IDLE;
	} else if (worst.silence.window) {
		c.what = MSG_R_SOME_BROKERS;
	} else {
		c.what = load.served < load.due ? MSG_R_NOT_ALL_IN_TIME : MSG_R_SERVED;
	}
	return c;
}

/* ---- sentences ---- */

/* Is its sentence of the form "could not ... for ..."? */
static bool course_is_told_as_outage(const struct course *c)
{
	return c->window && c->what != MSG_COUNT && c->what != MSG_R_RESUMED;
}

/* Outages with one reason share a sentence, whatever each workload could not do. */
static bool courses_match(const struct course *a, const struct course *b)
{
	bool are_outages = course_is_told_as_outage(a) && course_is_told_as_outage(b);

	return (a->what == b->what || are_outages) && strcmp(a->why.en, b->why.en) == 0 &&
	       a->is_open == b->is_open && a->extent.from_ns <= b->extent.to_ns &&
	       b->extent.from_ns <= a->extent.to_ns;
}

/* Workloads that share a sentence. */
struct course_group {
	/* With the effect that they have in common. */
	struct course longest;
	int64_t last_end_ns;
	/* WORKLOAD_REQUEST also if they differ. */
	enum workload_kind kind;
	struct message_list names;
	/* Their names, with a remark where only some partitions were out. */
	struct message_list remarked;
	/* No answer has told of one of their outages before. */
	bool is_new;
};

static void course_group_add(struct writer *w, struct course_group *g,
			     const struct course *c)
{
	enum msg_id what = c->what == g->longest.what ? c->what : MSG_R_NO_ANSWERS;
	struct message name = w_client_introduced(w, c->workload);
	enum workload_kind kind = w->plan->workloads[c->workload].kind;

	g->kind = !g->names.len || g->kind == kind ? kind : WORKLOAD_REQUEST;
	message_list_add(&g->names, name);
	message_list_add(&g->remarked, c->is_partial ? MESSAGE(C_IN_PART, name) : name);
	if (c->length_ns > g->longest.length_ns)
		g->longest = *c;
	g->longest.what = what;
	if (c->extent.to_ns > g->last_end_ns)
		g->last_end_ns = c->extent.to_ns;
}

static struct message course_group_length(struct writer *w, const struct course_group *g)
{
	const struct course *c = &g->longest;
	struct message length = course_length_text(w, c, OUTAGE_IN_PROSE);

	if (course_is_pause(w, c))
		return length;
	if (g->names.len > 1 ||
	    (c->is_uneven && !length_is_vague(c->length_ns, c->bar_ns)))
		return MESSAGE(R_UP_TO, length);
	return length;
}

static void course_group_say(struct writer *w, const struct course_group *g)
{
	const struct course *c = &g->longest;
	struct message n = name_form(g->names.len), effect;
	struct message from = w_when(w, c->extent.from_ns),
		       to = w_when(w, c->extent.to_ns);
	struct message subject = c->what == MSG_R_NO_ANSWERS
					 ? w_clients_named(w, WORKLOAD_REQUEST,
							   &g->remarked)
					 : w_clients_named(w, g->kind, &g->names);

	if (c->what == MSG_R_RESUMED) {
		w_say(w,
		      WORDED(w,
			     g->is_new && !w->is_verbose && *c->why.en ? MSG_B_RESUMED_WHY
								       : c->what,
			     subject, n, w_when(w, g->last_end_ns),
			     course_group_length(w, g), c->why));
		return;
	}
	effect = WORDED(w, c->what, subject, n, from, to, c->why);
	if (!course_is_told_as_outage(c))
		w_say_all(w, sentences_of(effect));
	else if (course_is_pause(w, c))
		w_say(w, MESSAGE(B_PAUSED, effect, course_group_length(w, g)));
	else if (c->is_open)
		w_say(w, WORDED(w, MSG_R_OUT_OPEN, effect, from, c->why));
	else
		w_say(w, WORDED(w, MSG_R_OUT, effect, course_group_length(w, g), from, to,
				c->why));
}

static bool course_is_new(struct writer *w, const struct course *c)
{
	return w_first_time(w, "outage %p", (const void *)c->window);
}

/* The first of `all`, together with the later ones that match it. */
static void courses_say_first(struct writer *w, struct course *all, size_t len)
{
	const struct course first = all[0];
	struct course_group g = {.longest = first, .last_end_ns = first.extent.to_ns};

	for (struct course *c = all; c < all + len; c++)
		if (courses_match(&first, c)) {
			course_group_add(w, &g, c);
			g.is_new |= course_is_new(w, c);
			c->what = MSG_COUNT;
		}
	course_group_say(w, &g);
}

/* ---- evidence ---- */

static void courses_write_table(struct writer *w, const struct answer_query *q,
				const struct course *all, size_t len)
{
	HEAD(w, MSG_T_CLIENT, MSG_T_SERVED, MSG_T_LATE, MSG_T_FAILED,
	     MSG_T_LONGEST_WHOLE);
	for (const struct course *c = all; c < all + len; c++) {
		struct scheduled_load load = answer_load_sum(w, q, c->workload);

		w_table_row(w,
			    VALUES(w_client(w, c->workload),
				   count_out_of(load.served, load.due), load.late,
				   load.rejected + load.unknown,
				   c->window ? course_length_text(w, c, OUTAGE_WITH_BAR)
					     : NO_VALUE));
	}
}

/* A rebalance that takes long has waited for a member; the coordinator's log says when it gave up. */
static void course_quote_group_log(struct writer *w, const struct answer_query *q,
				   const struct course *c)
{
	const char *group = w->plan->workloads[c->workload].group;

	if (!c->window || c->window->why.reason != REASON_REBALANCE || !group)
		return;
	for (size_t i = 0; i < w->f->n_log_patterns; i++) {
		const struct log_pattern_row *r = &w->f->log_patterns[i];

		if (r->subject == LOG_ABOUT_GROUP && log_row_is_in(r, c->extent) &&
		    strstr(r->line, message_textf(" group %s ", group).en)) {
			if (w_first_time(w, "%s", r->line))
				evidence_log_line(w, q, r, c->extent);
			return;
		}
	}
}

static void course_say_offsets_topic(struct writer *w, const struct course *c)
{
	struct message text = c->window && c->window->why.ns[REASON_COORDINATOR_GONE] &&
					      w->plan->workloads[c->workload].group
				      ? settings_offsets_text(w)
				      : MESSAGE_NONE;

	if (text.en && w_first_time(w, "offsets topic"))
		w_say(w, text);
}

/* A stop may take its whole timeout, in which clients are served as before. */
static void courses_explain_table(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];

		if (a->phase == (int)q->first && a->killed.len &&
		    a->effective_ns != NEVER) {
			w_paragraph(w, MESSAGE(R_BEFORE_EFFECT,
					       message_duration(a->effective_ns -
								q->s.from_ns)));
			return;
		}
	}
}

/* Without details, a workload that stands in for the programs is told only if it ended otherwise than they did. */
static bool course_is_wanted(const struct writer *w, const struct answer_query *q,
			     size_t i)
{
	struct program_progress programs;
	enum availability end;

	if (!question_means(w, q, ANSWER_OUTAGE, i) ||
	    !workload_is_scheduled(&w->f->workloads[i]))
		return false;
	if (w->is_verbose || !workload_stands_in(w, i, q->s))
		return true;
	programs = programs_progress(w, q->s,
				     w->plan->workloads[i].kind == WORKLOAD_PRODUCE
					     ? KIND_BIT(SUBJECT_TOPIC)
					     : KIND_BIT(SUBJECT_GROUP));
	end = availability_at_end(w->f, i, q->s);
	return availability_is_out(end) || end == AVAILABILITY_NOTHING_TO_READ
		       ? programs.going || programs.unseen
		       : programs.stopped || programs.unseen;
}

static void answer_say_watches(struct writer *w, const struct answer_query *q)
{
	struct message all = sentences_join(story_watches_within(w->f, q->s));

	if (all.en)
		w_say(w, MESSAGE(OUTPUT_BY_BROKERS, all));
}

/* kchaos' clients may work while the rest of an external cluster does not. */
static void answer_say_whole_cluster(struct writer *w, const struct answer_query *q)
{
	struct episode_filter which = episodes_of_run(w->f, EPISODES_NEW,
						      health_told_ns(w->f));
	struct message all;

	which.within = q->s;
	all = ailments_text(&which, WEIGHT_OUTAGE);
	if (all.en)
		w_say(w, MESSAGE(B_IN_CLUSTER, all));
}

void answer_outage(struct writer *w, const struct answer_query *q)
{
	struct course *all = xcalloc(w->plan->n_workloads + 1, sizeof(*all));
	size_t len = 0;

	programs_say_progress(w, q);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (course_is_wanted(w, q, i))
			all[len++] = course_of(w, q, i);
	if (len && w->is_verbose) {
		courses_write_table(w, q, all, len);
		courses_explain_table(w, q);
	}
	for (size_t i = 0; i < len; i++) {
		if (w->is_verbose)
			course_quote_group_log(w, q, &all[i]);
		if (all[i].what != MSG_COUNT)
			courses_say_first(w, all + i, len - i);
		course_say_offsets_topic(w, &all[i]);
	}
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (question_means(w, q, ANSWER_OUTAGE, i) &&
		    !w->f->workloads[i].measurable && !w->f->workloads[i].perf)
			w_say(w, MESSAGE(NOT_MEASURABLE, w_workload_name(w, i)));
	if (!w->plan->n_programs && question_means_all(w, q, ANSWER_OUTAGE))
		answer_say_watches(w, q);
	if (w->f->health && question_means_all(w, q, ANSWER_OUTAGE))
		answer_say_whole_cluster(w, q);
	free(all);
}

void answer_longest_outage(struct writer *w, const struct answer_query *q,
			   const struct figure *longest)
{
	struct course c = {0};
	bool is_new;

	if (longest->window)
		c = course_of(w, q, longest->window->workload);
	is_new = c.window && course_is_new(w, &c);
	if (is_new && !c.is_open && c.length_ns == (int64_t)longest->value)
		w_say(w, MESSAGE_PLAIN(C_LONGEST));
	else if (longest->window)
		w_say(w, MESSAGE(C_LONGEST_TOLD, w_client(w, longest->window->workload),
				 sentence_with_user_wait(w->f, c.extent, longest->text)));
	else
		w_say(w, MESSAGE(C_LONGEST_OTHER, longest->text, longest->whose));
	if (is_new)
		courses_say_first(w, &c, 1);
}
