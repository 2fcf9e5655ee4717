/* lessons.c - the conclusions in plain words: what the cluster bore, and what it cost. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/story.h"
#include "runner/report/sections/watch_story.h"

#include "base/mem.h"
#include "runner/analyse/cluster/peculiarities.h"

enum { EXPECTATIONS_TOLD = 5 };

/* An answer as an item, without its evidence. */
static void lesson_of_answer(struct writer *w, answer_fn *answer,
			     const struct answer_query *q)
{
	size_t before = w->tree->len;

	answer(w, q);
	tree_cut(w->tree, before);
	w_said_item(w);
}

/* ---- the whole run ---- */

static void lesson_of_longest_outage(struct writer *w, const struct answer_query *q)
{
	const struct figure *longest = summary_figure(&w->loaded->v.summary,
						      FIGURE_OUTAGE);

	if (!longest || longest->state == FIGURE_NOT_RECORDED)
		return;
	if (longest->value > 0)
		answer_longest_outage(w, q, longest);
	else
		w_say(w, MESSAGE_PLAIN(C_NO_OUTAGE));
	w_said_item(w);
}

static bool scenario_asks_for_errors(const struct writer *w, size_t workload)
{
	for (size_t i = 0; i < w->plan->n_questions; i++)
		if (question_means(
			    w, &(struct answer_query){.question = &w->plan->questions[i]},
			    ANSWER_ERRORS, workload))
			return true;
	return false;
}

/* kchaos' producers wait out an outage; the script of an assignment does not. Only an outage of all
 * partitions is sure to hit it. */
static void lesson_of_script(struct writer *w)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];
		struct setbacks worst;

		if (p->kind != WORKLOAD_PRODUCE || !w->f->workloads[i].run.late ||
		    !scenario_asks_for_errors(w, i))
			continue;
		worst = setbacks_of_run(w->f, i);
		if (!worst.outage.window ||
		    window_total_ns(w->f, worst.outage.window, worst.extent) -
				    worst.outage.bar_ns <=
			    p->late_after_ns)
			continue;
		w_item(w, WORDED(w, MSG_C_SCRIPT, w_client(w, i),
				 message_duration(p->late_after_ns),
				 worst.outage.window->why.reason == REASON_BELOW_MIN_ISR
					 ? MESSAGE_PLAIN(C_SCRIPT_REFUSED)
					 : MESSAGE_EMPTY));
		return;
	}
}

/* In sums, where they say it all. */
static void lesson_of_records(struct writer *w, const struct answer_query *q)
{
	struct subject sum = subject_of_producers(w->f, NULL);
	bool has_doubt = sum.source == SOURCE_NONE;

	for (struct subject s = {0}; subject_next(w->f, &s);)
		has_doubt |= s.ledger && subject_doubt_code(w->f, &s, DAMAGE_LOST);
	if (has_doubt || sum.tally.unaccounted || sum.tally.rejected_found ||
	    w->f->n_transactions || findings_have_users_records(w->f) ||
	    question_means_lost_data(w, q) ||
	    (sum.tally.lost && w_first_time(w, "cause of a loss")))
		lesson_of_answer(w, answer_reconciliation, q);
	else if (records_verdict(w, q, true) == VERDICT_PASS)
		w_item(w, MESSAGE(C_INTACT, sum.tally.acked, question_owner(w, q)));
	else
		w_item(w, MESSAGE(C_RECORDS, sum.tally.acked, sum.tally.lost,
				  sum.tally.duplicated, sum.tally.reordered,
				  question_owner(w, q)));
}

static void lessons_of_run(struct writer *w)
{
	size_t *list = xcalloc(w->plan->n_phases + 1, sizeof(*list));
	size_t n = phases_reached(w, NULL, list);

	if (n) {
		struct answer_query q = answer_query_of(w, list, n);

		q.is_whole = true;
		lesson_of_longest_outage(w, &q);
		if (!programs_may_write(w))
			lesson_of_script(w);
		lesson_of_records(w, &q);
		programs_say_totals(w);
		w_said_item(w);
		if (w->f->replicas.differ)
			lesson_of_answer(w, answer_replicas, &q);
		if (w->is_verbose || w_first_time(w, "health at the end"))
			lesson_of_answer(w, answer_health, &q);
	}
	free(list);
}

static void lessons_of_failed(struct writer *w)
{
	const struct verdicts *v = &w->loaded->v;
	size_t n = 0;

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->verdict == VERDICT_FAIL && n++ < EXPECTATIONS_TOLD)
			w_item(w, MESSAGE(C_NOT_HELD,
					  j->expect->phase < 0
						  ? MESSAGE_PLAIN(C_OF_RUN)
						  : MESSAGE(C_OF_PHASE,
							    expectation_scope(w, j)),
					  j->expected, sentence_observed(v, j, false)));
	}
	if (n > EXPECTATIONS_TOLD)
		w_item(w, MESSAGE(C_MORE_NOT_HELD, n));
}

