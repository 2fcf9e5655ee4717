/* questions.c - the scenario's questions with their answers, each within its step. */
#include "runner/report/document/sections.h"
#include "runner/report/document/steps.h"

#include "base/mem.h"
#include "runner/analyse/cluster/peculiarities.h"

static const struct {
	answer_fn *plain;
	/* What --verbose adds, for each answer of this kind; NULL: nothing. */
	answer_fn *details;
} answers[ANSWER_COUNT] = {
	[ANSWER_OUTAGE] = {answer_outage, details_outage},
	[ANSWER_ERRORS] = {answer_errors, details_errors},
	[ANSWER_LATENCY] = {answer_latency, details_latency},
	[ANSWER_THROUGHPUT] = {answer_throughput, NULL},
	[ANSWER_CONTROLLER] = {answer_controller, details_controller},
	[ANSWER_LEADERS] = {answer_leaders, details_leaders},
	[ANSWER_ISR] = {answer_isr, details_isr},
	[ANSWER_NODES] = {answer_nodes, NULL},
	[ANSWER_SIZES] = {answer_sizes, NULL},
	[ANSWER_PARTITIONS] = {answer_partitions, NULL},
	[ANSWER_REPLICATION] = {answer_replication, NULL},
	[ANSWER_SETTINGS] = {answer_settings, NULL},
	[ANSWER_RECONCILIATION] = {answer_reconciliation, details_reconciliation},
	[ANSWER_REPLICAS] = {answer_replicas, NULL},
	[ANSWER_GROUP] = {answer_group, NULL},
	[ANSWER_LOG] = {answer_log, details_log},
	[ANSWER_RECOVERY] = {answer_recovery, NULL},
	[ANSWER_HEALTH] = {answer_health, NULL},
	[ANSWER_EXPECTATIONS] = {answer_expectations, NULL},
};

/* ---- what a question is about ---- */

struct answer_query answer_query_of(const struct writer *w, const size_t *list, size_t n)
{
	return (struct answer_query){
		.s = {w->f->phases[list[0]].begin_ns, w->f->phases[list[n - 1]].end_ns},
		.first = list[0],
		.last = list[n - 1],
		.phase = list,
		.n_phases = n};
}

static bool names_workload(const struct writer *w, const char *of, size_t workload)
{
	return !of || strcmp(of, w->plan->workloads[workload].name) == 0 ||
	       (!plan_workload(w->plan, of) &&
		strcmp(of, operation_name(w->f->workloads[workload].operation)) == 0);
}

static bool names_topic(const struct writer *w, const char *of, size_t topic)
{
	return !of || strcmp(of, w->plan->topics[topic].name) == 0;
}

bool answer_means(const struct writer *w, const struct answer_query *q, size_t workload)
{
	return names_workload(w, q->answer->of, workload);
}

typedef bool names_fn(const struct writer *w, const char *of, size_t index);

static bool question_names(const struct writer *w, const struct answer_query *q,
			   enum answer_kind kind, names_fn *names, size_t index)
{
	for (size_t i = 0; q->question && i < q->question->n_answers; i++) {
		const struct answer_plan *a = &q->question->answers[i];

		if (answer_find(a->kind) == kind && (!names || names(w, a->of, index)))
			return true;
	}
	return !q->question;
}

bool question_means(const struct writer *w, const struct answer_query *q,
		    enum answer_kind kind, size_t workload)
{
	return question_names(w, q, kind, names_workload, workload);
}

bool question_means_topic(const struct writer *w, const struct answer_query *q,
			  enum answer_kind kind, size_t topic)
{
	return question_names(w, q, kind, names_topic, topic);
}

static bool names_nothing(UNUSED const struct writer *w, const char *of,
			  UNUSED size_t index)
{
	return !of;
}

bool question_means_capture(const struct writer *w, const struct answer_query *q)
{
	return findings_have_source(w->f, SOURCE_CAPTURE) &&
	       question_names(w, q, ANSWER_RECONCILIATION, names_nothing, 0);
}

bool question_means_all(const struct writer *w, const struct answer_query *q,
			enum answer_kind kind)
{
	return question_names(w, q, kind, names_nothing, 0);
}

bool question_has_answer(const struct answer_query *q, enum answer_kind kind)
{
	return question_names(NULL, q, kind, NULL, 0);
}

static bool names_phase(const struct question_plan *q, size_t i)
{
	return q->phases.len == 0 || ids_has(&q->phases, (int32_t)i);
}

size_t phases_reached(const struct writer *w, const struct question_plan *q, size_t *list)
{
	size_t n = 0;

	for (size_t i = 0; i < w->plan->n_phases; i++)
		if ((!q || names_phase(q, i)) && w->f->phases[i].begun)
			list[n++] = i;
	return n;
}

static struct message question_phase_names(struct writer *w,
					   const struct question_plan *q)
{
	struct message_list all = {0};

	for (size_t i = 0; i < w->plan->n_phases; i++)
		if (names_phase(q, i))
			message_list_add(&all, w_phase_name(w, i));
	return message_list_and(&all);
}

