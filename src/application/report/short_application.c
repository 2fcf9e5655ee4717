/* short_application.c - the lines of the last screen about the user's application. */
#include "runner/report/text/text.h"

#include "application/report/application_story.h"
#include "base/mem.h"
#include "runner/report/sections/coverage_story.h"

/* None: nothing is added. */
static void short_print_entry(const struct text *t, const char *label, struct message m)
{
	char *text = m.en ? styled_of_plain(m.en) : NULL;

	if (text)
		(void)tree_add_entry(t->tree, label, ENTRY_COLUMN, text);
	free(text);
}

void short_print_paths(const struct text *t)
{
	for (struct subject s = {0};
	     !findings_idle_ns(t->f) && subject_next_of(t->f, SOURCE_IDS, &s);) {
		char *path = path_text(&t->plan->workloads[s.workload]);

		if (*path)
			short_print_entry(t, "path", message_text(path));
		free(path);
	}
}

void short_print_clients(const struct text *t)
{
	size_t n = 0;

	for (struct subject s = {0};
	     !findings_idle_ns(t->f) && subject_next_client(t->f, &s);)
		short_print_entry(t, n++ ? "" : "clients",
				  sentence_client_brief(t->f, &s));
}

static bool damage_is_loss_in(const struct findings *f, const struct damage *d,
			      size_t phase)
{
	if (d->kind != DAMAGE_LOST)
		return false;
	if (d->action >= 0)
		return f->actions[d->action].phase == (int)phase;
	return f->phases[phase].begun && d->from_ns < f->phases[phase].end_ns &&
	       d->to_ns >= f->phases[phase].begin_ns;
}

static bool phase_has_lost(const struct findings *f, size_t phase)
{
	bool has = false;

	for (struct subject s = {0}; subject_next(f, &s);) {
		const struct captured_client *c = s.client ? s.client->seen : NULL;

		for (size_t i = 0; s.ids && i < s.ids->n_groups; i++)
			has |= damage_is_loss_in(f, &s.ids->groups[i].damage, phase);
		for (size_t i = 0; c && i < c->n_damages; i++)
			has |= damage_is_loss_in(f, &c->damages[i].damage, phase);
	}
	return has;
}

void short_print_coverage(const struct text *t)
{
	const struct application *a = subject_of_capture(t->f).application;
	struct message phases = MESSAGE_NONE, untried, faults;

	if (findings_idle_ns(t->f))
		return;
	for (size_t i = 0; a && i < t->plan->n_phases; i++)
		if (phase_has_lost(t->f, i))
			message_append(&phases, ", ",
				       message_textf("'%s'", t->plan->phases[i].name));
	untried = sentence_of_covered(t->f, t->v, COVERED_BUG, COVERAGE_NOT_TRIED);
	faults = sentence_of_covered(t->f, t->v, COVERED_FAULT, COVERAGE_NOT_TRIED);
	if (faults.en)
		message_append(&untried, "; ", faults);
	short_print_entry(t, "lost in", phases);
	short_print_entry(t, "not tried", untried);
	short_print_entry(
		t, "not seen",
		sentence_of_covered(t->f, t->v, COVERED_APPLICATION, COVERAGE_NOT_SEEN));
}
