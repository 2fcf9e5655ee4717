/* answer_programs.c - how the user's programs fared, by what the brokers saw of their topics and groups. */
#include "runner/report/document/answers.h"
#include "runner/report/sections/watch_story.h"
#include "runner/report/sections/whole_cluster.h"

#include "runner/analyse/programs/programs.h"
#include "runner/analyse/programs/stall_cause.h"
#include "runner/analyse/workloads/spans.h"

enum { TOTALS_TOLD = 3, PROGRESSES_TOLD = 4 };

bool programs_may_write(const struct writer *w)
{
	for (size_t i = 0; i < w->plan->n_programs; i++)
		if (w->plan->programs[i].program_role != PROGRAM_CONSUMER)
			return true;
	return false;
}

static bool programs_have_printed_errors(const struct writer *w)
{
	for (size_t i = 0; w->f->programs && i < w->plan->n_programs; i++)
		for (size_t k = 0; k < w->f->programs[i].output.len; k++)
			if (w->f->programs[i].output.lines[k].weight >= LINE_COMPLAINT)
				return true;
	return false;
}

void programs_say_totals(struct writer *w)
{
	struct message_list all = {0};
	size_t n = 0;

	if (!programs_may_write(w) || findings_have_users_records(w->f))
		return;
	for (struct subject s = {0}; subject_next_written(w->f, &s);)
		if (n++ < TOTALS_TOLD)
			message_list_add(&all, sentence_topic_total(&s));
	if (n > TOTALS_TOLD)
		message_list_add(&all, MESSAGE(TOTALS_MORE, n - TOTALS_TOLD));
	if (n && (w->is_verbose || w_first_time(w, "totals at all")))
		w_say(w,
		      WORDED(w,
			     programs_have_printed_errors(w) && w_first_time(w, "totals")
				     ? MSG_TOTALS_COMPARE
				     : MSG_TOTALS_UNCHECKED,
			     message_list_and(&all)));
}

/* ---- which topics and groups show how the programs fared ---- */

/* Have all programs that may have this role finished at some time within `s`? Then a stall needs no fault. */
static bool programs_rest_within(const struct writer *w, enum program_role role,
				 struct span s)
{
	size_t n = 0, resting = 0;

	for (const struct program_finding *p = w->f->programs;
	     p < w->f->programs + w->plan->n_programs; p++) {
		bool rests = false;

		if (p->plan->program_role != role &&
		    p->plan->program_role != PROGRAM_ROLE_UNKNOWN)
			continue;
		for (size_t i = 0; i < p->n_spans; i++)
			rests |= p->spans[i].state == PROGRAM_HAS_FINISHED &&
				 p->spans[i].from_ns < s.to_ns &&
				 p->spans[i].to_ns > s.from_ns;
		n++;
		resting += rests;
	}
	return n && resting == n;
}

bool programs_next_subject(const struct writer *w, struct span s, unsigned kinds,
			   struct subject *x)
{
	while (w->plan->n_programs && subject_next_watched(w->f, x)) {
		bool is_group = x->kind == SUBJECT_GROUP;

		if (kinds & KIND_BIT(x->kind) && x->is_active && x->is_measured &&
		    (is_group || !plan_writes_to(w->plan, x->watch->name)) &&
		    !programs_rest_within(
			    w, is_group ? PROGRAM_CONSUMER : PROGRAM_PRODUCER, s))
			return true;
	}
	return false;
}

bool scripts_never_wrote(const struct writer *w)
{
	struct subject x = {0};

	return programs_may_write(w) && findings_lack_traffic(w->f) &&
	       !programs_next_subject(w, (struct span){0}, ALL_KINDS, &x);
}

static unsigned workload_subject_kinds(const struct workload_plan *p)
{
	return p->kind == WORKLOAD_PRODUCE   ? KIND_BIT(SUBJECT_TOPIC)
	       : p->kind == WORKLOAD_CONSUME ? KIND_BIT(SUBJECT_GROUP)
					     : 0;
}

