/* availability_section.c - the availability of each workload by phase, and the results of workloads
 * without a schedule. */
#include "report/html/html.h"
#include "report/workload_story.h"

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

void section_availability(const struct page *p)
{
	section_begin(p, "served", W(p, AVAILABILITY));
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
