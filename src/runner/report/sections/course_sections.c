/* course_sections.c - how the run went: its phases and actions, the controllers and leaders, the nodes' logs. */
#include "runner/report/render/phase_title.h"
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/time_of_day.h"

#include "base/format.h"
#include "base/mem.h"
#include "runner/analyse/cluster/log_warnings.h"
#include "runner/analyse/findings/phase_name.h"

enum { ACTIONS_SHOWN = 300 };

void section_phases(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	struct table t = {.align = "nrrlll"};

	TABLE_TITLES(r, &t, MSG_PAGE_PHASE, MSG_PAGE_FROM, MSG_PAGE_TO, MSG_PAGE_ENDED_BY,
		     MSG_PAGE_CONTROLLER, MSG_PAGE_IN_SYNC);
	for (size_t i = 0; i < plan->n_phases; i++) {
		*GROW(t.cells, t.len) = phase_title_text(plan, i, r->lang);
		phase_cells_add(&t, r->f, i, r->lang);
	}
	report_add_table(r, &t, section_title(SECTION_PHASES, r->lang), false);
	report_add_paragraph(r, sentence_clock_zero(r->f), STYLE_NONE);
	for (size_t i = 0; i < plan->n_phases; i++) {
		char *title = phase_title_text(plan, i, r->lang);

		if (*phase_about_in(&plan->phases[i], r->lang))
			(void)tree_add(r->tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s.") " %s",
				       title, phase_about_in(&plan->phases[i], r->lang));
		free(title);
	}
}

void section_actions(const struct report *r)
{
	struct table t;

	if (!r->f->n_actions)
		return;
	t = actions_table(r->f, -1, ACTIONS_SHOWN, r->lang);
	report_add_table(r, &t, section_title(SECTION_ACTIONS, r->lang), false);
	report_add_left_out(r, r->f->n_actions, ACTIONS_SHOWN);
}

static void report_add_leader_changes(const struct report *r, size_t topic)
{
	struct leader_move moves[ROWS_MOST];
	size_t most = report_most_rows(r);
	size_t n = leader_moves_find(&r->f->topics[topic],
				     (struct span){r->f->begin_ns, INT64_MAX}, true,
				     moves, most);
	struct table t = {.align = "rlll"};
	struct message caption;

	if (n == 0)
		return;
	TABLE_TITLES(r, &t, MSG_T_WHEN, MSG_T_OLD_LEADER, MSG_T_NEW_LEADER,
		     MSG_T_PARTITIONS);
	for (size_t i = 0; i < n && i < most; i++) {
		const struct leader_step *s = moves[i].step;
		struct message partitions = message_text(
			strbuf_text(&moves[i].partitions));

		TABLE_ADD(&t, ELAPSED_TEXT(s->at_ns, r->f->begin_ns));
		report_add_cell(r, &t,
				s->from < 0 ? MESSAGE_PLAIN(PAGE_NOBODY)
					    : sentence_node(r->f, s->from));
		report_add_cell(r, &t,
				s->node < 0 ? MESSAGE_PLAIN(PAGE_NOBODY)
					    : sentence_node(r->f, s->node));
		report_add_cell(r, &t,
				s->preferred ? MESSAGE(PAGE_PREFERRED, partitions)
					     : partitions);
		strbuf_release(&moves[i].partitions);
	}
	caption = MESSAGE(PAGE_LEADER_CHANGES, r->f->run->header.plan.topics[topic].name);
	report_add_table(r, &t, message_in(&caption, r->lang), true);
	report_add_left_out(r, n, most);
}