/* A producer that feeds the programs, or a consumer of what they write, is a part of the experiment. */
static bool workload_works_with_programs(const struct writer *w,
					 const struct workload_plan *p)
{
	for (struct subject x = {0}; subject_next_watched(w->f, &x);)
		if (x.is_active && x.kind == SUBJECT_GROUP &&
		    text_list_has(&x.watch->topics, p->topic))
			return true;
	return !plan_writes_to(w->plan, p->topic);
}

bool workload_stands_in(const struct writer *w, size_t workload, struct span s)
{
	const struct workload_plan *p = &w->plan->workloads[workload];
	struct subject x = {0};

	return !workload_is_perf(p) &&
	       programs_next_subject(w, s, workload_subject_kinds(p), &x) &&
	       !workload_works_with_programs(w, p);
}

bool workload_is_main(const struct writer *w, size_t workload)
{
	const struct workload_plan *p = &w->plan->workloads[workload];

	if (p->kind == WORKLOAD_REQUEST)
		return p->ask == OPERATION_HTTP || p->ask == OPERATION_COMMAND ||
		       p->ask == OPERATION_RECORD;
	return !workload_is_perf(p) && !workload_stands_in(w, workload, (struct span){0});
}

unsigned question_subject_kinds(const struct writer *w, const struct answer_query *q)
{
	unsigned kinds = 0;

	if (!question_has_answer(q, ANSWER_OUTAGE) ||
	    question_means_all(w, q, ANSWER_OUTAGE))
		return ALL_KINDS;
	for (size_t i = 0; i < q->question->n_answers; i++) {
		const char *of = q->question->answers[i].of;
		const struct workload_plan *p = of ? plan_program(w->plan, of) : NULL;

		if (p && p->program_role != PROGRAM_CONSUMER)
			kinds |= KIND_BIT(SUBJECT_TOPIC);
		if (p && p->program_role != PROGRAM_PRODUCER)
			kinds |= KIND_BIT(SUBJECT_GROUP);
	}
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (question_means(w, q, ANSWER_OUTAGE, i))
			kinds |= workload_subject_kinds(&w->plan->workloads[i]);
	return kinds;
}

/* ---- what a topic or a group went through ---- */

enum progress_kind {
	PROGRESS_STEADY,
	PROGRESS_PAUSED,
	/* Its stall began before the time in question. */
	PROGRESS_RESUMED,
	PROGRESS_STOPPED,
	PROGRESS_STILL_STOPPED,
	/* Its stall lasts to the end of the run. */
	PROGRESS_ENDED,
	PROGRESS_UNSEEN,
	/* Of a topic: its usual wait for a record is longer than the time in question. */
	PROGRESS_RARE,
	/* Of a group: at the end, or only for a while, nothing came to read. */
	PROGRESS_IDLE,
	PROGRESS_KEPT_UP,
	PROGRESS_KINDS
};

struct step_progress {
	enum progress_kind kind;
	/* In full; empty: there was none. */
	struct span stall;
};

static enum progress_kind progress_without_stall(const struct findings *f,
						 const struct subject *x, struct span s,
						 struct span end)
{
	struct spans idle = x->kind == SUBJECT_GROUP ? watch_idle_spans(f, x->watch)
						     : (struct spans){0};
	bool is_idle = spans_covered(idle.at, idle.len, end) == span_ns(end) ||
		       (x->kind == SUBJECT_GROUP && watch_had_nothing_to_read(x->watch));
	bool was_idle = spans_covered(idle.at, idle.len, s) > 0;

	free(idle.at);
	if (subject_outage_within(f, x, s).is_partly_seen)
		return PROGRESS_UNSEEN;
	if (x->kind == SUBJECT_TOPIC && topic_growth_within(f, x->watch, s) == 0)
		return PROGRESS_RARE;
	return is_idle ? PROGRESS_IDLE : was_idle ? PROGRESS_KEPT_UP : PROGRESS_STEADY;
}

