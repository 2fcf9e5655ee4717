/* availability_section.c - the availability of each workload by phase, and the results of workloads
 * without a schedule. */
#include "report/html/html.h"
#include "report/html/lane.h"
#include "report/sections/workload_story.h"

static void served_write_table(const struct page *p, size_t i, const char *caption)
{
	const struct workload_finding *w = &p->f->workloads[i];
	struct table t = load_table(MSG_T_PHASE, has_expected_outages(p->f, i),
				    p->t->lang);

	load_rows_add(&t, p->f, i, false, p->t->lang);
	table_write(p, &t, caption, true);
	for (size_t k = 0; k < p->plan->n_phases; k++)
		if (w->phases[k].expected && w->phases[k].expected->difference.en)
			element(p, "p", NULL,
				page_message(p, &w->phases[k].expected->difference));
	html_write_sentences(p, sentences_of(sentence_availability(p->f, i, -1)));
}

/* A word for each workload and phase. Many workloads would not fit side by side. */
static void served_write_states(const struct page *p)
{
	char align[LANES_APART + 2] = "l";
	struct table t = {.align = align};

	if (p->plan->n_workloads == 0 || p->plan->n_workloads > LANES_APART)
		return;
	memset(align, 'l', p->plan->n_workloads + 1);
	TABLE_ADD(&t, W(p, PHASE));
	for (size_t i = 0; i < p->plan->n_workloads; i++)
		TABLE_ADD(&t, p->plan->workloads[i].name);
	for (size_t k = 0; k < p->plan->n_phases; k++) {
		table_add(&t, "%zu %s", k + 1,
			  phase_name_in(&p->plan->phases[k], p->t->lang));
		for (size_t i = 0; i < p->plan->n_workloads; i++) {
			enum availability state = availability_in_phase(p->f, i, k).state;

			TABLE_ADD(&t, state == AVAILABILITY_UNSCHEDULED
					      ? "-"
					      : page_phrase(p, availability_name(state)));
		}
	}
	table_write(p, &t, W(p, STATES), true);
}

void section_availability(const struct page *p)
{
	section_begin(p, "served", W(p, AVAILABILITY));
	served_write_states(p);
	for (size_t i = 0; i < p->plan->n_workloads; i++) {
		const struct workload_finding *w = &p->f->workloads[i];
		struct message title = sentence_workload(p->f, i);

		if (workload_is_scheduled(w))
			served_write_table(p, i, page_message(p, &title));
		else
			html_write(p, "<p><b>%s</b>: %s</p>\n", page_message(p, &title),
				   w->measurable ? page_phrase(p, MSG_STATE_UNSCHEDULED)
						 : W(p, NOT_MEASURED));
		if (w->perf)
			html_write_sentences(p, story_throughput(p->f, i, true));
		html_write_sentences(p, story_end_to_end(p->f, i));
		html_write_sentences(p, story_clients(p->f, i));
		message_release(&title);
	}
	section_end(p);
}
