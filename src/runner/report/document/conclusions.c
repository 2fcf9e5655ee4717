/* conclusions.c - expectations, conclusions, and how to repeat the run. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/records_story.h"
#include "runner/report/sections/time_of_day.h"
#include "runner/report/sections/workload_story.h"

#include "base/clock.h"
#include "base/shell_word.h"
#include "model/messages/labels.h"

#include <inttypes.h>

struct message expectation_scope(struct writer *w, const struct expect_result *j)
{
	return j->expect->phase < 0 ? MESSAGE_PLAIN(WHOLE_RUN)
				    : w_phase_name(w, (size_t)j->expect->phase);
}

void write_expectations(struct writer *w)
{
	const struct verdicts *v = &w->loaded->v;

	w_part_begin(w, "expectations");
	w_heading(w, MSG_H_EXPECTATIONS);
	if (v->len == 0) {
		w_paragraph(w, MESSAGE_PLAIN(NO_EXPECTATIONS));
	} else {
		HEAD(w, MSG_T_VERDICT, MSG_T_PHASE, MSG_T_EXPECTED, MSG_T_OBSERVED);
		for (size_t i = 0; i < v->len; i++)
			w_table_row(w,
				    VALUES(sentence_verdict(v->expect_result[i].verdict),
					   expectation_scope(w, &v->expect_result[i]),
					   message_code(v->expect_result[i].expect->text),
					   sentence_observed(v, &v->expect_result[i],
							     false)));
	}
	tree_close(w->tree);
}

static void conclusion_write_controllers(struct writer *w)
{
	int64_t without = 0;

	if (w->f->controller_changes)
		w_item(w, MESSAGE(C_CONTROLLER, w->f->controller_changes));
	else
		w_item(w, MESSAGE_PLAIN(C_CONTROLLER_NO));
	for (size_t i = 0; i < w->f->n_controllers; i++)
		if (w->f->controllers[i].node < 0 && !w->f->controllers[i].is_unknown)
			without += w->f->controllers[i].to_ns -
				   w->f->controllers[i].from_ns;
	if (without > 0)
		w_item(w, MESSAGE(C_NO_QUORUM, message_duration(without)));
	w_sentences(w, story_stale_controllers(w->f));
}

/* The state at the end of the last phase that began. */
static void replicas_in_sync(struct writer *w)
{
	const struct isr_count *c = NULL;

	for (size_t i = 0; i < w->plan->n_phases; i++)
		if (w->f->phases[i].begun)
			c = &w->f->phases[i].isr_end;
	if (!c || c->replicas == 0)
		return;
	if (c->in_sync == c->replicas)
		w_item(w, MESSAGE(C_ALL_SYNC, c->replicas));
	else
		w_item(w, MESSAGE(C_NOT_SYNC, c->in_sync, c->replicas));
}

static void conclusion_write_details(struct writer *w)
{
	w_paragraph(w, MESSAGE_PLAIN(Q_DETAILS));
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		if (w->f->workloads[i].perf)
			w_sentences(w, story_throughput(w->f, i, true));
		else if (!w->f->workloads[i].measurable)
			w_item(w, MESSAGE(NOT_MEASURABLE, w_workload_name(w, i)));
		else
			w_sentence(w, sentence_availability(w->f, i, -1));
	}
	if (w->f->observed) {
		conclusion_write_controllers(w);
		replicas_in_sync(w);
	}
	w_sentences(w, story_replicas(w->f));
	w_section(w, SECTION_CLUSTER, DETAIL_FULL);
}

void write_conclusions(struct writer *w)
{
	w_part_begin(w, "conclusions");
	write_other_findings(w);
	w_heading(w, MSG_H_CONCLUSIONS);
	write_lessons(w);
	if (w->is_verbose)
		conclusion_write_details(w);
	tree_close(w->tree);
	w_notes_placeholder(w);
}

/* Paths are as they were typed, so the commands work in the folder in which that was done. */
static void appendix_write_commands(struct writer *w)
{
	const char *adopted = params_text(&w->f->run->header.environment, "adopted",
					  NULL);
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, "kchaos run ");
	shell_append_quoted(&text, w->plan->file ? w->plan->file : "scenario.yaml");
	strbuf_addf(&text, "%s%s", w->plan->options ? w->plan->options : "",
		    adopted ? " --adopt " : "");
	if (adopted)
		shell_append_quoted(&text, adopted);
	strbuf_addf(&text, " --seed %" PRIu64 "\nkchaos report ", w->plan->seed);
	shell_append_quoted(&text, w->loaded->dir);
	strbuf_addf(&text, " --format md --verbose%s -o details.md\n",
		    w->lang == LANG_RU ? " --lang ru" : "");
	w_paragraph(w, WORDED_PLAIN(w, MSG_REPEAT_COMMANDS));
	w_fence(w, strbuf_text(&text));
	strbuf_release(&text);
}

static void appendix_write_environment(struct writer *w)
{
	const struct params *all = &w->f->run->header.environment;

	HEAD(w, MSG_T_WHAT, MSG_T_VALUE);
	for (size_t i = 0; i < all->len; i++) {
		const struct param *x = &all->item[i];
		const char *label = label_in(x->name, w->lang);

		w_table_row(w, VALUES(label == x->name ? w_recorded(w, label)
						       : message_text(label),
				      w_recorded(w, x->text)));
	}
}

void write_appendix(struct writer *w)
{
	const struct run_header *h = &w->f->run->header;
	struct message zero = sentence_clock_zero(w->f);
	char wall[40];

	w_part_begin(w, "appendix");
	w_heading(w, MSG_H_REPEAT);
	appendix_write_commands(w);
	if (w->is_verbose)
		appendix_write_environment(w);
	(void)clock_format_wall(wall, sizeof(wall), h->wall_start_ns);
	if (!zero.en) {
		w_paragraph(w, MESSAGE(MADE_BY, h->kchaos,
				       message_textf("%.10s %.8s", wall, wall + 11)));
	} else if (w->is_verbose) {
		w_paragraph(w, zero);
		w_paragraph(w, MESSAGE(MADE_BY_ALONE, h->kchaos));
	} else {
		w_paragraph(w, MESSAGE(B_MADE_BY, h->kchaos, clock_zero_text(w->f)));
	}
	tree_close(w->tree);
}
