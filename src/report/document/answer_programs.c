/* answer_programs.c - what the user's programs printed, and what the brokers saw of them meanwhile. */
#include "report/document/answers.h"
#include "report/sections/output_story.h"
#include "report/sections/watch_story.h"
#include "report/sections/whole_cluster.h"

enum { KINDS_QUOTED = 5, TOTALS_TOLD = 3 };

bool programs_may_write(const struct writer *w)
{
	for (size_t i = 0; i < w->plan->n_programs; i++)
		if (w->plan->programs[i].program_role != PROGRAM_CONSUMER)
			return true;
	return false;
}

static int output_kind_compare_time(const void *left, const void *right)
{
	const struct output_kind *a = left, *b = right;

	return a->first < b->first ? -1 : a->first > b->first;
}

/* Complaints must not crowd out the program's usual line. Returns how many of d->kinds are to be quoted. */
static size_t output_choose_kinds(struct output_digest *d)
{
	size_t n = d->len < KINDS_QUOTED ? d->len : KINDS_QUOTED, usual = 0;

	while (usual < d->len && d->kinds[usual].first->weight > LINE_PLAIN)
		usual++;
	if (usual >= n && usual < d->len)
		d->kinds[n - 1] = d->kinds[usual];
	while (n > usual + 1 && d->kinds[n - 1].first->weight == LINE_DETAIL)
		n--;
	qsort(d->kinds, n, sizeof(*d->kinds), output_kind_compare_time);
	return n;
}

static void output_quote(struct writer *w, struct output_digest *d)
{
	struct strbuf text = STRBUF_INIT;
	size_t n = output_choose_kinds(d);

	for (const struct output_kind *k = d->kinds; k < d->kinds + n; k++) {
		const char *when = w_plain(w, w_when(w, k->first->at_ns));

		strbuf_addf(&text, "%s  %s\n", when,
			    (char *)message_pool_keep(output_line_shown(k->first)));
		if (k->count > 1)
			strbuf_addf(&text, "%*s  (%s)\n", (int)layout_width(when), "",
				    w_plain(w, sentence_output_alike(w->f, k)));
	}
	w_fence(w, strbuf_text(&text));
	strbuf_release(&text);
}

/* Adds its first new start and its first end within `s` to the sentence. */
static struct message program_add_course(struct writer *w,
					 const struct program_finding *p, struct span s,
					 struct message text)
{
	for (size_t i = 1, told = 0; i < p->n_spans && told < 2; i++) {
		const struct program_span *x = &p->spans[i];
		bool has_ended = x->state >= PROGRAM_HAS_FINISHED;

		if (x->from_ns < s.from_ns || x->from_ns >= s.to_ns ||
		    !(has_ended ||
		      (x->state == PROGRAM_RUNS && x[-1].state != PROGRAM_IS_PAUSED)))
			continue;
		text = MESSAGE_OF(has_ended ? MSG_OUTPUT_ENDED : MSG_OUTPUT_RERUN, text,
				  w_when(w, x->from_ns));
		told++;
	}
	return text;
}

static void program_write_output(struct writer *w, const struct program_finding *p,
				 struct span s)
{
	struct output_digest d = program_output_within(&p->output, s);

	struct message text = program_add_course(
		w, p, s, sentence_output(message_text(p->plan->name), &d));

	text = s.from_ns < w->f->begin_ns ? MESSAGE(OUTPUT_BEFORE, text)
					  : MESSAGE(OUTPUT_WITHIN, w_when(w, s.from_ns),
						    w_when(w, s.to_ns), text);
	w_paragraph(w, MESSAGE_FILL(d.len ? "{0}:" : "{0}.", text));
	if (d.len)
		output_quote(w, &d);
	free(d.kinds);
}

void programs_write_first_output(struct writer *w)
{
	struct span s = findings_have_fault(w->f)
				? (struct span){-1, w->f->first_fault_ns}
				: (struct span){w->f->begin_ns, w->f->end_ns};

	if (w->plan->n_programs)
		w_paragraph(w, MESSAGE_PLAIN(OUTPUT_TERMS));
	for (size_t i = 0; w->f->end_ns > w->f->begin_ns && i < w->plan->n_programs; i++)
		program_write_output(w, &w->f->programs[i], s);
}

/* An answer `outage` without a name has them already. */
void programs_say_stalls(struct writer *w, const struct answer_query *q)
{
	struct message all;

	if (question_means_all(w, q, ANSWER_OUTAGE) ||
	    !w_first_time(w, "stalls %zu %zu", q->first, q->last))
		return;
	all = findings_lack_traffic(w->f)
		      ? MESSAGE_PLAIN(WATCH_NO_TOPIC)
		      : sentences_join(story_watches_within(w->f, q->s));
	if (all.en)
		w_say(w, MESSAGE(OUTPUT_BY_BROKERS, all));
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
	if (n)
		w_say(w, MESSAGE_OF(w_first_time(w, "totals") ? MSG_TOTALS_COMPARE
							      : MSG_TOTALS_UNCHECKED,
				    message_list_and(&all)));
}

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

struct program_progress programs_progress(const struct writer *w, struct span s,
					  bool with_groups)
{
	const struct span end = {s.to_ns - 2 * NS_PER_S, s.to_ns - NS_PER_S};
	struct program_progress p = {0};

	for (struct subject x = {0};
	     w->plan->n_programs && subject_next_watched(w->f, &x);) {
		struct subject_outage last = subject_outage_within(w->f, &x, end);
		struct subject_outage pause = watch_stall_of_phases(w->f, &x, s);
		bool has_paused = pause.ns > 0;

		if (!x.is_active || !x.is_measured ||
		    (x.kind == SUBJECT_GROUP && !with_groups) ||
		    programs_rest_within(w,
					 x.kind == SUBJECT_GROUP ? PROGRAM_CONSUMER
								 : PROGRAM_PRODUCER,
					 s))
			continue;
		p.paused += has_paused;
		if (has_paused && last.ns && watch_stalls_at(x.watch, s.to_ns)) {
			p.stopped++;
			continue;
		}
		p.going += x.kind == SUBJECT_TOPIC && !last.is_partly_seen;
		p.longest_pause_ns = ns_max(
			p.longest_pause_ns,
			span_ns(watch_ended_stall(x.watch, subject_outage_span(&pause),
						  s.to_ns)));
	}
	return p;
}

void answer_programs(struct writer *w, const struct answer_query *q)
{
	struct span s = q->s;

	if (!w->plan->n_programs ||
	    !(question_has_answer(q, ANSWER_OUTAGE) ||
	      question_has_answer(q, ANSWER_ERRORS)) ||
	    (!w_first_time(w, "output %zu %zu", q->first, q->last) &&
	     !question_names_program(w, q)))
		return;
	/* The wait of --step belongs to the step before it. */
	if (q->last + 1 < w->plan->n_phases && w->f->phases[q->last + 1].begun)
		s.to_ns = w->f->phases[q->last + 1].begin_ns;
	for (size_t i = 0; i < w->plan->n_programs; i++)
		program_write_output(w, &w->f->programs[i], s);
	programs_say_stalls(w, q);
	w_said_paragraph(w);
}

bool question_names_program(const struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < q->question->n_answers; i++)
		if (q->question->answers[i].of &&
		    plan_program(w->plan, q->question->answers[i].of))
			return true;
	return false;
}
