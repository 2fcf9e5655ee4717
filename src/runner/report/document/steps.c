#include "runner/report/document/steps.h"

#include "runner/report/document/figures.h"
#include "runner/report/document/sections.h"
#include "runner/report/picture/cluster_picture.h"
#include "runner/report/render/phase_title.h"
#include "runner/report/sections/story.h"

/* A fault that is drawn while it lasts is drawn this long before its end, when no revert has begun. */
#define BEFORE_REVERT_NS (500 * NS_PER_MS)

/* Each picture costs a pass over the events. */
enum { STEPS_DRAWN = 30 };

static bool phase_continues_step(struct writer *w, size_t first, size_t phase)
{
	const char *number = w_phase_number(w, phase);

	if (!w->f->phases[phase].begun)
		return false;
	if (phases_have_own_numbers(w->plan, w->lang) && *number)
		return strcmp(number, w_phase_number(w, first)) == 0;
	return !phase_actions_text(w, phase).en;
}

static struct run_step run_step_from(struct writer *w, size_t first, size_t number,
				     int64_t before_ns)
{
	struct run_step s = {number, first, first, false, before_ns};

	if (first >= w->plan->n_phases || !w->f->phases[first].begun)
		return (struct run_step){0};
	while (s.last + 1 < w->plan->n_phases &&
	       phase_continues_step(w, first, s.last + 1))
		s.last++;
	for (size_t i = first; i <= s.last; i++)
		s.has_actions |= phase_actions_text(w, i).en != NULL;
	return s;
}

/* The wait of --step belongs to the step before it. */
static struct span run_step_span(const struct writer *w, const struct run_step *s)
{
	const struct phase_finding *p = w->f->phases;
	bool has_next = s->last + 1 < w->plan->n_phases && p[s->last + 1].begun;

	return (struct span){p[s->first].begin_ns,
			     has_next ? p[s->last + 1].begin_ns : p[s->last].end_ns};
}

static bool action_hits_kafka(const struct writer *w, const struct action_finding *a)
{
	return !a->nodes.len ||
	       topology_by_id(&w->f->run->header.topology, a->nodes.id[0]);
}

/* The longest of its own faults of Kafka that were over before its end; NULL: it has none. */
static const struct action_finding *run_step_passing_fault(const struct writer *w,
							   const struct run_step *s)
{
	const struct action_finding *longest = NULL;

	for (size_t i = 0; i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];

		if (a->is_fault && !a->failed && a->phase >= (int)s->first &&
		    a->phase <= (int)s->last &&
		    a->in_effect.to_ns < w->f->phases[s->last].end_ns &&
		    a->effective_ns != NEVER &&
		    a->in_effect.to_ns - BEFORE_REVERT_NS > a->effective_ns &&
		    action_hits_kafka(w, a) &&
		    (!longest || span_ns(a->in_effect) > span_ns(longest->in_effect)))
			longest = a;
	}
	return longest;
}

/* The end of a step would not show a fault that is over by then. */
static int64_t run_step_drawn_ns(const struct writer *w, const struct run_step *s)
{
	const struct action_finding *fault = run_step_passing_fault(w, s);

	return fault ? fault->in_effect.to_ns - BEFORE_REVERT_NS
		     : w->f->phases[s->last].end_ns;
}

struct run_step run_step_first(struct writer *w)
{
	return run_step_from(w, 0, 1, NEVER);
}

struct run_step run_step_after(struct writer *w, const struct run_step *s)
{
	return run_step_from(w, s->last + 1, s->number + 1, run_step_drawn_ns(w, s));
}

static struct message run_step_title(struct writer *w, const struct run_step *s)
{
	struct message name = w_phase_name(w, s->first);

	if (phases_have_own_numbers(w->plan, w->lang))
		return *w_phase_number(w, s->first) ? MESSAGE(H_STEP, name) : name;
	return s->first == s->last
		       ? MESSAGE(H_STEP_OF_PHASE, s->first + 1, name)
		       : MESSAGE(H_STEP_OF_PHASES, s->first + 1, s->last + 1, name);
}

static void run_step_write_picture(struct writer *w, const struct run_step *s)
{
	struct picture_moment m = {run_step_drawn_ns(w, s), s->before_ns};
	const struct action_finding *fault = run_step_passing_fault(w, s);

	if (!cluster_picture_is_known(w->f) || s->number > STEPS_DRAWN)
		return;
	if (fault)
		w_paragraph(w, MESSAGE(STEP_BEFORE_REVERT,
				       sentence_action_done(w->f, fault)));
	if (!figure_of_cluster(w, m, s->number))
		w_paragraph(w,
			    MESSAGE(STEP_NO_PICTURE, cluster_picture_summary(w->f, m)));
}

static bool run_step_has_fault(const struct writer *w, const struct run_step *s)
{
	for (size_t i = 0; i < w->f->n_actions; i++)
		if (w->f->actions[i].phase >= (int)s->first &&
		    w->f->actions[i].phase <= (int)s->last &&
		    !(w->f->actions[i].traits & ACTION_WAITS))
			return true;
	return false;
}

void write_step(struct writer *w, const struct run_step *s)
{
	struct span all = run_step_span(w, s);

	w_part_begin(w, message_textf("step-%zu", s->number).en);
	tree_add_heading(w->tree, 2, w_styled(w, run_step_title(w, s)), NULL);
	write_step_commands(w, s);
	/* Under a load test alone, the cluster looks as in the step before. */
	if (!figure_of_load_tests(w, s) || s->number == 1 || run_step_has_fault(w, s))
		run_step_write_picture(w, s);
	if (s->number == 1)
		all.from_ns = -1;
	write_program_quotes(w, all,
			     w->is_verbose || s->number == 1 || run_step_has_fault(w, s));
	tree_close(w->tree);
}