/* ---- its answers ---- */

static bool question_is_about_state(const struct answer_query *q)
{
	return question_has_answer(q, ANSWER_OUTAGE) ||
	       question_has_answer(q, ANSWER_CONTROLLER) ||
	       question_has_answer(q, ANSWER_LEADERS) ||
	       question_has_answer(q, ANSWER_ISR);
}

static bool question_is_affected(const struct findings *f, const struct answer_query *q,
				 const struct peculiarity *p)
{
	if (p->at_ns == NEVER || p->at_ns >= q->s.to_ns)
		return false;
	if (p->kind == PECULIAR_LOOKUP)
		return question_has_answer(q, ANSWER_CONTROLLER) &&
		       findings_controller_changes(f, ns_max(p->at_ns, q->s.from_ns),
						   q->s.to_ns) > 1;
	if (p->kind == PECULIAR_VOLUME)
		return question_has_answer(q, ANSWER_RECONCILIATION);
	return p->at_ns >= q->s.from_ns &&
	       (question_is_about_state(q) || question_has_answer(q, ANSWER_ERRORS) ||
		question_has_answer(q, ANSWER_RECOVERY));
}

/* Each in the first answer that it affects. */
static void question_say_peculiarities(struct writer *w, const struct answer_query *q)
{
	struct peculiarities all = peculiarities_find(w->f);

	for (size_t i = 0; i < all.len; i++) {
		const struct peculiarity *p = &all.at[i];

		if (!question_is_affected(w->f, q, p) ||
		    !w_first_time(w, "%s", p->text.en))
			continue;
		if (!w->is_verbose && w_first_time(w, "fix of %s", p->text.en))
			w_say(w, MESSAGE(PECULIAR_LESSON, p->text, p->fix));
		else
			w_say(w, MESSAGE_FILL("{0}.", peculiarity_told(p)));
	}
	peculiarities_release(&all);
}

/* Another answer of the question may have said all that matters. */
static bool answer_may_be_silent(const struct writer *w, const struct answer_query *q,
				 enum answer_kind kind)
{
	if (kind == ANSWER_SIZES)
		return !w->is_verbose && question_has_answer(q, ANSWER_REPLICAS);
	return kind == ANSWER_ERRORS && question_has_answer(q, ANSWER_OUTAGE);
}

/* The sentences as one paragraph, then their evidence. */
static void question_write_answers(struct writer *w, const struct answer_query *q)
{
	size_t paragraph_at = w->tree->len;
	bool is_done[ANSWER_COUNT + 1] = {false}, lacks_data = false;

	(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%s", "");
	answer_yes_or_no(w, q);
	if (question_is_about_state(q) && failover_goes_on(w->f, q->s.to_ns))
		step_say_cut_short(w, q->s.to_ns);
	for (size_t i = 0; i < q->question->n_answers; i++) {
		enum answer_kind kind = answer_find(q->question->answers[i].kind);
		size_t before = w->said.len + w->tree->len;

		if (is_done[kind])
			continue;
		is_done[kind] = true;
		if (kind < ANSWER_COUNT)
			answers[kind].plain(w, q);
		if (w->said.len + w->tree->len == before && !lacks_data &&
		    !answer_may_be_silent(w, q, kind)) {
			w_say(w, MESSAGE_PLAIN(NO_DATA));
			lacks_data = true;
		}
	}
	question_say_peculiarities(w, q);
	free(w->tree->at[paragraph_at].text);
	w->tree->at[paragraph_at].text = strbuf_detach(&w->said);
	if (w->is_verbose)
		programs_write_counts(w, q);
}

static void question_write_details(struct writer *w, struct answer_query q)
{
	size_t heading_at = w->tree->len, items_at;

	w_paragraph(w, MESSAGE_PLAIN(Q_DETAILS));
	if (!q.is_whole)
		w_paragraph(w,
			    MESSAGE(QUESTION_SCOPE, question_phase_names(w, q.question)));
	items_at = w->tree->len;
	for (size_t i = 0; i < q.question->n_answers; i++) {
		enum answer_kind kind = answer_find(q.question->answers[i].kind);

		q.answer = &q.question->answers[i];
		if (kind < ANSWER_COUNT && answers[kind].details)
			answers[kind].details(w, &q);
	}
	if (w->tree->len == items_at)
		tree_cut(w->tree, heading_at);
}

/* `heading`: with its number if it has one; none: the heading of its step is enough. */
static void question_write_section(struct writer *w, const struct question_plan *q,
				   const char *id, struct message heading,
				   bool has_details)
{
	size_t *list = xcalloc(w->plan->n_phases + 1, sizeof(*list));
	size_t n = phases_reached(w, q, list);

	w_part_begin(w, id);
	if (heading.en)
		tree_add_heading(w->tree, 3, w_styled(w, heading), NULL);
	if (n) {
		struct answer_query asked = answer_query_of(w, list, n);

		asked.question = q;
		asked.is_whole = q->phases.len == 0;
		question_write_answers(w, &asked);
		if (has_details)
			question_write_details(w, asked);
	} else {
		w_paragraph(w, MESSAGE(QUESTION_UNREACHED, question_phase_names(w, q)));
	}
	tree_close(w->tree);
	free(list);
}

/* ---- a step without questions ---- */

#define ANSWER_OF_KIND(name) ((struct answer_plan){.kind = (char[]){name}})

static bool isr_has_changed(const struct writer *w, struct span s)
{
	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++) {
		const struct topic_finding *t = &w->f->topics[i];
		const struct isr_step *a = isr_step_at(t, s.from_ns + 1),
				      *b = isr_step_at(t, s.to_ns);

		if (a && b && a->min_isr != b->min_isr)
			return true;
	}
	return false;
}

