/* reconciliation_section.c - the results for the records, and the comparison of replicas. */
#include "report/html/html.h"
#include "report/sections/records_story.h"

void section_reconciliation(const struct page *p)
{
	struct table t = records_table(p->f, p->t->lang);

	section_begin(p, "settled", W(p, RECONCILIATION));
	element(p, "p", "help", W(p, RECONCILIATION_HELP));
	if (findings_lack_read_back(p->f))
		element(p, "p", "warn", W(p, READ_BACK_MISSING));
	if (p->f->n_reconciliations)
		table_write(p, &t, W(p, RECONCILIATION), false);
	table_clear(&t);
	for (size_t i = 0; i < p->f->n_reconciliations; i++) {
		const struct reconciliation *s = &p->f->reconciliations[i];
		struct sentences wrong = story_wrong_records(p->f, s);

		if (wrong.len)
			html_write(p, "<p><b>%s</b></p>\n",
				   p->plan->workloads[s->workload].name);
		html_write_sentences(p, wrong);
	}
	html_write_sentences(p, story_other_records(p->f));
	html_write_sentences(p, story_replicas(p->f));
	section_end(p);
}
