/* key_figures.c - the few values by which a run is remembered. */
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/workload_story.h"

#include "base/clock.h"
#include "runner/report/sections/outage_story.h"

/* Of those that only a failed expectation has. The findings above them list all. */
enum { FAILURES_SHOWN = 2 };

static void key_figure_add(const struct report *r, struct message what,
			   struct message value, struct message note, enum style mood)
{
	char *label = tree_text_of(r->tree, &what, r->lang),
	     *text = tree_text_of(r->tree, &value, r->lang);
	struct block *b = tree_add_entry(r->tree, label, ENTRY_COLUMN, text);

	free(label);
	free(text);
	b->kind = BLOCK_KEY_FIGURE;
	b->mood = mood;
	tree_open(r->tree);
	report_add_paragraph(r, note, STYLE_NONE);
	tree_close(r->tree);
}

/* Duplicates are named only if there are some. */
static bool figure_is_headline(const struct figure *x)
{
	return x->kind != FIGURE_DUPLICATED || x->value > 0;
}

/* None: the verdict has said why it was not recorded. */
static struct message figure_note(const struct verdicts *v, const struct figure *x)
{
	struct message note;

	if (x->state == FIGURE_NOT_RECORDED && summary_states(v, x->whose.en))
		return MESSAGE_NONE;
	note = x->whose;
	if (x->window)
		message_append(&note, ": ", sentence_main_reason(x->window));
	return note;
}

struct sentences story_figures(const struct verdicts *v)
{
	struct sentences all = {0};

	for (size_t i = 0; i < v->summary.n_figures; i++) {
		const struct figure *x = &v->summary.figures[i];
		struct message m, note;

		if (x->kind == FIGURE_FAILURE || !figure_is_headline(x))
			continue;
		m = MESSAGE(STORY_WHY, x->what, x->text);
		note = figure_note(v, x);
		if (note.en)
			message_append(&m, "", MESSAGE(ABOUT, note));
		sentences_add(&all, 0, m);
	}
	return all;
}

/* Its name is the expectation, which must not read as what was found. */
static void key_figure_add_failure(const struct report *r, const struct figure *x)
{
	const struct message expected = MESSAGE(FIGURE_EXPECTED, x->what);
	struct message observed = x->text;

	if (observed.id != MSG_FIGURE_NOT_MET)
		observed = MESSAGE(FIGURE_OBSERVED, observed);
	key_figure_add(r, expected, observed, MESSAGE_NONE, STYLE_BAD);
}

static void key_figures_add_summary(const struct report *r)
{
	size_t failures = 0;

	for (size_t i = 0; i < r->v->summary.n_figures; i++) {
		const struct figure *x = &r->v->summary.figures[i];

		if (x->kind == FIGURE_FAILURE && failures++ < FAILURES_SHOWN)
			key_figure_add_failure(r, x);
		if (x->kind != FIGURE_FAILURE && figure_is_headline(x))
			key_figure_add(r, x->what, x->text, figure_note(r->v, x),
				       x->failure ? STYLE_BAD : STYLE_NONE);
	}
}

void section_key_figures(const struct report *r)
{
	const struct findings *f = r->f;
	const struct plan *plan = &f->run->header.plan;
	char wall[40];

	key_figures_add_summary(r);
	for (size_t i = 0; i < plan->n_workloads; i++) {
		struct message rate = sentence_load_rate(f, i);

		if (rate.en)
			key_figure_add(r, MESSAGE_PLAIN(PAGE_THROUGHPUT), rate,
				       MESSAGE(STORY_WHY, plan->workloads[i].name,
					       sentence_load_latency(f, i)),
				       STYLE_NONE);
	}
	key_figure_add(r, MESSAGE_PLAIN(PAGE_ELECTIONS),
		       f->observed ? message_number(f->controller_changes)
				   : MESSAGE_PLAIN(FIGURE_NOT_RECORDED),
		       MESSAGE_NONE, STYLE_NONE);
	(void)clock_format_wall(wall, sizeof(wall), f->run->header.wall_start_ns);
	key_figure_add(r, MESSAGE_PLAIN(PAGE_LASTED),
		       message_units("%s", LENGTH_TEXT(f->end_ns - f->begin_ns)),
		       message_textf("%.10s %.8s UTC", wall, wall + 11), STYLE_NONE);
}