/* The one that overlaps `part`; NULL: none does. */
static const struct outage *subject_stall_in(const struct findings *f,
					     const struct subject *x, struct span part)
{
	const struct outage *o;

	for (size_t i = 0; (o = subject_outage_at(f, x, i)); i++)
		if (span_ns(span_within(outage_sure(o), part)))
			break;
	return o;
}

/* A stall counts from the last progress, which may lie a usual wait before its fault. */
static bool stall_began_before(const struct findings *f, const struct subject *x,
			       struct span part, struct span s)
{
	const struct outage *o = subject_stall_in(f, x, part);

	return o && outage_sure(o).from_ns < s.from_ns - stall_threshold_ns(x->watch);
}

/* The offsets of the last second may not have been asked for yet. */
static struct step_progress progress_of(const struct findings *f, const struct subject *x,
					struct span s)
{
	const struct span end = {s.to_ns - 2 * NS_PER_S, s.to_ns - NS_PER_S};
	struct subject_outage last = subject_outage_within(f, x, end);
	struct subject_outage pause = watch_stall_of_phases(f, x, s);
	struct subject_outage unended = subject_unended_outage(f, x);
	struct span part = subject_outage_span(&pause), whole;

	if (unended.is_open && unended.from_ns >= s.from_ns &&
	    (unended.from_ns + stall_threshold_ns(x->watch) / 2 < s.to_ns ||
	     s.to_ns >= f->end_ns))
		return (struct step_progress){PROGRESS_ENDED,
					      subject_outage_span(&unended)};
	if (!pause.ns)
		return (struct step_progress){
			.kind = progress_without_stall(f, x, s, end)};
	if (last.ns && watch_stalls_at(x->watch, s.to_ns)) {
		const struct outage *o = subject_stall_in(f, x, end);

		return (struct step_progress){stall_began_before(f, x, end, s)
						      ? PROGRESS_STILL_STOPPED
					      : o && o->open ? PROGRESS_ENDED
							     : PROGRESS_STOPPED,
					      o ? outage_sure(o) : part};
	}
	if (last.is_partly_seen)
		return (struct step_progress){PROGRESS_UNSEEN, part};
	whole = watch_ended_stall(x->watch, part, s.to_ns);
	return (struct step_progress){stall_began_before(f, x, part, s) ? PROGRESS_RESUMED
									: PROGRESS_PAUSED,
				      span_ns(whole) ? whole : part};
}

static bool progress_has_stopped(struct step_progress p)
{
	return p.kind >= PROGRESS_STOPPED && p.kind <= PROGRESS_ENDED;
}

bool subject_has_stopped(const struct findings *f, const struct subject *x, struct span s)
{
	return x->is_active && x->is_measured &&
	       progress_has_stopped(progress_of(f, x, s));
}

struct program_progress programs_progress(const struct writer *w, struct span s,
					  unsigned kinds)
{
	struct program_progress all = {0};

	for (struct subject x = {0}; programs_next_subject(w, s, kinds, &x);) {
		struct step_progress p = progress_of(w->f, &x, s);

		if (progress_has_stopped(p)) {
			all.stopped++;
		} else if (p.kind == PROGRESS_IDLE) {
			all.idle++;
		} else if (p.kind == PROGRESS_UNSEEN || p.kind == PROGRESS_RARE) {
			all.unseen++;
		} else {
			all.going++;
			all.has_resumed |= p.kind == PROGRESS_RESUMED;
			all.longest_pause_ns = ns_max(all.longest_pause_ns,
						      span_ns(p.stall));
		}
	}
	return all;
}

/* ---- why ---- */

/* For how long the partition of `like` was in this state within `s`. */
static int64_t partition_state_ns(const struct findings *f,
				  const struct partition_outage *like,
				  enum partition_state state, struct span s)
{
	int64_t ns = 0;