static void question_write_of_step(struct writer *w, const struct run_step *step)
{
	struct answer_plan outage = ANSWER_OF_KIND("outage"), isr = ANSWER_OF_KIND("isr"),
			   controller = ANSWER_OF_KIND("controller"),
			   throughput = ANSWER_OF_KIND("throughput"), list[4];
	struct question_plan q = {.answers = list};
	struct span s = {w->f->phases[step->first].begin_ns,
			 w->f->phases[step->last].end_ns};

	for (size_t i = step->first; i <= step->last; i++)
		ids_add(&q.phases, (int32_t)i);
	list[q.n_answers++] = outage;
	for (size_t i = 0; i < w->plan->n_workloads && q.n_answers == 1; i++)
		if (w->f->workloads[i].perf &&
		    w->plan->workloads[i].begin_phase == (int)step->first) {
			throughput.of = w->plan->workloads[i].name;
			list[q.n_answers++] = throughput;
		}
	if (w->f->observed &&
	    controller_span_at(w->f, s.from_ns) != controller_span_at(w->f, s.to_ns - 1))
		list[q.n_answers++] = controller;
	if (isr_has_changed(w, s))
		list[q.n_answers++] = isr;
	question_write_section(w, &q,
			       message_textf("question-of-phase-%zu", step->first + 1).en,
			       MESSAGE_NONE, false);
	ids_release(&q.phases);
}

/* ---- steps and questions in their order ---- */

/* The last of its phases that the run came to; -1: it names none, or none was reached. */
static int question_last_phase(const struct writer *w, const struct question_plan *q)
{
	int last = -1;

	for (size_t i = 0; i < q->phases.len; i++)
		if (q->phases.id[i] > last && w->f->phases[q->phases.id[i]].begun)
			last = q->phases.id[i];
	return last;
}

/* How many of the first questions can stand within the steps: up to the last one about a phase, while these go forward. One
 * without phases stays behind the question before it. */
static size_t questions_in_steps(struct writer *w)
{
	struct run_step s = run_step_first(w);
	size_t n = 0;

	for (size_t i = 0; i < w->plan->n_questions; i++) {
		int last = question_last_phase(w, &w->plan->questions[i]);

		if (last < 0 && !w->plan->questions[i].phases.len)
			continue;
		if (last < (int)s.first)
			break;
		while (s.number && (int)s.last < last)
			s = run_step_after(w, &s);
		n = i + 1;
	}
	return n;
}

static void question_write_numbered(struct writer *w, size_t i)
{
	const struct question_plan *q = &w->plan->questions[i];

	question_write_section(
		w, q, message_textf("question-%zu", i + 1).en,
		MESSAGE_FILL("{0}. {1}",
			     q->id ? message_text(q->id) : message_number(i + 1),
			     question_ask_in(q, w->lang)),
		w->is_verbose);
}

/* Returns how many questions have been written. */
static size_t steps_write_with_questions(struct writer *w)
{
	size_t n = questions_in_steps(w), next = 0;

	for (struct run_step s = run_step_first(w); s.number; s = run_step_after(w, &s)) {
		size_t end = next;
		bool is_asked = false;

		for (; end < n &&
		       question_last_phase(w, &w->plan->questions[end]) <= (int)s.last;
		     end++)
			is_asked |= w->plan->questions[end].phases.len > 0;
		write_step(w, &s);
		if (s.has_actions && !is_asked)
			question_write_of_step(w, &s);
		while (next < end)
			question_write_numbered(w, next++);
	}
	return next;
}

void write_questions(struct writer *w)
{
	struct answer_plan settlement = ANSWER_OF_KIND("settlement");
	struct question_plan records = {
		.answers = &settlement, .n_answers = 1, .yes_if = (char[]){"defects"}};
	bool asks_of_records = !w->plan->n_questions && findings_have_records(w->f);
	size_t next = steps_write_with_questions(w);

	if (next == w->plan->n_questions && !asks_of_records)
		return;
	w_part_begin(w, "whole-run");
	w_heading(w, asks_of_records ? MSG_H_WHOLE_RUN : MSG_H_QUESTIONS);
	tree_close(w->tree);
	if (asks_of_records)
		question_write_section(w, &records, "question-of-records",
				       MESSAGE_PLAIN(Q_RECORDS), false);
	while (next < w->plan->n_questions)
		question_write_numbered(w, next++);
}