/* The findings about an application have told them already. */
static void lessons_of_undecided(struct writer *w)
{
	const struct verdicts *v = &w->loaded->v;

	if (!w_first_time(w, "causes"))
		return;
	for (size_t i = 0; i < v->summary.n_causes && i < EXPECTATIONS_TOLD; i++) {
		const struct cause *c = &v->summary.causes[i];

		w_item(w, MESSAGE(C_NOT_DECIDED, c->count, c->prevented,
				  sentence_states(v, c->first->why.en)
					  ? MESSAGE_PLAIN(SEE_VERDICT)
					  : c->first->why));
	}
}

/* Those sections that neither the set-up, the answers nor other conclusions have. */
static void lessons_of_sections(struct writer *w)
{
	const unsigned placed =
		SECTION_BIT(SECTION_PHASES) | SECTION_BIT(SECTION_ACTIONS) |
		SECTION_BIT(SECTION_OUTAGES) | SECTION_BIT(SECTION_AVAILABILITY) |
		SECTION_BIT(SECTION_THROUGHPUT) | SECTION_BIT(SECTION_LEADERS) |
		SECTION_BIT(SECTION_LOGS) | SECTION_BIT(SECTION_RECORDS) |
		SECTION_BIT(SECTION_EXPECTATIONS) | SECTION_BIT(SECTION_REPLACED) |
		SECTION_BIT(SECTION_IDS) | SECTION_BIT(SECTION_CAPTURE) |
		SECTION_BIT(SECTION_MEASUREMENT) | SECTION_BIT(SECTION_CLUSTER) |
		SECTION_BIT(SECTION_APPLICATION) | SECTION_BIT(SECTION_COVERAGE) |
		SECTION_BIT(SECTION_NEXT_STEPS);

	for (enum section_id id = 0; id < SECTION_COUNT; id++) {
		if (placed & SECTION_BIT(id))
			continue;
		if (id == SECTION_YOURS && !w->is_verbose && w->plan->n_programs) {
			/* The steps have their errors and stalls. */
			w_sentences(w, section_tell(SECTION_YOURS, w->f, &w->loaded->v,
						    nullptr, false));
			w_sentences(w, story_watch_troubles(w->f, false));
		} else {
			w_section(w, id,
				  w->is_verbose || id == SECTION_EXITS ? DETAIL_FULL
								       : DETAIL_SUMMARY);
		}
	}
}

/* Without an application, the answers and the other conclusions have the findings. */
static void lessons_of_application(struct writer *w)
{
	size_t findings_at = w->tree->len, application_at;

	section_findings(&(struct report){w->f, &w->loaded->v, w->lang, DETAIL_FULL,
					  w->tree, false});
	application_at = w->tree->len;
	w_section(w, SECTION_APPLICATION, DETAIL_FULL);
	if (w->tree->len == application_at)
		tree_cut(w->tree, findings_at);
	else
		(void)w_first_time(w, "causes");
	if (w->tree->len > findings_at || w->is_verbose)
		w_section(w, SECTION_COVERAGE, DETAIL_SUMMARY);
}

void write_other_findings(struct writer *w)
{
	size_t heading_at = w->tree->len, items_at;

	w_heading(w, MSG_H_OTHER_FINDINGS);
	items_at = w->tree->len;
	lessons_of_application(w);
	lessons_of_sections(w);
	w_sentences(w, story_remarks(w->f, &w->loaded->v));
	if (w->tree->len == items_at)
		tree_cut(w->tree, heading_at);
}

/* With the evidence, if no answer had it. */
static void lessons_of_peculiarities(struct writer *w)
{
	SCOPED(peculiarities_release) struct peculiarities all = peculiarities_find(w->f);

	for (size_t i = 0; i < all.len; i++) {
		const struct peculiarity *p = &all.at[i];

		if (!w->is_verbose && !w_first_time(w, "fix of %s", p->text.en))
			continue;
		w_item(w, MESSAGE(PECULIAR_LESSON,
				  w_first_time(w, "%s", p->text.en) ? peculiarity_told(p)
								    : p->text,
				  p->fix));
	}
}

void write_lessons(struct writer *w)
{
	size_t not_held = 0;

	for (size_t i = 0; i < w->loaded->v.len; i++)
		not_held += w->loaded->v.expect_result[i].verdict != VERDICT_PASS;
	/* The verdict's own sentence is about one of them. */
	if (not_held > 1) {
		lessons_of_failed(w);
		lessons_of_undecided(w);
	}
	lessons_of_nodes_down(w);
	lessons_of_run(w);
	lessons_of_peculiarities(w);
	lessons_of_whole_cluster(w);
	if (!w->f->run->ended && !w->is_verbose)
		w_item(w, MESSAGE_PLAIN(METHOD_CUT));
}