	for (size_t i = 0; i < f->partition_outages.len; i++) {
		const struct partition_outage *o = &f->partition_outages.at[i];

		if (o->state == state && partition_outages_share_partition(o, like))
			ns += span_ns(
				span_within((struct span){o->from_ns, o->to_ns}, s));
	}
	return ns;
}

/* By the tables at the end of the question's phases. None: they do not show it. */
static struct message partition_isr_fault(const struct writer *w,
					  const struct answer_query *q,
					  const struct partition_outage *o,
					  struct message partition)
{
	const struct description *d = tables_at(w, q->last + 1);
	const struct described_topic *t = d ? description_topic(d, o->topic) : NULL;
	const struct described_partition *p = t && (size_t)o->partition < t->n_partitions
						      ? &t->partitions[o->partition]
						      : NULL;
	int least = p ? described_min_isr(t, p, 0) : 0;

	if (!least)
		return MESSAGE_NONE;
	return (int)p->isr.len < least ? MESSAGE(R_BELOW_MIN_ISR, p->isr.len, least)
				       : MESSAGE(B_DEAD_IN_ISR, partition);
}

/* What kept Kafka from serving it in most of `s`; none: nothing did. */
static struct message partition_obstacle(const struct writer *w,
					 const struct answer_query *q,
					 const struct subject *x,
					 const struct partition_outage *o, struct span s,
					 bool is_at_end)
{
	struct message partition =
		x->kind == SUBJECT_GROUP ? MESSAGE(B_PARTITION_OF, message_code(o->topic))
					 : MESSAGE_PLAIN(B_A_PARTITION);
	int64_t refusing_ns = partition_state_ns(w->f, o, PARTITION_REFUSING, s);
	struct message exact;

	if (!refusing_ns)
		return MESSAGE_NONE;
	if (2 * partition_state_ns(w->f, o, PARTITION_OFFLINE, s) > refusing_ns)
		return MESSAGE(B_NO_LEADER, partition);
	if (!o->was_in_metadata)
		return MESSAGE(B_DEAD_IN_ISR, partition);
	exact = is_at_end ? partition_isr_fault(w, q, o, partition) : MESSAGE_NONE;
	return exact.en ? exact : MESSAGE(B_ISR_UNFIT, partition);
}

static struct message progress_add_why_stopped(struct writer *w,
					       const struct answer_query *q,
					       const struct subject *x,
					       const struct stall_cause *c,
					       struct message m)
{
	const struct controller_span *active = controller_at_end(w->f, q->s);
	struct message why = partition_obstacle(
		w, q, x, c->longest, (struct span){q->s.to_ns - NS_PER_S, q->s.to_ns},
		true);

	if (!why.en)
		return c->longest->to_ns <= q->s.to_ns ? MESSAGE(B_KAFKA_IS_READY, m) : m;
	if (!w->is_verbose && !w_first_time(w, "why %zu %s", q->last, why.en))
		return m;
	return MESSAGE(P_OF, m,
		       active && active->node < 0 ? MESSAGE(B_AND_NO_CONTROLLER, why)
						  : why);
}

/* Only what was observed of its own partitions and programs. The step in which a stall began has its reason. */
static struct message progress_add_why(struct writer *w, const struct answer_query *q,
				       const struct subject *x, struct step_progress p,
				       struct message m)
{
	const struct outage *stall = subject_stall_in(w->f, x, p.stall);
	struct stall_cause c = stall ? stall_cause_of(w->f, x->watch, stall)
				     : (struct stall_cause){0};
	struct message why;

	if (c.absent)
		return MESSAGE(P_OF, m, MESSAGE(B_PROGRAM_GONE, message_code(c.absent)));
	if (!c.longest || p.kind == PROGRESS_UNSEEN)
		return m;
	if (progress_has_stopped(p))
		return progress_add_why_stopped(w, q, x, &c, m);
	why = partition_obstacle(w, q, x, c.longest, p.stall, false);
	if (why.en && p.kind == PROGRESS_PAUSED)
		m = MESSAGE(P_OF, m, why);
	return c.after_ns > stall_threshold_ns(x->watch)
		       ? MESSAGE(B_KAFKAS_SHARE, m,
				 message_duration(span_ns(p.stall) - c.after_ns))
		       : m;
}

