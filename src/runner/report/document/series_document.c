/* series_document.c - the write-up of a series: what was done, the table, the chart and the result. */
#include "runner/report/compare/series.h"
#include "runner/report/document/figures.h"
#include "runner/report/document/sections.h"

static void series_write_faults(struct writer *w)
{
	for (size_t i = 0; i < w->plan->n_phases; i++) {
		struct message done = phase_actions_text(w, i);

		if (done.en)
			w_item(w, MESSAGE(APP_CLIENT, w_phase_name(w, i), done));
	}
}

void write_series(struct writer *w, const struct run_series *s)
{
	struct strbuf svg = STRBUF_INIT;

	w_part_begin(w, "title");
	tree_add_heading(w->tree, 1, plan_title_in(w->plan, w->lang), NULL);
	tree_close(w->tree);
	write_setup(w);
	w_part_begin(w, "series");
	series_write_faults(w);
	w_say(w, MESSAGE(SERIES_SETUP, message_text(s->variants->label)));
	w_say(w, MESSAGE_PLAIN(SERIES_METHOD));
	w_said_paragraph(w);
	run_series_tell_runs(s, w->lang, w->tree);
	if (run_series_draw(s, w->lang, &svg))
		figure_of_series(w, &svg);
	run_series_tell_result(s, w->lang, w->tree);
	tree_close(w->tree);
	strbuf_release(&svg);
}
