/* yes_no.c - the first word of an answer. What was not observed to the end is never a yes. */
#include "runner/report/document/answers.h"

static bool phases_have_ended(const struct writer *w, const struct answer_query *q)
{
	size_t n_asked = q->is_whole ? w->plan->n_phases : q->question->phases.len;

	return q->n_phases >= n_asked && w->f->phases[q->last].ended;
}

static enum msg_id word_of_verdict(enum verdict v, bool is_yes_if_passed)
{
	if (v == VERDICT_INCONCLUSIVE)
		return MSG_ANSWER_NOT_KNOWN;
	return (v == VERDICT_PASS) == is_yes_if_passed ? MSG_ANSWER_YES : MSG_ANSWER_NO;
}

/* Of those that a question is about, by their state at its end. */
struct served_count {
	size_t n, stopped, partly, paused, unknown;
	int64_t longest_ns;
	bool is_cut_short, is_passing;
};

static void served_count_workload(struct served_count *c, const struct writer *w,
				  struct span s, size_t i)
{
	struct availability_sum sum = availability_within(w->f, i, s);
	struct step_outcome outcome = step_outcome_of(w->f, i, s);
	enum availability end = outcome.state;
	struct subject of = subject_of_workload(w->f, i);
	const struct window *longest = subject_outage_within(w->f, &of, s).window;

	if (longest)
		c->longest_ns = ns_max(c->longest_ns, outage_length_ns(&longest->outage));
	c->is_cut_short |= outcome.is_cut_short;
	c->is_passing |= outcome.is_cut_short || outcome.came_later;
	c->n++;

	c->stopped += end == AVAILABILITY_NONE || end == AVAILABILITY_NOTHING_TO_READ;
	c->partly += end == AVAILABILITY_PARTLY;
	c->paused += outcome.came_later || availability_is_out(sum.state) ||
		     sum.state == AVAILABILITY_NOTHING_TO_READ;
	c->unknown += end == AVAILABILITY_NOT_MEASURED || end == AVAILABILITY_IDLE;
}

static enum msg_id word_of_count(struct served_count c)
{
	if (c.is_cut_short && c.stopped + c.unknown >= c.n)
		return MSG_ANSWER_NOT_KNOWN;
	if (c.stopped || c.partly)
		return c.stopped == c.n ? MSG_ANSWER_NO : MSG_ANSWER_PARTLY;
	if (!c.n || c.unknown)
		return MSG_ANSWER_NOT_KNOWN;
	return c.paused ? MSG_ANSWER_AFTER_PAUSE : MSG_ANSWER_YES;
}

/* Of the workloads of its `outage` answers, without any of all. The user's programs count instead of those that stand in for them. */
static void answer_if_served(struct writer *w, const struct answer_query *q)
{
	struct served_count c = {.unknown = !phases_have_ended(w, q)}, stand_ins = {0};
	struct program_progress programs = programs_progress(
		w, q->s, question_subject_kinds(w, q));
	enum msg_id word;

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (!w->f->workloads[i].perf && (!question_has_answer(q, ANSWER_OUTAGE) ||
						 question_means(w, q, ANSWER_OUTAGE, i)))
			served_count_workload(workload_stands_in(w, i, q->s) ? &stand_ins
									     : &c,
					      w, q->s, i);
	c.n += programs.going + programs.stopped + programs.idle + programs.unseen;
	c.unknown += programs.unseen;
	c.is_cut_short |= stand_ins.is_cut_short && !programs.going;
	if (c.is_passing || stand_ins.is_passing || failover_goes_on(w->f, q->s.to_ns))
		c.unknown += programs.stopped + programs.idle;
	else
		c.stopped += programs.stopped + programs.idle;
	c.paused += programs.longest_pause_ns > 0;
	c.unknown += question_subject_kinds(w, q) & KIND_BIT(SUBJECT_TOPIC) &&
		     scripts_never_wrote(w);
	word = word_of_count(c);
	if (word == MSG_ANSWER_AFTER_PAUSE && programs.longest_pause_ns > c.longest_ns)
		word = MSG_ANSWER_AFTER_TIME;
	w_say(w, WORDED(w, word, message_duration(programs.longest_pause_ns)));
	if (c.is_cut_short && !failover_goes_on(w->f, q->s.to_ns))
		step_say_cut_short(w, q->s.to_ns);
	if (!question_has_answer(q, ANSWER_OUTAGE))
		programs_say_progress(w, q);
}

/* A bare yes would be read as a loss. */
static enum msg_id word_if_defects(const struct writer *w, const struct answer_query *q)
{
	enum msg_id word = word_of_verdict(records_verdict(w, q, true), false);

	if (word != MSG_ANSWER_YES || records_verdict(w, q, false) != VERDICT_PASS)
		return word;
	for (struct subject s = {0}; subject_next(w->f, &s);) {
		if (!question_means_subject(w, q, &s))
			continue;
		if (s.tally.duplicated)
			return MSG_ANSWER_ONLY_DUPLICATED;
		if (s.tally.reordered)
			word = MSG_ANSWER_ONLY_REORDERED;
	}
	return word;
}

/* If the run has records that were not counted, the word says whose records it means. */
static void answer_if_sound(struct writer *w, const struct answer_query *q,
			    enum msg_id word, enum msg_id of_sound)
{
	struct subject s = {0};

	if (word == of_sound && !question_is_of_load_test(w, q) &&
	    !findings_have_users_records(w->f) &&
	    (topology_is_external(&w->f->run->header.topology) ||
	     subject_next_written(w->f, &s)) &&
	    (question_has_answer(q, ANSWER_RECONCILIATION) ||
	     !question_has_answer(q, ANSWER_REPLICAS)))
		word = word == MSG_ANSWER_YES ? MSG_ANSWER_YES_FOR : MSG_ANSWER_NOT_AMONG;
	if (word == MSG_ANSWER_YES_FOR || word == MSG_ANSWER_NOT_AMONG)
		(void)question_names_owner(w, q, question_owner(w, q));
	w_say(w, MESSAGE_OF(word, question_owner(w, q)));
}

static enum verdict quorum_at_end(const struct writer *w, const struct answer_query *q)
{
	const struct controller_span *active = controller_at_end(w->f, q->s);

	if (active && active->node >= 0)
		return VERDICT_PASS;
	return !active || failover_goes_on(w->f, q->s.to_ns) ? VERDICT_INCONCLUSIVE
							     : VERDICT_FAIL;
}

void answer_yes_or_no(struct writer *w, const struct answer_query *q)
{
	const char *condition = q->question->yes_if ? q->question->yes_if : "";
	bool is_of_quorum = strcmp(condition, "quorum") == 0;

	if (strcmp(condition, "served") == 0)
		answer_if_served(w, q);
	else if (strcmp(condition, "intact") == 0)
		answer_if_sound(w, q, word_of_verdict(records_verdict(w, q, false), true),
				MSG_ANSWER_YES);
	else if (strcmp(condition, "defects") == 0)
		answer_if_sound(w, q, word_if_defects(w, q), MSG_ANSWER_NO);
	else if (!is_of_quorum && strcmp(condition, "healthy") != 0)
		return;
	else if (!phases_have_ended(w, q))
		w_say(w, MESSAGE_PLAIN(ANSWER_NOT_KNOWN));
	else
		w_say(w, message_make(word_of_verdict(is_of_quorum ? quorum_at_end(w, q)
								   : health_at_end(w, q),
						      true),
				      NULL));
}