void section_leaders(const struct report *r)
{
	const struct findings *f = r->f;
	struct table t = {.align = "rrrl"};

	if (!f->observed)
		return;
	TABLE_TITLES(r, &t, MSG_PAGE_FROM, MSG_PAGE_TO, MSG_PAGE_LENGTH,
		     MSG_PAGE_CONTROLLER);
	for (size_t i = 0; i < f->n_controllers; i++) {
		const struct controller_span *c = &f->controllers[i];

		TABLE_ADD(&t, ELAPSED_TEXT(c->from_ns, f->begin_ns),
			  ELAPSED_TEXT(c->to_ns, f->begin_ns),
			  DURATION_TEXT(c->to_ns - c->from_ns));
		report_add_cell(r, &t,
				c->is_unknown ? MESSAGE_PLAIN(STATE_NOT_OBSERVED)
				: c->node < 0 ? MESSAGE_PLAIN(PAGE_NOBODY)
					      : sentence_controller(f, c));
	}
	report_add_table(r, &t, section_title(SECTION_LEADERS, r->lang), false);
	report_add(r, story_stale_controllers(f), STYLE_BAD);
	for (size_t i = 0; i < f->run->header.plan.n_topics; i++)
		report_add_leader_changes(r, i);
}

/* `phase` -1: outside the phases. */
static void report_add_log_patterns(const struct report *r, int phase)
{
	const struct findings *f = r->f;
	struct table t = {.align = "rrlrl"};
	size_t n = 0;

	TABLE_TITLES(r, &t, MSG_PAGE_FIRST, MSG_PAGE_LAST, MSG_PAGE_NODE, MSG_PAGE_LINES,
		     MSG_PAGE_MEANING);
	for (size_t i = 0; i < f->n_log_patterns; i++) {
		const struct log_pattern_row *row = &f->log_patterns[i];

		if (row->phase != phase || n++ >= report_most_rows(r))
			continue;
		TABLE_ADD(&t, ELAPSED_TEXT(row->first_ns, f->begin_ns),
			  row->count > 1 ? ELAPSED_TEXT(row->last_ns, f->begin_ns) : "");
		report_add_cell(r, &t, sentence_node(f, row->node));
		TABLE_ADD(&t, COUNT_TEXT(row->count), message_in(&row->words, r->lang));
	}
	if (n)
		report_add_table(
			r, &t,
			phase < 0 ? phrase_template(MSG_PAGE_OUTSIDE_PHASES, r->lang)
				  : phase_name_in(&f->run->header.plan.phases[phase],
						  r->lang),
			true);
	table_clear(&t);
	report_add_left_out(r, n, report_most_rows(r));
}

static void report_add_warning(const struct report *r, const struct log_warning *w)
{
	struct message who = message_at(w->first_ns - r->f->begin_ns);

	message_append(&who, " ", message_of_names(&w->nodes));
	if (w->count > 1)
		who = MESSAGE(WARNING_COUNTED, who, w->count,
			      message_at(w->last_ns - r->f->begin_ns));
	(void)tree_add(r->tree, BLOCK_ITEM, "%s: " CODE_TEXT("%s"),
		       message_in(&who, r->lang), w->text);
}

static void report_add_warnings(const struct report *r, const struct log_warnings *all)
{
	size_t most = report_most_rows(r);

	for (size_t i = 0; i < all->len && i < most;) {
		bool is_new = all->at[i].is_new;

		(void)tree_add(
			r->tree, BLOCK_FOLD, "%s",
			phrase_template(is_new ? MSG_WARNINGS_NEW : MSG_WARNINGS_OTHER,
					r->lang));
		tree_open(r->tree);
		for (; i < all->len && i < most && all->at[i].is_new == is_new; i++)
			report_add_warning(r, &all->at[i]);
		tree_close(r->tree);
	}
	if (all->len > most)
		report_add_paragraph(r, MESSAGE(WARNINGS_LEFT_OUT, all->len - most),
				     STYLE_NONE);
}

void section_logs(const struct report *r)
{
	struct log_warnings warnings = log_warnings_find(r->f);

	if (!r->f->n_log_patterns && !warnings.len)
		report_add_phrase(r, topology_is_external(&r->f->run->header.topology)
					     ? MSG_EXTERNAL_NO_LOGS
					     : MSG_PAGE_NOTHING_LOGGED);
	for (size_t i = 0; i < r->f->run->header.plan.n_phases; i++)
		report_add_log_patterns(r, (int)i);
	report_add_log_patterns(r, -1);
	report_add_warnings(r, &warnings);
	if (!topology_is_external(&r->f->run->header.topology))
		report_add_phrase(r, MSG_LOGS_COMMAND);
	log_warnings_release(&warnings);
}
