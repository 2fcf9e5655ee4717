/* overview_sections.c - what stands beside the verdict: the story, remarks and caveats. */
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/story.h"
#include "runner/report/sections/whole_cluster.h"

bool report_is_about_application(const struct report *r)
{
	const struct findings *f = r->f;
	const struct plan *plan = &f->run->header.plan;
	bool is = plan_counts(plan, ANOMALY_NO_RECOVERY);

	for (size_t i = 0; i < plan->n_workloads; i++)
		is &= plan->workloads[i].kind == WORKLOAD_REQUEST;
	/* The end of a node needs the story. */
	for (size_t i = 0; i < f->n_exits; i++)
		is &= f->exits[i].program || is_aux_service(f->exits[i].node);
	return is && subject_of_capture(f).application;
}

/* The error of an action is told once: by the verdict, or else in the first line that has it. */
static void story_tell_errors_once(struct story *s, const struct report *r)
{
	for (struct story_line *x = s->lines; x && x < s->lines + s->len; x++) {
		enum msg_id instead = MSG_COUNT;

		for (const struct story_line *k = s->lines; x->failed && k < x; k++)
			if (k->failed && actions_share_error(k->failed, x->failed))
				instead = MSG_SAME_ERROR;
		if (x->failed && summary_states(r->v, x->failed->proof))
			instead = MSG_SEE_VERDICT;
		if (instead == MSG_COUNT)
			continue;
		x->what = sentence_action_failure(r->f, x->failed,
						  message_make(instead, NULL));
	}
}

/* `before`: the line above it, or NULL. */
static void story_line_add(const struct report *r, const struct story_line *line,
			   const struct story_line *before)
{
	bool is_screen = r->detail == DETAIL_SCREEN;
	struct message when = message_at(line->at_ns - r->f->begin_ns);
	char *what = tree_text_of(r->tree, &line->what, r->lang);

	(void)tree_add_entry(r->tree,
			     is_screen ? CLOCK_TEXT(line->at_ns, r->f->begin_ns)
				       : message_in(&when, r->lang),
			     ENTRY_COLUMN, what);
	tree_open(r->tree);
	if (is_screen && line->why.en && before && before->why.en &&
	    strcmp(before->why.en, line->why.en) == 0)
		(void)tree_add(r->tree, BLOCK_PARAGRAPH, "for the same reason");
	else
		report_add_paragraph(r, line->why, STYLE_NONE);
	tree_close(r->tree);
	free(what);
}

void section_story(const struct report *r)
{
	section_story_within(r, STORY_OUTAGES, true);
}

void section_story_within(const struct report *r, size_t most_outages, bool with_details)
{
	const struct story_line *before = NULL;
	bool is_screen = r->detail == DETAIL_SCREEN;
	struct story s;

	if (is_screen && report_is_about_application(r))
		return;
	story_make_within(&s, r->f, most_outages);
	story_tell_errors_once(&s, r);
	for (size_t i = 0; i < s.len; i++)
		if (with_details || !s.lines[i].is_detail) {
			story_line_add(r, &s.lines[i], before);
			before = &s.lines[i];
		}
	if (is_screen && s.left_out && r->v->overall != VERDICT_PASS)
		(void)tree_add(
			r->tree, BLOCK_RAW,
			"%*s%zu more outage%s not shown; `kchaos report` has all\n",
			ENTRY_COLUMN, "", s.left_out, s.left_out == 1 ? "" : "s");
	else if (is_screen && s.len)
		(void)tree_add(r->tree, BLOCK_RAW, "\n");
	story_release(&s);
}

void section_remarks(const struct report *r)
{
	struct sentences all = story_remarks(r->f, r->v);

	for (size_t i = 0; i < all.len; i++)
		report_add_paragraph(r, all.at[i].text, STYLE_WARNING);
	sentences_release(&all);
}

/* On the last screen, the lines about the records and the verdict have the other two. */
void section_gaps(const struct report *r)
{
	if (!r->f->run->ended)
		report_add_paragraph(r, MESSAGE_PLAIN(PAGE_RUN_CUT_OFF), STYLE_WARNING);
	if (r->detail == DETAIL_SCREEN)
		return;
	if (!r->f->observed)
		report_add_paragraph(r, MESSAGE_PLAIN(PAGE_NOT_OBSERVED_LONG),
				     STYLE_WARNING);
	if (findings_lack_read_back(r->f))
		report_add_paragraph(r, MESSAGE_PLAIN(PAGE_READ_BACK_MISSING),
				     STYLE_WARNING);
}

/* Losses that are allowed, and the lines of the last screen that have a colour. */
void section_caveats(const struct report *r)
{
	const unsigned beside = SECTION_BIT(SECTION_REPLACED) |
				SECTION_BIT(SECTION_APPLICATION) |
				SECTION_BIT(SECTION_EXPECTATIONS) |
				SECTION_BIT(SECTION_NEXT_STEPS);
	struct tree lines = {.styles_messages = r->tree->styles_messages};
	const struct report screen = {r->f, r->v, r->lang, DETAIL_SCREEN, &lines, false};

	for (struct subject s = {0}; subject_next_of(r->f, SOURCE_LEDGER, &s);)
		report_add_paragraph(r, story_loss_remark(r->f, r->v, &s), STYLE_WARNING);
	for (enum section_id id = 0; id < SECTION_COUNT; id++)
		if (!(beside & SECTION_BIT(id)))
			section_add(&screen, id);
	for (size_t i = 0; i < lines.len; i++)
		if (lines.at[i].mood)
			tree_add(r->tree, BLOCK_PARAGRAPH, "%s", lines.at[i].text)->mood =
				lines.at[i].mood;
	tree_release(&lines);
}