/* ---- sentences ---- */

static void progress_say(struct writer *w, const struct answer_query *q,
			 const struct subject *x)
{
	static const enum msg_id words[PROGRESS_KINDS][2] = {
		[PROGRESS_STEADY] = {MSG_B_WRITES_STEADY, MSG_B_READS_STEADY},
		[PROGRESS_PAUSED] = {MSG_B_WRITES_PAUSED, MSG_B_READS_PAUSED},
		[PROGRESS_RESUMED] = {MSG_B_WRITES_RESUMED, MSG_B_READS_RESUMED},
		[PROGRESS_STOPPED] = {MSG_B_WRITES_STOPPED, MSG_B_READS_STOPPED},
		[PROGRESS_STILL_STOPPED] = {MSG_B_WRITES_STILL_STOPPED,
					    MSG_B_READS_STILL_STOPPED},
		[PROGRESS_ENDED] = {MSG_B_WRITES_ENDED, MSG_B_READS_ENDED},
		[PROGRESS_RARE] = {MSG_B_WRITES_RARE, MSG_B_WRITES_RARE},
		[PROGRESS_UNSEEN] = {MSG_B_WRITES_UNSEEN, MSG_B_READS_UNSEEN},
		[PROGRESS_IDLE] = {MSG_B_READS_IDLE, MSG_B_READS_IDLE},
		[PROGRESS_KEPT_UP] = {MSG_B_READS_KEPT_UP, MSG_B_READS_KEPT_UP},
	};
	struct step_progress p = progress_of(w->f, x, q->s);
	struct message m = MESSAGE_OF(
		words[p.kind][x->kind == SUBJECT_GROUP], message_code(x->watch->name),
		sentence_with_user_wait(w->f, p.stall,
					message_duration(span_ns(p.stall))),
		message_duration(ns_max(p.stall.to_ns - q->s.from_ns, 0)));

	w_say(w, MESSAGE_FILL("{0}.",
			      span_ns(p.stall) ? progress_add_why(w, q, x, p, m) : m));
}

/* Those that stalled come first. */
static size_t progresses_say(struct writer *w, const struct answer_query *q,
			     unsigned kinds, bool of_stalled, size_t n)
{
	for (struct subject x = {0}; programs_next_subject(w, q->s, kinds, &x);)
		if ((span_ns(progress_of(w->f, &x, q->s).stall) > 0) == of_stalled &&
		    n++ < PROGRESSES_TOLD)
			progress_say(w, q, &x);
	return n;
}

void programs_say_progress(struct writer *w, const struct answer_query *q)
{
	unsigned kinds = question_subject_kinds(w, q);
	size_t n;

	if (!w->plan->n_programs)
		return;
	if (kinds & KIND_BIT(SUBJECT_TOPIC) && scripts_never_wrote(w))
		w_say(w, MESSAGE_PLAIN(B_NEVER_WROTE));
	n = progresses_say(w, q, kinds, false, progresses_say(w, q, kinds, true, 0));
	if (n > PROGRESSES_TOLD)
		w_say(w, MESSAGE(LEFT_OUT, n - PROGRESSES_TOLD));
}

void programs_write_counts(struct writer *w, const struct answer_query *q)
{
	struct message all;

	if (!w->plan->n_programs || !question_has_answer(q, ANSWER_OUTAGE) ||
	    !w_first_time(w, "stalls %zu %zu", q->first, q->last))
		return;
	all = sentences_join(story_watches_within(w->f, q->s));
	if (all.en)
		w_paragraph(w, MESSAGE(OUTPUT_BY_BROKERS, all));
}
