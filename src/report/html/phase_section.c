/* phase_section.c - tables of the phases and actions. */
#include "report/html/html.h"
#include "report/sections/sentences.h"

enum { ACTIONS_SHOWN = 300 };

static void phase_write_about(const struct page *p, size_t i)
{
	const struct phase_plan *phase = &p->plan->phases[i];
	const char *about = phase_about_in(phase, p->t->lang);

	if (*about)
		html_write(p, "<p class=\"about\"><b>%zu %s.</b> %s</p>\n", i + 1,
			   phase_name_in(phase, p->t->lang), about);
}

void section_phases(const struct page *p)
{
	struct table phases = {.align = "lrrllr"};
	struct table actions = actions_table(p->f, -1, ACTIONS_SHOWN, p->t->lang);

	section_begin(p, "course", W(p, PHASES));
	TABLE_ADD(&phases, W(p, PHASE), W(p, FROM), W(p, TO), W(p, ENDED_BY),
		  W(p, CONTROLLER), W(p, IN_SYNC));
	for (size_t i = 0; i < p->plan->n_phases; i++) {
		table_add(&phases, "%zu %s", i + 1,
			  phase_name_in(&p->plan->phases[i], p->t->lang));
		phase_cells_add(&phases, p->f, i, p->t->lang);
	}
	table_write(p, &phases, W(p, PHASES), true);
	for (size_t i = 0; i < p->plan->n_phases; i++)
		phase_write_about(p, i);
	if (p->f->n_actions)
		table_write(p, &actions, W(p, ACTIONS), true);
	table_clear(&actions);
	html_write_left_out(p, p->f->n_actions, ACTIONS_SHOWN);
	section_end(p);
}
