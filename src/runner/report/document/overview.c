/* overview.c - what stands before the answers: verdict, purpose, the phases and their timeline. */
#include "runner/report/document/figures.h"
#include "runner/report/document/sections.h"
#include "runner/report/sections/story.h"
#include "runner/report/sections/watch_story.h"

/* ---- purpose and result ---- */

void write_title(struct writer *w)
{
	w_part_begin(w, "title");
	tree_add_heading(w->tree, 1, plan_title_in(w->plan, w->lang), NULL);
	w_paragraph(w, MESSAGE(VERDICT, sentence_verdict(w->loaded->v.overall),
			       w->loaded->v.sentence));
	tree_close(w->tree);
}

/* Empty lines part paragraphs, as the user wrote them. */
static void write_about(struct writer *w, const char *about)
{
	while (*about) {
		const char *end = strstr(about, "\n\n");
		size_t len = end ? (size_t)(end - about) : strlen(about);

		(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%.*s", (int)len, about);
		about += len;
		about += strspn(about, "\n");
	}
}

void write_goal(struct writer *w)
{
	const char *about = plan_about_in(w->plan, w->lang);
	const char *question = plan_question_in(w->plan, w->lang);

	w_part_begin(w, "goal");
	if (*about)
		write_about(w, about + strspn(about, "\n"));
	/* The numbered questions ask the same in detail. */
	if (*question && (w->is_verbose || !w->plan->n_questions))
		w_paragraph(w, MESSAGE(GOAL_QUESTION, question));
	tree_close(w->tree);
}

/* ---- phases ---- */

enum { ACTIONS_NAMED = 8 };

struct message phase_actions_text(struct writer *w, size_t phase)
{
	struct message_list all = {0};
	size_t n = 0;

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (workload_is_perf(&w->plan->workloads[i]) &&
		    w->plan->workloads[i].begin_phase == (int)phase)
			message_list_add(&all, MESSAGE(S_LOAD_BEGAN, w_client(w, i)));
	for (size_t i = 0; i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];
		struct message text;

		if (a->phase != (int)phase || a->is_inner || a->traits & ACTION_WAITS ||
		    n++ >= ACTIONS_NAMED)
			continue;
		text = sentence_action_done(w->f, a);
		if (a->killed.len)
			text = MESSAGE(PECULIAR_KILLED, text,
				       w_node_names(w, &a->killed));
		message_list_add(&all, a->failed ? MESSAGE(STEP_FAILED, text) : text);
	}
	if (n > ACTIONS_NAMED)
		message_list_add(&all, MESSAGE(STEP_MORE_ACTIONS, n - ACTIONS_NAMED));
	return all.len ? message_list_join(&all, "; ") : MESSAGE_NONE;
}

/* Those in one state; `with_time`: with the part of an outage that lies in the phase. */
static struct message_list workloads_in_state(struct writer *w, size_t phase,
					      enum availability state, bool with_time)
{
	struct message_list who = {0};

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		struct availability_sum sum = availability_in_phase(w->f, i, phase);
		int64_t out_ns = sum.ns[AVAILABILITY_NONE] + sum.ns[AVAILABILITY_PARTLY];

		if (sum.state == state && !w->f->workloads[i].perf)
			message_list_add(
				&who, out_ns && with_time
					      ? MESSAGE_FILL("{0} ({1})", w_client(w, i),
							     message_duration(out_ns))
					      : w_client(w, i));
	}
	return who;
}

static void phase_add_stalls(struct writer *w, size_t phase, struct message_list *all)
{
	const struct phase_finding *p = &w->f->phases[phase];
	struct message_list who = {0};

	for (struct subject s = {0}; subject_next(w->f, &s);) {
		int64_t ns = s.watch && s.watch->is_active
				     ? watch_stall_of_phases(
					       w->f, &s,
					       (struct span){p->begin_ns, p->end_ns})
					       .ns
				     : 0;

		if (ns)
			message_list_add(&who,
					 MESSAGE_FILL("{0} ({1})", subject_name(w->f, &s),
						      message_duration(ns)));
	}
	if (who.len)
		message_list_add(all, MESSAGE(P_OF, MESSAGE_PLAIN(LANE_WATCH_STALLED),
					      message_list_join(&who, ", ")));
}

struct message phase_states_text(struct writer *w, size_t phase, bool is_detailed)
{
	struct message_list all = {0};
	bool any_served = false;

	for (unsigned s = AVAILABILITY_COUNT; s-- > 0;) {
		enum availability state = (enum availability)s;
		struct message_list who = workloads_in_state(w, phase, state,
							     is_detailed);

		any_served |= who.len && state == AVAILABILITY_SERVED;
		if (who.len && (is_detailed || state != AVAILABILITY_SERVED))
			message_list_add(
				&all,
				MESSAGE(P_OF,
					message_make(state == AVAILABILITY_BROKER_SILENT
							     ? MSG_S_SOME_BROKERS
							     : availability_name(state),
						     NULL),
					message_list_join(&who, ", ")));
	}
	phase_add_stalls(w, phase, &all);
	if (all.len)
		return message_list_join(&all, "; ");
	return any_served ? MESSAGE_PLAIN(S_ALL_SERVED) : NO_VALUE;
}

static void overview_write_phases(struct writer *w)
{
	HEAD(w, MSG_T_PHASE, MSG_T_BEGIN, MSG_T_DONE, MSG_T_CLIENTS);
	for (size_t i = 0; i < w->plan->n_phases; i++) {
		bool has_begun = w->f->phases[i].begun;
		struct message done = has_begun ? phase_actions_text(w, i)
						: MESSAGE_PLAIN(PHASE_NOT_BEGUN);

		w_table_row(
			w, VALUES(w_phase_title(w, i),
				  w_when(w, has_begun ? w->f->phases[i].begin_ns : NEVER),
				  done.en ? done : NO_VALUE,
				  has_begun ? phase_states_text(w, i, false) : NO_VALUE));
	}
}

void write_course(struct writer *w)
{
	w_part_begin(w, "course");
	w_heading(w, MSG_H_COURSE);
	if (w->is_verbose) {
		w_paragraph(w, MESSAGE_PLAIN(S_TIMES));
		overview_write_phases(w);
	}
	if (!figure_of_timeline(w))
		w_paragraph(w, MESSAGE_PLAIN(NO_FILE));
	if (w->is_verbose && w->plan->n_programs)
		w_paragraph(w, MESSAGE_PLAIN(OUTPUT_TERMS));
	tree_close(w->tree);
}
